#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "core/protocols/kubernetes/drill/reviewed_model.h"
#include "core/protocols/kubernetes/drill/weakness_writer.h"
#include "core/protocols/kubernetes/manifests/application/settings.h"

namespace netsplit::kubernetes::drills {

/// Checks that the objects fit together: selectors, ports, keys and volumes. These findings need no run.
class Wiring {
 public:
  Wiring(std::span<const ManifestFile* const> files, ReviewedModel& model, DrillSetup& setup)
      : files_(files),
        objects_(ManifestObjects::in(files)),
        model_(model),
        setup_(setup),
        writer_(model, setup.findings) {}

  void check();

  std::set<std::string>
      made_elsewhere;  ///< The objects that lead to something which the files are not expected to have.
  std::set<std::string> undeclared_ports;  ///< Those that probably work.

 private:
  /// A value in one of the user's objects.
  struct Field {
    Cursor value;
    std::string pointer;

    Field operator[](std::string_view name) const { return {value[name], path_to(pointer, name)}; }
    std::vector<Field> items() const;
    /// At any depth.
    void collect(std::string_view key, std::vector<Field>& found) const;
  };
  struct Problem {
    const char* rule;
    ReportLevel level;
    std::string pointer;
    advice::Message cause;
    const char* harm;  ///< `{}` stands for the object.
    const char* trigger = kWithoutFault;
  };
  struct Reference {
    const Object* user;
    std::string_view kind;
    Field field;
    Field name;
  };

  // wiring.cpp
  Field pod_of(const Object& workload) const;
  /// Without init containers that end.
  std::vector<Field> containers_of(const Object& workload) const;
  application::PodSettings settings_of(const Object& workload) const;
  /// `Deployment "web"`, as caveats name it.
  static std::string user_name(const Key& key);
  Weakness& report(const Object& object, const Problem& problem);
  Weakness& report(const Cursor& object, const Problem& problem);
  Weakness& describe(const Problem& problem);
  /// The last finding keeps this workload from starting.
  void block(const Object& workload);
  void check_containers(const Object& workload);
  void check_probe_ports(const Object& workload, const Field& container);
  void check_shutdown(const Object& workload);
  void check_readiness(const Object& workload);
  void check_strategy(const Object& workload);
  void check_recovery(const Object& workload);
  void check_spread(const Object& workload);

  // wiring_references.cpp
  std::vector<Reference> references() const;
  void check_keys(const Reference& reference, const Cursor& target);
  void check_missing(const Reference& reference, std::span<const Reference> all);
  void check_references();
  void check_mounts(const Object& workload);
  void check_shared(const Application::Volume& volume);
  void check_autoscaler(const Object& autoscaler);

  // wiring_services.cpp
  bool probes_port(const Object& workload, std::int64_t port) const;
  void check_service(const Object& service);
  void check_strays(const Object& service, std::vector<const Object*>& selected);
  void check_targets(const Object& service, const Object& workload);
  void check_ingress(const Cursor& ingress);
  void check_route(const Cursor& route);
  void check_calls();

  std::span<const ManifestFile* const> files_;
  ManifestObjects objects_;
  ReviewedModel& model_;
  DrillSetup& setup_;
  WeaknessWriter writer_;
};

}  // namespace netsplit::kubernetes::drills

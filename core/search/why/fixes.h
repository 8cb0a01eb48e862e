#pragma once
#include <optional>
#include <string>
#include <vector>

#include "core/protocols/parts/advice/remedies.h"
#include "core/scenario/scenario.h"
#include "core/search/why/chain.h"

namespace netsplit::search {

/// A change to a scenario that removes a cause. Its size follows from the measured demand.
struct SizedFix {
  struct Part {
    std::string_view rule;  ///< An id among infrastructure_rules().
    std::string words;      ///< An order without a capital: "give api 2 cores".
    std::string costs;
    Patch patch;
    bool operator==(const Part&) const = default;
  };
  std::vector<Part> parts;

  Patch patch() const;
  std::string words() const;
  /// With the parts of `more`, which replace those that set the same fields.
  SizedFix plus(const SizedFix& more) const;
  bool operator==(const SizedFix&) const = default;
};

/// Works out fixes for one scenario.
class Fixer {
 public:
  /// `scenario` outlives it.
  explicit Fixer(const Scenario& scenario);

  /// The most direct first. None where no field of the scenario sets what is short.
  std::vector<SizedFix> fixes_for(const Scene& scene, const Chain& chain, const Cause& cause) const;
  /// "/nodes/2"; empty if no entry of the scenario has made this node.
  std::string entry_path(NodeId node) const { return entry_of(node) ? entry_of(node)->path : std::string(); }
  /// What the user calls this option of the node: its product's name for it, if it has a preset.
  std::string setting_name(NodeId node, std::string_view option) const;

 private:
  using Entry = advice::Remedies::Entry;

  const Entry* entry_of(NodeId node) const;
  /// Adds the setting unless the node's product lacks it. False if it was not added.
  bool set(Patch& patch, NodeId node, std::string_view step, std::string_view option, std::string value) const;
  std::optional<SizedFix::Part> enlarge(const Cause& cause) const;
  std::optional<SizedFix::Part> widen_link(const Cause& cause) const;
  std::optional<SizedFix::Part> use_replicas(const Cause& cause) const;
  std::optional<SizedFix::Part> change_call(const resource::CallUse& call, std::string_view rule, std::string_view step,
                                            std::string_view option, const std::string& value) const;
  std::optional<SizedFix::Part> limit_retries(const Chain& chain, const Cause& cause, std::string_view option,
                                              const std::string& value) const;
  std::optional<SizedFix::Part> fail_fast(const Chain& chain) const;
  std::optional<SizedFix::Part> avoid_server(const Scene& scene, const Cause& cause, NodeId server) const;

  const Scenario& scenario_;
  const std::string text_;
  const advice::Remedies remedies_;
  const std::vector<Entry> entries_;
};

}  // namespace netsplit::search

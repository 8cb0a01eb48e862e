#pragma once
#include <map>
#include <string>
#include <vector>

#include "core/base/append_log.h"
#include "core/protocols/kubernetes/client/client.h"
#include "core/protocols/kubernetes/kubectl/commands.h"
#include "core/protocols/kubernetes/objects/image.h"

// A user with kubectl and a folder of manifests. A command lists the objects that it needs, and then sends its requests one by
// one. After a conflict, or while the API is unavailable, the command is tried again, as a person would do.
namespace netsplit::kubernetes {

/// What no manifest says about workloads that keep data.
struct StoreConfig {
  std::string workloads;  ///< Their full names, with spaces between them.
  bool quorum = false;
  bool ephemeral = false;
  void options(Options& o);
  bool operator==(const StoreConfig&) const = default;
};

/// What an import has read of a workload from values that a scenario does not keep. It decides which cures are safe.
struct WorkloadSummary {
  enum class SecondPod : std::uint8_t { unknown, safe, unsafe };

  std::string name;
  SecondPod second_pod = SecondPod::unknown;
  bool has_volume = false;
  bool is_unsafe_to_roll = false;
  bool is_unsafe_to_evict = false;

  void options(Options& o);
  bool operator==(const WorkloadSummary&) const = default;
};
inline constexpr std::array<std::string_view, 3> kSecondPodNames{"unknown", "safe", "unsafe"};

struct Kubectl {
  struct Config {
    ConnectionConfig api;
    ManifestFile first;  ///< Applied at the start.
    std::vector<ManifestFile> files;
    std::vector<Image> images;
    std::vector<StoreConfig> stores;
    std::vector<WorkloadSummary> workloads;
    std::string rerouted;
    void options(Options& o);
    bool operator==(const Config&) const = default;
  };
  struct Disk {
    static constexpr std::string_view kName = "kubernetes.kubectl";
    bool applied = false;  ///< `Config::first` has been applied.
    void describe(Describer& d) const { d.flag("applied", applied); }
    bool operator==(const Disk&) const = default;
  };
  struct Task {
    CommandLine command;
    std::uint64_t list = 0;     ///< The id of the list that the task waits for.
    std::uint64_t request = 0;  ///< The id of the request that the task waits for.
    NodeId server = kNobody;
    Steps steps;
    std::size_t next = 0;
    std::string error;  ///< The first error; empty while the command has not failed.
    bool operator==(const Task&) const = default;
  };
  struct Failure {
    Time at{};
    std::string command;  ///< As a user would type it.
    std::string error;
    bool operator==(const Failure&) const = default;
  };
  struct Line {
    Time at{};
    std::string text;
    Tone tone = Tone::plain;
    bool operator==(const Line&) const = default;
  };

  Config config;
  Disk disk;
  Client client;
  std::map<std::uint32_t, Task> tasks;
  std::uint32_t begun = 0;
  std::uint64_t last_list = 0;
  std::int64_t succeeded = 0;
  std::int64_t failed = 0;
  AppendLog<Line> terminal;
  AppendLog<Failure> failures;  ///< The latest commands that ended with an error.

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  bool operator==(const Kubectl&) const = default;

 private:
  void begin(const CommandLine& command, Outbox& out);
  void look(std::uint32_t id, Outbox& out);
  void on_listed(std::uint32_t id, const Listed& listed, Outbox& out);
  void go_on(std::uint32_t id, Outbox& out);
  void on_answer(std::uint32_t id, const Client::Answer& answer, Outbox& out);
  void take_answers(Outbox& out);
  void fail(Task& task, const std::string& error, const Outbox& out);
  void print(std::string text, Tone tone, const Outbox& out);
};

}  // namespace netsplit::kubernetes

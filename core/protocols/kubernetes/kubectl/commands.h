#pragma once
#include <span>
#include <string>
#include <vector>

#include "core/base/options.h"
#include "core/protocols/kubernetes/messages.h"

// The commands of kubectl that change something, and the requests that each comes to.
namespace netsplit::kubernetes {

inline constexpr std::size_t kLongestManifests = 256 * 1024;

struct ManifestFile {
  std::string name;
  std::string text;
  // What the text says.
  Frozen<std::vector<Ref>> objects;
  std::vector<std::string> ignored;  ///< fields and kinds that change nothing here, each once
  void options(Options& o);
  bool operator==(const ManifestFile&) const = default;
};

enum class Action : std::uint8_t { apply, remove, scale, set_image, undo, restart, label, cordon, uncordon, drain };

struct CommandLine {
  Action action = Action::apply;
  std::string file;  ///< empty: the first manifests
  std::string
      object;  ///< "deployment/web"; "pod/web-*" for the first that begins so; "pods" for all that `selector` selects
  std::string space = "default";
  std::string selector;  ///< "app=web,tier=front"
  std::string container;
  std::string image;
  std::string label;  ///< "key=value", or "key-" to remove it
  std::int64_t replicas = 1;
  std::int64_t to_revision = 0;  ///< 0: the one before the newest
  bool force = false;
  Propagation cascade = Propagation::background;
  void options(Options& o);
  /// As it would be typed.
  std::string text() const;
  bool operator==(const CommandLine&) const = default;
};

/// A command as a request of the role: each action has its own options.
template <Action kAction>
struct Typed {
  static constexpr std::string_view kName = "kubectl";
  CommandLine command{kAction};
  void options(Options& o) { command.options(o); }
  void describe(Describer& d) const { d.text("command", command.text()); }
  bool operator==(const Typed&) const = default;
};
/// Null when it is none.
const CommandLine* command_in(const Value& message);

struct Steps {
  struct Step {
    Request request;
    std::string done;  ///< what is printed when it has succeeded
    bool operator==(const Step&) const = default;
  };
  std::vector<Step> steps;
  bool again = false;  ///< it has to look again afterwards
  std::string error;   ///< it cannot be done
  std::string done;    ///< what is printed at the end
  bool operator==(const Steps&) const = default;
};

/// What a command has to list first; no kinds if nothing.
Filter needs_of(const CommandLine& command);
/// `listed`: what `needs_of` has asked for. `files`: the first manifests, and the others.
Steps steps_of(const CommandLine& command, const std::vector<Ref>& listed, const ManifestFile& first,
               std::span<const ManifestFile> files, Time now);

}  // namespace netsplit::kubernetes

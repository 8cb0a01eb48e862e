#pragma once
// What goes into a script, and what comes out.
#include <array>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/file_location.h"
#include "core/base/time.h"

namespace netsplit::script {

/// The limits of one event. A tick is a call, a jump, or about as much work in a built-in function.
inline constexpr std::int64_t kMostTicks = 3'000'000;
inline constexpr int kDeepestCalls = 400;
inline constexpr std::size_t kMostOutputs = 20'000;
inline constexpr std::size_t kMostOutputBytes = std::size_t{8} << 20;

struct Input {
  enum class Kind : std::uint8_t {
    start,   ///< text: the disk; id: the process id
    line,    ///< text: a line of standard input
    timer,   ///< id
    synced,  ///< id
    report,  ///< asks for the state that reportRaft() was given
  };
  Kind kind = Kind::start;
  std::string text = {};
  std::uint32_t id = 0;
  Time wall{};
  Time elapsed{};
  std::uint64_t seed = 0;  ///< For Math.random during this event.
};

/// A line of the user's code; in the main file, if that was running.
struct CallSite {
  FileLocation at = {};
  std::array<std::uint32_t, 2> callers = {};  ///< The next lines of that file on the stack, or 0.
  bool operator==(const CallSite&) const = default;
};

struct Output {
  enum class Kind : std::uint8_t { line, log, arm, cancel, sync, claim, standing, report };
  Kind kind = Kind::line;
  std::string text;
  std::uint32_t id = 0;
  Duration after{};
  CallSite site;
};

/// Why a script cannot go on.
struct Failure {
  bool is_limit = false;  ///< It is not known to be wrong, but exceeds a budget or needs what scripts lack.
  std::string what;
  FileLocation at = {};
};

struct EventResult {
  std::vector<Output> outputs;
  std::int64_t ticks = 0;
  FileLocation busy_at;  ///< Where a long event was last seen at work.
  std::optional<Failure> failure;
  std::set<std::string> loaded_files;  ///< By `require` or `import`; never the main file.
};

struct Variable {
  std::string name;
  std::string value;  ///< Shortened, as a debugger shows it.
  bool has_members = false;
  bool operator==(const Variable&) const = default;
};

/// Of an array, an object, a Map or a Set.
struct Members {
  std::uint32_t total = 0;
  std::vector<Variable> selected;
};

}  // namespace netsplit::script

#pragma once
#include <functional>
#include <string>
#include <vector>

// The figures of a run of the benchmark, and the forms in which they are written.
namespace netsplit::bench {

class Report {
 public:
  /// An `aim` is a lower bound for later: it is shown, and can't be missed.
  enum class Bound { none, at_least, at_most, exactly, aim };
  struct Line {
    std::string group;
    std::string name;
    double value = 0;
    std::string unit;
    double target = 0;
    Bound bound = Bound::none;
    std::string peer;  ///< Another program's figure, or the limit that the target comes from.

    bool has_target() const { return bound != Bound::none && bound != Bound::aim; }
    bool met() const;
  };

  void add(Line line);
  void add(const std::string& group, const std::string& name, double value, const std::string& unit,
           const std::string& peer = {}) {
    add({group, name, value, unit, 0, Bound::none, peer});
  }
  void at_least(const std::string& group, const std::string& name, double value, const std::string& unit, double target,
                const std::string& peer = {}) {
    add({group, name, value, unit, target, Bound::at_least, peer});
  }
  void at_most(const std::string& group, const std::string& name, double value, const std::string& unit, double target,
               const std::string& peer = {}) {
    add({group, name, value, unit, target, Bound::at_most, peer});
  }
  void aim(const std::string& group, const std::string& name, double value, const std::string& unit, double target,
           const std::string& peer = {}) {
    add({group, name, value, unit, target, Bound::aim, peer});
  }
  /// A count that doesn't depend on the machine.
  void exactly(const std::string& group, const std::string& name, double value, const std::string& unit,
               double target) {
    add({group, name, value, unit, target, Bound::exactly, {}});
  }
  /// A measured figure beside the published one.
  void compare(const std::string& group, const std::string& name, double measured, double expected, double tolerance,
               const std::string& unit);

  /// Runs `work` in a child process and adds its lines. The engine's pools and the allocator keep what a run has freed, so a
  /// second run in one process would seem to need less memory. As WebAssembly, `work` runs in this process.
  /// Throws std::runtime_error if the child fails.
  void in_new_process(const std::function<void(Report&)>& work);

  const std::vector<Line>& lines() const { return lines_; }
  std::string json() const;
  /// Markdown: each line with a target, an aim or a peer. Exact counts check the run itself, and are shown only when wrong.
  std::string table() const;

  bool quiet = false;  ///< Whether lines are kept without being printed as they come.

 private:
  std::vector<Line> lines_;
};

/// Three significant digits, or all digits before the point, and the unit: "0.23", "4.61 ms", "3,712 runs/s".
std::string figure_text(double value, const std::string& unit = {});

}  // namespace netsplit::bench

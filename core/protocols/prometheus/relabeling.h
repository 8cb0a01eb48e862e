#pragma once
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/promql/regex.h"
#include "core/protocols/catalog.h"
#include "core/text/cursor.h"

namespace netsplit::prometheus {

using TargetLabels = std::map<std::string, std::string, std::less<>>;

/// With an underscore for each character that a label's name cannot have.
std::string label_name_of(std::string_view text);

/// One entry of `relabel_configs` or `metric_relabel_configs`.
struct RelabelStep {
  enum class Action : std::uint8_t {
    replace,
    keep,
    drop,
    keepequal,
    dropequal,
    lowercase,
    uppercase,
    labelmap,
    labeldrop,
    labelkeep
  };
  struct Source {
    std::string name;
    void options(Options& o);
    bool operator==(const Source&) const = default;
  };
  Action action = Action::replace;
  std::vector<Source> source_labels;
  std::string separator = ";";
  std::string regex = "(.*)";
  std::string target_label;
  std::string replacement = "$1";

  std::string_view action_name() const;
  void options(Options& o);
  bool operator==(const RelabelStep&) const = default;
};

/// In Prometheus' spelling or the operator's. Throws a FileError for a bad one.
std::vector<RelabelStep> read_relabel_steps(const Cursor& configs);

class Relabeler {
 public:
  /// Nothing if a regex is not valid.
  static std::optional<Relabeler> compile(std::vector<RelabelStep> steps);

  bool empty() const { return steps_.empty(); }
  /// False if the target or the series is dropped.
  bool apply(TargetLabels& labels) const;
  /// Whether all series of the metric are dropped, whatever their labels.
  bool drops_metric(std::string_view metric) const;
  bool operator==(const Relabeler& other) const { return steps_ == other.steps_; }

 private:
  std::vector<RelabelStep> steps_;
  std::vector<promql::Regex> regexes_;  ///< By step.
};

/// Reads and applies the steps. False if they drop the target.
bool relabel(const Cursor& configs, TargetLabels& labels);

}  // namespace netsplit::prometheus

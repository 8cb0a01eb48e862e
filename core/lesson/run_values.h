#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/lesson/expression.h"
#include "core/lesson/request_tally.h"
#include "core/timeline/description.h"
#include "core/timeline/measure.h"

namespace netsplit::lesson {

/// What a name without a node refers to.
struct Scope {
  NodeId node = kNobody;
  Described fields = {};  ///< Of a message or a record. They come before the node's.
  bool is_past = false;   ///< Only `fields` count, since the nodes may have changed since.

  void add(std::string name, std::string text);
};
Scope scope_of(const World& world, const Packet& packet);
Scope scope_of(const Timeline& timeline, const Record& record);

/// Gives the names in expressions their values at the moment shown.
class RunValues {
 public:
  /// Both must outlive the calls that follow.
  void look_at(const Scenario& scenario, const Timeline& timeline);

  std::optional<Reading> read(std::string_view expression, const Scope& scope);
  /// An empty condition holds.
  bool holds(std::string_view condition, const Scope& scope) {
    return condition.empty() || is_true(read(condition, scope));
  }
  /// The entries of a log, the cells of `TABLE/COLUMN`, or the words of a field.
  std::vector<Cell> list(std::string_view path, NodeId node);
  const DescribedNode& described(NodeId node);

  /// Remembers that something was looked for. What is never found is probably misspelt.
  void note(std::string_view name, bool found);
  const std::map<std::string, bool, std::less<>>& looked_for() const { return looked_for_; }

 private:
  std::optional<Reading> setting(std::string_view path);
  std::optional<Reading> find(std::string_view name, const Scope& scope);

  const Scenario* scenario_ = nullptr;
  const Timeline* timeline_ = nullptr;
  std::pair<std::uint64_t, std::uint64_t> state_;  ///< The hash of the records and the steps, for which `nodes_` holds.
  std::map<NodeId, DescribedNode> nodes_;
  std::map<std::string, Gauge> gauges_;
  std::map<NodeId, RequestTally> requests_;
  std::map<std::string, std::optional<Reading>> constants_;  ///< Settings, and what restarts have reset.
  std::map<std::string, bool, std::less<>> looked_for_;
};

}  // namespace netsplit::lesson

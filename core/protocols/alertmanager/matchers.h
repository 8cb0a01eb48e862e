#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/promql/labels.h"
#include "core/promql/matcher.h"

namespace netsplit::alertmanager {

/// Conditions on an alert's labels, all of which must hold. A missing label counts as an empty one. Safe across threads.
class Matchers {
 public:
  /// Adds those of a text such as `severity="page", job=~api|web`, with or without braces. Otherwise returns "found ..., expected ...".
  [[nodiscard]] std::optional<std::string> parse(std::string_view text);
  /// Returns the error if a regular expression is invalid.
  [[nodiscard]] std::optional<std::string> add(std::string name, promql::MatchOp op, std::string value);
  /// Replaces the values that the parser of rules replaces in labels, so that routes and alerts still match.
  void remove_secrets();

  bool empty() const { return matchers_.empty(); }
  bool match(const promql::Labels& labels) const;
  /// Each as `name="value"`, sorted. `parse` reads them back.
  std::vector<std::string> texts() const;
  /// `{a="b", c=~"d"}`
  std::string text() const;

  bool operator==(const Matchers& o) const;
  void hash_into(Hasher& h) const;

 private:
  std::vector<promql::Matcher> matchers_;
};

}  // namespace netsplit::alertmanager

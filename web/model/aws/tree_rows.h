#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/aws/cloud/blast_radius.h"
#include "web/model/aws/lines.h"

namespace netsplit::aws_view {

/// A few words at the end of a row.
struct Mark {
  std::string text;
  Tone tone = Tone::plain;
};

/// A cloud's tree as it is folded, and the blast radius of the selected item.
class TreeRows {
 public:
  TreeRows() = default;
  /// Unfolds as many levels as make a list that can be read.
  explicit TreeRows(const aws::Cloud& cloud);

  const aws::Tree& tree() const { return tree_; }
  /// The items that are shown.
  const std::vector<std::size_t>& rows() const { return rows_; }
  bool holds_others(std::size_t item) const;
  bool is_folded(std::size_t item) const { return folded_[item] && filter_.empty(); }
  void fold(std::size_t item, bool folded);
  /// Shows only the items that have this text, with those that they are in.
  void filter(std::string_view text);

  /// As on the stage, a resource that does not exist now is left out, unless it is selected or searched for.
  void leave_out_absent(const CloudMoment& moment);

  /// As aws::find_item.
  std::optional<std::size_t> find(const std::string& name) const;
  /// Also unfolds the way to it. Without an item, nothing is selected.
  void select(const CloudMoment& moment, std::optional<std::size_t> item);
  /// Works the blast radius out again, after statements were switched.
  void follow(const CloudMoment& moment);
  std::optional<std::size_t> selected() const { return selected_; }
  const aws::BlastRadius& radius() const { return radius_; }

  /// How the selected item's failure affects this one, or how many it affects inside of it if that is folded.
  Mark impact_of(std::size_t item) const;
  /// "down", "1 of 3 absent"; empty if all its machines run. A folded item counts those that are down inside.
  Mark state_of(const CloudMoment& moment, std::size_t item) const;
  /// All that its row says.
  std::string sentence_of(const CloudMoment& moment, std::size_t item) const;
  /// The summary, the buttons "break" and "restore", the reasons and the limits. REQUIRES: an item is selected.
  Lines radius_lines(const CloudMoment& moment) const;

 private:
  void list_rows();
  bool is_left_out(std::size_t item) const;

  aws::Tree tree_;
  std::vector<bool> folded_;
  std::vector<bool> absent_;
  std::string filter_;  ///< In lower case.
  std::vector<std::size_t> rows_;
  std::optional<std::size_t> selected_;
  aws::BlastRadius radius_;
};

/// The refusals and the bill. The target of a refusal is "refusal/INDEX".
Lines refusal_lines(const CloudMoment& moment);

}  // namespace netsplit::aws_view

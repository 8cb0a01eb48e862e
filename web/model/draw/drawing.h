#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/edit/draft.h"
#include "web/model/draw/draw_request.h"

namespace netsplit {

/// The system that the reader draws: what it consists of, and its text through all changes, whoever made them. Changes
/// nothing by itself: the app runs the text that comes out of a change.
class Drawing {
 public:
  static constexpr std::size_t kNone = request::Draw::kNone;

  struct Change {
    std::string text;
    std::string what;    ///< a sentence: "Added api."
    std::string chosen;  ///< the node to be selected then; empty: as before
  };

  bool on() const { return on_; }
  void begin() { on_ = true; }
  void end();
  /// The text of the scenario that is open. Another one than was drawn last has no earlier changes.
  void follow(std::string_view text);
  bool shows(std::string_view text) const { return !versions_.empty() && versions_[at_].text == text; }

  const std::vector<DraftPart>& parts() const { return parts_; }
  /// The part that a node belongs to; kNone when there is none.
  std::size_t part_of(std::size_t node) const;

  /// Those to which a line can go from this one.
  std::vector<std::size_t> targets_of(std::size_t part) const;

  Expected<Change> change(const request::Draw& asked) const;
  /// That runs.
  void made(const Change& change);
  bool can_undo() const { return at_ > 0; }
  bool can_redo() const { return at_ + 1 < versions_.size(); }
  /// REQUIRES: there is something to be taken back, or to be done again.
  Change undo();
  Change redo();

  /// A line is being drawn from this part, and its other end is still to be chosen; kNone when none is.
  std::size_t line_from = kNone;

 private:
  void open(std::size_t version);
  Expected<Change> added(const request::Draw& asked) const;
  Expected<Change> line_changed(const request::Draw& asked) const;

  bool on_ = false;
  std::vector<Change> versions_;  ///< each with what led to it
  std::size_t at_ = 0;            ///< the one that is open
  std::vector<DraftPart> parts_;
};

}  // namespace netsplit

#pragma once
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/edit/draft.h"
#include "core/edit/frames.h"
#include "core/edit/requests.h"
#include "core/search/challenge/judge.h"
#include "core/sim/run.h"
#include "web/model/draw/draw_request.h"
#include "web/model/draw/level_check.h"

namespace netsplit {

/// The system that the reader draws: its parts, and the history of its document, whoever changed it. This class only
/// computes changes; the app runs the document that results.
class Drawing {
 public:
  static constexpr std::size_t kNone = request::Draw::kNone;

  struct Change {
    ScenarioDocument document;
    std::string what;         ///< a sentence: "Added api."
    std::string chosen;       ///< the node to be selected then; empty: as before
    bool only_moves = false;  ///< Then the run goes on, with the commands given by hand.
    /// Those commands when the change was made. They order it among them for undo, which brings them back.
    std::vector<PlacedCommand> commands = {};
    bool is_typed = false;  ///< It came from the text editor.
  };

  bool on() const { return on_; }
  void begin() { on_ = true; }
  void end();
  /// Takes the document of the open scenario. If it is not the one drawn last, the history of changes is cleared.
  void follow(const ScenarioDocument& open_document);
  bool shows(std::string_view text) const { return !versions_.empty() && document().json() == text; }

  const std::vector<DraftPart>& parts() const { return parts_; }
  /// Whether the system is spread over zones.
  bool zoned() const { return zoned_; }
  /// Requests a second; 0 if no client has a rate.
  double load() const { return load_; }
  const ScenarioDocument& document() const { return versions_[at_].document; }
  const std::vector<Placement>& frames() const { return frames_; }
  std::size_t notes() const { return notes_; }
  const std::vector<NamedRequest>& requests() const { return requests_; }
  /// The chosen request; null if there is none. New lines are only for it.
  const NamedRequest* request() const;
  const RequestWay& way() const { return way_; }
  /// An empty path chooses none.
  void choose_request(std::string path);
  /// What its box is called.
  std::string title_of(std::size_t part) const;
  /// The part that a node belongs to; kNone when there is none.
  std::size_t part_of(std::size_t node) const;

  /// The parts that have a box of their own.
  std::vector<std::size_t> boxed_parts() const;
  /// The parts that a line from this part can lead to.
  std::vector<std::size_t> targets_of(std::size_t part) const;

  /// `from`: the open document, with the reader's faults written into it. `surge_at`: when a spike or a ramp would begin.
  Expected<Change> change(const request::Draw& asked, const ScenarioDocument& from, Time surge_at) const;
  /// Records a change whose document is running.
  void made(const Change& change);
  /// Whether the next step back or forward is the drawing's, in a run with so many commands.
  bool can_undo(std::size_t commands) const {
    return at_ > 0 && commands <= (versions_[at_].only_moves ? versions_[at_].commands.size() : 0);
  }
  bool can_redo(std::size_t commands) const {
    return at_ + 1 < versions_.size() && commands == versions_[at_ + 1].commands.size();
  }
  /// REQUIRES: there is something to undo, or to redo.
  Change undo();
  Change redo();
  /// The latest typed version that only redo can bring back; null if there is none.
  const ScenarioDocument* undone_typing() const;

  /// The part from which a line is being drawn whose other end is not chosen yet; kNone when there is none.
  std::size_t line_from = kNone;
  /// What the panel is about while no node is selected.
  struct Subject {
    std::optional<std::pair<std::size_t, std::size_t>> line = {};  ///< The parts at its ends.
    std::size_t frame = kNone;
    bool prices = false;
    std::size_t note = kNone;
    std::vector<std::size_t> parts = {};  ///< At least two that are selected together, or none.
  } subject;
  /// A request about all of `subject.parts`. REQUIRES: there are some.
  request::Draw for_selected(request::Draw::What what) const {
    return {.what = what, .part = subject.parts.front(), .further = {subject.parts.begin() + 1, subject.parts.end()}};
  }
  /// What is being dragged from the list, and its name.
  std::optional<std::pair<request::Draw, std::string>> dragged;

  /// How the level of a challenge stands.
  struct Level {
    bool can_resume = false;
    std::set<std::size_t> wins;  ///< The levels that the player has ever won, from 0.
    std::string mistake;         ///< Of the challenge's author, with its place. With one, no level can be played.
    std::string missing_work;    ///< A sentence; empty if the design does all the work.
    std::optional<std::size_t> percent;             ///< While it is tested.
    std::optional<challenge::Judgement> judgement;  ///< Of the design as it is now.
    int best_points = 0;                            ///< Of all wins of this level.
    std::vector<LevelCheck> checks;
  } level;

 private:
  /// A change before it is applied.
  struct Proposal {
    Expected<Patch> patch;
    std::string what = {};
    std::size_t chosen_part = kNone;
  };

  void open(std::size_t version);
  Proposal propose(const request::Draw& asked, const ScenarioDocument& from, Time surge_at) const;
  Proposal added(const request::Draw& asked, const ScenarioDocument& from) const;
  Proposal line_changed(const request::Draw& asked, const ScenarioDocument& from) const;
  static Proposal load_changed(const request::Draw& asked, const ScenarioDocument& from, Time at);
  // drawing_frames.cpp
  Proposal moved(const request::Draw& asked, const ScenarioDocument& from) const;
  Expected<Patch> placed(const request::Draw& asked, Revision& with_part, const PartKind& kind) const;
  Proposal copied(const request::Draw& asked, const ScenarioDocument& from) const;
  Proposal frame_changed(const request::Draw& asked, const ScenarioDocument& from, Time at) const;
  // drawing_annotations.cpp
  Proposal annotated(const request::Draw& asked, const ScenarioDocument& from) const;
  // drawing_several.cpp
  Proposal several_changed(const request::Draw& asked, const ScenarioDocument& from) const;
  // drawing_requests.cpp
  Proposal request_changed(const request::Draw& asked, const ScenarioDocument& from) const;
  /// The edits so far, and then `more`.
  static Expected<Patch> completed(Revision& revision, const Expected<Patch>& more);

  bool on_ = false;
  bool zoned_ = false;
  double load_ = 0;
  std::vector<Change> versions_;  ///< each with the change that led to it
  std::size_t at_ = 0;            ///< the index of the open version
  std::vector<DraftPart> parts_;
  std::vector<Placement> frames_;
  std::size_t notes_ = 0;
  std::vector<NamedRequest> requests_;
  std::string request_;
  RequestWay way_;
};

}  // namespace netsplit

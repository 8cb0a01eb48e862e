// Takes the open run from one program to the next.
#include <utility>

#include "web/model/run/open_run.h"

namespace netsplit {

std::string OpenRun::text_of(std::vector<PlacedCommand> commands) const {
  if (commands.empty()) return {};
  Link link = plain_link();
  link.at = link.reached = commands.back().at;
  link.commands = std::move(commands);
  return encode_link(link, scenario());
}

std::vector<PlacedCommand> OpenRun::commands_in(std::string_view text) {
  if (text.empty()) return {};
  auto decoded = decode_link(text);
  auto* opened = std::get_if<OpenedLink>(&decoded);
  return opened ? std::move(opened->link.commands) : std::vector<PlacedCommand>();
}

RunState OpenRun::state() {
  RunState state{.link = encode_link(link(), scenario()),
                 .selection = selection_,
                 .playing = playback_.playing(),
                 .stop_at = stop_at_};
  for (const UndoStack::Entry& entry : undo_stack_.done()) state.done.push_back({text_of(entry.commands), entry.what});
  for (const UndoStack::Entry& entry : undo_stack_.undone())
    state.undone.push_back({text_of(entry.commands), entry.what});
  for (const Timeline::Branch& branch : timeline().branches())
    state.branches.push_back({text_of(branch.commands), branch.cut_at, branch.reached, branch.hash});
  return state;
}

void OpenRun::restore(const RunState& state, const Link& link) {
  line().plan(link.commands);
  line().seek(link.reached);
  warn_unless_run_of(link);
  line().seek(link.at);
  if (link.left > 0 && link.left <= world().steps()) line().seek_step(world().steps() - link.left);
  run_->index.follow(timeline());

  std::vector<Timeline::Branch> branches;
  branches.reserve(state.branches.size());
  for (const RunState::Branch& branch : state.branches)
    branches.push_back({commands_in(branch.commands), branch.cut_at, branch.reached, branch.hash});
  line().set_branches(std::move(branches));
  const auto entries = [&](const std::vector<RunState::Change>& changes) {
    std::vector<UndoStack::Entry> all;
    all.reserve(changes.size());
    for (const RunState::Change& change : changes) all.push_back({commands_in(change.commands), change.what, run_->of});
    return all;
  };
  undo_stack_.restore(entries(state.done), entries(state.undone));

  selection_ = state.selection;
  stop_at_ = state.stop_at;
  state.playing ? playback_.play() : playback_.pause();
  ++changes_;
}

}  // namespace netsplit

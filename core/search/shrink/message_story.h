#pragma once
#include "core/search/shrink/story.h"
#include "core/search/shrink/story_replay.h"

namespace netsplit::search {

/// Adds what a user's program did up to the broken claim, and the faults that were aimed at it. If its nodes' reports have shown the
/// breach, the steps are their votes and appends. Otherwise they are messages, each with the line that sent it and the variables that
/// it changed.
void add_program_steps(Story& story, const StoryReplay& replay, const Broken& broken);
/// Leaves at most 25 steps, and always the last. Of equally light ones, the earliest go.
void keep_heaviest_steps(Story& story);
/// A long value is cut to where it begins to differ from the other.
std::string differing_part(const std::string& value, const std::string& other);

}  // namespace netsplit::search

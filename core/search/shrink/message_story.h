#pragma once
#include "core/search/shrink/story.h"
#include "core/search/shrink/story_replay.h"

namespace netsplit::search {

/// Adds the messages of a user's program up to the broken claim, each with the line that sent it and the variables that it changed.
/// Repetitions are counted, and of the rest at most 20 are told.
void add_program_messages(Story& story, const StoryReplay& replay, RecordId broken);

}  // namespace netsplit::search

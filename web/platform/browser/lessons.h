#pragma once
#include <cstdint>
#include <span>
#include <string_view>

#include "scenarios_embedded.h"

// The page's program has the built-in scenarios abridged: without the prose of their lessons, which is most of them. Each is fetched
// whole when it is opened.
namespace netsplit::page {

/// What embedded_scenarios() gives in the page. Written by web/toolchain/embed.py, and so is the next.
std::span<EmbeddedScenario> scenario_table();
/// For each of them, fnv1a of the whole text that it stands for; 0 where it is whole.
std::span<std::uint64_t> lacking_texts();

bool is_abridged(std::string_view scenario);
/// From now on the scenario is whole. False, and nothing changes, when this is not the text that the program was built with: a link
/// that names the scenario would mean another run.
bool make_whole(std::string_view scenario, std::string_view text);

}  // namespace netsplit::page

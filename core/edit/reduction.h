#pragma once
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/scenario/scenario.h"

// Reductions of a scenario, from text to text, so that the search for a smaller scenario needs no knowledge of JSON. A result
// may make no sense (a client without a server): load_scenario decides that.
namespace netsplit {

/// Expands a scenario so that each part can be removed alone: one entry for each node, single names instead of ranges, groups
/// and labels, and one line for each repetition of a fault. Seed and mutation are as loaded, and `commands` become lines of the
/// script. Lesson, summary and view are left out; of the expectations only `claim` stays. The run is the same, unless more
/// happens after one of `commands` at the same moment.
/// REQUIRES: `scenario` was loaded, and nothing in `commands` names a message.
std::string spell_out(const Scenario& scenario, std::string_view claim, const std::vector<PlacedCommand>& commands);

/// What a spelled-out text is made of.
struct Outline {
  std::vector<std::string> nodes;
  std::size_t faults = 0;    ///< lines of the script
  std::size_t settings = 0;  ///< optional values that are given
  std::size_t chances = 0;   ///< those settings that are random: losses, random times
};
Outline outline_of(std::string_view spelled_out);

/// Removes these nodes and every mention of them. A line or a rule that names no other node is removed too.
std::string without_nodes(std::string_view spelled_out, std::size_t first, std::size_t count);
std::string without_faults(std::string_view spelled_out, std::size_t first, std::size_t count);
std::string with_end(std::string_view spelled_out, Time until);
std::string with_seed(std::string_view spelled_out, std::uint64_t seed);
/// Adds a line to the script. REQUIRES: the command names no node.
std::string with_command(std::string_view spelled_out, Time at, const Command& command);
/// Removes random message loss, both from the network and from lines of the script that degrade a link.
std::string without_losses(std::string_view spelled_out);

/// Gives every message this latency, and removes all other effects of the network and the lines that degrade a link. Returns
/// nothing if the network already has no randomness.
std::optional<std::string> with_constant_latency(std::string_view spelled_out, Duration latency);

/// The same duration with fewer digits: 158 ms as 150 ms, 160 ms and 200 ms, the roundest first.
std::vector<Duration> rounder(Duration d);

/// Changes that are made together.
struct Edit {
  struct Change {
    std::string path;   ///< a JSON pointer
    std::string value;  ///< the new JSON; empty: the value is removed
  };
  std::vector<Change> changes;
};
/// Ways to simplify the network, the defaults of nodes and the limits, the most drastic first: drop a section, drop a setting,
/// use a constant instead of a distribution, use a smaller number.
std::vector<Edit> simpler_surroundings(std::string_view spelled_out);
/// The same for nodes (first for all that are alike, then for each) and for faults.
std::vector<Edit> simpler_settings(std::string_view spelled_out);
/// Ways to make the script shorter and its moments rounder.
std::vector<Edit> simpler_times(std::string_view spelled_out);
/// Divides the time between two neighbours among all listed requests, faults and ends of faults. Nothing if there is no such gap.
std::optional<Edit> shorter_gap(std::string_view spelled_out, std::size_t gap, int divisor);
/// A random variant of a program's run: at most four nodes and some of the listed requests, with requests and faults at other nodes.
/// Nothing if the run is too small or too large for that.
std::optional<std::string> resampled(std::string_view spelled_out, std::uint64_t variant);
/// Applies an edit. Returns nothing if one of its paths is missing or already has that value.
std::optional<std::string> edited(std::string_view spelled_out, const Edit& edit);

/// The opposite of spell_out: ranges for nodes that are alike, and one entry a line, as a person would write it.
std::string condensed(std::string_view spelled_out, std::string_view title);

}  // namespace netsplit

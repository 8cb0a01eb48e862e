#pragma once
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/scenario/scenario.h"
#include "core/text/patch.h"

// Fields of a scenario set to other values: `path=value`.
//
// A path is a JSON pointer (RFC 6901) into the scenario, "/network/default/loss", or, without the first slash, the end of
// one, as long as one place alone ends so: "election_timeout_max". An entry of a list is named by its number or, where it
// has one, by its "name": "nodes/s1..s5/config/heartbeat". A field that is not there yet is added, with the objects on the
// way to it: "s1..s5/config/prevote", "limits/events". A value is JSON where it can be read as that, else a text; an empty one takes
// the field out, and a mutation may be called none as well. An option that is set replaces its other spelling (Alias).
// "-" adds an entry to a list, and the list too if it is missing: "/faults/-".
namespace netsplit {

/// The edits that these settings stand for, one after the other. Their places are those of the author's text, in which "compare" is
/// not written out.
Expected<Patch> patch_of(const ScenarioDocument& document, std::span<const Setting> settings);
/// The JSON pointer for a path as `--set` takes it.
Expected<std::string> place_of(const ScenarioDocument& document, const std::string& path);
/// The scenario with these fields set; nothing else of it changes. The result is not yet checked as a scenario. A path
/// to something that "compare" makes writes the comparison out.
Expected<ScenarioDocument> with_settings(const ScenarioDocument& document, std::span<const Setting> settings);
Expected<std::string> with_settings(std::string_view text, std::span<const Setting> settings);

/// The value that the scenario has at this path: a text's characters, a number as it was written. Refuses a path where
/// nothing is.
Expected<std::string> setting_at(const ScenarioDocument& document, std::string_view path);
Expected<std::string> setting_at(std::string_view text, std::string_view path);

/// The other spelling of its option, which has to be removed from the scenario when this edit is made; empty if there is none.
std::string_view spelling_replaced_by(const ScenarioDocument& document, const Edit& edit);

/// Splits "path=value" at the first equals sign. Refuses what has none, and what sets the seed, which has ways of its own.
Expected<Setting> parse_setting(std::string_view typed);

/// The values in a list, "150ms,[1,2],{"uniform":["1ms","2ms"]}": commas inside of brackets and quotes part nothing.
std::vector<std::string> split_values(std::string_view typed);

/// The same document as strict JSON in a fixed layout, without comments. A text that cannot be read stays as it is.
std::string normalised_scenario(std::string_view text);

}  // namespace netsplit

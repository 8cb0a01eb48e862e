#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/text/setting.h"

// The one form of a change to a scenario, a manifest or any other YAML or JSON document.
namespace netsplit {

struct Yaml;

/// Applied in order. A missing field is added, with the maps that lead to it.
using Patch = std::vector<Setting>;

/// Appends the change, in place of an earlier one with the same path.
void set_in(Patch& patch, std::string path, std::string value);

/// Patches the text of one document, and keeps its comments and its layout. A document may be one entry of a list, with its dash.
/// Returns nothing if the result would lose a comment, or would differ in anything else, as where an alias repeats the place.
std::optional<std::string> patched_text(std::string_view document, const Patch& patch);
/// Patches a parsed document. "-" stands for a new entry at the end of a list. Returns false if the path leads through a scalar,
/// or past the end of a list.
bool apply_change(Yaml& document, const Setting& change);
/// The changes that turn one into the other. REQUIRES: lists have only grown, and only at their ends.
Patch patch_between(const Yaml& before, const Yaml& after);

/// Null if there is no value at this JSON pointer.
Yaml* value_at(Yaml& document, std::string_view pointer);
/// The line of the field at this JSON pointer, or else of the nearest one on the way to it.
std::size_t yaml_line(std::string_view document, std::string_view pointer);
/// A text as YAML: without quotation marks, unless it could be read as something else.
std::string yaml_scalar(std::string_view text);

}  // namespace netsplit

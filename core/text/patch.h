#pragma once
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/text/datum.h"
#include "core/text/input_error.h"
#include "core/text/setting.h"

// The one form of a change to a scenario, a manifest or any other YAML or JSON document.
namespace netsplit {

struct Edit {
  enum class Kind : std::uint8_t { set, insert, remove };
  Kind kind = Kind::set;
  std::string place;  ///< A JSON pointer. The step "-" stands for a new entry at the end of a list.
  Datum value;
  std::string after;  ///< The field behind which a new field is written; if empty or missing, the writer chooses.

  /// A missing field is added, with the maps and lists that lead to it. Setting no value removes the field.
  static Edit set(std::string place, Datum value, std::string after = {}) {
    return {Kind::set, std::move(place), std::move(value), std::move(after)};
  }
  static Edit append(const std::string& list, Datum value) { return set(list + "/-", std::move(value)); }
  /// The entry at this place, and those behind it, move back by one.
  static Edit insert(std::string place, Datum value) { return {Kind::insert, std::move(place), std::move(value), {}}; }
  /// Changes nothing if there is no value at this place.
  static Edit remove(std::string place) { return {Kind::remove, std::move(place), {}, {}}; }
  bool operator==(const Edit&) const = default;
};

/// Applied in order, so a place is one of the document as the edits before it have left it.
using Patch = std::vector<Edit>;

/// Appends the edit, in place of an earlier one at the same place.
void set_in(Patch& patch, Edit edit);
/// The edits that turn one into the other. Entries of lists are compared by their positions.
Patch patch_between(const Datum& before, const Datum& after);
/// The edit as `--set` takes it. REQUIRES: it inserts nothing.
Setting setting_of(const Edit& edit);

/// Returns false, and changes nothing, if the place leads through a scalar or past the end of a list.
bool apply_edit(Datum& document, const Edit& edit);

/// The one writer of changes: patches the text of a JSON or YAML document, and keeps its comments and its layout. A document may be
/// one entry of a list, with its dash. Refuses an edit that `apply_edit` refuses, or that would lose a comment. All other
/// values stay: an alias or a merge that would follow the change is written out, and YAML is read again to be sure.
Expected<std::string> patched_text(std::string_view document, const Patch& patch);
/// The same for a JSON text that has been parsed already. REQUIRES: `content` is what it holds.
Expected<std::string> patched_json(std::string_view json, Datum content, const Patch& patch);
/// The one writer of new scenarios: JSON with a line for each field, and for each entry of its lists of maps.
std::string printed(const Datum& document);

/// The line of the field at this JSON pointer, or else of the nearest one on the way to it.
std::size_t yaml_line(std::string_view document, std::string_view pointer);
/// A text as YAML: without quotation marks, unless it could be read as something else.
std::string yaml_scalar(std::string_view text);

}  // namespace netsplit

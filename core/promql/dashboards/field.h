#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/text/cursor.h"
#include "core/text/words.h"

namespace netsplit::promql::dashboards {

/// A text for a title or a message: on one line, short, and without URLs. A second call changes nothing, so a reduced dashboard
/// equals its source.
std::string short_label(std::string_view text);
inline std::string label_of(const Cursor& field) { return short_label(field.text()); }
/// Finite. Old versions write numbers as strings. As in Grafana, a value of an unexpected type counts as missing.
std::optional<double> number_in(const Cursor& field);

/// The text with the word URL in the place of each URL, which may hold a secret, and without credentials.
std::string without_secrets(std::string_view text);
/// The same for PromQL, which also loses its comments.
std::string query_in(const Cursor& field);
/// Appends a line that the list does not have yet.
void add_once(std::vector<std::string>& lines, std::string line);

}  // namespace netsplit::promql::dashboards

#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/text/json_tree.h"

namespace netsplit::promql::dashboards {

/// A text for a title or a message: on one line, short, and without URLs. A second call changes nothing, so a reduced dashboard
/// equals its source.
std::string short_label(std::string_view text);

/// A place in a dashboard's JSON, which may be empty. As in Grafana, a value of an unexpected type counts as missing.
class Field {
 public:
  Field() = default;
  explicit Field(std::optional<Json> json) : json_(json) {}

  Field operator[](std::string_view name) const { return Field(json_field(json_, name)); }
  /// False if it is missing or null.
  bool exists() const { return json_ && !json_->is(Json::Kind::null); }
  bool is(Json::Kind kind) const { return json_ && json_->is(kind); }
  Field or_else(const Field& other) const { return exists() ? *this : other; }

  /// Of a string, a number or a boolean.
  std::string_view text() const { return exists() ? json_->text() : std::string_view(); }
  std::string_view key() const { return json_ ? json_->key() : std::string_view(); }
  bool is_true() const { return text() == "true"; }
  /// Finite. Old versions write numbers as strings.
  std::optional<double> number() const;
  /// The entries of an array, or the fields of an object.
  std::vector<Field> items() const;
  std::string label() const { return short_label(text()); }

 private:
  std::optional<Json> json_;
};

/// The text with the word URL in the place of each URL, which may hold a secret, and without credentials.
std::string without_secrets(std::string_view text);
std::string_view without_padding(std::string_view text);
/// Appends a line that the list does not have yet.
void add_once(std::vector<std::string>& lines, std::string line);

}  // namespace netsplit::promql::dashboards

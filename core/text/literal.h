#pragma once
#include <concepts>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/time.h"
#include "core/text/plain_text.h"
#include "core/text/yaml.h"

namespace netsplit {

/// A value of a scenario or a manifest that is built in code. Texts in it never need escaping.
class Literal {
 public:
  Literal(Yaml value) : value_(std::move(value)) {}
  Literal(std::string text) : value_{Yaml::Shape::text, {}, std::move(text)} {}
  Literal(std::string_view text) : Literal(std::string(text)) {}
  Literal(const char* text) : Literal(std::string(text)) {}
  Literal(Duration time) : Literal(format_duration(time)) {}
  Literal(std::integral auto number) {
    if constexpr (std::same_as<decltype(number), bool>)
      value_ = {Yaml::Shape::boolean, {}, number ? "true" : "false"};
    else
      value_ = {Yaml::Shape::number, {}, std::to_string(number)};
  }

  static Literal map(std::initializer_list<std::pair<std::string_view, Literal>> fields);
  template <class Range = std::initializer_list<Literal>>
  static Literal list(const Range& items) {
    Literal all(Yaml{Yaml::Shape::list});
    for (const auto& item : items) all.add({}, item);
    return all;
  }

  /// Adds a field to a map, or with an empty name an entry to a list.
  Literal& add(std::string_view name, Literal value) {
    value_.items.emplace_back(std::move(value.value_)).key = name;
    return *this;
  }
  std::string json() const { return json_of(value_); }

 private:
  Yaml value_;
};

inline Literal Literal::map(std::initializer_list<std::pair<std::string_view, Literal>> fields) {
  Literal all(Yaml{Yaml::Shape::map});
  for (const auto& [name, value] : fields) all.add(name, value);
  return all;
}

}  // namespace netsplit

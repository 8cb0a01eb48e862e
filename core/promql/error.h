#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

namespace netsplit::promql {

/// The bytes [begin, end) of a query's text.
struct TextRange {
  std::uint32_t begin = 0;
  std::uint32_t end = 0;
};

struct QueryError {
  std::string message;  ///< One line, without the place.
  TextRange place;
  std::string feature;       ///< Set if the query was refused only because it uses this experimental feature.
  bool malformed = false;    ///< An error of syntax or of types, as opposed to one of values.
  bool over_budget = false;  ///< The query needs more samples than its options allow.

  /// "1:14: unknown function ...": the line and the column in `query`, then the message.
  std::string line(std::string_view query) const;
};

template <class T>
using OrError = std::variant<T, QueryError>;

/// For the library's own use: throws a QueryError, which its entry points catch and return.
[[noreturn]] void fail(TextRange place, std::string message);

}  // namespace netsplit::promql

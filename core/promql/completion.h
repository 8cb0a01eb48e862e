#pragma once
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "core/promql/storage.h"

namespace netsplit::promql {

/// What may be typed at a place in an unfinished query.
struct Completions {
  struct Item {
    std::string text;    ///< Replaces the bytes [begin, end) of the query.
    std::string detail;  ///< "metric", "label", "function" and so on.
  };
  std::size_t begin = 0;
  std::size_t end = 0;
  std::vector<Item> items;  ///< The best first.
};

/// Offers metrics, labels and their values from the storage, and functions, keywords and durations.
Completions complete(std::string_view query, std::size_t cursor, const Storage& storage, std::size_t most = 8);

}  // namespace netsplit::promql

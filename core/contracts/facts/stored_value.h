#pragma once
#include <cstddef>
#include <string>

namespace netsplit::facts {

/// What a small store holds under one key. A store lists at most `kMost` that it keeps, so that many show it to be large.
struct StoredValue {
  static constexpr std::size_t kMost = 3;

  std::string key;
  std::string value;
  std::string stamp = {};     ///< If stamps decide which write is kept.
  bool is_discarded = false;  ///< The latest write that lost against another. It comes after those that are kept.
};

}  // namespace netsplit::facts

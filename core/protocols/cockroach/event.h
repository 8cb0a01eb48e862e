#pragma once
#include <cstdint>
#include <string>

#include "core/base/ids.h"
#include "core/protocols/parts/hlc.h"

namespace netsplit::cockroach {

/// What a node has just done with a transaction, for the claims. No protocol reads it.
struct Deed {
  enum class Kind : std::uint8_t {
    read,          ///< a gateway has taken the version `seen` as the key's value at that timestamp
    kept,          ///< an intent became the version of that timestamp
    dropped,       ///< an intent of that timestamp was removed, or is missing
    acknowledged,  ///< the client was told of the commit
    aborted,       ///< its record says so
  };
  Kind kind = Kind::read;
  OpId txn = 0;
  std::string key = {};
  Timestamp at = {};
  Timestamp seen = kEarliest;
  bool operator==(const Deed&) const = default;
};

}  // namespace netsplit::cockroach

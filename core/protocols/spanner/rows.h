#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/append_log.h"
#include "core/protocols/spanner/locks.h"

// Rows with their versions, and what a transaction does to them.
namespace netsplit::spanner {

struct Version {
  Time at{};
  database::Content content;
  bool operator==(const Version&) const = default;
};

/// A row on its way to another group. Its old versions go with it.
struct History {
  std::string key;
  AppendLog<Version> versions;
  bool operator==(const History&) const = default;
};

/// Where a directory is. Of two opinions, the one that knows of more moves is the newer.
struct Place {
  GroupId group = 0;
  std::uint32_t moves = 0;
  bool operator==(const Place&) const = default;
};

struct Write {
  DirectoryId directory = 0;
  database::Row row;
  bool operator==(const Write&) const = default;
};

/// The end of Movedir, as one of the two groups sees it.
struct Move {
  DirectoryId directory = 0;
  Place to;
  std::vector<History> rest = {};  ///< for the new group: what changed while the rows were copied
  bool operator==(const Move&) const = default;
};

/// What a transaction does to one group.
struct Changes {
  std::vector<Write> writes;
  std::optional<Move> move;
  std::vector<Span> locks() const;
  std::uint32_t wire_bytes() const;
  bool operator==(const Changes&) const = default;
};

std::uint32_t bytes_of(const database::Row& row);
std::uint32_t bytes_of(const std::vector<History>& rows);

}  // namespace netsplit::spanner

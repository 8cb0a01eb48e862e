#pragma once
#include <cstddef>
#include <cstdint>
#include <string>

namespace netsplit {

/// A place in one of the user's files.
struct FileLocation {
  std::string file = {};  ///< Empty if the text has no name, or if no file has the place.
  std::size_t line = 0;   ///< From 1; 0 if it is not known.
  bool operator==(const FileLocation&) const = default;
};

/// How much a finding or an assumption matters, the gravest first.
enum class ReportLevel : std::uint8_t { error, warning, info };

}  // namespace netsplit

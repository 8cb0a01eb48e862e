#pragma once
#include <string>
#include <vector>

namespace netsplit::script {

struct SourceFile {
  std::string name;  ///< Relative to the folder of the main file.
  std::string text;
  bool operator==(const SourceFile&) const = default;
};

/// A user's JavaScript. The first file is the main one.
using Program = std::vector<SourceFile>;

inline constexpr std::size_t kMostFiles = 50;
inline constexpr std::size_t kLongestFile = 200'000;

}  // namespace netsplit::script

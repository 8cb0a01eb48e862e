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

/// Lets scenarios of this process hold code that is not built in. Natively, a bug in QuickJS would give that code the user's rights,
/// so it takes their word. WebAssembly is a sandbox, and always allows it.
void allow_code(bool allowed = true);
bool was_code_allowed();  ///< by that call
bool is_code_allowed();

}  // namespace netsplit::script

#pragma once
#include <span>
#include <string_view>

namespace netsplit {

/// What people call something that has another name here: "kill" for "crash", "database" for "raft.server".
struct EverydayWord {
  std::string_view said;  ///< in small letters, without spaces, "-" and "_"
  std::string_view meant;
  std::string_view more = {};  ///< what else there is to know, in a sentence
};
/// The word whose meaning is one of these candidates; null when there is none.
const EverydayWord* everyday_word(std::string_view found, std::span<const std::string_view> candidates);

}  // namespace netsplit

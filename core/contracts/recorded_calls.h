#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/contracts/kv.h"

// The operations of one client in a history that was recorded elsewhere, and the text in which a scenario holds them.
namespace netsplit::kv {

/// The option that takes the text, in the role that has `replays_calls`.
inline constexpr std::string_view kRecordedCallsOption = "calls";

/// One operation as it was recorded. Times are milliseconds of the run.
struct RecordedCall {
  static constexpr std::uint32_t kNever = 0xffffffff;
  std::uint32_t asked = 0;
  std::uint32_t answered = kNever;
  bool spoken = false;  ///< a transaction, described in words in `op.value`; it failed unless `result.found`
  Op op;
  bool told = true;  ///< the history has the result, not only the time of the answer
  Result result;
  bool operator==(const RecordedCall&) const = default;
};

/// One line for each call: "3 7 get x % % 1 5". %XX escapes a byte that would end a word, and % alone is the empty word.
std::string write_calls(const std::vector<RecordedCall>& calls);
/// Skips lines that are not calls.
std::vector<RecordedCall> read_calls(std::string_view text);

}  // namespace netsplit::kv

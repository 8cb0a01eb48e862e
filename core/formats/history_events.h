#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/checkers/history/history.h"
#include "core/scenario/scenario.h"

namespace netsplit {

/// One line of somebody's history: a process begins an operation, or it ends.
struct HistoryEvent {
  enum class Type : std::uint8_t { invoke, ok, fail, info };
  std::uint32_t line = 0;
  std::string process;
  Type type = Type::invoke;
  std::string function;  ///< "read", "cas"
  std::optional<std::string> object;
  std::vector<std::string> arguments;  ///< the value; of a compare-and-set the expected and the new one. Nil is none.
  bool certain = false;                ///< fail: the answer was "it did not match", not "something went wrong"
  bool explained = false;              ///< fail: something went wrong, and it is said what
  bool may_be_missing = false;         ///< fail, info: the error may mean that the key is missing or the queue is empty
};

/// Whether HistoryBuilder knows an operation of this name.
bool is_known_operation(std::string_view function);
/// Whether the operation returns a value, as a read does, and whether it is given one, as a write is.
bool answers_with_value(std::string_view function);
bool writes_a_value(std::string_view function);

/// Puts invocations and their ends together. What failed did not happen and is left out; what ended in `info`, or not at
/// all, may have happened.
class HistoryBuilder {
 public:
  /// What is wrong with the event, if anything.
  std::optional<InputError> add(const HistoryEvent& event);
  checkers::History finish();
  /// Compare-and-sets that failed without a word: the value differed, or something went wrong. As if it had differed.
  std::vector<checkers::Call> failed_swaps() { return std::move(failed_swaps_); }
  /// All calls that `finish` has left out.
  std::vector<checkers::Call> failed_calls() { return std::move(failed_calls_); }
  /// The calls whose error may mean that their object is missing or empty, as reads that found nothing.
  std::vector<checkers::Call> empty_reads() { return std::move(empty_reads_); }
  /// The first line whose answer has another value than its invocation, which is ignored; 0 when there is none.
  std::uint32_t differing_answer() const { return differing_answer_; }
  /// The first line in which an increment has no amount; 0 when there is none.
  std::uint32_t bare_increment() const { return bare_increment_; }

 private:
  std::optional<InputError> invoke(const HistoryEvent& event, std::uint32_t process);
  std::optional<InputError> answer(const HistoryEvent& event, std::uint32_t process);
  void keep_empty_read(const HistoryEvent& event, checkers::Call call);
  std::optional<InputError> take_echo(const HistoryEvent& event, checkers::Call& call);
  std::optional<InputError> take_yes_or_no(const HistoryEvent& event, checkers::Call& call);
  checkers::Atom atom(const std::vector<std::string>& values, std::size_t nth);

  checkers::History history_;
  std::vector<checkers::Call> failed_swaps_;
  std::vector<checkers::Call> failed_calls_;
  std::vector<checkers::Call> empty_reads_;
  std::uint32_t differing_answer_ = 0;
  std::uint32_t bare_increment_ = 0;
  checkers::Moment now_ = 0;
  std::map<std::string, std::uint32_t, std::less<>> processes_;
  std::vector<std::optional<std::size_t>> open_;  ///< by process: its call
  std::vector<bool> happened_;                    ///< by call: false when it failed
};

}  // namespace netsplit

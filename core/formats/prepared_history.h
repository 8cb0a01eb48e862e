#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/checkers/consistency/levels.h"
#include "core/formats/read_history.h"

// The step between reading a history and checking it, shared by the command line and the page. A file leaves things open: first
// values, the model, the order of events. Each is settled by an option or by a stated assumption.
namespace netsplit {

/// What the user says about a history.
struct HistoryOptions {
  enum class Order : std::uint8_t { not_said, time, lines };
  std::string model{};                 ///< empty: the file's, or the first that knows all operations
  std::vector<std::string> initial{};  ///< "0" for all keys, "x=10" for one
  Order order = Order::not_said;
  bool failed_cas_differed = false;  ///< a failed compare-and-set proves that it saw another value
  bool negative_balances = false;    ///< an account of a bank may be overdrawn
  bool weak_levels = false;          ///< a level of operations that ignores real time will be checked
};

struct PreparedHistory {
  ReadHistory read;                             ///< with all assumptions, and the other readings
  const checkers::ModelEntry* model = nullptr;  ///< of a history of operations; it knows all their verbs
  std::size_t operations = 0;                   ///< of a history of operations, without the calls that set first values
  std::size_t processes = 0;                    ///< the same
  std::size_t failed_cas = 0;                   ///< how many failed without a reason
  std::string nothing_to_judge{};               ///< why no answer in it could have been wrong; empty when one could
};
Expected<PreparedHistory> prepare_history(ReadHistory read, const HistoryOptions& options = {});

/// Tells whether a checker's answer about a prepared history may be given. Each function returns why the verdict is unknown
/// instead, or an empty text. Other readings are checked only where they could overturn the answer.
class VerdictDoubts {
 public:
  /// The history must outlive this. The budget is for each other reading.
  VerdictDoubts(const PreparedHistory& history, checkers::Budget budget)
      : prepared_(history), budget_(budget), verdicts_(history.read.others.size()) {}

  /// Without regard to other readings.
  std::string about(checkers::Answer answer) const;
  std::string about(checkers::Answer answer, checkers::Level level) const;
  std::string about_eventual(checkers::Answer answer) const;
  std::string about(checkers::Answer answer, checkers::Isolation level, checkers::Keeps keeps) const;

 private:
  template <class Check>
  std::string compare(checkers::Answer answer, bool real_time, Check check) const;

  const PreparedHistory& prepared_;
  checkers::Budget budget_;
  mutable std::vector<std::optional<checkers::TransactionVerdict>> verdicts_;  ///< by other reading, once it is checked
};

}  // namespace netsplit

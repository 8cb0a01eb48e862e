#pragma once
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "core/formats/history_events.h"
#include "core/formats/jepsen/edn.h"
#include "core/formats/jepsen/transaction_events.h"
#include "core/formats/read_history.h"

// What Jepsen and its relatives tell of a test: that a client begins an operation, and how it ended. They write it in EDN,
// in JSON and in lines of logs; what it means is the same in all of them.
namespace netsplit {

/// Lives no longer than until the next one is read.
struct JepsenEvent {
  std::uint32_t line = 0;
  std::string_view process;  ///< empty when it isn't said
  HistoryEvent::Type type = HistoryEvent::Type::invoke;
  std::string_view function;    ///< "read", "txn"; empty when it isn't said
  const Edn* key = nullptr;     ///< null when it isn't said
  const Edn* value = nullptr;   ///< null when it is nil or isn't said
  bool explained = false;       ///< says why it failed
  bool may_be_missing = false;  ///< its error may mean that the key is missing or the queue is empty
  const Edn* whole = nullptr;   ///< the map with all its fields; null in a format that has only those above
  std::string_view time;        ///< as it is written; empty when it isn't said
  /// The items of `whole` from the first to the last field that is neither one of those above nor an index.
  std::span<const Edn> more_fields;
};

/// Reads the events of clients out of a text, one after another. What Jepsen does to the system itself is left out.
class JepsenEvents {
 public:
  virtual ~JepsenEvents() = default;
  /// False at the end, or at an error.
  virtual bool next(JepsenEvent& event) = 0;
  /// Starts again at the first event.
  virtual void rewind() = 0;
  /// Whether the format tells a string from a number or a keyword of the same text.
  virtual bool has_types() const { return true; }
  const std::optional<InputError>& error() const { return error_; }

 protected:
  bool fail(InputError error) {
    error_ = std::move(error);
    return false;
  }
  void clear_error() { error_.reset(); }

 private:
  std::optional<InputError> error_;
};

/// Makes a history of them. They may be read more than once, because only all of them say what a value like [4 7] is.
Expected<ReadHistory> read_jepsen(JepsenEvents&& events, std::string_view format);

/// A value on one line: "3", "[1 2]", "{a 1 b 2}".
std::string in_text(const Edn& value);

/// "invoke", "ok", "fail" and "info".
std::optional<HistoryEvent::Type> event_type(std::string_view word);

}  // namespace netsplit

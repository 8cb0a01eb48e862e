#include "core/formats/jepsen/jepsen_log.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/formats/jepsen/jepsen_events.h"
#include "core/formats/missing_keys.h"
#include "core/text/plain_text.h"

namespace netsplit {
namespace {

std::string_view next_word(std::string_view& rest) {
  // find_first_of would call memchr for each character.
  const auto is_blank = [](char c) { return c == ' ' || c == '\t'; };
  while (!rest.empty() && is_blank(rest[0])) rest.remove_prefix(1);
  std::size_t size = 0;
  while (size < rest.size() && !is_blank(rest[size])) ++size;
  const std::string_view word = rest.substr(0, size);
  rest.remove_prefix(size);
  return word;
}

/// What a line of a log says behind time, thread and logger; empty for one without a logger.
std::string_view message_in(std::string_view line) {
  const auto logger = line.find("jepsen.");
  if (logger == std::string_view::npos) return {};
  // In "jepsen worker 4 - jepsen.util 4 :invoke ..." only a space follows the logger.
  const auto gap = line.find(' ', logger);
  if (gap != std::string_view::npos && gap + 1 < line.size() && line[gap + 1] >= '0' && line[gap + 1] <= '9')
    return line.substr(gap + 1);
  for (const std::string_view mark : {std::string_view(": "), std::string_view(" - ")})
    if (const auto at = line.find(mark, logger); at != std::string_view::npos) return line.substr(at + mark.size());
  return {};
}

bool is_all_digits(std::string_view word) {
  return !word.empty() && std::all_of(word.begin(), word.end(), [](char c) { return c >= '0' && c <= '9'; });
}

std::string_view without_colon(std::string_view word) { return word.substr(word.starts_with(':') ? 1 : 0); }

bool is_client_function(std::string_view word) {
  return without_colon(word) == "txn" || is_known_operation(without_colon(word));
}

/// The first word of a message. Some tests log the time before it: "[ 1350999542 ] 2 :invoke ...".
std::string_view take_process(std::string_view& message) {
  std::string_view rest = message;
  const std::string_view first = next_word(message);
  if (!first.starts_with('[')) return first;
  rest.remove_prefix(rest.find('[') + 1);
  const auto close = rest.find_first_not_of(" 0123456789");
  if (close == std::string_view::npos || rest[close] != ']') return first;
  message = rest.substr(close + 1);
  return next_word(message);
}

/// Whether a message begins as the event of a client does, but for its colons, a misspelled type or a missing end.
bool resembles_event(std::string_view message, bool may_be_cut_off) {
  const std::string_view process = take_process(message);
  const std::string_view type = next_word(message);
  const std::string_view function = next_word(message);
  if (without_colon(process) == "nemesis") return false;
  if (event_type(without_colon(type)) && is_client_function(function)) return true;
  if (!is_all_digits(process)) return may_be_cut_off && function.empty() && type.starts_with(':');
  if (function.empty()) return type.starts_with(':') || event_type(type) || (may_be_cut_off && type.empty());
  return type.starts_with(':') || (function.starts_with(':') && is_client_function(function));
}

/// Whether the words of an event, such as ":ok :read", stand anywhere in a line.
bool mentions_event(std::string_view line) {
  std::string_view before;
  for (std::string_view type = next_word(line); !type.empty(); before = type, type = next_word(line)) {
    if (!type.starts_with(':') || !event_type(type.substr(1)) || without_colon(before) == "nemesis") continue;
    std::string_view rest = line;
    if (const std::string_view function = next_word(rest); function.starts_with(':') && is_client_function(function))
      return true;
  }
  return false;
}

/// Lines such as "3 :invoke :cas [1 2]" and "0 :fail :read :timed-out". Other things are logged too.
class LogEvents final : public JepsenEvents {
 public:
  explicit LogEvents(std::string_view text) : text_(text), rest_(text) {}

  bool next(JepsenEvent& event) override {
    while (!rest_.empty()) {
      ++line_;
      const std::size_t unread = rest_.size();
      const auto end = std::min(rest_.find('\n'), unread);
      const std::string_view whole = rest_.substr(0, end);
      rest_.remove_prefix(std::min(end + 1, rest_.size()));
      for (const std::string_view message : {whole, message_in(whole)}) {
        const bool logged = message.data() != whole.data();
        if (begun_ && logged != logged_) continue;
        logged_ = logged;
        if (take(message, event)) {
          last_event_line_ = line_;
          return begun_ = true;
        }
        if (error()) return false;
      }
      if (is_damaged_event(whole, end == unread))
        return fail(
            at_line(line_, fmt::format("found {}, expected an event in the form of the others, such as \"0 :ok "
                                       ":read 3\"; the file may be damaged or cut off",
                                       in_quotes(logged_ && !message_in(whole).empty() ? message_in(whole) : whole))));
    }
    return false;
  }
  void rewind() override {
    rest_ = text_;
    line_ = last_event_line_ = 0;
    begun_ = false;
    clear_error();
  }
  /// Whether the last event stood in a line of a log, or alone.
  bool logged() const { return logged_; }

 private:
  /// Of a line that was not taken: whether leaving it out would lose an event.
  bool is_damaged_event(std::string_view whole, bool may_be_cut_off) const {
    if (!begun_) return false;
    const std::string_view message = message_in(whole);
    if (!logged_) return resembles_event(whole, may_be_cut_off) || mentions_event(whole);
    if (!message.empty()) return resembles_event(message, may_be_cut_off) || mentions_event(message);
    // A log may end with a report of the test, in which events stand once more, without a logger.
    if (resembles_event(whole, false)) return line_ == last_event_line_ + 1;
    return mentions_event(whole);
  }

  bool take(std::string_view message, JepsenEvent& event) {
    event = {};
    event.line = line_;
    const std::string_view process = take_process(message);
    event.process = without_colon(process);
    if (event.process.empty()) return false;
    const std::string_view type = next_word(message);
    const std::string_view function = next_word(message);
    if (!type.starts_with(':') || !function.starts_with(':')) return false;
    const auto known = event_type(type.substr(1));
    // As in EDN, a client may have a name. What Jepsen does to the system has other functions than those of clients.
    const bool numbered = process[0] >= '0' && process[0] <= '9';
    if (!numbered && (event.process == "nemesis" || !known || !is_client_function(function))) return false;
    if (!known)
      return fail(
          at_line(line_, fmt::format("found the type {}, expected :invoke, :ok, :fail or :info", in_quotes(type))));
    event.type = *known;
    event.function = function.substr(1);
    reader_.emplace(message);
    value_ = reader_->next();
    if (reader_->error()) return fail(at_line(line_, reader_->error()->message));
    if (!value_ && event.type == HistoryEvent::Type::ok && answers_with_value(event.function))
      return fail(
          at_line(line_, "found the answer to a read without a value, expected one, or nil; the file may be cut off"));
    event.explained = !reader_->at_end();
    if (event.type == HistoryEvent::Type::fail || event.type == HistoryEvent::Type::info)
      event.may_be_missing =
          (event.explained || (value_ && value_->is(Edn::Kind::keyword))) && may_mean_missing(event.function, message);
    if (!value_ || value_->is(Edn::Kind::nil)) return true;
    // Logs before 2017 give the reason instead of the value: ":timed-out". A read that failed so stays as one without an answer.
    const bool reason = value_->is(Edn::Kind::keyword) && event.type != HistoryEvent::Type::invoke;
    event.explained |= reason;
    if (reason && event.type == HistoryEvent::Type::fail && event.function == "read")
      event.type = HistoryEvent::Type::info;
    if (!reason || event.type == HistoryEvent::Type::ok) event.value = &*value_;
    return true;
  }

  std::string_view text_;
  std::string_view rest_;
  std::uint32_t line_ = 0;
  std::uint32_t last_event_line_ = 0;
  bool begun_ = false;
  bool logged_ = false;
  std::optional<EdnReader> reader_;
  std::optional<Edn> value_;
};

/// A log and its history.txt differ in what stands before each event.
bool has_events(std::string_view text, bool logged) {
  const auto first = text.find_first_not_of(" \t\n,");
  if (first == std::string_view::npos || std::string_view("{[(#;").find(text[first]) != std::string_view::npos)
    return false;
  if (text.find(":invoke") == std::string_view::npos) return false;
  LogEvents events(text);
  JepsenEvent event;
  return events.next(event) && events.logged() == logged;
}

}  // namespace

bool is_jepsen_log(std::string_view text) { return has_events(text, true); }
bool is_jepsen_history_txt(std::string_view text) { return has_events(text, false); }

Expected<ReadHistory> read_jepsen_log(std::string_view text) { return read_jepsen(LogEvents(text), "a Jepsen log"); }

Expected<ReadHistory> read_jepsen_history_txt(std::string_view text) {
  return read_jepsen(LogEvents(text), "Jepsen's history.txt");
}

}  // namespace netsplit

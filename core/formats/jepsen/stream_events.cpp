#include "core/formats/jepsen/stream_events.h"

#include <fmt/format.h>

#include <limits>
#include <utility>

#include "core/checkers/history/flat_table.h"
#include "core/text/plain_text.h"

namespace netsplit {
namespace {

namespace streams = checkers::streams;

bool sends_or_polls(std::string_view function) { return function == "send" || function == "poll" || function == "txn"; }

/// It asks where the partitions are, for people who debug a test.
constexpr std::string_view kDebugPartitions = "debug-topic-partitions";

std::optional<streams::Operation::Kind> stream_operation(std::string_view function) {
  if (sends_or_polls(function)) return streams::Operation::Kind::transact;
  if (function == "assign") return streams::Operation::Kind::assign;
  if (function == "subscribe") return streams::Operation::Kind::subscribe;
  if (function == "crash") return streams::Operation::Kind::crash;
  return std::nullopt;
}

std::string_view step_name(const Edn& step) {
  return step.is_sequence() && !step.items.empty() ? step.items[0].text : std::string_view();
}
bool is_send(const Edn& step) { return step_name(step) == "send"; }
bool is_poll(const Edn& step) { return step_name(step) == "poll"; }

/// Nothing when it is no whole number of 64 bits. Clojure writes an N behind a big one.
std::optional<std::int64_t> whole_number(const Edn& form) {
  std::string_view text = form.text;
  if (text.ends_with('N')) text.remove_suffix(1);
  const bool negative = text.starts_with('-');
  if (negative) text.remove_prefix(1);
  // So many digits cannot overflow. from_chars would check after each, and offsets are much of the text.
  if (text.empty() || text.size() > std::numeric_limits<std::uint64_t>::digits10) return std::nullopt;
  std::uint64_t number = 0;
  for (const char c : text) {
    if (c < '0' || c > '9') return std::nullopt;
    number = number * 10 + static_cast<std::uint64_t>(c - '0');
  }
  if (number >> 63 != 0) return std::nullopt;
  return negative ? -static_cast<std::int64_t>(number) : static_cast<std::int64_t>(number);
}

/// Numbers texts. Most were seen a moment ago, and are found in a table that fits the processor's cache.
class RecentAtoms {
 public:
  explicit RecentAtoms(checkers::Atoms& all) : all_(all) {}

  checkers::Atom of(const Edn& form) {
    if (form.is(Edn::Kind::nil)) return checkers::kNothing;
    return form.text.empty() ? all_.of(in_text(form)) : of(form.text);
  }

  checkers::Atom of(std::string_view text) {
    if (text.size() >= sizeof(std::uint64_t)) return all_.of(text);
    std::uint64_t word = 1;
    for (const char c : text) word = word << 8 | static_cast<unsigned char>(c);
    auto& [known, atom] = recent_[checkers::scatter(word) % kSlots];
    if (std::exchange(known, word) != word) atom = all_.of(text);
    return atom;
  }

 private:
  static constexpr std::size_t kSlots = 2048;
  checkers::Atoms& all_;
  std::vector<std::pair<std::uint64_t, checkers::Atom>> recent_{kSlots};
};

class StreamBuilder {
 public:
  using MaybeError = std::optional<InputError>;

  MaybeError add(const JepsenEvent& event) {
    if (event.function == kDebugPartitions) return std::nullopt;
    if (event.process.empty() || event.function.empty())
      return at_line(event.line, "found an operation without :process, :type or :f, expected all three");
    const auto kind = stream_operation(event.function);
    if (!kind)
      return at_line(event.line, fmt::format("found {} among sends and polls, expected send, poll, txn, assign, "
                                             "subscribe, crash or {}",
                                             in_quotes(event.function), kDebugPartitions));
    history_.tells_moves = event.whole != nullptr;
    const std::uint32_t process = processes_.of(event.process);
    open_.resize(history_.processes.size());
    ++now_;
    return event.type == HistoryEvent::Type::invoke ? invoke(event, *kind, process) : answer(event, *kind, process);
  }

  streams::StreamHistory finish() {
    for (Open& open : open_) {
      if (!open.under_way) continue;
      open.operation.first = step_count();
      close(open, 0, 0);
    }
    return std::move(history_);
  }

 private:
  using Operation = streams::Operation;
  using StepKind = streams::Step::Kind;

  /// What a process has asked for.
  struct Open {
    bool under_way = false;
    Operation operation;
    std::vector<std::uint32_t> subjects;  ///< the records that it sends, or the keys that it is assigned
    std::size_t polls = 0;
  };

  static const Edn* field(const JepsenEvent& event, std::string_view name) {
    return event.whole ? event.whole->find(name) : nullptr;
  }

  static void stamp(const JepsenEvent& event, Operation& operation) {
    operation.line = event.line;
    const Edn* time = field(event, "time");
    operation.time_ns = time ? whole_number(*time).value_or(-1) : -1;
    if (operation.kind != Operation::Kind::assign) return;
    if (const Edn* seeks = field(event, "seek-to-beginning?")) operation.rewinds = seeks->text == "true";
  }

  std::uint32_t record(checkers::Atom key, const Edn& form) {
    const checkers::Atom value = values_.of(form);
    first_with_.resize(history_.values.size(), streams::kNone);
    std::uint32_t& first = first_with_[value];
    const auto nth = static_cast<std::uint32_t>(history_.records.size());
    if (first == streams::kNone) {
      first = nth;
    } else {
      if (history_.records[first].key == key) return first;
      const std::uint64_t both = std::uint64_t{key} << 32 | value;
      if (const std::uint32_t known = further_.find(both); known != checkers::FlatTable::kAbsent) return known;
      further_.insert(both, nth);
    }
    history_.records.push_back({key, value});
    sent_in_.push_back(0);
    return nth;
  }

  std::uint32_t step_count() const { return static_cast<std::uint32_t>(history_.steps.size()); }

  void put(StepKind kind, std::uint32_t subject, streams::Offset offset = streams::kNoOffset) {
    if (kind == StepKind::send) history_.records[subject].send = step_count();
    history_.steps.push_back({offset, subject, static_cast<std::uint32_t>(history_.operations.size()), kind});
  }

  static InputError no_step(const Edn& form) {
    return at_line(form.line, "found no send or poll, expected steps such as [[:send key value] [:poll]]");
  }

  MaybeError invoke(const JepsenEvent& event, Operation::Kind kind, std::uint32_t process) {
    Open& open = open_[process];
    if (open.under_way)
      return at_line(event.line, fmt::format("found a second operation of process {}, expected the end of the one in "
                                             "line {} first",
                                             in_quotes(event.process), open.operation.line));
    open.under_way = true;
    open.operation = {.kind = kind, .process = process, .invoked = now_};
    open.subjects.clear();
    open.polls = 0;
    stamp(event, open.operation);
    if (kind == Operation::Kind::crash) return std::nullopt;
    if (kind != Operation::Kind::transact) {
      if (event.value)
        for (const Edn& key : event.value->items) open.subjects.push_back(keys_.of(key));
      return std::nullopt;
    }
    if (!event.value || !event.value->is_sequence()) return no_step(Edn{.line = event.line});
    for (const Edn& step : event.value->items)
      if (auto error = ask(step, event.line, open)) return error;
    return std::nullopt;
  }

  MaybeError ask(const Edn& step, std::uint32_t line, Open& open) {
    if (is_poll(step)) {
      ++open.polls;
      return std::nullopt;
    }
    if (!is_send(step) || step.items.size() != 3) return no_step(step);
    const std::uint32_t sent = record(keys_.of(step.items[1]), step.items[2]);
    if (sent_in_[sent] != 0)
      return at_line(line,
                     fmt::format("found {} sent to key {} as in line {}, expected each value once in a key: a "
                                 "poll could not tell the two apart",
                                 in_quotes(in_text(step.items[2])), in_quotes(in_text(step.items[1])), sent_in_[sent]));
    sent_in_[sent] = line;
    open.subjects.push_back(sent);
    return std::nullopt;
  }

  MaybeError answer(const JepsenEvent& event, Operation::Kind kind, std::uint32_t process) {
    Open& open = open_[process];
    if (!open.under_way || open.operation.kind != kind)
      return at_line(event.line, fmt::format("found the end of a {} of process {}, expected its invocation before it",
                                             event.function, in_quotes(event.process)));
    Operation& operation = open.operation;
    operation.end = event.type == HistoryEvent::Type::ok     ? Operation::End::ok
                    : event.type == HistoryEvent::Type::fail ? Operation::End::failed
                                                             : Operation::End::unknown;
    operation.ended = now_;
    operation.first = step_count();
    stamp(event, operation);
    std::size_t sends = 0;
    std::size_t polls = 0;
    if (kind == Operation::Kind::transact) put_rebalances(event);
    // A failure may say why instead of what.
    const bool has_steps = kind == Operation::Kind::transact && event.value && event.value->is_sequence() &&
                           (event.type == HistoryEvent::Type::ok || tells_of_streams(event).value_or(false));
    if (has_steps)
      for (const Edn& step : event.value->items) {
        const bool poll = is_poll(step);
        if (auto error = poll ? put_poll(step) : put_send(step, open, sends)) return error;
        ++(poll ? polls : sends);
      }
    close(open, sends, polls);
    return std::nullopt;
  }

  /// Adds what was asked for beyond so many subjects and polls.
  void close(Open& open, std::size_t subjects, std::size_t polls) {
    const StepKind kind = open.operation.kind == Operation::Kind::transact ? StepKind::send : StepKind::assigned;
    for (std::size_t i = subjects; i < open.subjects.size(); ++i) put(kind, open.subjects[i]);
    if (polls < open.polls) put(StepKind::untold_poll, streams::kNone);
    open.operation.last = step_count();
    if (open.operation.end == Operation::End::ok)
      for (std::uint32_t s = open.operation.first; s < open.operation.last; ++s)
        history_.lacks_results |= history_.steps[s].kind == StepKind::untold_poll;
    open.under_way = false;
    history_.operations.push_back(open.operation);
  }

  void put_rebalances(const JepsenEvent& event) {
    const Edn* log = field(event, "rebalance-log");
    if (!log) return;
    for (const Edn& entry : log->items)
      if (const Edn* keys = entry.find("keys"))
        for (const Edn& key : keys->items) put(StepKind::rebalanced, keys_.of(key));
  }

  /// Kafka's clients give -1 for an offset that they don't know.
  MaybeError put_at(StepKind kind, std::uint32_t subject, const Edn& offset) {
    const auto number = offset.is(Edn::Kind::nil) ? std::optional<std::int64_t>(-1) : whole_number(offset);
    if (!number)
      return at_line(offset.line, fmt::format("found the offset {}, expected nil or a whole number below 2^63",
                                              in_quotes(in_text(offset))));
    put(kind, subject, *number < 0 ? streams::kNoOffset : static_cast<streams::Offset>(*number));
    return std::nullopt;
  }

  MaybeError put_send(const Edn& step, const Open& open, std::size_t nth) {
    if (!is_send(step) || step.items.size() != 3) return no_step(step);
    if (nth < open.subjects.size()) {
      const std::uint32_t sent = open.subjects[nth];
      const streams::Record& asked = history_.records[sent];
      const Edn& told = step.items[2];
      if (keys_.of(step.items[1]) == asked.key) {
        // A value may itself be a pair: only the invocation says which is meant.
        if (told.is_sequence() && told.items.size() == 2 && values_.of(told.items[1]) == asked.value)
          return put_at(StepKind::send, sent, told.items[0]);
        if (values_.of(told) == asked.value) {
          put(StepKind::send, sent);
          return std::nullopt;
        }
      }
    }
    return at_line(step.line, fmt::format("found {}, expected the sends that were invoked, in their order, as "
                                          "[:send key [offset value]]",
                                          in_quotes(in_text(step))));
  }

  MaybeError put_poll(const Edn& step) {
    if (step.items.size() == 1 || step.items[1].is(Edn::Kind::nil)) {
      put(StepKind::untold_poll, streams::kNone);
      return std::nullopt;
    }
    const auto no_records = [](const Edn& form) {
      return at_line(form.line, "found no result of a poll, expected [:poll {key [[offset value] ...]}]");
    };
    const Edn& result = step.items[1];
    if (!result.is(Edn::Kind::map) || step.items.size() > 2) return no_records(result);
    for (std::size_t i = 0; i < result.items.size(); i += 2) {
      const checkers::Atom key = keys_.of(result.items[i]);
      const Edn& pairs = result.items[i + 1];
      if (!pairs.is_sequence() && !pairs.is(Edn::Kind::nil)) return no_records(pairs);
      for (const Edn& pair : pairs.items) {
        if (!pair.is_sequence() || pair.items.size() != 2) return no_records(pair);
        if (auto error = put_at(StepKind::polled, record(key, pair.items[1]), pair.items[0])) return error;
        history_.steps.back().opens_poll = &pair == pairs.items.data();
      }
    }
    return std::nullopt;
  }

  streams::StreamHistory history_;
  RecentAtoms keys_{history_.keys};
  RecentAtoms values_{history_.values};
  RecentAtoms processes_{history_.processes};
  checkers::Moment now_ = 0;
  std::vector<Open> open_;                 ///< by process
  std::vector<std::uint32_t> first_with_;  ///< by value: the first record that has it
  checkers::FlatTable further_;            ///< the other records, by key and value
  std::vector<std::uint32_t> sent_in_;     ///< by record: the line, or 0
};

}  // namespace

std::optional<bool> tells_of_streams(const JepsenEvent& event) {
  if (!sends_or_polls(event.function)) {
    const bool known = stream_operation(event.function) || event.function == kDebugPartitions;
    return known ? std::nullopt : std::optional(false);
  }
  if (!event.value || !event.value->is_sequence()) return false;
  if (event.value->items.empty()) return std::nullopt;
  return is_send(event.value->items[0]) || is_poll(event.value->items[0]);
}

Expected<ReadHistory> read_streams(JepsenEvents& events, std::string_view format) {
  StreamBuilder builder;
  JepsenEvent event;
  while (events.next(event))
    if (auto error = builder.add(event)) return *error;
  if (events.error()) return *events.error();
  return ReadHistory{builder.finish(), fmt::format("sends and polls in {}", format)};
}

}  // namespace netsplit

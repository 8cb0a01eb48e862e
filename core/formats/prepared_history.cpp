#include "core/formats/prepared_history.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "core/checkers/consistency/eventual.h"
#include "core/checkers/models/bank_model.h"
#include "core/checkers/transactions/transaction_model.h"
#include "core/contracts/kv.h"
#include "core/formats/coverage.h"
#include "core/formats/initial_values.h"
#include "core/formats/jepsen/edn.h"
#include "core/text/plain_text.h"

namespace netsplit {
namespace {

using checkers::Answer;
using checkers::Call;
using checkers::History;
using checkers::ModelEntry;
using checkers::Transaction;
using checkers::TransactionHistory;
using checkers::Verb;

/// Puts one reading into the order of the times, together with calls that are kept apart from it. Returns the line of an
/// operation whose times are impossible.
std::optional<std::uint64_t> sort_by_time(AnyHistory& history, std::vector<Call>& apart, const EventTimes& times) {
  const auto sort = [&](auto& items) {
    std::vector<EventTimes::Interval> intervals;
    for (auto& item : items) intervals.push_back({item.process, &item.invoked, &item.answered, item.origin});
    for (Call& call : apart) intervals.push_back({call.process, &call.invoked, &call.answered, call.origin});
    const auto impossible = times.reorder(std::move(intervals));
    std::sort(items.begin(), items.end(), [](const auto& a, const auto& b) { return a.invoked < b.invoked; });
    return impossible;
  };
  auto* operations = std::get_if<History>(&history);
  return operations ? sort(operations->calls) : sort(std::get<TransactionHistory>(history).transactions);
}

std::optional<InputError> settle_order(ReadHistory& read, HistoryOptions::Order order) {
  using Order = HistoryOptions::Order;
  const auto* transactions = std::get_if<TransactionHistory>(&read.history);
  const bool by_lines =
      std::holds_alternative<checkers::streams::StreamHistory>(read.history) || (transactions && !transactions->timed);
  const auto assume = [&](std::string text, const char* option = "") {
    read.assumed.push_back({"order", std::move(text), option});
  };
  if (by_lines || (read.event_times && !read.event_times->any())) {
    if (order == Order::time)
      return InputError{"--order", "found \"time\" for a history that cannot be ordered by time, expected \"lines\""};
    assume(transactions && !transactions->timed ? "each process ran its transactions in the order of their lines"
                                                : "events happened in the order of their lines");
    return std::nullopt;
  }
  if (!read.event_times) {
    if (order == Order::lines)
      return InputError{"--order",
                        "found \"lines\" for a history whose operations have a start and an end, expected \"time\""};
    assume("operations are ordered by their times, which come from one clock");
    return std::nullopt;
  }
  const EventTimes& times = *read.event_times;
  if (order == Order::lines) {
    assume("events happened in the order of their lines, as --order says");
  } else if (times.unreadable_line() != 0) {
    read.not_understood = fmt::format(
        "the :time in line {} is not understood, so the order of events is not known; --order lines ignores all times",
        times.unreadable_line());
  } else if (times.backwards_line() == 0) {
    assume("events are ordered by :time, which agrees with the order of the lines");
  } else {
    auto impossible = sort_by_time(read.history, read.failed_calls, times);
    std::vector<Call> none;
    for (OtherReading& other : read.others)
      if (!impossible) impossible = sort_by_time(other.history, none, times);
    if (impossible)
      return at_line(static_cast<std::uint32_t>(*impossible),
                     "found an operation whose :time goes backwards within its process, expected one clock; --order "
                     "lines ignores all times");
    assume(fmt::format("events are ordered by :time, which goes backwards in line {}", times.backwards_line()),
           "--order lines keeps the order of the lines");
  }
  return std::nullopt;
}

/// Moves the failed compare-and-sets that have no reason into the history, and out of the calls that failed.
void take_failed_swaps(ReadHistory& read) {
  std::set<checkers::Moment> believed;
  for (const Call& call : read.failed_swaps) believed.insert(call.invoked);
  std::erase_if(read.failed_calls, [&](const Call& call) { return believed.contains(call.invoked); });
  believe_failed_swaps(read);
}

Expected<const ModelEntry*> settle_model(ReadHistory& read, const HistoryOptions& options) {
  const auto& history = std::get<History>(read.history);
  const std::string& name = options.model.empty() ? read.model : options.model;
  const ModelEntry* model = name.empty() ? checkers::guess_model(history) : checkers::find_model(name);
  if (!model)
    return InputError{"", name.empty() ? "found operations that no model knows together, expected those of one"
                                       : "found the model " + in_quotes(name) + ", expected one that there is"};
  // A guessed model knows all verbs.
  const auto strange = name.empty() ? history.calls.end()
                                    : std::find_if(history.calls.begin(), history.calls.end(),
                                                   [&](const Call& call) { return !model->knows(call.verb); });
  if (strange != history.calls.end())
    return at_line(static_cast<std::uint32_t>(strange->origin),
                   fmt::format("found the operation \"{}\", which the model {} does not know", name_of(strange->verb),
                               model->name));
  if (name.empty())
    read.assumed.insert(
        read.assumed.begin(),
        {"model", fmt::format("the model is {}, guessed from the operations", model->name), "--model names another"});
  if (!model->knows(Verb::transfer)) return model;
  if (options.negative_balances) return &checkers::bank_with_overdrafts();
  read.assumed.push_back({"model", "no balance may be negative", "--negative-balances allows it"});
  return model;
}

/// A mutex and a lock differ only where a process releases what it has not acquired.
void add_lock_reading(ReadHistory& read) {
  const auto& history = std::get<History>(read.history);
  std::set<std::pair<checkers::Atom, std::uint32_t>> held;  // locks and processes
  for (const Call& call : history.calls) {
    if (call.said == checkers::Said::no) continue;
    if (call.verb == Verb::acquire) {
      held.emplace(call.object, call.process);
    } else if (held.erase({call.object, call.process}) == 0) {
      read.others.push_back({read.history, Answer::holds,
                             fmt::format("it holds if anybody may release a lock, as in line {}, but only its holder "
                                         "may be allowed to; --model mutex or --model lock decides it",
                                         call.origin),
                             checkers::find_model("lock")});
      return;
    }
  }
}

void add_ties_reading(ReadHistory& read) {
  const auto& history = std::get<History>(read.history);
  read.others.push_back(
      {History{history.atoms, history.processes, std::move(read.by_time_alone)}, Answer::broken,
       "operations end at the very time at which others begin; finer times would tell which came first", nullptr,
       true});
}

/// The model of a key refuses to grow a value beyond kv::kLongestValue, as the simulated stores do. A real store may not.
void doubt_long_values(ReadHistory& read) {
  const auto& history = std::get<History>(read.history);
  std::size_t longest_append = 0;
  std::size_t longest_result = 0;
  for (const Call& call : history.calls) {
    if (call.verb == Verb::append) longest_append = std::max(longest_append, history.atoms.text(call.value).size());
    if (call.result != checkers::kNothing)
      longest_result = std::max(longest_result, history.atoms.text(call.result).size());
  }
  if (longest_append > 0 && longest_append + longest_result > kv::kLongestValue)
    read.not_understood =
        fmt::format("appends make a value longer than {} bytes, which the model kv does not follow", kv::kLongestValue);
}

/// Reads of nothing that begin before any other answer about their object fit at the start of every order.
bool empty_reads_come_first(const History& history) {
  std::vector<checkers::Moment> first_answer(history.atoms.size(), checkers::kNever);  // by object
  for (const Call& call : history.calls) {
    checkers::Moment& first = first_answer[call.object];
    if (!call.known()) continue;
    if (!checkers::only_looks(call) || call.result != checkers::kNothing || call.said != checkers::Said::nothing)
      first = std::min(first, call.answered);
    else if (first < call.invoked)
      return false;
  }
  return true;
}

/// A store has no key for a counter or a log before its first update. Returns the first line that reads no value, or 0.
std::uint64_t give_empty_reads_a_value(AnyHistory& reading, std::string_view value) {
  auto& history = std::get<History>(reading);
  std::uint64_t line = 0;
  for (Call& call : history.calls) {
    if (call.verb != Verb::read || !call.known() || call.result != checkers::kNothing ||
        call.value != checkers::kNothing)
      continue;
    call.result = history.atoms.of(value);
    if (line == 0) line = call.origin;
  }
  return line;
}

void settle_empty_reads(ReadHistory& read, const ModelEntry& model, const HistoryOptions& options) {
  // Most tests miss their keys only before the first write. Those need no second search.
  std::erase_if(read.others, [&](const OtherReading& other) {
    return other.adds_empty_reads && !options.weak_levels && empty_reads_come_first(std::get<History>(other.history));
  });
  if (read.first_values != FirstValues::open || (model.name != "counter" && model.name != "log")) return;
  const std::string_view value = model.name == "counter" ? "0" : "[]";
  for (OtherReading& other : read.others) give_empty_reads_a_value(other.history, value);
  if (const std::uint64_t line = give_empty_reads_a_value(read.history, value))
    read.assumed.push_back(
        {"values", fmt::format("a read of no value from a {} has read {} (line {})", model.name, value, line)});
}

/// The first read of a bank is believed, so it takes a second one to check anything.
bool has_two_reads(const History& history) {
  return std::count_if(history.calls.begin(), history.calls.end(),
                       [](const Call& call) { return call.verb == Verb::read && call.known(); }) > 1;
}

std::optional<InputError> prepare_operations(PreparedHistory& prepared, const HistoryOptions& options) {
  ReadHistory& read = prepared.read;
  const auto& history = std::get<History>(read.history);
  const auto model = settle_model(read, options);
  if (const auto* error = std::get_if<InputError>(&model)) return *error;
  prepared.model = std::get<const ModelEntry*>(model);
  prepared.operations = history.calls.size();
  prepared.processes = history.processes.size();
  const bool bank = prepared.model->knows(Verb::transfer);
  prepared.nothing_to_judge = why_nothing_to_judge(
      history, read.failed_calls, bank || prepared.model->knows(Verb::request) || !options.initial.empty());
  if (!read.by_time_alone.empty()) add_ties_reading(read);
  if (options.model.empty() && read.model.empty() && prepared.model->knows(Verb::acquire)) add_lock_reading(read);
  if (prepared.model->name == "kv" && read.first_values == FirstValues::open) doubt_long_values(read);
  if (auto error = apply_first_values(read, options.initial, prepared.model,
                                      options.weak_levels && !bank ? FirstValuesAs::nothing : FirstValuesAs::calls))
    return error;
  settle_empty_reads(read, *prepared.model, options);
  if (bank && prepared.nothing_to_judge.empty() && !has_two_reads(history))
    prepared.nothing_to_judge =
        "no read of the balances can be compared with another; --initial states the first balances";
  return std::nullopt;
}

std::optional<InputError> prepare_transactions(PreparedHistory& prepared, const HistoryOptions& options) {
  ReadHistory& read = prepared.read;
  const auto& history = std::get<TransactionHistory>(read.history);
  const ModelEntry* whole_store = checkers::find_model("transactions");
  if (!options.model.empty() && !(read.appends_repeat && options.model == whole_store->name))
    return InputError{"--model", "found a model for a history of transactions, expected none"};
  prepared.nothing_to_judge = why_nothing_to_judge(history, !options.initial.empty());
  if (auto error = apply_first_values(read, options.initial, nullptr, FirstValuesAs::calls)) return error;
  if (!read.appends_repeat) return std::nullopt;
  prepared.model = whole_store;
  prepared.processes = history.processes.size();
  prepared.operations =
      static_cast<std::size_t>(std::count_if(history.transactions.begin(), history.transactions.end(),
                                             [](const Transaction& t) { return t.end != Transaction::End::aborted; }));
  for (OtherReading& other : read.others)
    other.history = checkers::as_calls(std::get<TransactionHistory>(other.history));
  read.history = checkers::as_calls(history);
  return std::nullopt;
}

std::optional<InputError> prepare_streams(PreparedHistory& prepared, const HistoryOptions& options) {
  using Operation = checkers::streams::Operation;
  if (!options.model.empty())
    return InputError{"--model", "found a model for a history of sends and polls, expected none"};
  const auto& history = std::get<checkers::streams::StreamHistory>(prepared.read.history);
  const auto has_record = [&](const Operation& operation) {
    using Kind = checkers::streams::Step::Kind;
    for (std::uint32_t s = operation.first; s < operation.last; ++s)
      if (history.steps[s].kind == Kind::polled ||
          (history.steps[s].kind == Kind::send && operation.end == Operation::End::ok))
        return true;
    return false;
  };
  if (std::none_of(history.operations.begin(), history.operations.end(), has_record))
    prepared.nothing_to_judge = "no send was acknowledged and no record was polled";
  return apply_first_values(prepared.read, options.initial, nullptr, FirstValuesAs::calls);
}

}  // namespace

Expected<PreparedHistory> prepare_history(ReadHistory read, const HistoryOptions& options) {
  PreparedHistory prepared{std::move(read)};
  prepared.failed_cas = prepared.read.failed_swaps.size();
  if (options.failed_cas_differed) take_failed_swaps(prepared.read);
  prepared.read.failed_swaps.clear();
  auto error = settle_order(prepared.read, options.order);
  prepared.read.event_times.reset();
  if (error) return *error;
  error = std::holds_alternative<History>(prepared.read.history)              ? prepare_operations(prepared, options)
          : std::holds_alternative<TransactionHistory>(prepared.read.history) ? prepare_transactions(prepared, options)
                                                                              : prepare_streams(prepared, options);
  if (error) return *error;
  return prepared;
}

std::string VerdictDoubts::about(Answer answer) const {
  if (!prepared_.read.not_understood.empty()) return prepared_.read.not_understood;
  return answer == Answer::broken ? std::string() : prepared_.nothing_to_judge;
}

template <class Check>
std::string VerdictDoubts::compare(Answer answer, bool real_time, Check check) const {
  if (std::string doubt = about(answer); !doubt.empty()) return doubt;
  if (real_time && answer == Answer::holds && !prepared_.read.times_too_coarse.empty())
    return prepared_.read.times_too_coarse;
  for (std::size_t i = 0; i < prepared_.read.others.size(); ++i) {
    const OtherReading& other = prepared_.read.others[i];
    if (other.disputes == answer && (real_time || !other.real_time_only) && check(other, i) != answer) return other.why;
  }
  return {};
}

std::string VerdictDoubts::about(Answer answer, checkers::Level level) const {
  const bool linearizable = level == checkers::Level::linearizable;
  return compare(answer, linearizable, [&](const OtherReading& other, std::size_t) {
    const auto& history = std::get<History>(other.history);
    const ModelEntry& model = other.model ? *other.model : *prepared_.model;
    if (!linearizable) return checkers::check_level(history, model, level, budget_).answer;
    // The answer is known long before its witness, which is not needed here.
    checkers::LinearizabilityCheck check(history, model, budget_);
    while (check.searching()) check.advance(budget_.steps / 16 + 1);
    return check.result().answer;
  });
}

std::string VerdictDoubts::about_eventual(Answer answer) const {
  return compare(answer, true, [&](const OtherReading& other, std::size_t) {
    if (other.real_time_only) return answer;
    return checkers::check_eventual(std::get<History>(other.history), *prepared_.model, {}, budget_).answer;
  });
}

std::string VerdictDoubts::about(Answer answer, checkers::Isolation level, checkers::Keeps keeps) const {
  // All levels are searched at once, and under a wrong guess the weak ones can take the whole budget. An option avoids that search.
  constexpr std::uint64_t kMostSteps = 20'000'000;
  const checkers::Budget budget{std::min(budget_.steps, kMostSteps), budget_.bytes};
  return compare(answer, keeps == checkers::Keeps::time, [&](const OtherReading& other, std::size_t nth) {
    if (!verdicts_[nth])
      verdicts_[nth] = checkers::check_transactions(std::get<TransactionHistory>(other.history), budget);
    return verdicts_[nth]->of(level, keeps).answer;
  });
}

}  // namespace netsplit

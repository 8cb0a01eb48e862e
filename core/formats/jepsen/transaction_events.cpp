#include "core/formats/jepsen/transaction_events.h"

#include <fmt/format.h>

#include <utility>

#include "core/formats/jepsen/edn.h"
#include "core/text/plain_text.h"

namespace netsplit {
namespace {

using checkers::Atom;
using checkers::FlatTable;
using checkers::Transaction;
using checkers::TransactionStep;
using Type = HistoryEvent::Type;
using Step = TransactionEvent::Step;

bool writes(const TransactionStep& step) {
  return step.kind == TransactionStep::Kind::append || step.kind == TransactionStep::Kind::write;
}

Transaction::End end_of(Type type) {
  return type == Type::ok     ? Transaction::End::committed
         : type == Type::fail ? Transaction::End::aborted
                              : Transaction::End::unknown;
}

/// The steps as they are asked.
std::string without_answers(const TransactionEvent& event) {
  std::string text;
  for (const Step& step : event.steps) {
    const bool reads = step.kind == Step::Kind::read;
    text += fmt::format("{} {}:{} ", reads ? 'r' : 'w', step.key.size(), step.key);
    if (!reads && step.value) text += fmt::format("{}:{} ", step.value->size(), *step.value);
  }
  return text;
}

}  // namespace

std::uint32_t TransactionBuilder::process(const std::string& name) {
  const auto [place, is_new] = processes_.try_emplace(name, static_cast<std::uint32_t>(open_.size()));
  if (is_new) {
    open_.emplace_back();
    history_.processes.push_back(name);
  }
  return place->second;
}

/// A key is a list or a register all through the history.
std::optional<InputError> TransactionBuilder::use(const Step& step, Atom key, Holds as) {
  if (keys_.size() <= key) keys_.resize(key + 1);
  Key& known = keys_[key];
  if (known.holds == Holds::not_known) known = {as, step.line, step.is_set};
  if (known.holds == as) return std::nullopt;
  if (as == Holds::value ? step.is_set : known.is_set)
    return at_line(
        as == Holds::value ? step.line : known.line,
        fmt::format("found a set as the value of the key {}, expected a list in the order of its appends, such "
                    "as [1 2], since line {} uses the key as a list",
                    in_quotes(step.key), as == Holds::value ? known.line : step.line));
  return at_line(step.line, fmt::format("found the key {} used as a {}, expected a {} as in line {}",
                                        in_quotes(step.key), as == Holds::list ? "list" : "register",
                                        as == Holds::list ? "register" : "list", known.line));
}

std::optional<InputError> TransactionBuilder::take_step(const Step& step, bool seen, TransactionStep& taken) {
  const bool list = step.kind == Step::Kind::append || step.list;
  taken.key = history_.atoms.of(step.key);
  if (step.value) taken.value = history_.atoms.of(*step.value);
  if (step.kind == Step::Kind::append || step.kind == Step::Kind::write) {
    taken.kind = list ? TransactionStep::Kind::append : TransactionStep::Kind::write;
    if (step.list || !step.value) return at_line(step.line, "found a step that writes no value, expected one");
    return use(step, taken.key, list ? Holds::list : Holds::value);
  }
  taken.kind = TransactionStep::Kind::read;
  taken.seen = seen;
  taken.absent_row = step.absent_row && !step.value && (!step.list || step.list->empty());
  if (!seen) return std::nullopt;
  if (step.list)
    for (const std::string& value : *step.list) taken.list.push_back(history_.atoms.of(value));
  // Nil is an empty list or an empty register: which one, the rest of the history says.
  return list || step.value ? use(step, taken.key, list ? Holds::list : Holds::value) : std::nullopt;
}

std::optional<InputError> TransactionBuilder::take_steps(const TransactionEvent& event, bool seen,
                                                         std::vector<TransactionStep>& steps) {
  steps.reserve(event.steps.size());
  for (const Step& step : event.steps)
    if (auto error = take_step(step, seen, steps.emplace_back())) return error;
  return std::nullopt;
}

void TransactionBuilder::note_appends(const std::vector<TransactionStep>& steps) {
  for (const TransactionStep& step : steps) {
    if (step.kind != TransactionStep::Kind::append) continue;
    const std::uint64_t version = std::uint64_t{step.key} << 32 | step.value;
    const bool again = written_.find(version) != FlatTable::kAbsent;
    if (!again) written_.insert(version, 0);
    appends_again_ |= again;
  }
}

std::optional<InputError> TransactionBuilder::begin(const TransactionEvent& event, std::uint32_t process) {
  Transaction transaction;
  transaction.process = process;
  transaction.invoked = now_;
  transaction.origin = event.line;
  if (auto error = take_steps(event, false, transaction.steps)) return error;
  note_appends(transaction.steps);
  history_.transactions.push_back(std::move(transaction));
  return std::nullopt;
}

/// An answer tells the steps once more, with what was read.
std::optional<InputError> TransactionBuilder::same_steps(const TransactionEvent& event, const Transaction& asked) {
  const auto same = [&](std::size_t i) {
    const TransactionStep& step = asked.steps[i];
    const Step& again = event.steps[i];
    if (history_.atoms.text(step.key) != again.key) return false;
    if (!writes(step)) return again.kind == Step::Kind::read;
    return again.kind != Step::Kind::read && again.value && history_.atoms.text(step.value) == *again.value;
  };
  bool all = asked.steps.size() == event.steps.size();
  for (std::size_t i = 0; all && i < asked.steps.size(); ++i) all = same(i);
  if (all) return std::nullopt;
  return at_line(event.line, fmt::format("found an answer with other steps than the transaction has, expected those of "
                                         "line {}, with what was read",
                                         asked.origin));
}

std::optional<InputError> TransactionBuilder::end(const TransactionEvent& event, std::uint32_t process) {
  if (!open_[process])
    return at_line(event.line,
                   fmt::format("found an answer to process {}, which had asked nothing", in_quotes(event.process)));
  return answer(event, *std::exchange(open_[process], std::nullopt));
}

std::optional<InputError> TransactionBuilder::answer(const TransactionEvent& event, std::size_t nth) {
  Transaction& transaction = history_.transactions[nth];
  transaction.end = end_of(event.type);
  if (event.type == Type::info) return std::nullopt;
  transaction.answered = now_;
  if (event.type == Type::fail) return std::nullopt;
  if (auto error = same_steps(event, transaction)) return error;
  transaction.steps.clear();
  return take_steps(event, true, transaction.steps);
}

/// A transaction of which only the answer is known.
std::optional<InputError> TransactionBuilder::add_answer(const TransactionEvent& event, std::uint32_t process) {
  Transaction& transaction = history_.transactions.emplace_back();
  transaction.process = process;
  transaction.end = end_of(event.type);
  transaction.invoked = now_;
  transaction.origin = event.line;
  if (auto error = take_steps(event, event.type == Type::ok, transaction.steps)) return error;
  note_appends(transaction.steps);
  return std::nullopt;
}

std::optional<InputError> TransactionBuilder::add_anonymous(const TransactionEvent& event) {
  ++now_;
  history_.timed = false;
  std::vector<std::size_t>& alike = anonymous_[without_answers(event)];
  if (event.type != Type::invoke && !alike.empty()) {
    const std::size_t nth = alike.front();
    alike.erase(alike.begin());
    return answer(event, nth);
  }
  if (event.type != Type::invoke) return add_answer(event, Transaction::kNoProcess);
  alike.push_back(history_.transactions.size());
  return begin(event, Transaction::kNoProcess);
}

std::optional<InputError> TransactionBuilder::add(const TransactionEvent& event) {
  if (event.process.empty()) return add_anonymous(event);
  const std::uint32_t process = this->process(event.process);
  if (history_.transactions.empty()) history_.timed = event.type == Type::invoke;
  ++now_;
  if (history_.timed) {
    if (event.type != Type::invoke) return end(event, process);
    if (open_[process])
      return at_line(event.line, fmt::format("found process {} asking while its last transaction is open, expected an "
                                             "answer first",
                                             in_quotes(event.process)));
    open_[process] = history_.transactions.size();
    return begin(event, process);
  }
  if (event.type == Type::invoke)
    return at_line(event.line, "found an invocation in a history that began with an answer, expected answers alone");
  return add_answer(event, process);
}

checkers::TransactionHistory TransactionBuilder::finish() {
  keys_.resize(history_.atoms.size());
  for (Transaction& transaction : history_.transactions) {
    // All were under way at once, as far as anybody knows.
    if (!history_.timed && transaction.end != Transaction::End::unknown) transaction.answered = ++now_;
    for (TransactionStep& step : transaction.steps)
      if (step.kind == TransactionStep::Kind::read && keys_[step.key].holds == Holds::list)
        step.kind = TransactionStep::Kind::read_list;
  }
  return std::move(history_);
}

}  // namespace netsplit

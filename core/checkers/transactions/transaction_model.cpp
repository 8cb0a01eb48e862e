#include "core/checkers/transactions/transaction_model.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <utility>

#include "core/checkers/history/list_text.h"

namespace netsplit::checkers {
namespace {

constexpr std::string_view kRead = "r";
constexpr std::string_view kWrite = "w";
constexpr std::string_view kAppend = "append";

bool reads(const TransactionStep& step) {
  return step.kind == TransactionStep::Kind::read || step.kind == TransactionStep::Kind::read_list;
}

/// A register's value, or a list; nothing is an empty list.
std::string value_text(const TransactionStep& step, const Atoms& atoms) {
  if (step.value != kNothing) return std::string(atoms.text(step.value));
  std::vector<std::string> items;
  for (const Atom item : step.list) items.push_back(item_text(std::string(atoms.text(item))));
  return list_text(items);
}

/// "[[r x 1] [w y 2] [append z 3]]"; before it is answered, a read is [r x].
std::string steps_text(const Transaction& transaction, const Atoms& atoms, bool answered) {
  std::vector<std::string> steps;
  for (const TransactionStep& step : transaction.steps) {
    const bool appends = step.kind == TransactionStep::Kind::append;
    std::vector<std::string> parts{std::string(reads(step) ? kRead
                                               : appends   ? kAppend
                                                           : kWrite),
                                   item_text(std::string(atoms.text(step.key)))};
    if (!reads(step) || (step.seen && answered)) parts.push_back(item_text(value_text(step, atoms)));
    steps.push_back(list_text(parts));
  }
  return list_text(steps);
}

/// A transaction that writes the first values, and is answered before all others begin.
Transaction first_values_transaction(const TransactionHistory& history) {
  Transaction first;
  first.end = Transaction::End::committed;
  first.answered = 1;
  first.process = Transaction::kNoProcess;
  for (const auto& [key, value] : history.initial)
    first.steps.push_back({TransactionStep::Kind::write, key, value, {}, true});
  return first;
}

}  // namespace

Model::State TransactionModel::begin(const Atoms& atoms, std::span<const Call> calls, Use) {
  if (atoms_ != &atoms) *this = TransactionModel();
  atoms_ = &atoms;
  const std::size_t known = places_.size();
  for (const Call& call : calls) {
    steps_of(call.value);
    if (call.known()) steps_of(call.result);
  }
  // More keys make another tree. Otherwise what is known of states stays true.
  if (places_.size() != known) maps_ = CanonicalMap(places_.size());
  return CanonicalMap::kEmpty;
}

TransactionModel::Value TransactionModel::value_of(std::string text) {
  if (text == "[]") return 0;
  const auto [place, is_new] = values_.try_emplace(std::move(text), static_cast<Value>(texts_.size() + 1));
  if (is_new) texts_.push_back(place->first);
  return place->second;
}

const std::vector<TransactionModel::Step>& TransactionModel::steps_of(Atom text) {
  const auto [known, is_new] = steps_.try_emplace(text);
  if (!is_new) return known->second;
  for (const std::string& step : items_of(atoms_->text(text))) {
    std::vector<std::string> parts = items_of(step);
    if (parts.size() < 2) continue;
    const auto place = places_.try_emplace(parts[1], static_cast<std::uint32_t>(places_.size())).first->second;
    const Step::Kind kind = parts[0] == kRead     ? Step::Kind::read
                            : parts[0] == kAppend ? Step::Kind::append
                                                  : Step::Kind::write;
    known->second.push_back({kind, place, parts.size() == 2 ? kNotSaid : value_of(std::move(parts[2]))});
  }
  return known->second;
}

TransactionModel::Value TransactionModel::appended(Value list, Value item) {
  const std::uint64_t key = std::uint64_t{list} << 32 | item;
  Value known = appended_.find(key);
  if (known != FlatTable::kAbsent) return known;
  const std::string last = item_text(texts_[item - 1]);
  known = value_of(list == 0 ? list_text(std::array{last})
                             : fmt::format("{} {}]", texts_[list - 1].substr(0, texts_[list - 1].size() - 1), last));
  appended_.insert(key, known);
  return known;
}

Model::State TransactionModel::step(State state, const Call& call) {
  const std::vector<Step>& asked = steps_of(call.value);
  const std::vector<Step>& answered = steps_of(call.known() ? call.result : call.value);
  if (asked.size() != answered.size()) return kRefused;
  State next = state;
  for (std::size_t i = 0; i < asked.size(); ++i) {
    Step step = asked[i];
    const Value value = maps_.at(next, step.place);
    if (step.kind == Step::Kind::read) step.value = value;
    if (call.known() && step != answered[i]) return kRefused;
    if (step.kind == Step::Kind::write) next = maps_.with(next, step.place, step.value);
    if (step.kind == Step::Kind::append) next = maps_.with(next, step.place, appended(value, step.value));
  }
  return next;
}

std::string TransactionModel::describe(State state) const {
  std::vector<std::string> texts;
  for (const auto& [key, place] : places_)
    if (const Value value = maps_.at(state, place)) texts.push_back(fmt::format("{}: {}", key, texts_[value - 1]));
  return texts.empty() ? "nothing" : fmt::format("{}", fmt::join(texts, ", "));
}

History as_calls(const TransactionHistory& transactions) {
  History history;
  history.processes = transactions.processes;
  const auto nobody = static_cast<std::uint32_t>(history.processes.size());
  history.processes.emplace_back("unknown");
  const auto add = [&](const Transaction& t, Moment later) {
    Call& call = history.calls.emplace_back();
    call.process = std::min(t.process, nobody);
    call.verb = Verb::transact;
    call.value = history.atoms.of(steps_text(t, transactions.atoms, false));
    call.said = std::all_of(t.steps.begin(), t.steps.end(), reads) ? Said::no : Said::nothing;
    call.invoked = t.invoked + later;
    call.origin = t.origin;
    if (t.end != Transaction::End::committed) return;
    call.answered = t.answered + later;
    call.result = history.atoms.of(steps_text(t, transactions.atoms, true));
  };
  if (!transactions.initial.empty()) add(first_values_transaction(transactions), 0);
  for (const Transaction& t : transactions.transactions)
    if (t.end != Transaction::End::aborted) add(t, 2);
  return history;
}

std::string tell_steps(std::string_view steps) {
  std::vector<std::string> texts;
  for (const std::string& step : items_of(steps)) {
    const std::vector<std::string> parts = items_of(step);
    if (parts.size() == 2) texts.push_back("read " + parts[1]);
    if (parts.size() != 3) continue;
    const std::string_view value = parts[2] == "[]" ? "nothing" : std::string_view(parts[2]);
    if (parts[0] == kRead) texts.push_back(fmt::format("read {}: {}", parts[1], value));
    if (parts[0] == kWrite) texts.push_back(fmt::format("write {} to {}", value, parts[1]));
    if (parts[0] == kAppend) texts.push_back(fmt::format("append {} to {}", value, parts[1]));
  }
  return fmt::format("{}", fmt::join(texts, ", "));
}

}  // namespace netsplit::checkers

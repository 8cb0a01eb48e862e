#include "core/checkers/models/bank_model.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "core/checkers/history/list_text.h"

namespace netsplit::checkers {
namespace {

constexpr std::uint32_t kKnown = 0;  ///< the place that says whether balances are known

std::optional<std::int64_t> amount_in(std::string_view text) {
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return number;
}

/// Wraps round where a sum is too large, which is as good as any other wrong total.
std::int64_t sum_of(std::int64_t a, std::int64_t b) {
  return static_cast<std::int64_t>(static_cast<std::uint64_t>(a) + static_cast<std::uint64_t>(b));
}

}  // namespace

/// Nothing when one isn't a number.
std::optional<BankModel::Balances> BankModel::balances_in(std::string_view text) {
  const std::vector<std::string> items = items_of(text);
  Balances balances;
  for (std::size_t i = 0; i + 1 < items.size(); i += 2) {
    const auto amount = amount_in(items[i + 1]);
    if (!amount) return std::nullopt;
    balances[items[i]] = *amount;
  }
  return balances;
}

std::uint32_t BankModel::account(const std::string& name) {
  return accounts_.try_emplace(name, static_cast<std::uint32_t>(accounts_.size() + 1)).first->second;
}

std::uint32_t BankModel::number(std::int64_t amount) {
  const auto [place, is_new] = numbers_.try_emplace(amount, static_cast<std::uint32_t>(amounts_.size()));
  if (is_new) amounts_.push_back(amount);
  return place->second;
}

Model::State BankModel::begin(const Atoms& atoms, std::span<const Call> calls, Use) {
  *this = BankModel(overdrafts_);
  atoms_ = &atoms;
  number(0);
  for (const Call& call : calls) {
    if (call.verb != Verb::transfer) continue;
    const std::vector<std::string> parts = items_of(atoms.text(call.value));
    const auto amount = parts.size() == 3 ? amount_in(parts[2]) : std::nullopt;
    if (amount)
      transfers_.try_emplace(call.value, Transfer{account(parts[0]), account(parts[1]), *amount, sum_of(~*amount, 1)});
  }
  read_accounts(calls);
  return CanonicalMap::kEmpty;
}

/// The first answer says which accounts there are and how much is on them together.
BankModel::Balances BankModel::first_balances(const Atoms& atoms, std::span<const Call> calls, Atom bank) {
  const Call* first = nullptr;
  for (const Call& call : calls)
    if (call.verb == Verb::read && call.object == bank && call.known() && (!first || call.answered < first->answered))
      first = &call;
  return first ? balances_in(atoms.text(first->result)).value_or(Balances()) : Balances();
}

/// What is wrong with the balances of one read by themselves; empty when nothing is.
std::string BankModel::fault_of(const std::optional<Balances>& balances, const Balances& first, bool overdrafts) {
  const auto total = [](const Balances& accounts) {
    std::int64_t sum = 0;
    for (const auto& [name, amount] : accounts) sum = sum_of(sum, amount);
    return sum;
  };
  const auto same_name = [](const auto& a, const auto& b) { return a.first == b.first; };
  if (!balances) return "a balance is missing or is no whole number";
  if (balances->empty()) return "the read shows no accounts";
  if (!std::equal(balances->begin(), balances->end(), first.begin(), first.end(), same_name))
    return "the read shows other accounts than there were at first";
  if (total(*balances) != total(first))
    return fmt::format("the balances add up to {}, but at first to {}", total(*balances), total(first));
  for (const auto& [name, amount] : *balances)
    if (amount < 0 && !overdrafts) return fmt::format("a balance is negative: account {} has {}", name, amount);
  return {};
}

std::string BankModel::why_impossible(const History& history, const Call& read, bool overdrafts) {
  if (read.verb != Verb::read) return {};
  return fault_of(balances_in(history.atoms.text(read.result)),
                  first_balances(history.atoms, history.calls, read.object), overdrafts);
}

void BankModel::read_accounts(std::span<const Call> calls) {
  const Balances beginning = calls.empty() ? Balances() : first_balances(*atoms_, calls, calls[0].object);
  for (const auto& [name, amount] : beginning) account(name);
  maps_ = CanonicalMap(accounts_.size() + 1);
  for (const Call& call : calls) {
    if (call.verb != Verb::read || !call.known()) continue;
    const auto [place, is_new] = readings_.try_emplace(call.result);
    if (!is_new) continue;
    const auto balances = balances_in(atoms_->text(call.result));
    Reading& reading = place->second;
    reading.whole = fault_of(balances, beginning, overdrafts_).empty();
    if (!reading.whole) continue;
    reading.state = maps_.with(CanonicalMap::kEmpty, kKnown, 1);
    for (const auto& [name, amount] : *balances)
      reading.state = maps_.with(reading.state, account(name), number(amount));
  }
}

bool BankModel::possible(const Call& call) const {
  const auto reading = call.verb == Verb::read ? readings_.find(call.result) : readings_.end();
  return reading == readings_.end() || reading->second.whole;
}

Model::State BankModel::moved(State state, std::uint32_t account, std::int64_t amount) {
  return maps_.with(state, account, number(sum_of(amounts_[maps_.at(state, account)], amount)));
}

Model::State BankModel::step(State state, const Call& call) {
  if (call.verb == Verb::read) {
    if (!call.known()) return state;
    const Reading& reading = readings_.at(call.result);
    const bool known = maps_.at(state, kKnown) != 0;
    return reading.whole && (!known || reading.state == state) ? reading.state : kRefused;
  }
  const auto found = transfers_.find(call.value);
  if (found == transfers_.end()) return call.known() ? kRefused : state;
  const Transfer& transfer = found->second;
  return moved(moved(state, transfer.from, transfer.taken), transfer.to, transfer.given);
}

/// Transfers may stand in any order between two reads: those of the first account that is not yet as it was read come first.
bool BankModel::helps(State state, const Call& unanswered, const Call& waiting) {
  const auto transfer = transfers_.find(unanswered.value);
  const auto reading = waiting.verb == Verb::read ? readings_.find(waiting.result) : readings_.end();
  if (transfer == transfers_.end() || reading == readings_.end()) return false;
  if (!reading->second.whole || !maps_.at(state, kKnown)) return false;
  const std::uint32_t other = maps_.first_difference(state, reading->second.state);
  return transfer->second.from == other || transfer->second.to == other;
}

std::string BankModel::describe(State state) const {
  std::string text;
  for (const auto& [name, place] : accounts_) {
    const std::int64_t amount = amounts_[maps_.at(state, place)];
    text += fmt::format("{}{}: {}", text.empty() ? "" : ", ", name, amount);
  }
  return (maps_.at(state, kKnown) ? "" : "since the beginning ") + text;
}

const ModelEntry& bank_with_overdrafts() {
  static const ModelEntry kEntry = [] {
    ModelEntry entry = *find_model("bank");
    entry.make = []() -> std::unique_ptr<Model> { return std::make_unique<BankModel>(true); };
    return entry;
  }();
  return kEntry;
}

}  // namespace netsplit::checkers

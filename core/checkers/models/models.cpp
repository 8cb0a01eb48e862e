#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>

#include "core/checkers/history/list_text.h"
#include "core/checkers/linearizability/containers.h"
#include "core/checkers/models/bank_model.h"
#include "core/checkers/models/etcd_model.h"
#include "core/checkers/models/key_model.h"
#include "core/checkers/models/model.h"
#include "core/checkers/models/set_model.h"
#include "core/checkers/models/value_model.h"
#include "core/checkers/transactions/transaction_model.h"

namespace netsplit::checkers {
namespace {

std::optional<std::int64_t> integer(std::string_view text) {
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return number;
}

class Counter final : public ValueModel<std::int64_t> {
  bool apply(std::int64_t& value, const Call& call) const override {
    if (call.verb == Verb::read) return !call.known() || integer(text(call.result)) == value;
    const auto amount = integer(text(call.value));
    if (!amount || __builtin_add_overflow(value, *amount, &value)) return !call.known();
    return !call.known() || call.result == kNothing || integer(text(call.result)) == value;
  }
  std::string in_words(const std::int64_t& value) const override { return fmt::format("{}", value); }
};

using Sequence = std::vector<Atom>;

class Listed : public ValueModel<Sequence> {
 protected:
  std::string in_words(const Sequence& sequence) const override {
    std::vector<std::string> items;
    for (const Atom atom : sequence) items.push_back(item_text(std::string(text(atom))));
    return list_text(items);
  }
  std::size_t bytes_of(const Sequence& sequence) const override { return sequence.size() * sizeof(Atom); }
  /// A whole one is read as "[a b c]".
  bool reads_whole(const Sequence& sequence, const Call& call) const {
    return !call.known() || text(call.result) == in_words(sequence);
  }
};

class Queue final : public Listed {
  bool apply(Sequence& queue, const Call& call) const override {
    if (call.verb == Verb::enqueue) {
      queue.push_back(call.value);
      return true;
    }
    const Atom first = queue.empty() ? kNothing : queue.front();
    if (call.known() && call.result != first) return false;
    if (!queue.empty()) queue.erase(queue.begin());
    return true;
  }
};

class Stack final : public Listed {
  bool apply(Sequence& stack, const Call& call) const override {
    if (call.verb == Verb::push) {
      stack.push_back(call.value);
      return true;
    }
    const Atom top = stack.empty() ? kNothing : stack.back();
    if (call.known() && call.result != top) return false;
    if (!stack.empty()) stack.pop_back();
    return true;
  }
};

class Log final : public Listed {
  bool apply(Sequence& log, const Call& call) const override {
    if (call.verb == Verb::append) {
      log.push_back(call.value);
      return !call.known() || call.result == kNothing ||
             integer(text(call.result)) == static_cast<std::int64_t>(log.size()) - 1;
    }
    if (!call.known()) return true;
    if (call.value == kNothing) return reads_whole(log, call);
    const auto position = integer(text(call.value));
    if (!position || *position < 0) return false;
    const auto at = static_cast<std::size_t>(*position);
    return call.result == (at < log.size() ? log[at] : kNothing);
  }
};

/// Held by a process (its number plus one), or free.
class Lock final : public ValueModel<std::uint64_t> {
  bool apply(std::uint64_t& holder, const Call& call) const override {
    const std::uint64_t caller = std::uint64_t{call.process} + 1;
    const bool acquires = call.verb == Verb::acquire;
    const bool may = acquires ? holder == 0 : holder == caller;
    if (call.known() && may == (call.said == Said::no)) return false;
    if (may) holder = acquires ? caller : 0;
    return true;
  }
  std::uint64_t effect(const Call& call) override {
    return std::uint64_t{call.process} * kVerbs + static_cast<std::uint64_t>(call.verb);
  }
  std::string in_words(const std::uint64_t& holder) const override {
    return holder == 0 ? "free" : fmt::format("held by process {}", holder - 1);
  }
};

/// Whoever holds it, anybody may release it.
class Mutex final : public ValueModel<bool> {
  bool apply(bool& held, const Call& call) const override {
    const bool acquires = call.verb == Verb::acquire;
    const bool may = acquires != held;
    if (call.known() && may == (call.said == Said::no)) return false;
    if (may) held = acquires;
    return true;
  }
  std::string in_words(const bool& held) const override { return held ? "held" : "free"; }
};

template <class M>
std::unique_ptr<Model> make() {
  return std::make_unique<M>();
}

constexpr std::array kRegister{Verb::read, Verb::write};
constexpr std::array kCasRegister{Verb::read, Verb::write, Verb::compare_and_set};
constexpr std::array kKey{Verb::read, Verb::write, Verb::compare_and_set, Verb::append, Verb::erase};
constexpr std::array kCounter{Verb::read, Verb::add};
constexpr std::array kSet{Verb::read, Verb::add, Verb::remove, Verb::contains};
constexpr std::array kQueue{Verb::enqueue, Verb::dequeue};
constexpr std::array kStack{Verb::push, Verb::pop};
constexpr std::array kLock{Verb::acquire, Verb::release};
constexpr std::array kLog{Verb::append, Verb::read};

constexpr std::array kBank{Verb::read, Verb::transfer};
constexpr std::array kTransactions{Verb::transact};
constexpr std::array kEtcd{Verb::request};

constexpr std::array kModels{
    ModelEntry{"register", "A register: read and write", kRegister, Reads::value, &make<KeyModel>},
    ModelEntry{"cas_register", "A register with compare and set", kCasRegister, Reads::value, &make<KeyModel>},
    ModelEntry{"kv", "A key of a store: read, write, compare and set, append, erase", kKey, Reads::value,
               &make<KeyModel>},
    ModelEntry{"counter", "A counter: add and read", kCounter, Reads::value, &make<Counter>},
    ModelEntry{"set", "A set: add, remove, contains, read all", kSet, Reads::list, &make<SetModel>},
    ModelEntry{"queue", "A queue: first in, first out", kQueue, Reads::value, &make<Queue>, &decide_queue},
    ModelEntry{"stack", "A stack: last in, first out", kStack, Reads::value, &make<Stack>, &decide_stack},
    ModelEntry{"mutex", "A mutex: acquire and release, by anybody", kLock, Reads::value, &make<Mutex>},
    ModelEntry{"lock", "A lock: only its holder releases it", kLock, Reads::value, &make<Lock>},
    ModelEntry{"log", "A log: append, read by position or as a whole", kLog, Reads::list, &make<Log>},
    ModelEntry{"bank", "Accounts of a bank: transfer, read all", kBank, Reads::map, &make<BankModel>},
    ModelEntry{"transactions", "Registers and lists: transactions that read and write several", kTransactions,
               Reads::value, &make<TransactionModel>},
    ModelEntry{"etcd", "An etcd store: ranges, transactions, leases, revisions", kEtcd, Reads::value, &make<EtcdModel>},
};

/// Nothing when no read says it.
std::optional<Reads> reads_in(const History& history) {
  for (const Call& call : history.calls) {
    if (call.verb == Verb::add && !integer(history.atoms.text(call.value))) return Reads::list;  // no amount
    if (call.verb != Verb::read || !call.known() || call.result == kNothing) continue;
    const std::string_view text = history.atoms.text(call.result);
    return !is_list(text) ? Reads::value : text[0] == '[' ? Reads::list : Reads::map;
  }
  return std::nullopt;
}

}  // namespace

bool ModelEntry::knows(Verb verb) const { return std::find(verbs.begin(), verbs.end(), verb) != verbs.end(); }

std::span<const ModelEntry> models() { return kModels; }

const ModelEntry* find_model(std::string_view name) {
  const auto found = std::find_if(kModels.begin(), kModels.end(), [&](const ModelEntry& m) { return m.name == name; });
  return found == kModels.end() ? nullptr : &*found;
}

const ModelEntry* guess_model(const History& history) {
  const std::optional<Reads> reads = reads_in(history);
  const auto knows_all = [&](const ModelEntry& model) {
    return std::all_of(history.calls.begin(), history.calls.end(), [&](const Call& c) { return model.knows(c.verb); });
  };
  const ModelEntry* first = nullptr;
  for (const ModelEntry& model : kModels) {
    if (!knows_all(model)) continue;
    if (!reads || model.reads == *reads) return &model;
    if (!first) first = &model;
  }
  return first;
}

}  // namespace netsplit::checkers

#include "core/protocols/cross_shard/values.h"

#include <algorithm>
#include <cassert>

#include "core/contracts/kv.h"

namespace netsplit::cross_shard {
namespace {

/// Reads a value from the left. After the first thing that doesn't fit it is no longer `good`, and its numbers mean nothing.
struct ValueReader {
  static constexpr std::uint64_t kLargest = std::uint64_t{1} << 61;  ///< so that sums and differences fit
  std::string_view rest;
  bool good = true;

  bool takes(std::string_view word) {
    if (!good || !rest.starts_with(word)) return false;
    rest.remove_prefix(word.size());
    return true;
  }
  std::uint64_t number(std::string_view after, std::uint64_t most = kLargest) {
    const auto at_digit = [&] { return good && !rest.empty() && rest.front() >= '0' && rest.front() <= '9'; };
    good = takes(after) && at_digit();
    std::uint64_t n = 0;
    for (; at_digit(); rest.remove_prefix(1)) {
      good = n <= kLargest / 10;
      n = 10 * n + static_cast<std::uint64_t>(rest.front() - '0');
    }
    good = good && n <= most;
    return good ? n : 0;
  }
  std::uint32_t small(std::string_view after) { return static_cast<std::uint32_t>(number(after, UINT32_MAX)); }
  std::int64_t with_sign(std::string_view after) {
    good = takes(after);
    const bool negative = takes("-");
    const auto n = static_cast<std::int64_t>(number(""));
    return negative ? -n : n;
  }
  void items(database::Content& content) {
    good = takes(" [");
    for (std::string_view gap; good && !takes("]"); gap = " ") {
      database::Item& item = content.emplace_back();
      item.number = with_sign(gap);
      item.writer = small(":");
      item.step = small(":");
    }
  }
  bool done() const { return good && rest.empty(); }
};

void put_items(std::string& text, const database::Content& content, std::size_t from) {
  text += " [";
  for (std::size_t i = from; i < content.size(); ++i) {
    text.append(i == from ? "" : " ").append(std::to_string(content[i].number));
    text.append(":").append(std::to_string(content[i].writer)).append(":").append(std::to_string(content[i].step));
  }
  text += "]";
}

}  // namespace

std::string RecordName::key() const {
  return "txn/" + std::to_string(index_of(gateway)) + "." + std::to_string(life) + "." + std::to_string(slot);
}

StoredRow StoredRow::settled(bool committed) const {
  assert(lock);
  return committed ? StoredRow{version + 1, lock->content, {}} : StoredRow{version, content, {}};
}

std::string encoded(const StoredRow& row) {
  std::string text = "v" + std::to_string(row.version);
  put_items(text, row.content, 0);
  if (!row.lock) return text;
  const Lock& lock = *row.lock;
  // A list is not spelled twice.
  const auto differs = std::mismatch(row.content.begin(), row.content.end(), lock.content.begin(), lock.content.end());
  const auto kept = static_cast<std::size_t>(differs.first - row.content.begin());
  text.append(" locked by ").append(std::to_string(lock.txn)).append(" see ").append(lock.record.key());
  text.append(" turn ").append(std::to_string(lock.turn)).append(" at ").append(std::to_string(lock.since.count()));
  text.append(" keep ").append(std::to_string(kept));
  put_items(text, lock.content, kept);
  return text;
}

std::optional<StoredRow> row_in(std::string_view value) {
  StoredRow row;
  if (value.empty()) return row;
  ValueReader in{value};
  row.version = in.number("v");
  in.items(row.content);
  if (in.done()) return row;
  Lock lock;
  lock.txn = in.small(" locked by ");
  lock.record.gateway = node_id(static_cast<std::size_t>(in.number(" see txn/", index_of(kNobody) - 1)));
  lock.record.life = in.number(".");
  lock.record.slot = in.small(".");
  lock.turn = in.number(" turn ");
  lock.since = Time{in.with_sign(" at ")};
  const auto kept = static_cast<std::ptrdiff_t>(in.number(" keep ", row.content.size()));
  lock.content.assign(row.content.begin(), row.content.begin() + kept);
  in.items(lock.content);
  if (!in.done()) return std::nullopt;
  row.lock = std::move(lock);
  return row;
}

std::string encoded(const Decision& decision) {
  return "turn " + std::to_string(decision.turn) + (decision.committed ? " committed" : " aborted");
}

std::optional<Decision> decision_in(std::string_view value) {
  Decision decision;
  if (value.empty()) return decision;
  ValueReader in{value};
  decision.turn = in.number("turn ");
  decision.committed = in.takes(" committed");
  if ((!decision.committed && !in.takes(" aborted")) || !in.done()) return std::nullopt;
  return decision;
}

std::string index_entry(std::string_view key) { return std::to_string(key.size()).append(":").append(key).append(" "); }

bool is_full_page(std::string_view value) { return value.size() + kLongestEntry > kv::kLongestValue; }

std::optional<std::vector<std::string_view>> keys_in(std::string_view value) {
  std::vector<std::string_view> keys;
  for (ValueReader in{value}; !in.done();) {
    const auto size = static_cast<std::size_t>(in.number("", value.size()));
    if (!in.takes(":") || in.rest.size() <= size) return std::nullopt;
    keys.push_back(in.rest.substr(0, size));
    in.rest.remove_prefix(size + 1);
  }
  return keys;
}

}  // namespace netsplit::cross_shard

#include "core/protocols/cockroach/mvcc/range_data.h"

namespace netsplit::cockroach {
namespace {

/// In `keys`: none of the key's versions was collected.
constexpr Timestamp kWhole = kEarliest;

Timestamp index_for(const TxnMeta& txn) { return {Time{txn.id}}; }

}  // namespace

void Batch::describe(Describer& d) const {
  if (intent) d.text("intent on", key);
  record.describe(d);
  if (!resolutions.empty()) d.number("intents resolved", as_number(resolutions.size()));
  if (!removed.empty()) d.number("records removed", as_number(removed.size()));
}

void RangeData::apply(const Batch& batch) {
  if (const auto* r = batch.record.as<TxnRecord>()) records.put({r->txn.anchor, index_for(r->txn), batch.record});
  for (const Batch::Resolution& resolution : batch.resolutions) {
    const Intent* found = intent(resolution.key);
    if (!found || found->txn.id != resolution.txn) continue;
    if (resolution.keeps) keep(resolution.key, *found, batch);
    intents.erase(resolution.key);
  }
  for (const TxnMeta& txn : batch.removed) {
    records.erase(txn.anchor, index_for(txn));
    record_threshold.forward(txn.since);
  }
  if (batch.intent) intents.put({batch.key, {}, batch.intent});
}

void RangeData::keep(const std::string& key, const Intent& intent, const Batch& batch) {
  versions.put({key, batch.commit_at, intent.version});
  if (!keys.latest(key)) return keys.put({key, kWhole, {}});
  // Each new version collects a few old ones, so that no event takes long.
  for (int i = 0; i < 4; ++i) {
    const Tree::Item& oldest = *versions.first_from(key);
    const Tree::Item* second = versions.after(oldest);
    if (!second || second->key != key || batch.collect_below < second->at) return;
    keys.erase(key, keys.latest(key)->at);
    keys.put({key, second->at, {}});
    versions.erase(key, oldest.at);
  }
}

RangeData RangeData::split_off(const std::string& key) {
  return {keys.split_off(key), versions.split_off(key), intents.split_off(key), records.split_off(key),
          record_threshold};
}

void RangeData::absorb(const RangeData& right) {
  keys.absorb(right.keys);
  versions.absorb(right.versions);
  intents.absorb(right.intents);
  records.absorb(right.records);
  record_threshold.forward(right.record_threshold);
}

const Intent* RangeData::intent(const std::string& key) const {
  const Tree::Item* item = intents.find(key);
  return item ? item->value.as<Intent>() : nullptr;
}

const TxnRecord* RangeData::record(const TxnMeta& txn) const {
  const Tree::Item* item = records.find(txn.anchor, index_for(txn));
  return item ? item->value.as<TxnRecord>() : nullptr;
}

const Tree::Item* RangeData::version(const std::string& key, Timestamp at) const { return versions.latest(key, at); }

bool RangeData::collected(const std::string& key, Timestamp at) const {
  const Tree::Item* known = keys.latest(key);
  return known && at < known->at;
}

void RangeData::list_intents(Describer& d, std::size_t& room) const {
  for (const Tree::Item* item = intents.first_from({}); item && room > 0; item = intents.after(*item), --room) {
    const Intent& held = *item->value.as<Intent>();
    const std::string cells[] = {item->key, std::to_string(held.txn.id), in_words(held.at), held.txn.anchor};
    d.row(cells, Tone::waiting);
  }
}

}  // namespace netsplit::cockroach

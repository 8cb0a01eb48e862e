#include "core/formats/initial_evidence.h"

#include <algorithm>

namespace netsplit {
namespace {

using checkers::Atom;
using checkers::kNever;
using checkers::kNothing;
using checkers::Moment;

/// Takes the reads and writes that may have happened, in order of invocation, and then the writes that failed.
class EvidenceCollector {
 public:
  explicit EvidenceCollector(const checkers::Atoms& atoms) : zero_(atoms.find("0")), places_(atoms.size()) {}

  void read(Atom name, Atom value, Moment invoked, Moment answered, std::uint64_t line) {
    Key& key = key_of(name);
    if (value == kNothing) {
      key.read_empty = any_read_empty_ = true;
    } else if (value == zero_) {
      key.zero_read = std::min(key.zero_read, answered);
      key.zero_read_early |= invoked < key.first_written;
    } else if (!key.write_tried && key.early_value == kNothing) {
      key.early_value = value;
      key.early_answered = answered;
      key.early_line = line;
    }
  }
  /// `answered`: kNever unless the write is known to have happened.
  void write(Atom name, Atom value, Moment invoked, Moment answered) {
    Key& key = key_of(name);
    key.write_tried = true;
    key.first_written = std::min(key.first_written, answered);
    key.zero_tried |= value != kNothing && value == zero_;
    key.early_tried |= value == key.early_value;
    if (value == key.early_value && invoked < key.early_answered) key.early_explained = true;
  }
  /// A read of 0 after a failed write of 0 is a read of that write, as with any other value.
  void failed_write(Atom name, Atom value, Moment invoked) {
    write(name, value, invoked, kNever);
    Key& key = key_of(name);
    if (value != kNothing && value == zero_ && invoked < key.zero_read) key.excluded = true;
  }
  /// The key is no plain register.
  void exclude(Atom name) { key_of(name).excluded = true; }

  InitialEvidence finish() const {
    InitialEvidence evidence;
    evidence.zero_is_only_explanation = !any_read_empty_;
    for (const Key& key : keys_) {
      if (key.read_empty) continue;
      if (key.early_value != kNothing && !key.early_explained && !evidence.early_read)
        evidence.early_read = {key.name, key.early_value, key.early_line};
      if (key.early_value != kNothing && !key.early_tried && !key.excluded && !any_read_empty_)
        evidence.unwritten.push_back({key.name, key.early_value, key.early_line});
      if (key.excluded || key.zero_read == kNever) continue;
      if (key.zero_tried && (any_read_empty_ || !key.zero_read_early)) continue;
      evidence.zero_keys.push_back(key.name);
      evidence.zero_is_only_explanation &= !key.zero_tried;
    }
    return evidence;
  }

 private:
  struct Key {
    Atom name = kNothing;
    Moment first_written = kNever;  ///< the earliest answer to a write
    Moment zero_read = kNever;      ///< the earliest answer to a read of 0
    bool zero_read_early = false;   ///< a read of 0 began before any write was answered
    bool zero_tried = false;
    bool write_tried = false;
    bool read_empty = false;
    bool excluded = false;
    bool early_tried = false;      ///< somebody tries to write early_value
    bool early_explained = false;  ///< a write of early_value began before that read ended
    Atom early_value = kNothing;
    Moment early_answered = 0;
    std::uint64_t early_line = 0;
  };
  Key& key_of(Atom name) {
    std::uint32_t& place = places_[name];
    if (place == 0) {
      keys_.push_back({.name = name});
      place = static_cast<std::uint32_t>(keys_.size());
    }
    return keys_[place - 1];
  }

  Atom zero_;
  std::vector<std::uint32_t> places_;  ///< by atom: of keys_, plus one
  std::vector<Key> keys_;
  bool any_read_empty_ = false;
};

}  // namespace

InitialEvidence initial_evidence(const checkers::History& history, std::span<const checkers::Call> failed) {
  using checkers::Verb;
  EvidenceCollector collector(history.atoms);
  for (const checkers::Call& call : history.calls) {
    if (call.verb == Verb::read) {
      if (call.known()) collector.read(call.object, call.result, call.invoked, call.answered, call.origin);
      continue;
    }
    const bool swaps = call.verb == Verb::compare_and_set;
    if (swaps && call.said == checkers::Said::yes)
      collector.read(call.object, call.expected, call.invoked, call.answered, call.origin);
    if (!swaps && call.verb != Verb::write) collector.exclude(call.object);
    collector.write(call.object, call.value, call.invoked, call.said == checkers::Said::no ? kNever : call.answered);
  }
  for (const checkers::Call& call : failed) {
    if (call.verb == Verb::write) collector.failed_write(call.object, call.value, call.invoked);
    if (call.verb == Verb::compare_and_set) collector.write(call.object, call.value, call.invoked, kNever);
  }
  return collector.finish();
}

InitialEvidence initial_evidence(const checkers::TransactionHistory& history) {
  using End = checkers::Transaction::End;
  using Kind = checkers::TransactionStep::Kind;
  EvidenceCollector collector(history.atoms);
  for (const checkers::Transaction& t : history.transactions) {
    if (t.end == End::aborted) continue;
    for (const checkers::TransactionStep& step : t.steps) {
      if (step.kind == Kind::read && step.seen) collector.read(step.key, step.value, t.invoked, t.answered, t.origin);
      if (step.kind == Kind::write) collector.write(step.key, step.value, t.invoked, t.answered);
    }
  }
  for (const checkers::Transaction& t : history.transactions) {
    if (t.end != End::aborted) continue;
    for (const checkers::TransactionStep& step : t.steps)
      if (step.kind == Kind::write) collector.failed_write(step.key, step.value, t.invoked);
  }
  return collector.finish();
}

}  // namespace netsplit

#include "core/protocols/kafka/storage/packed_batches.h"

#include <array>

namespace netsplit::kafka {
namespace {

static_assert(kFieldCount<Records> == 9 && kFieldCount<Batch> == 11 && kFieldCount<Stored> == 4,
              "a new field has to be packed, too");

/// As words, whose sums and differences may wrap around. Those that differ most often come first, which keeps masks short.
using RunWords = std::array<std::uint64_t, 9>;
struct HeadWords {
  enum Field : std::uint8_t {
    timestamp,
    producer,
    sequence,
    bytes,
    transaction,
    kind,
    producer_epoch,
    coordinator_epoch,
    count,
    base,
    stored_count,
    leader_epoch,
    has_state,
    fields
  };
  std::array<std::uint64_t, fields> of{};
};

template <class... T>
std::array<std::uint64_t, sizeof...(T)> as_words(T... values) {
  return {static_cast<std::uint64_t>(values)...};
}

RunWords words_of(const Records& r) {
  return as_words(r.number, r.count, r.key, r.delta, r.life, r.origin, r.format, r.kind, r.cents);
}

Records run_of(const RunWords& w) {
  const auto at = [&](std::size_t i) { return static_cast<std::uint32_t>(w[i]); };
  return {at(0),
          at(1),
          at(2),
          at(3),
          at(4),
          static_cast<NodeId>(w[5]),
          static_cast<std::uint8_t>(w[6]),
          static_cast<Records::Kind>(w[7]),
          at(8)};
}

HeadWords words_of(const Stored& s) {
  const Batch& b = s.batch();
  return {as_words(b.timestamp.count(), b.producer, b.sequence, b.bytes, b.transaction, b.kind, b.producer_epoch,
                   b.coordinator_epoch, b.count, s.base, s.count, s.leader_epoch, static_cast<bool>(b.state))};
}

Stored stored_of(const HeadWords& head, std::vector<Records> records, Value state) {
  const auto& w = head.of;
  return {static_cast<Offset>(w[HeadWords::base]), static_cast<Epoch>(w[HeadWords::leader_epoch]),
          static_cast<std::uint32_t>(w[HeadWords::stored_count]),
          Value::of(Batch{.kind = static_cast<Batch::Kind>(w[HeadWords::kind]),
                          .producer_epoch = static_cast<Epoch>(w[HeadWords::producer_epoch]),
                          .producer = static_cast<ProducerId>(w[HeadWords::producer]),
                          .sequence = static_cast<std::int32_t>(w[HeadWords::sequence]),
                          .coordinator_epoch = static_cast<Epoch>(w[HeadWords::coordinator_epoch]),
                          .count = static_cast<std::uint32_t>(w[HeadWords::count]),
                          .bytes = static_cast<std::uint32_t>(w[HeadWords::bytes]),
                          .timestamp = Time{static_cast<std::int64_t>(w[HeadWords::timestamp])},
                          .transaction = w[HeadWords::transaction],
                          .records = std::move(records),
                          .state = std::move(state)})};
}

/// What comes next, by what came before. Packing and unpacking show it the same batches, and so get the same guesses.
class BatchGuesser {
 public:
  explicit BatchGuesser(KeyCycle& cycle) : cycle_(cycle), place_(cycle.keys.size()) {}

  Records run(bool first_of_batch) const {
    Records next = run_;
    next.delta = first_of_batch ? 0 : run_.delta + run_.count;
    if (place_ == cycle_.keys.size()) {
      next.number += run_.count;
      return next;
    }
    const bool wraps = place_ + 1 == cycle_.keys.size();
    next.key = cycle_.keys[wraps ? 0 : place_ + 1];
    next.number += next.key - run_.key + (wraps ? cycle_.records : 0);
    return next;
  }

  void see(const Records& run) {
    AppendLog<std::uint32_t>& keys = cycle_.keys;
    const bool follows = place_ < keys.size() && run.source() == run_.source();
    if (follows && run.key <= run_.key) cycle_.records = (run.number - run.key) - (run_.number - run_.key);
    run_ = run;
    if (run.key == kNoKey) {
      place_ = keys.size();
      return;
    }
    ++place_;
    if (place_ < keys.size() && keys[place_] == run.key) return;
    place_ = static_cast<std::size_t>(std::lower_bound(keys.begin(), keys.end(), run.key) - keys.begin());
    if (place_ < keys.size() && keys[place_] == run.key) return;
    // An insertion would copy the list, which earlier packs share. A new list is whole again after one round.
    if (place_ < keys.size()) keys.clear();
    place_ = keys.size();
    keys.push_back(run.key);
  }

  HeadWords head(const std::vector<Records>& runs) const {
    const auto& last = head_.of;
    HeadWords next = head_;
    const std::uint64_t count = runs.empty() ? 1 : std::uint64_t{runs.back().delta} + runs.back().count;
    const std::uint64_t had = last[HeadWords::count];
    next.of[HeadWords::count] = next.of[HeadWords::stored_count] = count;
    next.of[HeadWords::timestamp] += gap_;
    next.of[HeadWords::base] += last[HeadWords::stored_count];
    if (static_cast<ProducerId>(last[HeadWords::producer]) != kNone) next.of[HeadWords::sequence] += had;
    if (had > 0)
      next.of[HeadWords::bytes] = Batch::kHeaderBytes + (last[HeadWords::bytes] - Batch::kHeaderBytes) / had * count;
    return next;
  }

  void see(const HeadWords& head) {
    if (head_.of[HeadWords::count] > 0) gap_ = head.of[HeadWords::timestamp] - head_.of[HeadWords::timestamp];
    head_ = head;
  }

 private:
  KeyCycle& cycle_;
  std::size_t place_;  ///< of the last key in the cycle; its size where there was none
  Records run_;
  HeadWords head_;
  std::uint64_t gap_ = 0;  ///< between the last two timestamps
};

/// Seven bits a byte, the lowest first.
void put_word(std::vector<std::uint8_t>& out, std::uint64_t word) {
  for (; word >= 0x80; word >>= 7) out.push_back(static_cast<std::uint8_t>(word | 0x80));
  out.push_back(static_cast<std::uint8_t>(word));
}

std::uint64_t take_word(const std::uint8_t*& in) {
  std::uint64_t word = 0;
  for (int shift = 0;; shift += 7) {
    word |= std::uint64_t{*in & 0x7fu} << shift;
    if (*in++ < 0x80) return word;
  }
}

/// A mask of the words that differ, and then their differences, with the sign in the lowest bit.
template <std::size_t N>
void put_corrections(std::vector<std::uint8_t>& out, const std::array<std::uint64_t, N>& guess,
                     const std::array<std::uint64_t, N>& truth) {
  std::uint64_t mask = 0;
  for (std::size_t i = 0; i < N; ++i)
    if (guess[i] != truth[i]) mask |= std::uint64_t{1} << i;
  put_word(out, mask);
  for (std::size_t i = 0; mask >> i != 0; ++i)
    if (const std::uint64_t by = truth[i] - guess[i]; by != 0) put_word(out, by << 1 ^ (0 - (by >> 63)));
}

template <std::size_t N>
std::array<std::uint64_t, N> corrected(std::array<std::uint64_t, N> guess, const std::uint8_t*& in) {
  const std::uint64_t mask = take_word(in);
  for (std::size_t i = 0; mask >> i != 0; ++i) {
    if ((mask >> i & 1) == 0) continue;
    const std::uint64_t by = take_word(in);
    guess[i] += by >> 1 ^ (0 - (by & 1));
  }
  return guess;
}

}  // namespace

/// Each batch: twice the number of its runs, plus one if their corrections follow; then the corrections of its other fields.
PackedBatches pack(std::span<const Stored> batches, KeyCycle& cycle) {
  PackedBatches packed{.cycle = cycle};
  BatchGuesser guesser(cycle);
  std::vector<std::uint8_t> out;
  out.reserve(16 * batches.size());
  for (const Stored& stored : batches) {
    const std::vector<Records>& runs = stored.batch().records;
    const std::size_t begins = out.size();
    put_word(out, 2 * runs.size());
    bool surprised = false;
    for (std::size_t i = 0; i < runs.size(); ++i) {
      const Records guess = guesser.run(i == 0);
      if (!surprised && guess != runs[i]) {
        surprised = true;
        out[begins] |= 1;
        out.insert(out.end(), i, 0);  // The empty masks of the runs before it.
      }
      if (surprised) put_corrections(out, words_of(guess), words_of(runs[i]));
      guesser.see(runs[i]);
    }
    const HeadWords head = words_of(stored);
    put_corrections(out, guesser.head(runs).of, head.of);
    guesser.see(head);
    if (stored.batch().state) packed.states.push_back(stored.batch().state);
  }
  packed.bytes.assign(out.begin(), out.end());  // Without room to spare.
  return packed;
}

AppendLog<Stored> unpack(const PackedBatches& packed) {
  KeyCycle cycle = packed.cycle;
  BatchGuesser guesser(cycle);
  AppendLog<Stored> batches;
  auto state = packed.states.begin();
  for (const std::uint8_t* in = packed.bytes.data(); in != packed.bytes.data() + packed.bytes.size();) {
    const std::uint64_t lead = take_word(in);
    std::vector<Records> runs(static_cast<std::size_t>(lead / 2));
    for (std::size_t i = 0; i < runs.size(); ++i) {
      runs[i] = guesser.run(i == 0);
      if (lead % 2 == 1) runs[i] = run_of(corrected(words_of(runs[i]), in));
      guesser.see(runs[i]);
    }
    const HeadWords head{corrected(guesser.head(runs).of, in)};
    guesser.see(head);
    batches.push_back(stored_of(head, std::move(runs), head.of[HeadWords::has_state] != 0 ? *state++ : Value{}));
  }
  return batches;
}

}  // namespace netsplit::kafka

#pragma once
#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "core/checkers/models/value_model.h"

namespace netsplit::checkers {

/// A whole store as etcd's own tests model it (etcd-io/etcd, tests/robustness/model/deterministic.go): each change of it has
/// a revision, one more than the last, and each answer says at which revision it was given.
struct EtcdStore {
  struct Entry {
    std::int64_t key = 0;      ///< a number that orders keys as their texts are
    std::int64_t value = 0;    ///< a number, too
    std::int64_t changed = 0;  ///< the revision that wrote it
    std::int64_t version = 0;  ///< writes since it was created
    std::int64_t lease = 0;    ///< 0: none
    auto operator<=>(const Entry&) const = default;
  };
  /// Null when the key isn't there.
  const Entry* find(std::int64_t key) const {
    const auto found = std::lower_bound(entries.begin(), entries.end(), key,
                                        [](const Entry& entry, std::int64_t k) { return entry.key < k; });
    return found != entries.end() && found->key == key ? &*found : nullptr;
  }

  std::int64_t revision = 1;
  std::int64_t compacted = -1;
  std::vector<Entry> entries;  ///< by key
  std::vector<std::int64_t> leases;
  bool operator==(const EtcdStore&) const = default;
  bool operator<(const EtcdStore& o) const {
    return std::tie(revision, compacted, entries, leases) < std::tie(o.revision, o.compacted, o.entries, o.leases);
  }
};

/// Calls of one verb, Verb::request, whose texts are words with a space between them. Keys and values are words that
/// etcd_text() wrote, all else is a number.
///
///     get KEY              and before it, for more than this: to END, limit N, names (without values), at REVISION
///     put KEY VALUE        before it: with LEASE
///     delete KEY
///     if KEY changed N     or: if KEY version N. Conditions stand in front; what follows them is done when all hold,
///     else                 and what follows this when one doesn't
///     grant LEASE, revoke LEASE, compact REVISION
///
/// The answer: revision N, then `else` when a condition did not hold, and for each get `found COUNT` and KEY VALUE REVISION of
/// each, for each put `done`, for each delete `deleted N`; or `done` for a compaction, or `refused`, which changed nothing. Of what
/// was read `at` an old revision only the answer's own is checked: what the store held then is not remembered.
class EtcdModel final : public ValueModel<EtcdStore> {
 public:
  std::uint64_t effect(const Call& call) override;

 private:
  /// What is known of a revision from the answers of all calls.
  struct Seen {
    bool taken = false;                          ///< an answered call made it
    std::map<std::int64_t, std::int64_t> wrote;  ///< keys and values that somebody read as written by it
  };

  void prepare(std::span<const Call> calls) override;
  bool apply(EtcdStore& store, const Call& call) const override;
  std::string in_words(const EtcdStore& store) const override;
  std::size_t bytes_of(const EtcdStore& store) const override {
    return store.entries.size() * sizeof(EtcdStore::Entry) + store.leases.size() * sizeof(std::int64_t);
  }

  void read_words();
  void note_answer(const Call& call);
  bool may_be_next(const EtcdStore& before, const EtcdStore& after) const;

  std::vector<std::string> texts_;                ///< of keys and values, sorted
  std::vector<std::vector<std::int64_t>> words_;  ///< of each atom, a request or an answer
  const Atoms* words_of_ = nullptr;
  std::map<std::int64_t, Seen> seen_;  ///< by revision
  std::vector<bool> read_;             ///< by text: somebody read it as a value
  std::map<std::int64_t, std::map<std::int64_t, std::int64_t>>
      stood_;  ///< by key and revision: until when it was seen there
  std::map<std::vector<std::int64_t>, std::uint64_t> effects_;
  std::int64_t last_ = 0;  ///< the highest revision that an answer speaks of
};

/// A key or a value as one word: in quotation marks, with %20 for a space.
std::string etcd_text(std::string_view raw);

}  // namespace netsplit::checkers

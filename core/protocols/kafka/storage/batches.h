#pragma once
#include <cstddef>
#include <iterator>

#include "core/base/cow.h"
#include "core/protocols/kafka/storage/packed_batches.h"

namespace netsplit::kafka {

/// The batches of a log, by their offsets. Most readers are at its end, so all but the latest are packed: with keys, a busy cluster
/// writes ten thousand small batches a second. It compares and hashes as the plain sequence does, and a copy takes constant time.
class Batches {
 public:
  static constexpr std::size_t kPerPack = 64;
  static constexpr std::size_t kLeftPlain = 16;  ///< for followers and consumers that are a little behind

  struct Iterator {
    using iterator_category = std::input_iterator_tag;
    using value_type = Stored;
    using difference_type = std::ptrdiff_t;
    using pointer = void;
    using reference = Stored;
    const Batches* of = nullptr;
    std::size_t index = 0;
    Stored operator*() const { return (*of)[index]; }
    Iterator& operator++() {
      ++index;
      return *this;
    }
    bool operator==(const Iterator&) const = default;
  };

  std::size_t size() const { return packed() + plain_.size(); }
  bool empty() const { return size() == 0; }
  /// A reference into its batch is good while the result lives, or until this is changed or asked for another batch.
  Stored operator[](std::size_t i) const { return at(i); }
  Iterator begin() const { return {this, 0}; }
  Iterator end() const { return {this, size()}; }
  /// The index of the first batch that ends after this offset.
  std::size_t index_at(Offset offset) const;
  /// Whole batches from `from` that end by `to`: as many as fit, and one at least. Adds their size to `bytes`.
  AppendLog<Stored> read(Offset from, Offset to, std::int64_t most_bytes, std::int64_t& bytes) const;
  /// So many of the first batches are the same in both, as far as can be seen without unpacking any.
  std::size_t surely_alike(const Batches& other) const;

  void push_back(Stored stored);
  /// Keeps the first `n`.
  void truncate(std::size_t n);
  void drop_front(std::size_t n);

  bool operator==(const Batches& other) const;
  void hash_into(Hasher& h) const;
  std::size_t footprint() const;

 private:
  struct Pack {
    Offset end = 0;
    Cow<PackedBatches> batches;
  };
  /// The pack that was read last. A copy begins without it, so that keyframes keep none alive.
  struct Opened {
    AppendLog<Stored> batches;
    std::size_t pack = 0;
    Opened() = default;
    Opened(const Opened&) noexcept {}
    Opened& operator=(const Opened& other) noexcept {
      if (this != &other) batches.clear();
      return *this;
    }
    ~Opened() = default;
  };

  std::size_t packed() const { return packs_.size() * kPerPack - dropped_; }
  const AppendLog<Stored>& open(std::size_t pack) const;
  const Stored& at(std::size_t i) const {
    return i >= packed() ? plain_[i - packed()] : open((i + dropped_) / kPerPack)[(i + dropped_) % kPerPack];
  }

  AppendLog<Pack> packs_;
  std::size_t dropped_ = 0;  ///< from the first pack; less than all of it
  AppendLog<Stored> plain_;
  KeyCycle cycle_;
  mutable Opened opened_;
};

}  // namespace netsplit::kafka

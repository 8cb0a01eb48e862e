#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/cow_vector.h"
#include "core/base/hash.h"
#include "core/contracts/dot.h"
#include "core/protocols/crdt/number_set.h"

namespace netsplit::crdt {

/// A character and its place, 16 bytes.
struct Character {
  std::uint32_t code : 21;    ///< in Unicode
  std::uint32_t is_left : 1;  ///< of its parent
  std::uint32_t has_left : 1;
  std::uint32_t has_right : 1;
  std::uint32_t erased : 1;
  std::uint32_t number;  ///< the first, second ... that its replica has typed
  std::uint32_t parent_number;
  NodeId replica;
  NodeId parent;  ///< who typed that; nobody for the beginning of the text
  Dot name() const { return {replica, number}; }
  Dot parent_name() const { return {parent, parent_number}; }
  void hash_into(Hasher& h) const;
  bool operator==(const Character&) const = default;
};

/// Characters in the order of their text, erased ones too: a B-tree that counts what lies below each piece. A character is found
/// by its name or by its position, and changed, in logarithmic time. Copies share all that neither has changed.
class Rope {
 public:
  static constexpr std::uint32_t kNone = 0xffffffff;
  /// Valid until a character is inserted.
  struct Place {
    std::uint32_t piece = kNone;  ///< kNone: where the text begins, or ends
    std::uint32_t at = 0;
    explicit operator bool() const { return piece != kNone; }
  };
  struct Counts {
    std::uint32_t all = 0;
    std::uint32_t shown = 0;  ///< those that are not erased
  };

  Counts counts() const { return root_ == kNone ? Counts{} : pieces_[root_]->counts; }
  std::size_t bytes() const { return bytes_; }  ///< of what is shown, in UTF-8
  std::size_t typed_by(NodeId replica) const { return author(replica).pieces.size(); }
  bool has(const Dot& name) const { return name.number <= typed_by(name.replica); }

  /// No place for the number 0. REQUIRES: has(name).
  Place place_of(const Dot& name) const;
  /// The character that stands at this position of what is shown; the end when there is none.
  Place shown_at(std::size_t index) const;
  const Character& at(Place place) const { return pieces_[place.piece]->characters[place.at]; }
  Place next(Place place) const;
  Place previous(Place place) const;

  /// REQUIRES: it is the next one of its replica.
  void insert_before(Place place, const Character& c);
  void note_child(Place parent, bool left);
  /// Has no effect on one that is missing or erased.
  void erase(const Dot& name);

  /// Its characters that the other one lacks, in the order of the text.
  std::vector<Dot> typed_beyond(const Rope& other) const;
  /// Those that are erased here, and not there.
  std::vector<Dot> erased_beyond(const Rope& other) const;
  /// A hash of what is shown, whoever typed it.
  std::uint64_t fingerprint() const { return root_ == kNone ? 0 : fingerprint_of(root_).value; }
  /// What is shown, in UTF-8; no more characters than it takes to reach so many bytes.
  std::string text(std::size_t enough) const;
  std::size_t footprint() const;

 private:
  /// The text as a polynomial (Karp and Rabin, "Efficient randomized pattern-matching algorithms", 1987), so that it does not
  /// matter where pieces end.
  struct Fingerprint {
    std::uint64_t value = 0;
    std::uint64_t power = 1;
    void append(const Fingerprint& next);
  };
  struct Piece {
    std::uint32_t parent = kNone;
    std::uint32_t before = kNone;  ///< of a leaf: its neighbours
    std::uint32_t after = kNone;
    Counts counts;
    std::vector<std::uint32_t> below;
    std::vector<Character> characters;               ///< of a leaf
    mutable std::optional<Fingerprint> fingerprint;  ///< once somebody has asked
  };
  struct Author {
    NodeId replica = kNobody;
    CowVector<std::uint32_t> pieces;  ///< where its first, second ... character is
    NumberSet erased;
  };

  const Author& author(NodeId replica) const;
  Author& write_author(NodeId replica);
  Piece& write(std::uint32_t piece) { return pieces_.write(piece).write(); }
  std::uint32_t add(Piece piece);
  void count(std::uint32_t leaf, const Character& c, int all, int shown);
  void split(std::uint32_t piece);
  std::uint32_t position_of(Place place) const;
  Fingerprint fingerprint_of(std::uint32_t piece) const;

  CowVector<Cow<Piece>> pieces_;  ///< the first is the first leaf
  std::vector<Author> authors_;
  std::uint32_t root_ = kNone;
  std::uint32_t last_ = kNone;
  std::uint32_t bytes_ = 0;
};

}  // namespace netsplit::crdt

#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/cow_vector.h"
#include "core/base/hash.h"
#include "core/protocols/crdt/edit.h"
#include "core/protocols/crdt/rope.h"

// A text that several people type in at once (Weidner and Kleppmann, "The art of the Fugue: minimizing interleaving in
// collaborative text editing", 2023, algorithm 1). Characters are nodes of a tree: each stands to the left or right of its parent,
// and of several on one side the one with the lesser name comes first. Whoever types puts each character to the right of the one
// before it, so that what they type at one place stays in one piece. Erased characters stay as tombstones, since others may
// still type beside them.
// Simplified: this is the paper's Fugue, not its FugueMax; tombstones are never collected.
namespace netsplit::crdt {

struct Text {
  struct Delta {
    std::vector<Character> typed;
    std::vector<Dot> erased;
    void merge(const Delta& next);
    Size size() const;
    bool operator==(const Delta&) const = default;
  };

  static bool takes(const Edit& edit) { return edit.what == Edit::Do::insert || edit.what == Edit::Do::erase; }
  Delta edit(const Edit& edit, const Mark& mark);
  void merge(const Delta& delta);
  void merge(const Text& other);
  /// No more characters than it takes to reach so many bytes.
  std::string text(std::size_t enough = std::string::npos) const { return rope_.text(enough); }
  /// A hash of text(), which takes time only for what has changed since the last one.
  std::uint64_t fingerprint() const { return rope_.fingerprint(); }
  Values read(std::string_view) const { return {text()}; }
  Size size() const;

  std::size_t length() const { return rope_.counts().shown; }  ///< of what is shown
  std::size_t footprint() const { return rope_.footprint(); }
  /// The names of these characters, which one replica typed one after the other, and of all that stand between them.
  std::vector<Dot> between(const Dot& first, const Dot& last) const;
  void hash_into(Hasher& h) const;
  bool operator==(const Text& o) const;

  bool by_arrival = false;  ///< a mistake: of several on one side the one that comes in last comes first

 private:
  using Place = Rope::Place;
  using Siblings = std::vector<Dot>;
  /// Children on one side of a parent, true is the left one, where there are several.
  using Crowds = std::map<std::pair<Dot, bool>, Siblings>;

  bool has_child(const Dot& parent, bool left) const;
  Siblings siblings(const Dot& parent, bool left) const;
  Place outermost(Dot name, bool left) const;
  void type(Character c);

  Rope rope_;
  CowVector<Cow<Crowds>> crowds_;  ///< by ranges of the parents' numbers, so that a change copies few
};

/// What people build first: each tells the others at which place they typed or erased what. But places move when others type.
struct PlainText {
  struct Change {
    std::size_t at = 0;
    std::size_t erased = 0;
    std::u32string typed;
    bool operator==(const Change&) const = default;
  };
  struct Delta {
    std::vector<Change> changes;
    void merge(const Delta& next);
    Size size() const;
    bool operator==(const Delta&) const = default;
  };
  std::u32string shown;

  static bool takes(const Edit& edit) { return Text::takes(edit); }
  Delta edit(const Edit& edit, const Mark& mark);
  void merge(const Delta& delta);
  void merge(const PlainText&) {}  ///< there is no way to
  std::string text() const;
  Values read(std::string_view) const { return {text()}; }
  Size size() const { return {text().size(), 0, 0}; }
  bool operator==(const PlainText&) const = default;
};

}  // namespace netsplit::crdt

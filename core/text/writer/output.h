#pragma once
#ifndef NETSPLIT_TEXT_WRITER
#error "Only the writer works on text. Return a Patch (core/text/patch.h)."
#endif
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "core/text/datum.h"
#include "core/text/writer/layout.h"

// The second half of the writer: it copies what no edit has reached, and spells the rest like its neighbours.
namespace netsplit::writer {

/// What a patch has done to one value.
struct Change {
  enum class Kind : std::uint8_t { kept, opened, replaced };
  Kind kind = Kind::replaced;
  Layout* old = nullptr;  ///< Null for a value that was added.
  std::string key;
  std::vector<Change> members;  ///< If opened, those that it has now. The old ones among them are in their old order.
};

/// REQUIRES: it is a collection that was kept, and its layout has its members.
inline void open_members(Change& change) {
  change.kind = Change::Kind::opened;
  for (Layout& member : change.old->members) change.members.push_back({Change::Kind::kept, &member, member.key, {}});
}

inline bool is_merge(const Change& member) { return member.kind == Change::Kind::kept && member.key == "<<"; }

/// Writes out each alias and each merged field that would otherwise follow a change of its anchor. `content` is what the document
/// is to hold. Throws a Refusal.
void split_shared_values(std::string_view source, Change& root, const Datum& content);

struct Output {
  std::string_view source;
  /// Spells a text as a YAML scalar; null in JSON.
  std::string (*plain)(std::string_view) = nullptr;
  /// Writes a collection in block style that was opened; null in JSON.
  void (*write_block)(Output&, const Change&, const Datum&, std::size_t depth) = nullptr;
  std::string_view line_break = "\n";
  bool may_break_lines = true;  ///< False for a document that is one line.
  std::string text;

  std::string_view between(std::size_t from, std::size_t to) const { return source.substr(from, to - from); }
  /// A line break, and the indentation of the line that is being written.
  std::string new_line() const;
};

/// Whether new keys and texts in flow style get quotation marks where YAML needs none.
struct Quoting {
  bool keys = true;
  bool texts = true;
};
Quoting quoting_in(const Output& out, const Layout& container);

/// Writes the value that `change` is about, whose content is now `value`. `depth` is 0 for the document.
void write_value(Output& out, const Change& change, const Datum& value, std::size_t depth, Quoting quoting);
/// Writes a value that was not there before, in flow style.
void write_new_flow(Output& out, const Datum& value, std::size_t depth, Quoting quoting);
void write_block(Output& out, const Change& change, const Datum& value, std::size_t depth);

inline const Datum& content_of(const Change& parent, const Datum& value, std::size_t member) {
  return value.is_map() ? value[parent.members[member].key] : value.items[member];
}

}  // namespace netsplit::writer

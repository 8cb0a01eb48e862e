#include <algorithm>
#include <cassert>
#include <map>
#include <optional>
#include <set>

#include "core/text/refusal.h"
#include "core/text/writer/output.h"

// YAML's anchors, aliases and merge keys (yaml.org/type/merge.html) let one piece of text stand for values in several places.
namespace netsplit::writer {
namespace {

/// Goes through the document in the order in which it will be written.
class Splitter {
 public:
  explicit Splitter(std::string_view source) : source_(source) {}

  /// Makes `change` read back as `value`. Returns whether its old text still does.
  bool split(Change& change, const Datum& value) {
    if (!change.old) return false;
    const Layout& old = *change.old;
    if (!old.alias.empty() && change.kind == Change::Kind::kept) {
      const auto anchor = anchors_.find(old.alias);
      if (anchor == anchors_.end() || *anchor->second != value) change.kind = Change::Kind::replaced;
    } else if (change.kind != Change::Kind::replaced && old.style != Layout::Style::scalar) {
      split_collection(change, value);
    }
    const bool is_kept = change.kind == Change::Kind::kept;
    // A collection that was empty, or becomes so, may be written without its anchor.
    const bool keeps_anchor =
        is_kept || (change.kind == Change::Kind::opened && !change.members.empty() && !old.members.empty());
    anchors_.erase(old.anchor);
    if (keeps_anchor && !old.anchor.empty()) anchors_.emplace(old.anchor, &value);
    return is_kept;
  }

 private:
  using Fields = std::map<std::string_view, const Datum*>;

  void split_collection(Change& change, const Datum& value) {
    bool is_kept = change.kind == Change::Kind::kept;
    // The earlier value of a repeated key has nothing to do with the one that counts.
    if (is_kept &&
        (change.old->is_map ? !value.is_map() : !value.is_list() || value.items.size() != change.old->members.size()))
      return;
    if (is_kept) open_members(change);
    for (std::size_t i = 0; i < change.members.size();) {
      Change& member = change.members[i];
      if (!is_merge(member)) {
        is_kept = split(member, content_of(change, value, i++)) && is_kept;
      } else if (split_merge(change, i, value)) {
        ++i;
      } else {
        is_kept = false;
      }
    }
    if (!is_kept) return;
    change.kind = Change::Kind::kept;
    change.members.clear();
  }

  /// What the value of a merge key brings in. Nothing if an anchor is gone, or if it has more than aliases.
  std::optional<Fields> inherited(const Layout& merged) const {
    Fields fields;
    const auto add = [&](const Layout& source) {
      const auto anchor = anchors_.find(source.alias);
      if (anchor == anchors_.end() || !anchor->second->is_map()) return false;
      for (const Datum& field : anchor->second->items) fields.emplace(field.key, &field);
      return true;
    };
    const bool is_list = !merged.is_map && merged.style != Layout::Style::scalar;
    if (is_list ? !std::all_of(merged.members.begin(), merged.members.end(), add) : !add(merged)) return std::nullopt;
    return fields;
  }

  /// Adds the fields that the merge key at `index` would get wrong. If it would bring in one too many, which no field can take
  /// back, all are written in its place. Returns whether the merge key stays.
  bool split_merge(Change& map, std::size_t index, const Datum& value) const {
    std::set<std::string, std::less<>> own;
    for (const Change& member : map.members) own.insert(member.key);
    const Layout& merged = *map.members[index].old;
    const std::optional<Fields> fields = inherited(merged);
    const bool stays = fields && std::none_of(fields->begin(), fields->end(), [&](const auto& field) {
                         return *field.second && !own.contains(field.first) && !value[field.first];
                       });
    if (!stays && holds_comment(source_, merged))
      refuse("", "found comments inside a merged value, which the change would lose");
    std::vector<Change> added;
    for (const Datum& field : value.items) {
      const bool is_inherited = stays && fields->contains(field.key) && *fields->at(field.key) == field;
      if (field && !own.contains(field.key) && !is_inherited) added.push_back({.key = field.key});
    }
    const auto place = map.members.begin() + static_cast<std::ptrdiff_t>(index);
    map.members.insert(stays ? place + 1 : map.members.erase(place), added.begin(), added.end());
    return stays;
  }

  std::string_view source_;
  std::map<std::string, const Datum*>
      anchors_;  ///< Those that have been passed and will be written, with their new values.
};

}  // namespace

void split_shared_values(std::string_view source, Change& root, const Datum& content) {
  assert(root.old && content.is_map());
  Splitter(source).split(root, content);
}

}  // namespace netsplit::writer

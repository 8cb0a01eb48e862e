#include "core/protocols/service_mesh/patch.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/mesh/reading/node.h"
#include "core/mesh/reading/stand_ins.h"
#include "core/text/json_text.h"

namespace netsplit::service_mesh {
namespace {

template <class Map>
auto* member_of(Map& map, std::string_view name) {
  const auto at = std::find_if(map.items.begin(), map.items.end(), [&](const Datum& item) { return item.key == name; });
  return map.shape != Datum::Shape::map || at == map.items.end() ? nullptr : &*at;
}

std::string flow_text(const Datum& value) {
  return value.shape == Datum::Shape::text ? yaml_scalar(value.text) : spaced_json(json_of(value));
}

/// The fields that identify an object are written even if they are the same.
void write_changes(const Datum& before, const Datum& after, const std::string& indent,
                   std::vector<std::string>& lines) {
  for (const Datum& field : after.items) {
    const Datum* old = member_of(before, field.key);
    const bool identifies = indent.empty() ? field.key != "spec"
                                           : indent.size() == 2 && after.key == "metadata" &&
                                                 (field.key == "name" || field.key == "namespace");
    if (old && *old == field && !identifies) continue;
    const bool has_lines = !field.items.empty() || (field.shape == Datum::Shape::map && old && !old->items.empty());
    lines.push_back(indent + field.key + ':' + (has_lines ? "" : ' ' + flow_text(field)));
    if (field.shape == Datum::Shape::map) write_changes(old ? *old : Datum{}, field, indent + "  ", lines);
    if (field.shape != Datum::Shape::list) continue;
    for (const Datum& entry : field.items) lines.push_back(indent + "- " + flow_text(entry));
  }
  for (const Datum& field : before.items)
    if (!member_of(after, field.key)) lines.push_back(indent + field.key + ": null");
}

/// A merge patch replaces whole lists. If one has a value that the scenario has not kept, that would overwrite the user's.
std::vector<std::string> patch_of(const Datum& before, const Datum& after) {
  std::vector<std::string> lines;
  write_changes(before, after, {}, lines);
  const auto overwrites = [](const std::string& line) {
    return line.find(mesh::kNotKept) != std::string::npos || mesh::mentions_stand_in(line);
  };
  if (std::none_of(lines.begin(), lines.end(), overwrites)) return lines;
  const std::string_view space = text_at(before, "/metadata/namespace");
  lines = {fmt::format("# for kubectl patch --type json: {} {}/{}", text_at(before, "/kind"),
                       space.empty() ? "default" : space, text_at(before, "/metadata/name"))};
  for (const Edit& edit : patch_between(before, after)) {
    const char* operation = edit.kind == Edit::Kind::remove ? "remove" : before.at(edit.place) ? "replace" : "add";
    lines.push_back("- " + json_of(Datum::map({{"op", operation}, {"path", edit.place}, {"value", edit.value}})));
  }
  return lines;
}

}  // namespace

std::int64_t number_at(const Datum& value, std::string_view path, std::int64_t otherwise) {
  const std::string_view text = text_at(value, path);
  return text.empty() || text.size() > 9 || text.find_first_not_of("0123456789") != std::string_view::npos
             ? otherwise
             : std::stoi(std::string(text));
}

std::vector<Datum*> entries_at(Datum& value, std::string_view path) {
  std::vector<Datum*> entries;
  if (Datum* list = value.find(path); list && list->shape == Datum::Shape::list)
    for (Datum& entry : list->items) entries.push_back(&entry);
  return entries;
}

void write_patches(const std::vector<Datum>& before, const std::vector<Datum>& after, std::vector<std::string>& lines) {
  for (std::size_t i = 0; i < after.size(); ++i) {
    const bool is_new = i >= before.size();
    if (!is_new && before[i] == after[i]) continue;
    if (!lines.empty()) lines.emplace_back("---");
    if (is_new) lines.emplace_back("# a new object");
    for (std::string& line : patch_of(is_new ? Datum{} : before[i], after[i])) lines.push_back(std::move(line));
  }
}

}  // namespace netsplit::service_mesh

#include "core/protocols/kubernetes/drill/user_manifest.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "core/text/document.h"
#include "core/text/json_tree.h"
#include "core/text/patch.h"
#include "core/text/plain_text.h"
#include "core/text/yaml.h"

namespace netsplit::kubernetes::drills {
namespace {

const Yaml& member_of(const Yaml& map, std::string_view key) {
  static const Yaml kMissing;
  const auto found =
      std::find_if(map.items.begin(), map.items.end(), [&](const Yaml& item) { return item.key == key; });
  return found == map.items.end() ? kMissing : *found;
}

bool defines(const Yaml& document, const Key& key) {
  const Yaml& metadata = member_of(document, "metadata");
  const std::string& space = member_of(metadata, "namespace").text;
  return kind_named(member_of(document, "kind").text) == key.kind && member_of(metadata, "name").text == key.name &&
         (key.space.empty() || (space.empty() ? "default" : space) == key.space);
}

/// Narrows the text of a List in block style to the lines of one of its items.
void narrow_to_item(const Yaml& items, std::size_t index, UserManifest& found) {
  const std::vector<std::string_view> lines = lines_of_file(found.text);
  const std::size_t first = std::max<std::size_t>(items.items[index].line, 1) - 1;
  const std::size_t dash = first < lines.size() ? lines[first].find_first_not_of(' ') : std::string_view::npos;
  if (dash == std::string_view::npos || lines[first][dash] != '-') {
    found.prefix = fmt::format("/items/{}", index);
    return;
  }
  std::string item = fmt::format("{}\n", lines[first]);
  for (std::size_t i = first + 1; i < lines.size() && lines[i].find_first_not_of(' ') > dash; ++i)
    (item += lines[i]) += '\n';
  found.first_line += first;
  found.text = std::move(item);
}

std::optional<UserManifest> find_in_document(std::string_view text, const Ref& object) {
  if (text.find(object->key.name) == std::string_view::npos) return std::nullopt;
  const std::vector<Yaml> documents = Document::lenient_yaml(text).values;
  if (documents.size() != 1) return std::nullopt;
  UserManifest found{.text = std::string(text), .manifest = {json_of(documents[0]), object}};
  const Yaml& items = member_of(documents[0], "items");
  std::size_t index = 0;
  while (index < items.items.size() && !defines(items.items[index], object->key)) ++index;
  if (index < items.items.size()) {
    found.manifest.json = json_of(items.items[index]);
    narrow_to_item(items, index, found);
  } else if (!defines(documents[0], object->key)) {
    return std::nullopt;
  }
  return std::holds_alternative<JsonTree>(JsonTree::parse(found.manifest.json)) ? std::optional(std::move(found))
                                                                                : std::nullopt;
}

/// With the items of Lists. None if the file is no YAML.
std::vector<Yaml> objects_in_file(const UserFile& file) {
  std::vector<Yaml> documents = Document::lenient_yaml(file.text).values;
  std::vector<Yaml> objects;
  for (Yaml& document : documents) {
    const std::vector<Yaml>& items = member_of(document, "items").items;
    objects.insert(objects.end(), items.begin(), items.end());
    if (items.empty()) objects.push_back(std::move(document));
  }
  return objects;
}

}  // namespace

std::optional<UserManifest> UserManifest::find(std::span<const UserFile> files, const Ref& object) {
  std::optional<UserManifest> last;
  for (const UserFile& file : files) {
    std::size_t line = 1;
    for (std::string_view rest = file.text; !rest.empty();) {
      const std::string_view text = rest.substr(0, std::min(rest.find("\n---"), rest.size() - 1) + 1);
      if (std::optional<UserManifest> found = find_in_document(text, object)) {
        found->file = file.name;
        found->first_line += line - 1;
        last = std::move(found);
      }
      line += static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
      rest.remove_prefix(text.size());
    }
  }
  return last;
}

bool has_host_path_volume(std::span<const UserFile> files) {
  for (const UserFile& file : files) {
    if (file.text.find("hostPath") == std::string::npos) continue;
    for (const Yaml& object : objects_in_file(file))
      if (member_of(object, "kind").text == "PersistentVolume" &&
          !member_of(member_of(object, "spec"), "hostPath").items.empty())
        return true;
  }
  return false;
}

std::string conflict_among(std::span<const UserFile> files) {
  std::map<std::string, std::pair<const UserFile*, std::string>> defined;
  for (const UserFile& file : files) {
    for (const Yaml& object : objects_in_file(file)) {
      const Yaml& metadata = member_of(object, "metadata");
      const std::string& space = member_of(metadata, "namespace").text;
      if (member_of(metadata, "name").text.empty() || member_of(object, "spec").items.empty()) continue;
      const std::string name = fmt::format("{} {}/{}", member_of(object, "kind").text,
                                           space.empty() ? "default" : space, member_of(metadata, "name").text);
      std::string spec = json_of(member_of(object, "spec"));
      auto& [earlier, earlier_spec] = defined[name];
      if (earlier && earlier != &file && earlier_spec != spec)
        return fmt::format(
            "{} is defined in {} and, differently, in {}; only the latter was tried, so drill them apart",
            one_line(name, 120), one_line(earlier->name, 120), one_line(file.name, 120));
      earlier = &file;
      earlier_spec = std::move(spec);
    }
  }
  return {};
}

std::size_t UserManifest::line_of(std::string_view pointer) const {
  return first_line - 1 + yaml_line(text, prefix + std::string(pointer));
}

bool UserManifest::add_edits(const remedies::ManifestPatch& patch, std::vector<FileEdit>& edits) const {
  Patch in_text = patch.fields;
  for (Setting& change : in_text) change.path.insert(0, prefix);
  const std::optional<std::string> changed = patched_text(text, in_text);
  if (!changed) return false;
  for (LineEdit& edit : edits_between(text, *changed, first_line)) edits.push_back({file, std::move(edit)});
  return true;
}

}  // namespace netsplit::kubernetes::drills

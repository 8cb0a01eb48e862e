#include "core/search/drill/edits.h"

#include <algorithm>
#include <set>
#include <string>

#include "core/text/document.h"
#include "core/text/patch.h"
#include "core/text/yaml_anchors.h"

namespace netsplit::drill {
namespace {

/// Null if there is none with this name.
template <class AnySources>
auto* file_named(AnySources& sources, const std::string& name) {
  const auto found =
      std::find_if(sources.files.begin(), sources.files.end(), [&](const UserFile& file) { return file.name == name; });
  return name == sources.scenario.name ? &sources.scenario : found == sources.files.end() ? nullptr : &*found;
}

/// Of an insertion's first line; 0 for any other edit.
std::size_t indent_of(const LineEdit& edit) {
  return edit.removed > 0 || edit.lines.empty() ? 0 : edit.lines.front().find_first_not_of(' ');
}

/// Two patches may also clash by adding the same field.
bool clash(const LineEdit& a, const LineEdit& b) {
  return a != b &&
         (overlap(a, b) || (a.line == b.line && !a.lines.empty() && !b.lines.empty() && a.lines[0] == b.lines[0]));
}

/// REQUIRES: none clashes with an earlier one.
void insert_edits(std::span<const FileEdit> edits, std::vector<FileEdit>& all) {
  for (const FileEdit& edit : edits) {
    const auto is_same = [&](const FileEdit& other) { return other.file == edit.file && other.edit == edit.edit; };
    // Where blocks end together, what is added to the inner one has to come before what is added to the outer one.
    const auto is_outer = [&](const FileEdit& other) {
      return other.file == edit.file && other.edit.line == edit.edit.line && other.edit.removed == 0 &&
             indent_of(other.edit) < indent_of(edit.edit) && !other.edit.lines.back().ends_with(':');
    };
    if (std::none_of(all.begin(), all.end(), is_same)) all.insert(std::find_if(all.begin(), all.end(), is_outer), edit);
  }
}

/// A line of the document that the edit changes. 0 if it adds a document, which shares nothing with the others.
std::size_t changed_line(const LineEdit& edit) {
  if (edit.removed > 0) return edit.line;
  return !edit.lines.empty() && edit.lines[0] == "---" ? 0 : std::max<std::size_t>(edit.line, 2) - 1;
}

/// Each patch was checked alone. But where YAML shares values, one may write out an alias that another relies on, or both may
/// add the same inherited field. So together they must give the values that they give one after the other.
bool effects_add_up(const std::string& file, const YamlDocumentText& document, std::span<const FileEdit> earlier,
                    std::span<const FileEdit> later, std::span<const FileEdit> both) {
  const auto parsed_with = [&](std::span<const FileEdit> edits) {
    std::vector<LineEdit> within;
    for (const FileEdit& each : edits)
      if (const std::size_t line = changed_line(each.edit);
          each.file == file && line >= document.first_line && line < document.next_line)
        within.emplace_back(each.edit).line -= document.first_line - 1;
    return Document::lenient_yaml(with_edits(document.text, within));
  };
  const Document given = parsed_with({}), together = parsed_with(both);
  Datum expected = Datum::list(parsed_with(earlier).values);
  for (const Edit& edit : patch_between(Datum::list(given.values), Datum::list(parsed_with(later).values)))
    apply_edit(expected, edit);
  return together.repeated_keys.size() <= given.repeated_keys.size() && Datum::list(together.values) == expected;
}

}  // namespace

bool add_edits(const Sources& sources, std::span<const FileEdit> edits, std::vector<FileEdit>& all) {
  for (const FileEdit& edit : edits)
    for (const FileEdit& earlier : all)
      if (earlier.file == edit.file && clash(earlier.edit, edit.edit)) return false;
  std::vector<FileEdit> both = all;
  insert_edits(edits, both);
  std::set<const char*> checked;
  for (const FileEdit& edit : edits) {
    const UserFile* file = file_named(sources, edit.file);
    const YamlDocumentText document = file ? document_at_line(file->text, changed_line(edit.edit)) : YamlDocumentText{};
    if (checked.insert(document.text.data()).second && may_share_values(document.text) &&
        !effects_add_up(edit.file, document, all, edits, both))
      return false;
  }
  all = std::move(both);
  return true;
}

Sources with_file_edits(Sources sources, std::vector<FileEdit> edits) {
  while (!edits.empty()) {
    const std::string name = edits.front().file;
    std::vector<LineEdit> of_file;
    for (const FileEdit& edit : edits)
      if (edit.file == name) of_file.push_back(edit.edit);
    std::erase_if(edits, [&](const FileEdit& edit) { return edit.file == name; });
    if (!file_named(sources, name)) sources.files.push_back({name, {}});
    std::string& text = file_named(sources, name)->text;
    text = with_edits(text, of_file);
  }
  return sources;
}

}  // namespace netsplit::drill

#include "core/cli/files.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <cstdio>
#include <filesystem>
#include <mutex>
#include <set>
#include <utility>

#include "core/base/ascii.h"
#include "core/text/line_edit.h"
#include "core/text/text_encoding.h"
#include "core/text/yaml.h"

namespace netsplit::cli {
namespace {

// Kept for the whole process, so that no command can forget to protect one of its inputs.
std::mutex read_paths_mutex;
std::vector<std::string> read_paths;

bool is_http_error(std::string_view word) { return word.size() == 3 && word >= "400" && word <= "599"; }

/// Many error messages are valid YAML: "Error: no chart", "404: Not Found", "Unable to connect to the server: EOF", {"status": 404}.
/// Any other field makes it another tool's file, such as a table of translations.
bool is_error_message(const Yaml& document, bool is_json) {
  static const std::set<std::string> errors{"error", "fatal", "panic", "documentation_url"};
  static const std::set<std::string> details{"message", "warning", "status", "code", "reason", "detail", "usage"};
  bool has_error = false;
  for (const Yaml& field : document.items) {
    const std::string key = lower_case(field.key);
    const bool is_sentence = !is_json && key.find(' ') != std::string::npos;
    const bool is_error = errors.contains(key) || is_http_error(key) || is_sentence;
    if (!field.items.empty() || (!is_error && !details.contains(key))) return false;
    has_error = has_error || is_error || is_http_error(field.text);
  }
  return has_error;
}

/// No failed render writes one, so such a file is a placeholder or was commented out. "# Source:" is Helm's.
bool has_own_comment(std::string_view text) {
  const std::vector<std::string_view> lines = lines_of_file(text);
  return std::any_of(lines.begin(), lines.end(),
                     [](std::string_view line) { return line.starts_with('#') && !line.starts_with("# Source:"); });
}

/// What is there in place of objects; empty if there are some.
std::string instead_of_objects(std::string_view text, bool is_json) {
  const std::size_t start = text.find_first_not_of(" \t\r\n");
  if (start == std::string_view::npos) return "an empty file";
  std::vector<Yaml> documents;
  std::vector<std::string> repeated_keys;
  const auto error = parse_yaml(text, documents, &repeated_keys);
  for (const Yaml& document : documents)
    if (is_error_message(document, is_json)) return "an error message";
  if (is_json) {
    // Other tools' JSON may have comments, or be an empty list.
    if (std::string_view("{[/").find(text[start]) == std::string_view::npos) return "text that is not JSON";
    return error && text.find("\"apiVersion\"") != std::string_view::npos ? "objects that are cut off or damaged" : "";
  }
  if (error) return fmt::format("unreadable YAML ({})", *error);
  if (documents.empty()) return has_own_comment(text) ? "" : "only empty documents";
  // The items of a list count as documents.
  return documents.size() == 1 && documents[0].shape == Yaml::Shape::text ? "plain text" : "";
}

}  // namespace

std::optional<std::string> read_file(const std::string& path, std::size_t most) {
  {
    const std::lock_guard lock(read_paths_mutex);
    read_paths.push_back(path == kStandardInput ? "/dev/stdin" : path);
  }
  return peek_file(path, most);
}

bool was_read(const std::string& path) {
  const std::lock_guard lock(read_paths_mutex);
  std::error_code unknown;
  return std::any_of(read_paths.begin(), read_paths.end(),
                     [&](const std::string& read) { return std::filesystem::equivalent(read, path, unknown); });
}

std::optional<std::string> peek_file(const std::string& path, std::size_t most) {
  const bool piped = path == kStandardInput;
  const File opened(piped ? nullptr : std::fopen(path.c_str(), "rb"), &std::fclose);
  std::FILE* const file = piped ? stdin : opened.get();
  if (!file) return std::nullopt;
  constexpr std::size_t kPiece = 64 * 1024;
  std::string text;
  // A text that grows is held twice for a moment. A pipe has no size.
  std::error_code no_size;
  if (const auto size = std::filesystem::file_size(path, no_size); !no_size)
    text.reserve(static_cast<std::size_t>(std::min<std::uintmax_t>(size, most)) + kPiece);
  for (std::size_t got = kPiece; got > 0 && text.size() <= most;) {
    const std::size_t before = text.size();
    text.resize(before + std::min(kPiece, most + 1 - before));
    got = std::fread(text.data() + before, 1, text.size() - before, file);
    text.resize(before + got);
  }
  return std::ferror(file) ? std::nullopt : std::optional(std::move(text));
}

std::string why_unreadable(const std::string& path) {
  if (!path_exists(path)) return "there is no such file";
  return is_folder(path) ? "this is a folder, not a file" : "this file cannot be read";
}

Expected<std::string> read_user_file(const std::string& path, std::string* stored) {
  auto bytes = read_file(path, kLongestYaml);
  if (!bytes) return InputError{"", why_unreadable(path)};
  if (stored) *stored = *bytes;
  // A file that was cut off stays undecoded: decoding could shrink it below the limit, and hide that its end is missing.
  if (bytes->size() > kLongestYaml) return std::move(*bytes);
  return decode_text(std::move(*bytes));
}

std::optional<InputError> failed_render(const std::string& path, std::string_view text) {
  constexpr std::string_view kYamlEndings[] = {".yaml", ".yml"};
  constexpr std::string_view kJsonEnding[] = {".json"};
  const bool is_json = has_ending(path, kJsonEnding);
  const std::string found = is_json || has_ending(path, kYamlEndings) ? instead_of_objects(text, is_json) : "";
  if (found.empty()) return std::nullopt;
  return InputError{"", fmt::format("found {}, as after a failed render, expected objects; render it again, or name "
                                    "the other files instead of their folder",
                                    found)};
}

bool path_exists(const std::string& path) {
  std::error_code unknown;
  return path == kStandardInput || std::filesystem::exists(path, unknown);
}

bool is_folder(const std::string& path) {
  std::error_code unknown;
  return path != kStandardInput && std::filesystem::is_directory(path, unknown);
}

bool has_ending(std::string_view path, std::span<const std::string_view> endings) {
  const std::string lower = lower_case(path);
  return std::any_of(endings.begin(), endings.end(), [&](std::string_view ending) { return lower.ends_with(ending); });
}

FolderListing list_folder(const std::string& folder, std::span<const std::string_view> endings) {
  FolderListing listing;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end; entry.increment(error)) {
    if (entry->path().filename().string().starts_with('.')) continue;
    std::string path = entry->path().string();
    std::error_code unknown;
    if (entry->is_directory(unknown))
      listing.folders.push_back(std::move(path));
    else if (!entry->is_other(unknown) &&
             has_ending(path, endings))  // A pipe could block; a broken symlink gets its error.
      listing.files.push_back(std::move(path));
  }
  std::sort(listing.files.begin(), listing.files.end());
  std::sort(listing.folders.begin(), listing.folders.end());
  return listing;
}

}  // namespace netsplit::cli

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <memory>

#include "core/cli/output.h"
#include "core/cli/program.h"
#include "core/text/json_tree.h"
#include "core/text/plain_text.h"
#include "core/text/text_encoding.h"
#include "core/text/yaml.h"

namespace netsplit::cli {
namespace {

using File = std::unique_ptr<std::FILE, int (*)(std::FILE*)>;

/// The last part of a path, without ".json".
std::string stem_of(std::string_view path) {
  const auto slash = path.find_last_of("/\\");
  std::string_view name = slash == std::string_view::npos ? path : path.substr(slash + 1);
  if (name.ends_with(".json")) name.remove_suffix(5);
  return std::string(name);
}

}  // namespace

std::optional<std::string> read_file(const std::string& path, std::size_t most) {
  const File file(std::fopen(path.c_str(), "rb"), &std::fclose);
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
    got = std::fread(text.data() + before, 1, text.size() - before, file.get());
    text.resize(before + got);
  }
  return std::ferror(file.get()) ? std::nullopt : std::optional(std::move(text));
}

int bad_input(std::string_view what, const InputError& error) {
  complain(fmt::format("{}: {}\n", one_line(what, 80), error.line()));
  return kBadInput;
}

std::optional<Expected<std::string>> read_user_file(const std::string& path) {
  auto bytes = read_file(path, kLongestYaml);
  if (!bytes) return std::nullopt;
  // A file that was cut off stays undecoded: decoding could shrink it below the limit, and hide that its end is missing.
  if (bytes->size() > kLongestYaml) return Expected<std::string>(std::move(*bytes));
  return decode_text(std::move(*bytes));
}

void print_assumptions(const std::vector<std::string>& assumed) {
  for (const std::string& sentence : assumed) complain(fmt::format("assumed: {}\n", sentence));
}

Expected<Source> open_source(const std::string& what, const LoadOptions& options, Assumptions assumptions) {
  if (is_link(what)) return open_named(what, options);
  if (const auto text = read_user_file(what)) {
    if (const auto* error = std::get_if<InputError>(&*text)) return *error;
    std::vector<std::string> assumed;
    auto source = open_text(std::get<std::string>(*text), stem_of(what), options, &assumed);
    if (assumptions == Assumptions::printed && std::holds_alternative<Source>(source)) print_assumptions(assumed);
    return source;
  }
  if (what.ends_with(".json") || what.ends_with(".yaml") || what.ends_with(".yml"))
    return InputError{"", "found no file of that name that can be read, expected one"};
  return open_named(what, options);
}

}  // namespace netsplit::cli

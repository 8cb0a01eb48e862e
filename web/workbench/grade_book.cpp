#include "web/workbench/grade_book.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/text/document.h"
#include "core/text/json_text.h"
#include "core/text/packing.h"
#include "core/text/words.h"

namespace netsplit {
namespace {

constexpr const char* kHomeworkSet = "homework/set";
constexpr const char* kHomeworkHandedIn = "homework/handed_in";
constexpr std::size_t kLongestGradeBook = 64 * 1024 * 1024;
/// The browser has about 5 MiB for everything, and the reader's own work needs room too.
constexpr std::size_t kLongestPackedGradeBook = 2 * 1024 * 1024;

bool is_same_file(const homework::HandedIn& a, const homework::HandedIn& b) {
  const auto *one = std::get_if<homework::Result>(&a.result), *other = std::get_if<homework::Result>(&b.result);
  return a.file == b.file && (one && other ? *one == *other : one == other);
}

}  // namespace

void GradeBook::note_set(const homework::Assignment& assignment) {
  const homework::Assignment bare{assignment.title, assignment.scenarios, {}, assignment.edition};
  set_in_this_visit_.insert(set_in_this_visit_.begin(), bare);
  const std::string link = homework::link_to(bare), earlier = platform_.kept(kHomeworkSet);
  std::string links = link + '\n';
  for (const std::string_view other : words_in(earlier, "\n"))
    if (other != link) links.append(other) += '\n';
  platform_.keep(kHomeworkSet, links);
}

std::optional<homework::Assignment> GradeBook::assignment(const std::optional<homework::Assignment>& opened) const {
  std::vector<homework::Assignment> known = set_in_this_visit_;
  const std::string links = platform_.kept(kHomeworkSet);
  for (const std::string_view link : words_in(links, "\n"))
    if (auto read = homework::read_link(link); std::holds_alternative<homework::Assignment>(read))
      known.push_back(std::get<homework::Assignment>(std::move(read)));
  if (opened) known.push_back(*opened);
  std::optional<homework::Assignment> best;
  std::pair<std::size_t, std::size_t> most;  // Files of this very homework, and files with its title.
  for (const homework::Assignment& each : known) {
    std::pair<std::size_t, std::size_t> count;
    for (const homework::HandedIn& file : files_)
      if (const auto* result = std::get_if<homework::Result>(&file.result); result && result->title == each.title) {
        count.first += result->assignment() == each ? 1 : 0;
        ++count.second;
      }
    if (count <= most) continue;
    most = count;
    best = each;
  }
  return best;
}

bool GradeBook::has_title(const std::string& title) const {
  return std::any_of(files_.begin(), files_.end(), [&](const homework::HandedIn& file) {
    const auto* result = std::get_if<homework::Result>(&file.result);
    return result && result->title == title;
  });
}

void GradeBook::read_stored() {
  if (!is_stored_) return;
  files_.clear();
  std::string text;
  const auto bytes = base64url_decode(platform_.kept(kHomeworkHandedIn));
  if (!bytes || inflate_text(*bytes, kLongestGradeBook, text) != Inflated::whole) return;
  const Document parsed = Document::json(text, {kLongestGradeBook, 1'000'000});
  if (parsed.error) return;
  const Cursor root = parsed.roots()[0];
  first_seed_ = static_cast<std::uint64_t>(root["first_seed"].integer());
  for (const Cursor& each : root["files"].items())
    files_.push_back({std::string(each["file"].text()),
                      each["result"]
                          ? homework::read_result(each["result"].text())
                          : InputError{std::string(each["place"].text()), std::string(each["error"].text())}});
}

void GradeBook::add(std::vector<homework::HandedIn> files) {
  read_stored();
  for (homework::HandedIn& file : files)
    if (std::none_of(files_.begin(), files_.end(), [&](const auto& known) { return is_same_file(known, file); }))
      files_.push_back(std::move(file));
  store();
}

void GradeBook::clear() {
  files_.clear();
  platform_.keep(kHomeworkHandedIn, {});
  is_stored_ = true;
}

void GradeBook::set_first_seed(std::uint64_t seed) {
  read_stored();
  first_seed_ = seed;
  store();
}

void GradeBook::store() {
  JsonText json;
  json.object().put("version", 1).put("first_seed", first_seed_).array("files");
  for (const homework::HandedIn& each : files_) {
    json.object().put("file", each.file);
    if (const auto* error = std::get_if<InputError>(&each.result))
      json.put("place", error->path).put("error", error->message).end();
    else
      json.put("result", homework::result_text(std::get<homework::Result>(each.result))).end();
  }
  const std::string text = std::move(json.end().end()).take(), packed = base64url_encode(deflate_text(text));
  if (text.size() <= kLongestGradeBook && packed.size() <= kLongestPackedGradeBook)
    platform_.keep(kHomeworkHandedIn, packed);
  is_stored_ = platform_.kept(kHomeworkHandedIn) == packed;
}

}  // namespace netsplit

#include "core/cli/promql.h"

#include <fnmatch.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include "core/cli/output.h"
#include "core/cli/program.h"
#include "core/cli/project.h"
#include "core/promql/rules/file_kind.h"
#include "core/promql/rules/unit_test.h"
#include "core/promql/test_file.h"
#include "core/text/json_text.h"
#include "core/text/yaml.h"

namespace netsplit::cli {
namespace {

namespace rules = promql::rules;
using TestFinding = rules::UnitTestReport::Finding;

constexpr std::string_view kQueryTestEnding[] = {".test"};
constexpr std::string_view kTestEndings[] = {".test", ".yaml", ".yml", ".json"};
constexpr std::string_view kEveryEnding[] = {""};
/// Of the files and folders below a folder, and of those that a pattern matches.
constexpr std::size_t kMostTestPaths = 10'000;

struct TestedFile {
  std::string path;
  rules::FileKind kind = rules::FileKind::other;
  std::string error;  ///< Why it was refused.
  rules::UnitTestReport report;
  std::size_t alerts = 0;  ///< Of a rule file.
  std::size_t recording_rules = 0;

  bool holds_rules() const { return kind == rules::FileKind::rules || kind == rules::FileKind::rule_manifests; }
  /// A file that was refused is one failure, so that no total looks like a pass.
  std::size_t failures() const { return error.empty() ? report.failed.size() : 1; }
};

template <class T>
T value_or_throw(rules::OrFileError<T> result) {
  if (auto* error = std::get_if<rules::FileError>(&result)) throw std::move(*error);
  return std::get<T>(std::move(result));
}

std::string read_test_input(const std::string& path) {
  Expected<std::string> text = read_user_file(path);
  if (const auto* error = std::get_if<InputError>(&text))
    throw rules::FileError{(error->path.empty() ? "" : error->path + ": ") + error->message};
  if (std::get<std::string>(text).size() > kLongestYaml)
    throw rules::FileError{fmt::format("found more than {} MiB, expected less", kLongestYaml >> 20)};
  return std::get<std::string>(std::move(text));
}

/// The files that a pattern with *, ? and [...] matches, sorted. A relative pattern starts in `folder`.
std::vector<std::string> glob_files(const std::filesystem::path& folder, const std::filesystem::path& pattern) {
  std::vector<std::filesystem::path> found{folder};
  for (const std::filesystem::path& part : pattern) {
    const bool literal = part.string().find_first_of("*?[") == std::string::npos;
    for (const std::filesystem::path& parent : std::exchange(found, {})) {
      if (literal) {
        found.push_back(parent / part);
        continue;
      }
      FolderListing listing = list_folder(parent.empty() ? "." : parent.string(), kEveryEnding);
      listing.files.insert(listing.files.end(), listing.folders.begin(), listing.folders.end());
      for (const std::string& entry : listing.files)
        if (const auto name = std::filesystem::path(entry).filename(); fnmatch(part.c_str(), name.c_str(), 0) == 0)
          found.push_back(parent / name);
      if (found.size() > kMostTestPaths)
        throw rules::FileError{fmt::format("it matches more than {} paths", kMostTestPaths)};
    }
  }
  std::vector<std::string> files;
  for (const std::filesystem::path& path : found)
    if (path != kStandardInput && path_exists(path.string()) && !is_folder(path.string()))
      files.push_back(path.string());
  return files;
}

/// The groups of a test file's `rule_files`. A file that is named twice counts once.
std::vector<rules::RuleGroup> load_rule_files(const rules::UnitTestFile& tests, const std::string& tests_path) {
  const std::filesystem::path folder = std::filesystem::path(tests_path).parent_path();
  std::vector<rules::RuleGroup> groups;
  std::set<std::filesystem::path> loaded;
  for (const rules::TextInFile& pattern : tests.rule_files) {
    std::string subject = (folder / pattern.text).string();
    try {
      if (is_outside_project(subject)) throw rules::FileError{std::string(kOutsideProject)};
      const std::vector<std::string> paths = glob_files(folder, pattern.text);
      if (paths.empty())
        throw rules::FileError{is_folder(subject) ? why_unreadable(subject)
                                                  : "there is no such file; paths start in the folder of the tests"};
      for (const std::string& path : paths) {
        if (!loaded.insert(std::filesystem::path(path).lexically_normal()).second) continue;
        subject = path;
        rules::RuleFile file = value_or_throw(rules::parse_rule_file(read_test_input(path), promql::Secrets::kept));
        for (rules::RuleGroup& group : file.groups) groups.push_back(std::move(group));
      }
    } catch (rules::FileError& error) {
      const std::string line = pattern.line == 0 ? "" : fmt::format("line {}: ", pattern.line);
      error.message = fmt::format("{}rule file {}: {}", line, one_line(subject, 300), error.message);
      throw;
    }
  }
  return groups;
}

rules::UnitTestReport run_rule_tests(const std::string& path, std::string_view text) {
  const rules::UnitTestFile tests = value_or_throw(rules::parse_unit_test_file(text));
  std::vector<rules::RuleGroup> groups;
  try {
    groups = load_rule_files(tests, path);
  } catch (const rules::FileError& error) {
    if (error.feature.empty()) throw;
    return rules::skip_unit_tests(tests, error);
  }
  return value_or_throw(rules::run_unit_tests(tests, std::move(groups)));
}

rules::UnitTestReport run_query_tests(std::string_view text) {
  const auto converted = [](const std::vector<promql::TestReport::Finding>& findings) {
    std::vector<TestFinding> all;
    for (const auto& finding : findings)
      all.push_back({static_cast<std::uint32_t>(finding.line), finding.message, finding.feature});
    return all;
  };
  const promql::TestReport report = promql::run_test_file(text);
  return {static_cast<std::size_t>(report.passed), converted(report.failed), converted(report.skipped)};
}

/// A file of another kind is an error, unless it was only found in a folder.
TestedFile test_one_file(const std::string& path, bool in_folder) {
  TestedFile file{.path = path};
  if (const auto error = never_read(path)) return {.path = path, .error = in_folder ? "" : error->message};
  try {
    const std::string text = read_test_input(path);
    file.kind = rules::kind_of_file(text);
    if (file.kind == rules::FileKind::other && has_ending(path, kQueryTestEnding))
      file.kind = rules::FileKind::query_tests;
    if (file.kind == rules::FileKind::query_tests) {
      file.report = run_query_tests(text);
    } else if (file.kind == rules::FileKind::unit_tests) {
      file.report = run_rule_tests(path, text);
    } else if (file.holds_rules()) {
      const rules::RuleFile loaded = value_or_throw(rules::parse_rule_file(text));
      file.alerts = loaded.count(rules::Rule::Kind::alerting);
      file.recording_rules = loaded.count(rules::Rule::Kind::recording);
    } else if (!in_folder) {
      file.error =
          "found no tests and no rules, expected a .test file (load, eval), unit tests (rule_files, tests), rules "
          "(groups) or a PrometheusRule";
    }
  } catch (const rules::FileError& error) {
    file.error = error.message;
  }
  return file;
}

/// The files in a folder and below it; nothing if there are too many. Links to folders are not followed.
std::optional<std::vector<std::string>> files_below(const std::string& folder) {
  std::vector<std::string> files;
  std::vector<std::string> folders{folder};
  for (std::size_t next = 0; next < folders.size(); ++next) {
    const FolderListing listing = list_folder(folders[next], kTestEndings);
    files.insert(files.end(), listing.files.begin(), listing.files.end());
    for (const std::string& inner : listing.folders)
      if (std::error_code unknown; !std::filesystem::is_symlink(inner, unknown)) folders.push_back(inner);
    if (files.size() + folders.size() > kMostTestPaths) return std::nullopt;
  }
  std::sort(files.begin(), files.end());
  return files;
}

std::string shown_path(const std::string& path) { return path == kStandardInput ? "standard input" : path; }

/// Shows a long list only in part; JSON has all of it.
void say_side(std::string_view side, const std::vector<std::string>& items, std::size_t matched) {
  constexpr std::size_t kMostShown = 10;
  if (items.empty()) say("  {:9} {}\n", side, matched == 0 ? "nothing" : "nothing else");
  for (std::size_t i = 0; i < std::min(items.size(), kMostShown); ++i)
    say("  {:9} {}\n", side, one_line(items[i], 4000));
  if (items.size() > kMostShown) say("  {:9} and {} more\n", side, items.size() - kMostShown);
}

std::string place_of_finding(const std::string& name, const TestFinding& finding) {
  return finding.line == 0 ? name : fmt::format("{}:{}", name, finding.line);
}

void say_skipped_checks(const std::string& name, const rules::UnitTestReport& report) {
  if (report.rules_skipped && !report.skipped.empty())
    return say("SKIPPED {}, every check: {}\n", name, report.skipped.front().message);
  for (const TestFinding& skip : report.skipped) say("SKIPPED {}: {}\n", place_of_finding(name, skip), skip.message);
}

void say_tested_file(const TestedFile& file) {
  const std::string name = shown_path(file.path);
  for (const std::string& warning : file.report.warnings) say("warning: {}: {}\n", name, warning);
  for (const TestFinding& failure : file.report.failed) {
    say("FAILED {}: {}\n", place_of_finding(name, failure), failure.message);
    if (failure.expected.empty() && failure.got.empty()) continue;
    say_side("expected:", failure.expected, failure.matched);
    say_side("got:", failure.got, failure.matched);
  }
  if (file.kind == rules::FileKind::unit_tests) say_skipped_checks(name, file.report);
  if (file.holds_rules())
    say("{}: loads, with {} alert{} and {} recording rule{}; it has no tests\n", name, file.alerts,
        file.alerts == 1 ? "" : "s", file.recording_rules, file.recording_rules == 1 ? "" : "s");
  else
    say("{}: {} passed, {} failed, {} skipped\n", name, file.report.passed, file.report.failed.size(),
        file.report.skipped.size());
}

void put_texts(JsonText& json, std::string_view name, const std::vector<std::string>& texts) {
  json.array(name);
  for (const std::string& text : texts) json.put({}, text);
  json.end();
}

void put_tested_file(JsonText& json, const TestedFile& file) {
  constexpr std::string_view kKindNames[] = {"other", "query_tests", "unit_tests", "rules", "rules"};
  json.object().put("file", file.path).put("kind", kKindNames[static_cast<std::size_t>(file.kind)]);
  json.put("passed", file.report.passed).put("failed", file.failures()).put("skipped", file.report.skipped.size());
  if (!file.error.empty())
    json.put("error", file.error);
  else if (file.holds_rules())
    json.put("alerts", file.alerts).put("recording_rules", file.recording_rules);
  json.array("failures");
  for (const TestFinding& failure : file.report.failed) {
    json.object().put("line", failure.line).put("message", failure.message);
    put_texts(json, "expected", failure.expected);
    put_texts(json, "got", failure.got);
    json.end();
  }
  json.end().array("skips");
  for (const TestFinding& skip : file.report.skipped)
    json.object().put("line", skip.line).put("feature", skip.feature).put("message", skip.message).end();
  put_texts(json.end(), "warnings", file.report.warnings);
  json.end();
}

/// Tests files, reports each as it is done, and keeps the totals.
class PromqlTestRun {
 public:
  explicit PromqlTestRun(bool as_json) : as_json_(as_json) { files_.array(); }

  void add_path(const std::string& path) {
    if (!is_folder(path)) return add(test_one_file(path, false));
    const auto files = files_below(path);
    if (!files)
      return add(
          {.path = path, .error = fmt::format("this folder has more than {} files and folders", kMostTestPaths)});
    std::size_t others = 0;
    for (const std::string& inner : *files) {
      const TestedFile file = test_one_file(inner, true);
      if (file.kind != rules::FileKind::other || !file.error.empty()) {
        add(file);
        continue;
      }
      complain(fmt::format("skipped: {}, which is neither a file of tests nor a rule file\n", one_line(inner, 300)));
      ++others;
    }
    if (others == files->size())
      add({.path = path,
           .error = never_read(files->size() == 1 ? files->front() : path)
                        .value_or(InputError{"", "this folder has no file with tests or rules"})
                        .message});
  }

  int finish() {
    if (as_json_) {
      JsonText json;
      json.object().put("passed", passed_).put("failed", failed_).put("skipped", skipped_).array("experimental");
      for (const auto& [feature, count] : features_) json.object().put("feature", feature).put("skipped", count).end();
      json.end().put("files", files_.end()).end();
      print(std::move(json).take() + '\n');
    } else {
      for (const auto& [feature, count] : features_)
        say("{} skipped for the experimental feature {}\n", count, feature);
      if (passed_ + failed_ == 0)
        say("No test was run.\n");
      else if (failed_ == 0 && rule_checks_skipped_)
        say("The result is unknown, because checks of rules were skipped.\n");
      say("{} passed, {} failed, {} skipped\n", passed_, failed_, skipped_);
    }
    if (refused_) return kBadInput;
    if (failed_ > 0) return kClaimViolated;
    return passed_ == 0 || rule_checks_skipped_ ? kUndecided : kClaimsHold;
  }

 private:
  void add(const TestedFile& file) {
    passed_ += file.report.passed;
    failed_ += file.failures();
    skipped_ += file.report.skipped.size();
    for (const TestFinding& skip : file.report.skipped) ++features_[skip.feature];
    if (file.kind == rules::FileKind::unit_tests && !file.report.skipped.empty()) rule_checks_skipped_ = true;
    if (as_json_) put_tested_file(files_, file);
    if (!file.error.empty()) {
      refused_ = true;
      bad_input(file.path, {"", file.error});
    } else if (!as_json_) {
      say_tested_file(file);
    }
  }

  bool as_json_;
  JsonText files_;
  std::size_t passed_ = 0;
  std::size_t failed_ = 0;
  std::size_t skipped_ = 0;
  std::map<std::string, std::size_t> features_;  ///< How many checks each has made us skip.
  bool refused_ = false;
  bool rule_checks_skipped_ = false;  ///< Skipped cases of `.test` files do not count: Prometheus' own files have many.
};

}  // namespace

int promql_test(const PromqlTestRequest& request) {
  PromqlTestRun tests(request.json);
  for (const std::string& path : request.paths) tests.add_path(path);
  return tests.finish();
}

}  // namespace netsplit::cli

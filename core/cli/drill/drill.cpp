#include "core/cli/drill/drill.h"

#include <fmt/format.h>

#include <charconv>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <map>

#include "core/base/label.h"
#include "core/cli/drill/drill_formats.h"
#include "core/cli/drill/repository.h"
#include "core/cli/options.h"
#include "core/cli/output.h"
#include "core/cli/output_file.h"
#include "core/cli/program.h"
#include "core/cli/progress.h"
#include "core/cli/project.h"
#include "core/cli/stop.h"
#include "core/cli/sweep/sweep_session.h"
#include "core/search/drill/drill.h"
#include "core/search/drill/namespaces.h"
#include "core/search/sweep/in_order.h"
#include "core/search/sweep/sweep_plan.h"
#include "core/text/plain_text.h"
#include "core/text/words.h"

namespace netsplit::cli {
namespace {

using drill::DrillSearch;
using drill::RunResult;
/// By task of the first round.
using StoredRuns = std::map<std::uint64_t, RunResult>;

using Clock = std::chrono::steady_clock;

/// Set before any worker starts.
Clock::time_point drill_deadline = Clock::time_point::max();

/// A clean drill writes an empty diff. An empty manifest is a failed render, which `--fix *.yaml` must not hide.
bool is_earlier_diff(std::string_view path, std::string_view start) {
  constexpr std::string_view kInputEndings[] = {".yaml", ".yml", ".json", ".properties"};
  const std::vector<std::string_view> lines = lines_of_file(start);
  if (lines.empty()) return !has_ending(path, kInputEndings);
  if (lines.size() < 3 || !lines[0].starts_with("--- ") || !lines[1].starts_with("+++ ") ||
      !lines[2].starts_with("@@ "))
    return false;
  // `diff -u` writes other names, and a time after each.
  const bool has_own_header = lines[0].starts_with("--- a/") || lines[0].starts_with("--- \"a/");
  if (const std::size_t tab = lines[1].find('\t');
      !has_own_header || (tab != lines[1].npos && tab + 1 < lines[1].size()))
    return false;
  // A patch of somebody's source code is a file of another kind. The names of pipes have no ending.
  const std::string_view header = lines[1].substr(0, lines[1].find_last_not_of("\t\"") + 1);
  const std::string patched(header.substr(std::min(header.find("b/"), header.size() - 2) + 2));
  return has_ending(patched, kInputEndings) || was_read(patched) || !std::filesystem::path(patched).has_extension();
}
constexpr OutputKind kDiffFile{"an earlier diff, as in --fix drill.diff", &is_earlier_diff};

bool writes_diff_file(const DrillRequest& request) { return !request.fix.empty() && request.fix != kStandardInput; }

bool is_drill_stopped() { return stop_when_asked().load() || Clock::now() >= drill_deadline; }

/// Does these tasks of the round, and passes their results on in order. Returns false if it was stopped.
bool run_drill_tasks(const drill::Round& round, const std::vector<std::size_t>& tasks, const StoredRuns& stored,
                     unsigned jobs, const std::function<void(const RunResult&)>& take) {
  const auto make_worker = [&] {
    return [&, runner = std::make_shared<drill::Runner>(round)](std::uint64_t n) {
      const std::size_t task = tasks[static_cast<std::size_t>(n)];
      return stored.contains(task) ? stored.at(task) : runner->run(task, &is_drill_stopped);
    };
  };
  // A run that was broken off has no result.
  const auto take_whole = [&](const RunResult& result) {
    if (!is_drill_stopped()) take(result);
  };
  search::work_in_order<RunResult>(0, tasks.size(), jobs_or_cores(jobs), make_worker, take_whole, &is_drill_stopped);
  return !is_drill_stopped();
}

/// The first line of a shard's results. It changes with anything that could change them.
std::string shard_heading(const drill::Round& round) {
  std::string all;
  for (const drill::Script& script : round.scripts) {
    all += script.scenario.text();
    for (const DrillFault& fault : script.faults) all += fault.name;
  }
  return fmt::format("netsplit drill results 2, rules {}, {} runs, {:016x}", kRulesVersion, round.tasks.size(),
                     fnv1a(all));
}

/// The version of the rules that a shard's heading states, in any version of its format.
std::optional<std::int64_t> rules_of_shard(std::string_view heading) {
  const std::vector<std::string_view> words = words_in(heading, ", ");
  if (!heading.starts_with("netsplit drill results ") || words.size() < 6 || words[4] != "rules") return std::nullopt;
  return parse_integer(words[5]);
}

int print_shard(const DrillRequest& request, const drill::Round& round) {
  const auto parsed = search::parse_shard(request.shard);
  if (const auto* error = std::get_if<InputError>(&parsed)) return bad_input("netsplit", {"--shard", error->message});
  const search::Shard shard = std::get<search::Shard>(parsed);
  std::vector<std::size_t> tasks;
  for (std::size_t task = 0; task < round.tasks.size(); ++task)
    if (task % shard.count == shard.number - 1) tasks.push_back(task);
  print(shard_heading(round) + '\n');
  Progress progress;
  std::size_t done = 0;
  const bool whole = run_drill_tasks(round, tasks, {}, request.jobs, [&](const RunResult& result) {
    progress.clear();
    print(fmt::format("{} {}\n", tasks[done++], drill::result_line(result)));
    progress.show(done, tasks.size(), "runs");
  });
  return whole ? kClaimsHold : kStopped;
}

std::optional<InputError> read_shard(const std::string& path, const drill::Round& round, StoredRuns& stored) {
  constexpr std::size_t kLongestShard = std::size_t{1} << 30;
  const std::optional<std::string> text = read_file(path, kLongestShard);
  if (!text) return InputError{"", why_unreadable(path)};
  const std::vector<std::string_view> lines = lines_of_file(*text);
  const std::int64_t rules = rules_of_shard(lines.empty() ? "" : lines[0]).value_or(kRulesVersion);
  if (rules > kRulesVersion)
    return InputError{
        "line 1",
        fmt::format("found results of rules version {}, expected {}; a newer Netsplit made them, so update this one",
                    rules, kRulesVersion)};
  if (rules < kRulesVersion) {
    complain(one_line(path, 200) +
             ": an earlier release made these results under other rules, so the runs are done again\n");
    return std::nullopt;
  }
  if (lines.empty() || lines[0] != shard_heading(round))
    return InputError{"line 1",
                      "found no results of this drill, expected those of a --shard with the same files and options"};
  for (std::size_t i = 1; i < lines.size(); ++i) {
    std::uint64_t task = 0;
    const auto number = std::from_chars(lines[i].data(), lines[i].data() + lines[i].size(), task);
    std::optional<RunResult> result =
        drill::read_result_line(lines[i].substr(static_cast<std::size_t>(number.ptr - lines[i].data())));
    if (number.ec != std::errc{} || task >= round.tasks.size() || !result)
      return InputError{fmt::format("line {}", i + 1),
                        "found a damaged line, expected the result of a run; run that shard again"};
    stored[task] = *std::move(result);
  }
  return std::nullopt;
}

bool work_on_threads(DrillSearch& search, const StoredRuns& stored, unsigned jobs, Progress& progress) {
  // The search lets go of its round with the last result, while the workers still have it.
  const drill::Round round = *search.round();
  const std::string activity(search.activity());
  std::vector<std::size_t> tasks(round.tasks.size());
  for (std::size_t task = 0; task < tasks.size(); ++task) tasks[task] = task;
  std::size_t done = 0;
  return run_drill_tasks(round, tasks, stored, jobs, [&](const RunResult& result) {
    search.take(result);
    progress.show(++done, tasks.size(), "runs, " + activity);
  });
}

std::string risks_path(const DrillRequest& request) {
  return request.accept.empty() ? drill::kRisksFile : request.accept;
}

/// Moves the value to `into`, or reports the error and returns false.
template <class T>
bool take_or_report(const std::string& path, Expected<T> result, T& into) {
  if (const auto* error = std::get_if<InputError>(&result)) return bad_input(path, *error), false;
  into = std::get<T>(std::move(result));
  return true;
}

std::optional<drill::AcceptedRisks> accepted_risks(const DrillRequest& request, std::string& text) {
  const std::string path = risks_path(request);
  drill::AcceptedRisks risks;
  if (path_exists(path) || !(request.accept.empty() || request.init))
    if (!take_or_report(path, read_user_file(path), text) ||
        !take_or_report(path, drill::read_accepted_risks(text), risks))
      return std::nullopt;
  risks.file = path;
  risks.fail_on = drill::level_named(request.fail_on);
  if (request.baseline.empty()) return risks;
  const std::optional<std::string> report = read_file(request.baseline, drill::kLongestBaseline);
  const std::optional<InputError> error =
      report ? drill::read_baseline(*report, risks) : InputError{"", why_unreadable(request.baseline)};
  if (error) return bad_input(request.baseline, *error), std::nullopt;
  return risks;
}

/// An existing file is an input, so it gets a new one beside it.
int write_model(const DrillRequest& request, const std::string& earlier, const drill::Report& report) {
  const Application& application = report.application;
  if (application.workloads.empty())
    return bad_input("netsplit", {"--init", "found no workload, expected manifests" +
                                                (report.gaps.empty() ? "" : ": " + report.gaps[0].clause)});
  const std::string path = risks_path(request);
  const std::string text = drill::with_application(earlier, application);
  if (text == earlier) return say("{} has all workloads and Services already.\n", path), kClaimsHold;
  const std::string written = path_exists(path) ? path + ".new" : path;
  if (const auto error = write_output(written, kNewFile, text)) return bad_input(written, {"--init", error->message});
  const auto unknown =
      std::count_if(application.workloads.begin(), application.workloads.end(),
                    [](const Application::WorkloadProfile& each) { return each.kind == WorkloadKind::unknown; });
  say("Wrote {}. Check the kinds in that file, and correct them. Workloads of unknown kind: {} of {}.\n", written,
      unknown, application.workloads.size());
  if (written != path)
    say("It has all lines of your file, too. To use it: mv {} {}\n", shell_word(written), shell_word(path));
  return kClaimsHold;
}

/// Warns of each file whose part of the diff `patch` and `git apply` would refuse.
void warn_of_paths(const drill::Sources& given, const drill::Sources& patched, bool wants_diff,
                   std::vector<std::string>& warnings) {
  const auto check = [&](const UserFile& before, const UserFile& after) {
    const std::filesystem::path path = before.name;
    std::error_code unknown;
    if (wants_diff && before.text != after.text && before.name.ends_with(kRenderedSuffix))
      warnings.push_back(fmt::format(
          "{} is the output of a command, so carry its patches over to your values or overlays by hand.", before.name));
    else if (wants_diff && before.text != after.text &&
             (path.is_absolute() || before.name.starts_with("../") || std::filesystem::is_symlink(path, unknown)))
      warnings.push_back(fmt::format(
          "patch and git apply will refuse the diff of {}, which is a symbolic link or outside the current folder. "
          "Name the file itself, from a folder above it.",
          before.name));
  };
  if (given.scenario_is_a_file) check(given.scenario, patched.scenario);
  for (std::size_t i = 0; i < patched.files.size(); ++i)
    if (i < given.files.size())
      check(given.files[i], patched.files[i]);
    else if (const std::string& name = patched.files[i].name; path_exists(name))
      warnings.push_back(
          fmt::format("The diff creates {0}, which exists already. Add {0} to the drill's files.", name));
}

int print_drill_report(const DrillRequest& request, const drill::Report& report, const std::string& first_file) {
  if (writes_diff_file(request) && report.complete)
    if (const auto error = write_output(request.fix, kDiffFile, report.diff))
      return bad_input(request.fix, {"--fix", error->message});
  const bool output_lacks_warnings =
      request.fix == kStandardInput || request.format == "sarif" || request.format == "junit";
  if (output_lacks_warnings)
    for (const std::string& warning : report.warnings) complain(one_line(warning, std::string::npos) + '\n');
  // The log of a failed job has to say why, although the report goes into a file.
  if ((request.format == "sarif" || request.format == "junit") && exit_status(report.verdict()) != kClaimsHold)
    complain(drill_failures(report));
  if (request.fix == kStandardInput)
    print(report.diff);
  else if (request.format == "json")
    print(drill::report_json(report));
  else if (request.format == "markdown")
    print(drill_markdown(report, request.page, request.verbose));
  else if (request.format == "junit")
    print(drill_junit(report, request.page));
  else if (request.format == "sarif")
    print(drill_sarif(report, request.page, first_file));
  else
    print(drill_text(report, request.page, request.verbose));
  std::fflush(stdout);  // In a log of both streams, the hint would otherwise split a link.
  if (request.format == "text" && request.fix.empty() && !request.render && !report.diff.empty())
    complain("To get the patches, add --fix drill.diff; then apply them with: patch -p1 < drill.diff\n");
  if (!report.complete && !report.out_of_time) return kStopped;
  return exit_status(report.verdict());
}

}  // namespace

void describe_drill(CLI::App& command, DrillRequest& request) {
  const CLI::Option* what =
      command
          .add_option("what", request.words,
                      "Manifests, settings, traces, alert rules or a scenario: files, folders, or - for standard input")
          ->required();
  // A linter's --fix takes no value, so people type `drill --fix app.yaml`.
  const auto leaves_an_input = [what](const std::string&) -> std::string {
    return what->count() > 0
               ? ""
               : "this names the diff to write; expected the inputs too, as in: drill k8s/ --fix drill.diff";
  };
  command.add_option("--fix", request.fix, "Write the patches as a diff to this file; - prints only the diff")
      ->type_name("FILE")
      ->check(leaves_an_input);
  add_format(command, request.format, {"markdown", "junit", "sarif"});
  command
      .add_option(
          "--accept", request.accept,
          fmt::format("Kinds of workloads, accepted risks and tolerated downtime; {} if it exists", drill::kRisksFile))
      ->type_name("FILE");
  command.add_flag("--init", request.init,
                   "Write that file with the workloads and Services, for you to correct, and drill nothing");
  command.add_option("--fail-on", request.fail_on, "The lowest level of finding that fails (usually error)")
      ->check(CLI::IsMember({"error", "warning", "note"}));
  command
      .add_option("--baseline", request.baseline,
                  "An earlier report in JSON; what is new, worse or wrongly removed fails")
      ->type_name("FILE");
  command.add_flag("--render", request.render, "Run helm or kustomize for each chart and overlay in the folders");
  command
      .add_option("--exclude", request.excludes,
                  "Leave out files and folders that match, such as examples or '*-test.yaml'")
      ->type_name("PATTERN")
      ->allow_extra_args(false);
  command.add_option("-n,--namespace", request.space, "The namespace of objects that name none, as for kubectl apply")
      ->type_name("NAME")
      ->check([](const std::string& name) -> std::string {
        const bool is_valid = !name.empty() && name.size() < 64 &&
                              name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string::npos;
        return is_valid ? "" : fmt::format("found {}, expected lower-case letters, digits and dashes", in_quotes(name));
      });
  command.add_flag("--verbose", request.verbose, "Show each finding with its link, and all faults and assumptions");
  const auto take_time = [&request](const std::string& typed) {
    request.time = parse_duration(typed);
    if (!request.time || *request.time <= 0s || *request.time > 24h)
      throw CLI::ValidationError(
          "--time", fmt::format("found {}, expected a duration such as 90s, of up to 24h", in_quotes(typed)));
  };
  command.add_option_function<std::string>("--time", take_time,
                                           "Stop after so long, such as 60s, with a partial answer");
  add_assume(command, request.assumptions);
  add_set(command, request.settings);
  command.add_option("--page", request.page, "The address of the playground, which links then begin with");
  add_seed_count(command, "So many seeds for each fault (usually 3)", 1'000,
                 [&request](std::uint64_t count, std::optional<std::uint64_t> first) {
                   request.seeds = static_cast<int>(count);
                   request.first_seed = first;
                 });
  add_jobs(command, request.jobs);
  auto* shard = command.add_option("--shard", request.shard,
                                   "I/N: do only this share of the faults, and print its results for --shard-results");
  command
      .add_option("--shard-results,--from", request.parts,
                  "The results of a shard; runs that are missing are done here")
      ->type_name("FILE")
      ->allow_extra_args(false)
      ->excludes(shard);
  command.footer(
      "The drill of traces is experimental. It is good for seeing which requests need which service.\nExit status: 0 "
      "no finding that fails; 1 findings; 2 bad input; 3 unknown; 4 stopped.");
}

int run_drill(const DrillRequest& request, const DrillWork& work, bool quiet) {
  if (request.time && work)
    return bad_input("netsplit",
                     {"--time", "found a drill on several ranks, expected the time limit of their job instead"});
  if (request.time) drill_deadline = Clock::now() + *request.time;
  std::vector<std::string> notes, warnings;
  std::string risks_text;
  std::optional<drill::Sources> sources = read_drill_sources(request, notes, warnings);
  open_project_of(risks_path(request));  // After the sources, which it must not let into the working directory.
  std::optional<drill::AcceptedRisks> risks = sources ? accepted_risks(request, risks_text) : std::nullopt;
  if (!risks) return kBadInput;
  if (const auto error = writes_diff_file(request) ? check_output(request.fix, kDiffFile) : std::nullopt)
    return bad_input(request.fix, {"--fix", error->message});
  const std::string first_file = !sources->scenario.text.empty() ? sources->scenario.name
                                 : sources->files.empty()        ? request.words[0]
                                                                 : sources->files[0].name;
  const drill::Sources given = *sources;
  auto begun = DrillSearch::begin(*std::move(sources), *std::move(risks));
  if (const auto* error = std::get_if<InputError>(&begun)) return bad_input(error->path, {"", error->message});
  DrillSearch& search = *std::get<std::unique_ptr<DrillSearch>>(begun);
  if (const auto error = unused_override(drill::with_deployed_names(given.overrides, search.written_names()),
                                         search.plan().assumptions))
    return bad_input(kAssumeOption, {"", error->message});
  if (request.init) return quiet ? kClaimsHold : write_model(request, risks_text, search.report());
  stop_when_asked();
  const drill::Round nothing;
  const drill::Round& first_round = search.round() ? *search.round() : nothing;
  if (!request.shard.empty()) return print_shard(request, first_round);
  StoredRuns stored;
  for (const std::string& path : request.parts)
    if (const auto error = read_shard(path, first_round, stored)) return bad_input(path, *error);
  {
    Progress progress;
    while (search.round() && (work ? work(search) : work_on_threads(search, stored, request.jobs, progress)))
      stored.clear();
  }
  if (quiet) return kClaimsHold;
  drill::Report report = search.report();
  report.out_of_time = !report.complete && !stop_when_asked() && request.time;
  report.left_out.insert(report.left_out.end(), warnings.begin(), warnings.end());
  warn_of_paths(given, search.patched(), !request.fix.empty(), report.warnings);
  report.notes.insert(report.notes.end(), notes.begin(), notes.end());
  return print_drill_report(request, report, first_file);
}

}  // namespace netsplit::cli

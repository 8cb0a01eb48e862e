#include "core/search/drill/drill.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "core/link/link.h"
#include "core/protocols/monitoring.h"
#include "core/search/drill/diff.h"

namespace netsplit::drill {
namespace {

/// The user's files, and then at most four sets of patches.
constexpr std::size_t kMostPasses = 5;
constexpr std::size_t kMostSearchesForCures = 2;

/// Null if there is none with this name.
UserFile* file_named(Sources& sources, const std::string& name) {
  if (name == sources.scenario.name) return &sources.scenario;
  for (UserFile& file : sources.files)
    if (file.name == name) return &file;
  return nullptr;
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

/// Adds the edits that are new. Adds none and returns false if one of them clashes with an earlier one.
bool add_edits(std::span<const FileEdit> edits, std::vector<FileEdit>& all) {
  for (const FileEdit& edit : edits)
    for (const FileEdit& earlier : all)
      if (earlier.file == edit.file && clash(earlier.edit, edit.edit)) return false;
  for (const FileEdit& edit : edits) {
    const auto is_same = [&](const FileEdit& other) { return other.file == edit.file && other.edit == edit.edit; };
    // Where blocks end together, what is added to the inner one has to come before what is added to the outer one.
    const auto is_outer = [&](const FileEdit& other) {
      return other.file == edit.file && other.edit.line == edit.edit.line && other.edit.removed == 0 &&
             indent_of(other.edit) < indent_of(edit.edit) && !other.edit.lines.back().ends_with(':');
    };
    if (std::none_of(all.begin(), all.end(), is_same)) all.insert(std::find_if(all.begin(), all.end(), is_outer), edit);
  }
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

std::string harm_clause(const Finding& finding) {
  const std::string& victim = finding.weakness.victim;
  if (!finding.weakness.harm.empty()) return finding.weakness.harm;
  if (finding.claims.empty()) return harm_words(finding.worst, victim);
  return fmt::format("{} breaks the claim{} \"{}\"", victim.empty() ? "the run" : victim,
                     finding.claims.size() == 1 ? "" : "s", fmt::join(finding.claims, "\", \""));
}

/// A patch moves lines and changes counts.
std::string without_digits(std::string text) {
  std::erase_if(text, [](char c) { return c >= '0' && c <= '9'; });
  return text;
}

/// Whether a finding of a later pass is what is left of an earlier one.
bool follows(const Finding& later, const Finding& earlier, std::span<const Finding> first_pass) {
  if (later.weakness.id() == earlier.weakness.id()) return true;
  const auto has_its_id = [&](const Finding& known) { return known.weakness.id() == later.weakness.id(); };
  if (later.accepted || std::any_of(first_pass.begin(), first_pass.end(), has_its_id) ||
      later.weakness.victim != earlier.weakness.victim)
    return false;
  // Where the fault of a part is the cause, one victim has several findings that have nothing to do with each other.
  return later.weakness.rule != kDependencyRule && later.claims.empty() == earlier.claims.empty();
}

/// By at least a fifth.
bool has_improved(const Finding& later, const Finding& earlier) {
  Harm nearly = earlier.worst;
  nearly.length -= nearly.length / 5;
  return is_worse(nearly, later.worst) || later.claims.size() < earlier.claims.size();
}

Row row_of(const Finding& finding, const Script& script) {
  const Weakness& weakness = finding.weakness;
  Row row{.rule = weakness.rule,
          .level = weakness.level,
          .id = weakness.id(),
          .fault = script.faults[finding.task.fault].name,
          .victim = weakness.victim,
          .severity = !finding.claims.empty()                    ? "broken claim"
                      : finding.worst.severity == Severity::down ? "down"
                                                                 : "degraded",
          .length = finding.worst.length,
          .ongoing = finding.worst.ongoing,
          .harm = harm_clause(finding),
          .cause = weakness.problem.text(),
          .file = weakness.place.file,
          .line = weakness.place.line,
          .seeds = finding.seeds.size(),
          .fix = weakness.change.text(),
          .costs = weakness.costs,
          .accepted = finding.accepted != nullptr,
          .accepted_because = finding.accepted ? finding.accepted->because : ""};
  // The harm names its victim already.
  if (row.cause.starts_with(row.victim + ": ")) row.cause.erase(0, row.victim.size() + 2);
  for (const std::size_t fault : finding.faults)
    if (fault != finding.task.fault) row.other_faults.push_back(script.faults[fault].name);
  return row;
}

}  // namespace

/// One whole drill of one state of the files.
struct DrillSearch::Pass {
  Pass(Sources given, Plan planned, const AcceptedRisks& risks)
      : sources(std::move(given)), plan(std::move(planned)), round{plan.script}, survey(plan, sources, risks) {
    for (int seed = 0; seed < plan.seeds; ++seed)
      for (std::size_t fault = 0; fault < plan.script.faults.size(); ++fault)
        round.tasks.push_back({fault, plan.script.first_seed + static_cast<std::uint64_t>(seed)});
  }
  Sources sources;
  Plan plan;
  Round round;
  Survey survey;
  bool over = false;
  std::vector<Unknown> unknown() const {
    std::vector<Unknown> all;
    all.reserve(plan.unknown.size() + survey.unknown().size());
    for (const std::string& clause : plan.unknown) all.push_back({clause});
    all.insert(all.end(), survey.unknown().begin(), survey.unknown().end());
    return all;
  }
  std::vector<Finding> findings;     ///< once it is over
  std::vector<std::string> patched;  ///< the ids of those whose edits the next pass has
};

DrillSearch::DrillSearch(AcceptedRisks risks) : risks_(std::move(risks)) {}
DrillSearch::~DrillSearch() = default;

Expected<std::unique_ptr<DrillSearch>> DrillSearch::begin(Sources sources, AcceptedRisks risks) {
  std::unique_ptr<DrillSearch> search(new DrillSearch(std::move(risks)));
  search->file_findings_ = advice::check_files(sources.files);
  if (auto error = search->add_pass(std::move(sources))) return *std::move(error);
  return search;
}

std::optional<InputError> DrillSearch::add_pass(Sources sources) {
  auto plan = plan_drill(sources);
  if (const auto* error = std::get_if<InputError>(&plan)) return *error;
  passes_.push_back(std::make_unique<Pass>(std::move(sources), std::get<Plan>(std::move(plan)), risks_));
  stage_ = Stage::faults;
  return std::nullopt;
}

const Round* DrillSearch::round() const {
  switch (stage_) {
    case Stage::faults: return &passes_.back()->round;
    case Stage::cures: return &cures_->round();
    case Stage::pages: return &page_round_;
    default: return nullptr;
  }
}

std::string_view DrillSearch::activity() const {
  if (stage_ == Stage::faults) return passes_.size() == 1 ? "trying faults" : "testing fixes";
  return stage_ == Stage::cures ? "looking for fixes" : "checking alerts";
}

const Sources& DrillSearch::patched() const {
  return passes_[passes_.size() - (passes_.back()->over || passes_.size() == 1 ? 1 : 2)]->sources;
}

void DrillSearch::take(RunResult result) {
  const std::size_t task = taken_++;
  ++runs_;
  if (stage_ == Stage::faults)
    passes_.back()->survey.take(round()->tasks[task], std::move(result));
  else if (stage_ == Stage::cures)
    cures_->take(task, result);
  else
    pages_.push_back(result.unknown.empty() ? std::move(result.page) : "not known: " + result.unknown.front().clause);
  while (round() && taken_ == round()->tasks.size()) end_round();
}

void DrillSearch::end_round() {
  taken_ = 0;
  Pass& pass = *passes_.back();
  if (stage_ == Stage::pages) {
    stage_ = Stage::done;
    return;
  }
  if (stage_ == Stage::cures) {
    cures_->add_fixes(pass.findings);
  } else {
    pass.over = true;
    pass.findings = pass.survey.findings();
    if (!pass.sources.scenario.text.empty() && passes_.size() <= kMostSearchesForCures) {
      cures_.emplace(pass.plan, pass.sources.scenario, pass.findings);
      stage_ = Stage::cures;
      return;
    }
  }
  if (!try_patches() && !(withdraw_failed_patches() && try_patches())) ask_for_pages();
}

/// Goes back to the user's files if some patches have not helped, so that the others are tested, and delivered, without them.
bool DrillSearch::withdraw_failed_patches() {
  const std::size_t before = withdrawn_.size();
  for (const Finding& finding : passes_[0]->findings) {
    Row row = row_of(finding, passes_[0]->plan.script);
    add_fix(finding, row);
    if (row.proof == Row::Proof::failed && !withdrawn_row(finding)) withdrawn_.push_back(std::move(row));
  }
  if (withdrawn_.size() > before) passes_.resize(1);
  return withdrawn_.size() > before;
}

/// Null unless the patch for this finding, or for the one that it follows from, was withdrawn.
const Row* DrillSearch::withdrawn_row(const Finding& finding) const {
  for (const Row& row : withdrawn_)
    for (const Finding& first : passes_[0]->findings)
      if (first.weakness.id() == row.id && follows(finding, first, passes_[0]->findings)) return &row;
  return nullptr;
}

/// Something that is unknown only with the patches, and so may hide the harm of this finding; empty if there is none.
std::string DrillSearch::new_unknown(const Finding& finding, const Pass& last) const {
  const std::vector<Unknown> before = passes_[0]->unknown();
  const std::vector<Finding>& all = passes_[0]->findings;
  for (const Unknown& unknown : last.unknown()) {
    const auto is_same = [&](const Unknown& other) {
      return without_digits(other.clause) == without_digits(unknown.clause);
    };
    const auto is_named = [&](const Finding& f) {
      return !unknown.subject.empty() && f.weakness.victim == unknown.subject;
    };
    if (std::none_of(before.begin(), before.end(), is_same) &&
        (is_named(finding) || std::none_of(all.begin(), all.end(), is_named)))
      return unknown.clause;
  }
  return {};
}

/// Begins another pass, if there is anything to patch.
bool DrillSearch::try_patches() {
  Pass& pass = *passes_.back();
  pass.patched.clear();
  std::vector<FileEdit> edits;
  for (const Finding& finding : pass.findings)
    if (!finding.accepted && !finding.weakness.edits.empty() && !withdrawn_row(finding) &&
        add_edits(finding.weakness.edits, edits))
      pass.patched.push_back(finding.weakness.id());
  if (!edits.empty() && passes_.size() < kMostPasses) {
    const std::optional<InputError> error = add_pass(with_file_edits(pass.sources, std::move(edits)));
    if (!error) return true;
    warnings_.push_back("The last set of patches is left out, because the patched files would not load: " +
                        error->line());
  }
  pass.patched.clear();
  return false;
}

void DrillSearch::ask_for_pages() {
  const Pass& first = *passes_.front();
  stage_ = Stage::pages;
  if (metrics_stores(*first.plan.settled).empty()) return;
  page_round_ = {first.plan.script, {}, true};
  for (const Finding& finding : first.findings)
    if (std::count(page_round_.tasks.begin(), page_round_.tasks.end(), finding.task) == 0)
      page_round_.tasks.push_back(finding.task);
}

void DrillSearch::add_fix(const Finding& finding, Row& row) const {
  if (const Row* withdrawn = withdrawn_row(finding)) {
    row = *withdrawn;
    return;
  }
  std::vector<std::string> fixes;
  std::vector<std::string_view> costs;
  const Pass* last = nullptr;
  for (std::size_t i = 0; i + 1 < passes_.size() && passes_[i + 1]->over; ++i) {
    const Pass& pass = *passes_[i];
    last = passes_[i + 1].get();
    for (const Finding& other : pass.findings) {
      const Weakness& weakness = other.weakness;
      if (!(i == 0 ? &other == &finding : follows(other, finding, passes_[0]->findings)) ||
          std::count(pass.patched.begin(), pass.patched.end(), weakness.id()) == 0 ||
          std::count(fixes.begin(), fixes.end(), weakness.change.text()) > 0)
        continue;
      fixes.push_back(weakness.change.text());
      if (!weakness.costs.empty()) costs.push_back(weakness.costs);
    }
  }
  if (!last || row.accepted) return;
  const auto left = std::find_if(last->findings.begin(), last->findings.end(),
                                 [&](const Finding& other) { return follows(other, finding, passes_[0]->findings); });
  const bool is_gone = left == last->findings.end();
  const std::string unknown = new_unknown(finding, *last);
  if (fixes.empty() && (!unknown.empty() || (!is_gone && !has_improved(*left, finding)))) return;
  row.fix = fixes.empty() ? "the patches for the other findings" : fmt::to_string(fmt::join(fixes, ", and "));
  row.costs = fmt::to_string(fmt::join(costs, "; "));
  row.proof = unknown.empty() ? Row::Proof::fixed : Row::Proof::failed;
  row.after_fix = unknown;
  if (is_gone || !unknown.empty()) return;
  row.proof = has_improved(*left, finding) ? Row::Proof::improved : Row::Proof::failed;
  row.after_fix = harm_clause(*left);
  if (left->weakness.edits.empty() && !left->weakness.change.empty() &&
      std::count(fixes.begin(), fixes.end(), left->weakness.change.text()) == 0)
    row.after_fix += "; " + left->weakness.change.text();
}

std::string DrillSearch::link_to(const Finding& finding) const {
  const Script& script = passes_.front()->plan.script;
  const DrillFault& fault = script.faults[finding.task.fault];
  const auto loaded = load_scenario(scenario_with(script, fault), {}, options_for(fault, finding.task.seed));
  const auto* scenario = std::get_if<Scenario>(&loaded);
  if (!scenario) return {};
  return encode_link({.scenario_text = scenario->text,
                      .seed = finding.task.seed,
                      .at = script.settled - 1s,
                      .reached = finding.end,
                      .records_hash = finding.records_hash},
                     *scenario);
}

Report DrillSearch::report() const {
  const Pass& first = *passes_.front();
  const Script& script = first.plan.script;
  Diff diff = diff_of(first.sources, patched(), script.scenario);
  Report report{.seeds = first.plan.seeds,
                .runs = runs_,
                .input = {file_findings_, first.plan.assumptions},
                .notes = first.plan.notes,
                .caveat = first.plan.caveat,
                .warnings = warnings_,
                .diff = std::move(diff.full),
                .redacted_diff = std::move(diff.redacted),
                .complete = stage_ == Stage::done};
  for (Unknown& each : first.unknown()) report.unknown.push_back(std::move(each.clause));
  for (const std::string& name : diff.unpatchable)
    report.warnings.push_back(fmt::format(
        "There can be no diff for {}, which is in UTF-16 or has CR as line ends. Save it as UTF-8 with LF or CRLF.",
        name));
  for (std::size_t i = 1; i < script.faults.size(); ++i) {
    const auto is_its_kind = [&](const Report::Tried& sort) { return sort.kind == script.faults[i].kind; };
    const auto sort = std::find_if(report.tried.begin(), report.tried.end(), is_its_kind);
    (sort == report.tried.end() ? report.tried.emplace_back(Report::Tried{script.faults[i].kind}) : *sort)
        .faults.push_back(script.faults[i].name);
  }
  const std::vector<Finding> so_far = first.over ? std::vector<Finding>() : first.survey.findings();
  const std::vector<Finding>& findings = first.over ? first.findings : so_far;
  for (const Finding& finding : findings) {
    Row row = row_of(finding, script);
    add_fix(finding, row);
    const auto same_run =
        std::find_if(findings.begin(), findings.end(), [&](const Finding& f) { return f.task == finding.task; });
    row.link = &*same_run == &finding ? link_to(finding)
                                      : report.rows[static_cast<std::size_t>(same_run - findings.begin())].link;
    for (std::size_t task = 0; task < pages_.size(); ++task)
      if (page_round_.tasks[task] == finding.task) row.page = pages_[task];
    report.rows.push_back(std::move(row));
  }
  if (!report.complete) return report;
  if (findings.empty() && !first.survey.longest_ordinary().empty())
    report.notes.push_back(
        "The longest disruption that counts as ordinary is this one: " + first.survey.longest_ordinary() + '.');
  for (const Finding& late : passes_.back()->findings)
    if (!late.accepted &&
        std::none_of(findings.begin(), findings.end(), [&](const Finding& f) { return follows(late, f, findings); }))
      report.warnings.push_back("With the patches there is a new finding: " +
                                row_of(late, passes_.back()->plan.script).sentence());
  for (const AcceptedRisks::Risk& risk : risks_.risks)
    if (std::none_of(findings.begin(), findings.end(), [&](const Finding& f) { return risk.names(f.weakness.id()); }))
      report.warnings.push_back(fmt::format("The accepted risk {} matches no finding.", risk.id));
  return report;
}

void run_to_end(DrillSearch& search) {
  while (const Round* round = search.round()) {
    Runner runner(*round);
    for (std::size_t task = 0, tasks = round->tasks.size(); task < tasks; ++task) search.take(runner.run(task));
  }
}

}  // namespace netsplit::drill

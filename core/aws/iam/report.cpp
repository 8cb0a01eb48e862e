#include "core/aws/iam/report.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/aws/stack_names.h"
#include "core/text/assumptions_json.h"
#include "core/text/json_text.h"
#include "core/text/plain_text.h"

namespace netsplit::aws {
namespace {

constexpr std::size_t kMostFindingsShown = 6;

std::string shown(std::string_view text) { return one_line(text, 2000); }

const char* verdict_word(const Truth& allowed) {
  return allowed.is_true() ? "allowed" : allowed.is_false() ? "denied" : "cannot tell";
}

std::vector<std::string> doubt_texts(const Truth& truth) {
  std::vector<std::string> texts;
  for (const Doubt& doubt : truth.doubts()) texts.push_back(doubt.text);
  return texts;
}

std::string titled_list(std::string_view title, const std::vector<std::string>& lines) {
  std::string text = lines.empty() ? "" : fmt::format("\n{}\n", title);
  for (const std::string& line : lines) text += "  " + shown(line) + '\n';
  return text;
}

std::string step_text(const Step& step) {
  std::string text = fmt::format("  {:<22} {}\n", shown(step.title), step_result(step));
  // Those that apply come first, and of them those that deny.
  std::vector<const Finding*> ordered;
  for (int rank = 0; rank < 4; ++rank)
    for (const Finding& f : step.findings)
      if (rank == (f.applies.is_true() ? int{!f.statement->denies} : f.applies.is_unknown() ? 2 : 3))
        ordered.push_back(&f);
  for (std::size_t i = 0; i < std::min(ordered.size(), kMostFindingsShown); ++i) {
    const Finding& finding = *ordered[i];
    const std::string fate = finding.applies.is_true()    ? ""
                             : finding.applies.is_false() ? " does not apply: " + finding.mismatch
                                                          : " may apply: " + finding.applies.doubts().begin()->text;
    text += fmt::format("      {} in {}{}\n", finding.statement->denies ? "Deny" : "Allow", statement_text(finding),
                        shown(fate));
    for (const std::string& clause : finding.compared) text += "        " + shown(clause) + '\n';
  }
  if (ordered.size() > kMostFindingsShown)
    text += fmt::format("      and {} more about this action\n", ordered.size() - kMostFindingsShown);
  return text;
}

std::vector<std::string> all_assumptions(const MayAnswer& answer, std::string (Assumption::*render)() const) {
  std::vector<std::string> all;
  const bool has_chain = std::count_if(answer.evaluations.begin(), answer.evaluations.end(),
                                       [](const Evaluation& each) { return !each.is_dependency(); }) > 1;
  for (const Evaluation& evaluation : answer.evaluations)
    for (const Assumption& each : assumed(evaluation.not_given, evaluation.assumptions)) {
      std::string line = (has_chain ? "for " + evaluation.principal + ": " : "") + (each.*render)();
      if (std::find(all.begin(), all.end(), line) == all.end()) all.push_back(std::move(line));
    }
  return all;
}

void put_texts(JsonText& json, std::string_view name, const std::vector<std::string>& texts) {
  json.array(name);
  for (const std::string& text : texts) json.put({}, text);
  json.end();
}

void put_doubts(JsonText& json, const Truth& truth) {
  json.array("unknown");
  for (const Doubt& doubt : truth.doubts()) {
    json.object().put("text", doubt.text);
    if (!doubt.key.empty()) json.put("key", doubt.key);
    json.end();
  }
  json.end();
}

void put_finding(JsonText& json, std::string_view name, const Finding& finding) {
  const Statement& statement = *finding.statement;
  json.object(name).put("policy", finding.policy->name).put("statement", statement.number).put("sid", statement.sid);
  json.put("file", finding.policy->file).put("line", statement.line).put("effect", statement.denies ? "Deny" : "Allow");
  json.put("applies", finding.applies.is_true() ? "yes" : finding.applies.is_false() ? "no" : "maybe");
  if (!finding.mismatch.empty()) json.put("mismatch", finding.mismatch);
  if (!finding.compared.empty()) put_texts(json, "compared", finding.compared);
  json.end();
}

void put_decision(JsonText& json, const Evaluation& evaluation) {
  constexpr const char* kDecisions[] = {"allowed", "explicit_deny", "implicit_deny", "cannot_tell"};
  json.put("decision", kDecisions[static_cast<int>(evaluation.decision)]).put("reason", evaluation.reason);
  if (evaluation.deciding) put_finding(json, "decided_by", *evaluation.deciding);
}

}  // namespace

std::string step_result(const Step& step) {
  if (!step.remark.empty()) return step.remark;
  if (step.denies.is_true()) return "Deny";
  if (step.denies.is_unknown())
    return step.allows.is_true() && step.kind != Step::Kind::rcp ? "Allow, but maybe Deny" : "maybe Deny";
  if (step.kind == Step::Kind::rcp) return "no Deny";
  return step.allows.is_true() ? "Allow" : step.allows.is_false() ? "no Allow" : "maybe Allow";
}

std::vector<Assumption> assumed(const std::vector<std::string>& not_given, std::vector<Assumption> assumptions) {
  if (!not_given.empty())
    assumptions.push_back(assumption("no-other-policies", {fmt::to_string(fmt::join(not_given, ", no "))}));
  return assumptions;
}

std::string statement_text(const Finding& finding) {
  const Policy& policy = *finding.policy;
  const Statement& statement = *finding.statement;
  if (statement.id == 0) return policy.name;
  const bool named_after_file = policy.file == policy.name || policy.file.ends_with('/' + policy.name);
  return shown(fmt::format("statement {}{}{} ({}:{})", statement.number,
                           statement.sid.empty() ? "" : ' ' + in_quotes(statement.sid),
                           named_after_file ? "" : " of " + policy.name, policy.file, statement.line));
}

std::string may_text(const MayAnswer& answer) {
  const Evaluation& decisive = answer.decisive();
  std::string text = fmt::format("{}: {}\n", verdict_word(answer.allowed), shown(decisive.reason));
  if (decisive.deciding) text += "decided by " + statement_text(*decisive.deciding) + '\n';
  for (const Evaluation& evaluation : answer.evaluations) {
    text += fmt::format("\n{}{} asks for {} on {}: {}\n", evaluation.starts_task ? "to start the task, " : "",
                        shown(evaluation.principal), shown(evaluation.action), shown(evaluation.resource),
                        verdict_word(evaluation.allowed));
    for (const Step& step : evaluation.steps) text += step_text(step);
  }
  return text + titled_list("could change the answer", doubt_texts(answer.allowed)) +
         titled_list("assumed", all_assumptions(answer, &Assumption::line));
}

std::string may_json(const MayAnswer& answer) {
  JsonText json;
  put_decision(json.object(), answer.decisive());
  put_doubts(json, answer.allowed);
  put_texts(json, "assumed", all_assumptions(answer, &Assumption::text));
  std::vector<Assumption> distinct;
  for (const Evaluation& evaluation : answer.evaluations)
    for (const Assumption& each : assumed(evaluation.not_given, evaluation.assumptions)) assume_once(distinct, each);
  json.put("assumptions", assumptions_json(distinct));
  json.break_line().array("requests");
  for (const Evaluation& evaluation : answer.evaluations) {
    json.object()
        .put("principal", evaluation.principal)
        .put("action", evaluation.action)
        .put("resource", evaluation.resource);
    if (!evaluation.key_of.empty()) json.put("key_of", evaluation.key_of);
    if (evaluation.starts_task) json.put("starts_task", true);
    put_decision(json, evaluation);
    json.array("steps");
    for (const Step& step : evaluation.steps) {
      json.break_line().object().put("policies", step.title).put("result", step_result(step)).array("statements");
      for (const Finding& finding : step.findings) put_finding(json, {}, finding);
      json.end().end();
    }
    json.end().end();
  }
  json.end().end();
  return std::move(json).take() + '\n';
}

std::string who_text(const WhoAnswer& answer) {
  std::vector<std::string> allowed;
  std::vector<std::string> doubtful;
  for (const WhoAnswer::Entry& entry : answer.entries) {
    std::string line = entry.logical_id.empty()
                           ? entry.principal
                           : fmt::format("{} ({})", without_cdk_hash(entry.logical_id), entry.principal);
    if (!entry.roles.empty()) line += fmt::format(", by assuming {}", fmt::join(entry.roles, ", then "));
    if (entry.allowed.is_unknown())
      doubtful.push_back(fmt::format("{}: {}", line, fmt::join(doubt_texts(entry.allowed), "; ")));
    else
      allowed.push_back(entry.deciding && entry.roles.empty() ? line + ": " + statement_text(*entry.deciding) : line);
  }
  std::vector<std::string> assumptions;
  for (const Assumption& each : assumed(answer.not_given, answer.assumptions)) assumptions.push_back(each.line());
  return fmt::format("{} may, and for {} it cannot be told\n", allowed.size(), doubtful.size()) +
         titled_list("allowed", allowed) + titled_list("cannot tell", doubtful) +
         titled_list("the list may be incomplete", answer.gaps) + titled_list("assumed", assumptions);
}

std::string who_json(const WhoAnswer& answer) {
  JsonText json;
  json.object().array("principals");
  for (const WhoAnswer::Entry& entry : answer.entries) {
    json.break_line().object().put("principal", entry.principal);
    json.put("decision", entry.allowed.is_true() ? "allowed" : "cannot_tell");
    if (!entry.logical_id.empty()) json.put("logical_id", entry.logical_id);
    put_texts(json, "via", entry.roles);
    if (entry.deciding) put_finding(json, "decided_by", *entry.deciding);
    put_doubts(json, entry.allowed);
    json.end();
  }
  json.end();
  put_texts(json, "gaps", answer.gaps);
  const auto all = assumed(answer.not_given, answer.assumptions);
  put_texts(json, "assumed", assumption_texts(all));
  json.put("assumptions", assumptions_json(all));
  json.end();
  return std::move(json).take() + '\n';
}

}  // namespace netsplit::aws

#include <fmt/format.h>

#include <algorithm>

#include "core/checkers/linearizability.h"
#include "core/cli/check.h"
#include "core/cli/output.h"
#include "core/text/json_text.h"
#include "core/text/plain_text.h"

namespace netsplit::cli {
namespace {

using checkers::Answer;
using checkers::Call;
using checkers::History;
using checkers::Linearizability;

constexpr std::uint64_t kStepsBetweenLooks = 100'000;
constexpr std::string_view kLinearizable = "linearizable";
constexpr std::string_view kStrictSerializable = "strict-serializable";
constexpr std::string_view kSerializable = "serializable";

struct Checked {
  const CheckTask& task;
  const History& history;
  const checkers::ModelEntry* model = nullptr;
  std::string_view level;  ///< as the people call it who write such histories
  Linearizability result;
  bool times_meet = false;  ///< it depends on the order of what ended at the very time at which something else began
  double answer_ms = 0;     ///< until it was known
  double witness_ms = 0;    ///< and until it was known why
  bool shortest = true;     ///< no shorter reason would be found
};

std::string verdict(const Checked& c) {
  switch (c.result.answer) {
    case Answer::holds: return std::string(c.level);
    case Answer::broken: return c.level == kLinearizable ? "NOT LINEARIZABLE" : fmt::format("NOT {}", c.level);
    case Answer::unknown:
      if (c.times_meet)
        return "unknown: operations end at the very time at which others begin; finer times would tell which came "
               "first";
      return c.result.undecided > 0 ? "unknown: the budget did not suffice"
                                    : "unknown: the history does not say when transactions began and ended";
  }
  return {};
}

std::string witness_text(const Checked& c) {
  const checkers::Witness& w = *c.result.witness;
  std::string text = fmt::format("no order explains: {} ({})\n", one_line(tell(w.stuck, c.history.atoms), 160),
                                 who(w.stuck, c.history));
  text += fmt::format("before it, an order of {} operations existed; after it, {} was: {}\n", w.order.size(),
                      w.stuck.object == checkers::kNothing ? "the object" : c.history.atoms.text(w.stuck.object),
                      one_line(w.state, 160));
  text +=
      fmt::format("{}operations that cannot be ordered, whatever the others did:\n", c.shortest ? "the fewest " : "");
  for (const Call& call : w.calls) text += line_of(call, c.history);
  return text;
}

void print_text(const Checked& c) {
  say("{}: {}, {} operations of {} processes on {} objects, model {}\n", one_line(c.task.request.file, 80),
      c.task.read.format, c.history.calls.size(), c.history.processes.size(), c.result.objects, c.model->name);
  say_lines(verdict(c) + "\n" + c.task.about_failed_cas());
  if (c.result.witness) say_lines(witness_text(c));
  say("{} configurations explored in {:.1f} ms", c.result.explored, c.answer_ms);
  say("{}\n", c.result.witness ? fmt::format(", and the reason found in {:.1f} ms", c.witness_ms) : "");
}

void print_json(const Checked& c) {
  JsonText json;
  c.task.begin_answer(json)
      .put("format", c.task.read.format)
      .put("model", c.model->name)
      .put("operations", c.history.calls.size());
  if (c.level != kLinearizable) json.put("level", c.level);
  json.put("objects", c.result.objects)
      .put("verdict", c.result.answer == Answer::holds    ? c.level
                      : c.result.answer == Answer::broken ? "violated"
                                                          : "unknown");
  c.task.put_failed_cas(json);
  json.put("explored", c.result.explored).put("milliseconds", c.answer_ms);
  if (const auto& w = c.result.witness) {
    put_call(json, "stuck", w->stuck, c.history);
    json.put("state", w->state).array("witness");
    for (const Call& call : w->calls) put_call(json, {}, call, c.history);
    json.end().array("order");
    for (const Call& call : w->order) put_call(json, {}, call, c.history);
    json.end();
  }
  json.end();
  print(std::move(json).take() + '\n');
}

/// While somebody reads the first one.
void tell_of_shorter_reason(const Checked& c, checkers::LinearizabilityCheck& check) {
  if (c.task.request.one_of_several) return say("(--shortest looks for fewer operations)\n");
  while (!check.advance(kStepsBetweenLooks)) {}
  const std::vector<Call>& calls = check.result().witness->calls;
  if (calls.size() == c.result.witness->calls.size()) return;
  say("a shorter reason, of {} operations:\n", calls.size());
  for (const Call& call : calls) say_lines(line_of(call, c.history));
}

int check_linearizable(const CheckTask& task, const History& history, const checkers::ModelEntry& model,
                       std::string_view level = kLinearizable, bool timed = true) {
  const CheckRequest& request = task.request;
  Checked c{task, history, &model, level, {}, 0, 0};
  const Stopwatch watch;
  checkers::LinearizabilityCheck check(c.history, model, {.steps = request.steps});
  while (check.searching()) check.advance(kStepsBetweenLooks);
  c.answer_ms = watch.ms();
  do c.shortest = check.advance(kStepsBetweenLooks);
  while (!c.shortest && (request.shortest || !check.result().witness));
  c.witness_ms = watch.ms() - c.answer_ms;
  c.result = check.result();
  if (c.result.answer == Answer::broken && !task.read.by_time_alone.empty()) {
    checkers::LinearizabilityCheck loose(history.atoms, task.read.by_time_alone, model, {.steps = request.steps});
    while (loose.searching()) loose.advance(kStepsBetweenLooks);
    c.times_meet = loose.result().answer != Answer::broken;
    if (c.times_meet)
      c.result = {.answer = Answer::unknown, .explored = c.result.explored, .objects = c.result.objects};
  }
  // Without times a history can break their order, but not keep it.
  if (!timed && level == kStrictSerializable && c.result.answer == Answer::holds) c.result.answer = Answer::unknown;
  request.json ? print_json(c) : print_text(c);
  if (!request.json && c.result.witness && !c.shortest) tell_of_shorter_reason(c, check);
  return status_of(c.result.answer);
}

/// Transactions that are one object to the checker: a linearization of them is a serial order that keeps to the real time.
/// Without regard to time, all of them were under way at once.
int check_serializable(const CheckTask& task, History& history, const checkers::ModelEntry& model) {
  const std::string& asked = task.request.level;
  checkers::Moment last_invoked = 0;
  checkers::Moment first_answered = checkers::kNever;
  for (const Call& call : history.calls) {
    last_invoked = std::max(last_invoked, call.invoked);
    first_answered = std::min(first_answered, call.answered);
  }
  const bool timed = first_answered < last_invoked;
  const bool strict = asked.empty() ? timed : asked == kStrictSerializable || asked == kLinearizable;
  if (!strict && !asked.empty() && asked != kSerializable)
    return wrong_level(task, "transactions whose order has to be searched for",
                       {std::string(kStrictSerializable), std::string(kSerializable)});
  if (strict) return check_linearizable(task, history, model, kStrictSerializable, timed);
  for (Call& call : history.calls)
    if (call.known()) call.answered += last_invoked;
  return check_linearizable(task, history, model, kSerializable);
}

/// Null, and said, when there is no model for these operations.
const checkers::ModelEntry* model_for(const CheckTask& task, const History& history) {
  const std::string& file = task.request.file;
  const std::string& name = task.request.model.empty() ? task.read.model : task.request.model;
  const checkers::ModelEntry* model = name.empty() ? checkers::guess_model(history) : checkers::find_model(name);
  if (!model) {
    bad_input(file, {"", name.empty() ? "found operations that no model knows together, expected those of one"
                                      : "found the model " + in_quotes(name) + ", expected one that there is"});
    return nullptr;
  }
  const auto strange = std::find_if(history.calls.begin(), history.calls.end(),
                                    [&](const Call& call) { return !model->knows(call.verb); });
  if (strange == history.calls.end()) return model;
  bad_input(file, {fmt::format("line {}", strange->origin),
                   fmt::format("found the operation \"{}\", which the model {} does not know", name_of(strange->verb),
                               model->name)});
  return nullptr;
}

}  // namespace

std::string who(const Call& call, const History& history) {
  return fmt::format("line {}, process {}", call.origin, one_line(history.processes[call.process], 40));
}

std::string line_of(const Call& call, const History& history) {
  return fmt::format("    {:28}  {}\n", who(call, history), one_line(tell(call, history.atoms), 160));
}

void put_call(JsonText& json, std::string_view name, const Call& call, const History& history) {
  json.object(name)
      .put("line", call.origin)
      .put("process", history.processes[call.process])
      .put("operation", tell(call, history.atoms))
      .end();
}

int status_of(Answer answer) {
  return answer == Answer::holds ? kClaimsHold : answer == Answer::broken ? kClaimViolated : kUndecided;
}

int check_operations(const CheckTask& task, History& history) {
  const checkers::ModelEntry* model = model_for(task, history);
  if (!model) return kBadInput;
  if (model->knows(checkers::Verb::transact) || model->knows(checkers::Verb::transfer))
    return check_serializable(task, history, *model);
  const std::string& asked = task.request.level;
  const auto level = checkers::find_level(asked.empty() ? kLinearizable : asked);
  if (!level && asked != kStrongest) return wrong_level(task, "operations on single objects", operation_levels());
  if (!level) return check_strongest(task, history, *model);
  return *level == checkers::Level::linearizable ? check_linearizable(task, history, *model)
                                                 : check_weaker(task, history, *model, *level);
}

}  // namespace netsplit::cli

#include "core/cli/check/check.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>

#include "core/cli/output.h"
#include "core/protocols/assumptions.h"
#include "core/text/plain_text.h"

namespace netsplit::cli {
std::vector<std::string> check_levels() {
  std::vector<std::string> names = operation_levels();
  for (std::string& name : transaction_levels())
    if (name != kStrongest) names.push_back(std::move(name));
  return names;
}

int wrong_level(const CheckTask& task, std::string_view kind, const std::vector<std::string>& levels) {
  return bad_input(task.request.file,
                   {"--level", fmt::format("found {} for a history of {}, expected one of {}",
                                           in_quotes(task.request.level), kind, fmt::join(levels, ", "))});
}

std::string count_with_noun(std::uint64_t count, std::string_view one, std::string_view many) {
  if (count == 1) return fmt::format("1 {}", one);
  return many.empty() ? fmt::format("{} {}s", count, one) : fmt::format("{} {}", count, many);
}

std::string operation_counts(const PreparedHistory& history) {
  const std::size_t failed = history.read.failed_calls.size();
  return fmt::format("{}{} of {}", count_with_noun(history.operations, "operation"),
                     failed == 0 ? "" : fmt::format(" (and {} that failed)", failed),
                     count_with_noun(history.processes, "process", "processes"));
}

std::string CheckTask::assumptions() const {
  std::string text;
  for (const HistoryAssumption& assumed : read.assumed)
    text += fmt::format("assumed: {} [{}]\n", one_line(assumed.with_option(), 600), assumed.topic);
  if (history.failed_cas == 0) return text;
  const bool one = history.failed_cas == 1;
  const std::string failed = count_with_noun(history.failed_cas, "failed compare-and-set");
  if (request.failed_cas_differed)
    return text + fmt::format("({} {} taken for proof that the value differed)\n", failed, one ? "is" : "are");
  return text + fmt::format("({} {} nothing here; --failed-cas differed takes {} for proof that the value differed)\n",
                            failed, one ? "proves" : "prove", one ? "it" : "them");
}

JsonText& CheckTask::begin_answer(JsonText& json) const {
  json.object();
  if (request.one_of_several) json.put("file", request.file);
  return json;
}

void CheckTask::put_assumptions(JsonText& json) const {
  json.array("assumptions");
  for (const HistoryAssumption& assumed : read.assumed)
    json.object().put("topic", assumed.topic).put("text", assumed.with_option()).end();
  json.end();
  if (history.failed_cas == 0) return;
  json.put("failed_cas", history.failed_cas)
      .put("failed_cas_proves", request.failed_cas_differed ? "differed" : "nothing");
}

namespace {

HistoryOptions history_options(const CheckRequest& request) {
  using Order = HistoryOptions::Order;
  const auto level = checkers::find_level(request.level);
  return {.model = request.model,
          .initial = request.initial,
          .order = request.order.empty()     ? Order::not_said
                   : request.order == "time" ? Order::time
                                             : Order::lines,
          .failed_cas_differed = request.failed_cas_differed,
          .negative_balances = request.negative_balances,
          .weak_levels = request.level == kStrongest || (level && level != checkers::Level::linearizable)};
}

/// The ids of a history's assumptions are their topics. Each reader has its own sentences.
constexpr AssumptionKind kHistoryTopics[] = {{"initial", "{}"},  {"model", "{}"},    {"order", "{}"},
                                             {"columns", "{}"},  {"outcomes", "{}"}, {"values", "{}"},
                                             {"processes", "{}"}};

std::optional<InputError> apply_denials(const std::vector<std::string>& typed, ReadHistory& read) {
  std::vector<Assumption> assumed;
  assumed.reserve(read.assumed.size());
  for (const HistoryAssumption& each : read.assumed)
    assumed.push_back(make_assumption(kHistoryTopics, each.topic, {each.text}));
  const auto denial = denial_of(typed, kHistoryTopics, assumed);
  if (const auto* error = std::get_if<InputError>(&denial)) {
    for (const HistoryAssumption& each : read.assumed)
      for (const std::string& given : typed)
        if (!each.option.empty() && given.substr(0, given.find('=')) == each.topic)
          return InputError{error->path, error->message + "; " + each.option};
    return *error;
  }
  if (read.not_understood.empty()) read.not_understood = std::get<std::string>(denial);
  return std::nullopt;
}

int check_one(const CheckRequest& request) {
  auto opened = open_history(request.file);
  if (const auto* error = std::get_if<InputError>(&opened)) return bad_input(request.file, *error);
  auto& source = std::get<HistorySource>(opened);
  CheckRequest found = request;
  found.file = source.name;
  auto prepared = prepare_history(std::move(source.read), history_options(request));
  if (const auto* error = std::get_if<InputError>(&prepared)) return bad_input(found.file, *error);
  auto& history = std::get<PreparedHistory>(prepared);
  if (const auto error = apply_denials(request.assumptions, history.read)) return bad_input(found.file, *error);
  if (const auto* transactions = std::get_if<checkers::TransactionHistory>(&history.read.history))
    return check_transactions({found, history}, *transactions);
  if (const auto* sends = std::get_if<checkers::streams::StreamHistory>(&history.read.history))
    return check_streams({found, history}, *sends);
  return check_operations(found, history);
}

}  // namespace

int check(CheckRequest request, const std::vector<std::string>& files) {
  request.one_of_several = files.size() > 1;
  // A program that asks about one history reads nothing before the end.
  request.shortest = request.shortest || (!request.one_of_several && (request.json || !to_terminal()));
  std::map<int, std::size_t> ended;
  for (const std::string& file : files) {
    request.file = file;
    ++ended[check_one(request)];
    if (request.one_of_several && !request.json) say("\n");
  }
  if (request.one_of_several && !request.json)
    say("{} histories: {} held, {} violated, {} unknown, {} refused\n", files.size(), ended[kClaimsHold],
        ended[kClaimViolated], ended[kUndecided], ended[kBadInput]);
  for (const int status : {kBadInput, kClaimViolated, kUndecided})
    if (ended[status] > 0) return status;
  return kClaimsHold;
}

}  // namespace netsplit::cli

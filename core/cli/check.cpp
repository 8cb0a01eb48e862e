#include "core/cli/check.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>

#include "core/cli/output.h"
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

std::string CheckTask::about_failed_cas() const {
  if (failed_cas == 0) return {};
  if (request.failed_cas_differed)
    return fmt::format("({} failed compare-and-sets are taken for proof that the value differed)\n", failed_cas);
  return fmt::format(
      "({} failed compare-and-sets prove nothing here; --failed-cas differed takes them for proof that the "
      "value differed)\n",
      failed_cas);
}

JsonText& CheckTask::begin_answer(JsonText& json) const {
  json.object();
  if (request.one_of_several) json.put("file", request.file);
  return json;
}

void CheckTask::put_failed_cas(JsonText& json) const {
  if (failed_cas == 0) return;
  json.put("failed_cas", failed_cas).put("failed_cas_proves", request.failed_cas_differed ? "differed" : "nothing");
}

namespace {

int check_one(const CheckRequest& request) {
  auto opened = open_history(request.file);
  if (const auto* error = std::get_if<InputError>(&opened)) return bad_input(request.file, *error);
  auto& source = std::get<HistorySource>(opened);
  CheckRequest found = request;
  found.file = source.name;
  CheckTask task{found, std::move(source.read)};
  task.failed_cas = task.read.failed_swaps.size();
  if (request.failed_cas_differed) believe_failed_swaps(task.read);
  if (const auto* transactions = std::get_if<checkers::TransactionHistory>(&task.read.history))
    return check_transactions(task, *transactions);
  if (const auto* sends = std::get_if<checkers::streams::StreamHistory>(&task.read.history))
    return check_streams(task, *sends);
  return check_operations(task, std::get<checkers::History>(task.read.history));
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

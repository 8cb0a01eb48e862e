#include "tests/checkers/consistency/staleness_claims.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "core/checkers/audits/audit.h"

namespace netsplit::checkers {
namespace {

/// The reads of one thing from a moment on.
struct Quiet {
  const Call* first = nullptr;
  const Call* different = nullptr;
};

}  // namespace

Explained check_staleness(const History& history, const Staleness& staleness, StalenessLimit limit) {
  Explained result;
  result.explored = staleness.reads;
  const auto beyond = [&](const StaleRead& stale, std::string how_far) {
    result.answer = Answer::broken;
    result.why.push_back(fmt::format("{} read what was {} behind: {}", name_of_process(history, stale.read.process),
                                     how_far, tell(stale.read, history.atoms)));
    result.why.push_back(
        fmt::format("before it was asked, that had been followed by: {}", tell(stale.overwritten_by, history.atoms)));
    result.calls.push_back(stale.read);
    result.calls.push_back(stale.overwritten_by);
  };
  if (limit.versions && staleness.most_versions > *limit.versions)
    beyond(*staleness.most_behind,
           fmt::format("{} version{}", staleness.most_versions, staleness.most_versions == 1 ? "" : "s"));
  if (limit.age && staleness.longest > *limit.age) beyond(*staleness.oldest, in_seconds(staleness.longest));
  put_in_order(result.calls);
  if (result.answer == Answer::broken) return result;
  if (staleness.skipped == 0) {
    result.answer = Answer::holds;
  } else {
    result.why.push_back(fmt::format("of {} reads it is not known who wrote what they saw", staleness.skipped));
  }
  return result;
}

Explained check_convergence(const History& history, Moment from) {
  // A log is read at a position, too.
  std::map<std::pair<Atom, Atom>, Quiet> read;
  std::map<Atom, const Call*> changes;
  Explained result;
  for (const Call& call : history.calls) {
    const bool looks = call.verb == Verb::read;
    if (!looks && !only_looks(call) && call.answered >= from) changes.emplace(call.object, &call);
    if (!looks || !call.known() || call.invoked < from) continue;
    ++result.explored;
    Quiet& quiet = read[{call.object, call.value}];
    if (!quiet.first)
      quiet.first = &call;
    else if (!quiet.different && quiet.first->result != call.result)
      quiet.different = &call;
  }
  if (read.empty()) {
    result.why.push_back("nothing was read after that moment");
    return result;
  }
  result.answer = Answer::holds;
  const auto said = [&](const Call& call) {
    return fmt::format("{} was answered {}", name_of_process(history, call.process), tell(call, history.atoms));
  };
  for (const auto& [what, quiet] : read) {
    if (!quiet.different || result.answer == Answer::broken) continue;
    const auto change = changes.find(what.first);
    const bool certain = change == changes.end();
    result.answer = certain ? Answer::broken : Answer::unknown;
    result.why = {said(*quiet.first), said(*quiet.different)};
    result.calls = {*quiet.first, *quiet.different};
    result.why.push_back(
        certain ? std::string("nothing that changes it was under way any more")
                : fmt::format("meanwhile this may have happened: {}", tell(*change->second, history.atoms)));
  }
  return result;
}

}  // namespace netsplit::checkers

#include <atomic>

#include "core/cli/output.h"
#include "core/cli/program.h"
#include "core/cli/progress.h"
#include "core/cli/stop.h"
#include "core/cli/sweep_session.h"
#include "core/search/cure/cure_words.h"
#include "core/search/sweep/sweep.h"

namespace netsplit::cli {

int cure(const CureRequest& request) {
  auto opened = open_source(request.what, request.load);
  if (const auto* error = std::get_if<InputError>(&opened)) return bad_input(request.what, *error);
  const Source& source = std::get<Source>(opened);
  if (source.link && !source.link->commands.empty())
    return bad_input(request.what,
                     {"", "found a run with commands by hand, expected one whose faults are in its scenario"});
  warn_of_other_rules(source);
  const unsigned jobs = jobs_or_cores(request.jobs);
  const std::atomic<bool>& stop = stop_when_asked();
  search::CureSearch search(source.scenario, request.seeds);
  {
    Progress progress;
    while (search.round() && !stop) {
      const search::SweepHeader round = *search.round();
      const auto take = [&](const search::TrialResult& result) {
        search.take(result);
        progress.show(search.permille(), 1000, "trying cures");
      };
      search::run_sweep(round, 0, jobs, take, [&] { return stop.load(); });
    }
  }
  if (request.json)
    print(search::cures_json(search));
  else
    say_lines(search::cures_text(search, request.what));
  if (stop) return kStopped;
  return search.nothing_to_cure() || !search.best().empty() ? kClaimsHold : kClaimViolated;
}

}  // namespace netsplit::cli

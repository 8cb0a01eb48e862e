#include "web/model/run/key_moments.h"

#include <algorithm>

#include "web/base/words.h"

namespace netsplit {

std::vector<KeyMoment> key_moments(const Timeline& timeline, const Scenario& scenario, const RunIndex& index,
                                   const RunVerdict& verdict) {
  using MomentKind = KeyMoment::Kind;
  std::vector<KeyMoment> moments;
  const auto marks = index.marks();
  const auto violation =
      std::find_if(marks.begin(), marks.end(), [](const RunIndex::Mark& m) { return m.kind == RecordKind::violated; });
  // A claim about the clients' history breaks without a record of its own.
  if (const Record* witness = verdict.claim.empty() ? nullptr : timeline.recorder().find(verdict.witness))
    moments.push_back({MomentKind::broken_claim, witness->time});
  else if (violation != marks.end())
    moments.push_back({MomentKind::broken_claim, violation->at});
  for (const PlacedCommand& placed : timeline.commands())
    moments.push_back({MomentKind::by_hand, placed.at, &placed.command});
  for (const ScriptedCommand& step : scenario.spec.script)
    if (step.at <= timeline.furthest()) moments.push_back({MomentKind::scripted, step.at, &step.command});
  for (const RunIndex::Election& election : index.elections())
    moments.push_back({MomentKind::election, election.at, nullptr, election.winner});
  for (const ScriptedCommand& step : scenario.spec.script)
    if (step.at > timeline.furthest()) moments.push_back({MomentKind::planned, step.at, &step.command});
  return moments;
}

std::string tell(const Timeline& timeline, const KeyMoment& moment) {
  if (moment.command) return tell(timeline, *moment.command, moment.at);
  if (moment.kind == KeyMoment::Kind::broken_claim) return tr("a claim breaks");
  return trf("{} is elected", node_name(timeline.world(), moment.elected));
}

}  // namespace netsplit

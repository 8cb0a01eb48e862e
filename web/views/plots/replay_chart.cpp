#include "web/views/plots/replay_chart.h"

#include "web/base/words.h"

namespace netsplit {
namespace {

using CurveOf = search::Curve::What;

ChartData chart_of_curve(const search::Curve& curve, Tone tone) {
  ChartData chart;
  double scale = 1;
  switch (curve.what) {
    case CurveOf::failed_share:
      chart.title = tr("Failed requests");
      chart.unit.name = "%";
      scale = 100;
      break;
    case CurveOf::latency:
      chart.title = tr("Mean latency");
      chart.unit.kind = ChartUnit::Kind::duration_ns;
      scale = 1e9;
      break;
    case CurveOf::backlog: chart.title = tr("Messages that wait"); break;
    case CurveOf::alarm:
      chart.title = tr("Alarm");
      chart.unit.kind = ChartUnit::Kind::flag;
      break;
  }
  Line& line = chart.lines.emplace_back(Line{.name = tr("this run"), .tone = tone});
  for (const double value : curve.values) {
    chart.x.push_back(static_cast<double>(curve.step.count()) * static_cast<double>(line.y.size()));
    line.y.push_back(scale * value);
  }
  chart.measure();
  return chart;
}

}  // namespace

std::string ReplayChart::description() const {
  return trf("{}: at most {} in this run, and {} in the replay {}.", run.title, format_value(run.highest, run.unit),
             format_value(replay.highest, replay.unit), change);
}

std::optional<ReplayChart> replay_chart(const search::EpisodeFindings& found) {
  const auto beside = [&](const search::ReplayResult& replay, const char* change) {
    return ReplayChart{chart_of_curve(found.curve, Tone::bad), chart_of_curve(replay.curve, Tone::good), change};
  };
  if (found.reaction_leads()) return beside(found.reactions.front().with, tr("with the fix"));
  if (found.fix) return beside(found.fixed, tr("with the fix"));
  if (!found.settings.empty()) return beside(found.settings.front().with, tr("with the fix"));
  if (found.has_proved_trigger()) return beside(*found.triggers.front().without, tr("without the trigger"));
  return std::nullopt;
}

}  // namespace netsplit

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>

#include "core/cli/mesh/access_log.h"
#include "core/cli/monitoring.h"
#include "core/cli/output.h"
#include "core/cli/program.h"
#include "core/cli/progress.h"
#include "core/formats/export_contents.h"
#include "core/formats/traces/jaeger_export.h"
#include "core/search/why/postmortem.h"
#include "core/text/plain_text.h"

namespace netsplit::cli {
namespace {

constexpr std::uint64_t kEventsAtOnce = 20'000;

void play(Timeline& timeline, Time until) {
  Progress progress;
  while (!timeline.seek(until, kEventsAtOnce)) progress.show(timeline.world().now(), until);
}

int write_postmortem(const ExportRequest& request, const Source& source) {
  if (request.from) return bad_input("--since", {"", "a post-mortem always covers the whole run"});
  if (!request.page.empty() && !search::is_page_address(request.page))
    return bad_input("--page", {"", fmt::format("found {}, expected an address such as https://example.org/netsplit/",
                                                in_quotes(request.page))});
  const Scenario& scenario = source.scenario;
  const Time until = request.to.value_or(std::max(scenario.until, source.link ? source.link->reached : Time{}));
  search::Inquiry inquiry(scenario, source.link ? source.link->commands : std::vector<PlacedCommand>{}, until);
  Progress progress;
  while (!inquiry.advance(kEventsAtOnce)) progress.show(inquiry.evidence().world().now(), until);
  progress.clear();
  print(search::postmortem(inquiry, request.page));
  return kClaimsHold;
}

int write_jaeger(const ExportRequest& request, const Source& source, const Timeline& timeline, Stretch stretch) {
  const traces::JaegerExport exported = traces::jaeger_export(source.scenario, timeline, stretch);
  if (!exported.refusal.empty()) return bad_input(request.what, {"--format " + request.format, exported.refusal});
  if (!exported.missing.empty()) complain(fmt::format("--format {}: {}\n", request.format, exported.missing));
  traces::write_jaeger_json(exported.set, print);
  return kClaimsHold;
}

}  // namespace

int export_run(const ExportRequest& request) {
  auto opened = open_source(request.what, request.load);
  if (const auto* error = std::get_if<InputError>(&opened)) return bad_input(request.what, *error);
  const Source& source = std::get<Source>(opened);
  warn_of_other_rules(source);
  if (request.format == kPostmortem) return write_postmortem(request, source);
  if (!request.page.empty()) return bad_input("--page", {"", "needs --format postmortem"});
  if (request.format == kOpenMetrics) return export_metrics(request, source);
  const Time until = request.to.value_or(source.scenario.until);
  Timeline timeline(source.scenario.spec, {source.scenario.limits(source.scenario.until)});
  if (source.link) timeline.plan(source.link->commands);
  const Stretch stretch{request.from.value_or(Time{}), until};
  if (request.format == kAccessLog) return write_access_log(request.what.name, timeline, stretch);
  play(timeline, until);
  if (const auto why = timeline.stopped_because()) complain(fmt::format("{}\n", *why));
  if (request.format == traces::kJaegerFormat) return write_jaeger(request, source, timeline, stretch);
  const FormatEntry& format = *find_export_format(request.format);
  if (const std::string why = why_not_to_export(format, timeline, stretch); !why.empty())
    return bad_input(request.what, {"--format " + request.format, why});
  if (const std::string missing = missing_from_export(format, timeline, stretch); !missing.empty())
    complain(fmt::format("--format {}: {}\n", request.format, missing));
  format.write_to(timeline, {source.scenario.seed, &source.scenario.spec}, stretch, print);
  return kClaimsHold;
}

}  // namespace netsplit::cli

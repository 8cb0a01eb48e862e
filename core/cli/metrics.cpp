#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/cli/import.h"
#include "core/cli/monitoring.h"
#include "core/cli/output.h"
#include "core/cli/progress.h"
#include "core/formats/openmetrics.h"
#include "core/promql/format.h"
#include "core/scenario/run.h"
#include "core/search/alerts/rule_survey.h"
#include "core/text/json_text.h"

namespace netsplit::cli {
namespace {

using promql::QueryResult;

/// The node of this name, or the first that stores metrics.
Expected<NodeId> chosen_store(const World& world, const std::string& name) {
  const std::vector<NodeId> stores = metrics_stores(world);
  if (stores.empty()) return InputError{"/nodes", "found no node that stores metrics"};
  for (const NodeId store : stores)
    if (name.empty() || world.host(store).name == name) return store;
  return InputError{"--node", fmt::format("found {}, expected a node that stores metrics, such as {}", in_quotes(name),
                                          world.host(stores.front()).name)};
}

/// `truth` is sampled on the way; may be null.
void play_with_metrics(ScenarioRun& run, TrueMetrics* truth) {
  Progress progress;
  while (truth && truth->next_sample() <= run.until()) {
    while (!run.advance_to(truth->next_sample(), kEventsBetweenLooks)) {}
    if (run.stopped_because()) return;
    if (World& world = run.world_between_events(); !world.taken_over()) world.advance_to(truth->next_sample());
    truth->sample(run.world());
    progress.show(run.world().now(), run.until());
  }
  while (!run.advance(kEventsBetweenLooks)) progress.show(run.world().now(), run.until());
}

/// The metrics that a query needs of the truth; empty, for all, if a selector does not name its own.
std::vector<std::string> metrics_wanted_by(const promql::Query& query) {
  for (const promql::Expr* selector : query.selectors())
    if (std::none_of(selector->matchers.begin(), selector->matchers.end(), [](const promql::Matcher& m) {
          return m.name == promql::kNameLabel && m.op == promql::MatchOp::equal;
        }))
      return {};
  return query.metric_names();
}

double api_seconds(promql::Millis time) { return static_cast<double>(time) / 1000; }

std::string sample_text(const promql::SampleValue& value) {
  return value.is_histogram() ? promql::to_string(*value.histogram) : promql::format_fixed(value.number);
}

void put_api_point(JsonText& json, std::string_view name, const promql::Point& point) {
  json.array(name).put({}, api_seconds(point.time));
  if (point.value.is_histogram()) {
    const promql::Histogram& histogram = *point.value.histogram;
    json.object().put("count", promql::format_fixed(histogram.count));
    json.put("sum", promql::format_fixed(histogram.sum)).array("buckets");
    for (const promql::BucketRange& bucket : promql::bucket_ranges(histogram)) {
      // The API's code for the bounds that belong to a bucket: 0 the upper, 1 the lower, 3 both.
      const int bounds = histogram.has_custom_buckets() || bucket.lower > 0 ? 0 : bucket.upper < 0 ? 1 : 3;
      json.array().put({}, bounds).put({}, promql::format_fixed(bucket.lower));
      json.put({}, promql::format_fixed(bucket.upper)).put({}, promql::format_fixed(bucket.count)).end();
    }
    json.end().end();
  } else {
    json.put({}, promql::format_fixed(point.value.number));
  }
  json.end();
}

void put_api_series(JsonText& json, const promql::Series& series, bool matrix) {
  json.break_line().object().object("metric");
  for (const promql::LabelPair& pair : series.labels) json.put(pair.name, pair.value);
  json.end();
  for (const bool histograms : {false, true}) {
    const auto fits = [&](const promql::Point& point) { return point.value.is_histogram() == histograms; };
    if (std::none_of(series.points.begin(), series.points.end(), fits)) continue;
    if (matrix) json.array(histograms ? "histograms" : "values");
    for (const promql::Point& point : series.points)
      if (fits(point)) put_api_point(json, matrix ? "" : histograms ? "histogram" : "value", point);
    if (matrix) json.end();
  }
  json.end();
}

std::string api_answer(const QueryResult& result, promql::Millis at, const std::vector<std::string>& warnings) {
  constexpr std::string_view kTypes[] = {"scalar", "vector", "matrix", "string"};
  JsonText json;
  json.object().put("status", std::string_view("success")).object("data");
  json.put("resultType", kTypes[static_cast<std::size_t>(result.type)]);
  if (result.type == promql::ValueType::string) {
    json.array("result").put({}, api_seconds(at)).put({}, result.text).end();
  } else if (result.type == promql::ValueType::scalar) {
    put_api_point(json, "result", result.series.front().points.front());
  } else {
    json.array("result");
    for (const promql::Series& series : result.series)
      put_api_series(json, series, result.type == promql::ValueType::matrix);
    json.end();
  }
  json.end();
  if (!warnings.empty()) {
    json.array("warnings");
    for (const std::string& warning : warnings) json.put({}, warning);
    json.end();
  }
  return std::move(json.end()).take() + '\n';
}

void print_query_answer(const QueryResult& result) {
  if (result.type == promql::ValueType::string) return say("{}\n", result.text);
  if (result.series.empty()) say("no data\n");
  for (const promql::Series& series : result.series) {
    if (result.type == promql::ValueType::scalar) {
      say("{}\n", sample_text(series.points.front().value));
    } else if (result.type == promql::ValueType::vector) {
      say("{} {}\n", promql::to_selector(series.labels), sample_text(series.points.front().value));
    } else {
      say("{}\n", promql::to_selector(series.labels));
      for (const promql::Point& point : series.points)
        say("  {} @{}\n", sample_text(point.value), promql::format_fixed(api_seconds(point.time)));
    }
  }
}

/// Writes one line, and for JSON the API's answer too.
int refuse_query(const QueryRequest& request, std::string_view type, const std::string& message, int status) {
  if (request.json) {
    JsonText json;
    json.object().put("status", std::string_view("error")).put("errorType", type).put("error", message);
    print(std::move(json.end()).take() + '\n');
  }
  bad_input("netsplit", {"query", one_line(message, 1000)});
  return status;
}

/// What the query selects and the run does not have.
std::vector<std::string> absent_inputs(const World& world, NodeId store, const promql::Query& query, bool truth) {
  const StoreView view = view_of_store(world, store);
  const std::vector<std::string> known = known_metrics(world, store);
  const promql::rules::InputCheck check(*view.storage, known, view.groups, world.now() / 1ms + view.past / 1ms);
  std::vector<std::string> lines;
  const auto missing = check.missing(query);
  if (missing) lines.push_back(missing_input_text(*missing));
  for (const std::string& metric : query.metric_names()) {
    if (truth && (metric.starts_with("ALERTS") || metric.starts_with("scrape_")))
      lines.push_back(fmt::format("--true has no metrics about alerts and scrapes, such as {}", metric));
    else if (missing && missing->metric != metric && !check.is_recorded(metric) &&
             !std::binary_search(known.begin(), known.end(), metric))
      lines.push_back("the run has no metric " + metric);
  }
  return lines;
}

int answer_query(const QueryRequest& request, const promql::Query& query, const World& world, NodeId store,
                 const TrueMetrics* truth) {
  const StoreView view = view_of_store(world, store);
  const promql::Storage& storage = truth ? truth->storage() : *view.storage;
  promql::QueryOptions options = truth ? TrueMetrics::query_options() : promql::QueryOptions{};
  options.max_samples = static_cast<std::int64_t>(request.samples);
  options.subquery_step = std::max<promql::Millis>(view.interval / 1ms, 1);
  const promql::Millis at = world.now() / 1ms;
  const auto answer = request.from ? promql::range_query(storage, query, *request.from / 1ms, at,
                                                         request.step.value_or(view.interval) / 1ms, options)
                                   : promql::instant_query(storage, query, at, options);
  if (const auto* error = std::get_if<promql::QueryError>(&answer))
    return refuse_query(request, "execution", error->line(query.text()), kBadInput);
  const QueryResult& result = std::get<QueryResult>(answer);
  std::vector<std::string> warnings = absent_inputs(world, store, query, truth != nullptr);
  const bool undecided = result.series.empty() && !warnings.empty();
  for (const promql::Annotation& annotation : result.annotations) warnings.push_back(annotation.message);
  if (request.json)
    print(api_answer(result, at, warnings));
  else
    print_query_answer(result);
  for (const std::string& warning : warnings) complain(one_line(warning, 1200) + '\n');
  return undecided ? kUndecided : kClaimsHold;
}

}  // namespace

int query_metrics(const QueryRequest& request) {
  const auto parsed = promql::parse_query(request.query);
  if (const auto* error = std::get_if<promql::QueryError>(&parsed))
    return refuse_query(request, "bad_data", error->line(request.query), kBadInput);
  if (request.step && (!request.from || *request.step < 1ms))
    return bad_input("netsplit", {"--step", request.from ? "found less than 1ms, expected more" : "needs --since"});
  const auto opened = open_source(request.what, request.load);
  if (const auto* error = std::get_if<InputError>(&opened)) return bad_input(request.what, *error);
  const auto& [scenario, link] = std::get<Source>(opened);
  warn_of_other_rules(std::get<Source>(opened));
  for (const std::string& warning : input_warnings(scenario)) complain("warning: " + warning + '\n');
  for (const InputCaveat& caveat : scenario.caveats) complain("warning: " + caveat.text + '\n');
  const Time at = request.at.value_or(link && link->reached > Time::zero() ? link->reached : scenario.until);
  if (request.from && *request.from > at)
    return bad_input("netsplit", {"--since", fmt::format("found {}, expected a moment up to --at, {}",
                                                         format_duration(*request.from), format_duration(at))});
  ScenarioRun run(scenario, link ? link->commands : std::vector<PlacedCommand>{}, at);
  const auto chosen = chosen_store(run.world(), request.node);
  if (const auto* error = std::get_if<InputError>(&chosen)) return bad_input(request.what, *error);
  const NodeId store = std::get<NodeId>(chosen);
  const promql::Query& query = std::get<promql::Query>(parsed);
  std::optional<TrueMetrics> truth;
  if (request.truth) truth.emplace(store, std::max(scenario.until, at), metrics_wanted_by(query));
  play_with_metrics(run, truth ? &*truth : nullptr);
  if (const auto why = run.stopped_because())
    return refuse_query(request, "unavailable", "the run was stopped before that moment: " + *why, kUndecided);
  const World& world = run.world();
  if (!truth && world.state(store) != HostState::up)
    return refuse_query(
        request, "unavailable",
        fmt::format("{} is {} at {}, so it answers no query; --true asks what really happened", world.host(store).name,
                    world.state(store) == HostState::paused ? "paused" : "down", health_time_text(at)),
        kUndecided);
  if (const std::string_view failure = view_of_store(world, store).failure; !truth && !failure.empty())
    return refuse_query(request, "unavailable",
                        fmt::format("{} {}, so it answers no query", world.host(store).name, failure), kUndecided);
  return answer_query(request, query, world, store, truth ? &*truth : nullptr);
}

int export_metrics(const ExportRequest& request, const Source& source) {
  ScenarioRun run(source.scenario, source.link ? source.link->commands : std::vector<PlacedCommand>{},
                  request.to.value_or(source.scenario.until));
  const auto chosen = chosen_store(run.world(), {});
  if (const auto* error = std::get_if<InputError>(&chosen)) return bad_input(request.what, *error);
  play_with_metrics(run, nullptr);
  say_if_stopped(run);
  const NodeId store = std::get<NodeId>(chosen);
  const OpenMetricsCounts counts =
      write_openmetrics(*view_of_store(run.world(), store).storage, {request.from.value_or(Time{}), kForever}, print);
  if (counts.samples == 0)
    return bad_input(request.what,
                     {"--format openmetrics", fmt::format("the export would be empty: {} has no sample of that time",
                                                          run.world().host(store).name)});
  if (counts.staleness_markers > 0)
    complain(fmt::format(
        "--format openmetrics: {} staleness markers are left out, so series that ended stay visible for 5 min\n",
        counts.staleness_markers));
  if (counts.native_histograms > 0)
    complain(
        fmt::format("--format openmetrics: {} samples of native histograms are left out\n", counts.native_histograms));
  return kClaimsHold;
}

}  // namespace netsplit::cli

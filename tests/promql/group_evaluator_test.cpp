#include "core/promql/rules/group_evaluator.h"

#include <catch2/catch_test_macros.hpp>

// What unit tests in promtool's format cannot see. The rest is in rules/alerts_test.yaml.
namespace netsplit::promql::rules::group_evaluator_test {
namespace {

constexpr Millis kMinute = 60'000;

/// A server with one group, which evaluates once a minute.
struct Server {
  explicit Server(const std::string& group)
      : evaluator(
            std::get<RuleFile>(parse_rule_file("groups: [{name: g, " + group + "}]", Secrets::kept)).groups.at(0)) {}

  /// Gives `up` one series for each value, and evaluates.
  void step(std::initializer_list<double> values, const EvaluationOptions& options = {}) {
    int number = 0;
    for (const double value : values)
      storage.append(Labels{{"__name__", "up"}, {"i", std::to_string(number++)}}, now, value);
    evaluator.evaluate(storage, now, options);
    now += kMinute;
  }
  const std::vector<Alert>& alerts() const { return evaluator.state(0).alerts; }
  const std::string& error(std::size_t rule = 0) const { return evaluator.state(rule).error; }
  std::span<const Point> points(const Labels& labels) const { return storage.points(storage.find(labels).value()); }

  GroupEvaluator evaluator;
  Storage storage;
  Millis now = 0;
};

TEST_CASE("An alert is pending, fires, resolves and is forgotten", "[promql][rules]") {
  Server server("rules: [{alert: Down, expr: up < 1, for: 1m, keep_firing_for: 1m}]");
  server.step({0});
  CHECK(server.alerts().at(0).state == Alert::State::pending);
  server.step({1});
  CHECK(server.alerts().empty());
  server.step({0});
  server.step({0.5});
  server.step({1});
  CHECK(server.alerts().at(0) == Alert{.labels = Labels{{"alertname", "Down"}, {"i", "0"}},
                                       .value = 0.5,
                                       .state = Alert::State::firing,
                                       .active_at = 2 * kMinute,
                                       .fired_at = 3 * kMinute,
                                       .absent_since = 4 * kMinute});
  server.step({0});
  CHECK_FALSE(server.alerts().at(0).absent_since);
  server.step({1});
  server.step({1});
  CHECK(server.alerts().at(0).state == Alert::State::resolved);
  CHECK(server.alerts().at(0).resolved_at == 7 * kMinute);

  Server again = server;
  again.step({0});
  CHECK(again.alerts().at(0).state == Alert::State::pending);
  CHECK(again.alerts().at(0).active_at == 8 * kMinute);

  while (server.now <= 7 * kMinute + kResolvedRetention) server.step({1});
  CHECK(server.alerts().size() == 1);
  server.step({1});
  CHECK(server.alerts().empty());
}

TEST_CASE("A copy of an evaluator goes its own way", "[promql][rules]") {
  const std::string group = "rules: [{alert: Down, expr: up == 0, for: 2m}, {record: total, expr: sum(up)}]";
  Server first(group);
  first.step({0, 1});
  Server second = first;
  Server fresh(group);
  fresh.step({0, 1});
  first.step({1, 0});
  CHECK_FALSE(first.evaluator == second.evaluator);
  CHECK(hash_of(first.evaluator) != hash_of(second.evaluator));
  CHECK(second.evaluator == fresh.evaluator);
  CHECK(hash_of(second.evaluator) == hash_of(fresh.evaluator));
  second.step({1, 0});
  CHECK(first.evaluator == second.evaluator);
  CHECK(first.storage == second.storage);
  CHECK_FALSE(Server(group).evaluator == Server("limit: 1, " + group).evaluator);
  CHECK(hash_of(Server(group).evaluator) != hash_of(Server("limit: 1, " + group).evaluator));
}

TEST_CASE("A recorded series that ends gets one staleness marker", "[promql][rules]") {
  Server server("rules: [{record: down, expr: up == 0}]");
  for (const double value : {0.0, 1.0, 1.0, 1.0}) server.step({value}, {.query_offset = kMinute});
  const auto points = server.points(Labels{{"__name__", "down"}, {"i", "0"}});
  CHECK(std::vector<Point>(points.begin(), points.end()) == std::vector<Point>{{0, 0.0}, {kMinute, SampleValue{}}});
}

TEST_CASE("A rule that fails says why, and the others go on", "[promql][rules]") {
  Server server(
      "rules: [{alert: Down, expr: up == 0, labels: {i: same}}, {record: a, expr: up == 0, labels: {i: same}}, "
      "{record: b, expr: 'up[1m]'}, {record: c, expr: 1}, {record: c, expr: 2}, {record: d, expr: up + on () up}]");
  server.step({0, 1});
  server.step({0, 0});
  CHECK(server.error(0).starts_with("two results have the same labels"));
  CHECK(server.alerts().size() == 1);
  CHECK(server.error(1).starts_with("two results have the same labels"));
  CHECK(server.points(Labels{{"__name__", "a"}, {"i", "same"}}).size() == 1);
  CHECK(server.error(2).starts_with("the result is a range vector"));
  CHECK(server.error(3).empty());
  CHECK(server.error(4).ends_with("already has another value for this time"));
  CHECK_FALSE(server.error(5).empty());
  server.step({0, 1});
  CHECK(server.error(0).empty());
  CHECK(server.alerts().at(0).active_at == 0);
}

TEST_CASE("A rule above its group's limit loses its alerts and writes nothing", "[promql][rules]") {
  Server server("limit: 1, rules: [{alert: Down, expr: up == 0}, {record: down, expr: up == 0}]");
  server.step({0, 1});
  const std::size_t samples = server.storage.sample_count();
  server.step({0, 0});
  CHECK(server.error(0) == "exceeded limit of 1 with 2 alerts");
  CHECK(server.error(1) == "exceeded limit of 1 with 2 series");
  CHECK(server.alerts().empty());
  CHECK(server.storage.sample_count() == samples + 2);
}

TEST_CASE("An alert fires although its template fails", "[promql][rules]") {
  Server server("rules: [{alert: Down, expr: up == 0, annotations: {a: '{{ toUpper 1 }}'}}]");
  server.step({0});
  CHECK(server.error().empty());
  CHECK(server.alerts().at(0).annotations.at("a").starts_with("<error expanding template: error calling toUpper"));
}

}  // namespace
}  // namespace netsplit::promql::rules::group_evaluator_test

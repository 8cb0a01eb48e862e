#include <fmt/ranges.h>

#include <fstream>
#include <sstream>

#include "core/promql/notation.h"
#include "core/protocols/alertmanager/config_file.h"
#include "core/protocols/alertmanager/importer.h"
#include "core/protocols/alertmanager/pager.h"
#include "core/protocols/alertmanager/server.h"
#include "tests/protocols/alertmanager/random_runs.h"
#include "tests/protocols/imported.h"
#include "tests/protocols/probed_run.h"
#include "tests/thorough.h"

namespace netsplit::alertmanager::alertmanager_test {
namespace {

std::string sample(const std::string& name) {
  std::ostringstream text;
  text << std::ifstream(NETSPLIT_SOURCE_DIR "/tests/protocols/alertmanager/" + name).rdbuf();
  return text.str();
}

std::string scenario_text(int servers, std::string_view config, std::string_view more = {}) {
  return fmt::format(R"({{"version": 1, "until": "5min", "network": {{"default": {{"latency": "1ms"}}}}, "nodes": [
    {{"name": "oncall", "role": "alertmanager.pager"}},
    {{"name": "{}", "role": "alertmanager.server", "config": {{{}}}}}]{}{}}})",
                     servers == 1 ? "am1" : fmt::format("am1..am{}", servers), config, more.empty() ? "" : ", ", more);
}

struct Cluster {
  World world;

  explicit Cluster(const std::string& text) : world(spec_of(text)) {}
  static WorldSpec spec_of(const std::string& text) {
    const auto loaded = load_scenario(text, "alerts");
    if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
    return std::get<Scenario>(loaded).spec;
  }
  /// To all servers, as Prometheus does.
  void post(Time at, const promql::Labels& labels, Time starts, Time ends = 24h) {
    world.run_until(at);
    for (std::size_t i = 1; i < world.nodes(); ++i)
      world.apply(command::Tell{node_id(i), Value::of(alerting::PostAlerts{{{labels, {}, starts, ends}}})});
  }
  const Pager& pager_at(Time at) {
    world.run_until(at);
    CHECK(world.violations().empty());
    return *world.role(node_id(0)).as<Pager>();
  }
};

promql::Labels alert(std::string_view job, std::string_view severity = "warning") {
  return {{"alertname", "Down"}, {"job", job}, {"severity", severity}};
}

std::string with_sample_file() {
  return text_of(std::get<Imported>(
      import_text(kConfigImporter, scenario_text(1, R"("group_wait": "1s")"), sample("routes.yml"))));
}

}  // namespace

TEST_CASE("alerts go to the receivers that amtool names, also after the file is written anew", "[alertmanager]") {
  const auto routing = std::get<Routing>(read_config_file(sample("routes.yml")));
  CHECK(std::get<Routing>(read_config_file(json_of(write_config_file(routing)))) == routing);
  std::istringstream answers(sample("real_routes.txt"));
  int cases = 0;
  for (std::string expected, labels; answers >> expected && std::getline(answers, labels); ++cases) {
    std::vector<std::string> receivers;
    for (const std::size_t route : routing.match(std::get<promql::Labels>(promql::parse_labels(labels))))
      receivers.push_back(routing.receiver_of(route).name);
    INFO(labels);
    CHECK(fmt::to_string(fmt::join(receivers, ",")) == expected);
  }
  CHECK(cases == 55);
}

TEST_CASE("a group pages after group_wait, and tells of changes each group_interval", "[alertmanager]") {
  Cluster c(scenario_text(1, R"("repeat_interval": "12min")"));
  c.post(10s, alert("a"), 10s);
  CHECK(c.pager_at(40s).pages == 0);
  CHECK(c.pager_at(41s).pages == 1);
  c.post(50s, alert("b"), 50s);
  CHECK(c.pager_at(340s).pages == 1);
  CHECK(c.pager_at(341s).pages == 2);
  CHECK(c.pager_at(1240s).pages == 2);
  CHECK(c.pager_at(1241s).pages == 3);
  c.post(1250s, alert("a"), 10s, 1250s);
  c.post(1250s, alert("b"), 50s, 1250s);
  CHECK(c.pager_at(1541s).resolved == 2);
  CHECK(c.pager_at(1541s).duplicates == 0);
  CHECK(c.world.role(node_id(1)).as<Server>()->alerts.empty());
}

TEST_CASE("an alert that ends within group_wait pages nobody, and an old one pages at once", "[alertmanager]") {
  Cluster c(scenario_text(1, ""));
  c.post(10s, alert("a"), 10s, 30s);
  CHECK(c.pager_at(100s).known.empty());
  c.post(100s, alert("b"), 60s);
  CHECK(c.pager_at(101s).pages == 1);
}

TEST_CASE("a cluster pages once, later without its first member, and twice in a partition", "[alertmanager]") {
  const auto cluster = [](std::string_view fault) {
    Cluster c(scenario_text(3, "", fmt::format(R"("faults": [{}])", fault)));
    c.post(20s, alert("a"), 20s);
    return c;
  };
  CHECK(cluster("").pager_at(200s).pages == 1);
  Cluster crashed = cluster(R"({"at": "49s", "do": "crash", "node": "am1"})");
  CHECK(crashed.pager_at(65s).pages == 0);
  CHECK(crashed.pager_at(66s).pages == 1);
  CHECK(crashed.pager_at(200s).pages == 1);
  Cluster split = cluster(R"({"at": "5s", "do": "cut", "from": "am1", "to": ["am2", "am3"]})");
  CHECK(split.pager_at(200s).pages == 2);
  CHECK(split.pager_at(200s).duplicates == 1);
}

TEST_CASE("the notification log survives a restart", "[alertmanager]") {
  Cluster c(scenario_text(1, "", R"("faults": [{"at": "50s", "do": "crash", "node": "am1", "for": "5s"}])"));
  c.post(10s, alert("a"), 10s);
  c.post(70s, alert("a"), 10s);
  CHECK(c.pager_at(400s).pages == 1);
}

TEST_CASE("a silence reaches the peers, and so does its end", "[alertmanager]") {
  Cluster c(scenario_text(2, R"("group_interval": "1min")", R"("faults": [
    {"at": "5s", "do": "tell", "node": "am2", "request": {"silence": {"matchers": "job=a"}}},
    {"at": "60s", "do": "tell", "node": "am2", "request": {"expire": {}}}])"));
  c.post(20s, alert("a"), 20s);
  CHECK(c.pager_at(110s).pages == 0);
  CHECK(c.pager_at(111s).pages == 1);
}

TEST_CASE("an imported file inhibits and discards alerts, and keeps no secret", "[alertmanager]") {
  const std::string text = with_sample_file();
  CHECK(text.find("SECRET") == std::string::npos);
  CHECK(text.find("example.org") == std::string::npos);
  Cluster c(text);
  c.post(1s, {{"alertname", "Watchdog"}}, 1s);
  c.post(1s, alert("a", "critical"), 1s);
  c.post(1s, alert("a"), 1s);
  c.post(1s, alert("b"), 1s, 100s);
  const Pager& pager = c.pager_at(400s);
  CHECK(pager.known.size() == 2);
  CHECK(pager.known.contains(alert("a", "critical")));
  CHECK(pager.known.contains(alert("b")));
  CHECK(pager.resolved == 0);  // By default, e-mail says nothing when an alert ends.
}

TEST_CASE("a mistake in alertmanager.yml gets its line, and quotes no secret", "[alertmanager]") {
  const auto error = [](const std::string& route, const std::string& receiver = "") {
    return std::get<FileError>(read_config_file("receivers:\n- {name: ops" + receiver + "}\nroute: " + route + "\n"))
        .message;
  };
  CHECK(mentions(error("{receiver: opz}"), R"(line 3: receiver: found "opz")"));
  CHECK(mentions(error("{receiver: ops, group_wait: 30}"), "expected a duration"));
  CHECK(mentions(error("{receiver: ops, group_interval: 0s}"), "above 0"));
  CHECK(mentions(error("{receiver: ops, matchers: [a=b]}"), "top route"));
  CHECK(mentions(error("{receiver: ops, routes: [{matchers: ['a=~(']}]}"), "regular expression"));
  CHECK(mentions(error("{receiver: ops, routes: [{matchers: [a]}]}"), "expected a matcher"));
  CHECK(mentions(error("{receiver: ops}", ", slack_configs: SECRET"), "slack_configs: found a text"));
}

TEST_CASE("an import refuses the settings that keep Alertmanager from starting", "[alertmanager]") {
  const auto answer = [](const std::string& integration, const std::string& global = "") {
    const auto read = import_text(kConfigImporter, scenario_text(1, ""),
                                  "route: {receiver: a}\nreceivers: [{name: a, " + integration + "}]\n" + global);
    const auto* error = std::get_if<InputError>(&read);
    return error ? error->line() : std::get<Imported>(read).assumed.front().text();
  };
  CHECK(mentions(answer("slack_configs: [{channel: a}]"), "found no api_url"));
  CHECK(mentions(answer("slack_configs: [{channel: a}]", "global: {slack_api_url_file: f}"), "reaches the person"));
  CHECK(mentions(answer("slack_configs: [{chanel: a}]"), R"(did you mean "channel")"));
  CHECK(mentions(answer("email_configs: [{to: a, from: b, smarthost: mail}]"), "a host and a port"));
  CHECK(mentions(answer("webhook_configs: [{url: SECRET}]"), "url: found another value, expected a URL"));
  CHECK(mentions(answer("webhook_configs: [{url: 'http://hook:port/'}]"), "expected a URL"));
}

// amtool 0.33.1 refuses the first kind of file, and loads the other two.
TEST_CASE("a placeholder is a caveat if Alertmanager would not start, and else a warning", "[alertmanager]") {
  const auto finding = [](const std::string& integration, const std::string& global = "") -> std::string {
    INFO(integration);
    const auto read = import_text(kConfigImporter, scenario_text(1, ""),
                                  "route: {receiver: a}\nreceivers: [{name: a, " + integration + "}]\n" + global);
    const Scenario scenario = std::get<Scenario>(load_scenario(text_of(std::get<Imported>(read)), "filled"));
    CHECK_FALSE(mentions(scenario.text, "MINE"));
    const IgnoredInput ignored = kConfigImporter.ignored(scenario.document().written(), scenario.spec.roles);
    return !ignored.caveats.empty() ? ignored.caveats[0].text : ignored.warnings.empty() ? "" : ignored.warnings[0];
  };
  for (const char* refused :
       {"slack_configs: [{api_url: '${MINE}'}]", "webhook_configs: [{url: <MINE>}]",
        "webhook_configs: [{url: '{{ MINE }}'}]", "webhook_configs: [{url: 'https://${MINE}/x'}]",
        "webhook_configs: [{url: 'http://h:${MINE}/x'}]", "email_configs: [{to: a, from: b, smarthost: $MINE}]",
        "telegram_configs: [{bot_token: t, chat_id: '${MINE}'}]"})
    CHECK(mentions(finding(refused), "Alertmanager refuses this file"));
  CHECK(
      mentions(finding("slack_configs: [{channel: a}]", "global: {slack_api_url: $MINE}"), "slack_api_url of global"));
  for (const char* undelivered :
       {"pagerduty_configs: [{routing_key: <MINE>}]", "slack_configs: [{api_url: 'https://h/${MINE}'}]",
        "slack_configs: [{api_url: 'https://h/YOUR/MINE'}]", "webhook_configs: [{url: <secret>}]",
        "webhook_configs: [{url: 'http://h', http_config: {basic_auth: {password: '${MINE}'}}}]"})
    CHECK(mentions(finding(undelivered), "could not deliver"));
  for (const char* good :
       {"webhook_configs: [{url: '{{ .CommonLabels.hook }}'}]", "webhook_configs: [{url: 'http://u:p@[::1]:80'}]",
        "email_configs: [{to: 'Ops <o@h>', from: b, smarthost: 'h:25', auth_password: a$B, html: <b>}]"})
    CHECK(finding(good).empty());
}

TEST_CASE("a time interval is a caveat about pages", "[alertmanager]") {
  const auto loaded = load_scenario(scenario_text(1, R"("alertmanager": ["receivers: [{name: r}]",
    "time_intervals: [{name: night}]", "route: {receiver: r, routes: [{mute_time_intervals: [night]}]}"])"),
                                    "night");
  const std::vector<InputCaveat>& caveats = std::get<Scenario>(loaded).caveats;
  REQUIRE(caveats.size() == 1);
  CHECK(caveats[0].claims == std::vector<std::string>{"Paged"});
}

TEST_CASE("a late, silenced or undelivered page is explained and cured", "[alertmanager]") {
  const auto run = [](std::string_view config, std::string_view by, std::string_view fault = {}) {
    return scenario_text(1, config,
                         fmt::format(R"("expect": {{"eventually": [{{"claim": "Paged", "by": "{}"}}]}},
      "faults": [{{"at": "10s", "do": "tell", "node": "am1", "request": {{"add_alert": {{}}}}}}{}])",
                                     by, fault));
  };
  const ProbedRun late(run("", "20s"));
  CHECK_FALSE(late.keeps_claims());
  CHECK(late.cured_by("group_wait"));
  const ProbedRun silenced(run(R"("silences": [{"matchers": "alertname=Test"}])", "60s"));
  CHECK(mentions(silenced.causes(), "it is silenced by"));
  CHECK(silenced.cured_by("no silences"));
  const ProbedRun cut_off(
      run("", "5min", R"(, {"at": "1s", "do": "cut", "from": "am1", "to": "oncall", "for": "3min"})"));
  CHECK(cut_off.keeps_claims());
  CHECK(mentions(cut_off.alarms(), "am1 is cut off from oncall"));
}

TEST_CASE("whatever happens to Alertmanagers and their network, their claims hold", "[alertmanager][property]") {
  std::uint64_t duplicates = 0;
  for (std::uint64_t seed = 1; seed <= thorough(std::uint64_t{500}, std::uint64_t{60}); ++seed) {
    Rng rng = Rng::stream(seed, "alertmanager");
    INFO(seed);
    World world(Cluster::spec_of(random_run(rng, "")));
    world.run_until(90s);
    CHECK(world.violations().empty());
    duplicates += world.role(world.find("oncall")).as<Pager>()->duplicates;
  }
  CHECK(duplicates > 0);
}

}  // namespace netsplit::alertmanager::alertmanager_test

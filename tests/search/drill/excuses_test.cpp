#include "core/search/drill/excuses.h"

#include <algorithm>

#include "tests/edited.h"
#include "tests/search/drill/drilled.h"

namespace netsplit::drill::excuses_test {
namespace {

const std::string kOutage = "one-replica:deployment/web";

std::string web_with(int replicas) {
  return "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  replicas: " +
         std::to_string(replicas) +
         "\n  selector: {matchLabels: {app: web}}\n  template:\n    metadata: {labels: {app: web}}\n"
         "    spec: {containers: [{name: web, image: 'example/web:1'}]}\n";
}

Report report_of(int replicas, const std::string& risks_file, const std::string& baseline = {}) {
  AcceptedRisks risks = std::get<AcceptedRisks>(read_accepted_risks(risks_file));
  if (!baseline.empty()) REQUIRE_FALSE(read_baseline(baseline, risks));
  return drilled({.files = {{"app.yaml", web_with(replicas)}}, .seeds = 1}, risks).report;
}

bool fails_with_outage(const Report& report) {
  return std::any_of(report.rows.begin(), report.rows.end(),
                     [](const Row& row) { return row.id == kOutage && row.fails; });
}

bool has_warning(const Report& report, std::string_view part) {
  return std::any_of(report.warnings.begin(), report.warnings.end(),
                     [&](const std::string& line) { return line.find(part) != std::string::npos; });
}

/// As releases up to 1.1 wrote it.
std::string without_excuses(const Report& report) {
  return edited_text(report_json(report), {Edit::remove("/excuses")});
}

const std::string kExcuses[] = {"tolerate: 24h", "accept: [{id: '*'}]", "workloads: {deployment/web: tool}",
                                "workloads: {'*': tool}"};

}  // namespace

TEST_CASE("a report counts what was tolerated, and names the file", "[drill]") {
  const Report report = report_of(1, "tolerate: 24h");
  CHECK(report.summary().starts_with("No finding (1 tolerated)"));
  REQUIRE(report.excused().size() == 2);
  CHECK(report.excused()[0] == ".netsplit-drill.yaml tolerates 1 finding (tolerate: 24h).");
  CHECK(report.excused()[1].ends_with('[' + kOutage + ']'));
  CHECK(report_of(1, "accept: [{id: '*'}]").excused() ==
        std::vector<std::string>{".netsplit-drill.yaml accepts 1 risk."});
  CHECK(report_of(1, "").excused().empty());
}

TEST_CASE("an excuse passes a finding only if the baseline had it", "[drill]") {
  const std::string sound = report_json(report_of(3, ""));
  for (const std::string& excuse : kExcuses) {
    INFO(excuse);
    const Report excused = report_of(1, excuse);
    REQUIRE(excused.findings() == 0);
    CHECK(report_of(1, excuse, report_json(excused)).verdict() == search::Status::holds);
    CHECK(report_of(1, excuse, without_excuses(excused)).verdict() == search::Status::holds);
    const Report changed = report_of(1, excuse, sound);
    CHECK(fails_with_outage(changed));
    CHECK(has_warning(changed, "make a new baseline"));
  }
}

TEST_CASE("a new excuse that hides nothing passes, and a wider one counts as far as it did", "[drill]") {
  const std::string sound = report_json(report_of(3, "accept: [{id: 'one-replica:*', up_to: 1min}]\ntolerate: 10s"));
  CHECK(report_of(3, "workloads: {deployment/web: stateless}", sound).verdict() == search::Status::holds);
  CHECK(fails_with_outage(report_of(1, "accept: [{id: 'one-replica:*', up_to: 1h}]", sound)));
  CHECK(fails_with_outage(report_of(1, "tolerate: 1h", sound)));
  const std::string lenient = report_json(report_of(3, "accept: [{id: 'one-replica:*'}]"));
  CHECK(report_of(1, "accept: [{id: '" + kOutage + "'}]", lenient).verdict() == search::Status::holds);
}

TEST_CASE("a baseline of an earlier release shows some excuses to be new", "[drill]") {
  const std::string sound = without_excuses(report_of(3, ""));
  CHECK(fails_with_outage(report_of(1, kExcuses[1], sound)));
  CHECK(fails_with_outage(report_of(1, kExcuses[2], sound)));
  CHECK(has_warning(report_of(1, "tolerate: 24h", without_excuses(report_of(1, ""))), "tolerates longer disruptions"));
}

}  // namespace netsplit::drill::excuses_test

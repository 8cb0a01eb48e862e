#include "core/cli/output.h"
#include "core/cli/program.h"
#include "core/cli/progress.h"
#include "core/protocols/console_of.h"
#include "core/scenario/run.h"
#include "core/text/json_text.h"

namespace netsplit::cli {
namespace {

std::string printout_json(const Printout& printout, Time at) {
  JsonText json;
  const auto put_all = [&](std::string_view name, const std::vector<std::string>& cells) {
    json.array(name);
    for (const std::string& cell : cells) json.put({}, std::string_view(cell));
    json.end();
  };
  json.object().put("at_ns", at.count()).array("tables");
  for (const Printout::Block& block : printout.blocks) {
    json.break_line().object().put("title", std::string_view(block.title));
    put_all("columns", block.columns);
    json.array("rows");
    for (const Printout::Row& row : block.rows) put_all({}, row.cells);
    json.end().end();
  }
  return std::move(json.end().end()).take() + '\n';
}

}  // namespace

int ask_cluster(const ConsoleRequest& request) {
  auto opened = open_source(request.what, request.load);
  if (const auto* error = std::get_if<InputError>(&opened)) return bad_input(request.what, *error);
  const auto& [scenario, link] = std::get<Source>(opened);
  const ConsoleCommands* console = console_commands_of(scenario.spec.hosts);
  if (!console) return bad_input(request.what, {"", "this scenario has no cluster that runs manifests"});
  warn_of_other_rules(std::get<Source>(opened));
  const Time at = request.at.value_or(link && link->reached > Time::zero() ? link->reached : scenario.until);
  ScenarioRun run(scenario, link ? link->commands : std::vector<PlacedCommand>{}, at);
  {
    Progress progress;
    while (!run.advance(kEventsBetweenLooks)) progress.show(run.world().now(), at);
  }
  const World& world = run.world();
  say_if_stopped(run);
  if (change_asked(*console, world, request.line))
    return bad_input("netsplit",
                     {"kubectl",
                      "found a change, expected get, describe, rollout status or rollout history: this command "
                      "only reads. Make changes in the page, or with \"tell\" in the scenario's faults"});
  const Printout printout = ask_console(*console, world, request.line);
  if (!printout.error.empty()) return bad_input("netsplit", {"kubectl", one_line(printout.error, 600)});
  if (request.json)
    print(printout_json(printout, world.now()));
  else
    for (const std::string& line : printed_lines(printout)) say("{}\n", line);
  return run.stopped_because() ? kUndecided : kClaimsHold;
}

}  // namespace netsplit::cli

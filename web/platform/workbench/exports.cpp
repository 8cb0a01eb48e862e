// What only the workbench's program offers to the page.
#include <emscripten.h>

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/sessions/report.h"
#include "web/base/words.h"
#include "web/platform/browser/program.h"
#include "web/workbench/workbench.h"

namespace netsplit::page {

std::unique_ptr<App> make_app(Platform& platform, const AppOptions& options) {
  return std::make_unique<Workbench>(platform, options);
}

namespace {
Workbench& workbench() { return static_cast<Workbench&>(app()); }
}  // namespace

}  // namespace netsplit::page

extern "C" {
using netsplit::page::handle_page_call;
using netsplit::page::workbench;

EMSCRIPTEN_KEEPALIVE int netsplit_file(const char* name, const char* bytes, int length) {
  bool opened = false;
  handle_page_call([&] {
    opened = workbench().files().open_anything({bytes, static_cast<std::size_t>(length)}, name);
  });
  return opened ? 1 : 0;
}
/// Returns 1 for the last file if all were opened.
EMSCRIPTEN_KEEPALIVE int netsplit_one_of(int count, const char* name, const char* bytes, int length) {
  static std::vector<std::pair<std::string, std::string>> files;
  files.emplace_back(name, std::string(bytes, static_cast<std::size_t>(length)));
  bool opened = false;
  if (files.size() >= static_cast<std::size_t>(count))
    handle_page_call([&] { opened = workbench().files().open_several(std::exchange(files, {})); });
  return opened ? 1 : 0;
}
EMSCRIPTEN_KEEPALIVE void netsplit_cluster(const char* bytes, int length) {
  handle_page_call([&] { workbench().files().open_cluster({bytes, static_cast<std::size_t>(length)}); });
}
EMSCRIPTEN_KEEPALIVE int netsplit_paste(const char* text) {
  bool opened = false;
  handle_page_call([&] { opened = workbench().files().open_anything(text, "pasted"); });
  return opened ? 1 : 0;
}
/// Valid until the next call.
EMSCRIPTEN_KEEPALIVE const char* netsplit_check(const char* text) {
  static std::string answer;
  const auto reason = workbench().faults().attempt("check", [&] { answer = netsplit::complaint_about(text); });
  if (reason) answer = netsplit::trf("This text cannot be checked, because the check failed: {}.", *reason);
  return answer.c_str();
}
/// This and the next are valid until the next call.
EMSCRIPTEN_KEEPALIVE const char* netsplit_title(const char* text) {
  static std::string answer;
  answer = netsplit::ScenarioDocument(text).authored()["title"].text;
  return answer.c_str();
}
/// The text stays as it is if it cannot take the title.
EMSCRIPTEN_KEEPALIVE const char* netsplit_with_title(const char* text, const char* title) {
  static std::string answer;
  const auto titled =
      netsplit::ScenarioDocument(text).with_authored({netsplit::Edit::set("/title", std::string(title))});
  const auto* document = std::get_if<netsplit::ScenarioDocument>(&titled);
  answer = document ? document->text() : text;
  return answer.c_str();
}
/// Valid until the next call.
EMSCRIPTEN_KEEPALIVE const char* netsplit_sessions(const char* script, const char* products, const char* levels) {
  static std::string answer;
  answer = netsplit::sessions::page_json(script, products, levels);
  return answer.c_str();
}
/// Replaces the text of the drawn system. Returns 1 if the new text runs.
EMSCRIPTEN_KEEPALIVE int netsplit_write(const char* text) {
  bool runs = false;
  handle_page_call([&] { runs = workbench().designs().write(text); });
  return runs ? 1 : 0;
}
/// This and the next are valid until the next call.
EMSCRIPTEN_KEEPALIVE const char* netsplit_authoring() {
  static std::string answer;
  handle_page_call([&] { answer = workbench().authoring().authoring_json(); });
  return answer.c_str();
}
EMSCRIPTEN_KEEPALIVE const char* netsplit_write_lesson(const char* title, const char* lesson, int scripts_faults) {
  static std::string answer;
  answer = "the program failed";
  handle_page_call([&] { answer = workbench().authoring().write_lesson(title, lesson, scripts_faults != 0); });
  return answer.c_str();
}
/// Valid until the next call.
EMSCRIPTEN_KEEPALIVE const char* netsplit_code_scenario(const char* name) {
  static std::string answer;
  answer = "null";
  handle_page_call([&] { answer = workbench().own_code().code_scenario(name); });
  return answer.c_str();
}
EMSCRIPTEN_KEEPALIVE void netsplit_code_open(const char* name) {
  handle_page_call([&] { workbench().own_code().open_code(name); });
}
EMSCRIPTEN_KEEPALIVE void netsplit_code_run(const char* name, const char* text, double seed) {
  handle_page_call([&] { workbench().own_code().run_code(name, text, static_cast<std::uint64_t>(seed)); });
}
EMSCRIPTEN_KEEPALIVE void netsplit_code_failure(const char* name, const char* link) {
  handle_page_call([&] { workbench().own_code().open_failure(name, link); });
}
EMSCRIPTEN_KEEPALIVE void netsplit_code_hand_in(const char* name, const char* code, int passes) {
  handle_page_call([&] { workbench().own_code().hand_in(name, code, passes != 0); });
}
EMSCRIPTEN_KEEPALIVE void netsplit_film(const char* what, const char* words) {
  handle_page_call([&] { workbench().exporter().filmed(what, words); });
}
EMSCRIPTEN_KEEPALIVE void netsplit_swept(int worker, const char* lines) {
  workbench().do_guarded(
      [&] { workbench().sweeps().take(static_cast<unsigned>(worker), lines, netsplit::page::seconds()); });
}
EMSCRIPTEN_KEEPALIVE void netsplit_sweep_failed(const char* why) {
  handle_page_call([&] { workbench().sweeps().fail(why); });
}
EMSCRIPTEN_KEEPALIVE void netsplit_design_reported(const char* report) {
  handle_page_call([&] { workbench().designs().challenges().take_report(report); });
}
}

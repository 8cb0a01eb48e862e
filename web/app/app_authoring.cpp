// What the editor of lessons (web/editor/lesson) asks of the app.
#include <fmt/format.h>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/edit/script_edit.h"
#include "core/scenario/settings.h"
#include "core/text/json_edit.h"
#include "core/text/json_text.h"
#include "core/text/json_tree.h"
#include "web/app/app.h"
#include "web/base/built_in.h"
#include "web/base/words.h"

namespace netsplit {
namespace {

/// A script cannot name a single message.
std::vector<PlacedCommand> scriptable(std::vector<PlacedCommand> commands) {
  std::erase_if(commands, [](const PlacedCommand& placed) {
    return std::visit(
        [](const auto& command) {
          return requires { RecordId{command.message}; };
        },
        placed.command);
  });
  return commands;
}

}  // namespace

void App::edit_lesson() {
  if (!platform_.edit_lesson())
    return notifier_.tell(
        {.tone = Tone::waiting,
         .title = tr("The lesson editor needs the full page on a web server"),
         .text = tr("With the offline zip, run python3 -m http.server 8080 in its folder, and open localhost:8080.")});
  tutor_.end_first_steps();
  if (tutor_.lesson().active()) learn({request::Learn::What::leave, 0, {}});
  if (drawing_.on()) drawing_.end();
  if (workbench_.choice().inspector) workbench_.toggle(request::Pane::inspector);
  run_.playback().pause();
}

const std::string& App::authored_text() const {
  if (activities_.scenario()) return activities_.scenario()->text;
  return lesson_changed_run_ ? tutor_.own_text() : run_.scenario().text;
}

std::string App::authoring_json() const {
  Scenario bare = run_.scenario();
  bare.text = R"({"faults": []})";

  return fmt::format(R"({{"name":{},"text":{},"by_hand":{}}})", quoted_json(bare.name),
                     quoted_json(normalised_scenario(authored_text())),
                     json_at(with_scripted(bare, scriptable(run_.timeline().commands())), "/faults"));
}

/// The text with which the reader's own copy gives the run on the screen.
std::string App::own_copy(const std::string& original, bool scripts_faults) const {
  Scenario edited = run_.scenario();
  edited.text = original;
  std::string text = scripts_faults ? with_scripted(edited, scriptable(run_.timeline().commands())) : edited.text;
  if (find_embedded(edited.name))
    for (const char* field : {"/gallery", "/summary", "/hint", "/figure", "/incident"})
      text = without_json(text, field);
  if (run_.how().seed) text = with_json(text, "/seed", std::to_string(edited.seed));
  if (run_.how().mutation)
    text = edited.mutation.empty() ? without_json(text, "/mutation")
                                   : with_json(text, "/mutation", quoted_json(edited.mutation));
  return text;
}

std::string App::write_lesson(std::string_view title, std::string_view lesson, bool scripts_faults) {
  end_activity(false);
  const auto parsed = JsonTree::parse(lesson.empty() ? "{}" : lesson);
  if (const auto* error = std::get_if<InputError>(&parsed)) return error->line();
  Scenario edited = run_.scenario();
  std::string text = own_copy(authored_text(), scripts_faults);
  text = with_json(text, "/title", quoted_json(title));
  text = lesson.empty() ? without_json(text, "/lesson") : with_json(text, "/lesson", lesson);
  auto loaded = load_scenario(text, edited.name.substr(edited.name.rfind('/') + 1));
  if (const auto* error = std::get_if<InputError>(&loaded)) return error->line();
  edited = std::get<Scenario>(std::move(loaded));
  edited.name = keep_place(edited.name, text);
  // The commands of a preview's buttons are not the teacher's.
  if (scripts_faults || lesson_changed_run_ || tutor_.lesson().active()) {
    const Time looked_at = run_.world().now();
    start(std::move(edited), {});
    run_.seek(looked_at + Duration{scripts_faults ? 1 : 0});
  } else {
    run_.set_lesson(edited);
    notebook_.open(run_.scenario());
  }
  tutor_.reopen();
  lesson_changed_run_ = false;
  frames_.need(2);
  return {};
}

}  // namespace netsplit

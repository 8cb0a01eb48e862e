#include "web/workbench/authoring.h"

#include <fmt/format.h>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/edit/script_edit.h"
#include "core/lesson/moves.h"
#include "core/scenario/settings.h"
#include "core/text/json_edit.h"
#include "core/text/json_text.h"
#include "core/text/json_tree.h"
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

bool Authoring::handle(const Request& asked) {
  const auto* use = std::get_if<request::UseFigure>(&asked);
  if (!use || use->what != request::UseFigure::What::make)
    return dispatch(asked, [&](const request::WriteLesson&) { edit_lesson(); });
  make_figure(use->json);
  session_.sharer.follow_activity();
  return true;
}

void Authoring::edit_lesson() {
  if (!session_.platform.edit_lesson())
    return session_.notifier.tell(
        {.tone = Tone::waiting,
         .title = tr("The lesson editor needs the full page on a web server"),
         .text = tr("With the offline zip, run python3 -m http.server 8080 in its folder, and open localhost:8080.")});
  session_.tutor.end_first_steps();
  if (session_.tutor.lesson().active()) session_.handle(request::Learn{request::Learn::What::leave, 0, {}});
  if (session_.screen.is_drawing()) session_.handle(request::Draw{request::Draw::What::end});
  if (session_.screen.choice().inspector) session_.screen.toggle(request::Pane::inspector);
  run_.playback().pause();
}

std::string Authoring::authoring_json() const {
  Scenario bare = run_.scenario();
  bare.text = R"({"faults": []})";

  return fmt::format(R"({{"name":{},"text":{},"by_hand":{}}})", quoted_json(bare.name),
                     quoted_json(normalised_scenario(session_.authored_text())),
                     json_at(with_scripted(bare, scriptable(run_.timeline().commands())), "/faults"));
}

/// The text with which the reader's own copy gives the run on the screen.
std::string Authoring::own_copy(const std::string& original, bool scripts_faults) const {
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

std::string Authoring::write_lesson(std::string_view title, std::string_view lesson, bool scripts_faults) {
  session_.activities.end(false);
  const auto parsed = JsonTree::parse(lesson.empty() ? "{}" : lesson);
  if (const auto* error = std::get_if<InputError>(&parsed)) return error->line();
  Scenario edited = run_.scenario();
  std::string text = own_copy(session_.authored_text(), scripts_faults);
  text = with_json(text, "/title", quoted_json(title));
  text = lesson.empty() ? without_json(text, "/lesson") : with_json(text, "/lesson", lesson);
  auto loaded = load_scenario(text, edited.name.substr(edited.name.rfind('/') + 1));
  if (const auto* error = std::get_if<InputError>(&loaded)) return error->line();
  edited = std::get<Scenario>(std::move(loaded));
  edited.name = session_.opener.keep_place(edited.name, text);
  // The commands of a preview's buttons are not the teacher's.
  if (scripts_faults || session_.lesson_changed_run || session_.tutor.lesson().active()) {
    const Time looked_at = run_.world().now();
    session_.start(std::move(edited), {});
    run_.seek(looked_at + Duration{scripts_faults ? 1 : 0});
  } else {
    run_.set_lesson(edited);
    notebook_.open(run_.scenario());
  }
  session_.tutor.reopen();
  session_.lesson_changed_run = false;
  session_.frames.need(2);
  return {};
}

void Authoring::make_figure(std::string_view json) {
  const std::string& name = run_.scenario().name;
  std::string text = with_json(own_copy(run_.scenario().text, true), "/figure", json);
  if (session_.screen.choice().parts) text = with_value_at(text, "/view/layout", "\"parts\"").value_or(text);
  auto loaded = load_scenario(text, name.substr(name.rfind('/') + 1));
  if (const auto* error = std::get_if<InputError>(&loaded)) return session_.fail(*error);
  auto& made = std::get<Scenario>(loaded);
  made.name = session_.opener.keep_place(made.name, text);
  session_.start(std::move(made), {});
  session_.activities.begin(kFigureView);
}

}  // namespace netsplit

#include "web/views/dialogs/sessions_sheet.h"

#include <cfloat>

#include "core/sessions/report.h"
#include "icons.h"
#include "imgui_stdlib.h"
#include "web/base/text/fallback_glyphs.h"
#include "web/base/words.h"

namespace netsplit {

void SessionsSheet::open(const std::string& script) {
  if (!script.empty()) script_ = script;
  if (script_.empty()) script_ = sessions::example_script();
  play();
}

void SessionsSheet::play() {
  const Expected<sessions::Script> parsed = sessions::parse_script(script_);
  const auto* error = std::get_if<InputError>(&parsed);
  refused_ = error != nullptr;
  if (error) {
    answers_ = error->path.empty() ? error->message : error->line();
    return;
  }
  const auto& script = std::get<sessions::Script>(parsed);
  const auto runs = std::get<std::vector<sessions::Run>>(sessions::play_all(script, all_products_ ? "all" : "", ""));
  answers_ = sessions::table_text(script, sessions::answer_table(script, runs));
}

void SessionsSheet::draw(const PanelContext& context, bool& open) {
  const Ui& ui = context.ui;
  if (!begin_sheet(ui, "sessions", tr("SQL sessions"), {1200, ImGui::GetIO().DisplaySize.y - 48}, open)) return;
  ImGui::PushFont(context.fonts().mono12);
  fallback_glyphs().prepared(ImGui::GetFont(), script_);
  // tidy: allow text field, because the page shows its own dialog (web/page/sessions.js) instead of this sheet.
  ImGui::InputTextMultiline("##script", &script_, {-FLT_MIN, 200});
  ui.log.add("sessions.script", ImGui::GetItemRectMin(), ImGui::GetItemRectMax());
  ImGui::PopFont();
  if (button(ui, "sessions.play", {.icon = ICON_PLAY, .label = tr("Play")})) play();
  ImGui::SameLine();
  if (button(ui, "sessions.all", {.label = tr("All databases"), .toggle = true, .chosen = all_products_})) {
    all_products_ = !all_products_;
    play();
  }
  ImGui::SameLine();
  if (button(ui, "sessions.copy", {.icon = ICON_COPY, .label = tr("Copy")}))
    context.ask(request::Copy{answers_, tr("Answers")});
  if (refused_) {
    paragraph(ui, context.fonts().regular14, ui.theme.tone(Tone::bad), answers_);
  } else {
    if (ImGui::BeginChild("answers", {0, 0}, 0, ImGuiWindowFlags_HorizontalScrollbar)) {
      ImGui::PushFont(context.fonts().mono12);
      ImGui::TextUnformatted(answers_.data(), answers_.data() + answers_.size());
      ImGui::PopFont();
    }
    ImGui::EndChild();
  }
  end_sheet();
}

}  // namespace netsplit

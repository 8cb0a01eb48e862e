#include "web/views/dashboard/query_line.h"

#include <algorithm>

#include "core/promql/parser.h"
#include "web/base/words.h"
#include "web/views/dashboard/flow.h"

namespace netsplit::dashboard {

void QueryLine::take(std::size_t item) {
  const std::string& text = completions_.items[item].text;
  typed_.text.replace(completions_.begin, completions_.end - completions_.begin, text);
  typed_.caret = completions_.begin + text.size();
  typed_.replaced = true;
  completions_ = {};
  chosen_.reset();
}

void QueryLine::submit(LiveDashboard& dashboard) {
  completions_ = {};
  error_.reset();
  if (typed_.text.find_first_not_of(' ') == std::string::npos) return dashboard.ask({});
  refused_ = dashboard.interpolated(typed_.text);
  const auto parsed = promql::parse_query(refused_);
  if (const auto* error = std::get_if<promql::QueryError>(&parsed)) error_ = *error;
  dashboard.ask(error_ ? std::string() : typed_.text);
}

void QueryLine::draw_field(const PanelContext& context, LiveDashboard& dashboard, float width) {
  typed_.offers = !completions_.items.empty();
  const FieldKey key = completing_field(
      context.ui, "dashboard.query", typed_,
      {.kind = FieldKind::query, .hint = tr("PromQL, such as sum by (job) (up)"), .width = width, .height = 28});
  if (typed_.text != completed_text_ || typed_.caret != completed_caret_) {
    completed_text_ = typed_.text;
    completed_caret_ = typed_.caret = std::min(typed_.caret, typed_.text.size());
    chosen_.reset();
    completions_ = {};
    if (!typed_.text.empty())
      completions_ = promql::complete(
          typed_.text, typed_.caret, *view_of_store(context.world(), dashboard.store()).storage, context.phone ? 4 : 8);
    context.ask(request::Work{});
  }
  const std::size_t count = completions_.items.size();
  if (key == FieldKey::down && count > 0) chosen_ = chosen_ ? (*chosen_ + 1) % count : 0;
  if (key == FieldKey::up && count > 0) chosen_ = (chosen_.value_or(0) + count - 1) % count;
  if (key == FieldKey::escape) {
    completions_ = {};
    chosen_.reset();
  }
  if ((key == FieldKey::tab && count > 0) || (key == FieldKey::enter && chosen_))
    take(chosen_.value_or(0));
  else if (key == FieldKey::enter)
    submit(dashboard);
  if (key != FieldKey::none || typed_.replaced) context.ask(request::Work{});
}

/// The query with a line under the place of the error, and the message.
void QueryLine::draw_error(const PanelContext& context) const {
  ImDrawList& out = *ImGui::GetWindowDrawList();
  ImFont* font = context.fonts().mono12;
  const ImU32 ink = context.ui.theme.tone(Tone::bad);
  const float room = ImGui::GetContentRegionAvail().x;
  const std::string_view text = refused_;
  const std::size_t begin = std::min<std::size_t>(error_->place.begin, text.size());
  const float left = text_width(font, text.substr(0, begin));
  const float right = std::max(left + 7, text_width(font, text.substr(0, error_->place.end)));
  ImVec2 at = ImGui::GetCursorScreenPos();
  at.x -= std::max(0.0f, left - room * 0.6f);  // A long query is moved, so that the place is in sight.
  draw_text(out, font, at, context.colours().text, text);
  out.AddRectFilled({at.x + left, at.y + 15}, {at.x + right, at.y + 17}, ink);
  ImGui::Dummy({room, 18});
  paragraph(context.ui, context.fonts().regular12, ink, error_line());
}

void QueryLine::draw_help(const PanelContext& context) {
  if (!completions_.items.empty()) {
    std::optional<std::size_t> pressed;
    Flow flow(context.ui, 24);
    for (std::size_t i = 0; i < completions_.items.size(); ++i) {
      const promql::Completions::Item& item = completions_.items[i];
      if (flow.offer("dashboard.complete." + item.text,
                     {.label = item.text, .tip = item.detail, .toggle = chosen_ == i, .chosen = chosen_ == i}))
        pressed = i;
    }
    if (pressed) {
      take(*pressed);
      context.ask(request::Work{});
    }
  }
  if (error_) draw_error(context);
}

}  // namespace netsplit::dashboard

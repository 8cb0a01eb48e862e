// The notes in the picture of parts.
#include <fmt/format.h>

#include <algorithm>

#include "web/views/draw/parts_canvas.h"

namespace netsplit {

Box PartsCanvas::note_on_screen(std::size_t note) const {
  const Point by = drag_ == Drag::move_note && note == pressed_note_ ? moved_by_ : Point{};
  return {camera_.to_screen(notes_[note].min + by), camera_.to_screen(notes_[note].max + by)};
}

std::size_t PartsCanvas::note_at(Point at) const {
  for (std::size_t i = notes_.size(); i-- > 0;)
    if (note_on_screen(i).contains(at)) return i;
  return kNone;
}

void PartsCanvas::ask_to_move_note(const PanelContext& context, std::size_t note, Point by) const {
  context.ask(request::Draw{
      .what = request::Draw::What::move_note, .other = note, .positions = positions(), .at = notes_[note].min + by});
}

/// In the largest font that fits. If none does, the end is cut off, and pointing at the note shows all of it.
void PartsCanvas::paint_notes(const PanelContext& context, diagram::Canvas& canvas) const {
  const Palette& p = context.colours();
  for (std::size_t i = 0; i < notes_.size(); ++i) {
    const std::string& text = graph_.notes[i].text;
    const Box box = note_on_screen(i);
    const bool is_selected = !bare_ && drawing_.on() && drawing_.subject.note == i;
    canvas.box(box, {.fill = p.raised,
                     .line = is_selected ? p.accent : p.hairline,
                     .width = is_selected ? 2.0f : 1.0f,
                     .corner = 3});
    context.ui.log.add(fmt::format("note.{}.{}", i, text), px(box.min), px(box.max));
    const Box inside{box.min + Point{9, 4} * camera_.zoom(), box.max - Point{9, 4} * camera_.zoom()};
    diagram::Type type;
    std::vector<std::string_view> lines;
    float pitch = 0;
    for (const auto& [size, height] : {std::pair(17, 23.0f), {14, 19.0f}, {12, 15.0f}}) {
      if (size == 17 && camera_.zoom() < 1.25f) continue;
      type.size = size;
      pitch = height;
      lines = canvas.lines_of(text, inside.size().x, type);
      if (pitch * static_cast<float>(lines.size()) <= inside.size().y) break;
    }
    const std::size_t shown =
        std::min(lines.size(), std::max<std::size_t>(1, static_cast<std::size_t>(inside.size().y / pitch)));
    if (shown < lines.size()) canvas.explain(box, text);
    const float top = inside.centre().y - pitch * static_cast<float>(shown) / 2;
    for (std::size_t line = 0; line < std::min(shown, lines.size()); ++line) {
      const float y = top + pitch * static_cast<float>(line);
      const bool is_cut = line + 1 == shown && shown < lines.size();
      canvas.name_in({{inside.min.x, y}, {inside.max.x + 1, y + pitch}}, std::string(lines[line]) + (is_cut ? "…" : ""),
                     type);
    }
  }
}

}  // namespace netsplit

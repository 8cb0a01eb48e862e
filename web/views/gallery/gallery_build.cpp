// Draws the ways to begin with a system of one's own: draw it, program it, or bring its files.
#include <algorithm>
#include <cmath>

#include "web/base/words.h"
#include "web/model/gallery/samples.h"
#include "web/views/gallery/card_look.h"
#include "web/views/gallery/gallery.h"

namespace netsplit {

ButtonLook Gallery::look_of(std::string_view offer) const {
  for (const GalleryOffer& o : offers_)
    if (o.id == offer) return {.icon = o.icon, .label = o.label, .tip = o.tip};
  return {};
}

void Gallery::draw_offer(const PanelContext& context, std::string_view id, const ButtonLook& look) {
  if (pressed(button(context.ui, "gallery." + std::string(id), look))) pressed_ = id;
  here(nullptr, std::string(look_of(id).label).append(". ").append(look.tip), id);
}

void Gallery::draw_build(const PanelContext& context) {
  using namespace card_look;
  struct Door {
    const char* title;
    const char* text;
    std::vector<std::string> offers;
  };
  Door doors[] = {
      {tr("Design"), tr("Draw a system, load it, and see what breaks first."), {"new", "shop"}},
      {tr("Write code"), tr("Program a protocol, and get the smallest run that breaks it."), {"code"}},
      {tr("Check your files"),
       tr("Drop or paste them on this page. They stay in your browser. Or try a sample."),
       {"file"}},
      {tr("Compare protocols"), tr("Give consensus and commit protocols the same fault, side by side."), {"lab"}}};
  for (const SampleKind& sample : sample_kinds()) doors[2].offers.push_back("sample." + std::string(sample.kind));
  draw_page_title(context, tr("Build"), tr("Begin with a system of your own."));
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const ImVec2 min = ImGui::GetCursorScreenPos();
  const std::size_t columns = room_ >= 700 ? 2 : 1;
  const float pitch = std::floor((room_ + 2 * kGap) / static_cast<float>(columns));
  const float width = pitch - 2 * kGap;
  float top = min.y;
  float bottom = min.y;
  for (std::size_t i = 0; i < std::size(doors); ++i) {
    if (i % columns == 0) top = bottom;
    const float left = min.x + pitch * static_cast<float>(i % columns);
    out.AddRectFilled({left, top}, {left + width, top + 1}, context.colours().hairline);
    draw_text(out, context.fonts().semibold17, {left, top + 20}, context.colours().text, doors[i].title);
    const float text =
        draw_wrapped(&out, context.fonts().regular14, {left, top + 48}, width, context.colours().muted, doors[i].text);
    ImGui::SetCursorScreenPos({left, top + 60 + text});
    ButtonFlow buttons(context, width);
    for (const std::string& id : doors[i].offers) {
      ButtonLook look = look_of(id);
      if (id == "new") look.kind = ButtonKind::primary;
      draw_offer(context, id, buttons.place(look));
    }
    bottom = std::max(bottom, ImGui::GetItemRectMax().y + 28);
  }
  go_on_below({min.x, bottom});
}

}  // namespace netsplit

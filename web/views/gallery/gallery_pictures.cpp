// Makes and draws the gallery's pictures, each of which is a run.
#include <algorithm>
#include <chrono>

#include "core/scenario/built_in/built_in.h"
#include "web/base/built_in.h"
#include "web/base/own_scenarios.h"
#include "web/base/words.h"
#include "web/views/common/fault_boundary.h"
#include "web/views/gallery/card_look.h"
#include "web/views/gallery/card_picture.h"
#include "web/views/gallery/gallery.h"

namespace netsplit {
namespace {

constexpr double kLeastBudget = 0.004;  ///< Seconds per frame for making pictures.
constexpr float kPictureMargin = 8;
constexpr std::size_t kMostPictures = 32;  ///< each holds a run of some megabytes

/// The name of a scenario's picture in FaultGuard.
std::string part_of(const std::string& scenario) { return "picture/" + scenario; }

}  // namespace

bool Gallery::Picture::ready() const { return card && card->ready(); }

void Gallery::wish(const GalleryEntry& entry, ImVec2 min, ImVec2 max) {
  if (!entry.error.empty() || !ImGui::IsRectVisible(min, max)) return;
  wishes_.push_back({&entry, min, max, ImGui::IsMouseHoveringRect(min, max) && ImGui::IsWindowHovered()});
}

void Gallery::draw_pictures(const PanelContext& context) {
  ImDrawList& out = *ImGui::GetWindowDrawList();
  remove_marks(painter_);
  for (const Wish& w : wishes_) {
    const auto found = pictures_.find(w.entry->name);
    if (found != pictures_.end() && !found->second.fault.empty()) {
      draw_fault(context, w.min, w.max, found->second.fault);
      context.ui.log.add("gallery.fault." + w.entry->name, w.min, w.max);
      continue;
    }
    if (found == pictures_.end() || !found->second.ready()) {
      card_look::draw_waiting(context, w.min, w.max);
      continue;
    }
    const Box box{{w.min.x, w.min.y}, {w.max.x, w.max.y}};
    context.ui.log.add("gallery.picture." + w.entry->name, w.min, w.max);
    CardPicture& card = *found->second.card;
    if (card.has_diagrams()) context.ui.log.add("home.diagrams." + w.entry->name, w.min, w.max);
    const bool withholds = w.entry->has_lesson() && !w.entry->finished();
    const auto paint = [&] { card.paint(out, context.ui, painter_, box.grown(-kPictureMargin), withholds); };
    const int clips = out._ClipRectStack.Size;
    const auto reason = context.faults.attempt(part_of(w.entry->name), paint);
    while (out._ClipRectStack.Size > clips) out.PopClipRect();
    if (!reason) continue;
    give_up(found->second, *reason, context.faults);
    context.ask(request::Work{});  // Shows the failure at once.
  }
}

void Gallery::give_up(Picture& picture, std::string_view reason, FaultGuard& faults) {
  picture.fault = trf("This picture failed: {}.", reason);
  // Destroying a half-updated run may fail too.
  faults.attempt({}, [&] { picture.card.reset(); });
}

bool Gallery::has_fetched(const std::string& scenario) {
  if (scenario.starts_with(kOwnScenarios)) return own_.contains(scenario);
  if (!find_embedded(scenario)->text.empty()) return true;
  platform_.fetch(scenario_file(scenario));
  return false;
}

void Gallery::begin_picture(Picture& picture, const std::string& scenario) const {
  if (const auto own = own_.find(scenario); own != own_.end()) {
    picture.card = CardPicture::of(*own->second);
    return;
  }
  const auto loaded = load_builtin(scenario);
  if (const auto* whole = std::get_if<Scenario>(&loaded))
    picture.card = CardPicture::of(*whole);
  else if (has_all_scenario_texts())
    picture.fault = trf("This picture failed: {}.", std::get<InputError>(loaded).line());
  else
    picture.needs_workbench = true;
}

/// Makes pictures in display order, within this frame's budget.
void Gallery::make_pictures(FaultGuard& faults) {
  // When frames are slow anyway, a larger budget is not noticed and finishes sooner.
  const double budget = std::max(kLeastBudget, static_cast<double>(ImGui::GetIO().DeltaTime) / 4);
  const auto begin = std::chrono::steady_clock::now();
  const auto spent = [&] { return std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count(); };
  making_ = false;
  if (pictures_.size() > kMostPictures)
    std::erase_if(pictures_, [&](const auto& picture) {
      return std::none_of(wishes_.begin(), wishes_.end(),
                          [&](const Wish& w) { return w.entry->name == picture.first; });
    });
  for (const Wish& w : wishes_) {
    const std::string& name = w.entry->name;
    if (const auto known = pictures_.find(name); known != pictures_.end()) {
      // The workbench is not loaded for a reader who has done nothing yet, or for a picture that only peeps in.
      const bool is_looked_at = w.hovered || (ImGui::IsMousePosValid() && w.max.y < ImGui::GetIO().DisplaySize.y);
      if (known->second.needs_workbench && (scroll_ > 0 || shown_.list || shown_.page != Page::course || is_looked_at))
        platform_.need_workbench();
      if (known->second.needs_workbench || known->second.ready() || !known->second.fault.empty()) continue;
    }
    if (!has_fetched(name)) continue;
    making_ = true;
    if (spent() >= budget) return;
    Picture& picture = pictures_[name];
    const auto reason = faults.attempt(part_of(name), [&] {
      if (!picture.card) begin_picture(picture, name);
      while (picture.card && !picture.card->advance() && spent() < budget) {}
    });
    if (reason) give_up(picture, *reason, faults);
  }
}

}  // namespace netsplit

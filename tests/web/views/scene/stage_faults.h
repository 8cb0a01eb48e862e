#pragma once
#include <algorithm>
#include <string>
#include <vector>

#include "tests/web/views/scene/lone_stage.h"
#include "web/views/scene/paint/fitted_layout.h"

namespace netsplit {

/// Finds what overlaps or is missing in the picture that a stage drew last.
class StageFaults {
 public:
  static constexpr std::size_t kAlwaysNamed = 12;
  static constexpr std::size_t kCrowd = 60;

  explicit StageFaults(const LoneStage& stage) : stage_(stage) {
    const World& world = stage.timeline->world();
    // What the stage has taken begins with the discs, each with a pixel around it.
    for (std::size_t i = 0; i < world.nodes(); ++i)
      if (world.state(node_id(i)) != HostState::absent)
        discs_.push_back({world.host(node_id(i)).name, stage.stage->taken()[i].grown(-1)});
  }

  std::string of_names() const {
    std::string faults;
    std::vector<Named> texts = stage_.boxes("stage.name.");
    for (const Named& disc : discs_) {
      const auto name = std::find_if(texts.begin(), texts.end(), [&](const Named& n) { return n.name == disc.name; });
      if (name != texts.end())
        faults += of_distance(*name, disc);
      else if (discs_.size() <= kAlwaysNamed)
        faults += disc.name + " has no name; ";
    }
    for (const char* prefix : {"stage.area.", "stage.badge", "stage/"})
      for (const Named& other : stage_.boxes(prefix)) texts.push_back({prefix + other.name, other.box});
    for (std::size_t i = 0; i < texts.size(); ++i) {
      faults += of_covering(texts[i]);
      for (std::size_t j = 0; j < i; ++j)
        if (texts[i].box.grown(-0.01f).overlaps(texts[j].box))
          faults += texts[i].name + " overlaps " + texts[j].name + "; ";
    }
    const auto& written = stage_.stage->meaning().texts;
    for (std::size_t i = 0; i < written.size(); ++i)
      for (std::size_t j = 0; j < i; ++j)
        if (written[i].box.grown(-0.5f).overlaps(written[j].box.grown(-0.5f)))
          faults += "the text " + written[i].words + " overlaps " + written[j].words + "; ";
    return faults;
  }

  std::string of_node_button() const {
    const std::vector<Named> buttons = stage_.boxes("stage/node_menu");
    return buttons.empty() || discs_.size() > kCrowd ? "" : of_covering({"the node's button", buttons.front().box});
  }

  /// An area may lie inside one of a higher level, and must keep clear of all others.
  static std::string of_areas(const Layout& layout) {
    std::string faults;
    for (std::size_t i = 0; i < layout.areas.size(); ++i)
      for (std::size_t j = 0; j < i; ++j) {
        const LayoutArea& inner = layout.areas[i];
        const LayoutArea& outer = layout.areas[j];
        const bool inside = outer.zone + outer.rack < inner.zone + inner.rack && outer.box.contains(inner.box.min) &&
                            outer.box.contains(inner.box.max);
        if (!inside && inner.box.overlaps(outer.box)) faults += "area " + inner.name + " overlaps " + outer.name + "; ";
      }
    return faults;
  }

 private:
  using Named = LoneStage::Named;

  static float gap(const Box& box, Point p) {
    return distance(p, {std::clamp(p.x, box.min.x, box.max.x), std::clamp(p.y, box.min.y, box.max.y)});
  }
  std::string of_covering(const Named& cover) const {
    for (const Named& disc : discs_)
      if (gap(cover.box, disc.box.centre()) < disc.box.size().x / 2) return cover.name + " covers " + disc.name + "; ";
    return "";
  }
  std::string of_distance(const Named& name, const Named& own) const {
    for (const Named& other : discs_)
      if (gap(name.box, other.box.centre()) + 0.5f < gap(name.box, own.box.centre()) ||
          distance(name.box.centre(), other.box.centre()) < distance(name.box.centre(), own.box.centre()))
        return name.name + " is nearer to " + other.name + "; ";
    return "";
  }

  const LoneStage& stage_;
  std::vector<Named> discs_;
};

/// All that is wrong with the picture at this size, also with a badge and with a selected node; empty if nothing is.
inline std::string stage_faults(LoneStage& stage, ImVec2 size) {
  const World& world = stage.timeline->world();
  std::string faults = StageFaults::of_areas(lay_out_to_fit(world, stage.scenario, point(size)));
  stage.selection.clear();
  stage.badge.clear();
  stage.draw(size);
  faults += StageFaults(stage).of_names();
  if (size.x > 500) return faults;
  stage.badge = "1 claim broken";
  stage.draw(size);
  if (const std::string more = StageFaults(stage).of_names(); !more.empty()) faults += "with a badge: " + more;
  for (std::size_t i = 0; i < world.nodes(); i += 1 + world.nodes() / 4) {
    stage.selection.node(node_id(i));
    stage.draw(size);
    faults += StageFaults(stage).of_node_button();
  }
  return faults;
}

}  // namespace netsplit

#pragma once
#include <memory>
#include <string>
#include <vector>

#include "web/views/scene/paint/paint.h"
#include "web/views/scene/stage.h"

namespace netsplit {

/// A stage that fills the screen and shows one scenario after another. A narrow one is for fingers.
class LoneStage {
 public:
  struct Named {
    std::string name;
    Box box;
  };

  LoneStage() {
    ImGui::CreateContext();
    ImGui::GetIO().IniFilename = nullptr;
    apply_palette(theme, true);
    load_fonts(theme, 1);
    unsigned char* pixels = nullptr;
    int width = 0;
    int height = 0;
    ImGui::GetIO().Fonts->GetTexDataAsAlpha8(&pixels, &width, &height);
  }
  ~LoneStage() { ImGui::DestroyContext(); }
  LoneStage(const LoneStage&) = delete;
  LoneStage& operator=(const LoneStage&) = delete;

  void open(Scenario another) {
    timeline.reset();
    scenario = std::move(another);
    timeline = std::make_unique<Timeline>(scenario.spec);
    stage = std::make_unique<Stage>();
    index_.clear();
    selection.clear();
  }
  /// Long enough for most nodes to have a status word, unless the run is busy.
  void play_early_part() const {
    for (Time at = ms(50); at <= std::min(scenario.until, ms(3200)) && timeline->world().records() < 10'000; at *= 2)
      timeline->seek(at);
  }
  /// False if there are none.
  bool create_absent_nodes() const {
    bool any = false;
    for (std::size_t i = 0; i < timeline->world().nodes(); ++i) {
      if (timeline->world().state(node_id(i)) != HostState::absent) continue;
      timeline->act(command::Create{node_id(i)});
      any = true;
    }
    return any;
  }

  /// Draws until the picture is at rest.
  void draw(ImVec2 size) {
    for (int i = 0; i < 2 || (i < 50 && stage->animating()); ++i) frame(size);
  }
  /// What was drawn with an id that begins like this, by the rest of the id.
  std::vector<Named> boxes(std::string_view prefix) const {
    std::vector<Named> found;
    for (const WidgetLog::Entry& e : log_.shown())
      if (e.id.starts_with(prefix)) found.push_back({e.id.substr(prefix.size()), {point(e.min), point(e.max)}});
    return found;
  }

  Theme theme;
  Scenario scenario;
  std::unique_ptr<Timeline> timeline;
  std::unique_ptr<Stage> stage;
  Selection selection;
  std::string badge;
  bool in_lesson = false;

 private:
  void frame(ImVec2 size) {
    log_.begin_frame();
    index_.follow(*timeline);
    ImGui::GetIO().DisplaySize = size;
    ImGui::GetIO().DeltaTime = 0.05f;
    ImGui::NewFrame();
    ImGui::SetNextWindowPos({0, 0});
    ImGui::SetNextWindowSize(size);
    ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, ImVec2{0, 0});
    ImGui::Begin("stage", nullptr, ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_NoBackground);
    ImGui::PopStyleVar();
    StageContext context{.timeline = *timeline,
                         .scenario = scenario,
                         .selection = selection,
                         .ui = {theme, log_},
                         .index = index_,
                         .real_seconds = seconds_ += 0.05,
                         .badge = badge,
                         .badge_tone = Tone::bad,
                         .in_lesson = in_lesson};
    context.ui.touch = size.x < 500;
    std::vector<Command> commands;
    stage->draw(context, {0, 0}, size, commands);
    ImGui::End();
    ImGui::Render();
  }

  WidgetLog log_;
  RunIndex index_;
  double seconds_ = 0;
};

}  // namespace netsplit

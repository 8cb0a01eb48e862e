// For authors of lessons: NETSPLIT_LESSON=FILE NETSPLIT_SHOTS=FOLDER [NETSPLIT_PHONE=1] netsplit-ui-tests '[shots]'
#include <fmt/format.h>

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "core/scenario/built_in/built_in.h"
#include "tests/web/app/desk.h"
#include "web/base/raster/raster.h"
#include "web/views/export/bitmap.h"

namespace netsplit {
namespace {

class Photographer : public Desk {
 public:
  Photographer(std::string folder, ImVec2 size, AppOptions options = {})
      : Desk(std::move(options), nullptr, size), folder_(std::move(folder)) {}

  /// Does something in the lesson, lets it play out, and saves the screen.
  void shoot(const std::string& action, const std::string& name) {
    constexpr double kLongFrame = 0.05;
    app->learn(action, {});
    frame();
    double played = 0;
    for (int still = 0; still < 6; frame()) {
      const bool playing = state("playing") == "true";
      still =
          playing || state("seeking") == "true" || page.lesson.find("Running it") != std::string::npos ? 0 : still + 1;
      if (!playing) continue;
      seconds += kLongFrame;
      played += 2 * kLongFrame;
    }
    if (!name.empty()) save(name, played);
  }

  void save(const std::string& name, double played) {
    const ImVec2 size = ImGui::GetIO().DisplaySize;
    Bitmap bitmap{static_cast<std::size_t>(size.x), static_cast<std::size_t>(size.y), {}};
    std::vector<ImU32> pixels(bitmap.width * bitmap.height);
    raster::paint(*ImGui::GetDrawData(), app->theme().colours.background, pixels, static_cast<int>(size.x));
    bitmap.rgb.resize(pixels.size() * 3);
    unsigned char* out = bitmap.rgb.data();
    for (const ImU32 *pixel = pixels.data(), *end = pixel + pixels.size(); pixel != end; ++pixel)
      for (unsigned shift = 0; shift < 24; shift += 8) *out++ = static_cast<unsigned char>(*pixel >> shift);
    std::ofstream(folder_ + '/' + name + ".png", std::ios::binary) << png_of(bitmap);
    fmt::print("{}.png at {} ms{}\n", name, time() / 1'000'000,
               played > 0 ? fmt::format(", after {:.0f} s of watching", played) : "");
    for (const auto& [id, place] : widgets("diagram.text."))
      if (id.ends_with("…")) fmt::print("  {}\n", id);
  }

  void walk(const LessonStep& step, std::size_t number) {
    const std::string name = std::to_string(number + 1);
    shoot(fmt::format("go.{}", number), name);
    if (step.question) {
      app->learn(step.question->choices.empty() ? "type" : "choose.0", "1");
      shoot("watch", name + "_watched");
    }
    for (const bool wrong : {true, false})
      for (std::size_t i = 0; step.goal && i < step.goal->actions.size(); ++i)
        if (step.goal->actions[i].distractor == wrong)
          shoot(fmt::format("act.{}", i), fmt::format("{}_{}{}", name, wrong ? "miss" : "right", i + 1));
    if (step.goal) CHECK(has_widget("lesson.reached"));
  }

 private:
  std::string folder_;
};

TEST_CASE("screenshots of every step of a lesson, and of what each button leads to", "[.shots]") {
  const char* file = std::getenv("NETSPLIT_LESSON");
  const char* folder = std::getenv("NETSPLIT_SHOTS");
  REQUIRE((file && folder));
  std::string text;
  std::getline(std::ifstream(file), text, '\0');
  const auto loaded = load_scenario(text, "lesson");
  REQUIRE(std::holds_alternative<Scenario>(loaded));
  Photographer desk(folder, std::getenv("NETSPLIT_PHONE") ? ImVec2{390, 844} : ImVec2{1280, 800});
  REQUIRE(desk.app->open_text(text, "lesson.json"));
  const std::vector<LessonStep>& steps = std::get<Scenario>(loaded).lesson->steps;
  for (std::size_t i = 0; i < steps.size(); ++i) desk.walk(steps[i], i);
  desk.shoot(fmt::format("go.{}", steps.size()), "end");
}

TEST_CASE("screenshots of scenarios in the workbench, two thirds through their runs", "[.openings]") {
  const char* names = std::getenv("NETSPLIT_SCENARIOS");
  const char* folder = std::getenv("NETSPLIT_SHOTS");
  REQUIRE((names && folder));
  Photographer desk(folder, {1280, 800}, {.dark = false});
  std::istringstream list(names);
  for (std::string name; list >> name;) {
    std::ifstream file(name);
    const std::string text{std::istreambuf_iterator<char>(file), {}};
    REQUIRE((file ? desk.app->files().open_anything(text, name) : desk.app->open_named(name)));
    desk.rest();
    desk.pause();
    desk.app->seek_to(std::get<Scenario>(file ? load_scenario(text, name) : load_builtin(name)).until / 3 * 2);
    desk.arrive();
    std::replace(name.begin(), name.end(), '/', '.');
    for (const ImVec2 size : {ImVec2{390, 844}, ImVec2{1280, 800}}) {
      ImGui::GetIO().DisplaySize = size;
      desk.rest();
      desk.save(fmt::format("{}_{}", name, size.x), 0);
    }
  }
}

}  // namespace

}  // namespace netsplit

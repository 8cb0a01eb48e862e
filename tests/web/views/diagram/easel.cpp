#include "tests/web/views/diagram/easel.h"

#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>
#include <utility>

#include "core/lesson/moves.h"
#include "core/scenario/teaching/default_diagram.h"
#include "tests/scenario_file.h"
#include "web/base/raster/raster.h"

namespace netsplit {

Easel::Easel() {
  ImGui::CreateContext();
  ImGui::GetIO().IniFilename = nullptr;
  apply_palette(theme_, false);
  load_fonts(theme_, 1);
  ImGui::GetIO().Fonts->Build();
}

Easel::~Easel() { ImGui::DestroyContext(); }

Scenario Easel::load(std::string_view name) {
  auto loaded = load_scenario(scenario_on_disk(name), name);
  if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(name << ": " << error->path << ": " << error->message);
  return std::get<Scenario>(std::move(loaded));
}

void Easel::open_figure(std::string_view name, lesson::FigurePositions positions) {
  const Scenario scenario = load(name);
  const LiveFigure figure = figure_of(scenario).value();
  if (positions.empty()) positions = lesson::first_positions(figure);
  open(std::get<Scenario>(lesson::figure_run(scenario, figure, positions)), figure.picture);
  from = figure.from;
  to = lesson::end_of_loop(figure, scenario_);
  for (const FigureMoves::NodeChange& crash : crashes_at(figure, positions, (from + to) / 2)) {
    timeline_->seek(crash.at);
    timeline_->act(command_for(figure, crash, timeline_->world()));
  }
}

void Easel::open(Scenario scenario, DiagramKind kind) { open(std::move(scenario), picture_of(kind)); }

void Easel::open(Scenario scenario, std::shared_ptr<const LessonPicture> picture) {
  REQUIRE((picture && picture->diagrams));
  scenario_ = std::move(scenario);
  timeline_ = std::make_unique<Timeline>(scenario_.spec, TimelineLimits{scenario_.limits(scenario_.until)});
  set_.emplace(std::move(picture), scenario_, *timeline_, lags);
  live_ = {};
  from = {};
  to = scenario_.until;
}

const diagram::Meaning& Easel::draw(Time at, Point size, Duration beat) {
  timeline_->seek(at);
  do set_->follow(scenario_, *timeline_, 1);
  while (!set_->up_to_date());
  do live_.follow(set_->picture(), scenario_, *timeline_, {});
  while (!live_.up_to_date());
  size_ = size;
  beat_ = beat;
  paint(true);
  return meaning_;
}

void Easel::paint(bool has_words) {
  ImGui::GetIO().DisplaySize = {size_.x, size_.y};
  ImGui::NewFrame();
  const Time now = timeline_->world().now();
  meaning_ = set_->paint({scenario_, *timeline_, live_, now, from, std::max(to, now), beat_, withholds},
                         *ImGui::GetBackgroundDrawList(), theme_, {{}, size_}, has_words);
  ImGui::Render();
}

const diagram::Meaning& Easel::sketch(Point size, const std::function<void(diagram::Canvas&)>& painter) {
  size_ = size;
  meaning_ = {};
  ImGui::GetIO().DisplaySize = {size.x, size.y};
  ImGui::NewFrame();
  diagram::Canvas canvas(*ImGui::GetBackgroundDrawList(), theme_, {{}, size}, meaning_);
  painter(canvas);
  ImGui::Render();
  return meaning_;
}

std::vector<ImU32> Easel::pixels_without_words() {
  paint(false);
  std::vector<ImU32> pixels(static_cast<std::size_t>(size_.x * size_.y));
  raster::paint(*ImGui::GetDrawData(), theme_.colours.background, pixels, static_cast<int>(size_.x));
  return pixels;
}

std::vector<diagram::Meaning::Mark> Easel::marks(std::string_view part) const {
  std::vector<diagram::Meaning::Mark> found;
  for (const diagram::Meaning::Mark& mark : meaning_.marks)
    if (mark.words.find(part) != std::string::npos) found.push_back(mark);
  return found;
}

std::string Easel::said() const {
  std::string all;
  for (const std::string& sentence : meaning_.sentences) all += sentence + ' ';
  return all;
}

std::vector<std::string> Easel::unreadable() const {
  std::vector<std::string> found;
  const Box room = Box{{}, size_}.grown(2);
  const auto& texts = meaning_.texts;
  for (std::size_t i = 0; i < texts.size(); ++i) {
    const auto& [box, words] = texts[i];
    if (!room.contains(box.min) || !room.contains(box.max)) found.push_back(fmt::format("'{}' leaves the room", words));
    if (words.ends_with("…")) found.push_back(fmt::format("'{}' is cut off", words));
    for (std::size_t earlier = 0; earlier < i; ++earlier)
      if (texts[earlier].box.grown(-0.5f).overlaps(box.grown(-0.5f)))
        found.push_back(fmt::format("'{}' overlaps '{}'", words, texts[earlier].words));
  }
  return found;
}

}  // namespace netsplit

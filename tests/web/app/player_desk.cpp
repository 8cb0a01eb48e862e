#include "tests/web/app/player_desk.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

namespace netsplit {
namespace {

nlohmann::json probe(const PlayerDesk& desk, const char* what) { return nlohmann::json::parse(desk.app->probe(what)); }

Rect rect_of(const nlohmann::json& sides) {
  const auto box = sides.get<std::array<float, 4>>();
  return {{box[0], box[1]}, {box[2], box[3]}};
}

ImVec2 place_of(const nlohmann::json& node) { return {node.at("x").get<float>(), node.at("y").get<float>()}; }

}  // namespace

PlayerDesk::PlayerDesk(AppOptions options, Page* another, ImVec2 size, MakeApp make_app) {
  options.reduced_motion = true;
  ImGui::CreateContext();
  ImGui::GetIO().DisplaySize = size;
  app = make_app(another ? *another : page, options);
  app->set_scale(1);
  unsigned char* pixels = nullptr;
  int width = 0;
  int height = 0;
  ImGui::GetIO().Fonts->GetTexDataAsAlpha8(&pixels, &width, &height);
}

PlayerDesk::~PlayerDesk() {
  app.reset();
  ImGui::DestroyContext();
}

void PlayerDesk::frame() {
  ImGui::GetIO().DeltaTime = 0.05f;
  ImGui::NewFrame();
  app->frame(seconds += 0.05);
  ImGui::Render();
}

void PlayerDesk::rest(int frames) {
  for (int i = 0; i < frames; ++i) frame();
}

void PlayerDesk::idle(double how_long) {
  for (const double end = seconds + how_long; seconds < end;) {
    if (app->wants_frame(seconds + 0.05)) {
      frame();
    } else {
      seconds += 0.05;
    }
  }
}

std::string PlayerDesk::read(const char* what, const std::string& pointer) const {
  INFO(what << " at " << pointer);
  const nlohmann::json all = probe(*this, what);
  const nlohmann::json::json_pointer at(pointer);
  REQUIRE(all.contains(at));
  return all[at].is_string() ? all[at].get<std::string>() : all[at].dump();
}

std::size_t PlayerDesk::count(const char* what, const std::string& pointer) const {
  return probe(*this, what).at(nlohmann::json::json_pointer(pointer)).size();
}

bool PlayerDesk::has_widget(const std::string& id) const { return probe(*this, "widgets").contains(id); }

Rect PlayerDesk::widget(const std::string& id) const {
  INFO("the widget " << id);
  const nlohmann::json all = probe(*this, "widgets");
  REQUIRE(all.contains(id));
  return rect_of(all[id]);
}

std::map<std::string, Rect> PlayerDesk::widgets(const std::string& prefix) const {
  std::map<std::string, Rect> out;
  const nlohmann::json all = probe(*this, "widgets");
  for (const auto& [id, sides] : all.items())
    if (id.starts_with(prefix)) out[id] = rect_of(sides);
  return out;
}

ImVec2 PlayerDesk::node(const std::string& name) const { return place_of(probe(*this, "nodes").at(name)); }

std::map<std::string, ImVec2> PlayerDesk::nodes() const {
  std::map<std::string, ImVec2> out;
  const nlohmann::json all = probe(*this, "nodes");
  for (const auto& [name, node] : all.items()) out[name] = place_of(node);
  return out;
}

void PlayerDesk::arrive() {
  rest();
  for (int i = 0; i < 20'000 && state("seeking") == "true"; ++i) frame();
  REQUIRE(state("seeking") == "false");
}

void PlayerDesk::pause() {
  if (state("playing") == "true") click("transport.play");
  arrive();
}

void PlayerDesk::press(std::initializer_list<ImGuiKey> keys) {
  for (const ImGuiKey key : keys) ImGui::GetIO().AddKeyEvent(key, true);
  rest(2);
  for (const ImGuiKey key : keys) ImGui::GetIO().AddKeyEvent(key, false);
  rest(2);
}

void PlayerDesk::type(std::string_view text) {
  for (const char letter : text) {
    const auto lower = static_cast<char>(letter | 0x20);
    const bool named = lower >= 'a' && lower <= 'z';
    const auto key = letter == ' ' ? ImGuiKey_Space : named ? ImGuiKey(ImGuiKey_A + (lower - 'a')) : ImGuiKey_None;
    if (key != ImGuiKey_None) ImGui::GetIO().AddKeyEvent(key, true);
    ImGui::GetIO().AddInputCharacter(static_cast<unsigned char>(letter));
    rest(2);
    if (key != ImGuiKey_None) ImGui::GetIO().AddKeyEvent(key, false);
    rest(2);
  }
}

void PlayerDesk::move(ImVec2 at) {
  ImGui::GetIO().AddMousePosEvent(at.x, at.y);
  rest();
}

void PlayerDesk::click(ImVec2 at) {
  move(at);
  ImGui::GetIO().AddMouseButtonEvent(0, true);
  rest(2);
  ImGui::GetIO().AddMouseButtonEvent(0, false);
  rest();
}

Rect PlayerDesk::scroll_to(const std::string& id) {
  const auto is_one_of = [&](std::initializer_list<const char*> prefixes) {
    return std::any_of(prefixes.begin(), prefixes.end(), [&](const char* prefix) { return id.starts_with(prefix); });
  };
  const bool at_home = id.starts_with("gallery.") && !is_one_of({"gallery.close", "gallery.manual", "gallery.search",
                                                                 "gallery.go.", "gallery.homework", "gallery.clear"});
  if (!has_widget(id) &&
      is_one_of({"gallery.new", "gallery.shop", "gallery.code", "gallery.file", "gallery.lab", "gallery.sample."}))
    click("gallery.go.build");
  if (!has_widget(id) && is_one_of({"gallery.on_call"})) click("gallery.go.on_call");
  if (!at_home && !is_one_of({"lesson.choice", "lesson.action", "lesson.number", "lesson.answer", "lesson.slider",
                              "lesson.details", "lesson.map", "lesson.question", "lesson.goal", "incident."}))
    return widget(id);
  const Rect area = widget(at_home ? "home.scrolled" : "lesson.story");
  for (int turns = 0; turns < 80; ++turns) {
    const Rect box = has_widget(id) ? widget(id) : Rect{area.max, area.max};
    const float middle = (box.min.y + box.max.y) / 2;
    if (middle > area.min.y + 8 && middle < area.max.y - 8) break;
    ImGui::GetIO().AddMousePosEvent(area.min.x + 1, area.min.y + 4);
    ImGui::GetIO().AddMouseWheelEvent(0, ((area.min.y + area.max.y) / 2 - middle) / 100);
    rest();
  }
  return widget(id);
}

void PlayerDesk::click(const std::string& id) {
  const Rect box = scroll_to(id);
  ImGui::GetIO().MouseClickedTime[0] = -1;  // A press of its own, and not the second half of a double click.
  click(ImVec2{(box.min.x + box.max.x) / 2, (box.min.y + box.max.y) / 2});
}

void PlayerDesk::open_pane(const std::string& pane) {
  rest();
  if (!has_widget("pane." + pane) && has_widget("foot." + pane)) click("foot." + pane);
}

void PlayerDesk::show_picture(const std::string& picture) {
  rest();
  app->ask("picture." + picture);
  rest();
  REQUIRE(state("picture") == picture);
}

void PlayerDesk::drag(ImVec2 from, ImVec2 to) {
  constexpr int kSteps = 8;
  move(from);
  ImGui::GetIO().AddMouseButtonEvent(0, true);
  rest(2);
  for (int i = 1; i <= kSteps; ++i) {
    const float share = static_cast<float>(i) / kSteps;
    ImGui::GetIO().AddMousePosEvent(from.x + (to.x - from.x) * share, from.y + (to.y - from.y) * share);
    frame();
  }
  ImGui::GetIO().AddMouseButtonEvent(0, false);
  rest();
}

void PlayerDesk::scrub_to(float share) {
  rest();
  const Rect box = widget("scrubber");
  click(ImVec2{box.min.x + box.width() * share, box.min.y + 20});
  arrive();
}

void PlayerDesk::run_to(float share) {
  scrub_to(share);
  press(ImGuiKey_End);
  arrive();
}

void PlayerDesk::crash(const std::string& name) {
  click(node(name));
  press(ImGuiKey_C);
}

std::string PlayerDesk::leader() const {
  const nlohmann::json all = probe(*this, "nodes");
  for (const auto& [name, at] : all.items())
    if (at.at("standing") == "leader") return name;
  return {};
}

std::string PlayerDesk::next_leader(const std::string& old) {
  for (int i = 0; i < 20 && (leader().empty() || leader() == old); ++i) run_to(0.97f);
  REQUIRE_FALSE(leader().empty());
  return leader();
}

}  // namespace netsplit

#include "web/views/mesh/mesh_view.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/text/datum.h"
#include "icons.h"
#include "web/base/format.h"
#include "web/base/words.h"
#include "web/views/dashboard/flow.h"
#include "web/views/mesh/call_graph_picture.h"

namespace netsplit {
namespace {

constexpr float kLeastWidthForBoth = 900;

constexpr float kRequestsWidth = 320;
constexpr float kMeshBarHeight = 28;
constexpr std::size_t kFailuresCompared = 10;
constexpr std::size_t kMostRequestsRead = 5;  ///< To a screen reader.

bool begin_part(const PanelContext& context, const char* id, float width, ImGuiWindowFlags flags) {
  const bool shown =
      ImGui::BeginChild(id, {width, 0}, ImGuiChildFlags_AlwaysUseWindowPadding, ImGuiWindowFlags_NavFlattened | flags);
  if (shown) scroll_by_finger(context.ui);
  return shown;
}

void draw_way(const PanelContext& context, const MeshRequest& request) {
  const std::vector<mesh_view::Line> way = mesh_view::way_of(request);
  for (const mesh_view::Line& line : way) {
    const ImVec2 at = ImGui::GetCursorScreenPos();
    const ImVec2 offset = line.is_detail ? ImVec2{16, 0} : ImVec2{0, 6};
    const float width = ImGui::GetContentRegionAvail().x;
    ImFont* font = &line == way.data() ? context.fonts().semibold14 : context.fonts().regular12;
    const ImU32 plain = line.is_detail ? context.colours().muted : context.colours().text;
    const float height = draw_wrapped(ImGui::GetWindowDrawList(), font, {at.x + offset.x, at.y + offset.y},
                                      width - offset.x, mesh_view::ink_of(context, line.tone, plain), line.text);
    ImGui::Dummy({width, height + offset.y});
  }
}

}  // namespace

bool mesh_view::offer_box(const PanelContext& context, const std::string& id, Rect box, bool chosen) {
  ImGui::SetCursorScreenPos(box.min);
  // A touch that scrolled is no click.
  const bool pressed = ImGui::InvisibleButton(id.c_str(), {box.width(), box.height()}) &&
                       (!ImGui::IsMouseReleased(0) || ImGui::GetIO().MouseDragMaxDistanceSqr[0] < 36);
  if (!ImGui::IsItemVisible()) return pressed;
  if (chosen || ImGui::IsItemHovered())
    ImGui::GetWindowDrawList()->AddRectFilled(
        box.min, box.max, chosen ? context.colours().accent_soft : context.colours().hovered, Theme::kCorner);
  context.ui.log.add(id, box.min, box.max);
  focus_ring(context.ui, box.min, box.max, Theme::kCorner);
  return pressed;
}

ImU32 mesh_view::ink_of(const PanelContext& context, Tone tone, ImU32 plain) {
  return tone == Tone::plain ? plain : context.ui.theme.tone(tone);
}

Point mesh_view::draw_call_graph(const PanelContext& context, const CallGraph& graph) {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const ImVec2 min = ImGui::GetWindowPos();
  diagram::Meaning meaning;
  diagram::Canvas canvas(*ImGui::GetWindowDrawList(), context.ui.theme,
                         {{min.x, min.y}, {min.x + ImGui::GetWindowWidth(), min.y + ImGui::GetWindowHeight()}},
                         meaning);
  paint_call_graph(canvas, graph, {at.x, at.y});
  return {at.x, at.y};
}

void MeshView::choose(std::string_view what) {
  listing_ = opens_latest_ = what == "request";
  opened_.reset();
  selected_ = {};
  filter_.failed = false;
  shows_worst_ = true;
  stale_ = true;
}

void MeshView::select(const Selected& what) {
  selected_ = selected_ == what ? Selected{} : what;
  listing_ = selected_ != Selected{};
  opens_latest_ = false;
  opened_.reset();
  stale_ = true;
}

void MeshView::follow(const PanelContext& context, const MeshReader& reader, float room) {
  const World& world = context.world();
  const std::uint64_t progress = world.steps() + world.records();
  if (edition_.run != context.index.edition().run) choose(opens_latest_ ? "request" : "");
  const bool has_moved = progress != progress_ || world.now() != read_at_;
  const bool waits = (context.playback.playing() || context.seeking) && ImGui::GetTime() < due_;
  if (!stale_ && edition_ == context.index.edition() && room == room_ && (!has_moved || waits)) return;
  edition_ = context.index.edition();
  progress_ = progress;
  read_at_ = world.now();
  room_ = room;
  due_ = ImGui::GetTime() + 0.5;
  stale_ = false;
  graphs_ = reader.graphs(world);
  pictures_.clear();
  for (const MeshGraph& graph : graphs_)
    pictures_.push_back(mesh_view::laid_out(mesh_view::call_graph_of(graph), room, context.ui.pressable(0)));
  read_requests(context, reader);
}

void MeshView::read_requests(const PanelContext& context, const MeshReader& reader) {
  selected_words_.clear();
  filter_.edges.assign(selected_ == Selected{} ? 0 : 1, selected_.edge);
  for (std::size_t lane = 0; lane < graphs_.size(); ++lane) {
    const MeshGraph& graph = graphs_[lane];
    const auto is_selected = [&](std::size_t node) {
      return lane == selected_.lane && graph.nodes[node].name == selected_.node;
    };
    const auto is_within = [&](std::size_t node) {
      return is_selected(node) || is_selected(graph.nodes[node].service);
    };
    for (std::size_t node = 0; node < graph.nodes.size(); ++node)
      if (is_selected(node)) selected_words_ = mesh_view::sentence_of(graph.nodes[node]);
    for (std::size_t i = 0; i < graph.edges.size(); ++i) {
      const MeshGraph::Edge& edge = graph.edges[i];
      if (edge.key == selected_.edge) selected_words_ = mesh_view::sentence_of(graph, edge);
      if (is_within(edge.from) || is_within(edge.to)) filter_.edges.push_back(edge.key);
      pictures_[lane].calls[i].is_chosen = std::count(filter_.edges.begin(), filter_.edges.end(), edge.key) > 0;
    }
  }
  requests_ = reader.requests(context.world(), filter_);
  // A request that is being read stays while the run plays, unless the first failure comes.
  if (!opens_latest_ || (opened_ && opened_->failed && context.playback.playing() && !context.seeking)) return;
  std::vector<MeshRequest> failed = reader.requests(context.world(), {.failed = true, .most = kFailuresCompared});
  // The latest may still lack the lines of a slow destination.
  const auto has_fewer_lines = [](const MeshRequest& a, const MeshRequest& b) { return a.hops.size() < b.hops.size(); };
  if (!failed.empty())
    opened_ = std::move(*std::max_element(failed.begin(), failed.end(), has_fewer_lines));
  else if (!opened_ || !context.playback.playing() || context.seeking)
    opened_ = requests_.empty() ? std::nullopt : std::optional(requests_.front());
}

void MeshView::draw_graph(const PanelContext& context, std::size_t lane) {
  const MeshGraph& graph = graphs_[lane];
  const mesh_view::CallGraph& picture = pictures_[lane];
  const mesh_view::Line heading = mesh_view::heading_of(graph);
  ImVec2 top = ImGui::GetCursorScreenPos();
  top.y += 8 + draw_wrapped(ImGui::GetWindowDrawList(), context.fonts().semibold12,
                            {top.x + ImGui::GetScrollX(), top.y + 4}, ImGui::GetWindowWidth() - 32,
                            mesh_view::ink_of(context, heading.tone, context.colours().text), heading.text);
  ImGui::SetCursorScreenPos(top);
  const Point origin = mesh_view::draw_call_graph(context, picture);
  const auto offer = [&](const std::string& id, const Box& place, const Selected& what) {
    const auto [min, max] = mesh_view::moved_by(place, origin);
    if (mesh_view::offer_box(context, id, {{min.x, min.y}, {max.x, max.y}}, selected_ == what)) select(what);
    return ImGui::IsItemHovered();
  };
  for (std::size_t i = 0; i < graph.edges.size(); ++i) {
    const MeshGraph::Edge& edge = graph.edges[i];
    const std::string id = fmt::format("mesh.edge.{}.{}.{}{}", lane, graph.nodes[edge.from].name,
                                       graph.nodes[edge.to].name, edge.mirror ? ".mirror" : "");
    if (offer(id, picture.calls[i].box, {.edge = edge.key})) tooltip(context.ui, mesh_view::sentence_of(graph, edge));
    if (!shows_worst_ || &edge != mesh_view::worst_edge(graphs_)) continue;
    ImGui::SetScrollHereX();
    ImGui::SetScrollHereY();
  }
  for (std::size_t i = 0; i < graph.nodes.size(); ++i)
    if (const mesh_view::CallGraph::Node& node = picture.nodes[i];
        node.box.size().y > 0 &&
        offer(fmt::format("mesh.node.{}.{}", lane, node.name), node.box, {.lane = lane, .node = node.name}))
      tooltip(context.ui, mesh_view::sentence_of(graph.nodes[i]));
  ImGui::SetCursorScreenPos(top);
  ImGui::Dummy({picture.size.x, picture.size.y});
}

void MeshView::draw_bar(const PanelContext& context, bool narrow) {
  dashboard::Flow flow(context.ui, kMeshBarHeight);
  const auto offer = [&](const char* id, const char* label, const char* tip, bool on) {
    return flow.offer(id, {.label = label, .tip = tip, .kind = ButtonKind::quiet, .toggle = true, .chosen = on});
  };
  if (narrow && offer("mesh.page.graph", tr("Graph"), tr("Which service calls which"), !listing_)) listing_ = false;
  const bool lists = !narrow || listing_;
  const bool pressed = flow.offer("mesh.page.requests", {.icon = lists && opened_ ? ICON_ARROW_LEFT : nullptr,
                                                         .label = tr("Requests"),
                                                         .tip = tr("The latest requests in the proxies' logs"),
                                                         .kind = ButtonKind::quiet,
                                                         .toggle = true,
                                                         .chosen = lists});
  if (std::exchange(just_opened_, false) && ImGui::GetIO().NavVisible) point_keyboard_here();
  if (pressed) {
    listing_ = true;
    opens_latest_ = false;
    opened_.reset();
  }
  if (!lists || opened_) return;
  if (offer("mesh.failed", tr("Errors"), tr("Show only what failed"), filter_.failed)) {
    filter_.failed = !filter_.failed;
    stale_ = true;
  }
  if (selected_ != Selected{} &&
      flow.offer("mesh.all", {.icon = ICON_X, .label = tr("Clear filter"), .kind = ButtonKind::quiet})) {
    select({});
    listing_ = true;
  }
}

void MeshView::draw_requests(const PanelContext& context) {
  if (opened_) return draw_way(context, *opened_);
  ImFont* font = context.fonts().regular12;
  if (!selected_words_.empty()) paragraph(context.ui, font, context.colours().text, selected_words_);
  if (requests_.empty()) paragraph(context.ui, font, context.colours().muted, tr("The logs have no such request."));
  ImDrawList& out = *ImGui::GetWindowDrawList();
  for (std::size_t i = 0; i < requests_.size(); ++i) {
    const ImVec2 at = ImGui::GetCursorScreenPos();
    const Rect row{at, {at.x + std::max(1.0f, ImGui::GetContentRegionAvail().x), at.y + context.ui.pressable(24)}};
    if (mesh_view::offer_box(context, fmt::format("mesh.request.{}", i), row, false)) {
      opened_ = requests_[i];
      just_opened_ = true;
      ImGui::SetScrollY(0);
    }
    if (!ImGui::IsItemVisible()) continue;
    const mesh_view::Line line = mesh_view::summary_of(requests_[i]);
    const Tone tone = line.tone == Tone::plain ? Tone::good : line.tone;
    const float middle = (row.min.y + row.max.y) / 2;
    const std::string time = short_duration(requests_[i].hops.front().began);
    draw_icon(out, context.fonts().icon16, {at.x + 10, middle}, context.ui.theme.tone(tone), Theme::tone_icon(tone));
    draw_text_right(out, font, {row.max.x - 4, middle - 7}, context.colours().muted, time);
    draw_text_cut(out, font, {at.x + 24, middle - 7}, row.width() - 34 - text_width(font, time), context.colours().text,
                  line.text);
  }
}

void MeshView::draw(const PanelContext& context) {
  const MeshReader* reader = mesh_reader_of(context.world());
  ImGui::SetCursorPos({8, 4});
  if (!reader) {
    *this = MeshView();
    return paragraph(context.ui, context.fonts().regular14, context.colours().muted,
                     tr("This scenario has no service mesh. Drop your manifests and routes here to get one."));
  }
  const float width = ImGui::GetWindowWidth();
  const bool narrow = width < kLeastWidthForBoth;
  follow(context, *reader, width - 28 - (narrow ? 0 : kRequestsWidth));
  ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, ImVec2{0, 2});
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, ImVec2{8, 2});
  if (narrow) draw_bar(context, true);
  const bool lists = !narrow || listing_;
  ImGui::SetCursorPosX(0);
  if (!narrow || !lists) {
    if (begin_part(context, "mesh.graphs", narrow ? 0 : width - kRequestsWidth, ImGuiWindowFlags_HorizontalScrollbar)) {
      scroll_by_finger(context.ui, true);
      for (std::size_t lane = 0; lane < graphs_.size(); ++lane) draw_graph(context, lane);
      shows_worst_ = shows_worst_ && context.seeking;
    }
    ImGui::EndChild();
    if (lists) ImGui::SameLine(0, 0);
  }
  if (lists) {
    if (begin_part(context, "mesh.requests", 0, 0)) {
      if (!narrow) draw_bar(context, false);
      draw_requests(context);
    }
    ImGui::EndChild();
  }
  ImGui::PopStyleVar(2);
  if (stale_) context.ask(request::Work{});
}

std::vector<std::string> MeshView::lines() const {
  std::vector<std::string> lines;
  for (const MeshGraph& graph : graphs_) {
    lines.push_back(mesh_view::heading_of(graph).text);
    for (const MeshGraph::Edge& edge : graph.edges) lines.push_back(mesh_view::sentence_of(graph, edge));
    for (const MeshGraph::Node& node : graph.nodes)
      if (!mesh_view::notes_of(node).empty()) lines.push_back(mesh_view::sentence_of(node));
  }
  for (std::size_t i = 0; !opened_ && i < std::min(requests_.size(), kMostRequestsRead); ++i)
    lines.push_back(trf("Request: {}", mesh_view::summary_of(requests_[i]).text));
  // The text view has no rows to press, so one request is always told in full.
  const auto failed = std::find_if(requests_.begin(), requests_.end(), [](const MeshRequest& r) { return r.failed; });
  if (opened_ || !requests_.empty())
    for (mesh_view::Line& line : mesh_view::way_of(opened_                     ? *opened_
                                                   : failed == requests_.end() ? requests_[0]
                                                                               : *failed))
      lines.push_back(std::move(line.text));
  return lines;
}

std::string MeshView::probe() const {
  std::string text;
  for (const std::string& line : lines()) text += line + '\n';
  return compact_json_of(Datum::map({{"opened", opened_.has_value()}, {"text", text}}));
}

}  // namespace netsplit

#include "web/views/state/two_runs.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "core/text/json_text.h"
#include "icons.h"
#include "web/base/format.h"
#include "web/base/words.h"
#include "web/views/state/switch_row.h"

namespace netsplit {
namespace {

constexpr std::chrono::microseconds kTimeAtOnce{5000};  ///< per frame
constexpr std::uint64_t kEventsAtOnce = 200;
constexpr std::size_t kRecordBytes = std::size_t{32} << 20;  ///< for each of the two runs
constexpr std::size_t kMostRows = 60;
constexpr std::size_t kRowsTold = 6;
constexpr float kAroundRuns = 16;
constexpr float kChoiceWidth = 110;
constexpr float kChoicesOnPhone = 16;
constexpr float kTimes = 92;
constexpr float kGap = 12;

/// "They part at 5.000 000 s, event 1 234. Here: s1 crashes. There: s3 receives append entries from s1."
std::string sentence_of(const search::SideRun& left, const search::SideRun& right, const FirstDifference& difference) {
  const Time until = std::min(left.reached(), right.reached());
  if (!difference.found())
    return trf("Up to {}, both runs are the same, event by event: {} of them.", format_moment(until),
               format_count(difference.common()));
  const Time at = difference.at();
  const auto side = [&](const search::SideRun& run, const std::optional<Record>& record) {
    if (!record) return std::string(tr("nothing more happens"));
    return tell_of(run, *record) + (record->time == at ? "" : trf(", at {}", format_moment(record->time)));
  };
  const std::string there = difference.differ_inside() ? std::string(tr("the same, but with another cause or content"))
                                                       : side(right, difference.right());
  return trf("The first difference is at {}, event {}. Here: {}. There: {}.", format_moment(at),
             format_count(difference.common()), side(left, difference.left()), there);
}

/// Changes when the branches or the previous run change.
std::uint64_t stamp_of(const PanelContext& context) {
  Hasher h;
  for (const Timeline::Branch& branch : context.timeline.branches()) h.add(branch.hash);
  if (const PreviousRun* before = context.before) {
    h.add(before->scenario.seed);
    h.add(fnv1a(before->scenario.text));
    h.add(before->commands.size());
    h.add(static_cast<std::uint64_t>(before->reached.count()));
  }
  return h.value();
}

}  // namespace

/// If the chosen run no longer exists, choose the first available one, which is the likeliest to be wanted.
void TwoRunsPane::follow(const PanelContext& context) {
  neighbours_ = neighbours_of(context.timeline, context.scenario, context.before, chosen_);
  const auto is_chosen = [&](const Neighbour& n) { return n.id == chosen_; };
  if (!neighbours_.empty() && std::none_of(neighbours_.begin(), neighbours_.end(), is_chosen))
    chosen_ = neighbours_.front().id;
  const auto chosen = std::find_if(neighbours_.begin(), neighbours_.end(), is_chosen);
  if (chosen == neighbours_.end()) {
    left_.reset();
    right_.reset();
    difference_.reset();
    return;
  }
  title_ = chosen->words;
  const MadeOf wanted{chosen_,
                      context.scenario.text,
                      context.scenario.mutation,
                      context.scenario.seed,
                      context.timeline.commands(),
                      stamp_of(context)};
  if (!left_ || !(made_of_ == wanted)) {
    made_of_ = wanted;
    begin(context, neighbour_called(chosen_, context.timeline, context.scenario, context.before).value());
  }
  play(context);
}

void TwoRunsPane::begin(const PanelContext& context, NeighbourRun other) {
  reached_ = other.reached;
  left_ = std::make_unique<search::SideRun>(context.scenario, context.timeline.commands(), context.scenario.until,
                                            kRecordBytes);
  const Time until = other.scenario.until;
  right_ = std::make_unique<search::SideRun>(std::move(other.scenario), std::move(other.commands), until, kRecordBytes);
  difference_.emplace(left_->world().hosts(), right_->world().hosts());
  arrived_ = false;
  sentence_.clear();
  rows_.clear();
  lanes_.forget();
}

/// Advances both runs in step, so that both have the records being compared.
void TwoRunsPane::play(const PanelContext& context) {
  const Time left_to = context.timeline.furthest();
  const Time right_to = std::min(std::max(left_to, reached_), right_->trial().run().until());
  if (arrived_ && left_to_ == left_to && right_to_ == right_to) return;
  left_to_ = left_to;
  right_to_ = right_to;
  const auto began = std::chrono::steady_clock::now();
  bool left_there = false;
  bool right_there = false;
  do {
    if (!left_there) left_there = left_->advance_to(left_to, kEventsAtOnce);
    if (!right_there) right_there = right_->advance_to(right_to, kEventsAtOnce);
    difference_->follow(left_->recorder(), right_->recorder());
  } while (!(left_there && right_there) && std::chrono::steady_clock::now() - began < kTimeAtOnce);
  arrived_ = left_there && right_there;
  if (!arrived_) return context.ask(request::Work{});
  difference_->end(left_->recorder(), left_->reached(), right_->recorder(), right_->reached());
  gather();
}

void TwoRunsPane::gather() {
  sentence_ = sentence_of(*left_, *right_, *difference_);
  rows_.clear();
  if (!difference_->found()) return;
  rows_ = search::rows_of(
      *left_, *right_, difference_->common(),
      [](const search::SideRun& run, RecordId, const Record& r) { return tell_of(run, r); }, kMostRows + 1);
}

void TwoRunsPane::draw_choices(const PanelContext& context) {
  ImGui::Dummy({0, 4});
  if (context.phone) {
    ImGui::SetCursorPosX(kAroundRuns);
    paragraph(context.ui, context.fonts().regular14, context.colours().muted, tr("Compare with"));
  }
  SwitchRow choices(context, context.phone ? "" : tr("Compare with"), context.phone ? kChoicesOnPhone : kChoiceWidth);
  for (const Neighbour& neighbour : neighbours_)
    if (choices.add("runs.with." + neighbour.id, neighbour.words, neighbour.id == chosen_)) chosen_ = neighbour.id;
}

void TwoRunsPane::go_there(const PanelContext& context) const {
  const RecordId id = difference_->common();
  if (!difference_->left() || id >= context.timeline.recorder().end())
    return context.ask(request::Seek{difference_->at()});
  context.selection.record(id);
  context.ask(request::SeekRecord{id});
}

void TwoRunsPane::draw_finding(const PanelContext& context) {
  ImGui::Dummy({0, 6});
  if (!arrived_ && sentence_.empty()) {
    const double all =
        static_cast<double>(std::max<std::int64_t>(1, std::max(context.timeline.furthest(), reached_).count()));
    const double done = static_cast<double>(std::min(left_->reached(), right_->reached()).count());
    ImGui::SetCursorPosX(kAroundRuns);
    return paragraph(context.ui, context.fonts().regular14, context.colours().muted,
                     trf("Both runs are being simulated: {:.0f} %", std::min(100.0, done / all * 100)));
  }
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const Tone tone = difference_->found() ? Tone::active : Tone::good;
  draw_icon(*ImGui::GetWindowDrawList(), context.fonts().icon16, {at.x + kAroundRuns + 8, at.y + 9},
            context.ui.theme.tone(tone), difference_->found() ? ICON_GIT_BRANCH : Theme::tone_icon(tone));
  std::string words = sentence_;
  if (!difference_->whole())
    words += tr(" The oldest events were no longer kept, so there may be an earlier difference.");
  const float room = ImGui::GetContentRegionAvail().x - 2 * kAroundRuns - 22;
  const float height = draw_wrapped(ImGui::GetWindowDrawList(), context.fonts().regular14,
                                    {at.x + kAroundRuns + 22, at.y}, room, context.colours().text, words);
  ImGui::Dummy({room, height});
  ImGui::Dummy({0, 2});
  ImGui::SetCursorPosX(kAroundRuns);
  const ButtonLook go{.icon = ICON_CROSSHAIR,
                      .label = tr("Go there"),
                      .tip = tr("Go to the first event that only this run has"),
                      .enabled = difference_->found(),
                      .height = 28};
  if (button(context.ui, "runs.go", go)) go_there(context);
  ImGui::Dummy({0, 4});
}

float TwoRunsPane::draw_row(const PanelContext& context, const search::TwoRuns::Row& row, std::size_t number) {
  const ImVec2 min = ImGui::GetCursorScreenPos();
  const float room = ImGui::GetContentRegionAvail().x - 2 * kAroundRuns;
  const float times = context.phone ? 0 : kTimes;
  const float head = context.phone ? 16 : 0;  // on a phone the time has its own line above
  const float column = (room - times - kGap) / 2;
  ImFont* font = context.fonts().regular14;
  const auto height_of = [&](const std::string& text) { return draw_wrapped(nullptr, font, min, column, 0, text); };
  const float height = head + std::max({20.0f, height_of(row.left), height_of(row.right)}) + 4;
  ImGui::SetCursorScreenPos({min.x + kAroundRuns - 6, min.y});
  ImGui::PushID(static_cast<int>(number));
  const bool pressed = ImGui::InvisibleButton("row", {room + 12, height});
  ImGui::PopID();
  const ImVec2 box_min = ImGui::GetItemRectMin();
  const ImVec2 box_max = ImGui::GetItemRectMax();
  ImDrawList& out = *ImGui::GetWindowDrawList();
  if (ImGui::IsItemHovered()) out.AddRectFilled(box_min, box_max, context.colours().hovered, 4);
  focus_ring(context.ui, box_min, box_max, 4);
  context.ui.log.add(fmt::format("runs.row.{}", number), box_min, box_max);
  const float left = min.x + kAroundRuns;
  draw_text(out, context.fonts().mono12, {left, min.y + (context.phone ? 0 : 4)}, context.colours().muted,
            format_moment_short(row.at));
  const float y = min.y + head + 2;
  draw_wrapped(&out, font, {left + times, y}, column, context.colours().text, row.left);
  draw_wrapped(&out, font, {left + times + column + kGap, y}, column, context.colours().text, row.right);
  if (pressed && row.left_record < context.timeline.recorder().end()) {
    context.selection.record(row.left_record);
    context.ask(request::SeekRecord{row.left_record});
  } else if (pressed) {
    context.ask(request::Seek{row.at});
  }
  return height;
}

void TwoRunsPane::draw_rows(const PanelContext& context) {
  if (rows_.empty()) return;
  const ImVec2 min = ImGui::GetCursorScreenPos();
  const float room = ImGui::GetContentRegionAvail().x - 2 * kAroundRuns;
  const float times = context.phone ? 0 : kTimes;
  const float column = (room - times - kGap) / 2;
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const float left = min.x + kAroundRuns + times;
  draw_text_cut(out, context.fonts().semibold14, {left, min.y + 4}, column, context.colours().text, tr("This run"));
  draw_text_cut(out, context.fonts().semibold14, {left + column + kGap, min.y + 4}, column, context.colours().text,
                title_);
  ImGui::Dummy({0, 28});
  for (std::size_t i = 0; i < std::min(rows_.size(), kMostRows); ++i) draw_row(context, rows_[i], i);
  if (rows_.size() > kMostRows) {
    ImGui::SetCursorPosX(kAroundRuns);
    paragraph(context.ui, context.fonts().regular12, context.colours().muted,
              tr("There is more: \"netsplit compare\" on the command line shows all of it."));
  }
  ImGui::Dummy({0, 8});
}

void TwoRunsPane::draw(const PanelContext& context) {
  scroll_by_finger(context.ui);
  follow(context);
  if (neighbours_.empty() || !left_) {
    ImGui::Dummy({0, 10});
    ImGui::SetCursorPosX(kAroundRuns);
    return paragraph(context.ui, context.fonts().regular14, context.colours().muted,
                     tr("There is no other run to compare with yet. Go back in time and do something there: the future "
                        "that it replaces is kept."));
  }
  draw_choices(context);
  draw_finding(context);
  lanes_.draw(context, {*left_, *right_, *difference_, title_});
  draw_rows(context);
}

std::vector<std::string> TwoRunsPane::lines() const {
  if (sentence_.empty()) return {};
  std::vector<std::string> out{trf("Compared with another run, {}: {}", title_, sentence_)};
  for (std::size_t i = 0; i < std::min(rows_.size(), kRowsTold); ++i) {
    const auto side = [](const std::string& words) { return words.empty() ? std::string(tr("nothing")) : words; };
    out.push_back(trf("{}: here {}; there {}", format_moment(rows_[i].at), side(rows_[i].left), side(rows_[i].right)));
  }
  out.insert(out.end(), lanes_.lines().begin(), lanes_.lines().end());
  return out;
}

std::optional<Time> TwoRunsPane::parted_at() const {
  return arrived_ && difference_ && difference_->found() ? std::optional(difference_->at()) : std::nullopt;
}

std::string TwoRunsPane::probe() const {
  JsonText json;
  const bool parted = difference_ && difference_->found();
  json.object().put("with", chosen_).put("arrived", arrived_).put("parted", parted);
  json.put("at_ns", parted ? difference_->at().count() : -1).put("common", difference_ ? difference_->common() : 0);
  json.put("rows", rows_.size()).put("sentence", sentence_);
  return json.end().hand_over();
}

}  // namespace netsplit

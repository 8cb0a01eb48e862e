#include "web/model/aws/tree_rows.h"

#include <algorithm>
#include <utility>

#include "core/aws/cloud/report.h"
#include "core/base/ascii.h"
#include "core/text/plain_text.h"
#include "web/base/format.h"
#include "web/base/words.h"
#include "web/model/aws/may_answer.h"
#include "web/model/aws/reach_question.h"

namespace netsplit::aws_view {
namespace {

using Level = aws::Impact::Level;

constexpr std::size_t kMostRowsAtFirst = 100;
constexpr std::size_t kMostListed = 40;

Tone tone_of_level(Level level) {
  return level >= Level::failing ? Tone::bad : level >= Level::frozen ? Tone::waiting : Tone::active;
}

std::size_t count_in(const CloudMoment& moment, const std::vector<std::size_t>& machines, HostState state) {
  std::size_t count = 0;
  for (const std::size_t machine : machines)
    count += machine < moment.machines.size() && moment.machines[machine] == state;
  return count;
}

void add_policy(Lines& lines, const CloudMoment& moment, const aws::Policy& policy) {
  if (!policy.statements.empty()) add_line(lines, Style::heading, tr("Statements"));
  for (const aws::Statement& statement : policy.statements) {
    add_line(lines, Style::plain, statement_summary(statement));
    if (moment.runs && statement.id != 0) add_run_switch(lines, moment, policy, statement);
  }
}

/// A mark of the blast radius, which stands beside those of the run and must not read like one.
std::string would_be(Level level) {
  if (level == Level::lost) return tr("would be lost");
  if (level == Level::failing) return tr("would fail");
  if (level == Level::degraded) return tr("would degrade");
  return level == Level::frozen ? tr("would freeze") : std::string(aws::name_of(level));
}

}  // namespace

TreeRows::TreeRows(const aws::Cloud& cloud) : tree_(aws::tree_of(cloud)), folded_(tree_.size()), absent_(tree_.size()) {
  std::vector<std::size_t> at_depth;
  for (aws::TreeItem& item : tree_) {
    if (item.machines.size() == 1) item.name = cloud.machines[item.machines[0]].name;
    for (std::string* text : {&item.name, &item.detail}) *text = one_line(*text, 200);
    at_depth.resize(std::max(at_depth.size(), item.depth + 1));
    ++at_depth[item.depth];
  }
  std::size_t levels = 0;
  for (std::size_t shown = 0; levels < at_depth.size(); ++levels) {
    shown += at_depth[levels];
    if (levels > 1 && shown > kMostRowsAtFirst) break;
  }
  for (std::size_t i = 0; i < tree_.size(); ++i)
    folded_[i] = tree_[i].depth + 1 >= levels || tree_[i].kind == aws::TreeItem::Kind::identity;
  list_rows();
}

bool TreeRows::holds_others(std::size_t item) const {
  for (std::size_t i = item + 1; i < tree_.size() && tree_[i].parent == item; i = aws::end_of(tree_, i))
    if (!is_left_out(i)) return true;
  return false;
}

bool TreeRows::is_left_out(std::size_t item) const {
  if (!absent_[item] || !filter_.empty()) return false;
  return !selected_ || *selected_ < item || *selected_ >= aws::end_of(tree_, item);
}

void TreeRows::leave_out_absent(const CloudMoment& moment) {
  std::vector<bool> absent(tree_.size());
  std::vector<bool> has_content(tree_.size());
  for (std::size_t i = tree_.size(); i-- > 0;) {
    const aws::TreeItem& item = tree_[i];
    // A region is in the tree only because of what is in it.
    absent[i] = item.machines.empty() ? item.kind == aws::TreeItem::Kind::region && !has_content[i]
                                      : count_in(moment, item.machines, HostState::absent) == item.machines.size();
    if (!absent[i] && item.parent) has_content[*item.parent] = true;
  }
  if (std::exchange(absent_, absent) != absent) list_rows();
}

void TreeRows::list_rows() {
  std::vector<bool> wanted(tree_.size(), filter_.empty());
  for (std::size_t i = tree_.size(); !filter_.empty() && i-- > 0;) {
    const aws::TreeItem& item = tree_[i];
    if (wanted[i] || lower_case(item.name + ' ' + item.title + ' ' + item.detail).find(filter_) != std::string::npos)
      wanted[i] = wanted[item.parent.value_or(i)] = true;
  }
  rows_.clear();
  for (std::size_t i = 0; i < tree_.size(); i = is_folded(i) || is_left_out(i) ? aws::end_of(tree_, i) : i + 1)
    if (wanted[i] && !is_left_out(i)) rows_.push_back(i);
}

void TreeRows::fold(std::size_t item, bool folded) {
  folded_[item] = folded;
  list_rows();
}

void TreeRows::filter(std::string_view text) {
  filter_ = lower_case(text);
  list_rows();
}

std::optional<std::size_t> TreeRows::find(const std::string& name) const {
  const auto found = aws::find_item(tree_, name);
  return std::holds_alternative<std::size_t>(found) ? std::optional(std::get<std::size_t>(found)) : std::nullopt;
}

void TreeRows::select(const CloudMoment& moment, std::optional<std::size_t> item) {
  selected_ = item;
  for (auto above = item ? tree_[*item].parent : item; above; above = tree_[*above].parent) folded_[*above] = false;
  list_rows();
  follow(moment);
}

void TreeRows::follow(const CloudMoment& moment) {
  radius_ =
      selected_ ? aws::blast_radius(*moment.cloud, tree_, *selected_, moment.state.switched_off) : aws::BlastRadius{};
}

Mark TreeRows::impact_of(std::size_t item) const {
  if (!selected_) return {};
  if (const Level own = radius_.impacts[item].level; own != Level::none) return {would_be(own), tone_of_level(own)};
  Level worst = Level::none;
  std::size_t count = 0;
  for (std::size_t i = item, end = is_folded(item) ? aws::end_of(tree_, item) : item; i < end; ++i) {
    worst = std::max(worst, radius_.impacts[i].level);
    count += radius_.impacts[i].level != Level::none;
  }
  return count == 0 ? Mark{} : Mark{trf("{} affected", count), tone_of_level(worst)};
}

Mark TreeRows::state_of(const CloudMoment& moment, std::size_t item) const {
  if (!moment.runs) return {};
  std::vector<std::size_t> machines;
  for (std::size_t i = item, end = is_folded(item) ? aws::end_of(tree_, item) : item + 1; i < end; ++i)
    machines.insert(machines.end(), tree_[i].machines.begin(), tree_[i].machines.end());
  const std::size_t down = count_in(moment, machines, HostState::down);
  const std::size_t off = down > 0 ? down : count_in(moment, machines, HostState::absent);
  const char* const word = down > 0 ? tr("down") : tr("absent");
  if (off == 0) return {};
  return {off == machines.size() ? word : trf("{} of {} {}", off, machines.size(), word),
          down > 0 ? Tone::bad : Tone::plain};
}

std::string TreeRows::sentence_of(const CloudMoment& moment, std::size_t item) const {
  const aws::TreeItem& shown = tree_[item];
  std::string text = shown.title + ' ' + shown.name;
  if (shown.parent) text = trf("{} in {}", text, tree_[*shown.parent].name);
  for (const std::string& part : {std::string(shown.scope ? aws::name_of(*shown.scope) : ""), shown.detail,
                                  state_of(moment, item).text, impact_of(item).text})
    if (!part.empty()) text += ", " + part;
  return text;
}

Lines TreeRows::radius_lines(const CloudMoment& moment) const {
  const aws::TreeItem& chosen = tree_[*selected_];
  Lines lines;
  add_line(lines, Style::verdict, trf("Blast radius of the {} {}", chosen.title, chosen.name));
  add_line(lines, Style::plain, radius_.summary).detail =
      chosen.policy ? "" : tr("This is what would happen if it alone failed, whatever is down now.");
  const auto in_state = [&](HostState state) { return count_in(moment, radius_.machines, state); };
  if (const std::size_t up = in_state(HostState::up) + in_state(HostState::paused); up > 0)
    add_line(lines, Style::button, up == 1 ? tr("Break it: crash 1 node") : trf("Break it: crash {} nodes", up),
             Tone::bad)
        .target = "break";
  if (const std::size_t down = in_state(HostState::down); down > 0)
    add_line(lines, Style::button,
             down == 1 ? tr("Restore it: restart 1 node") : trf("Restore it: restart {} nodes", down))
        .target = "restore";
  if (chosen.policy) add_policy(lines, moment, *chosen.policy);
  // What is inside fails as a matter of course, so the rest comes first.
  const std::size_t end = aws::end_of(tree_, *selected_);
  std::size_t count = 0;
  for (const Level level : {Level::failing, Level::degraded, Level::frozen, Level::lost, Level::bound})
    for (std::size_t i = 0; i < tree_.size(); ++i) {
      const aws::TreeItem& item = tree_[i];
      if (radius_.impacts[i].level != level || (i >= *selected_ && i < end && !item.scope) || i == *selected_) continue;
      if (count == 0) add_line(lines, Style::heading, tr("Affected"));
      if (++count > kMostListed) continue;
      const std::string place = item.parent ? trf(" in {}", tree_[*item.parent].name) : "";
      add_line(lines, Style::plain, fmt::format("{} ({}){}: {}", item.name, item.title, place, would_be(level)),
               tone_of_level(level))
          .detail = one_line(radius_.impacts[i].reason, 800);
    }
  if (count > kMostListed) add_line(lines, Style::note, trf("and {} more, which the tree marks", count - kMostListed));
  add_notes(lines, tr("Not taken into account"), radius_.limits);
  return lines;
}

Lines refusal_lines(const CloudMoment& moment) {
  Lines lines;
  if (!moment.runs) return lines;
  const std::vector<CloudState::Refusal>& refusals = moment.state.refusals;
  add_line(lines, Style::heading, tr("Refused calls"));
  if (refusals.empty()) add_line(lines, Style::note, tr("None so far."));
  for (std::size_t i = 0; i < std::min(refusals.size(), kMostListed); ++i) {
    const CloudState::Refusal& refusal = refusals[i];
    Line& line = add_line(lines, Style::plain,
                          trf("{} to {}: {}", moment.cloud->machines[refusal.from].name,
                              moment.cloud->machines[refusal.to].name, refusal.error),
                          Tone::bad);
    line.detail = one_line(
        trf("{} so far, the last at {}: {}", format_count(refusal.count), short_duration(refusal.last), refusal.cause),
        800);
    if (!refusal.action.empty() || is_about_route(*moment.cloud, refusal)) line.target = fmt::format("refusal/{}", i);
  }
  if (refusals.size() > kMostListed) add_line(lines, Style::note, trf("and {} more", refusals.size() - kMostListed));
  if (!moment.state.bill.empty()) add_notes(lines, tr("The bill"), {moment.state.bill});
  return lines;
}

}  // namespace netsplit::aws_view

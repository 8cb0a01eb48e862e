// What the `marks` of a timeline add to its history.
#include <algorithm>
#include <cctype>

#include "core/protocols/facts.h"
#include "core/scenario/measures/measure.h"
#include "web/model/diagram/timeline_history.h"

namespace netsplit::diagram::timeline {
namespace {

using Shape = TimelineMark::Shape;

bool is_for(const TimelineMark& mark, const World& world, NodeId node) {
  return mark.nodes.empty() || std::count(mark.nodes.begin(), mark.nodes.end(), world.host(node).name) > 0;
}

/// Where the value stands in the text as a whole word.
std::size_t mention_of(std::string_view value, std::string_view text) {
  const auto is_letter = [&](std::size_t i) {
    return i < text.size() && std::isalnum(static_cast<unsigned char>(text[i])) != 0;
  };
  std::size_t at = text.find(value);
  while (at != std::string_view::npos && (is_letter(at - 1) || is_letter(at + value.size())))
    at = text.find(value, at + 1);
  return at;
}

std::string with_values(const Step& step, std::string_view text, const lesson::Scope& scope) {
  std::string all;
  for (const TextPart& part : parts_of(text)) {
    if (!part.names_measure)
      all += part.text;
    else if (const auto value = step.reader().values().read(part.text, scope))
      all += step.reader().reworded(value->text).text;
    else
      all += "–";
  }
  return all;
}

bool is_running(const World& world, NodeId node, std::string_view timer) {
  const std::vector<ArmedTimer> timers = world.timers(node);
  return std::any_of(timers.begin(), timers.end(), [&](const auto& armed) { return armed.timer.label->name == timer; });
}

}  // namespace

Look History::look_of(lesson::ShownText text) {
  Look look{std::move(text.text), text.tone};
  std::array<std::size_t, 2> places{std::string::npos, std::string::npos};
  for (std::size_t i = 0; i < content_.values.size() && !look.text.empty(); ++i) {
    const std::size_t at = mention_of(content_.values[i], look.text);
    if (at >= places[1]) continue;
    places[1] = at;
    look.hues[1] = static_cast<int>(i);
    if (at >= places[0]) continue;
    std::swap(places[0], places[1]);
    std::swap(look.hues[0], look.hues[1]);
  }
  return look;
}

Look History::filled(const Step& step, const LessonPicture::Text& text, const lesson::Scope& scope) {
  lesson::RunValues& values = step.reader().values();
  Tone tone = text.tone;
  if (lesson::is_true(values.read(text.good_if, scope))) tone = Tone::good;
  if (lesson::is_true(values.read(text.bad_if, scope))) tone = Tone::bad;
  return look_of({with_values(step, text.text, scope), tone});
}

/// Fills `scope` with the fields of the record and of its node. `words` are those of the record's message.
const TimelineMark* History::mark_for(const Step& step, RecordId id, const Record& record, lesson::Scope& scope) {
  for (const TimelineMark& mark : marks_) {
    if (mark.record != record.kind || (!mark.label.empty() && mark.label != record.label->name) ||
        !is_for(mark, step.world(), record.node))
      continue;
    if (scope.node == kNobody) {
      scope = lesson::scope_of(step.timeline, record);
      scope.node = record.node;
      scope.is_past = false;
      if (const Arrow* message = arrow(record.kind == RecordKind::sent ? id : record.cause))
        scope.add("words", content_.look(*message).text);
    }
    if (step.reader().values().holds(mark.text.shown_if, scope)) return &mark;
  }
  return nullptr;
}

void History::connect(const Step& step, const TimelineMark& mark, const lesson::Scope& scope, Tone tone,
                      Link::End end) {
  constexpr std::size_t kMostNames = 1024;
  const auto earlier = named_.find(with_values(step, mark.after, scope));
  if (earlier != named_.end() && (mark.text.bad_if.empty() || tone == Tone::bad))
    content_.links.push_back({step.now(), earlier->second, end, {with_values(step, mark.because, scope), tone}});
  if (named_.size() == kMostNames) named_.clear();
  if (!mark.name.empty()) named_[with_values(step, mark.name, scope)] = end;
}

void History::stamp(const Step& step, const TimelineMark& mark, const lesson::Scope& scope) {
  Stamp made{scope.node, step.now(), filled(step, mark.text, scope)};
  const auto earliest = step.reader().values().read(mark.earliest, scope);
  const auto latest = step.reader().values().read(mark.latest, scope);
  if (earliest && earliest->number && latest && latest->number)
    made.interval = {Time{*earliest->number}, Time{*latest->number}};
  connect(step, mark, scope, made.look.tone, {scope.node, made.interval ? made.interval->second : made.at});
  add(std::move(made));
}

void History::watch(const Step& step, const TimelineMark& mark, NodeId node, Watch& last) {
  const World& world = step.world();
  const lesson::Scope scope{node};
  // A node that is down still describes what it knew before.
  const bool holds = !is_off(world.state(node)) && (mark.label.empty() || is_running(world, node, mark.label)) &&
                     step.reader().values().holds(mark.text.shown_if, scope);
  Look look = holds ? filled(step, mark.text, scope) : Look{};
  if (mark.shape == Shape::stamp) {
    if (holds && std::exchange(last.text, look.text) != look.text) stamp(step, mark, scope);
    return;
  }
  if (std::exchange(last.text, look.text) == look.text) return;
  if (last.bar) close_bar(*last.bar, step.now(), Outcome::ok);
  last.bar.reset();
  if (!holds) return;
  last.bar = open_bar({Bar::Kind::state, node, step.now(), kForever, 0, look});
  connect(step, mark, scope, look.tone, {node, step.now(), last.bar});
}

void History::follow_marks(const Step& step) {
  const World& world = step.world();
  for (std::size_t i = 0; i < watches_.size(); ++i) {
    const TimelineMark& mark = marks_[i / shown_.size()];
    const NodeId node = shown_[i % shown_.size()];
    std::optional<Line>& own = content_.lines[index_of(node)];
    if (!own || mark.record || !is_for(mark, world, node)) continue;
    if (mark.shape == Shape::calls)
      own->has_calls = true;
    else if (mark.shape == Shape::clock)
      own->clock_error.set(step.now(), world.clock(node).wall(step.now()) - step.now());
    else
      watch(step, mark, node, watches_[i]);
  }
}

void History::send_call_part(const Step& step, const Packet& packet) {
  const auto has_calls = [&](NodeId node) { return line(node) && line(node)->has_calls; };
  if (!has_calls(packet.from) && !has_calls(packet.to)) return;
  using Kind = facts::CallPart::Kind;
  for (const facts::CallPart& part : facts_of<facts::CallPart>(*packet.message)) {
    if (part.kind == Kind::asks && has_calls(packet.from)) {
      Bar call{.kind = Bar::Kind::call, .node = packet.from, .begin = step.now(), .peer = packet.to};
      call.attempt = part.attempt;
      calls_[{packet.from, part.id}] = open_bar(std::move(call), part.operation);
    }
    if (part.kind == Kind::cancels) end_call(step, {packet.from, part.id}, Outcome::unknown);
    if ((part.kind == Kind::answers || part.kind == Kind::refuses) && has_calls(packet.to))
      answers_[packet.id] = {part.id, part.kind == Kind::answers ? Outcome::ok : Outcome::fail};
  }
}

void History::end_call(const Step& step, CallKey key, Outcome outcome) {
  const auto open = calls_.extract(key);
  Bar* call = open ? close_bar(open.mapped(), step.now(), outcome) : nullptr;
  if (!call) return;
  lesson::Scope scope{call->node};
  scope.add("took", duration_text(call->end - call->begin));
  scope.add("attempt", std::to_string(call->attempt));
  scope.add("outcome", std::string(name_of(outcome)));
  scope.add("peer", step.world().host(call->peer).name);
  for (const TimelineMark& mark : marks_)
    if (mark.shape == Shape::calls && is_for(mark, step.world(), call->node) &&
        step.reader().values().holds(mark.text.shown_if, scope)) {
      call->closed = filled(step, mark.text, scope);
      return connect(step, mark, scope, call->closed.tone, {call->node, call->end, open.mapped()});
    }
}

}  // namespace netsplit::diagram::timeline

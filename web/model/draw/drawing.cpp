#include "web/model/draw/drawing.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include "core/edit/annotations.h"
#include "core/edit/draft_insert.h"
#include "core/edit/draft_names.h"
#include "core/edit/load.h"
#include "core/edit/parts.h"
#include "web/base/format.h"
#include "web/base/words.h"
#include "web/model/draw/design_words.h"
#include "web/model/draw/part_graph.h"

namespace netsplit {
namespace {

constexpr std::size_t kMostVersions = 500;

const LineKind* kind_of_step(const DraftLine& line, std::string_view action) {
  const auto kinds = line_kinds();
  const auto found = std::find_if(kinds.begin(), kinds.end(), [&](const LineKind& k) {
    return k.from == line.kind->from && k.to == line.kind->to && k.action == action;
  });
  return found == kinds.end() ? nullptr : &*found;
}

Expected<Patch> separated(const ScenarioDocument& document, std::size_t a, std::size_t b) {
  Revision revision(document);
  for (const auto& [from, to] : {std::pair(a, b), std::pair(b, a)})
    while (true) {
      const std::vector<DraftLine> lines = parts_in(revision.document()).at(from).lines;
      const auto line = std::find_if(lines.begin(), lines.end(),
                                     [end = to](const DraftLine& l) { return l.to == end && !l.place.empty(); });
      if (line == lines.end()) break;
      auto cut = disconnected(revision.document(), *line);
      if (std::holds_alternative<InputError>(cut)) return cut;
      revision.apply(std::get<Patch>(cut));
    }
  return revision.patch();
}

}  // namespace

void Drawing::end() {
  on_ = false;
  line_from = kNone;
}

void Drawing::follow(const ScenarioDocument& open_document) {
  if (!versions_.empty() && document().text() == open_document.text()) return;
  line_from = kNone;
  subject = {};
  request_.clear();
  versions_ = {{open_document, {}, {}}};
  at_ = 0;
  open(0);
}

void Drawing::open(std::size_t version) {
  // The typed values are many times as large as the text, so only the open version keeps them.
  if (version != at_) versions_[at_].document = ScenarioDocument(document().text());
  at_ = version;
  const std::size_t parts_before = parts_.size();
  const std::size_t frames_before = frames_.size();
  const std::string place = request() ? request()->place : "";
  parts_ = parts_in(document());
  frames_ = frames_of(document());
  const std::vector<NamedRequest> before = std::exchange(requests_, named_requests(document()));
  if (parts_.size() != parts_before || frames_.size() != frames_before) subject = {};
  // A note that was just added is the selected one.
  if (const std::size_t had = std::exchange(notes_, document().written(kNotesPlace).items.size()); notes_ != had)
    subject = {.note = version > 0 && notes_ > had ? had : kNone};
  // A request that was just added or renamed is the chosen one.
  for (const NamedRequest& now : requests_) {
    const bool is_new =
        std::none_of(before.begin(), before.end(), [&](const NamedRequest& r) { return r.path == now.path; });
    if (is_new && parts_.size() == parts_before && (version > 0 || now.place == place)) request_ = now.path;
  }
  choose_request(request() ? request_ : "");
  load_ = parts_.empty() ? 0 : load_of(load_sources(document()));
  zoned_ = !parts_.empty() && has_zones(document());
}

std::string Drawing::title_of(std::size_t part) const { return name_of_box(parts_[part], parts_); }

Expected<Patch> Drawing::completed(Revision& revision, const Expected<Patch>& more) {
  const auto* patch = std::get_if<Patch>(&more);
  return patch ? revision.apply(*patch).patch() : more;
}

std::size_t Drawing::part_of(std::size_t node) const {
  for (std::size_t part = 0; part < parts_.size(); ++part) {
    if (node < parts_[part].nodes.size()) return part;
    node -= parts_[part].nodes.size();
  }
  return kNone;
}

std::vector<std::size_t> Drawing::boxed_parts() const {
  std::vector<std::size_t> boxed;
  for (std::size_t i = 0; i < parts_.size(); ++i)
    if (owner_of(parts_, i) == i || !parts_[i].companions.empty()) boxed.push_back(i);
  return boxed;
}

std::vector<std::size_t> Drawing::targets_of(std::size_t part) const {
  std::vector<std::size_t> targets;
  for (std::size_t to = 0; to < parts_.size(); ++to)
    if (const auto is_it =
            [&](const DraftLine& line) { return line.to == to && (is_step(*line.kind) || takes_routes(*line.kind)); };
        can_connect(parts_, part, to) ||
        (request() && std::any_of(parts_[part].lines.begin(), parts_[part].lines.end(), is_it) &&
         std::count(way_.hops.begin(), way_.hops.end(), std::pair(part, to)) == 0))
      targets.push_back(to);
  return targets;
}

Expected<Drawing::Change> Drawing::change(const request::Draw& asked, const ScenarioDocument& from,
                                          Time surge_at) const {
  if (asked.what == request::Draw::What::write)
    return Change{.document = ScenarioDocument(asked.text), .what = tr("The text was changed."), .is_typed = true};
  Proposal proposal = propose(asked, from, surge_at);
  if (const auto* error = std::get_if<InputError>(&proposal.patch)) return *error;
  auto patched = from.with(std::get<Patch>(proposal.patch));
  if (const auto* changed = std::get_if<ScenarioDocument>(&patched))
    if (const Patch labels = with_labels_updated(from, *changed); !labels.empty()) patched = changed->with(labels);
  if (const auto* error = std::get_if<InputError>(&patched)) return *error;
  const auto& next = std::get<ScenarioDocument>(patched);
  // Its first node is taken from the name, because reading the typed values of a large system for this would be slow.
  const std::string name =
      proposal.chosen_part == kNone ? "" : next.written(entry_field(proposal.chosen_part, "name")).text;
  return Change{next, std::move(proposal.what), name.substr(0, name.find("..")), asked.only_changes_picture()};
}

Drawing::Proposal Drawing::propose(const request::Draw& asked, const ScenarioDocument& from, Time surge_at) const {
  using What = request::Draw::What;
  if (asked.what == What::add) return added(asked, from);
  if (asked.what == What::zones) {
    Revision tidy(from);
    tidy.apply(without_positions(from));
    return {completed(tidy, with_zones(tidy.document(), asked.amount != 0)),
            asked.amount != 0 ? tr("The system is spread over three zones.") : tr("The zones were removed.")};
  }
  if (asked.what == What::load || asked.what == What::spike || asked.what == What::ramp)
    return load_changed(asked, from, surge_at);
  if (asked.what == What::remove_faults) return {Patch{Edit::remove("/faults")}, tr("The faults were removed.")};
  if (asked.what == What::set)
    return {if_loadable(Revision(from).apply(asked.patch)),
            asked.text.empty() ? tr("A setting was changed.") : asked.text};
  if (asked.what == What::tidy) return {without_positions(from), tr("The boxes were arranged.")};
  if (asked.what >= What::add_request) return request_changed(asked, from);
  if (asked.what >= What::add_frame) return frame_changed(asked, from, surge_at);
  if (asked.what >= What::add_note) return annotated(asked, from);
  if (asked.what == What::title)
    return {Patch{Edit::set("/title", asked.text)}, trf("The system is now called {}.", asked.text)};
  if (asked.part >= parts_.size()) return {InputError{"", tr("found no such part, expected one of this system")}};
  if (!asked.further.empty()) return several_changed(asked, from);
  const DraftPart& part = parts_[asked.part];
  const std::string other = asked.other < parts_.size() ? parts_[asked.other].name : "";
  switch (asked.what) {
    case What::move: return moved(asked, from);
    case What::duplicate:
    case What::shard:
    case What::standby: return copied(asked, from);
    case What::remove: return {without_part(from, asked.part), trf("{} was removed.", part.name)};
    case What::rename:
      return {labelled(from, asked.part, asked.text), trf("{} is now called {}.", part.name, asked.text), asked.part};
    case What::count:
      return {with_count(from, asked.part, static_cast<int>(asked.amount)),
              trf("Number of {}: {}.", stem_of_part(part.name), asked.amount), asked.part};
    case What::connect:
      return {connected(from, asked.part, asked.other, request_),
              trf("{} and {} are now connected.", part.name, other)};
    case What::separate:
      return {separated(from, asked.part, asked.other), trf("{} and {} are no longer connected.", part.name, other)};
    default: return line_changed(asked, from);
  }
}

Drawing::Proposal Drawing::load_changed(const request::Draw& asked, const ScenarioDocument& from, Time at) {
  using What = request::Draw::What;
  if (load_sources(from).empty()) return {InputError{"", tr("found no load, expected clients with a rate")}};
  if (asked.what == What::load) {
    const double load = std::clamp(static_cast<double>(asked.amount), 1.0, kMostLoad);
    return {with_load(from, load), trf("The load is now {}.", request_rate_words(load))};
  }
  if (asked.what == What::spike)
    return {with_surge(from, Surge::spike, at), trf("The load spikes at {}.", short_duration(at))};
  return {with_surge(from, Surge::ramp, at), trf("The load rises from {} on.", short_duration(at))};
}

Drawing::Proposal Drawing::added(const request::Draw& asked, const ScenarioDocument& from) const {
  const PartKind* kind = find_part_kind(asked.text);
  if (!kind) return {InputError{"", tr("found no such part, expected one of this system")}};
  // A level begins with nothing selected, and a loose part would only cost money.
  const bool joins_anyway = asked.part == kNone && !asked.frame && from["challenge"].is_written();
  const auto next = with_part_beside(from, *kind, joins_anyway ? 0 : asked.part, request_);
  if (const auto* error = std::get_if<InputError>(&next)) return {*error};
  const NewPart& part = std::get<NewPart>(next);
  std::string what = part.connected_to.empty() ? trf("Added: {}.", part.name)
                                               : trf("Added: {}, connected to {}.", part.name, part.connected_to);
  return {placed(asked, Revision(from).apply(part.patch), *kind), std::move(what), parts_.size()};
}

Drawing::Proposal Drawing::line_changed(const request::Draw& asked, const ScenarioDocument& from) const {
  using What = request::Draw::What;
  const DraftPart& part = parts_[asked.part];
  if (asked.other >= part.lines.size())
    return {InputError{"", tr("found no such connection, expected one of this system")}};
  const DraftLine& line = part.lines[asked.other];
  const std::string& to = parts_[line.to].name;
  if (asked.what == What::route)
    return {routed(from, asked.part, line, asked.text), trf("{} has a new route to {}.", part.name, to)};
  if (asked.what == What::timeout)
    return {with_timeout(line, Duration{asked.amount}), trf("{} has a new timeout for {}.", part.name, to)};
  if (asked.what == What::attempts)
    return {with_attempts(from, line, static_cast<int>(asked.amount)),
            trf("{} asks {} at most {} times.", part.name, to, asked.amount)};
  if (const LineKind* kind = asked.what == What::action ? kind_of_step(line, asked.text) : nullptr)
    return {with_kind(from, line, *kind), trf("{} {} {}.", part.name, tr(kind->verb), to)};
  return {disconnected(from, line), trf("{} and {} are no longer connected.", part.name, to)};
}

void Drawing::made(const Change& change) {
  if (!versions_.empty() && document().text() == change.document.text() && change.commands.empty()) return;
  versions_.resize(at_ + 1);
  versions_.push_back(change);
  open(at_ + 1);
  if (versions_.size() <= kMostVersions) return;
  versions_.erase(versions_.begin());
  --at_;
}

Drawing::Change Drawing::undo() {
  assert(at_ > 0);
  const std::string what = versions_[at_].what;
  open(at_ - 1);
  return {document(), trf("Undone: {}", what), {}, versions_[at_ + 1].only_moves, versions_[at_ + 1].commands};
}

const ScenarioDocument* Drawing::undone_typing() const {
  for (std::size_t i = versions_.size(); i > at_ + 1; --i)
    if (versions_[i - 1].is_typed) return &versions_[i - 1].document;
  return nullptr;
}

Drawing::Change Drawing::redo() {
  assert(at_ + 1 < versions_.size());
  open(at_ + 1);
  return {document(), trf("Redone: {}", versions_[at_].what), versions_[at_].chosen, versions_[at_].only_moves};
}

}  // namespace netsplit

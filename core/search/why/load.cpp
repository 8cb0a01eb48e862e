#include "core/search/why/load.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "core/base/sort_stably.h"
#include "core/contracts/pending_request.h"
#include "core/contracts/standard_names.h"

namespace netsplit::search {
namespace {

/// Fields that count queued work: a role's, and its machine's.
constexpr std::array<std::string_view, 2> kPiles{standard::kWaiting, "machine/tasks waiting"};
constexpr std::int64_t kWorthTelling = 10;  ///< shorter queues occur in any run

/// The fields in which a role counts the work that arrived, that it finished and that it refused.
struct Counts {
  std::string_view what;
  std::string_view came;
  std::string_view done;
  std::string_view refused;
};
constexpr std::array<Counts, 2> kCounts{{{"requests", standard::kRequests, standard::kOk, standard::kTurnedAway},
                                         {"messages", standard::kPublished, standard::kAcknowledged, {}}}};

constexpr std::int64_t kFewestCalls = 5;
constexpr Duration kShortlyBefore = std::chrono::seconds{2};

std::string path_in_group(const std::string& group, std::string_view field) { return group + '/' + std::string(field); }

/// A group of fields is named after those whom it calls, by number: "calls to #2 #3".
bool speaks_of(std::string_view group, NodeId node) {
  const std::string name = "#" + std::to_string(index_of(node));
  const auto at = group.find(name);
  return at != group.npos && (at + name.size() == group.size() || group[at + name.size()] == ' ');
}

/// Who was asked by whom, and how often.
std::map<std::pair<NodeId, NodeId>, std::uint64_t> calls_in(const Evidence& e, Window window) {
  std::map<std::pair<NodeId, NodeId>, std::uint64_t> calls;
  const Recorder& recorder = e.recorder();
  recorder.for_each(recorder.first_at(window.from), recorder.end(), [&](RecordId, const Record& r) {
    if (r.kind == RecordKind::sent && is_request(*r.label)) ++calls[{r.node, r.peer}];
    return r.time <= window.to;
  });
  return calls;
}

/// The groups in which a node counts its calls.
std::vector<std::string> groups_of(const Evidence& e, NodeId caller) {
  const std::string attempts = path_in_group("", standard::kAttempts);
  std::vector<std::string> groups;
  for (const FieldHistory::Field& field : e.fields().fields(caller))
    if (field.path.ends_with(attempts)) groups.push_back(field.path.substr(0, field.path.size() - attempts.size()));
  return groups;
}

/// It has no room for much of what comes.
bool overflows(const Evidence& e, NodeId node, Window window) {
  const auto flow = flow_of(e, node, window);
  return flow && flow->refused && 4 * flow->refused->number() >= flow->came.number();
}

/// Compared with how it was a while before. A queue that was full by then can't grow, but turns away what comes.
std::vector<Pile> all_piles(const Evidence& e, Window window) {
  const Time before = std::max(Time{}, window.from - std::min<Duration>((window.to - window.from) / 4, kShortlyBefore));
  std::vector<Pile> piles;
  for (std::size_t i = 0; i < e.world().nodes(); ++i)
    for (const std::string_view path : kPiles) {
      const auto last = field_at(e, node_id(i), path, window.to);
      if (!last || last->number() < kWorthTelling) continue;
      const auto first = field_at(e, node_id(i), path, before);
      if (!first || (last->number() < 2 * first->number() && !overflows(e, node_id(i), window))) continue;
      piles.push_back({node_id(i), *first, *last});
      break;
    }
  return piles;
}

}  // namespace

std::optional<Pile> growing_pile(const Evidence& e, Window window) {
  const std::vector<Pile> piles = all_piles(e, window);
  const auto calls = calls_in(e, window);
  const Pile* chosen = nullptr;
  for (const Pile& pile : piles) {
    const auto waits_for_another = [&](const Pile& other) {
      return other.node != pile.node && calls.contains({pile.node, other.node});
    };
    if (std::any_of(piles.begin(), piles.end(), waits_for_another)) continue;
    if (!chosen || pile.last.number() > chosen->last.number()) chosen = &pile;
  }
  return chosen ? std::optional(*chosen) : std::nullopt;
}

std::optional<Flow> flow_of(const Evidence& e, NodeId node, Window window) {
  for (const Counts& c : kCounts) {
    const auto came = growth(e, node, c.came, window);
    const auto done = growth(e, node, c.done, window);
    if (!came || !done || came->number() == 0) continue;
    return Flow{c.what, *came, *done, c.refused.empty() ? std::nullopt : growth(e, node, c.refused, window)};
  }
  return std::nullopt;
}

Calls calls_to(const Evidence& e, NodeId node, Window window) {
  Calls calls;
  for (const auto& called : calls_in(e, window)) {
    const auto& ends = called.first;
    if (ends.second != node) continue;
    for (const std::string& group : groups_of(e, ends.first)) {
      // One that calls several has a group for each.
      if (group.find('#') != group.npos && !speaks_of(group, node)) continue;
      const auto add = [&](std::string_view field, std::int64_t& sum) {
        auto figure = growth(e, ends.first, path_in_group(group, field), window);
        if (!figure) return;
        sum += figure->number();
        calls.figures.push_back(*std::move(figure));
      };
      calls.callers.push_back(ends.first);
      add(standard::kAttempts, calls.attempts);
      add(standard::kRetries, calls.retries);
      add(standard::kOk, calls.in_time);
      add(standard::kLateAnswers, calls.too_late);
      break;
    }
  }
  return calls;
}

std::optional<DeadEnd> dead_end(const Evidence& e, Window window) {
  const auto calls = calls_in(e, window);
  std::vector<DeadEnd> all;
  for (std::size_t i = 0; i < e.world().nodes(); ++i)
    for (const std::string& group : groups_of(e, node_id(i))) {
      if (group.find('#') == group.npos) continue;
      const auto attempts = growth(e, node_id(i), path_in_group(group, standard::kAttempts), window);
      const auto ok = growth(e, node_id(i), path_in_group(group, standard::kOk), window);
      if (attempts && ok && attempts->number() >= kFewestCalls && 4 * ok->number() < attempts->number())
        all.push_back({node_id(i), with_names(group, e.world()), *attempts, *ok});
    }
  const DeadEnd* last = nullptr;
  for (const DeadEnd& d : all) {
    const auto because_of = [&](const DeadEnd& other) {
      return other.caller != d.caller && calls.contains({d.caller, other.caller});
    };
    if (std::any_of(all.begin(), all.end(), because_of)) continue;
    if (!last || d.attempts.number() > last->attempts.number()) last = &d;
  }
  return last ? std::optional(*last) : std::nullopt;
}

std::optional<Repeated> handed_out_again(const Evidence& e, Window window) {
  std::optional<Repeated> most;
  for (std::size_t i = 0; i < e.world().nodes(); ++i)
    if (auto times = growth(e, node_id(i), standard::kRedelivered, window); times && times->number() >= kFewestCalls)
      if (!most || times->number() > most->times.number()) most = Repeated{node_id(i), *std::move(times)};
  return most;
}

std::optional<Poison> poison_in(const Evidence& e, Window window) {
  std::map<std::uint32_t, Poison> all;
  std::size_t failures = 0;
  const Recorder& recorder = e.recorder();
  recorder.for_each(recorder.first_at(window.from), recorder.end(), [&](RecordId id, const Record& r) {
    if (r.time > window.to) return false;
    if (r.kind != RecordKind::note || r.label->name != standard::kHandlingFailed) return true;
    ++all.try_emplace(r.value, Poison{r.value, id, 0}).first->second.failures;
    ++failures;
    return true;
  });
  // Where much fails for another reason, it isn't one message.
  for (const auto& [message, poison] : all)
    if (poison.failures >= 5 && 5 * poison.failures >= 4 * failures) return poison;
  return std::nullopt;
}

std::vector<Losses> losses_in(const Evidence& e, Window window) {
  std::map<std::pair<NodeId, NodeId>, Losses> all;
  const Recorder& recorder = e.recorder();
  recorder.for_each(recorder.first_at(window.from), recorder.end(), [&](RecordId id, const Record& r) {
    if (r.time > window.to) return false;
    if (r.kind == RecordKind::delivered)
      if (const auto known = all.find({r.peer, r.node}); known != all.end()) known->second.all = false;
    if (r.kind != RecordKind::dropped || r.peer == kNobody || r.node == kNobody) return true;
    Losses& losses = all.try_emplace({r.node, r.peer}, Losses{r.node, r.peer, id, r.reason, 0, true}).first->second;
    if (losses.reason != r.reason) losses = {r.node, r.peer, id, r.reason, 0, true};
    ++losses.dropped;
    return true;
  });
  std::vector<Losses> most;
  for (const auto& [ends, losses] : all)
    if (losses.dropped >= 3) most.push_back(losses);
  sort_stably(most, [](const Losses& a, const Losses& b) { return a.dropped > b.dropped; });
  if (most.size() > 2) most.resize(2);
  return most;
}

}  // namespace netsplit::search

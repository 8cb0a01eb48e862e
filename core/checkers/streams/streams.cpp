#include "core/checkers/streams/streams.h"

#include <algorithm>
#include <span>
#include <utility>

#include "core/checkers/history/flat_table.h"
#include "core/checkers/streams/stream_log.h"

namespace netsplit::checkers::streams {
namespace {

/// Each record that should not have been given to a consumer, once.
void find_wrong_reads(const StreamHistory& history, StreamVerdict& verdict) {
  std::vector<bool> told(history.records.size());
  for (std::uint32_t s = 0; s < history.steps.size(); ++s) {
    const Step& step = history.steps[s];
    if (step.kind != Step::Kind::polled || told[step.subject]) continue;
    const std::uint32_t send = history.record_of(s).send;
    if (send == kNone)
      verdict.add(Anomaly::unsent_read, {s});
    else if (history.operation_of(send).invoked > history.operation_of(s).ended)
      verdict.add(Anomaly::unsent_read, {s, send});
    else if (history.steps[send].operation == step.operation)
      verdict.add(Anomaly::precommitted_read, {send, s});
    else if (history.operation_of(send).end == Operation::End::failed)
      verdict.add(Anomaly::aborted_read, {send, s});
    else
      continue;
    told[step.subject] = true;
  }
}

/// Adya's G1c, of reads alone. Cycles with an order of writes in them are no fault: transactions write between one another.
void find_read_cycles(const StreamHistory& history, StreamVerdict& verdict) {
  constexpr std::uint32_t kDone = kNone - 1;
  std::vector<std::uint32_t> depth(history.operations.size(), kNone);
  struct Visit {
    std::uint32_t operation;
    std::uint32_t next;  ///< step
  };
  std::vector<Visit> path;
  const auto enter = [&](std::uint32_t operation) {
    depth[operation] = static_cast<std::uint32_t>(path.size());
    path.push_back({operation, history.operations[operation].first});
  };
  // Cycles that share no operation are counted, so that their lengths add up to no more than the history's.
  const auto close = [&](std::uint32_t from) {
    Witness cycle;
    for (const Visit& visit : std::span(path).subspan(from)) {
      cycle.insert(cycle.end(), {visit.next - 1, history.record_of(visit.next - 1).send});
      depth[visit.operation] = kDone;
    }
    path.resize(from);
    verdict.add(Anomaly::read_cycle, std::move(cycle));
  };
  for (std::uint32_t root = 0; root < history.operations.size(); ++root) {
    if (depth[root] == kNone) enter(root);
    while (!path.empty()) {
      const Visit visit = path.back();
      if (visit.next == history.operations[visit.operation].last) {
        depth[visit.operation] = kDone;
        path.pop_back();
        continue;
      }
      ++path.back().next;
      if (history.steps[visit.next].kind != Step::Kind::polled) continue;
      const std::uint32_t send = history.record_of(visit.next).send;
      if (send == kNone) continue;
      const std::uint32_t writer = history.steps[send].operation;
      if (depth[writer] == kNone)
        enter(writer);
      else if (depth[writer] != kDone && writer != visit.operation)
        close(depth[writer]);
    }
  }
}

void find_duplicates(const StreamHistory& history, const Logs& logs, StreamVerdict& verdict) {
  constexpr std::uint32_t kCounted = kNone - 1;
  std::vector<std::uint32_t> lowest(history.records.size(), kNone);
  for (const Place& place : logs.places) {
    std::uint32_t& step = lowest[place.record];
    if (step != kNone && step != kCounted) verdict.add(Anomaly::duplicate, {step, place.first});
    step = step == kNone ? place.first : kCounted;
  }
}

/// REQUIRES: two or more, all at one offset.
void judge_rivals(const StreamHistory& history, std::span<const Place> rivals, StreamVerdict& verdict) {
  const Place& read = *std::min_element(rivals.begin(), rivals.end(),
                                        [](const Place& a, const Place& b) { return a.first_poll < b.first_poll; });
  for (const Place& other : rivals) {
    if (read.first_poll == kNone || &other == &read) continue;
    if (history.operation_of(other.latest).invoked > history.operation_of(read.first_poll).ended)
      return verdict.add(Anomaly::replaced, {read.first_poll, other.latest});
  }
  verdict.add(Anomaly::inconsistent_offsets, {rivals[0].first, rivals[1].first});
}

/// The places at the offset of this one, from it on.
std::span<const Place> at_one_offset(const Logs& logs, std::size_t begin) {
  const auto& places = logs.places;
  std::size_t end = begin + 1;
  while (end < places.size() && places[end].key == places[begin].key && places[end].offset == places[begin].offset)
    ++end;
  return std::span(places).subspan(begin, end - begin);
}

void find_shared_offsets(const StreamHistory& history, const Logs& logs, StreamVerdict& verdict) {
  for (std::size_t p = 0; p < logs.places.size();) {
    const auto rivals = at_one_offset(logs, p);
    if (rivals.size() > 1) judge_rivals(history, rivals, verdict);
    p += rivals.size();
  }
}

void find_sends_out_of_order(const StreamHistory& history, const Logs& logs, StreamVerdict& verdict) {
  struct Sent {
    std::uint32_t acknowledged = kNone;  ///< the last step in an operation that ended well; others may land late
    std::uint32_t latest = kNone;
  };
  FlatTable numbers;  // by process and key
  std::vector<Sent> all;
  const auto place_of = [&](std::uint32_t s) {
    return logs.of_step[s] != kNone ? logs.of_step[s] : logs.of_record[history.steps[s].subject];
  };
  for (std::uint32_t s = 0; s < history.steps.size(); ++s) {
    const Step& step = history.steps[s];
    if (step.kind != Step::Kind::send || !logs.committed[step.operation] || place_of(s) == kNone) continue;
    const Operation& operation = history.operation_of(s);
    const std::uint64_t both = pair_of(operation.process, history.record_of(s).key);
    if (numbers.find(both) == FlatTable::kAbsent) {
      numbers.insert(both, static_cast<std::uint32_t>(all.size()));
      all.emplace_back();
    }
    Sent& sent = all[numbers.find(both)];
    const bool within = sent.latest != kNone && sent.latest >= operation.first;
    const std::uint32_t before = within ? sent.latest : sent.acknowledged;
    if (before != kNone && logs.places[place_of(s)].offset < logs.places[place_of(before)].offset) {
      Witness witness{before, s};
      for (const std::uint32_t send : {before, s})
        if (logs.of_step[send] == kNone) witness.push_back(logs.places[place_of(send)].first);
      verdict.add(within ? Anomaly::int_nonmonotonic_send : Anomaly::nonmonotonic_send, std::move(witness));
    }
    sent.latest = s;
    if (operation.end == Operation::End::ok) sent.acknowledged = s;
  }
}

/// By place: the nearest poll at its offset or beyond it in its key, or kNone.
std::vector<std::uint32_t> polls_beyond(const Logs& logs) {
  const auto& places = logs.places;
  std::vector<std::uint32_t> beyond(places.size(), kNone);
  for (std::size_t p = 0; p < places.size();) {
    const auto rivals = at_one_offset(logs, p);
    std::uint32_t poll = kNone;
    for (const Place& place : rivals) poll = std::min(poll, place.first_poll);
    for (const std::size_t end = p + rivals.size(); p < end; ++p) beyond[p] = poll;
  }
  for (std::size_t p = places.size(); p-- > 1;)
    if (beyond[p - 1] == kNone && places[p - 1].key == places[p].key) beyond[p - 1] = beyond[p];
  return beyond;
}

/// An acknowledged record that nobody polled is lost if somebody polled up to its offset or beyond. But a poll whose result
/// is not told may have taken it and committed its offset: then only a consumer that went past it proves the loss.
void find_missing(const StreamHistory& history, const Logs& logs, const std::vector<bool>& passed,
                  StreamVerdict& verdict) {
  const std::vector<std::uint32_t> beyond = polls_beyond(logs);
  Moment untold_until = 0;
  for (const Step& step : history.steps)
    if (step.kind == Step::Kind::untold_poll)
      untold_until = std::max(untold_until, history.operations[step.operation].ended);
  for (std::uint32_t s = 0; s < history.steps.size(); ++s) {
    const Step& step = history.steps[s];
    if (step.kind != Step::Kind::send) continue;
    const Operation& operation = history.operation_of(s);
    const std::uint32_t place = logs.of_step[s];
    if (operation.end != Operation::End::ok && place == kNone) continue;
    ++verdict.acknowledged;
    if (logs.polled[step.subject]) continue;
    const std::uint32_t poll = place == kNone ? kNone : beyond[place];
    const bool certain = untold_until < operation.invoked || (poll != kNone && passed[place] && !history.lacks_results);
    if (poll != kNone && (certain || history.steps[poll].offset == step.offset))
      verdict.add(Anomaly::lost_write, {s, poll});
    else
      verdict.add(Anomaly::unseen, poll == kNone ? Witness{s} : Witness{s, poll});
  }
}

}  // namespace

void StreamVerdict::add(Anomaly anomaly, Witness witness) {
  Cases& found = cases[static_cast<std::size_t>(anomaly)];
  if (++found.count <= Cases::kMostWitnesses) found.witnesses.push_back(std::move(witness));
}

Answer StreamVerdict::answer(Harm harm) const {
  for (std::size_t i = 0; i < kAnomalies; ++i) {
    const auto anomaly = static_cast<Anomaly>(i);
    if (cases[i].count > 0 && anomaly != Anomaly::unseen && harm_of(anomaly) == harm) return Answer::broken;
  }
  const bool open = of(Anomaly::unseen).count > 0 && (harm == Harm::lost || harm == Harm::stuck);
  return open ? Answer::unknown : Answer::holds;
}

Answer StreamVerdict::answer() const {
  for (std::size_t i = 0; i < kHarms; ++i)
    if (answer(static_cast<Harm>(i)) == Answer::broken) return Answer::broken;
  return answer(Harm::lost);
}

StreamVerdict check_streams(const StreamHistory& history) {
  StreamVerdict verdict;
  const Logs logs(history);
  verdict.polled = static_cast<std::size_t>(std::count(logs.polled.begin(), logs.polled.end(), true));
  find_wrong_reads(history, verdict);
  find_read_cycles(history, verdict);
  find_duplicates(history, logs, verdict);
  find_shared_offsets(history, logs, verdict);
  find_sends_out_of_order(history, logs, verdict);
  find_missing(history, logs, follow_consumers(history, logs, verdict), verdict);
  return verdict;
}

}  // namespace netsplit::checkers::streams

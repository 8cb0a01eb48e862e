#include "core/checkers/streams/stream_log.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

namespace netsplit::checkers::streams {
namespace {

void find_committed(const StreamHistory& history, Logs& logs) {
  for (std::size_t i = 0; i < history.operations.size(); ++i)
    logs.committed[i] = history.operations[i].end == Operation::End::ok;
  for (const Step& step : history.steps) {
    if (step.kind != Step::Kind::polled) continue;
    logs.polled[step.subject] = true;
    const std::uint32_t send = history.records[step.subject].send;
    if (send != kNone && history.operation_of(send).end == Operation::End::unknown)
      logs.committed[history.steps[send].operation] = true;
  }
}

void find_places(const StreamHistory& history, Logs& logs) {
  std::map<std::pair<std::uint32_t, Offset>, std::uint32_t> further;  // of records that have several
  for (std::uint32_t s = 0; s < history.steps.size(); ++s) {
    const Step& step = history.steps[s];
    const bool polled = step.kind == Step::Kind::polled;
    if (step.offset == kNoOffset || !(polled || logs.committed[step.operation])) continue;
    std::uint32_t* known = &logs.of_record[step.subject];
    if (*known != kNone && logs.places[*known].offset != step.offset)
      known = &further.try_emplace({step.subject, step.offset}, kNone).first->second;
    if (*known == kNone) {
      *known = static_cast<std::uint32_t>(logs.places.size());
      logs.places.push_back({step.offset, history.record_of(s).key, step.subject, s, kNone, s});
    }
    Place& place = logs.places[*known];
    if (polled && place.first_poll == kNone) place.first_poll = s;
    if (history.operation_of(s).invoked > history.operation_of(place.latest).invoked) place.latest = s;
    logs.of_step[s] = *known;
  }
  for (const auto& other : further) logs.of_record[other.first.first] = kNone;
}

void sort_places(Logs& logs) {
  std::sort(logs.places.begin(), logs.places.end(), [](const Place& a, const Place& b) {
    return std::tie(a.key, a.offset, a.first) < std::tie(b.key, b.offset, b.first);
  });
  std::vector<std::uint32_t> moved(logs.places.size());
  for (std::uint32_t p = 0; p < logs.places.size(); ++p) moved[logs.of_step[logs.places[p].first]] = p;
  for (auto* numbers : {&logs.of_step, &logs.of_record})
    for (std::uint32_t& place : *numbers)
      if (place != kNone) place = moved[place];
}

}  // namespace

Logs::Logs(const StreamHistory& history)
    : of_step(history.steps.size(), kNone),
      of_record(history.records.size(), kNone),
      polled(history.records.size()),
      committed(history.operations.size()) {
  find_committed(history, *this);
  find_places(history, *this);
  sort_places(*this);
}

}  // namespace netsplit::checkers::streams

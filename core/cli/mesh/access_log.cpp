#include "core/cli/mesh/access_log.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>

#include "core/cli/output.h"
#include "core/cli/program.h"
#include "core/protocols/mesh_graph.h"

namespace netsplit::cli {
namespace {

/// Fewer than the lines that a host keeps.
constexpr std::uint64_t kEventsBetweenReads = 100;

std::string quoted_field(std::string text) {
  std::replace(text.begin(), text.end(), '"', '\'');
  return '"' + (text.empty() ? "-" : text) + '"';
}

/// "2024-01-01T00:00:01.017Z"
std::string utc_time(Time at) {
  namespace chrono = std::chrono;
  const chrono::sys_seconds second(chrono::seconds(kOtlpEpochSeconds + at / 1s));
  const auto day = chrono::floor<chrono::days>(second);
  const chrono::year_month_day date(day);
  const std::int64_t seconds = (second - day).count();
  return fmt::format("{}-{:02}-{:02}T{:02}:{:02}:{:02}.{:03}Z", static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()), seconds / 3600,
                     seconds / 60 % 60, seconds % 60, at / 1ms % 1000);
}

std::string access_log_line(const MeshHop& hop) {
  static constexpr std::array kDirections{"outbound", "inbound", "mirror"};
  const bool is_inbound = hop.direction == MeshHop::Direction::inbound;
  const MeshHop::Attempt* last = hop.attempts.empty() ? nullptr : &hop.attempts.back();
  const Time began = std::max(hop.began, Time{});
  return fmt::format("[{}] {} {} {} - - {} {} \"-\" \"-\" \"{:016x}\" {} {} {} {} {}\n", utc_time(began),
                     quoted_field(hop.method + ' ' + hop.path + " HTTP/1.1"), hop.result.status, hop.result.flags,
                     hop.result.took / 1ms, last ? fmt::to_string(last->result.took / 1ms) : "-", hop.operation,
                     quoted_field(hop.service),
                     quoted_field(is_inbound ? hop.proxy
                                  : last     ? last->endpoint
                                             : ""),
                     hop.proxy, kDirections.at(static_cast<std::size_t>(hop.direction)), hop.attempts.size());
}

}  // namespace

int write_access_log(const std::string& source, Timeline& timeline, Stretch stretch) {
  const std::string option = fmt::format("--format {}", kAccessLog);
  const MeshReader* reader = mesh_reader_of(timeline.world());
  if (!reader) return bad_input(source, {option, "found a run without a service mesh, expected one with proxies"});
  const MeshReader::LogTail tail = reader->tail();
  bool is_empty = true;
  for (bool has_ended = false; !has_ended;) {
    has_ended = timeline.seek(stretch.to, kEventsBetweenReads);
    std::vector<MeshHop> hops = tail(timeline.world());
    std::erase_if(hops, [&](const MeshHop& hop) { return hop.began < stretch.from; });
    std::stable_sort(hops.begin(), hops.end(), [](const MeshHop& a, const MeshHop& b) {
      return a.began + a.result.took < b.began + b.result.took;
    });
    std::string lines;
    for (const MeshHop& hop : hops) lines += access_log_line(hop);
    print(lines);
    is_empty = is_empty && hops.empty();
  }
  if (const auto why = timeline.stopped_because()) complain(fmt::format("{}\n", *why));
  if (!is_empty) return kClaimsHold;
  return bad_input(source,
                   {option, fmt::format("the export would be empty: no request passed a proxy between {} and {}",
                                        format_duration(stretch.from), format_duration(stretch.to))});
}

}  // namespace netsplit::cli

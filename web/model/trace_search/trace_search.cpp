#include "web/model/trace_search/trace_search.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <tuple>

#include "core/text/words.h"
#include "web/base/format.h"
#include "web/base/words.h"

namespace netsplit::trace_search {
namespace {

using State = ObservedSpan::State;

constexpr std::size_t kMostHits = 200;
constexpr std::size_t kMostLogLines = 100;

bool holds(std::string_view text, std::string_view word) {
  const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c; };
  return std::search(text.begin(), text.end(), word.begin(), word.end(),
                     [&](char a, char b) { return lower(a) == lower(b); }) != text.end();
}

bool has_word(const TraceSnapshot& snapshot, std::span<const std::uint32_t> trace, std::string_view word) {
  constexpr std::size_t kLeastDigitsOfId = 6;
  if (word.size() >= kLeastDigitsOfId && holds(trace_id_digits(snapshot.spans[trace.front()].trace_id), word))
    return true;
  return std::any_of(trace.begin(), trace.end(), [&](std::uint32_t index) {
    const traces::Span& span = snapshot.spans[index].truth;
    return holds(snapshot.names[span.service], word) || holds(snapshot.names[span.name], word) ||
           holds(snapshot.names[span.host], word);
  });
}

Hit hit_of(const TraceSnapshot& snapshot, std::span<const std::uint32_t> trace, bool truth) {
  Hit hit{.span = trace.front(), .spans = static_cast<std::uint32_t>(trace.size())};
  Time first = kForever;
  Time last = -kForever;
  for (const std::uint32_t index : trace) {
    const ObservedSpan& span = snapshot.spans[index];
    const Duration error = truth ? Duration::zero() : span.clock_error;
    first = std::min(first, span.truth.start + error);
    last = std::max(last, span.truth.end() + error);
    hit.stored += span.state == State::stored;
    hit.pending = hit.pending || span.state == State::pending;
    hit.failed = hit.failed || span.truth.failed;
  }
  hit.duration = last - first;
  return hit;
}

std::string summary_of(const TraceSnapshot& snapshot, std::size_t matches, const Query& query) {
  std::array<std::uint64_t, 4> by_state{};
  for (const ObservedSpan& span : snapshot.spans) ++by_state[static_cast<std::size_t>(span.state)];
  const bool filtered = query.errors || !query.text.empty();
  std::string summary = query.truth
                            ? trf("Requests: {}. Of all spans, {} are stored, {} not yet, {} sampled out and {} lost.",
                                  format_count(matches), format_count(by_state[0]), format_count(by_state[1]),
                                  format_count(by_state[2]), format_count(by_state[3]))
                        : filtered ? trf("Traces that match: {}.", format_count(matches))
                                   : trf("Traces in Jaeger: {}.", format_count(matches));
  if (snapshot.from > Time::zero())
    summary += ' ' + trf("Only requests after {} are searched.", short_duration(snapshot.from));
  if (snapshot.traced_until != kForever)
    summary += ' ' + trf("Tracing stopped at {}, at the run's limit of spans.", short_duration(snapshot.traced_until));
  return summary;
}

std::vector<LogLine> logs_of_span(const TraceSnapshot& snapshot, std::uint32_t index) {
  using Level = LogLine::Level;
  std::vector<LogLine> lines;
  const ObservedSpan& span = snapshot.spans[index];
  const traces::Span& truth = span.truth;
  const auto add = [&](Time at, Level level, const char* level_name, const std::string& message) {
    lines.push_back({at, level, span.node, index,
                     fmt::format("{} {} {} trace_id={}", level_name, snapshot.names[truth.host], message,
                                 trace_id_digits(span.trace_id))});
  };
  if (span.attempt <= 1 && !truth.failed) return lines;
  const bool is_call = truth.kind == traces::SpanKind::client || truth.kind == traces::SpanKind::producer;
  std::string what = snapshot.names[truth.name];
  if (truth.peer != 0 && truth.database == 0) what = trf("{} to {}", what, snapshot.names[truth.peer]);
  if (span.attempt > 1) add(truth.start, Level::info, "INFO", trf("attempt {} at {}", int{span.attempt}, what));
  if (truth.failed)
    add(truth.end(), is_call ? Level::warn : Level::error, is_call ? "WARN" : "ERROR",
        trf("{} failed after {}", what, short_duration(truth.duration)));
  return lines;
}

std::vector<LogLine> in_order(std::vector<LogLine> lines, bool newest_first, std::size_t most) {
  std::vector<traces::Ranked> order;
  for (std::uint32_t i = 0; i < lines.size(); ++i)
    order.push_back({newest_first ? -lines[i].at.count() : lines[i].at.count(), i});
  traces::sort_ranked(order);
  std::vector<LogLine> sorted;
  for (std::size_t i = 0; i < std::min(most, order.size()); ++i) sorted.push_back(std::move(lines[order[i].index]));
  return sorted;
}

}  // namespace

std::string title_of(const TraceSnapshot& snapshot, std::uint32_t span) {
  const traces::Span& truth = snapshot.spans[span].truth;
  std::string title = snapshot.names[truth.service] + ' ' + snapshot.names[truth.name];
  if (truth.peer != 0 && truth.database == 0) title += " \u2192 " + snapshot.names[truth.peer];
  return title;
}

SearchResult find_traces(const TraceSnapshot& snapshot, const Query& query) {
  traces::Numbering ids;
  std::vector<std::uint32_t> trace_of;
  trace_of.reserve(snapshot.spans.size());
  for (const ObservedSpan& span : snapshot.spans)
    trace_of.push_back(query.truth                   ? ids.number(span.truth.trace)
                       : span.state == State::stored ? ids.number(span.trace_id)
                                                     : kNone);
  const traces::Groups groups(trace_of, ids.size());
  const std::vector<std::string_view> words = words_in(query.text);
  std::vector<Hit> hits;
  std::vector<traces::Ranked> order;
  for (std::uint32_t trace = 0; trace < ids.size(); ++trace) {
    const Hit hit = hit_of(snapshot, groups[trace], query.truth);
    const auto is_in_trace = [&](std::string_view word) { return has_word(snapshot, groups[trace], word); };
    if ((query.errors && !hit.failed) || !std::all_of(words.begin(), words.end(), is_in_trace)) continue;
    order.push_back(
        {query.slowest ? -hit.duration.count() : -std::int64_t{trace}, static_cast<std::uint32_t>(hits.size())});
    hits.push_back(hit);
  }
  traces::sort_ranked(order);
  SearchResult result{{}, summary_of(snapshot, hits.size(), query)};
  for (std::size_t i = 0; i < std::min(kMostHits, order.size()); ++i) result.hits.push_back(hits[order[i].index]);
  return result;
}

std::uint32_t find_exemplar(const TraceSnapshot& snapshot, Time now) {
  const auto rank = [&](std::uint32_t index) {
    const ObservedSpan& span = snapshot.spans[index];
    return std::tuple(span.truth.failed, span.state == State::stored, span.truth.duration);
  };
  std::uint32_t best = kNone;
  for (std::uint32_t i = 0; i < snapshot.spans.size(); ++i) {
    const ObservedSpan& span = snapshot.spans[i];
    if (span.sampled && span.truth.has_duration && span.truth.end() > now - 1min &&
        (best == kNone || rank(i) > rank(best)))
      best = i;
  }
  return best;
}

std::vector<Dependency> find_dependencies(const TraceSnapshot& snapshot, bool truth) {
  traces::Numbering pairs;
  std::vector<Dependency> all;
  for (const ObservedSpan& span : snapshot.spans) {
    if (span.parent == kNone) continue;
    const ObservedSpan& parent = snapshot.spans[span.parent];
    if (parent.truth.service == span.truth.service) continue;
    const std::uint32_t pair = pairs.number(parent.truth.service, span.truth.service);
    if (pair == all.size()) all.push_back({parent.truth.service, span.truth.service});
    ++all[pair].happened;
    all[pair].seen +=
        span.state == State::stored && parent.state == State::stored && span.tie == ObservedSpan::Tie::child;
  }
  std::erase_if(all, [&](const Dependency& dependency) { return !truth && dependency.seen == 0; });
  return all;
}

std::string calls_words(const Dependency& dependency, bool truth) {
  return truth ? trf("{} of {}", format_count(dependency.seen), format_count(dependency.happened))
               : format_count(dependency.seen);
}

std::vector<LogLine> logs_of(const TraceSnapshot& snapshot, const std::vector<std::uint32_t>& spans) {
  std::vector<LogLine> lines;
  for (const std::uint32_t span : spans)
    for (LogLine& line : logs_of_span(snapshot, span)) lines.push_back(std::move(line));
  return in_order(std::move(lines), false, kMostLogLines);
}

std::vector<LogLine> find_logs(const TraceSnapshot& snapshot, const Query& query, const World& world) {
  const std::vector<std::string_view> words = words_in(query.text);
  std::vector<LogLine> lines;
  const auto offer = [&](LogLine line) {
    if ((!query.errors || line.level == LogLine::Level::error) &&
        std::all_of(words.begin(), words.end(), [&](std::string_view word) { return holds(line.text, word); }))
      lines.push_back(std::move(line));
  };
  // Spans are in the order of their starts, and log at their ends. So it takes more lines than it shows.
  for (auto span = static_cast<std::uint32_t>(snapshot.spans.size()); span-- > 0 && lines.size() < 10 * kMostLogLines;)
    for (LogLine& line : logs_of_span(snapshot, span)) offer(std::move(line));
  for (const auto& restart : snapshot.restarts)
    offer({restart.first, LogLine::Level::warn, restart.second, kNone,
           "WARN " + trf("{} has restarted", world.host(restart.second).name)});
  return in_order(std::move(lines), true, kMostLogLines);
}

}  // namespace netsplit::trace_search

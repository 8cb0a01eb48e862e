#include "core/formats/drawing/remark_words.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/text/credentials.h"
#include "core/text/plain_text.h"

namespace netsplit::drawn {
namespace {

using Topic = RemarkLine::Topic;

struct Wording {
  Remark::Kind kind;
  Topic topic;
  std::string_view sentence;
  bool is_minor = false;
};

constexpr Wording kWordings[] = {
    {Remark::Kind::no_caller, Topic::missing, "No file says who uses {}. Draw the lines that are missing."},
    {Remark::Kind::no_callee, Topic::missing,
     "No file shows a call from {}, so users there do not notice when another part fails."},
    {Remark::Kind::missing_file, Topic::missing, "These files were not given, and may add lines: {}."},
    {Remark::Kind::unread_file, Topic::missing, "These are templates, or no valid YAML, and were skipped: {}."},
    {Remark::Kind::unknown_host, Topic::missing, "These settings name a host that is in no file: {}."},
    {Remark::Kind::custom_resource, Topic::missing, "What an operator makes of these is not known: {}."},
    {Remark::Kind::circle, Topic::missing, "These lines would close a circle, and are not drawn: {}."},
    {Remark::Kind::too_many_lines, Topic::missing, "Not all lines of {} fit into a scenario."},
    {Remark::Kind::too_large, Topic::missing, "The drawing is smaller than the files: {}."},
    {Remark::Kind::too_many_settings, Topic::missing, "Not all settings of {} were read, so lines may be missing."},
    {Remark::Kind::unset_variable, Topic::missing, "These variables have no value: {}.", true},
    {Remark::Kind::other_files, Topic::missing, "These files were not used: {}.", true},
    {Remark::Kind::defined_twice, Topic::missing, "Several files define {}. The first definition is used."},
    {Remark::Kind::tool, Topic::left_out, "Tools are left out: {}."},
    {Remark::Kind::runs_once, Topic::left_out, "Jobs that run once or on a schedule are left out: {}."},
    {Remark::Kind::only_sends, Topic::left_out, "These only send requests, as the users do, and are left out: {}."},
    {Remark::Kind::serves_left_out, Topic::left_out, "Stores that only serve tools or other stores are left out: {}."},
    {Remark::Kind::passes_through, Topic::left_out, "Lines go straight through {}."},
    {Remark::Kind::not_started, Topic::left_out, "These do not start by default: {}."},
    {Remark::Kind::callers, Topic::assumed, "No port or address leads to {}, so callers are assumed."},
    {Remark::Kind::line, Topic::assumed, "These lines are guesses: {}.", true},
    {Remark::Kind::product, Topic::assumed, "These images are guessed to be stores: {}.", true},
    {Remark::Kind::outside, Topic::assumed, "An address shows a store outside the files: {}."},
    {Remark::Kind::job_queue, Topic::assumed, "Since a worker shares it, {} is taken for a job queue."},
    {Remark::Kind::consumers, Topic::assumed, "No file shows who consumes from {}, so a consumer is assumed."},
    {Remark::Kind::cache_aside, Topic::assumed,
     "Taken for a cache: {}. Hits need no database, and requests succeed without the cache."},
    {Remark::Kind::needed_cache, Topic::assumed,
     "Each request is assumed to need {}, as for sessions or jobs. A mere cache could fail with less harm."},
    {Remark::Kind::one_of_many, Topic::assumed, "A request to {} goes on to only one of its services."},
    {Remark::Kind::stand_in, Topic::assumed,
     "Drawn as a Raft store, for lack of a closer model: {}."},  // tidy: allow family, because the box has that caption
    {Remark::Kind::cpu_share, Topic::assumed,
     "A CPU limit such as 0.5 is drawn as a whole core that works more slowly. This applies to {}."},
    {Remark::Kind::measured, Topic::assumed, "The own time in your traces counts as CPU time at {}."},
};

}  // namespace

std::vector<RemarkLine> remark_lines(std::span<const Remark> remarks) {
  constexpr std::size_t kMostNamed = 6;
  std::vector<RemarkLine> lines;
  for (const Wording& wording : kWordings) {
    std::vector<std::string> subjects;
    for (const Remark& remark : remarks) {
      if (remark.kind != wording.kind) continue;
      std::string subject = one_line(without_credentials(remark.subject), 60);
      if (std::count(subjects.begin(), subjects.end(), subject) == 0) subjects.push_back(std::move(subject));
    }
    if (subjects.empty()) continue;
    const std::size_t more = subjects.size() > kMostNamed + 1 ? subjects.size() - kMostNamed : 0;
    subjects.resize(subjects.size() - more);
    const std::string list =
        fmt::format("{}{}", fmt::join(subjects, ", "), more == 0 ? "" : fmt::format(" and {} more", more));
    const bool is_limit =
        wording.kind >= Remark::Kind::too_many_lines && wording.kind <= Remark::Kind::too_many_settings;
    lines.push_back({wording.topic, fmt::format(fmt::runtime(wording.sentence), list), wording.is_minor, is_limit});
  }
  return lines;
}

}  // namespace netsplit::drawn

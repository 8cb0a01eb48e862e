#include "core/protocols/own_code/raft/report.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "core/base/ascii.h"
#include "core/text/plain_text.h"
#include "core/text/words.h"

namespace netsplit::own_code {
namespace {

void add_values(Json json, std::string& values) {
  if (!json.key().empty() && is_one_of(json.key(), "term index msg_id")) return;
  if (!json.is(Json::Kind::object) && !json.is(Json::Kind::array))
    values.append(values.empty() ? "" : " ").append(json.text());
  for (const Json child : children_of(json)) add_values(child, values);
}

}  // namespace

std::variant<RaftReport, std::string> read_raft_report(const Body& change, const std::optional<RaftState>& before,
                                                       const Cluster& cluster) {
  const auto flaw = [&](std::string_view field, std::string_view expected) {
    const std::string found =
        change[field] ? fmt::format("{}: {}", field, one_line(change.value(field), 40)) : fmt::format("no {}", field);
    return fmt::format("found {} in the report, expected {}", found, expected);
  };
  const std::int64_t term = integer_in(change["term"]).value_or(-1);
  if (term < 0) return flaw("term", "a whole number, as in reportRaft(() => ({ term, votedFor, role }))");
  const std::size_t vote = cluster.number_of(cluster.address_of(change.string("votedFor")));
  if (vote == cluster.nodes.size() && !is_one_of(change.value("votedFor"), "null \"\""))
    return flaw("votedFor", "a node's id or null");
  const auto* role = std::find(std::begin(kRaftRoles), std::end(kRaftRoles), lower_case(change.string("role")));
  if (role == std::end(kRaftRoles)) return flaw("role", R"("follower", "candidate" or "leader")");
  const std::int64_t commit_index = integer_in(change["commitIndex"]).value_or(-1);
  if (commit_index < 0 || commit_index > INT32_MAX)
    return flaw("commitIndex", "the number of committed entries. Add 1 if your indexes begin at 0");
  if (!is_kind(change["entries"], Json::Kind::array)) return "found a log that is no array, expected one of entries";

  RaftReport report{
      .state = {static_cast<std::uint64_t>(term), vote < cluster.nodes.size() ? std::optional(vote) : std::nullopt,
                static_cast<RaftRole>(role - std::begin(kRaftRoles)), static_cast<std::size_t>(commit_index),
                before ? before->log : AppendLog<RaftEntry>{}},
      .is_first = !before};
  AppendLog<RaftEntry>& log = report.state.log;
  log.truncate(static_cast<std::size_t>(integer_in(change["kept"]).value_or(0)));
  report.unchanged = log.size();
  for (const Json entry : children_of(change["entries"])) {
    const std::string text = compact_json(entry);
    const std::int64_t entry_term = integer_in(json_field(entry, "term")).value_or(0);
    if (entry_term < 1)
      return fmt::format("found {} at index {} of the log, expected an entry with a term of 1 or more",
                         one_line(text, 80), log.size() + 1);
    std::string values;
    add_values(entry, values);
    log.push_back({static_cast<std::uint64_t>(entry_term), fnv1a(text), one_line(text, 100), one_line(values, 14)});
  }
  return report;
}

std::size_t entries_kept(const RaftState& before, const RaftReport& report) {
  std::size_t kept = report.unchanged;
  while (kept < before.log.size() && before.term_at(kept + 1) == report.state.term_at(kept + 1)) ++kept;
  return kept;
}

void RaftState::describe(Describer& d) const {
  constexpr std::size_t kEntriesShown = 64;
  std::vector<Cell> cells;
  for (std::size_t index = log.size() - std::min(log.size(), kEntriesShown) + 1; index <= log.size(); ++index) {
    const RaftEntry& entry = log[index - 1];
    const bool is_committed = index <= commit_index;
    cells.push_back(
        {entry.brief,
         fmt::format("index {}, term {}: {} ({}committed)", index, entry.term, entry.text, is_committed ? "" : "not "),
         entry.term, is_committed, index});
  }
  d.log("reported log", cells);
}

}  // namespace netsplit::own_code

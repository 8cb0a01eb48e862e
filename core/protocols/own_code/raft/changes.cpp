// The votes and appends that led to a broken invariant, in words.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/own_code/raft/judge.h"
#include "core/text/plain_text.h"

namespace netsplit::own_code {
namespace {

std::string entries_words(const RaftState& state, std::size_t first) {
  const std::size_t last = state.log.size();
  if (first == last) return fmt::format("entry {} of term {}", last, state.term_at(last));
  if (state.term_at(first) == state.term_at(last))
    return fmt::format("entries {} to {} of term {}", first, last, state.term_at(last));
  return fmt::format("entries {} to {} of terms {} to {}", first, last, state.term_at(first), state.term_at(last));
}

/// One report, told by how it differs from the node's last one.
class ChangeWords {
 public:
  ChangeWords(const RaftJudge::Focus& focus, const RaftJudge::Seen& seen, const RaftState& before)
      : focus_(focus), seen_(seen), report_(*seen.report.as<RaftReport>()), before_(before), now_(report_.state) {}

  /// Its weight is 0 if it has no part in the breach. `is_won`: the node's term gets a leader.
  KeyEvent tell(bool is_won) {
    if (report_.is_first) {
      tell_start();
    } else {
      tell_election(is_won);
      tell_log();
    }
    KeyEvent event{seen_.at, node_name(seen_.node), {}, weight_};
    if (const auto* message = report_.message.as_named<JsonMessage>()) {
      const std::string payload = payload_text(*message);
      event.what += fmt::format(" gets {}{} from {}", report_.message.name(),
                                payload.empty() ? "" : ' ' + one_line(payload, 60), message->source);
      if (message->site.at.line != 0) event.what += fmt::format(" ({})", site_text({message->site.at}));
      event.what += ", and";
      event.source = message->site.at;
    }
    event.what += fmt::format(" {}", fmt::join(clauses_, ", "));
    if (clauses_.empty()) event.what.clear();
    return event;
  }

 private:
  void add(int weight, std::string clause) {
    weight_ = std::max(weight_, weight);
    clauses_.push_back(std::move(clause));
  }

  void tell_start() {
    const auto state_words = [](const RaftState& s) {
      return fmt::format("term {}, {} and {} {}", s.term, s.vote ? "a vote for " + node_name(*s.vote) : "no vote",
                         s.log.size(), s.log.size() == 1 ? "entry" : "entries");
    };
    if (state_words(now_) != state_words(before_))
      add(before_.term >= focus_.term ? 7 : 0,
          fmt::format("begins with {}; before the crash it had {}", state_words(now_), state_words(before_)));
    if (const std::size_t kept = entries_kept(before_, report_); kept < std::min(before_.log.size(), now_.log.size()))
      add(8, fmt::format("{} read entry {} of term {} from its disk, where it had one of term {}",
                         clauses_.empty() ? "has" : "and it has", kept + 1, now_.term_at(kept + 1),
                         before_.term_at(kept + 1)));
  }

  void tell_election(bool is_won) {
    const bool is_new_term = now_.term != before_.term;
    const bool is_recent = now_.term >= focus_.term;
    const bool is_at_stake = focus_.index == 0 && now_.term + 1 >= focus_.term;
    const int of_vote = is_at_stake ? (now_.term == focus_.term ? 7 : 3) : is_recent && is_won ? 3 : 0;
    if (now_.leads(now_.term) && !before_.leads(now_.term))
      add(is_recent ? 7 : 1, fmt::format("becomes the leader of term {}", now_.term));
    else if (now_.role == RaftRole::candidate && (is_new_term || before_.role != now_.role))
      add(is_at_stake ? of_vote : 0, fmt::format("stands for election in term {}", now_.term));
    else if (now_.vote && (is_new_term || now_.vote != before_.vote))
      add(of_vote, fmt::format("votes for {} in term {}", node_name(*now_.vote), now_.term));
    else if (is_new_term || now_.role != before_.role)
      add(is_at_stake && is_recent ? 2 : 0, fmt::format("is a follower in term {}", now_.term));
    if (!is_new_term && before_.vote && !now_.vote) add(of_vote, "forgets its vote for " + node_name(*before_.vote));
  }

  void tell_log() {
    const std::size_t kept = entries_kept(before_, report_);
    const auto weight_of = [&](std::size_t after, std::size_t last) {
      return after < focus_.index && focus_.index <= last ? 8 : 0;
    };
    if (kept < before_.log.size())
      add(weight_of(kept, before_.log.size()), "removes " + entries_words(before_, kept + 1));
    // The first entry of a term decides whose log is more up to date.
    const bool has_newer_term = now_.log_end().term > std::max(before_.log_end().term, focus_.term) && focus_.index > 0;
    if (kept < now_.log.size())
      add(std::max(weight_of(kept, now_.log.size()), has_newer_term ? 6 : 0),
          "appends " + entries_words(now_, kept + 1));
    if (now_.commit_index > before_.commit_index)
      add(weight_of(before_.commit_index, now_.commit_index), fmt::format("commits up to entry {}", now_.commit_index));
  }

  const RaftJudge::Focus& focus_;
  const RaftJudge::Seen& seen_;
  const RaftReport& report_;
  const RaftState& before_;
  const RaftState& now_;
  std::vector<std::string> clauses_;
  int weight_ = 0;
};

std::vector<KeyEvent> changes_before_breach(const RaftJudge& judge) {
  std::map<std::uint64_t, bool> is_won;
  for (const RaftJudge::Seen& seen : judge.history())
    if (const RaftState& state = seen.report.as<RaftReport>()->state; state.leads(state.term))
      is_won[state.term] = true;
  std::vector<KeyEvent> events;
  std::map<std::size_t, RaftState> states;
  for (const RaftJudge::Seen& seen : judge.history()) {
    const RaftState& state = seen.report.as<RaftReport>()->state;
    KeyEvent event = ChangeWords(judge.focus(), seen, states[seen.node]).tell(is_won[state.term]);
    if (&seen == &judge.history().back() && judge.focus().claim != &kNoStaleAnswers) event.weight = 9;
    if (event.weight > 0 && !event.what.empty()) events.push_back(std::move(event));
    states[seen.node] = state;
  }
  return events;
}

}  // namespace
}  // namespace netsplit::own_code

namespace netsplit {

std::vector<KeyEvent> reported_changes(const World& world, std::string_view claim) {
  const auto* judge = own_code::find_monitor<own_code::RaftJudge>(world);
  // Where answers differ from the reports, the messages tell more.
  const Label* found = judge && judge->focus().claim != &own_code::kTrueReports ? judge->focus().claim : nullptr;
  return found && found->name == claim ? own_code::changes_before_breach(*judge) : std::vector<KeyEvent>{};
}

}  // namespace netsplit

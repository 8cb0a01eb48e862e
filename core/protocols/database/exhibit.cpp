#include "core/protocols/database/exhibit.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/protocols/database/client.h"
#include "core/protocols/parts/sql/engine_of.h"

// Two sessions that each run one transaction at about the same time: their statements with the answers, and the rows.
namespace netsplit::database {
namespace {

constexpr Duration kAboutTheSameTime = 100ms;

struct ExhibitedSession {
  NodeId node = kNobody;
  const Client* client = nullptr;
  const sql::Engine* engine = nullptr;

  std::string value(std::int64_t number) const {
    if (client->config.workload != Workload::on_call) return std::to_string(number);
    return number == 0 ? "off call" : "on call";
  }
};

/// The latest pair whose time has come, or else the first. Empty unless the scenario has such a pair.
std::vector<ExhibitedSession> current_pair(const ExhibitSource& source) {
  std::vector<ExhibitedSession> pair;
  ExhibitedSession previous;
  for (std::size_t i = 0; i < source.world.nodes(); ++i) {
    const auto* client = source.role<Client>(i);
    if (!client) continue;
    const ClientConfig& c = client->config;
    if (c.max_transactions != 1 || c.servers.size() != 1) return {};
    const ExhibitedSession session{node_id(i), client, sql::engine_of(source.world.role(c.servers[0]))};
    const bool together = session.engine && session.engine == previous.engine &&
                          std::chrono::abs(c.start - previous.client->config.start) <= kAboutTheSameTime;
    if (together && (pair.empty() || c.start - kAboutTheSameTime <= source.world.now())) pair = {previous, session};
    previous = together ? ExhibitedSession{} : session;
  }
  return pair;
}

std::string statement_text(const ExhibitedSession& session, const Statement& s) {
  switch (s.verb) {
    case Verb::read: return "SELECT " + s.key;
    case Verb::read_for_update: return "SELECT " + s.key + " FOR UPDATE";
    case Verb::scan: return "SELECT " + s.key + "*";
    case Verb::write: return fmt::format("UPDATE {} = {}", s.key, session.value(s.number));
    case Verb::add: return fmt::format("UPDATE {} += {}", s.key, s.number);
    default: return brief(s);
  }
}

/// `open`: what to say of the statement that has no answer. `commits`: that statement is the commit, if all others have one.
void add_attempt(const ExhibitedSession& session, const Trace& trace, bool commits, const Exhibit::Text& open,
                 Exhibit& exhibit) {
  const auto add = [&](std::string statement, const Exhibit::Text& answer) {
    exhibit.rows.push_back({{{std::move(statement)}, answer}, {}, session.node});
  };
  add("BEGIN", trace.begun ? Exhibit::Text{} : open);
  for (const Trace::Step& step : trace.steps) {
    const Exhibit::Text answer = writes(step.statement.verb)
                                     ? Exhibit::Text{"ok"}
                                     : Exhibit::Text{session.value(number_read(step)), Tone::active};
    add(statement_text(session, step.statement), step.answered ? answer : open);
  }
  if (commits && trace.begun && (trace.steps.empty() || trace.steps.back().answered))
    add(trace.rolled_back ? "ROLLBACK" : "COMMIT", trace.rolled_back ? Exhibit::Text{"ok"} : open);
}

Exhibit exhibit_of_session(const ExhibitSource& source, const ExhibitedSession& session) {
  Exhibit exhibit{source.name(session.node)};
  exhibit.transcript = true;
  exhibit.room = kMostExhibitRows;
  for (const EndedOperation& op : source.ended) {
    const Trace* trace = op.client == session.node ? op.result->as<Trace>() : nullptr;
    if (!trace) continue;
    const bool ok = op.outcome == Outcome::ok;
    const std::string code = trace->error.substr(0, trace->error.find_first_of(":("));
    add_attempt(session, *trace, true, ok ? Exhibit::Text{"ok", Tone::good} : Exhibit::Text{code, Tone::bad}, exhibit);
    if (!ok && !trace->rolled_back) exhibit.note = {trace->error, Tone::bad};
  }
  for (const Client::Lane& lane : session.client->lanes) {
    if (lane.state != Client::Lane::State::asking && lane.state != Client::Lane::State::waiting) continue;
    const auto known = session.engine->transactions.find(lane.txn);
    const bool blocked = known != session.engine->transactions.end() && known->second.waits != 0;
    add_attempt(session, lane.trace, lane.verb == Verb::commit,
                blocked ? Exhibit::Text{"blocked", Tone::waiting} : Exhibit::Text{"…"}, exhibit);
  }
  if (exhibit.rows.empty()) exhibit.note = {"Has not begun yet."};
  return exhibit;
}

/// The rows that the sessions are set up to use, in order.
std::vector<std::string> keys_used(const std::vector<ExhibitedSession>& pair) {
  std::vector<std::string> keys;
  const auto add = [&](const std::string& key) {
    const auto place = std::lower_bound(keys.begin(), keys.end(), key);
    if (keys.size() < kMostExhibitRows && (place == keys.end() || *place != key)) keys.insert(place, key);
  };
  for (const ExhibitedSession& session : pair) {
    const ClientConfig& c = session.client->config;
    for (const OwnStep& step : c.steps)
      if (!step.key.empty() && step.action != OwnStep::Action::scan) add(step.key);
    for (const InitialRows::Series& series : c.initial_rows.series)
      for (std::int64_t i = series.first;
           series.prefix == c.key_prefix && i < series.end && keys.size() < kMostExhibitRows; ++i)
        add(series.key(i));
  }
  return keys;
}

Exhibit exhibit_of_rows(const ExhibitSource& source, const std::vector<ExhibitedSession>& pair) {
  const ExhibitedSession& session = pair.front();
  const ClientConfig& config = session.client->config;
  const sql::Table& table = session.engine->table;
  const auto text = [&](const std::string& key, const Content& content) {
    if (is_deleted(content)) return std::string("deleted");
    return session.value(content.empty() ? config.initial_rows.find(key).value_or(0) : content.back().number);
  };
  Exhibit exhibit{"Rows in " + source.name(config.servers[0]), {"row", "committed", "uncommitted"}};
  for (const std::string& key : keys_used(pair)) {
    const Content committed = table.read(key, table.commits);
    const auto pending = table.uncommitted.find(key);
    Exhibit::Row row{
        {{key}, {text(key, committed), committed.empty() ? Tone::plain : Tone::active}}, {}, config.servers[0]};
    if (pending != table.uncommitted.end()) row.cells.push_back({text(key, pending->second.content), Tone::waiting});
    exhibit.rows.push_back(std::move(row));
  }
  exhibit.room = exhibit.rows.size();
  return exhibit;
}

}  // namespace

void add_exhibits(const ExhibitSource& source, std::vector<Exhibit>& all) {
  const std::vector<ExhibitedSession> pair = current_pair(source);
  for (const ExhibitedSession& session : pair) all.push_back(exhibit_of_session(source, session));
  if (!pair.empty()) all.push_back(exhibit_of_rows(source, pair));
}

}  // namespace netsplit::database

#include "core/search/cure/cure_words.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/link/link.h"
#include "core/scenario/amount_text.h"
#include "core/search/why/figure.h"
#include "core/text/json_text.h"
#include "core/text/plain_text.h"

namespace netsplit::search {
namespace {

constexpr std::size_t kMostTold = 8;

struct Costs {
  std::int64_t failed = 0;  ///< requests that came to nothing, and all
  std::int64_t ended = 0;
  std::optional<std::int64_t> slow;  ///< 99 % of the others were answered within this
  std::optional<std::int64_t> messages;
  std::optional<std::int64_t> bill;
};

Costs costs_of(const CureSearch& search, const Tried& tried) {
  const auto median = [&](std::string_view name) { return tried.median(search.figures(), name); };
  Costs c;
  c.failed = median("operations failed").value_or(0) + median("operations unknown").value_or(0);
  c.ended = c.failed + median("operations ok").value_or(0);
  c.slow = median("operation latency, 99th percentile");
  c.messages = median("messages sent");
  c.bill = median("bill");
  return c;
}

std::string claims_broken(const Tried& before) {
  std::string claims;
  std::vector<std::string> known;
  for (const TrialResult& r : before.results)
    for (const auto& b : r.broken)
      if (std::find(known.begin(), known.end(), b.claim) == known.end()) known.push_back(b.claim);
  for (const std::string& claim : known) claims += (claims.empty() ? "" : ", ") + claim;
  return claims;
}

std::string saved_text(const Tried& tried) {
  if (tried.saved == tried.runs) return fmt::format("saves all {} runs", tried.runs);
  return fmt::format("saves {} of {} runs", tried.saved, tried.runs);
}

}  // namespace

std::string measured_costs(const CureSearch& search, const Tried& tried) {
  const Costs c = costs_of(search, tried);
  const Costs before = costs_of(search, search.before());
  std::string text;
  const auto add = [&](const std::string& part) { text += (text.empty() ? "" : ", ") + part; };
  if (c.ended > 0)
    add(c.failed == 0 ? "no request fails" : fmt::format("{} of the requests fail", percent_of(c.failed, c.ended)));
  if (c.slow) add(fmt::format("99 % of the others take at most {}", duration_text(Duration{*c.slow})));
  if (c.messages && before.messages)
    add(fmt::format("{} messages instead of {}", grouped(*c.messages), grouped(*before.messages)));
  if (c.bill && before.bill) add(fmt::format("{} instead of {}", money_text(*c.bill), money_text(*before.bill)));
  return text;
}

std::string link_to(const CureSearch& search, const Tried& tried) {
  const Scenario cured = search.cured(tried);
  const auto run = std::find_if(tried.results.begin(), tried.results.end(),
                                [&](const TrialResult& r) { return r.seed == cured.seed; });
  Link link;
  link.scenario_text = cured.text;
  link.seed = cured.seed;
  if (run != tried.results.end()) {
    link.at = link.reached = run->reached;
    link.records_hash = run->records_hash;
  }
  return encode_link(link, cured);
}

std::string cures_text(const CureSearch& search, const std::string& what) {
  if (search.nothing_to_cure()) return "Nothing is wrong with this run: its claims hold, and clients are served.\n";
  const Tried& before = search.before();
  const std::string claims = claims_broken(before);
  std::string text = fmt::format("As it is, {} of {} runs go wrong{}{}.\n", before.runs - before.saved, before.runs,
                                 claims.empty() ? "" : ": ", claims);
  const std::vector<const Tried*> best = search.best();
  if (best.empty()) return text + fmt::format("None of {} cures would have saved most of them.\n", search.candidates());
  text += "What would have saved them:\n";
  for (std::size_t i = 0; i < std::min(best.size(), kMostTold); ++i) {
    const Tried& t = *best[i];
    text +=
        fmt::format("\n{:2}. {}: {}\n    It costs: {}.\n", i + 1, t.candidate.name, saved_text(t), t.candidate.costs);
    if (const std::string measured = measured_costs(search, t); !measured.empty())
      text += "    With it, " + measured + ".\n";
    text +=
        fmt::format("    netsplit run {} --seed {}{}\n", shell_word(what), search.cured(t).seed, t.candidate.command());
  }
  return text;
}

std::string cures_json(const CureSearch& search) {
  const Tried& before = search.before();
  JsonText json;
  json.object().put("runs", before.runs).put("saved", before.saved).put("tried", search.candidates()).array("cures");
  for (const Tried* t : search.best()) {
    json.break_line().object().put("name", t->candidate.name).put("runs", t->runs).put("saved", t->saved);
    json.put("costs", t->candidate.costs).put("measured", measured_costs(search, *t)).array("settings");
    for (const Setting& s : t->candidate.settings) json.put({}, s.text());
    json.end().put("seed", search.cured(*t).seed).put("link", link_to(search, *t)).end();
  }
  json.end().end();
  return std::move(json).take() + "\n";
}

}  // namespace netsplit::search

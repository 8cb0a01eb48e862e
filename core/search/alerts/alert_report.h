#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/promql/rules/flaws.h"
#include "core/sim/world.h"
#include "core/timeline/health.h"

// Whether alerts told of a run's outages: what health says happened, beside what the monitoring made of it.
namespace netsplit {

/// Metrics, each with the labels that are read of it.
using MetricNames = std::map<std::string, std::set<std::string>>;

/// A moment that has not come is kForever.
struct OutageTimeline {
  enum class Verdict : std::uint8_t {
    paged,
    missed,
    unknown,  ///< The run ended too early to tell, no rule could be judged, or a page may have had another cause.
  };
  enum class Extent : std::uint8_t {
    few_errors,  ///< Fewer than 5 % of the requests fail, and nothing else is wrong.
    partial,
    severe,  ///< Something is down, or at least 20 % of the requests fail.
  };
  Verdict verdict = Verdict::unknown;
  Extent extent = Extent::few_errors;
  std::string symptom;   ///< As health has it.
  std::string lasting;   ///< What is still wrong at the end, if that is another symptom.
  std::string alert;     ///< The one that got furthest; empty if none became pending.
  std::string labels;    ///< Of that alert, as text.
  std::string severity;  ///< Its label of that name.
  std::string reason;    ///< A clause: why nobody was paged, or why a page may have been late.
  Time began = kForever;
  Time scraped = kForever;
  Time pending = kForever;
  Time cleared = kForever;  ///< The alert stopped being pending, without having fired.
  Time firing = kForever;
  Time paged = kForever;
  Time ended = kForever;
  Time felt_until{};  ///< Until then clients suffered or something was down. After it, only redundancy was lacking.
  Time resolved = kForever;          ///< The alert stopped firing.
  Time page_resolved = kForever;     ///< The person was told so.
  std::vector<std::string> clients;  ///< The groups that it affects.
  Time widened = kForever;           ///< When the last of those groups began to be affected.
  /// An alert that paged in this outage, besides the one above.
  struct OtherPage {
    std::string labels;
    Time pending{};
    Time firing{};
    Time paged{};
  };
  std::vector<OtherPage> other_pages;
  bool open = false;  ///< The verdict is unknown, and a longer run may settle it.
};

/// A page that belongs to no outage.
struct FalsePage {
  std::string alert;
  Time at{};
  std::string remark = {};  ///< A clause, or empty: "it fires whatever happens".
};

/// An alerting rule that cannot be judged in this run.
struct UnjudgedRule {
  std::string name;
  std::string reason;         ///< A clause: "the run has no metric node_filesystem_avail_bytes".
  std::string exporter = {};  ///< The one whose metric the run lacks, if that is the reason.
  bool could_page = true;     ///< In a real system, it might page for an outage that is missed here.
  bool is_waiting = false;    ///< It lacks nothing but time: it is pending without an outage.
};

struct FlawedRule {
  std::string name;
  promql::rules::Flaw flaw;
};

struct AlertReport {
  std::vector<OutageTimeline> outages;
  std::vector<FalsePage> false_pages;
  std::vector<UnjudgedRule> unjudged;
  std::vector<FlawedRule> flawed;
  /// What the judged rules read. The run has these names, but nothing shows that the real programs do.
  MetricNames trusted;
  std::size_t rules = 0;  ///< Alerting ones, judged or not.
  bool can_judge = true;  ///< False if there is no store, or no rule that looks at anything that the run has.
};

/// "a{code}, b and 3 more"
std::string metric_names_text(const MetricNames& names, std::size_t most);

/// For a run that goes on past the end of its scenario, only to see what becomes of its alerts.
struct AlertScope {
  Time end = kForever;           ///< Outages that begin later are left out.
  Time clients_stop = kForever;  ///< Rates after this say nothing about a system that has users.
  /// An alert that control runs have shown to have another cause than an outage.
  struct Unrelated {
    std::string labels;
    Time pending{};
    Time outage_began{};
  };
  std::vector<Unrelated> unrelated = {};
  /// Alerts that also page without any fault, at another moment of the outage's time.
  std::vector<Unrelated> noisy = {};
  /// Outages that every control run has, by their beginning. A page counts for one only if something else ties the two together.
  std::vector<Time> without_control = {};
  /// Whether a page counts for an outage that began later, while its alert was active. That needs control runs.
  bool early_warnings = false;
  Time settled{};  ///< When a drill's fault begins. See `is_standing`.
};

/// For the run up to the moment of `world`, which is that of `health`.
AlertReport alert_report(const World& world, const RunHealth& health, const AlertScope& scope = {});

}  // namespace netsplit

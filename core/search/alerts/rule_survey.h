#pragma once
#include <optional>
#include <string>
#include <vector>

#include "core/promql/rules/missing_metrics.h"
#include "core/search/alerts/activations.h"
#include "core/search/alerts/alert_report.h"

namespace netsplit {

/// MissingInput::text, and the option of the store that would help, if one would.
std::string missing_input_text(const promql::rules::MissingInput& missing);

/// The alerting rules of all stores, and what each can say about a run. It holds until the world changes.
class RuleSurvey {
 public:
  struct Entry {
    const promql::rules::Rule* rule = nullptr;
    NodeId store = kNobody;
    std::string unjudged = {};      ///< Why; empty if it can be judged.
    std::string missing_side = {};  ///< What one side of an `or` lacks. Alerts from the other side count.
    bool lacks_input = false;
    bool constant = false;  ///< It reads no data.
    bool reads_recorded = false;
    Duration reach{};        ///< How far back it reads, up to an hour.
    bool pages = true;       ///< Going by its name and its severity.
    bool could_fire = true;  ///< False if what keeps it from being judged would keep it silent in a real system, too.
    std::string exporter = {};  ///< As in UnjudgedRule.
    bool is_blind = false;      ///< A broken monitor keeps it silent.
    std::optional<promql::rules::Flaw> flaw = {};

    bool has_flaw(promql::rules::Flaw::Kind kind) const { return flaw && flaw->kind == kind; }
  };
  explicit RuleSurvey(const World& world);

  /// Fills in all but `outages` and `false_pages`.
  void describe(const RunHealth& health, AlertReport& report) const;
  std::span<const Entry> entries() const { return entries_; }
  /// Null for a monitor that is no rule.
  const Entry* rule_of(const Activation& alert) const;

  /// The longest between two samples of a series.
  Duration interval() const { return interval_; }
  /// The longest from a change to an alert that is pending because of it, through a recording rule.
  Duration delay() const { return delay_; }
  /// The longest of the rules that can be judged.
  Duration reach() const { return reach_; }
  /// Whether some rule or monitor may depend on the requests that clients make.
  bool reads_rates() const { return !monitor_stores_.empty() || reach_ > Duration{}; }

  /// Whether the alert became active as soon as its rule had data. A rate needs two samples.
  bool is_from_the_start(const Activation& alert) const { return alert.pending <= start_time(); }
  /// By then, a rule that holds whatever happens is pending.
  Time start_time() const {
    const Time first_evaluation = alerts_from_ + 10ms;
    return has_past_ ? first_evaluation : std::max<Time>(first_evaluation, 2 * interval_ + delay_);
  }
  bool has_past() const { return has_past_; }
  /// Whether the outage began, or ended, while the steady state was being measured.
  bool disturbs_baseline(const OutageTimeline& outage) const;

  /// Whether anything shows that the alert, which became active after `change`, would not have done so in any case. That is in
  /// doubt only at the start of a run, before a rule has had the data to be false on.
  bool follows_change(const Activation& alert, Time change) const;

  /// Whether the alert's query would not have returned it at this moment if no scrape and no request had failed.
  bool needs_failures(const Activation& alert, Time at) const;

 private:
  void add_store(NodeId store);
  /// False if none of them can be judged.
  bool describe_monitors(const RunHealth& health, AlertReport& report) const;

  const World& world_;
  std::vector<Entry> entries_;
  MetricNames trusted_;
  std::vector<NodeId> monitor_stores_;  ///< They have no rule groups, so their alerts are known by their events alone.
  Duration interval_{};
  Duration delay_{};
  Duration reach_{};
  Time steady_from_{};
  Time alerts_from_{};
  bool has_past_ = false;
};

}  // namespace netsplit

#pragma once
#include <optional>
#include <vector>

#include "core/promql/dashboards/panel_data.h"

namespace netsplit::dashboard {

using promql::Millis;
using promql::dashboards::Asked;
using promql::dashboards::Panel;
using promql::dashboards::PanelData;
using promql::dashboards::Variable;
using promql::dashboards::Window;

/// The answer to one panel's queries. It is worked out a few steps at a time, so that no frame waits for a large query. The last
/// complete answer stays until the next one is complete.
class SlicedQuery {
 public:
  static constexpr std::int64_t kSampleBudget = 2'000'000;  ///< for each slice

  /// `axis`: the whole time axis, which decides `$__range` and the step.
  SlicedQuery(Panel panel, std::vector<Variable> variables, Window axis, Asked asked);

  /// Starts to answer up to `to`. The steps of the last answer up to `keep` are kept; a negative `keep` keeps none.
  void begin(const promql::Storage& storage, Millis to, Millis keep);
  bool working() const { return job_.has_value(); }
  /// Evaluates one slice. REQUIRES: `working`.
  void go_on();

  /// Whether the last answer is of this very storage and moment.
  bool answers(const promql::Storage& storage, Millis to) const;
  /// The last step of the last answer; negative before the first.
  Millis until() const { return until_; }
  /// How many answers in a row have kept earlier steps.
  int extensions() const { return extensions_; }
  /// Its curves have a value for each step. That of an instant query is the last.
  const PanelData& data() const { return data_; }
  /// False for tables and instant queries, whose answer holds for one moment only.
  bool has_past() const { return sliced_; }

 private:
  struct Job {
    promql::Storage storage;
    Millis next = 0;
    Millis to = 0;
    PanelData data;
  };
  Panel panel_;
  std::vector<Variable> variables_;
  Window axis_;
  Asked asked_;
  bool sliced_ = true;
  Millis slice_steps_ = 2;
  std::optional<Job> job_;
  PanelData data_;
  Millis until_ = -1;
  std::uint64_t digest_ = 0;
  int extensions_ = 0;
};

}  // namespace netsplit::dashboard

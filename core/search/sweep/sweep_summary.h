#pragma once
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "core/search/sweep/sweep_lines.h"
#include "core/timeline/assessment.h"

namespace netsplit::search {

/// How a figure differs between two variants, seed by seed: a variant's value minus that of the first variant. A difference may
/// be SweepSummary::kNever (the event happened only in the first variant) or kFromNever (only in the other one).
struct FigureComparison {
  struct Interval {
    std::int64_t low = 0;
    std::int64_t high = 0;
  };
  std::uint64_t seeds = 0;  ///< For which both variants have a value.
  std::int64_t median = 0;
  std::optional<Interval> interval;  ///< of the median; nothing for fewer than six seeds
  std::uint64_t less = 0, equal = 0, more = 0;
  double p = 1;  ///< of the sign test
};

/// The readable summary of a sweep. For each variant: how often each claim was broken and with which
/// seeds, how each figure is distributed, and how it differs from the first variant on common seeds. All intervals cover
/// the truth in 95 of 100 cases and assume nothing about distributions. The same results give the same text everywhere.
class SweepSummary {
 public:
  static constexpr std::int64_t kNone = std::numeric_limits<std::int64_t>::min();  ///< there was nothing to measure
  static constexpr std::int64_t kNever =
      std::numeric_limits<std::int64_t>::max();        ///< The event did not happen; sorts after any time.
  static constexpr std::int64_t kFromNever = -kNever;  ///< See FigureComparison.
  struct Claim {
    std::string name;
    bool meant = false;  ///< the scenario means to break it
    std::vector<std::uint64_t> seeds;
    std::uint64_t undecided = 0;
  };
  /// The runs of a variant by their health.
  struct Health {
    std::uint64_t healthy = 0;
    std::uint64_t unknown = 0;
    std::uint64_t not_recorded = 0;
    std::vector<std::uint64_t> degraded;  ///< seeds
    std::vector<std::uint64_t> down;
    std::vector<std::uint64_t> failed_to_start;
    std::vector<std::uint64_t> missed_fault;
    Duration longest{};  ///< the most time that any run was degraded or down
  };
  struct Variant {
    Scenario::Expectations expected;
    std::vector<InputCaveat> caveats;
    std::optional<Time> late_fault;  ///< the first of the script, if the runs end before it can act
    Health health;
    std::uint64_t runs = 0;
    std::vector<Claim> claims;
    std::vector<std::uint64_t> stopped;             ///< seeds of the runs that a budget stopped
    std::optional<TrialResult> first_broken;        ///< where a claim was broken that is not meant to be
    std::vector<std::vector<std::int64_t>> values;  ///< of each figure, by run; kNone where there is none
  };

  /// `header` must outlive the summary.
  explicit SweepSummary(const SweepHeader& header);

  /// The next result, in order of trials.
  void add(const TrialResult& result);

  std::uint64_t runs() const { return runs_; }
  /// In the order of the plan.
  const std::vector<Variant>& variants() const { return variants_; }
  /// Of one of the header's figures. Nothing when no seed has a value in both variants, or no value differs.
  std::optional<FigureComparison> compare(std::size_t variant, std::size_t figure) const;
  /// Of all runs together. A claim that its scenario means to break is no finding.
  const Assessment& assessment() const { return assessment_; }
  const SweepHeader& header() const { return header_; }
  /// `what`: the arguments that name the scenario on a command line, quoted for a shell.
  std::string text(const std::string& what) const;
  /// How to name the scenario when only its results are at hand: its name if it is built in, else "FILE".
  std::string what() const;

 private:
  Claim& claim_of(Variant& variant, const std::string& name) const;
  std::string verdict() const;
  void write_claims(std::size_t variant, const std::string& what, std::string& out) const;
  void write_health(std::size_t variant, const std::string& what, std::string& out) const;
  void write_failures(const Variant& variant, std::string& out) const;
  void write_figures(const Variant& variant, std::string& out) const;
  void write_comparison(std::size_t variant, std::string& out) const;
  std::string command_for(std::size_t variant, std::uint64_t seed, const std::string& what) const;
  std::string link_to(std::size_t variant, const TrialResult& result) const;
  bool is_builtin() const;

  const SweepHeader& header_;
  std::vector<Variant> variants_;
  std::uint64_t runs_ = 0;
  Assessment assessment_;
};

/// The summary for programs.
std::string summary_json(const SweepSummary& summary, Require require, const InputReview& input = {});

}  // namespace netsplit::search

#pragma once
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "core/base/hash.h"
#include "core/base/ratio.h"
#include "core/base/time.h"

// Quantiles with a bounded relative error (Masson, Rim, Lee: "DDSketch", VLDB 2019, section 2). Bin i counts the values from
// gamma^i to gamma^(i+1) seconds, with gamma = (1 + accuracy) / (1 - accuracy). Merging adds the bins, and adds no error.
// Simplified: values are durations, so none is negative.
namespace netsplit::datadog {

class DDSketch {
 public:
  using Bin = std::pair<std::int32_t, std::uint64_t>;  ///< Index and count.
  static constexpr Ratio kAgentAccuracy{Ratio::kOne / 128};
  static constexpr std::uint32_t kAgentBins = 4096;

  DDSketch() = default;
  /// REQUIRES: 0 < accuracy < 1, and max_bins > 0.
  DDSketch(Ratio accuracy, std::uint32_t max_bins);

  void add(Duration value, std::uint64_t times = 1);
  /// REQUIRES: both have the same accuracy.
  void merge(const DDSketch& other);
  /// In seconds: the value of rank q (count - 1), within the accuracy unless its bin was collapsed. REQUIRES: count() > 0.
  double quantile(double q) const;

  std::uint64_t count() const { return count_; }
  std::uint64_t zeros() const { return zeros_; }
  /// These three are exact, and in seconds.
  double sum() const { return static_cast<double>(sum_ns_) / 1e9; }
  double min() const { return seconds(min_); }
  double max() const { return seconds(max_); }
  /// Those that are not empty, ascending.
  const std::vector<Bin>& bins() const { return bins_; }
  /// REQUIRES: value > 0.
  std::int32_t index_of(Duration value) const;
  /// In seconds: the number that is within the accuracy of every value in the bin.
  double value_of(std::int32_t index) const;

  static double seconds(Duration d) { return static_cast<double>(d.count()) / 1e9; }
  bool operator==(const DDSketch&) const = default;
  void hash_into(Hasher& h) const;
  std::size_t footprint() const { return sizeof(*this) + bins_.size() * sizeof(Bin); }

 private:
  double accuracy() const { return static_cast<double>(accuracy_.ppb) / Ratio::kOne; }
  double log_gamma() const;
  void add_to_bin(std::int32_t index, std::uint64_t count);
  void collapse();

  Ratio accuracy_ = kAgentAccuracy;
  std::uint32_t max_bins_ = kAgentBins;
  std::vector<Bin> bins_;
  std::uint64_t zeros_ = 0;
  std::uint64_t count_ = 0;
  std::uint64_t sum_ns_ = 0;
  Duration min_ = kForever;
  Duration max_{};
};

}  // namespace netsplit::datadog

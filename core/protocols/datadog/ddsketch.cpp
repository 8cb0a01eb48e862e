#include "core/protocols/datadog/ddsketch.h"

#include <algorithm>
#include <cassert>
#include <cmath>

#include "core/promql/portable_math.h"

namespace netsplit::datadog {

DDSketch::DDSketch(Ratio accuracy, std::uint32_t max_bins) : accuracy_(accuracy), max_bins_(max_bins) {
  assert(accuracy.ppb > 0 && accuracy < Ratio::one() && max_bins > 0);
}

double DDSketch::log_gamma() const { return netsplit_log((1 + accuracy()) / (1 - accuracy())); }

std::int32_t DDSketch::index_of(Duration value) const {
  return static_cast<std::int32_t>(std::floor(netsplit_log(seconds(value)) / log_gamma()));
}

double DDSketch::value_of(std::int32_t index) const { return netsplit_exp(index * log_gamma()) * (1 + accuracy()); }

void DDSketch::add(Duration value, std::uint64_t times) {
  assert(value >= Duration::zero() && times > 0);
  if (value == Duration::zero())
    zeros_ += times;
  else
    add_to_bin(index_of(value), times);
  count_ += times;
  sum_ns_ += static_cast<std::uint64_t>(value.count()) * times;
  min_ = std::min(min_, value);
  max_ = std::max(max_, value);
  collapse();
}

void DDSketch::merge(const DDSketch& other) {
  assert(accuracy_ == other.accuracy_);
  for (const auto& [index, count] : other.bins_) add_to_bin(index, count);
  zeros_ += other.zeros_;
  count_ += other.count_;
  sum_ns_ += other.sum_ns_;
  min_ = std::min(min_, other.min_);
  max_ = std::max(max_, other.max_);
  collapse();
}

void DDSketch::add_to_bin(std::int32_t index, std::uint64_t count) {
  const auto at = std::lower_bound(bins_.begin(), bins_.end(), Bin{index, 0});
  if (at != bins_.end() && at->first == index)
    at->second += count;
  else
    bins_.insert(at, {index, count});
}

/// The lowest bins go, because the high quantiles are the ones that people watch.
void DDSketch::collapse() {
  if (bins_.size() <= max_bins_) return;
  const auto lowest_kept = bins_.end() - static_cast<std::ptrdiff_t>(max_bins_);
  for (auto bin = bins_.begin(); bin != lowest_kept; ++bin) lowest_kept->second += bin->second;
  bins_.erase(bins_.begin(), lowest_kept);
}

double DDSketch::quantile(double q) const {
  assert(count_ > 0);
  const auto rank = static_cast<std::uint64_t>(q * static_cast<double>(count_ - 1));
  std::uint64_t seen = zeros_;
  if (rank < seen) return 0;
  for (const auto& [index, count] : bins_) {
    seen += count;
    if (rank < seen) return std::clamp(value_of(index), min(), max());
  }
  return max();
}

void DDSketch::hash_into(Hasher& h) const {
  netsplit::hash_into(h, bins_);
  for (const std::uint64_t word : {accuracy_.ppb, std::uint64_t{max_bins_}, zeros_, sum_ns_}) h.add(word);
  netsplit::hash_into(h, min_);
  netsplit::hash_into(h, max_);
}

}  // namespace netsplit::datadog

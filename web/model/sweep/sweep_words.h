#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "web/model/sweep/sweeper.h"

namespace netsplit {

/// "340 of 1 000 runs, 120 a second, 6 s left"; empty when there is no sweep.
std::string sweep_progress(const Sweeper& sweeper);
/// "Leader Elected is broken in 989 of 1 000 runs: 98.9 % (98 % to 99.4 %)". The interval covers the truth in 95 of 100
/// cases. `what`: "Leader Elected is broken".
std::string share_words(const std::string& what, std::uint64_t hits, std::uint64_t runs);
/// "0.382 %", in three digits.
std::string percent_text(double share);
/// In words what the curves show: the median of each figure in each variant, and how that differs from the first one. All
/// runs are gone through for it, so it is gathered only for a sweep that stands still, and when it has other results.
class FigureLines {
 public:
  void follow(const Sweeper& sweeper);
  /// Of a variant; none while the sweep goes on.
  std::vector<std::string> of(std::size_t variant) const;

 private:
  static constexpr std::size_t kMostVariants = 12;  ///< to listen to
  std::uint64_t changes_ = ~std::uint64_t{0};
  std::vector<std::vector<std::string>> lines_;
};

/// The whole sweep for those who listen: how far it is, and what it found.
std::vector<std::string> sweep_lines(const Sweeper& sweeper, const FigureLines& figures);

/// A run that broke a claim, in words: "Open seed 17: Leader Elected is broken".
struct FailingTrial {
  std::uint64_t trial = 0;
  std::string words;
};
/// The first ones of each variant, so many in all at most.
std::vector<FailingTrial> failing_trials(const Sweeper& sweeper, std::size_t most);

}  // namespace netsplit

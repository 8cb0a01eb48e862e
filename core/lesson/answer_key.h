#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/timeline/measure.h"

namespace netsplit::lesson {

/// Measures the answers of a lesson, and the figures that its explanations and its verdict quote. Steps with the same
/// settings share one run.
class AnswerKey {
 public:
  /// REQUIRES: it has a lesson.
  explicit AnswerKey(Scenario scenario);

  /// Does about so many events of work. True when all is measured.
  bool advance(std::uint64_t events);
  /// Nothing if what is asked never happens, or is not measured yet.
  std::optional<Amount> answer(std::size_t step) const { return figure(step, {}); }
  /// The step after the last is the verdict.
  std::optional<Amount> figure(std::size_t step, std::string_view name) const;

 private:
  struct Wanted {
    std::size_t step = 0;
    std::string name;  ///< Empty for the answer.
    std::vector<Setting> settings;
    std::optional<Amount> amount = {};
    bool begun = false;
  };
  void begin_run(const std::vector<Setting>& settings);

  Scenario scenario_;
  std::vector<Wanted> wanted_;
  std::vector<std::size_t> in_run_;  ///< Indexes into `wanted_`, in the order of the run's measures.
  std::unique_ptr<Measurement> run_;
};

}  // namespace netsplit::lesson

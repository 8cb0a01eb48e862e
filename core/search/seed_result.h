#pragma once
#include <atomic>
#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "core/protocols/own_program.h"
#include "core/timeline/assessment.h"

namespace netsplit::search {

class Trial;

/// The verdict on a user's program under one seed.
struct SeedResult {
  std::uint64_t seed = 0;
  Status status = Status::unknown;
  std::string claim;  ///< The first that is broken.
  std::string why;    ///< Empty if all claims hold.
  FileLocation at;    ///< Where the program failed, if it did.
  WorkloadFigures figures;
  std::uint64_t records_hash = 0;
  std::set<std::string> loaded_files;  ///< Besides the main one.

  /// "Nothing Lost is broken: ..."
  std::string sentence() const;
  /// "205 of 205 requests served, 3.1 messages per operation ..."
  std::string figures_text() const;
  JsonText json() const;
};

/// Sentences for a test that passed: what all its seeds together have reached, and the warnings that most of them share.
std::vector<std::string> coverage_sentences(std::span<const SeedResult> results);

/// REQUIRES: the trial is over.
SeedResult seed_result(const Trial& trial);
/// Once `stop` is set, the verdict is unknown.
SeedResult test_seed(Scenario scenario, std::uint64_t seed, const std::atomic<bool>* stop = nullptr);

}  // namespace netsplit::search

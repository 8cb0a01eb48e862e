#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "core/search/trial.h"
#include "core/timeline/recorder.h"

namespace netsplit::search {

struct ToldTransaction {
  Time at{};
  RecordId record = kNoRecord;  ///< its answer; its beginning where it has none
  std::string what;             ///< "c1 commits T3: read x: 100; write 90 to x"
};

/// The transactions that break this level of isolation, in order of time; none for any other claim. `recorder`: of that trial.
std::vector<ToldTransaction> tell_transactions(const Trial& trial, const Recorder& recorder, std::string_view claim);

}  // namespace netsplit::search

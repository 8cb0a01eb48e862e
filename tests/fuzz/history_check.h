#pragma once
#include <cstdlib>
#include <string>

#include "core/checkers/linearizability/linearizability.h"
#include "core/checkers/streams/streams.h"
#include "core/formats/prepared_history.h"

namespace netsplit {

/// A reader answers with a history or with one line; what it accepts can be checked.
inline void check_reading(const Expected<ReadHistory>& read) {
  if (const auto* error = std::get_if<InputError>(&read)) {
    if (error->message.empty() || error->line().find('\n') != std::string::npos || error->line().size() > 3000)
      std::abort();
    return;
  }
  const auto prepared = prepare_history(std::get<ReadHistory>(read));
  if (const auto* error = std::get_if<InputError>(&prepared)) return check_reading(*error);
  const auto& found = std::get<PreparedHistory>(prepared).read.history;
  if (const auto* transactions = std::get_if<checkers::TransactionHistory>(&found)) {
    static_cast<void>(checkers::check_transactions(*transactions, {.steps = 20'000, .bytes = 1 << 20}));
    return;
  }
  if (const auto* sends = std::get_if<checkers::streams::StreamHistory>(&found)) {
    const auto verdict = check_streams(*sends);
    for (std::size_t i = 0; i < verdict.cases.size(); ++i)
      for (const auto& witness : verdict.cases[i].witnesses) {
        static_cast<void>(tell(static_cast<checkers::streams::Anomaly>(i), witness, *sends));
        for (const std::uint32_t step : witness) static_cast<void>(tell(step, *sends));
      }
    return;
  }
  const auto& history = std::get<checkers::History>(found);
  const auto* model = std::get<PreparedHistory>(prepared).model;
  static_cast<void>(checkers::check_linearizability(history, *model, {.steps = 2'000, .bytes = 1 << 20}));
}

}  // namespace netsplit

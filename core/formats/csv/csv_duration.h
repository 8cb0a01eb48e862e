#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "core/formats/timestamp.h"
#include "core/scenario/scenario.h"

namespace netsplit {

/// Whether a heading names how long an operation took: "duration", "latency_ms", "Elapsed (s)".
bool is_duration_heading(std::string_view heading);

/// Computes the ends in a table that has starts and durations. Units are never guessed, since starts in seconds often come with
/// latencies in milliseconds.
struct CsvDurations {
  std::string start_heading;
  std::string heading;  ///< of the durations

  /// `cell`: a number, whose unit stands after it or in the heading. An error has no place yet.
  Expected<Timestamp> end_of(const WrittenTime& start, std::string_view cell) const;
};

}  // namespace netsplit

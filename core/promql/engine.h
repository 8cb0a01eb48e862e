#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "core/promql/annotations.h"
#include "core/promql/parser.h"
#include "core/promql/storage.h"

namespace netsplit::promql {

struct QueryOptions {
  Millis lookback = 300'000;      ///< How old a sample may be for an instant vector.
  Millis subquery_step = 60'000;  ///< For `[5m:]`; Prometheus uses its evaluation interval.
  /// The budget: samples read and values computed, in all. It bounds time and memory (16 bytes each).
  std::int64_t max_samples = 50'000'000;
  std::int64_t max_steps = 11'001;  ///< Of a range query. Those of subqueries count as samples.
  bool annotate = true;
  /// Names are dropped at the query's end, not by each operator. Prometheus runs its `.test` files so, but not its server.
  bool delayed_name_removal = false;
  /// A range selector includes a sample at its very beginning. With a sample at each end, `increase` is then exact.
  bool closed_ranges = false;
  /// For a storage that has each classic histogram also as a native one, under the name of its buckets: a selector returns series
  /// with `le` only if it has a matcher for that label.
  bool prefers_native = false;
};

struct QueryResult {
  ValueType type = ValueType::vector;
  /// A scalar is one series without labels. A scalar's and an instant vector's series have one point each. A range query
  /// gives a matrix, and every matrix is sorted by labels.
  std::vector<Series> series;
  std::string text;  ///< A string's value.
  std::vector<Annotation> annotations;
  std::int64_t samples = 0;  ///< What was spent of the budget.
};

OrError<QueryResult> instant_query(const Storage& storage, const Query& query, Millis time,
                                   const QueryOptions& options = {});
/// Evaluates at `start`, `start + step` ... up to and with `end`.
OrError<QueryResult> range_query(const Storage& storage, const Query& query, Millis start, Millis end, Millis step,
                                 const QueryOptions& options = {});

}  // namespace netsplit::promql

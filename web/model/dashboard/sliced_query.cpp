#include "web/model/dashboard/sliced_query.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <utility>

#include "core/protocols/parts/monitoring/monitoring.h"

namespace netsplit::dashboard {
namespace {

constexpr Millis kMostSliceSteps = 32;
constexpr std::chrono::microseconds kSliceTime{2'000};

std::uint64_t digest_of(const promql::Storage& storage) {
  Hasher h;
  storage.hash_into(h);
  return h.value();
}

/// Appends the curves of a slice, which begins after `before` steps and has `steps`. A new curve keeps its place among the others.
void append_curves(PanelData& whole, const PanelData& slice, std::size_t before, std::size_t steps) {
  std::ptrdiff_t place = 0;
  for (const PanelData::Curve& curve : slice.curves) {
    // Several curves may have one name. Those that this slice has extended already are longer.
    auto same = std::find_if(whole.curves.begin(), whole.curves.end(), [&](const PanelData::Curve& c) {
      return c.values.size() == before && c.name == curve.name;
    });
    if (same == whole.curves.end())
      same = whole.curves.insert(whole.curves.begin() + place, {curve.name, std::vector<double>(before, NAN)});
    same->values.insert(same->values.end(), curve.values.begin(), curve.values.end());
    same->reduced = curve.reduced;
    place = same - whole.curves.begin() + 1;
  }
  for (PanelData::Curve& curve : whole.curves) curve.values.resize(before + steps, NAN);
}

}  // namespace

SlicedQuery::SlicedQuery(Panel panel, std::vector<Variable> variables, Window axis, Asked asked)
    : panel_(std::move(panel)), variables_(std::move(variables)), axis_(axis), asked_(asked) {
  // As in Grafana, `$__interval` is never shorter than the time between scrapes.
  Window named = axis;
  named.step = std::max(axis.step, axis.sample_interval);
  sliced_ = panel_.kind != Panel::Kind::table;
  for (promql::dashboards::Target& target : panel_.targets)
    for (std::string* query : {&target.query, &target.true_query}) {
      *query = promql::dashboards::interpolate(*query, {}, named);
      // `@ start()` and `@ end()` would mean the ends of each slice.
      if (target.instant || query->find('@') != std::string::npos) sliced_ = false;
    }
  axis_.from -= axis_.from % axis_.step;
}

bool SlicedQuery::answers(const promql::Storage& storage, Millis to) const {
  return until_ == std::max(axis_.from, to - to % axis_.step) && digest_ == digest_of(storage);
}

void SlicedQuery::begin(const promql::Storage& storage, Millis to, Millis keep) {
  to = std::max(axis_.from, to - to % axis_.step);
  job_ = Job{storage, axis_.from, to, {}};
  job_->data.first = axis_.from;
  job_->data.step = axis_.step;
  keep = std::min({keep, until_, to - axis_.step});
  const bool extends = sliced_ && keep >= axis_.from && data_.errors.empty();
  extensions_ = extends ? extensions_ + 1 : 0;
  if (!extends) return;
  const Millis steps = (keep - axis_.from) / axis_.step + 1;
  job_->next += steps * axis_.step;
  job_->data.curves = data_.curves;
  job_->data.left_out = data_.left_out;
  for (PanelData::Curve& curve : job_->data.curves) curve.values.resize(static_cast<std::size_t>(steps));
}

void SlicedQuery::go_on() {
  Job& job = *job_;
  Window slice = axis_;
  slice.from = job.next;
  slice.to = sliced_ ? std::min(job.to, job.next + (slice_steps_ - 1) * axis_.step) : job.to;
  promql::QueryOptions options = asked_ == Asked::truth ? TrueMetrics::query_options() : promql::QueryOptions{};
  options.max_samples = kSampleBudget;
  const auto began = std::chrono::steady_clock::now();
  PanelData part = promql::dashboards::evaluate_panel(panel_, variables_, job.storage, slice, options, asked_);
  const auto took = std::chrono::steady_clock::now() - began;

  const Millis steps = (slice.to - slice.from) / axis_.step + 1;
  if (sliced_ && steps > 1 && part.samples >= kSampleBudget) {
    slice_steps_ = 1;  // The budget is reported only if a single step exceeds it.
    return;
  }
  if (took < kSliceTime / 2 && steps == slice_steps_) slice_steps_ = std::min(kMostSliceSteps, slice_steps_ * 2);
  if (took > kSliceTime * 2) slice_steps_ = std::max<Millis>(1, slice_steps_ / 2);

  append_curves(job.data, part, static_cast<std::size_t>((slice.from - axis_.from) / axis_.step),
                static_cast<std::size_t>(steps));
  job.data.columns = std::move(part.columns);
  job.data.rows = std::move(part.rows);
  job.data.missing = std::move(part.missing);
  job.data.left_out = std::max(job.data.left_out, part.left_out);
  if (job.data.errors.empty()) job.data.errors = std::move(part.errors);
  job.next = slice.to + axis_.step;
  if (job.next <= job.to && part.samples < kSampleBudget) return;
  data_ = std::move(job.data);
  until_ = job.to;
  digest_ = digest_of(job.storage);
  job_.reset();
}

}  // namespace netsplit::dashboard

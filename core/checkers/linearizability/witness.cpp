#include "core/checkers/linearizability/witness.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>

namespace netsplit::checkers {
namespace {

/// A smaller witness that takes longer than this to confirm is not worth it.
constexpr std::uint64_t kWitnessStepsForATrial = 200'000;
constexpr std::uint64_t kWitnessStepsForAll = 20'000'000;
constexpr std::size_t kWitnessBytesForATrial = 64u << 20;
constexpr std::uint64_t kLeastHastyTrial = 2'000;
constexpr std::uint64_t kHastyTrialsBeforeHaste = 50;
constexpr std::size_t kGoodWitness = 50;  ///< calls that somebody would read, at most

bool matters(const Call& call) { return call.known() || !only_looks(call); }

}  // namespace

WitnessSearch::WitnessSearch(std::unique_ptr<Model> model, const Atoms& atoms, std::vector<Call> calls,
                             const LinearSearch& failed)
    : model_(std::move(model)),
      atoms_(atoms),
      calls_(std::move(calls)),
      hasty_trial_(
          std::clamp<std::uint64_t>(2 * (failed.steps() + calls_.size()), kLeastHastyTrial, kWitnessStepsForATrial)) {
  witness_.stuck = calls_[failed.answered(failed.explained())];
  prefix_ = as_of(calls_, witness_.stuck.answered + 1);
  begin(as_of(calls_, witness_.stuck.answered));
}

void WitnessSearch::begin(std::vector<Call> calls) {
  tried_ = std::move(calls);
  search_ = std::make_unique<LinearSearch>(*model_, atoms_, tried_);
}

void WitnessSearch::take_order() {
  Model::State state = model_->begin(atoms_, tried_, Model::Use::description);
  for (const LinearSearch::Step& step : search_->order()) {
    witness_.order.push_back(tried_[step.call]);
    state = model_->step(state, tried_[step.call]);
  }
  witness_.state = model_->describe(state);
}

/// Without believing in the calls of this chunk.
std::vector<Call> WitnessSearch::without_chunk() const {
  std::vector<Call> out;
  std::size_t nth = 0;
  for (Call call : calls_) {
    if (call.known()) {
      if (nth >= at_ && nth < at_ + chunk_) call.answered = kNever;
      ++nth;
    }
    if (matters(call)) out.push_back(call);
  }
  return out;
}

void WitnessSearch::try_chunk() {
  const auto known = static_cast<std::size_t>(std::count_if(calls_.begin(), calls_.end(), std::mem_fn(&Call::known)));
  if (at_ >= known) {
    at_ = 0;
    chunk_ = std::min(chunk_, known) / 2;
  }
  if (chunk_ == 0 || spent_ > (put_off_ ? 4 * kHastyTrialsBeforeHaste * hasty_trial_ : kWitnessStepsForAll))
    return end_round();
  begin(without_chunk());
}

void WitnessSearch::end_round() {
  std::vector<Call> known;
  std::copy_if(calls_.begin(), calls_.end(), std::back_inserter(known), std::mem_fn(&Call::known));
  const bool better = put_off_ ? known.size() <= kGoodWitness : !witness() || known.size() <= witness_.calls.size();
  if (better) witness_.calls = std::move(known);
  if (!put_off_) {
    stage_ = Stage::done;
    return;
  }
  calls_ = std::move(put_off_->calls);
  chunk_ = put_off_->chunk;
  at_ = put_off_->at;
  spent_ = put_off_->spent;
  put_off_.reset();
  try_chunk();
}

/// What was tried is broken, holds, or takes too long to tell.
void WitnessSearch::decided(Answer answer) {
  switch (stage_) {
    case Stage::order:
      if (answer == Answer::holds) take_order();
      stage_ = Stage::prefix;
      return begin(prefix_);
    case Stage::prefix:
      // Usually what came later plays no part.
      if (answer == Answer::broken) calls_ = prefix_;
      stage_ = Stage::shrink;
      chunk_ = at_ = calls_.size();
      return try_chunk();
    case Stage::shrink:
      // Whom a broken history did not need, no smaller one needs: one pass for each size of chunk is enough.
      if (answer == Answer::broken)
        calls_ = tried_;
      else
        at_ += chunk_;
      return try_chunk();
    case Stage::done: return;
  }
}

std::uint64_t WitnessSearch::patience() const { return put_off_ ? hasty_trial_ : kWitnessStepsForATrial; }

bool WitnessSearch::advance(std::uint64_t steps) {
  if (stage_ == Stage::done) return true;
  const bool answered = search_->advance(std::min(steps, patience() - search_->steps()));
  const bool is_slow = spent_ + search_->steps() >= kHastyTrialsBeforeHaste * hasty_trial_;
  if (!answered && is_slow && stage_ == Stage::shrink && !std::exchange(hastened_, true))
    put_off_ = Progress{calls_, chunk_, at_, spent_};
  if (answered || search_->steps() >= patience() || search_->bytes() > kWitnessBytesForATrial) {
    spent_ += std::max<std::uint64_t>(search_->steps(), tried_.size());
    decided(search_->answer());
  }
  return stage_ == Stage::done;
}

}  // namespace netsplit::checkers

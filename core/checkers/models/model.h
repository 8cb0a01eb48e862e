#pragma once
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "core/checkers/history/history.h"

namespace netsplit::checkers {

/// A sequential specification: what one object does when calls come one after another. Its states are numbers, so that
/// a search can compare and keep millions of them.
class Model {
 public:
  using State = std::uint32_t;
  static constexpr State kRefused = 0xffffffff;

  /// What the states are wanted for: to look for an order of the calls, which keeps to the real time or not, or to be
  /// described.
  enum class Use : std::uint8_t { linearization, any_order, description };

  virtual ~Model() = default;
  /// The state before any of these calls of one object. What was learnt of another object is forgotten. States that none
  /// of the calls can tell apart may be one, unless they are to be described.
  virtual State begin(const Atoms& atoms, std::span<const Call> calls, Use use = Use::any_order) = 0;
  /// The state after the call; kRefused when it could not have been answered so. A call without an answer is refused
  /// by no state.
  virtual State step(State state, const Call& call) = 0;
  /// False for an answer that no order explains, whatever the calls without an answer did. Most models find out by trying.
  virtual bool possible(const Call& /*call*/) const { return true; }
  /// Whether the model says what a call without an answer is good for; else each is tried wherever an order is stuck.
  virtual bool chooses() const { return false; }
  /// False when `unanswered`, happening now, changes nothing that `waiting` needs otherwise to be answered as it was.
  virtual bool helps(State /*state*/, const Call& /*unanswered*/, const Call& /*waiting*/) { return true; }
  /// Equal for two calls without an answer when each state goes the same way with both.
  virtual std::uint64_t effect(const Call& call) = 0;
  /// "3", "nothing", "[1 2]"
  virtual std::string describe(State state) const = 0;
  /// Of memory, for the states it has seen.
  virtual std::size_t bytes() const = 0;
};
struct Decision;

/// What a read answers.
enum class Reads : std::uint8_t {
  value,
  list,  ///< all of it: "[a b c]"
  map,   ///< all of it: "{a 1 b 2}"
};

struct ModelEntry {
  std::string_view name;
  std::string_view title;  ///< "a register that can be compared and set"
  std::span<const Verb> verbs;
  Reads reads;
  std::unique_ptr<Model> (*make)();
  /// Tells without a search where that is possible; null where it never is.
  Decision (*decide)(std::span<const Call> calls) = nullptr;
  bool knows(Verb verb) const;
};
/// All models; of two that know the same verbs the simpler one stands first.
std::span<const ModelEntry> models();
const ModelEntry* find_model(std::string_view name);
/// The first model that knows all verbs of the history and answers reads as they were answered; if there is none, the first
/// that knows all verbs; null when there is none either.
const ModelEntry* guess_model(const History& history);

}  // namespace netsplit::checkers

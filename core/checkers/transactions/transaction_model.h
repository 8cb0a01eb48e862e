#pragma once
#include <map>
#include <string>
#include <vector>

#include "core/checkers/history/canonical_map.h"
#include "core/checkers/history/flat_table.h"
#include "core/checkers/models/model.h"
#include "core/checkers/transactions/transactions.h"

namespace netsplit::checkers {

/// Registers and lists that transactions read, write and append to, as one object. Where a value was appended more than
/// once, what was read does not say who did it, so that an order has to be searched for: a linearization of transactions
/// is strict serializability (Herlihy and Wing 1990, section 3.3).
class TransactionModel final : public Model {
 public:
  State begin(const Atoms& atoms, std::span<const Call> calls, Use use) override;
  State step(State state, const Call& call) override;
  std::uint64_t effect(const Call& call) override { return call.value; }
  std::string describe(State state) const override;
  std::size_t bytes() const override { return maps_.bytes(); }

 private:
  using Value = std::uint32_t;                   ///< a place in texts_; 0 is nothing, and an empty list
  static constexpr Value kNotSaid = 0xffffffff;  ///< of a read that is asked for
  struct Step {
    enum class Kind : std::uint8_t { read, write, append };
    Kind kind = Kind::read;
    std::uint32_t place = 0;
    Value value = kNotSaid;
    bool operator==(const Step&) const = default;
  };
  const std::vector<Step>& steps_of(Atom text);
  Value value_of(std::string text);
  Value appended(Value list, Value item);

  const Atoms* atoms_ = nullptr;
  std::map<Atom, std::vector<Step>> steps_;  ///< by their text
  std::map<std::string, std::uint32_t> places_;
  std::map<std::string, Value> values_;
  std::vector<std::string> texts_;
  FlatTable appended_;  ///< by list and item
  CanonicalMap maps_;
};

/// The transactions as calls on one object, for this model. Those that failed are left out. If keys have first values, a first
/// call with origin 0 writes them.
History as_calls(const TransactionHistory& transactions);

/// "read x: 1, write 2 to y" of a call's steps.
std::string tell_steps(std::string_view steps);

}  // namespace netsplit::checkers

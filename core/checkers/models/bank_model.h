#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/checkers/history/canonical_map.h"
#include "core/checkers/models/model.h"

namespace netsplit::checkers {

/// The accounts of a bank, as Jepsen's bank test uses them: transfers move money, and a read answers what is on all of them,
/// "{a 10 b 90}". Money is neither made nor lost, and no read shows a negative balance unless overdrafts are allowed. The
/// first read says who had how much in the beginning.
class BankModel final : public Model {
 public:
  explicit BankModel(bool overdrafts = false) : overdrafts_(overdrafts) {}
  /// Why no order of transfers can explain this read of the history, in plain words; empty when one might.
  static std::string why_impossible(const History& history, const Call& read, bool overdrafts);

  State begin(const Atoms& atoms, std::span<const Call> calls, Use use) override;
  State step(State state, const Call& call) override;
  bool possible(const Call& call) const override;
  bool chooses() const override { return true; }
  bool helps(State state, const Call& unanswered, const Call& waiting) override;
  std::uint64_t effect(const Call& call) override { return call.value; }
  std::string describe(State state) const override;
  std::size_t bytes() const override { return maps_.bytes(); }

 private:
  using Balances = std::map<std::string, std::int64_t>;
  struct Transfer {
    std::uint32_t from = 0;
    std::uint32_t to = 0;
    std::int64_t given = 0;
    std::int64_t taken = 0;  ///< the same below zero
  };
  struct Reading {
    bool whole = false;  ///< of all accounts, and with the total that there is
    State state = 0;     ///< those balances
  };
  static std::optional<Balances> balances_in(std::string_view text);
  static Balances first_balances(const Atoms& atoms, std::span<const Call> calls, Atom bank);
  static std::string fault_of(const std::optional<Balances>& balances, const Balances& first, bool overdrafts);
  void read_accounts(std::span<const Call> calls);
  std::uint32_t account(const std::string& name);
  std::uint32_t number(std::int64_t amount);
  State moved(State state, std::uint32_t account, std::int64_t amount);

  bool overdrafts_;
  const Atoms* atoms_ = nullptr;
  std::map<std::string, std::uint32_t> accounts_;
  std::map<Atom, Transfer> transfers_;
  std::map<Atom, Reading> readings_;
  std::map<std::int64_t, std::uint32_t> numbers_;
  std::vector<std::int64_t> amounts_;
  CanonicalMap maps_;  ///< balances; before the first read, what was added to each. The first place says which of both
};

/// The model "bank" with Jepsen's :negative-balances? true.
const ModelEntry& bank_with_overdrafts();

}  // namespace netsplit::checkers

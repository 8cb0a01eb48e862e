#include "core/checkers/transactions/read_atomic.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace netsplit::checkers {
namespace {

/// If a reader sees one transaction, and takes a key that this one wrote from another, then the other must be the later writer.
/// The history is read atomic if these constraints and those of the reads have no cycle.
class VersionOrder {
 public:
  explicit VersionOrder(const TransactionHistory& history)
      : initial_(static_cast<std::uint32_t>(history.transactions.size())), before_(initial_ + 1) {
    for (std::uint32_t t = 0; t < initial_; ++t) {
      before_[t].push_back({initial_});
      for (const TransactionStep& step : history.transactions[t].steps) {
        if (!writes(step)) continue;
        writers_[{step.key, step.value}] = t;
        written_.emplace(t, step.key);
      }
    }
    for (std::uint32_t t = 0; t < initial_; ++t)
      if (history.transactions[t].end == Transaction::End::committed) add_reads(t, history.transactions[t]);
  }

  /// A depth-first search without recursion, since a path can be as long as the history.
  std::optional<FracturedRead> find_cycle() const {
    enum class Visit : std::uint8_t { not_yet, on_path, done };
    std::vector<Visit> visits(before_.size());
    std::vector<std::size_t> followed(before_.size());
    for (std::uint32_t start = 0; start < initial_; ++start)
      for (std::vector path{start}; !path.empty();) {
        const std::uint32_t at = path.back();
        visits[at] = followed[at] == before_[at].size() ? Visit::done : Visit::on_path;
        if (visits[at] == Visit::done) {
          path.pop_back();
          continue;
        }
        const std::uint32_t earlier = before_[at][followed[at]++].earlier;
        if (visits[earlier] == Visit::not_yet) path.push_back(earlier);
        if (visits[earlier] != Visit::on_path) continue;
        for (auto t = std::find(path.begin(), path.end(), earlier); t != path.end(); ++t)
          if (const auto& reason = before_[*t][followed[*t] - 1].reason) return reason;
      }
    return std::nullopt;
  }

 private:
  struct Edge {
    std::uint32_t earlier = 0;
    std::optional<FracturedRead> reason = {};
  };

  static bool writes(const TransactionStep& step) {
    return step.kind == TransactionStep::Kind::write || step.kind == TransactionStep::Kind::append;
  }

  void add_reads(std::uint32_t reader, const Transaction& transaction) {
    std::set<std::uint32_t> seen;
    std::set<std::pair<Atom, std::uint32_t>> versions;
    for (const TransactionStep& step : transaction.steps) {
      if (writes(step)) continue;
      const bool is_list = step.kind == TransactionStep::Kind::read_list;
      std::uint32_t newest = initial_;
      for (const Atom value : is_list ? step.list : std::vector{step.value}) {
        const auto writer = writers_.find({step.key, value});
        if (writer == writers_.end() || writer->second == newest || (is_list && writer->second == reader)) continue;
        before_[writer->second].push_back({newest});
        seen.insert(newest = writer->second);
      }
      if (newest != reader) versions.emplace(step.key, newest);
    }
    seen.erase(reader);
    for (const std::uint32_t writer : seen) {
      before_[reader].push_back({writer});
      for (const auto& [key, version] : versions)
        if (version != writer && written_.contains({writer, key}))
          before_[version].push_back({writer, FracturedRead{reader, writer, key}});
    }
  }

  std::uint32_t initial_;  ///< Stands for the empty store.
  std::vector<std::vector<Edge>> before_;
  std::map<std::pair<Atom, Atom>, std::uint32_t> writers_;
  std::set<std::pair<std::uint32_t, Atom>> written_;
};

}  // namespace

std::optional<FracturedRead> find_fractured_read(const TransactionHistory& history) {
  return VersionOrder(history).find_cycle();
}

}  // namespace netsplit::checkers

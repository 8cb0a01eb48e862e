#pragma once
#include <map>
#include <span>
#include <string>
#include <vector>

#include "core/protocols/cockroach/event.h"
#include "core/protocols/parts/btree.h"
#include "core/sim/monitor.h"

namespace netsplit::cockroach {

inline constexpr Label kAllIntentsOrNone{
    "All Intents Or None", "A transaction was committed in part",
    told_as("The intents of a transaction all become values, or none of them does.")};
inline constexpr Label kNoWriteUnderARead{
    "No Write Under A Read", "A write changed what had been read",
    told_as("No value is committed below the timestamp of a read that did not see it.")};
inline constexpr Label kCommitIsFinal{"Commit Is Final", "An acknowledged commit was aborted",
                                      told_as("A transaction whose client was told of its commit is never aborted.")};

/// Judges deeds in whatever order nodes tell them. It remembers the latest transactions, and the latest versions of each key.
struct TxnMonitor {
  struct Story {
    Timestamp committed = kEarliest;
    Timestamp dropped = kLatest;  ///< the lowest of its intents that was
    bool acknowledged = false;
    bool aborted = false;
  };
  struct Seen {
    Timestamp version;
    Timestamp read_until = kEarliest;
  };
  struct Key {
    std::string name;
    std::vector<Seen> versions = {};  ///< in rising order
    Place place() const { return {name}; }
  };
  std::map<OpId, Story> stories;
  BTree<Key> keys;

  static std::span<const Label* const> claims();
  void observe(NodeId changed, const Role& role, Time now, std::vector<Finding>& findings);

 private:
  void check_versions(const Deed& deed, std::vector<Finding>& findings);
  void check_story(const Deed& deed, std::vector<Finding>& findings);
};

}  // namespace netsplit::cockroach

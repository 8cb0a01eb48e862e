#pragma once
#include <vector>

#include "core/search/why/why.h"

namespace netsplit::search {

/// An explanation for a reader in a hurry. Each of its sentences is in one of the two lists.
struct Brief {
  /// What happened, the trigger, why, what to change, and what else went wrong: in this order, and at most two sentences each.
  /// Their parts are only `effect`, `trigger`, `cause`, `lead`, `change` and `also`.
  std::vector<Sentence> summary;
  std::vector<Sentence> evidence;
};

Brief brief_of(const Explanation& explanation);

}  // namespace netsplit::search

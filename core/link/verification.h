#pragma once
#include <cstdint>
#include <string>

#include "core/link/link.h"
#include "core/protocols/corrections.h"

namespace netsplit {

/// Whether the replay of a link is the run that its author saw.
struct Verification {
  enum class Result : std::uint8_t {
    same,
    different,   ///< The records differ, or a correction is known to change this very run.
    unverified,  ///< The link has only a state hash, which differs. Any change of a private field does that.
    no_hash,
  };
  Result result = Result::no_hash;
  /// Those that can make the replay differ from the author's run. Of the same run, only corrections of verdicts remain.
  Corrections corrections;
  bool predates_corrections = false;  ///< The link is known to be older than they are. Otherwise it may be newer.
  bool newer_rules = false;           ///< The link has rules or an edition that this program does not have yet.
};

/// All that is known without a replay. The result is `no_hash` or `unverified`.
Verification before_replay(const Link& link, const WorldSpec& spec);
/// `replayed` is the link's run at `link.reached`.
Verification verify(const Link& link, const WorldSpec& spec, const World& replayed);

/// One line about other rules that change the link's run, or may. Empty when there are none.
std::string rules_warning(const Verification& verification);

}  // namespace netsplit

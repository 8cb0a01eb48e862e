#include "core/link/verification.h"

#include <fmt/format.h>

#include <vector>

namespace netsplit {

Verification before_replay(const Link& link, const WorldSpec& spec) {
  return {.result = link.has_hash() ? Verification::Result::unverified : Verification::Result::no_hash,
          .corrections = corrections_since(link.rules, spec, link.commands),
          .predates_corrections = link.rules.has_value(),
          .newer_rules = link.rules > kRulesVersion || link.edition > kEdition};
}

Verification verify(const Link& link, const WorldSpec& spec, const World& replayed) {
  using Result = Verification::Result;
  Verification verification = before_replay(link, spec);
  if (link.records_hash != 0) {
    verification.result = link.records_hash == replayed.records_hash() ? Result::same : Result::different;
  } else if (link.hash != 0 && link.hash == replayed.hash()) {
    verification.result = Result::same;
  } else if (is_corrected_run(link.hash)) {
    verification.result = Result::different;
    verification.predates_corrections = true;
  }
  if (verification.result == Result::same)
    std::erase_if(verification.corrections,
                  [](const Correction* correction) { return correction->changes == Correction::Changes::records; });
  return verification;
}

std::string rules_warning(const Verification& verification) {
  using Result = Verification::Result;
  const bool same = verification.result == Result::same;
  const bool different = verification.result == Result::different;
  if (verification.newer_rules)
    return fmt::format("A newer version of Netsplit, with other rules, made this link. {}",
                       same        ? "The run is the same, but its verdicts may differ."
                       : different ? "This is not the run that its author saw; update Netsplit to see that one."
                                   : "This may not be the run that its author saw.");
  if (verification.corrections.empty()) return {};
  const std::string rules = corrections_text(verification.corrections);
  if (different)
    return fmt::format(
        "Rules were corrected after this link was made. This is the corrected run, not the one that its author saw: "
        "{}.",
        rules);
  return fmt::format("{} may change its {}: {}.",
                     verification.predates_corrections
                         ? "Rules were corrected after this link was made, and they"
                         : "If this link is from the first release, rules that were corrected since then",
                     same ? "verdicts" : "run", rules);
}

}  // namespace netsplit

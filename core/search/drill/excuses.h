#pragma once
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/search/drill/risks.h"
#include "core/text/document.h"
#include "core/text/json_text.h"

// An excuse is whatever the user says that can remove a finding: `tolerate`, an accepted risk, a kind, a purpose, or --assume.
// A report records them, so that one which is new since a baseline cannot pass the change that brings it.
namespace netsplit::drill {

struct Excuses {
  struct Tolerated {
    std::string id;
    std::string sentence;
  };
  std::string file;
  Duration tolerate{};
  std::vector<AcceptedRisks::Risk> risks = {};
  std::size_t statements = 0;             ///< so many kinds and purposes are stated in the file
  std::vector<Override> overrides = {};   ///< those, and then the command line's
  std::vector<Tolerated> tolerated = {};  ///< what would be a finding without `tolerate`

  /// A sentence that names the file and counts its effects, and then what was tolerated. None if the file excuses nothing.
  /// `accepted`: how many findings and unknowns it has accepted.
  std::vector<std::string> lines(std::size_t accepted) const;
  /// Writes its fields into the open object.
  void put_fields(JsonText& json) const;
};

/// From a report in JSON.
AcceptedRisks::EarlierExcuses earlier_excuses_in(const Cursor& report);

/// The overrides with which the baseline was made. Nothing if there is no baseline, or if they are those of `now`.
std::optional<std::vector<Override>> other_overrides_of_baseline(const AcceptedRisks& risks,
                                                                 std::span<const Override> now);

/// Adds a warning if `tolerate` does not count in full, or if the baseline cannot tell whether it is new.
void warn_of_tolerance(const AcceptedRisks& risks, const Excuses& excuses, std::vector<std::string>& warnings);

/// The end of a warning about a new excuse.
inline constexpr std::string_view kRenewBaseline = "If that is intended, make a new baseline.";

}  // namespace netsplit::drill

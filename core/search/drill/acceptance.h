#pragma once
#include <span>
#include <vector>

#include "core/search/drill/findings.h"
#include "core/search/drill/report.h"

// What the accepted risks and the baseline make of a report's rows and gaps.
namespace netsplit::drill {

/// A baseline of a drill that checked nothing would let every change pass, so it counts only if something `is_drilled`.
void add_gap(const Unknown& unknown, const AcceptedRisks& risks, bool is_drilled, Report& report);
/// Sets `in_baseline` and `fails`. `findings`: all of its pass.
void compare_with_baseline(const FoundWeakness& finding, const std::vector<FoundWeakness>& findings,
                           const AcceptedRisks& risks, Row& row);
/// Adds a warning if a risk names this finding and does not accept it.
void say_why_not_accepted(const FoundWeakness& finding, const AcceptedRisks& risks, Report& report);
/// Of the lines of the file of risks that are about nothing.
void warn_of_unused_lines(const AcceptedRisks& risks, std::span<const FoundWeakness> findings, Report& report);

}  // namespace netsplit::drill

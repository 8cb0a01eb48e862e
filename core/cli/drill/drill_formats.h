#pragma once
#include <string>
#include <string_view>

#include "core/search/drill/report.h"

// A drill's report for people, and for the tools of CI. `page`: the address that links begin with; may be empty.
namespace netsplit::cli {

/// The labelled lines below a finding's sentence, without its link.
using RowDetails = std::vector<std::pair<std::string_view, std::string>>;
RowDetails details_of(const drill::Row& row, const drill::Report& report);

/// Without `verbose`, these have one row for each cause.
std::string drill_text(const drill::Report& report, std::string_view page, bool verbose);
/// The summary, and a line for each finding that fails and for what could not be checked.
std::string drill_failures(const drill::Report& report);
std::string drill_markdown(const drill::Report& report, std::string_view page, bool verbose);
std::string drill_junit(const drill::Report& report, std::string_view page);
/// SARIF 2.1.0. `first_file` stands in where a finding has no place, since code scanning refuses a result without one.
std::string drill_sarif(const drill::Report& report, std::string_view page, std::string_view first_file);

}  // namespace netsplit::cli

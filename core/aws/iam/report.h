#pragma once
#include <string>

#include "core/aws/iam/questions.h"

// Answers as text for a terminal, and as JSON.
namespace netsplit::aws {

/// "guard.json, statement 2 "OnlyEurope" (guard.json:14)"
std::string statement_text(const Finding& finding);
/// "Allow", "no Allow", "maybe Deny" and the like.
std::string step_result(const Step& step);
/// The assumptions, and one more for the policies that were not given.
std::vector<Assumption> assumed(const std::vector<std::string>& not_given, std::vector<Assumption> assumptions);

std::string may_text(const MayAnswer& answer);
std::string may_json(const MayAnswer& answer);
std::string who_text(const WhoAnswer& answer);
std::string who_json(const WhoAnswer& answer);

}  // namespace netsplit::aws

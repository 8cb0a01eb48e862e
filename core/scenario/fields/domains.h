#pragma once
#include <string_view>

#include "core/scenario/fields/scenario_fields.h"

namespace netsplit {

/// Declares every field of one domain: its nodes, its windows and its rules.
void domain_fields(Fields& f, ScenarioDraft& draft);
/// Finds a domain by name. If there is none, refuses the object that `f` reads.
DomainId domain_called(Fields& f, const ScenarioDraft& draft, std::string_view name);
/// Resolves the names of the domains that each domain admits. Called when all domains are known.
void admit_domains(ScenarioDraft& draft);

}  // namespace netsplit

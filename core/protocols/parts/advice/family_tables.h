#pragma once
#include "core/protocols/parts/advice/rule.h"

/// A family that has rules defines this function, and names it in its FamilyTools.
#define FAMILY(name)              \
  namespace netsplit::name {      \
  advice::RuleTable rule_table(); \
  }
#include "core/protocols/families.def"
#undef FAMILY

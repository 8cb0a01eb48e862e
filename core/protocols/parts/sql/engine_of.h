#pragma once
#include "core/protocols/parts/sql/engine.h"
#include "core/sim/role.h"

namespace netsplit {

struct SqlEngineReader {
  const sql::Engine* (*of)(const Role& role);  ///< Null for a role that is not one of the family's servers.
};

}  // namespace netsplit

namespace netsplit::sql {

/// The engine of a PostgreSQL or MySQL server, for those who only look at it. Null for any other role.
const Engine* engine_of(const Role& role);

}  // namespace netsplit::sql

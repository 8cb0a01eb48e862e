#include "core/protocols/parts/sql/engine_of.h"

#include "core/protocols/family.h"

namespace netsplit::sql {

const Engine* engine_of(const Role& role) {
  for (const Family* family : families())
    if (const Engine* engine = family->sql_engine ? family->sql_engine->of(role) : nullptr) return engine;
  return nullptr;
}

}  // namespace netsplit::sql

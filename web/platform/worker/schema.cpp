// The build asks the page's module for schema.json (web/toolchain/schema.mjs), so it needs no command line program.
#include <emscripten.h>

#include <string>

#include "core/scenario/scenario.h"

/// What `netsplit schema` prints.
extern "C" EMSCRIPTEN_KEEPALIVE const char* netsplit_schema() {
  static const std::string schema = netsplit::scenario_schema();
  return schema.c_str();
}

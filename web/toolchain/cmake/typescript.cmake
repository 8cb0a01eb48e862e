# Sucrase and core/script/strip_types.mjs as one script for QuickJS. It is an object of its own in dep_quickjs, so the linker
# leaves it out of the page, which defines the function itself.
option(NETSPLIT_TYPESCRIPT "Let scripts be TypeScript; the build then needs npm" ${PROJECT_IS_TOP_LEVEL})
if(NOT NETSPLIT_TYPESCRIPT)
  set(no_type_stripper "${NETSPLIT_GENERATED}/quickjs/no_type_stripper.c")
  file(CONFIGURE OUTPUT "${no_type_stripper}" CONTENT "const char* netsplit_type_stripper(void) { return 0; }\n")
  target_sources(dep_quickjs PRIVATE "${no_type_stripper}")
  return()
endif()

netsplit_setup(npm_dir npm)
set(type_stripper "${NETSPLIT_GENERATED}/quickjs/strip-types.js")
set(type_stripper_entry "${PROJECT_SOURCE_DIR}/core/script/strip_types.mjs")
set(type_stripper_source "${NETSPLIT_GENERATED}/quickjs/type_stripper.c")
add_custom_command(OUTPUT "${type_stripper_source}" "${type_stripper}"
  COMMAND "${CMAKE_COMMAND}" -E env "NODE_PATH=${npm_dir}" "${npm_dir}/.bin/esbuild" "${type_stripper_entry}"
    --bundle --minify --line-limit=500 --format=iife --target=es2022 --external:node:readline --log-level=warning
    "--outfile=${type_stripper}"
  COMMAND "${Python3_EXECUTABLE}" "${NETSPLIT_EMBED}" text "${type_stripper_source}" netsplit_type_stripper "${type_stripper}"
  DEPENDS "${type_stripper_entry}" "${NETSPLIT_EMBED}" VERBATIM)
target_sources(dep_quickjs PRIVATE "${type_stripper_source}")

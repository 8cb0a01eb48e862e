# -DNETSPLIT_FAMILY=raft builds only the tests of that family, and what family_build.py finds that they need.
set(NETSPLIT_FAMILY "" CACHE STRING "Build only what the tests of this family need")
if(NOT NETSPLIT_FAMILY)
  return()
endif()

set(family_dir "${NETSPLIT_GENERATED}/family")
execute_process(COMMAND "${Python3_EXECUTABLE}" "${PROJECT_SOURCE_DIR}/web/toolchain/family_build.py" "${NETSPLIT_FAMILY}"
  "${family_dir}/core/protocols" COMMAND_ERROR_IS_FATAL ANY)
file(STRINGS "${family_dir}/core/protocols/sources.txt" family_sources)
list(TRANSFORM family_sources PREPEND "${PROJECT_SOURCE_DIR}/")
# The catalog finds the shorter families.def first. All other sources keep their flags, so ccache knows them.
set_source_files_properties("${PROJECT_SOURCE_DIR}/core/protocols/catalog.cpp" PROPERTIES COMPILE_OPTIONS "-iquote${family_dir}")

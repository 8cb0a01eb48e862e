cmake_minimum_required(VERSION 3.25)
# The version is written only in package.json, since npm cannot read it from anywhere else.
file(READ "${CMAKE_CURRENT_SOURCE_DIR}/package.json" package)
string(JSON package_version GET "${package}" version)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS package.json)
project(netsplit VERSION ${package_version} LANGUAGES C CXX)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_POSITION_INDEPENDENT_CODE OFF)

option(NETSPLIT_ASAN "Address and undefined-behaviour sanitizers, asserts on" OFF)
option(NETSPLIT_FUZZ "Build tests/fuzz with libFuzzer, too (clang only)" OFF)
option(NETSPLIT_UI "Build the user interface" ${PROJECT_IS_TOP_LEVEL})
option(NETSPLIT_WERROR "Warnings in our own sources are errors" OFF)

list(APPEND CMAKE_MODULE_PATH "${PROJECT_SOURCE_DIR}/web/toolchain/cmake")
include(flags)
include(optimisation)
include(deps)
include(embed)
include(adapters)
include(unity)
include(family)

# Sources are found by folder, so that adding a file needs no edit here.
function(netsplit_sources out)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "IN;EXCEPT")
  set(patterns "")
  foreach(pattern IN LISTS arg_IN)
    list(APPEND patterns "${PROJECT_SOURCE_DIR}/${pattern}")
  endforeach()
  file(GLOB_RECURSE found CONFIGURE_DEPENDS ${patterns})
  foreach(folder IN LISTS arg_EXCEPT)
    list(FILTER found EXCLUDE REGEX "^${PROJECT_SOURCE_DIR}/${folder}/")
  endforeach()
  if(NETSPLIT_FAMILY)
    set(unneeded ${found})
    list(REMOVE_ITEM unneeded ${family_sources})
    list(REMOVE_ITEM found ${unneeded})
  endif()
  set(${out} "${found}" PARENT_SCOPE)
endfunction()

# ---- core -----------------------------------------------------------------------------------------------------------
netsplit_sources(core_sources IN core/*.cpp EXCEPT core/cli)
netsplit_embed_scenarios(netsplit_scenarios)
set(yaml_reader "${PROJECT_SOURCE_DIR}/core/text/yaml.cpp")
set_source_files_properties("${yaml_reader}" PROPERTIES INCLUDE_DIRECTORIES "${libyaml_dir}/include")
set(regex_matcher "${PROJECT_SOURCE_DIR}/core/promql/regex.cpp")
set_source_files_properties("${regex_matcher}" PROPERTIES COMPILE_OPTIONS "-isystem${re2_dir}" COMPILE_DEFINITIONS ${re2_definitions})
set(interpreter "${PROJECT_SOURCE_DIR}/core/script/interpreter.cpp")
# Searched last: on a disk that ignores case, QuickJS's file VERSION would pass for <version>. Its macros are C99.
set_source_files_properties("${interpreter}" PROPERTIES COMPILE_OPTIONS "-idirafter${quickjs_dir};-Wno-pedantic")
netsplit_embed_modules(dep_quickjs)
include(typescript)

netsplit_library(netsplit_core SOURCES ${core_sources} USES dep_fmt dep_zlib dep_yaml netsplit_scenarios
  ALONE "${yaml_reader}" "${interpreter}" "${PROJECT_SOURCE_DIR}/core/aws/iam/other_actions.cpp")
target_link_libraries(netsplit_core PRIVATE dep_re2 dep_quickjs dep_math)
if(NETSPLIT_FUZZ)
  # Inputs are led by what they reach in here. The tests run on the same objects.
  foreach(part netsplit_core_hot netsplit_core_cold)
    get_target_property(readers ${part} SOURCES)
    list(FILTER readers INCLUDE REGEX
      "core[/_](text|promql|traces|k8s|mesh|aws|scenario|sessions|edit|link|homework|formats|protocols[/_](kubernetes|kafka))")
    # What -fsanitize=fuzzer-no-link stands for. That option itself does not go with a header that was precompiled without it.
    set_property(SOURCE ${readers} APPEND PROPERTY COMPILE_OPTIONS
      -fsanitize-coverage=inline-8bit-counters,indirect-calls,trace-cmp,pc-table)
  endforeach()
endif()
if(NOT EMSCRIPTEN)
  # Sweeps run on all cores.
  find_package(Threads REQUIRED)
  target_link_libraries(netsplit_core PUBLIC Threads::Threads)
endif()

# Somebody else's project that includes this one gets the core alone, under the name that an installed one has.
target_compile_features(netsplit_core PUBLIC cxx_std_20)
add_library(netsplit::core ALIAS netsplit_core)
if(NOT PROJECT_IS_TOP_LEVEL)
  return()
endif()

set(cli_programs "${PROJECT_SOURCE_DIR}/core/cli/main.cpp" "${PROJECT_SOURCE_DIR}/core/cli/sweep/sweep_mpi.cpp")
netsplit_sources(cli_sources IN core/cli/*.cpp EXCEPT core/cli/adapters)
list(REMOVE_ITEM cli_sources ${cli_programs})
add_library(netsplit_cli STATIC ${cli_sources})
netsplit_unity(netsplit_cli "${PROJECT_SOURCE_DIR}/core/cli/check/check_transactions.cpp")
netsplit_embed_adapters(netsplit_cli)
target_link_libraries(netsplit_cli PUBLIC netsplit_flags netsplit_core netsplit_scenarios)
target_include_directories(netsplit_cli SYSTEM PUBLIC "${cli11_dir}/include")
add_executable(netsplit core/cli/main.cpp)
target_link_libraries(netsplit PRIVATE netsplit_cli dep_allocator)
target_compile_definitions(netsplit PRIVATE "NETSPLIT_VERSION=\"${PROJECT_VERSION}\"")
target_compile_options(netsplit_cli PUBLIC ${NETSPLIT_OPTIONS_cold})
netsplit_hot_first(netsplit netsplit_core)
netsplit_node_program(netsplit)

# The same sweep over the ranks of an MPI job, where there is MPI.
if(NOT EMSCRIPTEN AND NOT NETSPLIT_ASAN)
  find_package(MPI QUIET COMPONENTS C)
  if(MPI_C_FOUND)
    add_executable(netsplit-sweep-mpi core/cli/sweep/sweep_mpi.cpp)
    target_link_libraries(netsplit-sweep-mpi PRIVATE netsplit_cli MPI::MPI_C)
    netsplit_hot_first(netsplit-sweep-mpi netsplit_core)
  endif()
endif()

# ---- user interface -------------------------------------------------------------------------------------------------
if(NETSPLIT_UI)
  include(ui)
endif()

if(NOT EMSCRIPTEN AND NOT NETSPLIT_ASAN)
  include(install)
endif()

# ---- tests ----------------------------------------------------------------------------------------------------------
# netsplit_tests(TARGET LIBRARIES ... PRECOMPILE ... SOURCES ...): a program of Catch2 tests of those libraries.
function(netsplit_tests target)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "LIBRARIES;PRECOMPILE;SOURCES")
  set(main "${PROJECT_SOURCE_DIR}/web/toolchain/test_main.cpp")
  add_executable(${target} EXCLUDE_FROM_ALL ${arg_SOURCES} "${main}")
  target_compile_definitions(${target} PRIVATE "NETSPLIT_SOURCE_DIR=\".\"")
  target_link_libraries(${target} PRIVATE netsplit_flags ${arg_LIBRARIES} dep_catch2 dep_allocator)
  target_compile_options(${target} PRIVATE -O0 -UNDEBUG)
  netsplit_precompile(${target} fstream sstream catch2/catch_test_macros.hpp catch2/matchers/catch_matchers_string.hpp
    ${arg_PRECOMPILE})
  netsplit_unity(${target} "${main}")
  netsplit_hot_first(${target} ${arg_LIBRARIES})
  netsplit_node_program(${target})
endfunction()

# The program goes to the root of the checkout by itself, so paths in tests are relative and no object names a machine.
set_source_files_properties(web/toolchain/test_main.cpp PROPERTIES COMPILE_DEFINITIONS
  "NETSPLIT_CHECKOUT=\"${PROJECT_SOURCE_DIR}\"")
# WebAssembly has libc++ like the sanitizers' build, where all tests run, but other sizes of numbers and pointers: there the engine
# is tested, and every scenario by its hash. The build of web/play has only the hashes.
set(logic_tests "")
if(EMSCRIPTEN)
  set(logic_tests tests/checkers tests/protocols tests/search tests/sessions)
endif()
netsplit_sources(test_sources IN tests/*.cpp EXCEPT tests/bench tests/fuzz tests/web tests/browser tests/install
  ${logic_tests})
if(EMSCRIPTEN AND CMAKE_BUILD_TYPE STREQUAL "Dev")
  netsplit_sources(test_sources IN tests/scenario/golden_test.cpp)
endif()
netsplit_tests(netsplit-tests LIBRARIES netsplit_core PRECOMPILE core/scenario/run.h core/search/trial.h SOURCES ${test_sources})
target_include_directories(netsplit-tests SYSTEM PRIVATE "${valijson_dir}/include")
if(TARGET netsplit_ui AND NOT EMSCRIPTEN)  # as WebAssembly, browsers test the page
  netsplit_sources(ui_test_sources IN tests/web/*.cpp)
  netsplit_tests(netsplit-ui-tests LIBRARIES netsplit_core netsplit_ui PRECOMPILE ${ui_headers} SOURCES ${ui_test_sources})
endif()

netsplit_sources(bench_sources IN tests/bench/*.cpp)
if(bench_sources)
  add_executable(netsplit-bench ${bench_sources})
  netsplit_unity(netsplit-bench)
  target_compile_definitions(netsplit-bench PRIVATE "NETSPLIT_SOURCE_DIR=\"${PROJECT_SOURCE_DIR}\"")
  target_link_libraries(netsplit-bench PRIVATE netsplit_flags netsplit_core netsplit_scenarios dep_allocator)
  netsplit_hot_first(netsplit-bench netsplit_core)
  netsplit_node_program(netsplit-bench)
  if(EMSCRIPTEN)
    target_link_options(netsplit-bench PRIVATE -O2)
  endif()
endif()

# What tests/run runs of this build.
add_custom_target(checks)
foreach(program netsplit netsplit-sweep-mpi netsplit-tests netsplit-ui-tests)
  if(TARGET ${program})
    add_dependencies(checks ${program})
  endif()
endforeach()

# Each source in tests/fuzz is a program of its own: fuzz-<its name>.
if(NETSPLIT_FUZZ)
  add_custom_target(fuzzers)
  netsplit_sources(fuzz_sources IN tests/fuzz/*.cpp)
  foreach(source IN LISTS fuzz_sources)
    get_filename_component(stem "${source}" NAME_WE)
    add_executable(fuzz-${stem} "${source}")
    target_link_libraries(fuzz-${stem} PRIVATE netsplit_flags netsplit_core netsplit_scenarios)
    target_link_options(fuzz-${stem} PRIVATE -fsanitize=fuzzer)
    # libFuzzer itself is built on the other standard library.
    target_link_libraries(fuzz-${stem} PRIVATE -Wl,-lstdc++)
    add_dependencies(fuzzers fuzz-${stem})
  endforeach()
endif()

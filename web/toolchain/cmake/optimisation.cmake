# Which sources are optimised, and how much. Hot code is where a profile of the tests and the tour has its time: the engine, the
# busy families and the stage. The rest is cold: other families, importers, reports, panels, the command line and tests. Without
# optimisation it compiles in less than half the time.

# Regular expressions for the start of a path.
set(NETSPLIT_HOT_PATHS
  "core/(base|sim|contracts|text|script|scenario|timeline|checkers|promql)/"
  "core/protocols/(parts|dynamo|kafka|kubernetes|kv|own_code|prometheus|raft|service)/"
  "core/protocols/[a-z_]+\\.cpp"
  "core/search/(explore/|trial|figures)"
  "core/mesh/(routing|matching|authorization)"
  "web/base/"
  "web/views/(common|scene)/")
# Exceptions within those.
set(NETSPLIT_COLD_PATHS
  "core/promql/(rules|dashboards)/"
  "core/protocols/[a-z0-9_]+/(drill/|remedies/|manifests/|properties/|kubectl/|advice/|rules\\.cpp)")
# Loops over pixels or over all messages in flight, which need -O2 in every build.
set(NETSPLIT_HOTTEST_SOURCES web/base/raster/raster.cpp web/base/raster/marks.cpp web/views/common/background.cpp
  web/views/scene/layout/ways.cpp web/views/scene/paint/frame.cpp web/views/scene/paint/paint_marks.cpp)
set_source_files_properties(${NETSPLIT_HOTTEST_SOURCES} PROPERTIES COMPILE_OPTIONS -O2)

if(CMAKE_BUILD_TYPE STREQUAL "Dev")
  set(NETSPLIT_OPTIONS_hot -O1)
  set(NETSPLIT_OPTIONS_cold -O0)
elseif(EMSCRIPTEN)
  set(NETSPLIT_OPTIONS_hot -Os)
  # With -Oz Emscripten 3.1.6 forbids all inlining, also where it makes code smaller.
  set(NETSPLIT_OPTIONS_cold -Oz -finline-functions)
  set_source_files_properties(${NETSPLIT_HOTTEST_SOURCES} PROPERTIES SKIP_PRECOMPILE_HEADERS ON) # It is made for -Os.
endif()

if(CMAKE_CXX_COMPILER_ID MATCHES "Clang" AND PROJECT_IS_TOP_LEVEL)
  set(NETSPLIT_PRECOMPILES ON)
  set(CMAKE_PCH_PROLOGUE "") # CMake's own turns off the warnings in these headers.
  # CMake would also pass the header by its full path, with which ccache finds nothing in another checkout.
  set(CMAKE_CXX_COMPILE_OPTIONS_USE_PCH -Xclang -include-pch -Xclang <PCH_FILE>)
endif()

# netsplit_precompile(TARGET HEADER...): the target's sources start from these headers and from those that nearly all include.
# Only with Clang, which also instantiates their templates once. So builds with GCC notice a missing #include.
function(netsplit_precompile target)
  if(NOT NETSPLIT_PRECOMPILES)
    return()
  endif()
  set(headers cmath deque fmt/format.h fmt/ranges.h core/protocols/family.h core/text/json_tree.h ${ARGN})
  list(TRANSFORM headers REPLACE "(.+)" "<\\1>")
  target_precompile_headers(${target} PRIVATE ${headers})
  # A precompiled header holds the checkout's path. ccache reads this file in its place, and the headers themselves.
  file(CONFIGURE OUTPUT "${PROJECT_BINARY_DIR}/CMakeFiles/${target}.dir/cmake_pch.hxx.pch.sum" CONTENT "${headers}\n")
endfunction()

# netsplit_library(TARGET SOURCES ... [ALONE ...] [PRECOMPILE ...] USES ...): a static library of the object libraries TARGET_hot
# and TARGET_cold. ALONE: sources that stay out of bundles.
function(netsplit_library target)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "SOURCES;ALONE;PRECOMPILE;USES")
  list(JOIN NETSPLIT_HOT_PATHS "|" hot_paths)
  list(JOIN NETSPLIT_COLD_PATHS "|" cold_paths)
  foreach(source IN LISTS arg_SOURCES)
    file(RELATIVE_PATH path "${PROJECT_SOURCE_DIR}" "${source}")
    if(path MATCHES "^(${hot_paths})" AND NOT path MATCHES "^(${cold_paths})")
      list(APPEND hot_sources "${source}")
    else()
      list(APPEND cold_sources "${source}")
    endif()
  endforeach()
  add_library(${target} STATIC)
  target_include_directories(${target} PUBLIC "${PROJECT_SOURCE_DIR}")
  target_link_libraries(${target} PUBLIC ${arg_USES})
  foreach(kind hot cold)
    set(part ${target}_${kind})
    add_library(${part} OBJECT ${${kind}_sources})
    target_include_directories(${part} PRIVATE "${PROJECT_SOURCE_DIR}")
    target_link_libraries(${part} PRIVATE netsplit_flags ${arg_USES})
    target_compile_options(${part} PRIVATE ${NETSPLIT_OPTIONS_${kind}})
    netsplit_precompile(${part} ${arg_PRECOMPILE})
    netsplit_unity(${part} ${arg_ALONE})
    target_sources(${target} PRIVATE $<TARGET_OBJECTS:${part}>)
  endforeach()
endfunction()

# netsplit_hot_first(PROGRAM LIBRARY...): of what a header defines, a linker keeps the first copy that it meets. The copies in cold
# code are several times slower, so the hot objects of these libraries come before all else.
function(netsplit_hot_first program)
  foreach(library IN LISTS ARGN)
    target_sources(${program} PRIVATE $<TARGET_OBJECTS:${library}_hot>)
  endforeach()
endfunction()

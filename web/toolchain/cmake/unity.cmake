# Sources are compiled in bundles of a few of one folder: most of a compiler's time goes into headers and templates that they
# share, so a build from nothing takes half as long. -DNETSPLIT_UNITY=OFF compiles each alone.
#
# What this asks of sources: within a folder and those inside it, two of them do not give one name to two things in the same
# (unnamed) namespace.

option(NETSPLIT_UNITY "Compile sources in bundles" ON)

# Large bundles take a third less time in all, small ones less after a change. People work with the native build and the page.
if(NETSPLIT_ASAN OR NOT PROJECT_IS_TOP_LEVEL)
  set(NETSPLIT_BUNDLE 64)
else()
  set(NETSPLIT_BUNDLE 16)
endif()

# netsplit_unity(TARGET [SOURCE...]): bundles of at most so many, named after the upper two folders, so that a new file disturbs
# few others. These sources stay alone, and so does one with options of its own.
#
# CMake's own bundles name their sources by the checkout's folder, so that in another checkout ccache would preprocess each
# before it knew it again. These name them as everybody does, from the root.
function(netsplit_unity target)
  if(NOT NETSPLIT_UNITY)
    return()
  endif()
  get_target_property(sources ${target} SOURCES)
  set(alone "")
  set(names "")
  foreach(source IN LISTS sources)
    get_source_file_property(options "${source}" COMPILE_OPTIONS)
    if(options OR source IN_LIST ARGN OR NOT source MATCHES "^${PROJECT_SOURCE_DIR}/(([^/]+)/([^/]+)/.*\\.cpp)$")
      list(APPEND alone "${source}")
      continue()
    endif()
    set(name "${CMAKE_MATCH_2}_${CMAKE_MATCH_3}")
    list(APPEND in_${name} "${CMAKE_MATCH_1}")
    list(LENGTH in_${name} so_far)
    math(EXPR bundle "(${so_far} - 1) / ${NETSPLIT_BUNDLE} + 1")
    list(APPEND names "${name}_${bundle}")
    string(APPEND text_${name}_${bundle} "#include \"${CMAKE_MATCH_1}\"\n")
  endforeach()
  list(REMOVE_DUPLICATES names)
  set(bundles "")
  foreach(name IN LISTS names)
    set(file "${PROJECT_BINARY_DIR}/bundles/${target}/${name}.cpp")
    file(CONFIGURE OUTPUT "${file}" CONTENT "${text_${name}}" @ONLY)
    list(APPEND bundles "${file}")
  endforeach()
  set_target_properties(${target} PROPERTIES SOURCES "${alone};${bundles}")
  target_include_directories(${target} PRIVATE "${PROJECT_SOURCE_DIR}")
endfunction()

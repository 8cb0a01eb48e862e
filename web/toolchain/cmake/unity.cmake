# Sources are compiled in bundles: much of a compiler's time goes into headers and templates that they share, so a build from
# nothing takes half as long. -DNETSPLIT_UNITY=OFF compiles each alone.
#
# What this asks of sources: within a folder and those inside it, two of them do not give one name to two things in the same
# (unnamed) namespace.

option(NETSPLIT_UNITY "Compile sources in bundles" ON)

# Large bundles take a third less time in all, small ones less after a change. People work with the native build and the page.
if(NETSPLIT_ASAN)
  set(NETSPLIT_BUNDLE 64)
else()
  set(NETSPLIT_BUNDLE 26)
endif()

# netsplit_unity(TARGET [SOURCE...]): each family is a bundle, so that a new or changed one disturbs no other. All else is bundled
# by its upper two folders, in equal parts of at most NETSPLIT_BUNDLE. These sources stay alone, and so does one with options of
# its own.
#
# CMake's own bundles name their sources by the checkout's folder, so that in another checkout ccache would preprocess each
# before it knew it again. These name them as everybody does, from the root.
function(netsplit_unity target)
  if(NOT NETSPLIT_UNITY)
    return()
  endif()
  get_target_property(sources ${target} SOURCES)
  set(compiled "")
  set(groups "")
  foreach(source IN LISTS sources)
    get_source_file_property(options "${source}" COMPILE_OPTIONS)
    string(REPLACE "${PROJECT_SOURCE_DIR}/" "" name "${source}")
    if(options OR source IN_LIST ARGN OR NOT name MATCHES "^([a-z]+/(protocols/|views/)?[a-z0-9_]+)/.*\\.cpp$")
      list(APPEND compiled "${source}")
      continue()
    endif()
    string(REPLACE "/" "_" group "${CMAKE_MATCH_1}")
    list(APPEND groups "${group}")
    list(APPEND in_${group} "#include \"${name}\"\n")
  endforeach()
  list(REMOVE_DUPLICATES groups)
  foreach(group IN LISTS groups)
    list(LENGTH in_${group} count)
    math(EXPR parts "(${count} - 1) / ${NETSPLIT_BUNDLE} + 1")
    foreach(part RANGE 1 ${parts})
      math(EXPR first "(${part} - 1) * ${count} / ${parts}")
      math(EXPR length "${part} * ${count} / ${parts} - ${first}")
      list(SUBLIST in_${group} ${first} ${length} lines)
      string(JOIN "" text ${lines})
      set(file "${PROJECT_BINARY_DIR}/bundles/${target}/${group}_${part}.cpp")
      file(CONFIGURE OUTPUT "${file}" CONTENT "${text}" @ONLY)
      list(APPEND compiled "${file}")
    endforeach()
  endforeach()
  set_target_properties(${target} PROPERTIES SOURCES "${compiled}")
  target_include_directories(${target} PRIVATE "${PROJECT_SOURCE_DIR}")
endfunction()

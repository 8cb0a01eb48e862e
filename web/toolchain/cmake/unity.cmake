# Sources are compiled in bundles: most of a compiler's time goes into headers and templates that they share.
# -DNETSPLIT_UNITY=OFF compiles each alone.
#
# What this asks of sources: within a folder and those inside it, two of them do not give one name to two things in the same
# (unnamed) namespace. Each family has a namespace of its own, and so has each file of tests.

option(NETSPLIT_UNITY "Compile sources in bundles" ON)
set(NETSPLIT_ALONE "^$" CACHE STRING "Sources whose paths match this regular expression are compiled alone, as while working on them")

# Larger bundles take less time in all, and more after a change.
# The page is mostly built once, from nothing.
if(EMSCRIPTEN)
  set(NETSPLIT_BUNDLE 140)
else()
  set(NETSPLIT_BUNDLE 60)
endif()

# netsplit_bundle(LIST TARGET NAME SOURCE...): writes the file that includes these sources, and appends it to LIST.
#
# CMake's own bundles name their sources by the checkout's folder, so ccache would not know them in another checkout.
function(netsplit_bundle list target name)
  list(TRANSFORM ARGN REPLACE "(.+)" "#include \"\\1\"\n" OUTPUT_VARIABLE lines)
  string(JOIN "" text ${lines})
  set(file "${PROJECT_BINARY_DIR}/bundles/${target}/${name}.cpp")
  file(CONFIGURE OUTPUT "${file}" CONTENT "${text}" @ONLY)
  set(${list} ${${list}} "${file}" PARENT_SCOPE)
endfunction()

# netsplit_unity(TARGET [SOURCE...]): bundles sources by family, by view, or by their upper two folders, in equal parts of at most
# NETSPLIT_BUNDLE. The tests of small families share a bundle.
# The given sources stay alone, and so does one with options of its own.
function(netsplit_unity target)
  if(NOT NETSPLIT_UNITY)
    return()
  endif()
  get_target_property(sources ${target} SOURCES)
  if(NOT sources)
    return()
  endif()
  set(compiled "")
  set(groups "")
  foreach(source IN LISTS sources)
    get_source_file_property(options "${source}" COMPILE_OPTIONS)
    string(REPLACE "${PROJECT_SOURCE_DIR}/" "" name "${source}")
    if(options OR source IN_LIST ARGN OR name MATCHES "${NETSPLIT_ALONE}"
       OR NOT name MATCHES "^([a-z]+/(protocols/|views/)?[a-z0-9_]+)/.*\\.cpp$")
      list(APPEND compiled "${source}")
      continue()
    endif()
    string(REPLACE "/" "_" group "${CMAKE_MATCH_1}")
    list(APPEND groups "${group}")
    list(APPEND in_${group} "${name}")
  endforeach()
  list(REMOVE_DUPLICATES groups)

  set(shared "")
  foreach(group IN LISTS groups)
    list(LENGTH in_${group} count)
    math(EXPR twice "2 * ${count}")
    if(group MATCHES "_protocols_" AND twice LESS NETSPLIT_BUNDLE)
      list(LENGTH shared taken)
      math(EXPR together "${taken} + ${count}")
      if(together GREATER NETSPLIT_BUNDLE)
        netsplit_bundle(compiled ${target} ${shared_name} ${shared})
        set(shared "")
      endif()
      if(NOT shared)
        set(shared_name "${group}_and_more")
      endif()
      list(APPEND shared ${in_${group}})
      continue()
    endif()
    math(EXPR parts "(${count} - 1) / ${NETSPLIT_BUNDLE} + 1")
    foreach(part RANGE 1 ${parts})
      math(EXPR first "(${part} - 1) * ${count} / ${parts}")
      math(EXPR length "${part} * ${count} / ${parts} - ${first}")
      list(SUBLIST in_${group} ${first} ${length} names)
      netsplit_bundle(compiled ${target} ${group}_${part} ${names})
    endforeach()
  endforeach()
  if(shared)
    netsplit_bundle(compiled ${target} ${shared_name} ${shared})
  endif()
  set_target_properties(${target} PROPERTIES SOURCES "${compiled}")
  target_include_directories(${target} PRIVATE "${PROJECT_SOURCE_DIR}")
endfunction()

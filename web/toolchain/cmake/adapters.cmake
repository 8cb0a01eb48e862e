# The adapters of `netsplit test --virtual-time`, written into this target: core/cli/adapters/embedded.h.
function(netsplit_embed_adapters target)
  include(CheckSymbolExists)
  set(folder "${PROJECT_SOURCE_DIR}/core/cli/adapters")
  set(inputs "${folder}/wasi_host.mjs")
  set(arrays "wasi_host=${inputs}")
  if(CMAKE_SYSTEM_NAME STREQUAL "Linux" AND CMAKE_SIZEOF_VOID_P EQUAL 8)
    check_symbol_exists(__GLIBC__ features.h NETSPLIT_HAS_GLIBC)
  endif()
  if(NETSPLIT_HAS_GLIBC)
    file(GLOB sources CONFIGURE_DEPENDS "${folder}/preload/*.cpp")
    add_library(netsplit_preload MODULE ${sources})
    # It is loaded into users' programs, which have no sanitizers. It defines functions that glibc's headers would inline.
    set_property(TARGET netsplit_preload PROPERTY COMPILE_OPTIONS -O2 -fno-exceptions -fvisibility=hidden
      -U_FORTIFY_SOURCE -D__NO_INLINE__ "-ffile-prefix-map=${PROJECT_SOURCE_DIR}/=")
    set_property(TARGET netsplit_preload PROPERTY LINK_OPTIONS -s -Wl,--as-needed)
    target_include_directories(netsplit_preload PRIVATE "${PROJECT_SOURCE_DIR}")
    target_link_libraries(netsplit_preload PRIVATE netsplit_flags Threads::Threads ${CMAKE_DL_LIBS})
    list(APPEND arrays "preload_library=$<TARGET_FILE:netsplit_preload>")
    list(APPEND inputs netsplit_preload)
  endif()
  set(source "${NETSPLIT_GENERATED}/adapters.cpp")
  add_custom_command(OUTPUT "${source}"
    COMMAND "${Python3_EXECUTABLE}" "${NETSPLIT_EMBED}" bytes "${source}" core/cli/adapters/embedded.h
      netsplit::cli::embedded ${arrays}
    DEPENDS "${NETSPLIT_EMBED}" ${inputs} VERBATIM)
  target_sources(${target} PRIVATE "${source}")
endfunction()

# Toolchain file of the presets `web` and `play`: finds the Emscripten whose emcc is first on the PATH, and makes it link.
find_program(NETSPLIT_EMCC emcc PATHS "$ENV{EMSDK}/upstream/emscripten")
if(NETSPLIT_EMCC)
  file(REAL_PATH "${NETSPLIT_EMCC}" real_emcc)
  cmake_path(GET NETSPLIT_EMCC PARENT_PATH emcc_folder)
  cmake_path(GET real_emcc PARENT_PATH real_emcc_folder)
  find_program(NETSPLIT_EM_CONFIG em-config HINTS "${emcc_folder}" "${real_emcc_folder}")
  execute_process(COMMAND "${NETSPLIT_EM_CONFIG}" EMSCRIPTEN_ROOT OUTPUT_VARIABLE NETSPLIT_EMSCRIPTEN
    OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
endif()
if(NOT EXISTS "${NETSPLIT_EMSCRIPTEN}/cmake/Modules/Platform/Emscripten.cmake")
  message(FATAL_ERROR "Emscripten was not found: run web/play, or activate an emsdk.")
endif()

# Debian's emcc needs to be told where node's packages are, or it fails to link at -O2.
if(EXISTS /usr/share/nodejs AND NOT DEFINED ENV{NODE_PATH})
  set(ENV{NODE_PATH} /usr/share/nodejs)
endif()
foreach(language C CXX)
  set(CMAKE_${language}_LINKER_LAUNCHER env "NODE_PATH=$ENV{NODE_PATH}")
endforeach()

include("${NETSPLIT_EMSCRIPTEN}/cmake/Modules/Platform/Emscripten.cmake")

# The page: a plain static folder, fit for any static host or subfolder.
set(NETSPLIT_PAGE_DIR "${PROJECT_SOURCE_DIR}/build/web" CACHE PATH "Where the page is put")

# What the page's scripts and EM_JS call. Later versions of Emscripten leave out whatever is not named.
set(runtime_methods UTF8ToString,stringToUTF8,lengthBytesUTF8,stackSave,stackRestore,callMain)
if(EMSCRIPTEN_VERSION VERSION_GREATER_EQUAL 4.0.7)
  string(APPEND runtime_methods ,HEAPU8)
endif()

# netsplit_page_program(TARGET FOLDER SOURCES...): netsplit.js and netsplit.wasm in FOLDER.
# A folder of its own, because the command line program for node is called netsplit too.
function(netsplit_page_program target folder)
  add_executable(${target} ${ARGN})
  set_target_properties(${target} PROPERTIES OUTPUT_NAME netsplit SUFFIX ".js" RUNTIME_OUTPUT_DIRECTORY "${folder}")
  target_link_options(${target} PRIVATE
    -sMODULARIZE=1 -sEXPORT_NAME=createNetsplit -sENVIRONMENT=web,worker
    -sMIN_WEBGL_VERSION=2 -sMAX_WEBGL_VERSION=2
    # The page uses no extension of WebGL, and enabling all of them delays its start.
    -sGL_SUPPORT_AUTOMATIC_ENABLE_EXTENSIONS=0
    # In small steps: a fifth more each time, as it is by itself, is up to a fifth too much.
    -sALLOW_MEMORY_GROWTH=1 -sMEMORY_GROWTH_GEOMETRIC_STEP=0.05 -sINITIAL_MEMORY=67108864 -sMAXIMUM_MEMORY=2147483648
    -sDYNAMIC_EXECUTION=0
    -sEXPORTED_FUNCTIONS=_main,_malloc,_free
    -sEXPORTED_RUNTIME_METHODS=${runtime_methods}
    -sTOTAL_STACK=8388608 -O1)
  if(CMAKE_BUILD_TYPE STREQUAL "Dev")
    # The names of functions that are not inlined would be two thirds of the file.
    target_link_options(${target} PRIVATE -Wl,--strip-all)
    return()
  endif()
  # From -O2 on, Binaryen runs all its passes, for minutes. These give nearly the same size and speed in seconds: merging equal
  # functions, inlining tiny ones, and tidying locals and branches. Inlining larger ones would make the program compress a fifth worse.
  set(passes duplicate-function-elimination inlining
    --always-inline-max-function-size=12 --one-caller-inline-max-function-size=0 --flexible-inline-max-function-size=0
    --shrink-level=2 --optimize-level=2 --low-memory-unused optimize-added-constants remove-unused-names remove-unused-brs
    optimize-instructions precompute simplify-locals vacuum coalesce-locals simplify-locals vacuum reorder-locals merge-blocks
    remove-unused-brs optimize-instructions vacuum duplicate-function-elimination remove-unused-module-elements
    generate-stack-ir optimize-stack-ir)
  list(JOIN passes "," passes)
  target_link_options(${target} PRIVATE "-sBINARYEN_EXTRA_PASSES=${passes}")
endfunction()

# One program for the page and for its workers.
netsplit_sources(program_sources IN web/platform/browser/*.cpp web/platform/worker/*.cpp)
set(page_program "${PROJECT_BINARY_DIR}/page")
netsplit_page_program(netsplit-page "${page_program}" ${program_sources})
target_link_libraries(netsplit-page PRIVATE netsplit_ui dep_imgui_backend)
netsplit_unity(netsplit-page)
netsplit_hot_first(netsplit-page netsplit_core netsplit_ui)
target_compile_options(netsplit-page PRIVATE ${NETSPLIT_OPTIONS_cold})
find_program(NETSPLIT_NODE node REQUIRED)
if(NOT CMAKE_BUILD_TYPE STREQUAL "Dev")
  add_custom_command(TARGET netsplit-page POST_BUILD
    COMMAND "${NETSPLIT_NODE}" "${PROJECT_SOURCE_DIR}/web/toolchain/sort_functions.mjs" "${page_program}/netsplit.wasm" VERBATIM)
endif()

# The format of scenarios is published too. Only the few functions that write it are compiled, and only once.
add_custom_command(OUTPUT "${page_program}/schema.json"
  COMMAND "${NETSPLIT_NODE}" --liftoff-only --wasm-lazy-compilation "${PROJECT_SOURCE_DIR}/web/toolchain/schema.mjs"
    "${page_program}" "${page_program}/schema.json"
  DEPENDS netsplit-page "${PROJECT_SOURCE_DIR}/web/toolchain/schema.mjs" VERBATIM)

# What the page shows of a figure while the program loads.
add_custom_command(OUTPUT "${page_program}/stills.done"
  COMMAND "${NETSPLIT_NODE}" --liftoff-only --wasm-lazy-compilation "${PROJECT_SOURCE_DIR}/web/toolchain/stills.mjs"
    "${page_program}" "${PROJECT_SOURCE_DIR}/scenarios"
  DEPENDS netsplit-page "${PROJECT_SOURCE_DIR}/web/toolchain/stills.mjs" VERBATIM)

# The scenario editor: one script of its own, loaded when it is opened.
netsplit_sources(editor_files IN web/editor/*)
add_custom_command(OUTPUT "${page_program}/editor.js"
  COMMAND "${CMAKE_COMMAND}" -E env "NODE_PATH=${npm_dir}" "${npm_dir}/.bin/esbuild"
    "${PROJECT_SOURCE_DIR}/web/editor/main.mjs" --bundle --minify --format=esm --target=es2021 --loader:.css=text
    --log-level=warning "--outfile=${page_program}/editor.js"
  DEPENDS ${editor_files} VERBATIM)

# Loaded when the first TypeScript is run. Building the program has made it.
add_custom_command(OUTPUT "${page_program}/strip-types.js"
  COMMAND "${CMAKE_COMMAND}" -E copy "${type_stripper}" "${page_program}/strip-types.js"
  DEPENDS netsplit-page "${type_stripper}" VERBATIM)

# The manual. manual.py names the same sources.
netsplit_sources(manual_files IN web/manual/* core/protocols/*.md scenarios/fields.md core/link/UPGRADING.md tests/bench/README.md)
add_custom_command(OUTPUT "${page_program}/manual/index.html"
  COMMAND "${Python3_EXECUTABLE}" "${PROJECT_SOURCE_DIR}/web/toolchain/manual.py" "${page_program}/manual"
    "${PROJECT_SOURCE_DIR}" "${npm_dir}/.bin/esbuild"
  DEPENDS ${manual_files} "${PROJECT_SOURCE_DIR}/web/toolchain/manual.py" VERBATIM)
# web/play serves it while the program compiles, so it must not depend on the program.
add_custom_target(manual DEPENDS "${page_program}/manual/index.html")

# Copies the shell and the scenarios beside the program and stamps a version into the addresses.
netsplit_sources(page_files IN web/page/*)
file(GLOB_RECURSE scenario_files CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/scenarios/*")
set(licences "${PROJECT_SOURCE_DIR}/LICENSE" "${PROJECT_SOURCE_DIR}/THIRD_PARTY_NOTICES.txt")
add_custom_command(OUTPUT "${NETSPLIT_PAGE_DIR}/index.html" "${NETSPLIT_PAGE_DIR}/netsplit.wasm"
  COMMAND "${Python3_EXECUTABLE}" "${PROJECT_SOURCE_DIR}/web/toolchain/page.py" "${NETSPLIT_PAGE_DIR}"
    "${PROJECT_SOURCE_DIR}" "${page_program}" "${npm_dir}/.bin/esbuild"
  DEPENDS netsplit-page "${page_program}/schema.json" "${page_program}/editor.js" "${page_program}/manual/index.html" ${licences}
    "${PROJECT_SOURCE_DIR}/web/toolchain/page.py" "${PROJECT_SOURCE_DIR}/web/toolchain/lesson_pages.py"
    "${PROJECT_SOURCE_DIR}/web/toolchain/lesson_picture.py" "${PROJECT_SOURCE_DIR}/web/toolchain/article.py"
    "${page_program}/stills.done" "${page_program}/strip-types.js" ${page_files} ${scenario_files} VERBATIM)
add_custom_target(page ALL DEPENDS "${NETSPLIT_PAGE_DIR}/index.html")

# The package for npm: the page, the command line program for node, and what others import.
set(npm_package "${PROJECT_SOURCE_DIR}/build/npm")
netsplit_sources(npm_files IN web/npm/*)
add_custom_command(OUTPUT "${npm_package}/package.json"
  COMMAND "${Python3_EXECUTABLE}" "${PROJECT_SOURCE_DIR}/web/toolchain/npm_package.py" "${npm_package}" "${PROJECT_SOURCE_DIR}"
    "${NETSPLIT_PAGE_DIR}" "$<TARGET_FILE:netsplit>" "${PROJECT_BINARY_DIR}/netsplit.wasm"
  DEPENDS "${NETSPLIT_PAGE_DIR}/index.html" netsplit ${npm_files} "${PROJECT_SOURCE_DIR}/web/toolchain/npm_package.py"
    "${PROJECT_SOURCE_DIR}/web/toolchain/serve.mjs" "${PROJECT_SOURCE_DIR}/package.json" VERBATIM)
add_custom_target(npm-package DEPENDS "${npm_package}/package.json"
  COMMAND npm pack --silent --pack-destination "${PROJECT_SOURCE_DIR}/build" "${npm_package}" VERBATIM)

# The yardstick of the browser tests: the same shell around an empty Dear ImGui page, in build/empty-page/.
set(empty_page_dir "${PROJECT_SOURCE_DIR}/build/empty-page")
netsplit_page_program(netsplit-empty-page "${PROJECT_BINARY_DIR}/empty" "${PROJECT_SOURCE_DIR}/tests/browser/empty/main.cpp")
target_link_libraries(netsplit-empty-page PRIVATE netsplit_flags dep_imgui_backend)
set_target_properties(netsplit-empty-page PROPERTIES EXCLUDE_FROM_ALL ON)
add_custom_command(OUTPUT "${empty_page_dir}/index.html"
  COMMAND "${Python3_EXECUTABLE}" "${PROJECT_SOURCE_DIR}/web/toolchain/page.py" "${empty_page_dir}"
    "${PROJECT_SOURCE_DIR}" "$<TARGET_FILE_DIR:netsplit-empty-page>" "${npm_dir}/.bin/esbuild"
  DEPENDS netsplit-empty-page "${PROJECT_SOURCE_DIR}/web/toolchain/page.py" ${page_files} VERBATIM)
add_custom_target(empty-page DEPENDS "${empty_page_dir}/index.html")

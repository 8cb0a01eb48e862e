# Flags of every target. A run must give the same hash from every build, so nothing here may change arithmetic.

# Release builds are -O2.
set(CMAKE_C_FLAGS_RELEASE "-O2")
set(CMAKE_CXX_FLAGS_RELEASE "-O2")

# Dev is the build type of tests/run and web/play: quick to compile (optimisation.cmake), and natively with assertions.
set(CMAKE_C_FLAGS_DEV "-O1")
set(CMAKE_CXX_FLAGS_DEV "-O1")

add_compile_options(-ffp-contract=off)
# No machine's folder ends up in a program, and ccache finds the same objects from any checkout.
add_compile_options("-ffile-prefix-map=${PROJECT_SOURCE_DIR}/=" "-ffile-prefix-map=${PROJECT_BINARY_DIR}/=")

if(NETSPLIT_ASAN)
  # Not asked before each use of a pointer is what the address sanitizer finds there: a third of the compiler's time. Stacks name
  # functions; for lines compile with -g1 by hand.
  add_compile_options(-fno-omit-frame-pointer -fsanitize=address,undefined -fno-sanitize-recover=all
    -fno-sanitize=null,alignment,object-size,vptr)
  add_link_options(-fsanitize=address,undefined)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    # The standard library of the page.
    add_compile_options($<$<COMPILE_LANGUAGE:CXX>:-stdlib=libc++>)
    add_link_options(-stdlib=libc++)
    add_compile_definitions(_LIBCPP_HARDENING_MODE=_LIBCPP_HARDENING_MODE_EXTENSIVE)
  else()
    add_compile_definitions(_GLIBCXX_ASSERTIONS)
  endif()
elseif(EMSCRIPTEN)
  add_compile_definitions($<$<NOT:$<CONFIG:Debug>>:NDEBUG>)
else()
  add_compile_definitions($<$<NOT:$<CONFIG:Debug,Dev>>:NDEBUG>)
endif()

if(CMAKE_BUILD_TYPE STREQUAL "Dev" AND CMAKE_SYSTEM_NAME STREQUAL "Linux")
  # The default linker needs several times as long for the tests.
  include(CheckLinkerFlag)
  foreach(linker lld gold)
    check_linker_flag(CXX -fuse-ld=${linker} NETSPLIT_HAS_${linker})
    if(NETSPLIT_HAS_${linker})
      add_link_options(-fuse-ld=${linker})
      break()
    endif()
  endforeach()
endif()

if(EMSCRIPTEN)
  add_compile_options(-fwasm-exceptions $<$<COMPILE_LANGUAGE:CXX>:-fno-rtti>)
  # Without WASM_BIGINT, Binaryen rewrites the whole program to split 64-bit arguments.
  add_link_options(-fwasm-exceptions -O2 $<$<CONFIG:Dev>:-sWASM_BIGINT>)
endif()

# Warnings for our own code; dependencies are SYSTEM.
add_library(netsplit_flags INTERFACE)
target_compile_options(netsplit_flags INTERFACE
  -Wall -Wextra -Wpedantic -Wshadow $<$<BOOL:${NETSPLIT_WERROR}>:-Werror>
  -Wno-missing-field-initializers # Designated initialisers leave out what keeps its default.
)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # False positives of GCC 12 in inlined standard library code.
  target_compile_options(netsplit_flags INTERFACE -Wno-restrict -Wno-maybe-uninitialized -Wno-dangling-pointer)
elseif(NOT EMSCRIPTEN)
  # Clang 19 warns of a deprecated call within std::stable_sort of GCC 12's library.
  target_compile_options(netsplit_flags INTERFACE -Wno-deprecated-declarations)
endif()

# Compilers spend an eighth of their time on page faults and in malloc. Huge pages and larger free lists save that.
set(compiler_heap glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864:glibc.malloc.tcache_count=4096)

# ccache goes by what the compiler says that a source includes: nothing is preprocessed first, neither to keep nor to find an object.
find_program(NETSPLIT_CCACHE ccache)
if(NETSPLIT_CCACHE)
  foreach(language C CXX)
    set(CMAKE_${language}_COMPILER_LAUNCHER env "CCACHE_BASEDIR=${PROJECT_SOURCE_DIR}" CCACHE_NOHASHDIR=1
      CCACHE_DEPEND=1 CCACHE_PCH_EXTSUM=1 CCACHE_SLOPPINESS=time_macros GLIBC_TUNABLES=${compiler_heap} "${NETSPLIT_CCACHE}")
  endforeach()
endif()

# netsplit_node_program(TARGET): compiled to WebAssembly, a program runs under node with the real file system. It is not linked
# at -O2, where Binaryen works for two minutes on what then runs a fifth faster.
function(netsplit_node_program target)
  if(NOT EMSCRIPTEN)
    return()
  endif()
  set_target_properties(${target} PROPERTIES EXCLUDE_FROM_ALL ON SUFFIX ".cjs")
  target_link_options(${target} PRIVATE -sENVIRONMENT=node -sNODERAWFS=1 -sEXIT_RUNTIME=1 -sALLOW_MEMORY_GROWTH=1
    -sINITIAL_MEMORY=67108864 -sMAXIMUM_MEMORY=2147483648 -sTOTAL_STACK=8388608 -O1
    "--js-library=${PROJECT_SOURCE_DIR}/web/toolchain/node_library.js"
    -sWASM_ASYNC_COMPILATION=0) # Otherwise Emscripten 3.1.6 gives a path to fetch(), which takes only URLs.
endfunction()

# Toolchain file of the presets `dev` and `asan`: Clang 19 where it is installed, unless CXX names a compiler.
find_program(NETSPLIT_CLANG clang++-19)
if(NETSPLIT_CLANG AND NOT DEFINED ENV{CXX} AND NOT CMAKE_CXX_COMPILER)
  set(CMAKE_C_COMPILER clang-19)
  set(CMAKE_CXX_COMPILER clang++-19)
  # Other compilers have other warnings, which must not stop their users.
  option(NETSPLIT_WERROR "Warnings in our own sources are errors" ON)
endif()

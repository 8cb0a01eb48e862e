# Somebody else's project, which uses an installed Netsplit; or, with -DFETCH=ON, one that it builds itself from its source.
cmake_minimum_required(VERSION 3.25)
project(example LANGUAGES C CXX)
option(FETCH "Fetch Netsplit's source and build it" OFF)
if(FETCH)
  include(FetchContent)
  FetchContent_Declare(netsplit GIT_REPOSITORY "${NETSPLIT_REPOSITORY}" GIT_TAG HEAD ${FETCH_OPTIONS})
  FetchContent_MakeAvailable(netsplit)
else()
  find_package(netsplit 0.1 REQUIRED) # Later versions satisfy this.
endif()
add_executable(example main.cpp)
target_link_libraries(example PRIVATE netsplit::core)
# Only the engine and one family.
add_executable(one_family one_family.cpp)
netsplit_link_families(one_family raft)

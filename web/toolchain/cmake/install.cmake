# What `cmake --install` puts where, and the packages that `cpack` makes of that. Everything goes by its own place, so that the folder
# can be moved.
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

set(installing "${PROJECT_SOURCE_DIR}/web/toolchain/install")
set(shared "${CMAKE_INSTALL_DATADIR}/netsplit")

install(TARGETS netsplit RUNTIME)
if(TARGET netsplit-desktop)
  install(TARGETS netsplit-desktop RUNTIME)
endif()
install(DIRECTORY "${PROJECT_SOURCE_DIR}/scenarios/" "${PROJECT_SOURCE_DIR}/core/scenario/archive/superseded/"
  DESTINATION "${shared}/scenarios" FILES_MATCHING PATTERN "*.json")
# Another compiler builds the page; where that was not done, there is none.
install(DIRECTORY "${PROJECT_SOURCE_DIR}/build/web/" DESTINATION "${shared}/page" OPTIONAL)
install(FILES "${PROJECT_SOURCE_DIR}/LICENSE" "${PROJECT_SOURCE_DIR}/THIRD_PARTY_NOTICES.txt"
  DESTINATION "${CMAKE_INSTALL_DOCDIR}")
install(FILES "${installing}/netsplit.1" DESTINATION "${CMAKE_INSTALL_MANDIR}/man1")
install(FILES "${installing}/completion.bash" DESTINATION "${CMAKE_INSTALL_DATADIR}/bash-completion/completions"
  RENAME netsplit)

# The core as a library: netsplit::core of find_package(netsplit).
set(libraries "${CMAKE_INSTALL_LIBDIR}/netsplit")
install(DIRECTORY "${PROJECT_SOURCE_DIR}/core" DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}/netsplit"
  FILES_MATCHING PATTERN "*.h" PATTERN "cli" EXCLUDE PATTERN "built_in_texts.h" EXCLUDE)
install(FILES $<TARGET_FILE:netsplit_core> $<TARGET_FILE:netsplit_scenarios> $<TARGET_FILE:dep_fmt> $<TARGET_FILE:dep_zlib>
  $<TARGET_FILE:dep_yaml> $<TARGET_FILE:dep_re2> $<TARGET_FILE:dep_quickjs> $<TARGET_FILE:dep_math> DESTINATION "${libraries}")
set(headers "${CMAKE_INSTALL_INCLUDEDIR}/netsplit")
set(families_used "")
foreach(family IN LISTS NETSPLIT_FAMILIES)
  netsplit_with_uses(used netsplit_family_${family})
  netsplit_families_among(used ${used})
  list(JOIN used " " used)
  string(APPEND families_used "  set(with_${family} ${used})\n")
endforeach()
configure_package_config_file("${installing}/netsplit-config.cmake.in" "${PROJECT_BINARY_DIR}/netsplit-config.cmake"
  INSTALL_DESTINATION "${CMAKE_INSTALL_LIBDIR}/cmake/netsplit" PATH_VARS libraries headers)
# A project that asks for 0.1 must still find 1.0.
write_basic_package_version_file("${PROJECT_BINARY_DIR}/netsplit-config-version.cmake" COMPATIBILITY AnyNewerVersion)
install(FILES "${PROJECT_BINARY_DIR}/netsplit-config.cmake" "${PROJECT_BINARY_DIR}/netsplit-config-version.cmake"
  "${installing}/netsplit-family-list.cmake" DESTINATION "${CMAKE_INSTALL_LIBDIR}/cmake/netsplit")

set(CPACK_GENERATOR TGZ DEB)
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "A playground for distributed systems")
set(CPACK_PACKAGE_CONTACT "The Netsplit authors")
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION education)
# Which packages the programs need is asked of dpkg, where that is there.
find_program(NETSPLIT_SHLIBDEPS dpkg-shlibdeps)
if(NETSPLIT_SHLIBDEPS)
  set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
endif()
include(CPack)

# `cmake --install`: programs, the client's headers and archive with its pkg-config file, man pages, systemd units. Manual.cmake adds
# conclave(1) and the shell completions.
# `cmake --install BUILD --component runtime` leaves out what only developers need.

foreach(PROGRAM IN ITEMS conclaved conclave conclave-web)
    if(TARGET ${PROGRAM})
        install(TARGETS ${PROGRAM} RUNTIME DESTINATION "${CMAKE_INSTALL_BINDIR}" COMPONENT runtime)
    endif()
endforeach()

if(TARGET conclaved)
    install(PROGRAMS cluster/local DESTINATION "${CMAKE_INSTALL_BINDIR}" RENAME conclave-local
        COMPONENT runtime)
endif()

if(TARGET libconclave)
    install(TARGETS libconclave ARCHIVE DESTINATION "${CMAKE_INSTALL_LIBDIR}" COMPONENT development)
    install(DIRECTORY "${PROJECT_SOURCE_DIR}/include/conclave"
        DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}" COMPONENT development
        FILES_MATCHING PATTERN "*.h")
    cmake_path(RELATIVE_PATH CMAKE_INSTALL_PREFIX # so that an installed tree can be moved
        BASE_DIRECTORY "${CMAKE_INSTALL_FULL_LIBDIR}/pkgconfig" OUTPUT_VARIABLE PREFIX_FROM_PC)
    configure_file(tools/cmake/conclave.pc.in conclave.pc @ONLY)
    install(FILES "${PROJECT_BINARY_DIR}/conclave.pc"
        DESTINATION "${CMAKE_INSTALL_LIBDIR}/pkgconfig" COMPONENT development)

    include(CMakePackageConfigHelpers)
    set(CONFIG_DIR "${CMAKE_INSTALL_LIBDIR}/cmake/conclave")
    configure_package_config_file(tools/cmake/conclaveConfig.cmake.in conclaveConfig.cmake
        INSTALL_DESTINATION "${CONFIG_DIR}"
        PATH_VARS CMAKE_INSTALL_INCLUDEDIR CMAKE_INSTALL_LIBDIR)
    write_basic_package_version_file(conclaveConfigVersion.cmake COMPATIBILITY AnyNewerVersion)
    install(FILES "${PROJECT_BINARY_DIR}/conclaveConfig.cmake" "${PROJECT_BINARY_DIR}/conclaveConfigVersion.cmake"
        DESTINATION "${CONFIG_DIR}" COMPONENT development)
endif()

if(NOT CONCLAVE_PROGRAMS)
    return()
endif()

# lib25519, if tools/setup has unpacked it: see src/common/base/private_library.h.
install(DIRECTORY "${PROJECT_SOURCE_DIR}/build/lib/conclave" DESTINATION lib OPTIONAL COMPONENT runtime)

foreach(SECTION IN ITEMS 1 5 7 8)
    file(GLOB PAGES CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/docs/man/*.${SECTION}")
    install(FILES ${PAGES} DESTINATION "${CMAKE_INSTALL_MANDIR}/man${SECTION}" COMPONENT runtime)
endforeach()

if(NOT CONCLAVE_SERVERS)
    return()
endif()

install(CODE "
    set(BINDIR \"\${CMAKE_INSTALL_PREFIX}/${CMAKE_INSTALL_BINDIR}\")
    set(TEMPLATES \"${PROJECT_SOURCE_DIR}/cluster/systemd\")
    set(OUTPUT \"${PROJECT_BINARY_DIR}\")
    include(\"${PROJECT_SOURCE_DIR}/tools/cmake/Units.cmake\")" COMPONENT runtime)
install(FILES cluster/systemd/conclave.sysusers DESTINATION lib/sysusers.d RENAME conclave.conf
    COMPONENT runtime)

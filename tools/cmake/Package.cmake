# cpack builds two Debian packages, when tools/packages runs it. The package conclave contains the programs, manuals,
# completions, systemd units and their users, configuration templates, alert rules and a dashboard. The package libconclave-dev contains what C
# programs need to use libconclave.
#
# `cmake --install` does not install the component `package`, because only a package manager may manage these system files.
set(PACKAGE_DIR "${PROJECT_SOURCE_DIR}/cluster/package")

set(CONCLAVE_PACKAGE_CONTACT "" CACHE STRING "Maintainer of the Debian packages: NAME <ADDRESS>")
include(PackageContact)
set(PACKAGE_CONTACT "${CONCLAVE_PACKAGE_CONTACT}")
if(NOT PACKAGE_CONTACT)
    conclave_package_contact(PACKAGE_CONTACT)
endif()
string(TIMESTAMP PACKAGE_DATE "%a, %d %b %Y %H:%M:%S +0000" UTC) # SOURCE_DATE_EPOCH can fix it
configure_file("${PACKAGE_DIR}/changelog" "${PROJECT_BINARY_DIR}/changelog.Debian" @ONLY)

install(FILES "${PACKAGE_DIR}/conclaved.ini" "${PACKAGE_DIR}/web.ini" DESTINATION /etc/conclave
    COMPONENT package EXCLUDE_FROM_ALL)
install(FILES "${PACKAGE_DIR}/copyright" "${PROJECT_SOURCE_DIR}/README.md"
    DESTINATION share/doc/conclave COMPONENT package EXCLUDE_FROM_ALL)
# Install docs/ beside README.md, so that its links work.
install(DIRECTORY "${PROJECT_SOURCE_DIR}/docs" DESTINATION share/doc/conclave
    COMPONENT package EXCLUDE_FROM_ALL PATTERN man EXCLUDE PATTERN node_modules EXCLUDE)
install(FILES "${PROJECT_BINARY_DIR}/changelog.Debian" DESTINATION share/doc/conclave
    COMPONENT package EXCLUDE_FROM_ALL)
install(DIRECTORY "${PROJECT_SOURCE_DIR}/cluster/prometheus" "${PROJECT_SOURCE_DIR}/cluster/grafana"
    DESTINATION share/doc/conclave/examples COMPONENT package EXCLUDE_FROM_ALL)
install(FILES "${PACKAGE_DIR}/copyright" DESTINATION share/doc/libconclave-dev
    COMPONENT development_package EXCLUDE_FROM_ALL)
install(DIRECTORY "${PROJECT_SOURCE_DIR}/docs/examples" DESTINATION share/doc/libconclave-dev
    COMPONENT development_package EXCLUDE_FROM_ALL PATTERN node_modules EXCLUDE)
install(FILES "${PROJECT_BINARY_DIR}/changelog.Debian" DESTINATION share/doc/libconclave-dev
    COMPONENT development_package EXCLUDE_FROM_ALL)

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME conclave)
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "replicated voting cluster")
set(CPACK_PACKAGE_VENDOR "The Conclave authors")
set(CPACK_PACKAGE_CONTACT "${PACKAGE_CONTACT}")
set(CPACK_SET_DESTDIR ON) # the unit names the program by its real path
set(CPACK_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_PRE_BUILD_SCRIPTS "${PROJECT_SOURCE_DIR}/tools/cmake/PackageFiles.cmake")

set(CPACK_COMPONENTS_ALL runtime package development development_package)
set(CPACK_COMPONENTS_GROUPING ONE_PER_GROUP)
set(CPACK_COMPONENT_RUNTIME_GROUP conclave)
set(CPACK_COMPONENT_PACKAGE_GROUP conclave)
set(CPACK_COMPONENT_DEVELOPMENT_GROUP libconclave-dev)
set(CPACK_COMPONENT_DEVELOPMENT_PACKAGE_GROUP libconclave-dev)
set(CPACK_DEB_COMPONENT_INSTALL ON)

set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
if(CMAKE_SYSTEM_PROCESSOR STREQUAL aarch64) # after a cross build, cpack would name the processor that it runs on
    set(CPACK_DEBIAN_PACKAGE_ARCHITECTURE arm64)
endif()
set(CPACK_DEBIAN_PACKAGE_HOMEPAGE "")
set(CPACK_DEBIAN_CONCLAVE_PACKAGE_NAME conclave)
set(CPACK_DEBIAN_CONCLAVE_PACKAGE_SECTION net)
set(CPACK_DEBIAN_CONCLAVE_PACKAGE_SHLIBDEPS ON)
# The programs load libcurl, libical and libidn2 while they run, so dpkg-shlibdeps does not see them. Debian 13 renamed two of them, so both
# names are listed. The certificates are those of mail relays and ACME servers.
string(REGEX MATCH "^[0-9]+" ICAL_MAJOR "${ICAL_VERSION}")
set(CPACK_DEBIAN_CONCLAVE_PACKAGE_DEPENDS "systemd | systemd-standalone-sysusers, libcurl4t64 | libcurl4, libical${ICAL_MAJOR}t64 | libical${ICAL_MAJOR}, libidn2-0, tzdata, ca-certificates")
# `conclave host --also` runs ssh, and the gateway runs certbot if it gets its certificate by ACME. rclone copies backups.
set(CPACK_DEBIAN_CONCLAVE_PACKAGE_RECOMMENDS "openssh-client, certbot, rclone")
set(CPACK_DEBIAN_CONCLAVE_PACKAGE_SUGGESTS "git") # for `conclave change`
# Debian 12 lacks lib25519, so its package has a private copy, and apt ignores the recommendation.
if(EXISTS "/usr/lib/${CMAKE_LIBRARY_ARCHITECTURE}/lib25519.so.1" AND NOT EXISTS "${PROJECT_SOURCE_DIR}/build/lib/conclave")
    string(APPEND CPACK_DEBIAN_CONCLAVE_PACKAGE_DEPENDS ", lib25519-1")
else()
    string(APPEND CPACK_DEBIAN_CONCLAVE_PACKAGE_RECOMMENDS ", lib25519-1")
endif()
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS_PRIVATE_DIRS "${PROJECT_SOURCE_DIR}/build/lib/conclave")
set(CPACK_DEBIAN_CONCLAVE_DESCRIPTION "Three or five nodes keep one governance log by Raft: every proposal, ballot
and decision is durable on a majority before anyone is told so. conclaved is a
node, conclave the command line, and conclave-web serves pages for voters.")
set(CPACK_DEBIAN_CONCLAVE_PACKAGE_CONTROL_EXTRA
    "${PACKAGE_DIR}/conffiles;${PACKAGE_DIR}/postinst;${PACKAGE_DIR}/prerm;${PACKAGE_DIR}/postrm")
set(CPACK_DEBIAN_CONCLAVE_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_DEBIAN_LIBCONCLAVE-DEV_PACKAGE_NAME libconclave-dev)
set(CPACK_DEBIAN_LIBCONCLAVE-DEV_PACKAGE_SECTION libdevel)
set(CPACK_DEBIAN_LIBCONCLAVE-DEV_PACKAGE_RECOMMENDS "libcurl4t64 | libcurl4") # loaded if an endpoint is a URL
set(CPACK_DEBIAN_LIBCONCLAVE-DEV_PACKAGE_DEPENDS
    "libsodium-dev, libmsgpack-dev | libmsgpack-c-dev, libssl-dev")
set(CPACK_DEBIAN_LIBCONCLAVE-DEV_DESCRIPTION "What programs in C need to talk to a Conclave cluster: the static library,
its headers and its pkg-config file.")
include(CPack)

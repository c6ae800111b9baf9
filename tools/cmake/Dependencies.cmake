# Every library we use, found by pkg-config, as PkgConfig::<NAME>. tools/setup installs them all.
find_package(PkgConfig REQUIRED)

# conclave_find(NAME MODULE...): the first of the modules that is installed.
function(conclave_find NAME)
    foreach(MODULE IN LISTS ARGN)
        pkg_check_modules(${NAME} QUIET IMPORTED_TARGET GLOBAL ${MODULE})
        if(${NAME}_FOUND)
            # Debian 13's msgpack-c.pc says -Iinclude, a path relative to nothing; its headers are in /usr/include.
            get_target_property(FOLDERS PkgConfig::${NAME} INTERFACE_INCLUDE_DIRECTORIES)
            if(FOLDERS)
                list(FILTER FOLDERS INCLUDE REGEX "^/")
                set_target_properties(PkgConfig::${NAME} PROPERTIES
                    INTERFACE_INCLUDE_DIRECTORIES "${FOLDERS}")
            endif()
            set(${NAME}_MODULE ${MODULE} PARENT_SCOPE)
            set(${NAME}_VERSION ${${NAME}_VERSION} PARENT_SCOPE)
            return()
        endif()
    endforeach()
    list(JOIN ARGN "' or '" MODULES)
    message(FATAL_ERROR "The library '${MODULES}' was not found by pkg-config; run tools/setup, which installs every package that Conclave needs, then configure again.${WITHOUT_LIBRARY}")
endfunction()

conclave_find(MSGPACK msgpack msgpack-c) # the first name is Debian 12's, the second Debian 13's
conclave_find(SODIUM libsodium)
conclave_find(SSL openssl)
conclave_find(CRYPTO libcrypto) # the part of OpenSSL without TLS
if(NOT CONCLAVE_PROGRAMS)
    return()
endif()

conclave_find(LMDB lmdb)
conclave_find(INIH inih)
conclave_find(XXHASH libxxhash)
conclave_find(JANSSON jansson)
conclave_find(YAJL yajl)
conclave_find(NCURSES ncursesw)
conclave_find(YAML yaml-0.1)
conclave_find(CMARK libcmark)
conclave_find(EXPAT expat)
conclave_find(UTF8PROC libutf8proc)
conclave_find(EVENT libevent)

# libcsv has no pkg-config file.
find_path(CSV_INCLUDE csv.h)
find_library(CSV_LIBRARY csv)
if(NOT CSV_INCLUDE OR NOT CSV_LIBRARY)
    message(FATAL_ERROR "The library 'libcsv' was not found; run tools/setup, which installs every package that Conclave needs, then configure again.")
endif()
add_library(Csv::CSV UNKNOWN IMPORTED GLOBAL)
set_target_properties(Csv::CSV PROPERTIES
    IMPORTED_LOCATION "${CSV_LIBRARY}" INTERFACE_INCLUDE_DIRECTORIES "${CSV_INCLUDE}")
find_package(Iconv REQUIRED) # part of the C library, except on macOS
find_package(Threads REQUIRED)
if(NOT CONCLAVE_SERVERS)
    return()
endif()

set(WITHOUT_LIBRARY " The command line does not need it: to build only that, configure with -D CONCLAVE_SERVERS=OFF.")
conclave_find(RAFT raft)
if(NOT RAFT_VERSION MATCHES "^0\\.22\\.")
    message(FATAL_ERROR "libraft ${RAFT_VERSION} was found but Conclave is written for the series 0.22; run tools/setup, which installs libraft-dev 0.22 (on Debian 12 from its backports), or put the folder of its raft.pc first in PKG_CONFIG_PATH.${WITHOUT_LIBRARY}")
endif()

# Link libraft statically if its archive is installed: Debian 12 has this series only in its backports, and our package must install without
# them.
pkg_get_variable(RAFT_LIBDIR raft libdir)
if(EXISTS "${RAFT_LIBDIR}/libraft.a")
    set_target_properties(PkgConfig::RAFT PROPERTIES
        INTERFACE_LINK_LIBRARIES "${RAFT_LIBDIR}/libraft.a")
endif()

conclave_find(UV libuv)
conclave_find(URING liburing)
conclave_find(MICROHTTPD libmicrohttpd)
conclave_find(ZLIB zlib)
conclave_find(EVENT_OPENSSL libevent_openssl)
if(BUILD_TESTING)
    conclave_find(CMOCKA cmocka)
    conclave_find(FUSE fuse3)
endif()

# Builds the web gateway (conclave-web). Its pages are compiled into it: esbuild bundles them, and pages/build.mjs writes a C file that embeds them.
#
# npm installs esbuild and the libraries of the pages in pages/node_modules, as listed in package-lock.json, and likewise those of the client
# package, whose sources the pages import. A source archive contains the generated files (page_files.c and .bin), so it builds without a
# network and without Node.js.
set(WEB_DIR "${PROJECT_SOURCE_DIR}/tools/conclave-web")
set(PAGES_DIR "${WEB_DIR}/pages")
set(CLIENT_DIR "${PROJECT_SOURCE_DIR}/tools/clients/typescript")
set(PAGES_FILE "${PAGES_DIR}/page_files.c")
set(PAGES_CONTENTS "${PAGES_DIR}/page_files.bin")
if(NOT EXISTS "${PAGES_FILE}")
    set(PAGES_FILE "${PROJECT_BINARY_DIR}/page_files.c")
    set(PAGES_CONTENTS "${PROJECT_BINARY_DIR}/page_files.bin")
    set(PAGES_INSTALLED "${PROJECT_BINARY_DIR}/pages-installed")
    file(GLOB_RECURSE PAGES_SOURCES CONFIGURE_DEPENDS "${PAGES_DIR}/*.ts" "${PAGES_DIR}/*.tsx" "${PAGES_DIR}/*.mjs"
        "${PAGES_DIR}/*.css" "${PAGES_DIR}/*.html" "${PAGES_DIR}/lib/*.json" "${PAGES_DIR}/languages/*.json" "${CLIENT_DIR}/src/*.ts")
    list(FILTER PAGES_SOURCES EXCLUDE REGEX "/node_modules/")
    add_custom_command(OUTPUT "${PAGES_INSTALLED}"
        COMMAND "${PROJECT_SOURCE_DIR}/tools/dev/node-packages" "${PAGES_DIR}"
        COMMAND "${PROJECT_SOURCE_DIR}/tools/dev/node-packages" "${CLIENT_DIR}"
        COMMAND "${CMAKE_COMMAND}" -E touch "${PAGES_INSTALLED}"
        DEPENDS "${PAGES_DIR}/package-lock.json" "${CLIENT_DIR}/package-lock.json"
        COMMENT "Installing what the web pages are built with")
    add_custom_command(OUTPUT "${PAGES_FILE}" "${PAGES_CONTENTS}"
        COMMAND node "${PAGES_DIR}/build.mjs" "${PAGES_FILE}" "${PAGES_CONTENTS}"
        DEPENDS ${PAGES_SOURCES} "${PAGES_INSTALLED}"
        COMMENT "Building the web pages")
endif()

file(GLOB_RECURSE WEB_SOURCES CONFIGURE_DEPENDS "${WEB_DIR}/server/*.c")
list(REMOVE_ITEM WEB_SOURCES "${WEB_DIR}/server/main.c")
add_library(conclave_web STATIC ${WEB_SOURCES} "${PAGES_FILE}")
target_include_directories(conclave_web PUBLIC "${WEB_DIR}")
target_link_libraries(conclave_web PUBLIC
    conclave_trouble conclave_intercom conclave_constitution conclave_history conclave_service conclave_view conclave_calendar conclave_report conclave_schema conclave_json conclave_library conclave_net conclave_tls
    conclave_codec conclave_auth conclave_base
    PkgConfig::JANSSON PkgConfig::EVENT PkgConfig::EVENT_OPENSSL PkgConfig::SSL conclave_list PkgConfig::ZLIB)
add_executable(conclave-web "${WEB_DIR}/server/main.c")
target_link_libraries(conclave-web PRIVATE conclave_web)

# Builds the node (conclaved) and the command line (conclave).

file(GLOB DAEMON_MAIN CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/src/node/daemon/main.c")
if(DAEMON_MAIN AND CONCLAVE_SERVERS)
    add_executable(conclaved ${DAEMON_MAIN})
    target_link_libraries(conclaved PRIVATE conclave_daemon)
endif()

# The command line without its main is a library too, so that unit tests can link it.
file(GLOB_RECURSE CLI_SOURCES CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/tools/conclave/*.c")
file(GLOB CLI_MAIN CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/tools/conclave/main.c")
list(REMOVE_ITEM CLI_SOURCES ${CLI_MAIN})
set(CLI_DEPENDS conclave_trouble conclave_intercom conclave_history conclave_constitution conclave_mcp conclave_view conclave_calendar conclave_report conclave_fetch conclave_schema conclave_backup conclave_json conclave_library conclave_tls conclave_trustee conclave_audit conclave_tlog conclave_tally_wide conclave_tally conclave_codec conclave_auth
    conclave_base PkgConfig::JANSSON PkgConfig::NCURSES PkgConfig::SODIUM
    PkgConfig::YAML PkgConfig::EXPAT PkgConfig::CMARK conclave_net PkgConfig::EVENT Iconv::Iconv Threads::Threads conclave_list)
if(CLI_SOURCES)
    include(Templates)
    add_library(conclave_cli STATIC ${CLI_SOURCES} "${PROJECT_BINARY_DIR}/templates.c")
    target_include_directories(conclave_cli PUBLIC "${PROJECT_SOURCE_DIR}/tools/conclave")
    target_link_libraries(conclave_cli PUBLIC ${CLI_DEPENDS})
else()
    add_library(conclave_cli INTERFACE)
    target_link_libraries(conclave_cli INTERFACE ${CLI_DEPENDS})
endif()
if(CLI_MAIN)
    add_executable(conclave ${CLI_MAIN})
    target_link_libraries(conclave PRIVATE conclave_cli)
    include(Manual) # conclave(1), shell completions
endif()

if(CONCLAVE_SERVERS)
    include(Web) # conclave-web
endif()

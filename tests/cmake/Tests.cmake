# Tests, by folder:
#   tests/unit, tests/regress, tests/sim   test_*.c     cmocka tests (label `unit`, UnitTests.cmake)
#   tests/clauses, tests/attacks           *.c          scenarios of constitutions, in one program each (label `unit`)
#   tests/process                          test_*.sh,   scripts that start the real programs (label `process`, ScriptTests.cmake)
#   tests/web                              test_*.mjs   the same, with the web gateway and real browsers
#   tests/mcp                                           the same, with the clients of AI agents
#   tests/clients                                       the same, with the packages for TypeScript and Python
#   tests/hosts, tests/journeys                         the same, with the package on bare Debian hosts
#   tests/releases                                      the same, with what earlier releases have stored
#   tests/chaos                                         scripts that simulate the failure of whole hosts (label `chaos`, Chaos.cmake)
#   tests/fuzz                             fuzz_*.c     libFuzzer harnesses, which tools/dev/fuzz runs, not ctest.
#                                                       Each is linked with the other files there and with conclave_cli
# Helpers are tests/support/*.c and tests/unit/support/*.c. Tiers.cmake says when each test runs.
if(NOT BUILD_TESTING)
    return()
endif()

set(TEST_DIR "${PROJECT_SOURCE_DIR}/tests")
set(TEST_ENVIRONMENT
    "CONCLAVE_BIN_DIR=${PROJECT_BINARY_DIR}"
    "CONCLAVE_SOURCE_DIR=${PROJECT_SOURCE_DIR}"
    "CONCLAVE_CACHE=off"
    "CONCLAVE_RECEIPTS=off" # keeps receipts out of the user's home; test_receipts.mjs sets a folder of its own
    "UBSAN_OPTIONS=print_stacktrace=1"
    "ASAN_OPTIONS=detect_leaks=1:detect_stack_use_after_return=1:strict_string_checks=1"
    "TSAN_OPTIONS=halt_on_error=1:log_path=${PROJECT_BINARY_DIR}/race") # tests/run prints these files

# Options for code in which the tests spend little time. It compiles in about half the time.
if(CONCLAVE_SANITIZE)
    set(QUICK_TO_COMPILE "$<$<CONFIG:Debug>:-O0>")
    foreach(LAYER cli web report words mcp calendar fetch view history monitoring)
        target_compile_options(conclave_${LAYER} PRIVATE ${QUICK_TO_COMPILE})
    endforeach()
else()
    set(QUICK_TO_COMPILE "$<$<CONFIG:Release>:-O0>;$<$<CONFIG:Release>:SHELL:-U _FORTIFY_SOURCE>")
endif()

file(GLOB SUPPORT_SOURCES CONFIGURE_DEPENDS
    "${TEST_DIR}/support/*.c" "${TEST_DIR}/unit/support/*.c")
list(FILTER SUPPORT_SOURCES EXCLUDE REGEX "/test_[^/]*\\.c$")
add_library(conclave_test_support STATIC ${SUPPORT_SOURCES})
target_include_directories(conclave_test_support PUBLIC "${TEST_DIR}" "${PROJECT_SOURCE_DIR}"
    "${PROJECT_SOURCE_DIR}/tools/conclave")
# The path is in a header, so that all other files compile alike in every clone, and ccache finds them.
file(CONFIGURE OUTPUT generated/conclave_source_dir.h CONTENT "#define CONCLAVE_SOURCE_DIR \"${PROJECT_SOURCE_DIR}\"\n")
target_include_directories(conclave_test_support PUBLIC "${PROJECT_BINARY_DIR}/generated")
target_link_libraries(conclave_test_support PUBLIC
    conclave_daemon ${CONCLAVE_LAYERS} PkgConfig::CMOCKA PkgConfig::JANSSON
    PkgConfig::SODIUM)

# Link the programs of the tests with lld, which takes half the time. Programs that are installed or measured use the default linker.
include(CheckLinkerFlag)
check_linker_flag(C -fuse-ld=lld CONCLAVE_HAS_LLD)
set(TEST_LINKER "$<$<BOOL:${CONCLAVE_HAS_LLD}>:-fuse-ld=lld>")

include(Simulator)

# Seeded faults (src/common/base/seeded.h), for conclaved-with-faults and the tests named test_halt*. These objects are linked before the libraries,
# which also contain these files of src/. Never installed.
add_library(conclave_seeded_faults OBJECT "${TEST_DIR}/faults/seeded.c"
    "${PROJECT_SOURCE_DIR}/src/governance/state/parts.c" "${PROJECT_SOURCE_DIR}/src/node/consensus/read/query.c"
    "${PROJECT_SOURCE_DIR}/src/governance/poll/poll_hold.c")
target_compile_definitions(conclave_seeded_faults PRIVATE CONCLAVE_SEEDED_FAULTS)
target_include_directories(conclave_seeded_faults PRIVATE "${TEST_DIR}")
target_link_libraries(conclave_seeded_faults PRIVATE conclave_daemon PkgConfig::RAFT)
add_executable(conclaved-with-faults "${PROJECT_SOURCE_DIR}/src/node/daemon/main.c")
target_link_libraries(conclaved-with-faults PRIVATE conclave_seeded_faults conclave_daemon)

include(UnitTests)
include(Mutants)

# Checks that the generated tables of the documentation and the clients' types are up to date. `tools/dev/reference --update` generates them.
file(GLOB REFERENCE_SOURCES CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/tools/dev/conclave-reference/*.c")
add_executable(conclave-reference ${REFERENCE_SOURCES})
target_link_libraries(conclave-reference PRIVATE conclave_cli conclave_web conclave_schema)
add_dependencies(unit-tests conclave-reference)
add_test(NAME reference COMMAND conclave-reference "${PROJECT_SOURCE_DIR}")
set_tests_properties(reference PROPERTIES TIMEOUT 60 LABELS unit)

# `clauses` runs a scenario for each clause of docs/reference/CLAUSES.md, and `attacks` one for each attack on a constitution.
set(SCENARIO_SOURCES "${TEST_DIR}/clauses/scenario.c" "${TEST_DIR}/clauses/stage.c" "${TEST_DIR}/clauses/trustees.c")
foreach(name clauses attacks)
    file(GLOB sources CONFIGURE_DEPENDS "${TEST_DIR}/${name}/*.c")
    add_executable(${name} ${sources} ${SCENARIO_SOURCES})
    target_compile_options(${name} PRIVATE ${QUICK_TO_COMPILE})
    target_link_libraries(${name} PRIVATE conclave_cli conclave_test_support)
    target_link_options(${name} PRIVATE ${TEST_LINKER})
    add_dependencies(unit-tests ${name})
    add_test(NAME ${name} COMMAND ${name})
    set_tests_properties(${name} PROPERTIES TIMEOUT 900 LABELS unit PROCESSORS 2 ENVIRONMENT "${TEST_ENVIRONMENT}")
endforeach()

# Writes samples of the transparency log for an independent verifier, tests/process/record/verify.go.
add_executable(record-samples "${TEST_DIR}/process/record/samples.c")
target_link_libraries(record-samples PRIVATE conclave_tlog conclave_auth)

# Rewrites stored logs, for test_forgery.mjs. Not installed.
add_executable(forge "${TEST_DIR}/process/forgery/forge.c")
target_link_libraries(forge PRIVATE conclave_log conclave_codec)

# Votes through the installed form of libconclave, for test_hidden_clients.mjs. Not installed.
add_executable(library-voter "${TEST_DIR}/process/support/library_voter.c")
target_link_libraries(library-voter PRIVATE conclave::conclave)

# Kills the program that loads it, for test_cut_off.mjs. Not installed.
add_library(test-cut-off MODULE "${TEST_DIR}/process/support/cut_off.c")
set_target_properties(test-cut-off PROPERTIES PREFIX "")
target_link_libraries(test-cut-off PRIVATE ${CMAKE_DL_LIBS})

# A lib25519 that accepts every signature, for test_lib25519.mjs. Not installed.
add_library(test-lenient-lib25519 MODULE "${TEST_DIR}/process/support/lenient_lib25519.c")
set_target_properties(test-lenient-lib25519 PROPERTIES OUTPUT_NAME 25519 SUFFIX .so.1 LIBRARY_OUTPUT_DIRECTORY lenient)

# The command line with the seeded bug wrong_auditor in its auditor, which forgets added keys and counts each answer twice. For test_disputed.mjs.
add_executable(conclave-wrong-auditor ${CLI_MAIN} "${PROJECT_SOURCE_DIR}/src/proof/audit/people.c" "${PROJECT_SOURCE_DIR}/src/proof/audit/count.c")
target_compile_definitions(conclave-wrong-auditor PRIVATE CONCLAVE_MUTANT=wrong_auditor)
target_include_directories(conclave-wrong-auditor PRIVATE "${PROJECT_SOURCE_DIR}/src")
set_target_properties(conclave-wrong-auditor PROPERTIES EXPORT_COMPILE_COMMANDS OFF)
target_link_libraries(conclave-wrong-auditor PRIVATE conclave_cli)

# The command line with the fallbacks for systems other than Linux. For test_posix.mjs.
add_executable(conclave-posix ${CLI_MAIN} "${PROJECT_SOURCE_DIR}/src/common/base/portable.c")
target_compile_definitions(conclave-posix PRIVATE CONCLAVE_POSIX)
target_link_libraries(conclave-posix PRIVATE conclave_cli)

# A server for the official conformance suite of the Model Context Protocol, which also tests `conclave mcp`. Not installed.
add_executable(mcp-conformance-server "${TEST_DIR}/mcp/conformance_server.c")
target_link_libraries(mcp-conformance-server PRIVATE conclave_mcp)

include(ScriptTests)
include(Shards)
include(Chaos)
include(Generator)
include(Tiers)
precompile_headers(conclave_test_support conclave_sim conclave_generator clauses attacks HEADERS jansson.h)

if(CONCLAVE_FUZZ)
    # Do not trace comparisons of integers, because this takes up to half of the time. In these layers, they hardly help libFuzzer to find new inputs.
    # It still sees comparisons of strings, because it intercepts memcmp and strcmp.
    foreach(LAYER codec kv governance audit consensus rpc daemon cli)
        target_compile_options(conclave_${LAYER} PRIVATE -fno-sanitize-coverage=trace-cmp)
    endforeach()

    file(GLOB FUZZ_SUPPORT CONFIGURE_DEPENDS "${TEST_DIR}/fuzz/*.c")
    list(FILTER FUZZ_SUPPORT EXCLUDE REGEX "/fuzz_[^/]*\\.c$")
    add_library(conclave_fuzz STATIC ${FUZZ_SUPPORT})
    target_compile_options(conclave_fuzz PRIVATE -fno-sanitize=all) # the helpers are not under test
    target_link_libraries(conclave_fuzz PUBLIC conclave_test_support conclave_cli)
    target_link_options(conclave_fuzz PUBLIC -fsanitize=fuzzer ${TEST_LINKER})

    file(GLOB FUZZ_SOURCES CONFIGURE_DEPENDS "${TEST_DIR}/fuzz/fuzz_*.c")
    foreach(SOURCE IN LISTS FUZZ_SOURCES)
        cmake_path(GET SOURCE STEM NAME)
        add_executable(${NAME} ${SOURCE})
        if(NAME MATCHES "^fuzz_web")
            target_link_libraries(${NAME} PRIVATE conclave_web)
        endif()
        target_link_libraries(${NAME} PRIVATE conclave_fuzz)
        list(APPEND FUZZ_NAMES ${NAME})
    endforeach()
    add_custom_target(fuzz DEPENDS ${FUZZ_NAMES})
endif()

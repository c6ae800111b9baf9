# The cmocka tests: every test_*.c in tests/unit, tests/regress and tests/sim. Each file has a `main`, and is one test of ctest. The files are linked
# into a few programs (tests/unit/runner): `unit-node test_scrub` runs one file, and `unit-node` lists its files.
#
# A file belongs to the program of its folder: tests/unit/node gives unit-node. The exceptions need other objects, and are listed here as
# PROGRAM:PATTERN of the file's name. The first match counts.
set(UNIT_EXCEPTIONS
    "sim:^test_sim"              # the simulator replaces the network and Ed25519
    "faults:^test_halt"          # seeded faults
    "conclave:^test_cli_"        # also in tests/regress
    "conclave-web:^test_web_"    # also in tests/regress
    # These files replace functions of libc or libsodium for their whole program. Two of them replace the same function, so there are two programs.
    "replaced:^test_(curve_faulty_library|log_journal_unreadable|machine_signatures|node_key|tree_page_size)$"
    "resources:^test_(kv_log_resources|state_unreadable)$")

# What a program is linked with, before conclave_test_support.
set(UNIT_LIBRARIES_sim conclave_sim)
set(UNIT_LIBRARIES_faults conclave_seeded_faults)
set(UNIT_LIBRARIES_conclave conclave_cli)
set(UNIT_LIBRARIES_conclave-web conclave_web)

add_library(conclave_test_runner OBJECT "${TEST_DIR}/unit/runner/runner.c")
target_include_directories(conclave_test_runner PRIVATE "${TEST_DIR}")

# Sets RESULT to the name of the program that SOURCE belongs to, without `unit-`.
function(find_unit_program SOURCE RESULT)
    cmake_path(GET SOURCE STEM NAME)
    foreach(EXCEPTION IN LISTS UNIT_EXCEPTIONS)
        string(REPLACE ":" ";" EXCEPTION "${EXCEPTION}")
        list(GET EXCEPTION 0 PROGRAM)
        list(GET EXCEPTION 1 PATTERN)
        if(NAME MATCHES "${PATTERN}")
            set(${RESULT} ${PROGRAM} PARENT_SCOPE)
            return()
        endif()
    endforeach()
    cmake_path(RELATIVE_PATH SOURCE BASE_DIRECTORY "${TEST_DIR}")
    string(REGEX MATCH "^(unit/)?([^/]+)/" FOLDER "${SOURCE}")
    set(${RESULT} ${CMAKE_MATCH_2} PARENT_SCOPE)
endfunction()

# add_unit_executable(TARGET PROGRAM [EXCLUDE_FROM_ALL] [SOURCE...]): adds an executable that is linked like unit-PROGRAM.
function(add_unit_executable TARGET PROGRAM)
    add_executable(${TARGET} ${ARGN})
    target_link_libraries(${TARGET} PRIVATE conclave_test_runner ${UNIT_LIBRARIES_${PROGRAM}} conclave_test_support)
    target_compile_options(${TARGET} PRIVATE ${QUICK_TO_COMPILE})
    target_link_options(${TARGET} PRIVATE ${TEST_LINKER})
endfunction()

file(GLOB_RECURSE TEST_SOURCES CONFIGURE_DEPENDS "${TEST_DIR}/unit/test_*.c" "${TEST_DIR}/regress/test_*.c" "${TEST_DIR}/sim/test_*.c")
if(CONCLAVE_SANITIZE) # this test replaces malloc, and so do the sanitizers
    list(FILTER TEST_SOURCES EXCLUDE REGEX "/test_kv_log_resources\\.c$")
endif()

add_custom_target(unit-tests) # builds all tests with the label `unit`
foreach(SOURCE IN LISTS TEST_SOURCES)
    cmake_path(GET SOURCE STEM NAME)
    find_unit_program("${SOURCE}" PROGRAM)
    if(NOT TARGET unit-${PROGRAM})
        add_unit_executable(unit-${PROGRAM} ${PROGRAM})
        add_dependencies(unit-tests unit-${PROGRAM})
    endif()
    target_sources(unit-${PROGRAM} PRIVATE "${SOURCE}")
    set_source_files_properties("${SOURCE}" PROPERTIES COMPILE_DEFINITIONS "TEST_FILE=\"${NAME}\""
        COMPILE_OPTIONS "-include;${TEST_DIR}/unit/runner/entry.h")
    add_test(NAME ${NAME} COMMAND unit-${PROGRAM} ${NAME})
    set_tests_properties(${NAME} PROPERTIES TIMEOUT 900 LABELS unit PROCESSORS 2 SKIP_RETURN_CODE 77 ENVIRONMENT "${TEST_ENVIRONMENT}")

    # For work on one file, the preset `debug` also has a target of the file's name, which compiles no other test.
    if(CMAKE_BUILD_TYPE STREQUAL "Debug" AND NOT CONCLAVE_SANITIZE)
        add_unit_executable(${NAME} ${PROGRAM} EXCLUDE_FROM_ALL "${SOURCE}")
        set_target_properties(${NAME} PROPERTIES EXPORT_COMPILE_COMMANDS OFF)
    endif()
endforeach()

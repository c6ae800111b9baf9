# The tests that are scripts: test_*.sh and test_*.mjs in tests/process, tests/web, tests/mcp, tests/agents, tests/clients, tests/hosts,
# tests/journeys, tests/containers, tests/releases and tests/chaos. The test of FOLDER/test_NAME.* is FOLDER/test_NAME. A script that exits with 77
# counts as skipped.

# add_script_test(NAME LABEL COMMAND...)
function(add_script_test NAME LABEL)
    add_test(NAME ${NAME} COMMAND ${ARGN})
    set_tests_properties(${NAME} PROPERTIES
        TIMEOUT 1800 LABELS ${LABEL} COST 10 SKIP_RETURN_CODE 77 ENVIRONMENT "${TEST_ENVIRONMENT}" WORKING_DIRECTORY "${PROJECT_BINARY_DIR}")
endfunction()

# add_script_tests(FOLDER LABEL RUNNER [EXCEPTION...]): adds the scripts of a folder. tests/RUNNER/run installs the npm packages of a test_*.mjs and
# starts it.
function(add_script_tests FOLDER LABEL RUNNER)
    file(GLOB SCRIPTS CONFIGURE_DEPENDS "${TEST_DIR}/${FOLDER}/test_*.sh" "${TEST_DIR}/${FOLDER}/test_*.mjs")
    foreach(SCRIPT IN LISTS SCRIPTS)
        cmake_path(GET SCRIPT STEM NAME)
        if(NAME IN_LIST ARGN)
            continue()
        elseif(SCRIPT MATCHES "\\.sh$")
            add_script_test(${FOLDER}/${NAME} ${LABEL} bash "${SCRIPT}")
        else()
            cmake_path(RELATIVE_PATH SCRIPT BASE_DIRECTORY "${TEST_DIR}/${RUNNER}")
            add_script_test(${FOLDER}/${NAME} ${LABEL} "${TEST_DIR}/${RUNNER}/run" "${SCRIPT}")
        endif()
    endforeach()
endfunction()

add_script_tests(process process process test_release_client test_upgrade)
add_script_tests(web process web test_leaks_release)
add_script_tests(mcp process mcp)
add_script_tests(agents process agents)
add_script_tests(clients process clients)
add_script_tests(hosts process hosts test_ansible test_apt_hold test_apt_upgrade test_old_cluster)
add_script_tests(journeys process journeys test_upgrade)
add_script_tests(releases process releases test_new_histories)
add_script_tests(containers process containers test_release_volumes)
add_script_tests(chaos chaos process)
add_script_test(recorded process "${TEST_DIR}/recorded/run")
add_script_test(recorded_gateway process "${TEST_DIR}/recorded/run" --gateway voting proof notify)

# Replays the stored logs of a release's scenarios, for releases/test_stored_scenarios. Not installed.
add_executable(scenario-replay "${TEST_DIR}/releases/support/scenario_replay.c")
target_link_libraries(scenario-replay PRIVATE conclave_governance)
# Only a release links the recorder. It is compiled here so that it still fits the next one.
add_library(scenario-record OBJECT "${TEST_DIR}/releases/support/scenario_record.c" "${TEST_DIR}/releases/support/scenario_gaps.c")
target_link_libraries(scenario-record PRIVATE conclave_test_support)
add_dependencies(unit-tests scenario-replay scenario-record)

# Stored nodes keep their ports, and these tests open archives that have the same ones.
set_tests_properties(releases/test_stored_previews releases/test_stored_refusal PROPERTIES RESOURCE_LOCK stored-ports)

# These take 15 to 30 minutes in the long tier. The simulator's campaign computes on several processors.
set_tests_properties(process/test_sim_seeds process/test_trustee_chaos journeys/test_lose_a_host PROPERTIES TIMEOUT 3600)
set_tests_properties(process/test_sim_seeds PROPERTIES PROCESSORS 4)

# The tests that need the programs of the last release (tests/process/support/release).
foreach(NAME process/test_release_client process/test_upgrade releases/test_new_histories hosts/test_ansible hosts/test_apt_hold
        hosts/test_apt_upgrade hosts/test_old_cluster journeys/test_upgrade containers/test_release_volumes web/test_leaks_release)
    cmake_path(GET NAME PARENT_PATH FOLDER)
    cmake_path(GET NAME FILENAME SCRIPT)
    add_script_test(${NAME} process "${TEST_DIR}/${FOLDER}/run" --release ${SCRIPT}.mjs)
endforeach()
add_script_test(journeys/test_restore_release process "${TEST_DIR}/journeys/run" --release test_lose_all_hosts.mjs)

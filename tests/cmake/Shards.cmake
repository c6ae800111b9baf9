# Campaigns that would take half an hour as one test. ScriptTests.cmake adds each script with its defaults, and this file adds the remaining shards.

# process/test_sim_seeds has three nodes, and the first half of the seeds.
add_script_test(process/test_sim_seeds_3_2 process bash "${TEST_DIR}/process/test_sim_seeds.sh" 3 2)
add_script_test(process/test_sim_seeds_5_1 process bash "${TEST_DIR}/process/test_sim_seeds.sh" 5 1)
add_script_test(process/test_sim_seeds_5_2 process bash "${TEST_DIR}/process/test_sim_seeds.sh" 5 2)
set_tests_properties(process/test_sim_seeds_3_2 process/test_sim_seeds_5_1 process/test_sim_seeds_5_2 PROPERTIES PROCESSORS 4)

add_script_test(process/test_trustee_chaos_5 process env CONCLAVE_CHAOS_NODES=5 "${TEST_DIR}/process/run" test_trustee_chaos.mjs)

foreach(HOST 1 2 3)
    add_script_test(journeys/test_lose_a_host_${HOST} process env CONCLAVE_LOST_HOST=${HOST} "${TEST_DIR}/journeys/run" test_lose_a_host.mjs)
endforeach()

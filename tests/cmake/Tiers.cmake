# Says which tests each tier of tests/run has, and in which order they start. Each list has regular expressions for whole names. A test that is in
# neither CORE_TESTS nor LONG_TESTS belongs to `tests/run --all`, except that unit tests are always core tests. tests/parts divides the
# long tier into parts.

# What `tests/run` has besides the unit tests. They must work without root, git's history, and any package beyond `tools/setup --core`.
set(CORE_TESTS
    "process/test_(backup_parts|disk_copies|hidden_lying_node|import|kill_leader|libraries|lint|local|lying_node|manual|new_disk|parts|readme|receipts|recover)"
    "process/test_(restarts|second_client|sim_objects|stored|summaries|summary|trustees|verify_constitution|vote_options|web_events)"
    "releases/test_stored_.*" chaos/test_loopback)
add_custom_target(core-tests DEPENDS unit-tests chaos conclave-web conclave-sim conclaved-without-signatures conclave-wrong-auditor test-cut-off)

# Tests for which .ci/run has no time, mostly long stories in browsers and on hosts.
set(LONG_TESTS
    "web/test_(association|chair|changes|club|constitution|hidden_votes|ids|languages|lost_access|mail_pages|meetings|names|nodes|options)"
    "web/test_(moving|overview|page_bytes|pages|people|plain_words|proxies|rules|rules_kept|sitting|veto|webkit|withheld)"
    "web/test_mailers.*" web/test_leaks_release
    "hosts/test_(acme|alerts|ansible|apt_hold|archive.*|arm64.*|assemblies|host_advice|last_copy|mail_programs|move_server|offsite)"
    "hosts/test_(old_cluster|queues|systems_.*|terraform|upgrade_settings)"
    "journeys/test_(lose_a_host_.|move_hosts|quarter|restore_release|upgrade)"
    "containers/test_.*" agents/test_real_clients chaos/test_ends clients/test_lost_host
    "process/test_(acme_orders|auto_replace|hive|sim_seeds.*|trustee_chaos_5)"
    releases/test_new_histories
    "(process|web)/test_trouble" hosts/test_backup_trouble bench/hidden generator-all-kinds life-table)
# The slowest unit tests, which only the long tier repeats under sanitizers.
if(CONCLAVE_SANITIZE)
    list(APPEND LONG_TESTS "test_audit_(elections|hidden|receipt|workflow|.*random)" "test_(replica_soak|report_memory|secret_count)"
        "test_sim(_constitutions|_hidden|_joining)?"
        "test_machine_(areas_random|attached|extremes|review_conditions|roles|secret|shares|slate_hidden|spare_keys)")
endif()

# What the long tier repeats under ThreadSanitizer. Add a test when you add a kind of thread.
set(THREAD_TESTS
    "test_(daemon|kv_buffered|log_journal.*|logger|metric|net_peers_named|scrub|sha256|web_watchdog)"
    "process/test_(backup|catch_up|import|restarts|shared_certificates|trustees|web_events)" "web/test_(mail_relay|mailers)")
add_custom_target(thread-tests DEPENDS unit-common unit-conclave-web unit-node unit-replaced conclave conclaved conclave-web chaos-clock)

# tests/run gives ctest three slots for each processor. A unit test takes two slots, because it computes all the time. A process test takes one,
# because it often waits for its cluster. The slow browser tests take two, or they would all start together and starve each other.
set(SLOW_BROWSER_TESTS "web/test_(association|chair|club|hidden_votes|pages|people|people_lists|pictures_.*|plain_words|proxies|vote)")
# The tests that take longest start first.
set(SLOW_TESTS ${SLOW_BROWSER_TESTS} containers/test_helm "hosts/test_(ansible|three_commands)" "journeys/test_.*"
    "process/test_(operations|tls|upgrade.*)"
    recorded generator "web/test_(api|leaks)" "test_(rpc_flood|machine_commands|machine_shares|replica_soak)" "test_sim(_constitutions|_hidden|_joining)?")
# Unit tests that mostly wait for timeouts. They take one slot, and start early.
set(WAITING_TESTS "test_(cli_vote_terminal|client|client_commands|net_connection|net_peers_named|net_tls)")
# These run alone, because other tests would change how long their voters wait. The hive sets its deadlines by the load at its start.
set(LONE_TESTS "process/test_(flood|hive)" "(chaos/test_(chaos|ends|machines)|hosts/test_arm64.*)")

# Replaces the expressions in each list by the tests that they match.
get_property(ALL_TESTS DIRECTORY PROPERTY TESTS)
foreach(LIST IN ITEMS CORE_TESTS LONG_TESTS THREAD_TESTS SLOW_BROWSER_TESTS SLOW_TESTS WAITING_TESTS LONE_TESTS)
    set(FOUND "")
    foreach(PATTERN IN LISTS ${LIST})
        set(MATCHING ${ALL_TESTS})
        list(FILTER MATCHING INCLUDE REGEX "^${PATTERN}$")
        if(NOT MATCHING)
            message(FATAL_ERROR "tests/cmake/Tiers.cmake: no test matches ${PATTERN}")
        endif()
        list(APPEND FOUND ${MATCHING})
    endforeach()
    set(${LIST} ${FOUND})
endforeach()

set_property(TEST ${CORE_TESTS} APPEND PROPERTY LABELS core)
set_property(TEST ${LONG_TESTS} APPEND PROPERTY LABELS long)
set_property(TEST ${THREAD_TESTS} APPEND PROPERTY LABELS threads)
set_property(TEST ${LONE_TESTS} APPEND PROPERTY LABELS alone)
set_property(TEST chaos/test_chaos chaos/test_effects APPEND PROPERTY LABELS sanitized) # the long tier repeats them in build/asan
set_property(TEST process/test_flood APPEND PROPERTY LABELS quiet) # it bounds the latency, so nothing may be installed meanwhile
set_tests_properties(${LONG_TESTS} PROPERTIES TIMEOUT 3600)
set_tests_properties(test_machine_conditions_random PROPERTIES TIMEOUT 3600) # the long tier gives it 400 seeds, also under sanitizers
set_tests_properties(${SLOW_BROWSER_TESTS} PROPERTIES PROCESSORS 2)
set_tests_properties(${SLOW_TESTS} PROPERTIES COST 1000)
set_tests_properties(${WAITING_TESTS} PROPERTIES COST 100 PROCESSORS 1)
set_tests_properties(${LONE_TESTS} PROPERTIES RUN_SERIAL ON)

# conclave-bench: the load generator (bench/run starts a cluster for it). Built with everything else, not installed.
file(GLOB BENCH_SOURCES CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/bench/load/*.c")
if(BENCH_SOURCES)
    find_package(Threads REQUIRED)
    add_executable(conclave-bench ${BENCH_SOURCES})
    target_link_libraries(conclave-bench PRIVATE conclave_library conclave_net conclave_codec conclave_auth conclave_tls
        conclave_json conclave_hidden conclave_base PkgConfig::JANSSON PkgConfig::EVENT PkgConfig::EVENT_OPENSSL PkgConfig::SSL Threads::Threads)
    if(BUILD_TESTING)
        add_test(NAME bench/smoke
            COMMAND bash "${PROJECT_SOURCE_DIR}/bench/run" --smoke)
        add_test(NAME bench/hidden
            COMMAND bash "${PROJECT_SOURCE_DIR}/bench/run" hidden --divide 1000 --runs 1 --opens 1 --seconds 1 --rate 10)
        set_tests_properties(bench/hidden PROPERTIES TIMEOUT 900 LABELS bench COST 10 ENVIRONMENT "CONCLAVE_BIN_DIR=${PROJECT_BINARY_DIR}")
        set_tests_properties(bench/smoke PROPERTIES TIMEOUT 900 LABELS "bench;alone" RUN_SERIAL ON
            ENVIRONMENT "CONCLAVE_BIN_DIR=${PROJECT_BINARY_DIR}")
    endif()
endif()

# conclave-budget, -hive and -web: the loads whose instructions `bench/run budget` counts with callgrind and holds against their budgets.
if(BUILD_TESTING)
    set(BUDGET_DIR "${PROJECT_SOURCE_DIR}/tests/budget")
    add_executable(conclave-budget "${BUDGET_DIR}/operations.c" "${BUDGET_DIR}/nodes.c" "${BUDGET_DIR}/count.c")
    target_link_libraries(conclave-budget PRIVATE conclave_test_support)
    file(GLOB HIVE_SOURCES CONFIGURE_DEPENDS "${BUDGET_DIR}/hive/*.c")
    set(HIVE_WRAPPED client_identity conclave_close conclave_cluster_id conclave_follow conclave_follow_next conclave_follow_place conclave_query conclave_time
        event_base_loop kept_file_write pthread_create pthread_join server_open session_connect smtp_open smtp_send) # see hive/mail.c
    list(TRANSFORM HIVE_WRAPPED PREPEND "LINKER:--wrap=")
    add_executable(conclave-budget-hive ${HIVE_SOURCES} "${BUDGET_DIR}/nodes.c" "${BUDGET_DIR}/count.c")
    target_link_libraries(conclave-budget-hive PRIVATE conclave_cli conclave_test_support)
    target_link_options(conclave-budget-hive PRIVATE ${HIVE_WRAPPED})
    if(TARGET conclave_web)
        add_executable(conclave-budget-web "${BUDGET_DIR}/pages.c" "${BUDGET_DIR}/gateway.c" "${BUDGET_DIR}/count.c")
        target_link_libraries(conclave-budget-web PRIVATE conclave_web conclave_test_support)
        target_link_options(conclave-budget-web PRIVATE "LINKER:--wrap=conclave_query")
    endif()
    # conclave-receipt-cost: a receipt from a record of millions of leaves. conclaved-without-record: a node whose state has no tree, so
    # that `bench/run record` can tell what the record costs. It can be of no use to anybody else, and is built only when it is asked for.
    add_executable(conclave-receipt-cost "${PROJECT_SOURCE_DIR}/tests/budget/receipt_cost.c")
    target_link_libraries(conclave-receipt-cost PRIVATE conclave_test_support)
    # conclave-todo-cost: the to-do list of a member in a large cluster.
    add_executable(conclave-todo-cost "${PROJECT_SOURCE_DIR}/tests/budget/todo_cost.c")
    target_link_libraries(conclave-todo-cost PRIVATE conclave_test_support)
    # conclave-method-cost: ballots and closings by method.
    add_executable(conclave-method-cost "${PROJECT_SOURCE_DIR}/tests/budget/method_cost.c")
    target_link_libraries(conclave-method-cost PRIVATE conclave_test_support)
    # conclave-verify-cost: the speed of libsodium, and large exports, for `bench/run verify`.
    add_executable(conclave-verify-cost "${PROJECT_SOURCE_DIR}/tests/budget/verify_cost.c")
    target_link_libraries(conclave-verify-cost PRIVATE conclave_test_support)
    add_executable(conclaved-without-record EXCLUDE_FROM_ALL "${PROJECT_SOURCE_DIR}/src/node/daemon/main.c"
        "${PROJECT_SOURCE_DIR}/src/node/consensus/apply.c") # linked before the library that has it too
    target_compile_definitions(conclaved-without-record PRIVATE CONCLAVE_WITHOUT_RECORD)
    target_include_directories(conclaved-without-record PRIVATE "${PROJECT_SOURCE_DIR}/src")
    target_link_libraries(conclaved-without-record PRIVATE conclave_daemon)
    # conclaved-without-signatures: a node that takes every command's signature, and every secret ballot's proofs, for valid. It is the liar of
    # test_lying_node.mjs and test_belenios.mjs. Never installed.
    add_executable(conclaved-without-signatures "${PROJECT_SOURCE_DIR}/src/node/daemon/main.c"
        "${PROJECT_SOURCE_DIR}/src/node/daemon/verifier.c" "${PROJECT_SOURCE_DIR}/src/node/rpc/proof_check.c")
    target_compile_definitions(conclaved-without-signatures PRIVATE CONCLAVE_WITHOUT_SIGNATURES CONCLAVE_MUTANT=skips_ballot_proofs)
    target_include_directories(conclaved-without-signatures PRIVATE "${PROJECT_SOURCE_DIR}/src")
    target_link_libraries(conclaved-without-signatures PRIVATE conclave_daemon)
    add_test(NAME bench/budget COMMAND bash "${PROJECT_SOURCE_DIR}/bench/run" budget)
    set_tests_properties(bench/budget PROPERTIES TIMEOUT 900 LABELS bench PROCESSORS 2 COST 10 SKIP_RETURN_CODE 77
        ENVIRONMENT "CONCLAVE_BIN_DIR=${PROJECT_BINARY_DIR}")
endif()

# conclave-bench-live opens many streams of events at the web gateway. `bench/run live` uses it.
if(TARGET conclave_web)
    add_executable(conclave-bench-live "${PROJECT_SOURCE_DIR}/bench/load/live/readers.c")
    target_link_libraries(conclave-bench-live PRIVATE conclave_base PkgConfig::SSL)
endif()

# conclave-floor: the skeleton that `bench/run compare` measures. gcc comes with OpenMP, and clang needs libomp-dev for it.
find_package(OpenMP QUIET COMPONENTS C)
if(OpenMP_C_FOUND)
    file(GLOB FLOOR_SOURCES CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/bench/baselines/floor/*.c")
    add_executable(conclave-floor ${FLOOR_SOURCES})
    target_link_libraries(conclave-floor PRIVATE OpenMP::OpenMP_C PkgConfig::LMDB PkgConfig::SODIUM Threads::Threads)
endif()

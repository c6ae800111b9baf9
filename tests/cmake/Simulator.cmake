# The simulator (tests/sim) and its program conclave-sim, which links the objects that conclaved links. Never installed.
file(GLOB SIM_SOURCES CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/tests/sim/*.c")
list(FILTER SIM_SOURCES EXCLUDE REGEX "/test_[^/]*\\.c$")
add_library(conclave_sim STATIC ${SIM_SOURCES} "${PROJECT_SOURCE_DIR}/tests/support/actors.c"
    "${PROJECT_SOURCE_DIR}/tests/support/log_memory.c" "${PROJECT_SOURCE_DIR}/tests/support/replica_change.c"
    "${PROJECT_SOURCE_DIR}/tests/support/hidden_play.c" "${PROJECT_SOURCE_DIR}/tests/unit/support/machine_json.c")
target_include_directories(conclave_sim PUBLIC "${PROJECT_SOURCE_DIR}/tests")
target_link_libraries(conclave_sim PUBLIC
    conclave_trustee conclave_audit conclave_rpc conclave_net conclave_consensus conclave_log conclave_kv conclave_governance
    conclave_tally conclave_auth conclave_codec conclave_base PkgConfig::MSGPACK PkgConfig::XXHASH PkgConfig::SODIUM PkgConfig::UV
    PkgConfig::CMOCKA PkgConfig::JANSSON)

# Redirects calls of libsodium: tests/sim/sim_sign.c takes the place of Ed25519's signatures, and sim_curve.c caches its group arithmetic.
function(wrap_sodium TARGET)
    foreach(FUNCTION IN ITEMS sign_detached sign_verify_detached scalarmult_ed25519_noclamp scalarmult_ed25519_base_noclamp
            core_ed25519_add core_ed25519_sub core_ed25519_is_valid_point)
        target_link_options(${TARGET} INTERFACE "-Wl,--wrap=crypto_${FUNCTION}" "-Wl,--undefined=__wrap_crypto_${FUNCTION}")
    endforeach()
endfunction()
wrap_sodium(conclave_sim)

add_executable(conclave-sim "${PROJECT_SOURCE_DIR}/tools/dev/conclave-sim/main.c")
target_link_libraries(conclave-sim PRIVATE conclave_sim)

# What each program is linked from: tests/process/test_sim_objects.sh compares them.
foreach(PROGRAM IN ITEMS conclave-sim conclaved conclave)
    target_link_options(${PROGRAM} PRIVATE "-Wl,-Map=${PROJECT_BINARY_DIR}/${PROGRAM}.map")
endforeach()

# The generator of histories (tests/generator) and its program conclave-generate. Never installed. It signs like the simulator, without Ed25519.
file(GLOB GENERATOR_SOURCES CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/tests/generator/*.c")
add_library(conclave_generator OBJECT ${GENERATOR_SOURCES} "${PROJECT_SOURCE_DIR}/tests/sim/sim_sign.c"
    "${PROJECT_SOURCE_DIR}/tests/sim/sim_curve.c")
target_link_libraries(conclave_generator PUBLIC conclave_test_support conclave_cli PkgConfig::XXHASH)
target_link_options(conclave_generator INTERFACE ${TEST_LINKER})
wrap_sodium(conclave_generator)
add_executable(conclave-generate)
target_link_libraries(conclave-generate PRIVATE conclave_generator)

# Only the long tier has enough seeds to accept every kind of command. docs/internals/HACKING.md has the whole campaign.
add_test(NAME generator COMMAND conclave-generate --seeds 9)
add_test(NAME generator-all-kinds COMMAND conclave-generate --seeds 60 --all-kinds)
set_tests_properties(generator generator-all-kinds PROPERTIES TIMEOUT 900 LABELS process PROCESSORS 2 ENVIRONMENT "${TEST_ENVIRONMENT}")

# conclave-life (tests/life) plays years of ordinary life under the templates. It signs like the generator. Never installed.
file(GLOB LIFE_SOURCES CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/tests/life/*.c")
add_library(conclave_life OBJECT ${LIFE_SOURCES} "${PROJECT_SOURCE_DIR}/tests/sim/sim_sign.c" "${PROJECT_SOURCE_DIR}/tests/sim/sim_curve.c")
target_link_libraries(conclave_life PUBLIC conclave_test_support conclave_cli PkgConfig::XXHASH)
target_link_options(conclave_life INTERFACE ${TEST_LINKER})
wrap_sodium(conclave_life)
add_executable(conclave-life)
target_link_libraries(conclave-life PRIVATE conclave_life)

add_test(NAME life COMMAND conclave-life --years 15 --audit 1)
add_test(NAME life-table COMMAND conclave-life)
add_test(NAME life-known-faults COMMAND "${PROJECT_SOURCE_DIR}/tests/life/known_faults.sh")
set_tests_properties(life life-table life-known-faults PROPERTIES TIMEOUT 900 LABELS process PROCESSORS 2 ENVIRONMENT "${TEST_ENVIRONMENT}")

# The chaos test's machines: a disk that can fail (FUSE), a network, a clock for one process, and the second checker. Built with the
# tests, never installed. tests/chaos/run puts them together;
set(CHAOS_DIR "${PROJECT_SOURCE_DIR}/tests/chaos")

foreach(PROGRAM IN ITEMS disk lan judge)
    file(GLOB CHAOS_SOURCES CONFIGURE_DEPENDS "${CHAOS_DIR}/${PROGRAM}/*.c")
    add_executable(chaos-${PROGRAM} ${CHAOS_SOURCES})
endforeach()
target_link_libraries(chaos-disk PRIVATE PkgConfig::FUSE)
target_link_libraries(chaos-judge PRIVATE PkgConfig::JANSSON)

add_library(chaos-clock MODULE "${CHAOS_DIR}/clock/clock.c")
set_target_properties(chaos-clock PROPERTIES PREFIX "")
target_link_libraries(chaos-clock PRIVATE ${CMAKE_DL_LIBS})

add_custom_target(chaos DEPENDS conclave conclaved chaos-disk chaos-lan chaos-judge chaos-clock)

# Makes the large targets compile faster. The code of the nodes stays the same, and packages (RelWithDebInfo) use none of this.

# precompile_headers(TARGET... HEADERS NAME...): parses these headers of libraries once for each target, instead of once for each file. The
# other build types still notice a missing #include.
function(precompile_headers)
    cmake_parse_arguments(PARSE_ARGV 0 ARG "" "" HEADERS)
    list(APPEND ARG_HEADERS inttypes.h stdio.h stdlib.h string.h msgpack.h)
    list(TRANSFORM ARG_HEADERS REPLACE ".+" "<\\0>")
    if(CMAKE_BUILD_TYPE STREQUAL "Release" AND CMAKE_C_COMPILER_ID STREQUAL "GNU")
        foreach(TARGET IN LISTS ARG_UNPARSED_ARGUMENTS)
            target_precompile_headers(${TARGET} PRIVATE ${ARG_HEADERS})
        endforeach()
    endif()
endfunction()

precompile_headers(conclave_governance conclave_audit conclave_consensus conclave_daemon conclave_rpc)
precompile_headers(conclave_cli conclave_report conclave_words conclave_web HEADERS jansson.h)

# The command line spends its time in the libraries below it, or waits for the cluster.
target_compile_options(conclave_cli PRIVATE "$<$<CONFIG:Release>:-O1>")

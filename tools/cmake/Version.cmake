# Sets CONCLAVE_VERSION and CONCLAVE_COMMIT from tools/version, and makes the build configure itself again after a commit or a checkout.
execute_process(COMMAND sh "${CMAKE_CURRENT_SOURCE_DIR}/tools/version"
    OUTPUT_VARIABLE VERSION_LINE OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
separate_arguments(VERSION_LINE)
list(POP_FRONT VERSION_LINE CONCLAVE_VERSION CONCLAVE_COMMIT)

set(VERSION_INPUTS "${CMAKE_CURRENT_SOURCE_DIR}/tools/version")
if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/.git")
    # git appends to logs/HEAD whenever HEAD moves. In a clone without that log, the other two change.
    execute_process(COMMAND git rev-parse --path-format=absolute --git-path logs/HEAD --git-path HEAD --git-path refs/heads
        WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}" OUTPUT_VARIABLE GIT_PATHS OUTPUT_STRIP_TRAILING_WHITESPACE)
    string(REPLACE "\n" ";" GIT_PATHS "${GIT_PATHS}")
    list(APPEND VERSION_INPUTS ${GIT_PATHS})
endif()
foreach(INPUT IN LISTS VERSION_INPUTS)
    if(EXISTS "${INPUT}")
        set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${INPUT}")
    endif()
endforeach()

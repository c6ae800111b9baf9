# Generates and installs conclave(1) and the shell completions. Both come with the target conclave, so that `cmake --install` works after
# `cmake --build BUILD --target conclave`.
if(CMAKE_CROSSCOMPILING AND NOT CMAKE_CROSSCOMPILING_EMULATOR)
    message(STATUS "Leaving out conclave(1) and the shell completions: a cross build needs CMAKE_CROSSCOMPILING_EMULATOR to generate them")
    return()
endif()

# Runs a program of this build. A wrong value in one of these variables would stop any command of conclave, and LeakSanitizer fails in
# sandboxes that forbid ptrace.
set(RUN "${CMAKE_COMMAND}" -E env --unset=CONCLAVE_CATALOGUE --unset=CONCLAVE_CERT --unset=CONCLAVE_CERT_KEY --unset=CONCLAVE_CHAIR_KEY
    --unset=CONCLAVE_ENDPOINTS --unset=CONCLAVE_LIB25519 ASAN_OPTIONS=detect_leaks=0 ${CMAKE_CROSSCOMPILING_EMULATOR})

set(TEMPLATE "${PROJECT_SOURCE_DIR}/docs/man/conclave.1.in")
add_executable(conclave-manual "${PROJECT_SOURCE_DIR}/tools/dev/conclave-manual/main.c")
target_link_libraries(conclave-manual PRIVATE conclave_cli)
add_custom_command(OUTPUT conclave.1
    COMMAND ${RUN} "$<TARGET_FILE:conclave-manual>" < "${TEMPLATE}" > conclave.1
    DEPENDS conclave-manual "${TEMPLATE}"
    VERBATIM)
add_custom_target(manual DEPENDS conclave.1)
add_dependencies(conclave manual)
install(FILES "${PROJECT_BINARY_DIR}/conclave.1" DESTINATION "${CMAKE_INSTALL_MANDIR}/man1" COMPONENT runtime)

function(add_completion SHELL DIRECTORY NAME)
    add_custom_command(TARGET conclave POST_BUILD
        COMMAND ${RUN} "$<TARGET_FILE:conclave>" completion ${SHELL} > conclave.${SHELL}
        BYPRODUCTS conclave.${SHELL}
        VERBATIM)
    install(FILES "${PROJECT_BINARY_DIR}/conclave.${SHELL}" DESTINATION "${CMAKE_INSTALL_DATADIR}/${DIRECTORY}" RENAME ${NAME}
        COMPONENT runtime)
endfunction()
add_completion(bash bash-completion/completions conclave)
add_completion(zsh zsh/site-functions _conclave)
add_completion(fish fish/vendor_completions.d conclave.fish)

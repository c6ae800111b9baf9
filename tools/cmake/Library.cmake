# libconclave.a has the client and the layers below it, linked into one object that exports only conclave_* symbols. So its internal names
# do not clash with those of a program. A program links this archive and the libraries in conclave.pc.
set(CLIENT_LAYERS conclave_library conclave_hidden conclave_ballot conclave_tls conclave_auth conclave_codec conclave_base)
set(CLIENT_OBJECTS "")
foreach(LAYER IN LISTS CLIENT_LAYERS)
    list(APPEND CLIENT_OBJECTS $<TARGET_OBJECTS:${LAYER}>)
endforeach()
add_custom_command(
    OUTPUT libconclave.o
    COMMAND ${CMAKE_LINKER} -r -o libconclave.o ${CLIENT_OBJECTS}
    COMMAND ${CMAKE_OBJCOPY} --wildcard "--keep-global-symbol=conclave_*" libconclave.o
    DEPENDS ${CLIENT_OBJECTS}
    COMMAND_EXPAND_LISTS VERBATIM
    COMMENT "Linking the objects of libconclave")
set_source_files_properties("${PROJECT_BINARY_DIR}/libconclave.o" PROPERTIES
    EXTERNAL_OBJECT ON GENERATED ON)
add_library(libconclave STATIC "${PROJECT_BINARY_DIR}/libconclave.o")
set_target_properties(libconclave PROPERTIES OUTPUT_NAME conclave LINKER_LANGUAGE C)
add_dependencies(libconclave ${CLIENT_LAYERS}) # make needs this dependency to build the objects of other targets; ninja does not

# The same target name as with find_package(conclave), see conclaveConfig.cmake.
target_include_directories(libconclave INTERFACE "${PROJECT_SOURCE_DIR}/include")
target_compile_features(libconclave INTERFACE c_std_23)
target_link_libraries(libconclave INTERFACE PkgConfig::SODIUM PkgConfig::SSL PkgConfig::MSGPACK)
add_library(conclave::conclave ALIAS libconclave)

# conclave_layer(FOLDER [EXCEPT PATH...] [DEPENDS TARGET...])
# Makes a static library from src/FOLDER/ and its subfolders, without the files and subfolders in EXCEPT. The library has the name of the last folder:
# common/base becomes conclave_base. CONCLAVE_LAYERS lists all layers, lowest first.
function(conclave_layer FOLDER)
    cmake_parse_arguments(PARSE_ARGV 1 ARG "" "" "EXCEPT;DEPENDS")
    set(DIR "${PROJECT_SOURCE_DIR}/src/${FOLDER}")
    file(GLOB_RECURSE SOURCES CONFIGURE_DEPENDS "${DIR}/*.c")
    foreach(PATH IN LISTS ARG_EXCEPT)
        file(GLOB_RECURSE BELOW "${DIR}/${PATH}/*.c")
        list(REMOVE_ITEM SOURCES "${DIR}/${PATH}" ${BELOW})
    endforeach()

    cmake_path(GET FOLDER FILENAME NAME)
    set(TARGET conclave_${NAME})
    add_library(${TARGET} STATIC ${SOURCES})
    target_include_directories(${TARGET} PUBLIC "${PROJECT_SOURCE_DIR}/include" "${PROJECT_SOURCE_DIR}/src")
    target_link_libraries(${TARGET} PUBLIC ${ARG_DEPENDS})
    set(CONCLAVE_LAYERS ${CONCLAVE_LAYERS} ${TARGET} PARENT_SCOPE)
endfunction()

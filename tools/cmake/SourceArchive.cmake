# The target source-archive writes conclave-VERSION.tar.gz with the committed sources and the generated web pages (page_files.c and .bin). So a
# package can be built from it without a network and without Node.js.
set(ARCHIVE "${PROJECT_NAME}-${PROJECT_VERSION}")
file(WRITE "${PROJECT_BINARY_DIR}/.version" "${CONCLAVE_VERSION} ${CONCLAVE_COMMIT}\n") # for tools/version
add_custom_target(source-archive
    COMMAND git archive --format=tar.gz
        "--prefix=${ARCHIVE}/tools/conclave-web/pages/" "--add-file=${PAGES_FILE}" "--add-file=${PAGES_CONTENTS}"
        "--prefix=${ARCHIVE}/" "--add-file=${PROJECT_BINARY_DIR}/.version"
        "--output=${PROJECT_BINARY_DIR}/${ARCHIVE}.tar.gz" HEAD
    WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}"
    DEPENDS "${PAGES_FILE}"
    COMMENT "Writing ${PROJECT_BINARY_DIR}/${ARCHIVE}.tar.gz"
    VERBATIM)

# cmake -DINPUT=en.json -DOUTPUT=english.c -P Catalogue.cmake
# Turns the English catalogue into a C table that is sorted by id, so that no program has to parse it at its start.
file(READ "${INPUT}" CATALOGUE)
string(JSON COUNT LENGTH "${CATALOGUE}")
math(EXPR LAST "${COUNT} - 1")
set(IDS "")
foreach(INDEX RANGE ${LAST})
    string(JSON ID MEMBER "${CATALOGUE}" ${INDEX})
    list(APPEND IDS "${ID}")
endforeach()
list(SORT IDS)

set(ROWS "")
foreach(ID IN LISTS IDS)
    string(JSON TEXT GET "${CATALOGUE}" "${ID}")
    string(REGEX REPLACE "([\\\"?])" "\\\\\\1" TEXT "${TEXT}")
    string(APPEND ROWS "    {\"${ID}\", \"${TEXT}\"},\n")
endforeach()
file(WRITE "${OUTPUT}" "/* Generated from en.json by cmake/Catalogue.cmake. */
#include \"client/words/catalogue.h\"

const struct catalogue_message catalogue_english[] = {
${ROWS}};
const size_t catalogue_english_count = ${COUNT};
")

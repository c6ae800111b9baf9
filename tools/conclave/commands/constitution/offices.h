/* Writes the offices of a list of members into a constitution, as the groups' `initial`. */
#ifndef CONCLAVE_OFFICES_H
#define CONCLAVE_OFFICES_H

#include "shared/constitutions/rules_file.h"

/* Returns the text of `blank` with the holders that the `rows` of invite_list_read name. Keeps its
 * comments and lines. Adds mistakes to `problems`, whose file is the list. */
const char *offices_fill(const struct rules_file *blank, struct answer rows,
                         struct problems *problems);

#endif

/* Checks that every record of the state decodes. */
#ifndef TESTS_GENERATOR_RECORDS_H
#define TESTS_GENERATOR_RECORDS_H

#include "generator/history.h"

/* Reads the whole state with the product's queries and loaders. A record that none of them reads is
 * a fault too, so that a new key space cannot stay unchecked. Counts the stored events. */
void records_check(struct history *history);

#endif

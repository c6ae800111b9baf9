/* Asks for the rules of an election that neither its files nor the options state. */
#ifndef CONCLAVE_ELECTION_OPEN_RULES_H
#define CONCLAVE_ELECTION_OPEN_RULES_H

#include "import/election/recount.h"

/* Adds a problem to the election for each open rule that its winners may depend on. `question` is
 * the count of `recount`. */
void open_rules_check(struct election *election, const struct recount *recount,
                      struct answer question, const struct args *args);

#endif

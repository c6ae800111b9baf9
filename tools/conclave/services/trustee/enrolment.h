/* Gives a new cluster its trustees, without a step by its chair.
 *
 * `conclave init` makes a directory for each trustee. Its file `enrolment` has the chair's signed
 * commands that add all trustees and then name them, one a line in base64url. Each trustee submits
 * all of them in this order at its first start, and the cluster counts each once. The last is
 * refused if the chair has named other trustees meanwhile. Like every command they expire after a
 * day. The trustee then says what the chair must run instead. */
#ifndef CONCLAVE_TRUSTEE_ENROLMENT_H
#define CONCLAVE_TRUSTEE_ENROLMENT_H

#include "services/trustee/home.h"

/* Submits the commands to one node, and removes the file once they are decided. Returns false if
 * that must be tried again, at another node. */
bool enrolment_submit(const struct home *home, const char *endpoint) MUST_USE;

#endif

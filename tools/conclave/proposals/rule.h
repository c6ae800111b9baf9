/* Describes policies in words. */
#ifndef CONCLAVE_RULE_H
#define CONCLAVE_RULE_H

#include <jansson.h>

#include "terminal/output.h"

#define RULE_TEXT_BYTES 512u

/* Writes a summary on one line: "yes/(yes+no) > 1/2, quorum 1/2 of heads". `policy` is the policy
 * in JSON. */
void rule_summary(const json_t *policy, char text[RULE_TEXT_BYTES]);

/* Prints all rules of a policy, one field a line. */
void rule_print(const struct output *output, const json_t *policy);

#endif

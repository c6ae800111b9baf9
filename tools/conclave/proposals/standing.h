/* How a proposal or a decision stands today, in words: "superseded by P-014". */
#ifndef CONCLAVE_STANDING_H
#define CONCLAVE_STANDING_H

#include <conclave/limits.h>

#include "terminal/output.h"

#define STANDING_TEXT_BYTES (5u * LIMIT_ID_BYTES + 128u)

/* Writes the stage of a proposal or, if it was accepted, how it stands: "accepted", "in force,
 * upheld by P-013", "superseded by P-014". `proposal` is an answer of proposal.get or an item of
 * proposal.list. Returns the style in which to print it. */
enum output_style standing_text(const json_t *proposal, char text[STANDING_TEXT_BYTES]);

/* Writes the outcome of a decision, the options that won, and how it stands: "passed: fox",
 * "passed, superseded by P-014". */
enum output_style standing_of_decision(const json_t *decision, char text[STANDING_TEXT_BYTES]);

/* Prints the fields of `proposal show` about the stage, and about the proposals that this one
 * replaces. */
void standing_print(const struct output *output, const json_t *proposal);

#endif

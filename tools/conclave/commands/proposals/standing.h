/* Describes the present status of a proposal or a decision: "superseded by P-014". */
#ifndef CONCLAVE_STANDING_H
#define CONCLAVE_STANDING_H

#include "shell/terminal/output.h"
#include "client/answer/answer.h"

/* Returns the stage of a proposal or, if it was accepted, whether it is in force: "accepted",
 * "in force, upheld by P-013", "superseded by P-014". `proposal` is an answer of proposal.get or an
 * item of proposal.list. */
const char *standing_text(struct answer proposal);
enum output_style standing_style(struct answer proposal);

/* Returns the outcome of a decision, the options that won, and whether it was superseded or upheld:
 * "passed: fox", "passed, superseded by P-014". */
const char *standing_of_decision(struct answer decision);
enum output_style standing_decision_style(struct answer decision);

/* Returns the cell of a proposal or a decision in the column IMPORTED: its own date and author. */
const char *standing_origin(struct answer item, void *context);

/* Prints the fields of `proposal show` about the stage, and about the proposals that this one
 * replaces. */
void standing_print(const struct output *output, struct answer proposal);

#endif

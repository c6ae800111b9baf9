/* Converts the argument `answers` of the tool `vote_cast` to a ballot.
 *
 * Models write answers in several forms. These all rank the fox before the owl: "fox,owl",
 * ["fox", "owl"] and "[\"fox\", \"owl\"]". */
#ifndef CONCLAVE_MCP_BALLOT_ARGUMENTS_H
#define CONCLAVE_MCP_BALLOT_ARGUMENTS_H

#include "shared/ballots/ballot_draft.h"

/* Adds the argument to the properties of the tool's JSON Schema, and its name to `required`. */
void ballot_arguments_add(json_t *properties, json_t *required);

/* Adds the answers to the ballot, sorted by question. So a repeated call is recognised even if it
 * lists the answers in another order. `poll` is the result of shown_read. Returns false with
 * draft->problem set if an answer is invalid. */
bool ballot_arguments_read(struct draft *draft, struct answer poll, struct answer answers) MUST_USE;

#endif

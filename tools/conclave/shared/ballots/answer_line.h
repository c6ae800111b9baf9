/* Writes the answer of a ballot on one line, for tables and receipts. */
#ifndef CONCLAVE_ANSWER_LINE_H
#define CONCLAVE_ANSWER_LINE_H

#include "client/answer/answer.h"

/* Returns the answer, veto and review in an item of `answers` of ballot.get or ballot.cast: "yes",
 * "7, veto", "- (approve)", "fox,owl, veto cat". */
const char *answer_line(struct answer answer) MUST_USE;

#endif

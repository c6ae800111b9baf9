/* Writes the answer of a ballot on one line, for tables and receipts. */
#ifndef VOTING_ANSWER_LINE_H
#define VOTING_ANSWER_LINE_H

#include <jansson.h>

#include "common/base/buffer.h"
#include "terminal/output.h"

/* Appends the answer, veto and review in an item of `answers` of ballot.get or ballot.cast: "yes",
 * "7, veto", "- (approve)", "fox,owl, veto cat". Adds no terminating zero. */
void answer_line(const json_t *answer, struct buffer *line);

/* Prints this text and ends the line. */
void answer_line_print(const struct output *output, const json_t *answer);

#endif

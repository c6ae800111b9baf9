/* Finds the poll or the decision that a typed id means, so that a proposal's id can stand for them.
 *
 * An id is ambiguous if it names both a poll and a proposal that is voted on in another poll.
 * "poll/ID" always means the poll. The lookups are brief and silent: if one fails, the id stays as
 * typed, and the command reports the failure as it would without them. The functions return 0, or
 * the exit status of an error that they have reported, such as an ambiguous id. */
#ifndef CONCLAVE_POLL_ID_H
#define CONCLAVE_POLL_ID_H

#include "shell/frame/cli.h"

enum poll_id_meaning {
    /* The proposal's latest poll. For commands that need an open poll, because no other can be. */
    POLL_ID_LATEST,
    /* The proposal's poll. It is an error if the proposal has had several. */
    POLL_ID_ONLY,
    /* A decision, named POLL/QUESTION. It is an error if the proposal or the poll has several. */
    POLL_ID_DECISION
};

/* Points `*id` to what it means, which is valid as long as the scope of `cli`. */
int poll_id_resolve(struct cli *cli, enum poll_id_meaning meaning, const char **id) MUST_USE;

/* Returns ID for "poll/ID", and any other text as it is. */
const char *poll_id_without_kind(const char *text);

/* Resolves the argument in cli->args with which cli->command names a poll or a decision, if any. */
int poll_id_argument(struct cli *cli) MUST_USE;

#endif

/* Finds the poll or the decision that a typed id means, so that a proposal's id can stand for them.
 *
 * A poll with exactly this id always wins. Otherwise the id is looked up as a proposal. The lookups
 * are brief and silent: if one fails, the id stays as typed, and the command reports the failure as
 * it would without them. The functions return 0, or the exit status of an error that they have
 * reported, such as an ambiguous id. */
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

/* Points `*id` to what it means, which is valid as long as `cli`. Sets `warning` to a text if both
 * a poll and a proposal have the id, and the poll is not that proposal's latest. Otherwise to "".
 */
int poll_id_resolve(struct cli *cli, enum poll_id_meaning meaning, const char **id,
                    const char **warning) MUST_USE;

/* Resolves the argument in cli->args with which cli->command names a poll or a decision, if any. */
int poll_id_argument(struct cli *cli, const char **warning) MUST_USE;

#endif

/* The discussion of a subject, for the commands that show proposals, polls and decisions. */
#ifndef CONCLAVE_DISCUSSION_H
#define CONCLAVE_DISCUSSION_H

#include "shell/frame/cli.h"

/* The subject of a discussion. */
struct discussion {
    const char *on;       /* the full reference, such as "proposal/P-001" */
    struct answer counts; /* the answer of comment.count; missing if there is no such subject */
};

/* Prints the numbers of comments on a subject, and the command that shows them:
 *
 *     discussion    3 comments, 1 open concern
 *                   conclave comment list proposal/P-001
 *
 * `kind` is "proposal", "poll", "decision" or "meeting". Prints nothing if the node's release has
 * no comments. */
void discussion_print(struct cli *cli, const char *kind, const char *id);

/* Like discussion_print, for a poll (the answer of poll.get) and each proposal that it asks
 * about. */
void discussion_print_poll(struct cli *cli, struct answer poll);

/* Completes the name of a subject that can have tasks, and points `*name` to the result.
 * "lunch/pizza" is short for "decision/lunch/pizza", and "P-001" for "proposal/P-001", or for
 * "meeting/P-001" if only a meeting has this id. Returns 0 or the exit status. */
int discussion_complete(struct cli *cli, const char **name) MUST_USE;

/* Like discussion_find, but returns 0 if there is no such subject. `counts` is then missing. */
int discussion_match(struct cli *cli, struct scope *scope, const char *name,
                     struct discussion *found) MUST_USE;

/* Finds the subject that the user has named: "P-001" means "proposal/P-001" or "poll/P-001", and
 * "lunch/pizza" means "decision/lunch/pizza". Returns 0, or the exit status if there is no such
 * subject or the name is ambiguous. `scope` owns the result. */
int discussion_find(struct cli *cli, struct scope *scope, const char *name,
                    struct discussion *found) MUST_USE;

/* Returns "3 comments, 1 open concern", or "no comments". */
const char *discussion_counts_text(struct answer counts);

#endif

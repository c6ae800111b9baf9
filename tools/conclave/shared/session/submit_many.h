/* Submits many commands of one kind, several at a time.
 *
 * The first command is submitted alone, so that an error that affects all of them (no key, no
 * leader, not a chair) is reported once. The others are sent over several connections, which lets
 * the leader write many of them to the log in one batch. After the first failure no new command is
 * sent, and submit_many waits for the replies to those in flight. */
#ifndef CONCLAVE_SUBMIT_MANY_H
#define CONCLAVE_SUBMIT_MANY_H

#include "shared/session/session.h"

#define SUBMIT_MANY_CONNECTIONS 64u
#define SUBMIT_MANY_CHECKED     8192u /* the most commands that submit_many_check tries */

struct submit_many {
    const char *kind;
    size_t count;
    void *context;
    /* Writes the body of the i-th command. Several threads call it concurrently. */
    void (*write)(const void *context, size_t i, struct body *body);
    /* Sets the author of the i-th command and the author's key, which submit_many wipes. Several
     * threads call it concurrently. NULL: the user signs all commands. */
    void (*sign)(const void *context, size_t i, char author[LIMIT_ID_BYTES + 1],
                 struct auth_key *key);
    /* The error code with which the cluster refuses a command that it has accepted before. OK
     * selects the default, DUPLICATE_ID. */
    enum conclave_code repeated;
    /* Returns the id in the i-th command, for error messages. */
    const char *(*name)(const void *context, size_t i);
    /* Handles a command that was accepted before, such as one whose id exists already. Another
     * user, or an earlier run that was killed, can have added the id after the caller's check.
     * Called after all commands were sent. Returns 0, or the exit status of a failure that it has
     * reported. */
    int (*on_repeated)(void *context, size_t i);
};

/* Submits the commands and calls `on_repeated` where necessary. Returns 0, or the exit status of
 * the first failure, which was already reported. Sets `*accepted` to the number of accepted
 * commands. */
int submit_many(struct cli *cli, const struct submit_many *commands, size_t *accepted) MUST_USE;

/* Finds what the cluster would refuse, as cli_check does. Tries the commands in series, so that it
 * finds quotas too. Warns if they are too many to try. Uses only `kind`, `count`, `context` and
 * `write`. */
int submit_many_check(struct cli *cli, const struct submit_many *commands) MUST_USE;

#endif

/* Sends signed commands, and ensures that each takes effect only once, even if the agent repeats a
 * call or this process crashes.
 *
 * An agent repeats a call that got no answer. If the repeated call signed a new command, both could
 * take effect. So each signed command is written to a file before it is sent, and a repeated call
 * sends the same bytes again. The cluster executes them once, and gives the first reply again.
 *
 *   DATA/mcp/<cluster id>/<member>/<slot>     {command, context, reply}    (DATA: kept_file.h)
 *
 * Each file, called a slot, has the last command that changed one object. For example, the slot
 * `ballot.lunch` has the member's last ballot in the poll "lunch". A command that replaces nothing,
 * such as a comment, has a slot of its own, which is named by a hash of its contents.
 *
 * Each call does these steps while the member's directory is locked:
 *
 *   1. Settle the last command in the slot if it has no reply yet. Otherwise a delayed copy of it
 *      could be committed after the new command. If the new command has the same contents, send the
 *      bytes of the last one again. If the contents differ, or the member has made a newer change
 *      meanwhile, withdraw the last command (outbox_settle.h). If its outcome stays unknown, fail.
 *      If it was refused or has expired, remove its file, because a new command may succeed.
 *   2. If the last command has the same contents and is still in force, return its reply. If the
 *      member has replaced it since, in a browser for example, fail once, because the call may be a
 *      late repetition. If the agent calls again, go on to step 3.
 *   3. Check and sign the new command, write its file, send it, and add the reply to the file. If
 *      the command is refused, restore the file of the last command, which is still in force.
 *
 * If this process crashes after it has sent a command, step 1 of the next call settles it. Files
 * are removed after a week. They contain no secrets, because commands are public, and the
 * ballots of hidden polls are encrypted. */
#ifndef CONCLAVE_MCP_OUTBOX_H
#define CONCLAVE_MCP_OUTBOX_H

#include "services/mcp/agent.h"

struct outbox_call;

/* Returns whether an accepted command is still in force: nothing has replaced it since. `reply` is
 * the cluster's reply to it. If a query fails, sets `result` to the error. */
typedef bool outbox_stands(struct agent *agent, const struct outbox_call *call, struct answer reply,
                           struct mcp_result *result);

/* Returns the log time of the last change to the object that the command replaces, such as the
 * member's ballot. Returns 0 if the object does not exist. If a query fails, sets `result` to the
 * error. */
typedef uint64_t outbox_changed(struct agent *agent, const struct outbox_call *call,
                                struct mcp_result *result);

/* Returns whether the command may be signed now. If not, sets `result` to the error. Runs while the
 * member's directory is locked, so no other `conclave mcp` can send a command after the check. */
typedef bool outbox_check(struct agent *agent, const struct outbox_call *call,
                          struct mcp_result *result);

/* A command that a call of a tool sends. The scope of the call owns its contents. */
struct outbox_call {
    /* The caller sets these fields. */
    const char *kind;    /* the command's kind, such as "ballot.cast" */
    const char *context; /* extra text that a repeated call must match; not sent; NULL: none */
    /* The signed body is not the one of outbox_begin: `check` encrypts it anew into `packed`. So
     * only `context` tells whether a call is repeated. */
    bool is_encrypted;
    bool is_rebuilt; /* likewise, for a body that `check` writes in the clear */
    void *data;      /* for the functions below */
    /* If NULL, a repeated call signs a new command once the last one has its reply. */
    outbox_stands *stands;
    outbox_changed *changed; /* NULL: the command replaces nothing */
    outbox_check *check;     /* NULL: no check before signing */
    struct answer expected;  /* what `check` compares the cluster's state with */

    const char *slot;
    const char *directory; /* the member's; set for `check` */
    bool is_counted;       /* this call was already counted towards the rate limit */
    struct answer body;    /* the contents, without `claimed_at`, which differs in each call */
    struct buffer *packed; /* the command's body as it is signed */
    /* Results of outbox_repeat and outbox_send. */
    struct buffer *command; /* the signed bytes, if there is a reply */
    bool is_repeated;       /* an earlier call has sent the command */
};

/* Sets the body of a call's command. The slot is "topic.about", such as "ballot.lunch". If `about`
 * is NULL, a hash of the contents takes its place. If the body is not valid, returns false and sets
 * `result` to the error. */
bool outbox_begin(struct agent *agent, struct outbox_call *call, const char *topic,
                  const char *about, const struct param *fields, struct mcp_result *result)
    MUST_USE;

/* Settles the slot's last command, and checks for a repeated call (steps 1 and 2 above). If the
 * call repeats the last command, returns its reply. The reply is missing if a new command must be
 * signed, and after a failure, which sets `result` to the error. */
struct answer outbox_repeat(struct agent *agent, struct outbox_call *call,
                            struct mcp_result *result) MUST_USE;

/* Signs and sends the command unless the call is a repeat (steps 1 to 3 above). Returns the
 * cluster's reply. It is missing after a failure, which sets `result` to the error. */
struct answer outbox_send(struct agent *agent, struct outbox_call *call, struct mcp_result *result)
    MUST_USE;

/* Returns whether the cluster would accept the command now. If not, sets `result` to its refusal.
 * Call it before anybody is asked to confirm the command. The node sees the body. */
bool outbox_try(struct agent *agent, const struct outbox_call *call, struct mcp_result *result)
    MUST_USE;

/* Returns the path of `name` in the member's directory. On failure returns NULL and sets `result`.
 */
const char *outbox_path(struct agent *agent, const char *name, struct mcp_result *result) MUST_USE;

/* Returns the hash of a JSON object or array in hexadecimal. */
const char *outbox_hash(struct answer contents);

/* Returns "member:nonce", which identifies the sent command, as a new reference. */
json_t *outbox_request(const struct agent *agent, const struct outbox_call *call) MUST_USE;

#endif

/* Manages the receipts that are kept on this machine.
 *
 *   ROOT/<cluster id>/<poll>.<member>.<index>-<position>.tlog-proof
 *   ROOT/<cluster id>/<poll>.<member>.<nonce>.pending
 *   and the files of client/history/known.h
 *
 * ROOT is CONCLAVE_RECEIPTS, or $XDG_DATA_HOME/conclave/receipts, or
 * ~/.local/share/conclave/receipts. CONCLAVE_RECEIPTS=off disables receipts. Only the owner can
 * read the directories and files, because they show how the owner voted.
 *
 * The happy path is: the ballot is decided -> write a pending file -> get and verify the receipt ->
 * write it -> remove the pending file. The failure modes are: no final checkpoint comes in time, no
 * node answers, or the program is killed. The pending file then stays, and a later command
 * continues. If the cluster shows another command than the signed ballot, its receipt is refused.
 */
#ifndef CONCLAVE_RECEIPTS_H
#define CONCLAVE_RECEIPTS_H

#include "client/history/known.h"
#include "shared/receipts/tlog_ask.h"

#define RECEIPTS_SUFFIX         KNOWN_RECEIPT_SUFFIX
#define RECEIPTS_PENDING_SUFFIX ".pending"
#define RECEIPTS_WAIT_MS        1500u /* how long a vote waits for its receipt */
#define RECEIPTS_CATCH_UP_MS    500u  /* how long other commands wait for all pending receipts */

/* Returns the directory for this cluster's receipts, or NULL if there is none. `why` then has the
 * reason, or "" for CONCLAVE_RECEIPTS=off. */
const char *receipts_directory(struct scope *scope, const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                               const char **why) MUST_USE;

/* Returns the name of a receipt's file. */
const char *receipts_name(struct scope *scope, const struct audit_receipt *proven) MUST_USE;

/* Requests a receipt until `deadline_ms` (monotonic time), and verifies it for `cluster_id`.
 * `params` names the command as in record.receipt, and is not changed. Returns OK with the text,
 * NOT_PROVEN with `error`, or the client's error. */
enum conclave_code receipts_ask(struct cli *cli, const struct body *params,
                                const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                                uint64_t deadline_ms, struct buffer *text,
                                struct codec_error *error) MUST_USE;

enum receipts_state {
    RECEIPTS_NONE, /* nothing was kept; `why` has the reason, if any */
    RECEIPTS_KEPT, /* the receipt is in the file `path` */
    RECEIPTS_PENDING,
    RECEIPTS_REFUSED,    /* the cluster returned another command (see `why`); still pending */
    RECEIPTS_NEVER_CAME, /* the command was never decided and has expired */
    RECEIPTS_FORK        /* the receipt is in `path`, but contradicts an earlier one (see `why`) */
};

/* The texts belong to cli->scope. They are "" if they do not apply. */
struct receipts_result {
    enum receipts_state state;
    const char *path, *why;
};

#define RECEIPTS_NO_RESULT ((struct receipts_result){RECEIPTS_NONE, "", ""})

/* Keeps the receipt of the ballot that cli->client has just sent, or a pending file to get it
 * later. `reply` is the cluster's reply, or missing if the outcome is unknown. */
void receipts_keep(struct cli *cli, const char *poll, struct answer reply,
                   struct receipts_result *result);

/* Like receipts_keep, for a ballot whose signed bytes are `command`. */
void receipts_keep_command(struct cli *cli, const char *poll, struct slice command,
                           struct answer reply, struct receipts_result *result);

/* The ballot in a pending file. `index` and `time_ms` are 0 if they are unknown. */
struct receipts_ballot {
    uint8_t cluster[AUTH_CLUSTER_ID_BYTES];
    const char *poll, *member;
    uint64_t index, time_ms;
};

/* Returns false if the file has no ballot. */
bool receipts_read_pending(struct scope *scope, const char *path, struct receipts_ballot *ballot);

/* Tries to get this cluster's pending receipts, for at most `wait_ms`. Calls `each` for every
 * pending file. Returns the number of pending files. */
typedef void receipts_each(struct cli *cli, const struct receipts_result *result, void *context);
size_t receipts_catch_up(struct cli *cli, const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                         uint64_t wait_ms, receipts_each *each, void *context);

/* Tries to get pending receipts after any command that used a cluster. Reports only problems. */
void receipts_after_command(struct cli *cli);

#endif

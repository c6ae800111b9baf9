/* The files of `conclave notify`, in a directory that one process uses at a time:
 *
 *     LOCK                  locked by the process
 *     place.json            the cluster, and the place in its events up to which all are handled
 *     member/ID.json        what the member was told, and the message that is being delivered
 *     member/#NAME.json     likewise for a chat
 *     undelivered/ID.json   a message that could not be delivered, with the reason
 *     mailbox/ID.json       only for the mailer: see services/mailer/mailbox.h
 *     limits.json           likewise
 *
 * Each write is durable and replaces a whole file. A message is stored before its first delivery,
 * and removed after the last one. So after a crash the same message is sent again, with its id. */
#ifndef NOTIFY_STATE_H
#define NOTIFY_STATE_H

#include "shell/frame/cli.h"
#include "services/notify/plan.h"

struct state {
    const char *directory;
    int lock; /* -1: not locked */
};

/* What is stored about a member. */
struct state_member {
    struct plan_told told;
    uint64_t wake_ms;  /* when to read the list again, even if nothing happens */
    json_t *message;   /* the message that is being delivered; NULL: none */
    unsigned attempts; /* number of failed attempts to deliver `message` */
    uint64_t retry_ms; /* time of the next attempt */
    uint64_t pause_ms; /* the receiver wants no attempt before this time (Retry-After) */
    /* recipient_mark at the last failed attempt, to detect changed settings */
    char receiver[RECIPIENT_MARK_BYTES];
};

/* Finds the directory: --state, or $XDG_STATE_HOME/conclave/COMMAND, or
 * ~/.local/state/conclave/COMMAND. Returns 0 or the exit status. */
int state_find(struct cli *cli, struct state *state) MUST_USE;

/* Creates and locks the directory. Returns 0 or the exit status. */
int state_open(struct cli *cli, struct state *state) MUST_USE;

/* Likewise without the folders for messages, as `conclave agent` needs it. If another process has
 * the lock, reports the error `busy` with `hint`. */
int state_lock(struct cli *cli, struct state *state, const char *busy, const char *hint) MUST_USE;
void state_close(struct state *state);

/* Write, read and delete the JSON object in FOLDER/NAME.json. `folder` may be "". state_write
 * releases the reference. state_read reads into the scope of `object`, which stays missing if there
 * is no such file. They return 0 or the exit status. */
int state_write(struct cli *cli, const struct state *state, const char *folder, const char *name,
                json_t *object) MUST_USE;
int state_read(struct cli *cli, const struct state *state, const char *folder, const char *name,
               struct answer *object) MUST_USE;
int state_delete(struct cli *cli, const struct state *state, const char *folder, const char *name)
    MUST_USE;

/* Reads the stored position in the event stream. It has index 0 if there is none yet. Refuses the
 * files of another cluster, unless this one was restored from the same log. Returns 0 or the exit
 * status. */
int state_read_place(struct cli *cli, const struct state *state, const char *cluster,
                     struct conclave_place *place) MUST_USE;
int state_write_place(struct cli *cli, const struct state *state, const char *cluster,
                      const struct conclave_place *place) MUST_USE;

/* Reads what is stored about a member. If there is nothing, the member was told nothing, and
 * `wake_ms` is 0. The caller frees it by state_member_close. Returns 0 or the exit status. */
int state_read_member(struct cli *cli, const struct state *state, const char *id,
                      struct state_member *member) MUST_USE;
int state_write_member(struct cli *cli, const struct state *state, const char *id,
                       const struct state_member *member) MUST_USE;
int state_delete_member(struct cli *cli, const struct state *state, const char *id) MUST_USE;
void state_member_close(struct state_member *member);

/* Stores a message that could not be delivered. Returns 0 or the exit status. */
int state_keep_undelivered(struct cli *cli, const struct state *state, const json_t *message,
                           const char *problem, uint64_t now_ms) MUST_USE;

/* Reads all undelivered messages, the oldest first: [{message, problem, failed: ms}]. The result
 * belongs to cli->scope. It is missing after a failure, which sets cli->status. */
struct answer state_undelivered(struct cli *cli, const struct state *state) MUST_USE;

/* Reads the messages that wait for their next attempt: [{message, retry: ms}]. */
struct answer state_waiting(struct cli *cli, const struct state *state) MUST_USE;

/* Deletes an undelivered message after it was delivered. Returns 0 or the exit status. */
int state_forget_undelivered(struct cli *cli, const struct state *state, const json_t *message)
    MUST_USE;

#endif

/* Decides what a trustee sends next in a sealed or secret poll. docs/reference/HIDDEN.md has the
 * protocol. This code uses no files, network or clock.
 *
 * The caller must have replayed the log itself, up to a final checkpoint. It lists its tasks with
 * trustee_tasks, and calls trustee_take_turn for each. If that gives a command, the caller first
 * syncs the poll's notes, and then sends it. A command that is made again after a crash reveals
 * nothing new, because the notes tie each step to the inputs that it had the first time.
 *
 * Most of the work in a secret poll is checking the proofs of its ballots. That needs no secret, so
 * it begins while the poll is open, and the count at the close only checks what is still unknown.
 */
#ifndef TRUSTEE_TURN_H
#define TRUSTEE_TURN_H

#include "common/hidden/secret_count.h"
#include "proof/trustee/verdicts.h"

#define TRUSTEE_HASH_BYTES 32u

/* Answers queries from the replayed state, as audit_query does. */
struct trustee_state {
    void *context;
    enum conclave_code (*query)(void *context, const char *method, struct slice params,
                                struct buffer *answer);
};

enum trustee_due {
    TRUSTEE_DUE_NOTHING,
    TRUSTEE_DUE_JOIN,
    TRUSTEE_DUE_DEAL,
    TRUSTEE_DUE_CONFIRM,
    TRUSTEE_DUE_CHECK, /* a secret poll is open: check its ballots, and send nothing */
    TRUSTEE_DUE_SHARE,
    TRUSTEE_DUE_COUNT
};

/* A poll that has this trustee and has not ended: an item of trustee.work. */
struct trustee_task {
    char poll[LIMIT_ID_BYTES + 1];
    bool secret;
    bool closed_by_chair;
    enum trustee_due due;
    uint64_t round, attempt;
    uint64_t closes_at_ms;
    bool has_sealed_share; /* the round is sealed and has its key, and the trustee has a seat */

    /* The caller sets these for the task of another trustee, whose share a restore has brought. */
    char former[LIMIT_ID_BYTES + 1]; /* that trustee; "": the task is the trustee's own */
    struct scalar share;
};

/* Calls `each` for every task of the trustee. Returns the first error of a query or of `each`. */
enum conclave_code trustee_tasks(const struct trustee_state *state, const char *trustee,
                                 enum conclave_code (*each)(void *context,
                                                            const struct trustee_task *task),
                                 void *context) MUST_USE;

/* Finds the key share of a sealed poll's task, whether or not the poll has closed: from `secret`,
 * or else the task's own, if that is valid. Returns NOT_FOUND if neither gives it, and otherwise
 * fails as trustee_take_turn does. The caller wipes the share. */
[[nodiscard]] enum conclave_code trustee_sealed_share(const struct trustee_state *state,
                                                      const char *trustee, const uint8_t *secret,
                                                      const struct trustee_task *task,
                                                      struct scalar *share);

/* What a trustee must remember of one poll. It begins as zeros, and is stored as it is. A hash of
 * zeros means that the step has not been taken. */
struct trustee_notes {
    uint64_t attempt;                    /* the latest one that it has joined */
    uint8_t random[PEDERSEN_SEED_BYTES]; /* its seed in a secret poll, its salt in a sealed one */
    uint8_t joins[TRUSTEE_HASH_BYTES];   /* hash of the joins for which it has dealt */
    uint8_t deals[TRUSTEE_HASH_BYTES];   /* hash of the deals that it has confirmed or accused */
    uint8_t box[TRUSTEE_HASH_BYTES];     /* hash of the ballots that it has helped to count */
};

/* How far the count of a secret poll has come. It begins as zeros, and need not survive a crash. */
struct trustee_counting {
    struct secret_count *count;
    bool has_verdicts; /* on all ballots of the closed box */
    bool has_box;
    uint8_t box[TRUSTEE_HASH_BYTES];
    char after[LIMIT_ID_BYTES + 1]; /* the last ballot that was added, or then the last step */

    /* A pass reads the box and checks its new ballots. The last pass begins after the close. */
    char checked_after[LIMIT_ID_BYTES + 1]; /* the last ballot of this pass; "": none yet */
    struct trustee_verdicts verdicts;
};

/* Makes the count begin again, but keeps the verdicts. */
void trustee_counting_restart(struct trustee_counting *counting);
void trustee_counting_close(struct trustee_counting *counting);

enum trustee_outcome {
    TRUSTEE_SENDS,       /* sync the notes, then send `kind` with `body` */
    TRUSTEE_BUSY,        /* it has done a part of a long calculation: call again */
    TRUSTEE_WAITS,       /* nothing is due until the log grows */
    TRUSTEE_TOO_EARLY,   /* log time has closed the poll, but the trustee's own clock has not */
    TRUSTEE_ASKS_NODES,  /* the step needs `nodes_agree` */
    TRUSTEE_HAS_NO_SEED, /* its join was made from notes or a secret that it does not have */
    TRUSTEE_REFUSES      /* it has taken this step or a later one with other inputs */
};

struct trustee_turn {
    /* --- Set by the caller --- */
    const struct trustee_state *state;
    const char *trustee;
    const uint8_t *secret; /* PEDERSEN_SEED_BYTES that never change */
    const uint8_t *random; /* PEDERSEN_SEED_BYTES that are new in each call */
    const struct trustee_task *task;
    uint64_t now_ms;  /* by the trustee's own clock */
    bool nodes_agree; /* every node was asked after the close, and none has shown a fork */
    unsigned threads; /* for checking ballots after the close; 0 or 1: only the caller's */
    struct trustee_notes *notes;
    struct trustee_counting *counting;
    struct buffer *body; /* empty. It may get a share or a seed, so the caller wipes it. */

    /* --- Results --- */
    enum trustee_outcome outcome;
    const char *kind;
    char liar[LIMIT_ID_BYTES + 1]; /* a trustee whose step it has found to be false; "": none */
};

/* Takes about 100 ms at most, or a second for the largest ballots and shuffles. TRUSTEE_DUE_CHECK
 * uses neither `secret`, `random` nor `notes`, and ends a pass through the box with TRUSTEE_WAITS.
 * Returns an error of a query, BAD_VALUE if an answer makes no sense, or NO_MEMORY. The counting
 * then begins again. */
enum conclave_code trustee_take_turn(struct trustee_turn *turn) MUST_USE;

#endif

/* Replays the log through the nodes' state machine, to compute what every node must have answered.
 *
 * This complements the auditor's own count: it finds accepted commands that had to be refused, and
 * refused ones that had to be accepted. It also computes the transparency log, which is compared
 * with the expected hashes, and the digest of the state after each entry. */
#ifndef AUDIT_REPLAY_H
#define AUDIT_REPLAY_H

#include <conclave/limits.h>

#include "proof/audit/events.h"
#include "proof/audit/expect.h"
#include "common/auth/auth.h"
#include "common/codec/part.h"
#include "common/kv/kv.h"
#include "common/kv/kv_digest.h"
#include "proof/tlog/leaf.h"
#include "proof/tlog/tree.h"

/* A poll that an entry opened. `position` is the number of the entry's commands that were decided
 * before the poll opened. */
struct audit_opened_poll {
    uint32_t position;
    char id[LIMIT_ID_BYTES + 1];
};

/* The polls that the last entry opened, in order. */
struct audit_opened {
    struct audit_opened_poll *polls; /* owned */
    size_t count, capacity;
    size_t taken; /* number of polls that the auditor has handled */
};

/* A change that the state machine made to a proposal's step, from the event proposal.step. A step
 * ended, another one began, or both. */
struct audit_ended_step {
    uint32_t position; /* number of the entry's commands decided before this change */
    char proposal[LIMIT_ID_BYTES + 1];
    char end[16];                  /* why a step ended; "": no step ended */
    char step[LIMIT_ID_BYTES + 1]; /* the step that began; "": no step began */
    bool by_timer;
    bool late; /* the event is proposal.late instead; only with `follows_timers` */
};

/* The changes of steps by the last entry, in order. */
struct audit_workflows {
    struct audit_ended_step *steps; /* owned */
    size_t count, capacity;
    size_t taken; /* number of changes that the auditor has handled */
};

/* A signature check that the state machine (governance/member_signature.h) leaves to the
 * auditor, which checks all signatures anyway, in parallel. The state machine itself checks for a
 * forgery only where the export says `bad_signature`. It also has to check that a key in force
 * signed, if the author has former keys. For a command that the export shows as accepted, it puts
 * the keys in force into `keys` instead. */
struct audit_key_check {
    bool accepted;      /* the export shows the command as accepted; set before the replay */
    bool disputed;      /* the export says `bad_signature`; set before the replay */
    bool forged;        /* set by the replay: no key of the author signed the command */
    bool repeated;      /* set by the replay: the command is a copy of an earlier one */
    uint32_t key_count; /* number of `keys` that the auditor must try; 0: nothing to check */
    uint8_t keys[LIMIT_KEYS_IN_FORCE][AUTH_PUBLIC_KEY_BYTES];
    /* Set by the replay if it has seen that the author had just this key in force. */
    bool has_only_key;
    uint8_t only_key[AUTH_PUBLIC_KEY_BYTES];
};

struct audit_replay {
    struct kv *kv;  /* stores the replayed state */
    struct kv *own; /* equals `kv` if the replay opened it and must close it; else NULL */
    /* One for each command of the entry; not owned. If NULL, the state machine checks all
     * signatures itself. */
    struct audit_key_check *key_checks;
    bool follows_timers; /* record the steps that are late, and `next_due_ms` */
    /* Results of the last entry. */
    uint32_t command_count;
    enum conclave_code codes[LIMIT_BATCH_COMMANDS];
    uint64_t entry_ms;  /* log time of the entry */
    uint64_t time_ms;   /* log time after the entry; earlier than `entry_ms` if it was set back */
    struct parts parts; /* the parts of the entry that a chair has validly set aside */
    struct audit_opened opened;       /* only without a constitution */
    struct audit_workflows workflows; /* likewise */
    struct audit_events events;       /* only under a constitution */
    /* The closings and commands that ended a poll, or the first of its two rounds. */
    bool closing_ended[LIMIT_OPEN_POLLS], command_ended[LIMIT_BATCH_COMMANDS];
    /* The first log time at which a timer or a poll is due; or UINT64_MAX. */
    uint64_t next_due_ms;
    uint32_t state_version; /* in force after the last batch; 0 before the first */

    struct audit_expect expect;
    struct merkle_tree tree;
    /* The first expected hash that the tree does not match, or NULL. `broken_at` is the number of
     * the leaf at which this was found. */
    const struct audit_expected *broken;
    uint64_t broken_at;
    /* Position of the command of the leaf `broken_at` in its entry; UINT32_MAX: the leaf has no
     * command. */
    uint32_t broken_position;
    struct buffer leaf;      /* temporary buffer */
    struct merkle_tree kept; /* a second copy of the tree, as nodes store it in their state */
    struct tree_append append;
    uint8_t digest[KV_DIGEST_BYTES];        /* digest of the state after the last entry */
    uint8_t digest_before[KV_DIGEST_BYTES]; /* the digest and the tree before the last batch */
    struct merkle_tree tree_before;
};

/* Returns true if the code is a failure of memory or of the store, which says nothing about the
 * log. */
static inline bool audit_is_failure(enum conclave_code code)
{
    return code == CONCLAVE_NO_MEMORY || code == CONCLAVE_DISK_FULL || code == CONCLAVE_IO;
}

/* Start a replay in memory (errors: NO_MEMORY), or in an empty store of the caller. */
enum conclave_code audit_replay_open(struct audit_replay *replay) MUST_USE;
void audit_replay_open_in(struct audit_replay *replay, struct kv *store);
void audit_replay_close(struct audit_replay *replay);

/* Applies a batch. Errors: BAD_REQUEST if it is invalid; BAD_VERSION if it needs a later state
 * machine version; NO_MEMORY, DISK_FULL, IO. */
enum conclave_code audit_replay_batch(struct audit_replay *replay, uint64_t index,
                                      struct slice batch) MUST_USE;

/* Returns true if this part of the last entry has ended a poll, or the first of its two rounds. */
bool audit_replay_has_ended(const struct audit_replay *replay, struct part part);

/* Asks the state machine whether `key` is that of the member's recovery code. */
enum conclave_code audit_replay_has_code(const struct audit_replay *replay, struct slice id,
                                         const uint8_t *key, bool *has) MUST_USE;

/* Asks the state machine whether the recovery code with this key may sign a restore. */
enum conclave_code audit_replay_code_may_restore(const struct audit_replay *replay,
                                                 const uint8_t *key, bool *may) MUST_USE;

/* Asks the state machine whether the member `id` may sign a restore after the last entry. */
enum conclave_code audit_replay_may_restore(const struct audit_replay *replay, struct slice id,
                                            bool *may) MUST_USE;

/* Counts the decisions in the state. */
enum conclave_code audit_replay_count(const struct audit_replay *replay, uint64_t *decided)
    MUST_USE;

/* Queries the state after the last entry, `index`. */
enum conclave_code audit_replay_query(const struct audit_replay *replay, uint64_t index,
                                      const char *method, struct slice params,
                                      struct buffer *answer) MUST_USE;

#endif

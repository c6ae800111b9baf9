/* The replicated state machine. It decides the commands in the log. Its state holds members,
 * policies, proposals, polls, ballots, decisions, nodes and the table of replies.
 *
 * How a command becomes a decision:
 *
 * 1. A node receives the command, checks its signature, and passes it to the leader. The leader
 *    puts it into a batch, and Raft commits the batch as one log entry.
 * 2. Every node calls machine_apply with each batch, in log order.
 * 3. command.c runs the checks that all commands have in common, and calls the handler of the
 *    command's kind, such as poll_apply_open in voting/poll_open.c.
 * 4. The handler first checks everything, and only then writes records. So a refused command
 *    changes nothing but counters and the table of replies.
 * 5. The reply and the events go to struct machine_sink. The reply is also stored, so that a
 *    repeated command gets the same reply.
 *
 * The state machine is deterministic: from the same log, every node makes the same writes, replies
 * and events in the same order. So it does no I/O beyond the transaction, and uses no clock, random
 * numbers, floats, or order of pointers or hashes. The time comes from the log.
 *
 * All releases must decide an old log alike, because nodes compare the digests of their states and
 * the roots of their Merkle trees. Under a released state machine version these must never change:
 * the order of checks, the records and the order in which they are written, and the replies. New
 * behaviour needs a new version (common/base/state_version.h). docs/internals/ARCHITECTURE.md,
 * "What must never change", has the whole list.
 *
 * docs/reference/PROTOCOL.md describes the commands and their fields, docs/reference/SEMANTICS.md
 * the rules of voting.
 *
 * The state is compact. Members and polls are numbered in log order, a poll's roll is an array in
 * chunks, and a ballot is a small record with the answers and its place in the log. Rationales and
 * signatures are stored only in the log.
 */
#ifndef GOVERNANCE_MACHINE_H
#define GOVERNANCE_MACHINE_H

#include "governance/state/machine_types.h"

/* Applies the batch of the log entry at `index`, in this order:
 *
 * 1. Log time advances to the batch's timestamp, less the offset (struct machine_times). It never
 *    goes back here.
 * 2. The polls that the batch names are closed. A poll that is not due is skipped.
 * 3. Internal commands are applied (internal_command.h).
 * 4. Commands are decided. The first command ever must be `genesis`.
 *
 * Returns OK if every command has a reply, also if commands were refused. Returns BAD_VERSION if
 * the batch or the state needs a later state machine version than the sink's state_version_max; a
 * newer program can continue from there. Every other code is a failure of the store or the log
 * (NO_MEMORY, IO, DISK_FULL, CORRUPT), or a bug (CORRUPT, INTERNAL). After an error the caller
 * aborts the transaction, and stops or halts the node (node/consensus/halt/halt.h). */
enum conclave_code machine_apply(struct kv_transaction *transaction, uint64_t index,
                                 struct slice batch, const struct machine_sink *sink) MUST_USE;

/* Reads how the batch at `index` was decided: one code for each of its commands, in order.
 * NOT_FOUND if the entry is no batch. */
enum conclave_code machine_codes(struct kv_transaction *transaction, uint64_t index,
                                 enum conclave_code *codes, uint32_t codes_max, uint32_t *count)
    MUST_USE;

/* The cluster as founded by genesis or the last cluster.restore. NOT_FOUND before genesis. The
 * slices point into the store. `nodes` is a packed array of [id, peer address, client address, key:
 * bin 32]. */
struct machine_cluster {
    uint8_t id[16];
    struct slice name;
    struct slice nodes;
    uint64_t time_ms; /* log time */
};
enum conclave_code machine_cluster(struct kv_transaction *transaction,
                                   struct machine_cluster *cluster) MUST_USE;

/* Sets `may` to whether the member may sign a restore now. NOT_FOUND for an unknown `id`. */
enum conclave_code machine_may_restore(struct kv_transaction *transaction, struct slice id,
                                       bool *may) MUST_USE;

/* Returns UNKNOWN_AUTHOR if there is no such member. */
enum conclave_code machine_author(struct kv_transaction *transaction, struct slice author,
                                  struct machine_author *out) MUST_USE;

/* Does the same, but also knows NODE_AUTHOR and READER_AUTHOR (common/auth/node_author.h). Their
 * keys in force are those of the present nodes. */
enum conclave_code machine_session_author(struct kv_transaction *transaction, struct slice author,
                                          struct machine_author *out) MUST_USE;

/* Sets `key` to the key that the command names as its signer (member_signature.h), or to
 * NULL if the author's device keys sign it. */
enum conclave_code machine_named_key(struct kv_transaction *transaction,
                                     const struct envelope *envelope, const uint8_t **key) MUST_USE;

/* Finds out which key of its author signed a command, by trying present and former keys, or the
 * named key. An author who is not a member has no keys. */
enum machine_signer {
    MACHINE_SIGNER_NONE,
    MACHINE_SIGNER_ENDED,
    MACHINE_SIGNER_IN_FORCE
};
enum conclave_code machine_signer(struct kv_transaction *transaction,
                                  const struct envelope *envelope, enum machine_signer *signer)
    MUST_USE;

/* Appends the stored reply to this command to `reply`. NOT_FOUND if the table of replies has none,
 * or if the nonce belongs to a different command. */
enum conclave_code machine_reply(struct kv_transaction *transaction, struct slice author,
                                 struct slice nonce, struct slice envelope, struct buffer *reply)
    MUST_USE;

/* Finds out whether a command with a valid signature needs a log entry (screen.c). If not, appends
 * its answer to `reply`: the stored reply if the command is a duplicate, or a refusal with the
 * index 0. Otherwise `reply` is unchanged. Returns OK in both cases, or an error of the store.
 * `now_ms` is as in struct machine_log. Unless `peers` is NULL, also refuses a node.join that would
 * replace a running node. */
struct machine_peers {
    void *context;
    bool (*is_running)(void *context, uint64_t node_id);
};
enum conclave_code machine_screen(struct kv_transaction *transaction, uint64_t now_ms,
                                  struct slice command, const struct machine_peers *peers,
                                  struct buffer *reply) MUST_USE;

/* Finds out whether a ballot, or a command for which machine_helps_to_open is true, may enter the
 * log (screen_hidden.c). The log keeps refused commands, so these must stay out:
 *
 * - a ballot for a sealed or secret poll that has open answers or any other field in plain text
 * - a ballot for an unknown poll, if the cluster has trustees
 * - an encrypted ballot that would be refused, because a sealed one opens with all others
 * - a share, mix, part or result, unless its round has closed and waits for the trustees
 *
 * The caller has verified the signature, and initialised `bytes`. Returns OK, or an error of the
 * store. `now_ms` is as in struct machine_log. */
struct machine_screening {
    enum machine_verdict {
        MACHINE_PASSES,
        MACHINE_ORDINARY_POLL, /* it passes, and so will every ballot for its poll */
        MACHINE_NEEDS_PROOFS,  /* it passes if `ballot` is valid for the packed terms in `bytes` */
        MACHINE_ANSWERED,      /* `bytes` has its reply, as from machine_screen */
        MACHINE_REFUSED        /* with `code` and `error`, which repeat nothing of its body */
    } verdict;
    bool may_change; /* the verdict holds only if this state is up to date */
    struct buffer bytes;
    struct slice ballot; /* points into the command */
    enum conclave_code code;
    struct codec_error error;
};
enum conclave_code machine_screen_hidden(struct kv_transaction *transaction, uint64_t now_ms,
                                         struct slice command, struct machine_screening *screening)
    MUST_USE;

/* Returns whether commands of this kind help to open a hidden poll. */
bool machine_helps_to_open(struct slice kind);

/* Returns the text in the field `poll` of a command, however faulty the rest is, or an empty one.
 */
struct slice machine_named_poll(const struct envelope *envelope);

/* Sets `reads_public` if everybody may read, not only members. NOT_FOUND, and false, before
 * genesis. */
enum conclave_code machine_reads_public(struct kv_transaction *transaction, bool *reads_public)
    MUST_USE;

/* How the cluster began: with a genesis, or (`restored`) with the cluster.restore in the entry
 * `index`. NOT_FOUND before genesis. */
struct machine_founding {
    uint8_t cluster_id[16];
    bool restored;
    uint64_t index;
};
enum conclave_code machine_founding(struct kv_transaction *transaction,
                                    struct machine_founding *founding) MUST_USE;

/* Reads the index before which the chairs have allowed log entries to be archived. 0 if they have
 * not. */
enum conclave_code machine_archive_before(struct kv_transaction *transaction, uint64_t *before)
    MUST_USE;

/* Reads the state machine version in force (common/base/state_version.h). STATE_VERSION_2 before
 * the first batch. */
enum conclave_code machine_state_version(struct kv_transaction *transaction, uint32_t *version)
    MUST_USE;

/* Reads log time, which is that of the last applied batch. 0 before the first. */
enum conclave_code machine_time(struct kv_transaction *transaction, uint64_t *time_ms) MUST_USE;

/* Log time and what depends on it. `time_ms` is the latest timestamp of a batch, `stamp_ms`, less
 * `offset_ms`. The offset is 0 unless a chair has set log time back (cluster.time). */
struct machine_times {
    uint64_t time_ms, stamp_ms, offset_ms;
    /* A command that expires by this time must have a nonce that ends with `epoch`, to prove that
     * it was signed after log time was set back (cluster/cluster_time.c). */
    uint64_t epoch_until_ms;
    uint8_t epoch[MACHINE_EPOCH_BYTES];
    uint32_t open_polls; /* polls that are not closed yet */
    uint32_t members;    /* members that were ever admitted */
    bool checks_ballots; /* every node checks the signatures of ballots (`ballot_checks`) */
    bool has_constitution;
    bool awaits_pulse; /* the leader must write a pulse (cluster/pulse.h) */
    bool withholds;    /* a withholding of texts is in force (text/withheld.h) */
};
enum conclave_code machine_times(struct kv_transaction *transaction, struct machine_times *times)
    MUST_USE;

/* Finds polls that a batch at log time `now_ms` would close: those past their deadline, and settled
 * ones past their minimum open time. Writes at most `max` ids to `closes`, in the order in which
 * they became due. The slices point into the store. */
enum conclave_code machine_due(struct kv_transaction *transaction, uint64_t now_ms,
                               struct slice *closes, uint32_t max, uint32_t *count) MUST_USE;

/* Counts the timers (state/timer.h) that a batch at log time `now_ms` could run, up to `max`. */
enum conclave_code machine_timers_due(struct kv_transaction *transaction, uint64_t now_ms,
                                      uint32_t max, uint32_t *count) MUST_USE;

/* Reads the earliest time at which machine_due finds a poll or machine_timers_due a timer.
 * NOT_FOUND if no poll is open and no timer is set. */
enum conclave_code machine_next_due(struct kv_transaction *transaction, uint64_t *due_ms) MUST_USE;

/* Answers a query (docs/reference/PROTOCOL.md, "Methods") by appending one packed map to `answer`.
 *
 * The first pair of the map is the log index that the answer reflects. Its key is `index`, or
 * `applied` if the map describes something that has an `index` of its own, such as a member or a
 * poll. cluster.get shows `digest` (16 bytes). If `log` is NULL, bodies, rationales and origins are
 * nil, and withheld texts are not replaced: such answers are only for checks.
 *
 * Returns UNKNOWN_METHOD, BAD_REQUEST, NOT_FOUND or one of the UNKNOWN_* codes, with `error` set,
 * or an error of the store. After an error `answer` is unchanged. */
enum conclave_code machine_query(struct kv_transaction *transaction, const struct machine_log *log,
                                 struct slice method, const msgpack_object *params,
                                 uint64_t applied_index, struct slice digest, struct buffer *answer,
                                 struct codec_error *error) MUST_USE;

/* Returns whether there is a query with this name. */
bool machine_is_query(struct slice method);

#endif

/* Messages between nodes: MessagePack arrays [version 1, type, ...] with checked limits.
 *
 *   1 append entries         [1, 1, term, previous index, previous term, commit index,
 *                             [[term, type, data: bin], ...]]
 *   2 append entries result  [1, 2, term, rejected index or 0, last index]
 *   3 request vote           [1, 3, term, last index, last term, disrupt leader: bool, pre-vote:
 *                             bool]
 *   4 request vote result    [1, 4, term, granted: bool, pre-vote: bool]
 *   5 install snapshot       [1, 5] (never sent; recognised only to be counted)
 *   6 timeout now            [1, 6, term, last index, last term]
 *   7 forward                [1, 7, incarnation, attempt, command: bin]
 *   8 forward result         [1, 8, incarnation, attempt, command id: bin 16, code: str, reply:
 *                             bin]
 *   9 read ping              [1, 9, term, round]
 *  10 read pong              [1, 10, term, round]
 *  11 read ask               [1, 11, ask]
 *  12 read answer            [1, 12, ask, index, term]
 *  13 checkpoint             [1, 13, size, root: bin 32, 0, signature of the log: bin 64]
 *  14 checkpoint cosigned    [1, 14, size, root: bin 32, time, signature: bin 64]; if the sender's
 *                             root differs, its own root and an empty signature
 *  15 checkpoint final       [1, 15, note: bin]
 *  16 checkpoint held        [1, 16, size of the sender's newest final checkpoint]
 *  17 repair ask             [1, 17, index, term]
 *  18 repair entry           [1, 18, index, term, type, data: bin]
 *  19 seat lost              [1, 19, hash of a token: bin 32]: the log is lost (lost_log.h)
 *  20 seat free              [1, 20, hash of a token: bin 32, term, index]: the node may return
 *  21 bulk ask               [1, 21, first index, most bytes]: requests a chunk (catchup.h)
 *  22 bulk chunk             [1, 22, body: bin, XXH3-64 of the body], where the body is
 *                             [term, first index, previous term, commit index,
 *                              [[term, type, data: bin], ...]]
 *  23 bulk hold              [1, 23, milliseconds]: the leader sends no entries for so long
 *  24 clock ask              [1, 24, the sender's monotonic clock in us]
 *  25 clock answer           [1, 25, the same number, the sender's wall clock in ms]
 *  26 node key               [1, 26, key: bin 32, proof: bin 64] (signer_set.h)
 *  27 signers                [1, 27, set: bin, signature: bin 64]; an empty signature requests one
 *  28 log held               [1, 28, term, index] (known_progress.h)
 *  29 checkpoint wanted      [1, 29, size]: a client waits for a receipt (checkpoint_pace.h)
 *  30 halted                 [1, 30, entry, scanned index] (halt.h)
 *  31 endorsement            [1, 31, command: bin, signature: bin 64]; an empty signature requests
 *                             one (endorse.h)
 *  32 gateway reported       [1, 32]: a web gateway runs (gateway_watch.h)
 *  33 consent                [1, 33, held: bool, lacks a backup: bool, keys of trustees: bin]
 *                             (consent.h)
 *
 * Message 32 is sent only to nodes that support state machine version 8. Release 1.1.0 does not
 * know it, and counts it as malformed.
 *
 * Messages 1 to 6 are those of Raft (Ongaro, "Consensus: Bridging Theory and Practice", figure
 * 3.1); 9 and 10 are its ReadIndex round (section 6.4). The sender is known from the connection.
 *
 * The decoder reads bytes from outside, so malformed input is an error and never an assertion. It
 * also rejects what the Raft library trusts to be correct: terms that decrease, an invalid
 * configuration, index 0, and so on.
 */
#ifndef CONSENSUS_MESSAGE_H
#define CONSENSUS_MESSAGE_H

#include <raft.h>

#include "common/base/buffer.h"
#include "common/codec/reader.h"

#define MESSAGE_VERSION          1u
#define MESSAGE_COMMAND_ID_BYTES 16u
#define MESSAGE_TOKEN_HASH_BYTES 32u
#define MESSAGE_ENTRIES_MAX      4096u /* most entries in one append or chunk */

enum message_type {
    MESSAGE_APPEND = 1,
    MESSAGE_APPEND_RESULT = 2,
    MESSAGE_VOTE = 3,
    MESSAGE_VOTE_RESULT = 4,
    MESSAGE_SNAPSHOT = 5,
    MESSAGE_TIMEOUT_NOW = 6,
    MESSAGE_FORWARD = 7,
    MESSAGE_FORWARD_RESULT = 8,
    MESSAGE_READ_PING = 9,
    MESSAGE_READ_PONG = 10,
    MESSAGE_READ_ASK = 11,
    MESSAGE_READ_ANSWER = 12,
    MESSAGE_CHECKPOINT = 13,
    MESSAGE_CHECKPOINT_COSIGNED = 14,
    MESSAGE_CHECKPOINT_FINAL = 15,
    MESSAGE_CHECKPOINT_HELD = 16,
    MESSAGE_REPAIR_ASK = 17,
    MESSAGE_REPAIR_ENTRY = 18,
    MESSAGE_LOST_LOG = 19,
    MESSAGE_MAY_RETURN = 20,
    MESSAGE_CATCHUP_ASK = 21,
    MESSAGE_CATCHUP_CHUNK = 22,
    MESSAGE_CATCHUP_HOLD = 23,
    MESSAGE_CLOCK_ASK = 24,
    MESSAGE_CLOCK_ANSWER = 25,
    MESSAGE_NODE_KEY = 26,
    MESSAGE_SIGNERS = 27,
    MESSAGE_LOG_HELD = 28,
    MESSAGE_CHECKPOINT_WANTED = 29,
    MESSAGE_HALTED = 30,
    MESSAGE_ENDORSEMENT = 31,
    MESSAGE_GATEWAY_REPORTED = 32,
    MESSAGE_CONSENT = 33
};

struct message_forward {
    uint64_t incarnation; /* random number of the sending process */
    uint64_t attempt;     /* counts this process's attempts to forward a command, from 1 */
    struct slice command;
};

#define MESSAGE_SENTENCE_BYTES 512u

struct message_forward_result {
    uint64_t incarnation;
    uint64_t attempt;
    struct slice command_id; /* MESSAGE_COMMAND_ID_BYTES */
    enum conclave_code code; /* OK with a reply; or BUSY, DISK_FULL, NOT_SUPPORTED */
    /* With OK a packed map; with NOT_SUPPORTED a UTF-8 explanation of at most
     * MESSAGE_SENTENCE_BYTES; else empty. */
    struct slice reply;
};

struct message_read_round {
    uint64_t term;
    uint64_t round;
};

struct message_read_ask {
    uint64_t ask;
    uint64_t index; /* answer only: commit index of the leader */
    uint64_t term;  /* answer only: term of the leader */
};

/* See docs/reference/RECORD.md, "Checkpoints". */
struct message_checkpoint {
    uint64_t size;
    struct slice root;      /* MERKLE_HASH_BYTES */
    uint64_t time_s;        /* cosignature only */
    struct slice signature; /* NOTE_ED25519_BYTES; may be empty in type 14 */
};

struct message_repair {
    uint64_t index;
    uint64_t term;
    uint64_t type;     /* type 18 only: type of the entry */
    struct slice data; /* type 18 only: data of the entry */
};

struct message_lost_log {
    struct slice token_hash; /* MESSAGE_TOKEN_HASH_BYTES */
    uint64_t term;           /* type 20 only: term of the leader */
    /* type 20 only: a committed entry, later than the removal of the node */
    uint64_t index;
};

/* The sender's term, and a committed entry that it has stored (0: none). */
struct message_log_held {
    uint64_t term;
    uint64_t index;
};

struct message_catchup_ask {
    uint64_t first_index; /* first entry wanted */
    /* limit for the entries' data; the first entry is sent whatever its size */
    uint64_t bytes_max;
};

/* Entries that were committed when the sender was in `term`. A chunk without entries means that the
 * sender has none from `first_index` on. */
struct message_catchup_chunk {
    uint64_t term;
    uint64_t first_index;
    uint64_t previous_term; /* term of the entry before the first one; 0 if there is none */
    uint64_t commit_index;
    uint32_t entry_count;
    struct slice body;
};

struct message_clock {
    uint64_t ask;     /* sent back in the answer, to measure the round trip */
    uint64_t time_ms; /* answer only: wall clock */
};

struct message_node_key {
    struct slice key;   /* NOTE_PUBLIC_KEY_BYTES */
    struct slice proof; /* NOTE_ED25519_BYTES */
};

struct message_signers {
    struct slice set;       /* packed as common/auth/signers.h defines */
    struct slice signature; /* NOTE_ED25519_BYTES; empty: the sender requests a signature */
};

struct message_halted {
    uint64_t entry;         /* the entry at which the sender is halted; 0: it is not halted */
    uint64_t scanned_index; /* the sender knows all warrants up to this entry */
};

struct message_endorsement {
    struct slice command;   /* a cluster.set-aside */
    struct slice signature; /* NOTE_ED25519_BYTES; empty: the sender requests a signature */
};

struct message_consent {
    bool is_held, lacks_backup;
    struct slice trustees; /* at most REPLICA_TRUSTEES keys, one after the other */
};

/* A decoded message. Slices and entry data point into the decoded bytes. */
struct message {
    enum message_type type;
    union {
        /* Types 1 to 6. The caller sets the sender and its address. The entries' `batch` is not
         * set. */
        struct raft_message raft;
        struct message_forward forward;
        struct message_forward_result forward_result;
        struct message_read_round read_round;
        struct message_read_ask read_ask;
        struct message_checkpoint checkpoint; /* types 13 and 14; 16 and 29 have only the size */
        struct slice note;                    /* type 15 */
        struct message_repair repair;         /* types 17 and 18 */
        struct message_lost_log lost_log;     /* types 19 and 20 */
        struct message_catchup_ask catchup_ask;
        struct message_catchup_chunk catchup_chunk;
        uint64_t hold_ms;           /* type 23 */
        struct message_clock clock; /* types 24 and 25 */
        struct message_node_key node_key;
        struct message_signers signers;
        struct message_log_held log_held;
        struct message_halted halted;
        struct message_endorsement endorsement;
        struct message_consent consent;
    };
    struct raft_entry *entries; /* owned; entries of an append or a chunk */
    struct codec_tree tree;
    struct codec_tree body; /* the decoded body of a chunk */
};

/* Decodes a message from node `sender`. Returns BAD_REQUEST, BAD_VERSION, NO_MEMORY, or CORRUPT if
 * a chunk does not match its checksum. After success the caller calls message_close; `bytes` must
 * outlive the message. */
enum conclave_code message_decode(struct message *message, uint64_t sender, struct slice bytes)
    MUST_USE;
void message_close(struct message *message);

/* --- Writers: each appends one message to `buffer`, whose status the caller checks --- */

/* Writes an append. Its entries were packed by message_write_entry. */
void message_write_append(struct buffer *buffer, const struct raft_append_entries *append,
                          struct slice packed_entries, uint32_t entry_count);
void message_write_entry(struct buffer *buffer, uint64_t term, int type, struct slice data);

/* Writes a message of type 2, 3, 4 or 6. */
void message_write_raft(struct buffer *buffer, const struct raft_message *message);

void message_write_forward(struct buffer *buffer, const struct message_forward *forward);
void message_write_forward_result(struct buffer *buffer,
                                  const struct message_forward_result *result);
void message_write_read_round(struct buffer *buffer, enum message_type type,
                              const struct message_read_round *round);
void message_write_read_ask(struct buffer *buffer, const struct message_read_ask *ask);
void message_write_read_answer(struct buffer *buffer, const struct message_read_ask *answer);
void message_write_checkpoint(struct buffer *buffer, enum message_type type,
                              const struct message_checkpoint *checkpoint);
void message_write_checkpoint_final(struct buffer *buffer, struct slice note);
void message_write_checkpoint_size(struct buffer *buffer, enum message_type type, uint64_t size);
void message_write_repair(struct buffer *buffer, enum message_type type,
                          const struct message_repair *repair);
void message_write_lost_log(struct buffer *buffer, enum message_type type,
                            const struct message_lost_log *lost_log);
void message_write_catchup_ask(struct buffer *buffer, const struct message_catchup_ask *ask);
void message_write_catchup_hold(struct buffer *buffer, uint64_t hold_ms);
void message_write_clock(struct buffer *buffer, enum message_type type,
                         const struct message_clock *clock);
void message_write_node_key(struct buffer *buffer, const struct message_node_key *node_key);
void message_write_signers(struct buffer *buffer, const struct message_signers *signers);
void message_write_halted(struct buffer *buffer, const struct message_halted *halted);
void message_write_endorsement(struct buffer *buffer,
                               const struct message_endorsement *endorsement);
void message_write_gateway_reported(struct buffer *buffer);
void message_write_consent(struct buffer *buffer, const struct message_consent *consent);
void message_write_log_held(struct buffer *buffer, const struct message_log_held *held);

/* Write a chunk in two steps: first its body, with entries packed as for an append, then the
 * message that contains the body. */
void message_write_catchup_body(struct buffer *buffer, const struct message_catchup_chunk *chunk,
                                struct slice packed_entries);
void message_write_catchup_chunk(struct buffer *buffer, struct slice body);

#endif

/* The auditor's notes: the records that grow with the number of commands or voters.
 *
 * They are in the same key-value store as the replayed state, so that they need not fit into
 * memory. They have key spaces that the state machine does not use, and are not part of its digest.
 * Only the same build reads the store, so values are structs as they are in memory.
 *
 *   space       parts                   value                               written in
 *   APPLIED     nonce, expiry, member   empty; the command took effect      audit.c
 *   REFUSED     nonce, expiry, member   empty; refused for its author       rights.c
 *   ROLL_HASH   SHA-256 of the voters   number of the roll                  roll.c
 *   ROLL        roll, chunk             voters among 256 members            roll.c
 *   COMPARED    roll, the state's roll  empty; they have the same voters    rolls.c
 *   BALLOT      poll, member            answers and marks                   ballot.c
 *   COUNT       poll, question          figures, and the written count      poll.c
 *   HIDDEN      poll and round, member  the last encrypted ballot           phases.c
 *   FIRST       poll, question          as COUNT, of the first round        poll.c
 *   REVIEW      round, member           verdict and revision                reviews.c
 *   EXPERT      poll, member            true: an author; false: approved    reviews.c
 *   REVIEWER    proposal, member        empty; has reviewed in any round    reviews.c
 *   REVIEWER    option+revision, member one byte for a sponsor              options.c
 *   REVIEW_ROLL round, member           weight, affiliation, groups         review_roll.c
 *   WITHHELD    withholding             its digests                         rights_text.c
 *   RESTORED    digest                  empty; a vote restored the text     rights_text.c
 *   PUBLISHED   SHA-256 of the id       empty; only without second opinion  published.c
 *
 * The functions must be called outside of a transaction. All can return the errors of the store. */
#ifndef AUDIT_NOTES_H
#define AUDIT_NOTES_H

#include "common/base/buffer.h"
#include "common/codec/envelope.h"
#include "common/kv/kv.h"

enum audit_space {
    AUDIT_SPACE_APPLIED = 0xf0,
    AUDIT_SPACE_REFUSED,
    AUDIT_SPACE_ROLL_HASH,
    AUDIT_SPACE_ROLL,
    AUDIT_SPACE_BALLOT,
    AUDIT_SPACE_COUNT,
    AUDIT_SPACE_REVIEW,
    AUDIT_SPACE_REVIEWER,
    AUDIT_SPACE_REVIEW_ROLL,
    AUDIT_SPACE_PUBLISHED,
    AUDIT_SPACE_COMPARED,
    AUDIT_SPACE_WITHHELD,
    AUDIT_SPACE_RESTORED,
    AUDIT_SPACE_HIDDEN,
    AUDIT_SPACE_FIRST,
    AUDIT_SPACE_EXPERT
};

struct audit_note_key {
    size_t size;
    uint8_t bytes[40];
};

/* Build a key of two numbers, or of up to 32 bytes and a number. */
struct audit_note_key audit_note_key(enum audit_space space, uint32_t first, uint32_t second);
struct audit_note_key audit_note_key_of(enum audit_space space, struct slice first,
                                        uint32_t second);

/* Appends a note to `value`, unless that is NULL. Returns NOT_FOUND if there is none. */
enum conclave_code audit_note_read(struct kv *store, struct audit_note_key key,
                                   struct buffer *value) MUST_USE;

enum conclave_code audit_note_write(struct kv *store, struct audit_note_key key, struct slice value)
    MUST_USE;

/* Adds a command to the set APPLIED or REFUSED. Sets `again` if it was already there. The sets are
 * independent of the state machine's table of replies, and never forget a command. That table
 * does forget a nonce after its command has expired. So a command with the same nonce and another
 * `not_after` is a new one. */
enum conclave_code audit_note_command(struct kv *store, enum audit_space set, uint32_t author,
                                      const struct envelope *envelope, bool *again) MUST_USE;

/* Calls `visit` for each note whose key has the number `first`, in the order of the second number.
 * `visit` must not use the store. */
typedef void audit_note_visit(void *context, uint32_t second, struct slice value);
enum conclave_code audit_notes_each(struct kv *store, enum audit_space space, uint32_t first,
                                    audit_note_visit *visit, void *context) MUST_USE;

#endif

/* The table of replies. It makes every command exactly-once, because a repeated command gets the
 * stored reply.
 *
 * The key is the nonce, then the author. Nonces start with the time, so the writes of a batch are
 * close together. The SHA-256 of the envelope identifies the command.
 *
 * Each batch records the keys that it added (REPLY_QUEUE). Its replies are dropped when a later
 * batch has a timestamp more than REPLIES_KEEP_MS after its own. Each batch drops at most
 * LIMIT_REPLIES_EXPIRED_PER_BATCH replies. Dropping is safe, because a command is accepted only if
 * it expires within 24 hours. When its reply is dropped it has expired, and is refused if it comes
 * again.
 *
 * The reply to a command that was refused because it expires too late is never dropped. Such a
 * command could outlive its reply. Then anybody who found it in the log could have it decided a
 * second time. The same holds for a command whose nonce ends with a future epoch (epoch.h).
 *
 * Replies are kept one hour longer than necessary for the query `request`. It concludes from the
 * time in a nonce whether a missing reply never existed or was dropped, and the clock that made the
 * nonce may be ahead.
 */
#ifndef GOVERNANCE_REPLIES_H
#define GOVERNANCE_REPLIES_H

#include "governance/state/context.h"

#define REPLIES_KEEP_MS (LIMIT_NOT_AFTER_AHEAD_MS + 3600ull * 1000u)

/* A stored reply. The slices point into the store. */
struct stored_reply {
    uint8_t hash[REPLY_HASH_BYTES]; /* SHA-256 of the envelope */
    enum conclave_code code;
    struct slice packed; /* the packed reply map */
};

/* Loads the reply to the author's command with this nonce. Returns NOT_FOUND or CORRUPT on
 * error. */
enum conclave_code reply_load(struct kv_transaction *transaction, struct slice nonce,
                              uint32_t author, struct stored_reply *reply) MUST_USE;

/* Packs the reply to the current command into context->reply. From state machine version 4 on, a
 * refusal is packed as data, without a sentence. Returns NO_MEMORY on failure. */
enum conclave_code reply_pack(struct machine_context *context, enum conclave_code decided) MUST_USE;

/* Adds the packed reply, context->reply, to the table of replies. */
enum conclave_code reply_save(struct machine_context *context, const struct command *command,
                              const uint8_t hash[REPLY_HASH_BYTES], enum conclave_code reply_code)
    MUST_USE;

/* Drops replies that are old enough. Runs once for each batch. */
enum conclave_code replies_drop_old(struct machine_context *context) MUST_USE;

/* Reads the codes of the commands of a batch. See machine_codes. */
enum conclave_code batch_codes(struct kv_transaction *transaction, uint64_t index,
                               enum conclave_code *codes, uint32_t codes_max, uint32_t *count)
    MUST_USE;

/* Records how the current command was decided, for machine_codes. */
void batch_note_code(struct machine_context *context, enum conclave_code decided);

/* Writes the codes of the batch's `count` commands, its events (from state machine version 4 on),
 * and the batch's part of REPLY_QUEUE. */
enum conclave_code batch_save(struct machine_context *context, uint32_t count) MUST_USE;

/* Starts to read the events in a record BATCH of state machine version 4 or later. `position` is
 * that of the first one. */
enum conclave_code batch_events(struct slice record, uint32_t position, struct event_reader *reader)
    MUST_USE;

#endif

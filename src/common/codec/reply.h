/* Replies to commands, as nodes send them (docs/reference/PROTOCOL.md, "Reply").
 *
 * From state machine version 4 on, the replicated state stores a refusal without its sentence. A
 * node that answers a client adds the sentence as `message`. A client that has a stored reply can
 * do the same.
 */
#ifndef CODEC_REPLY_H
#define CODEC_REPLY_H

#include "common/base/buffer.h"
#include "common/codec/reader.h"

/* Writes the sentence of a reply: its `message`, or the sentence that follows from its reason and
 * details. The sentence is empty if the command was accepted. */
void reply_sentence(const msgpack_object *reply, char text[REFUSAL_SENTENCE_BYTES]);

/* Returns true if a reply refuses a command only provisionally. Such a refusal is not stored and
 * does not consume the nonce, so the same command can still take effect later. */
bool reply_is_provisional(struct slice reply);

/* Returns true if sending a command again cannot help after a refusal with this code. */
static inline bool reply_is_permanent(enum conclave_code code)
{
    return code == CONCLAVE_EXPIRED || code == CONCLAVE_BAD_SIGNATURE ||
           code == CONCLAVE_KEY_REVOKED || code == CONCLAVE_UNKNOWN_AUTHOR ||
           code == CONCLAVE_WRONG_CLUSTER;
}

/* Appends a stored reply. Adds `message` as the last pair if it is missing. Returns the reply's
 * code, or INTERNAL if this release does not know the code. A failure to write sets the buffer's
 * status. */
enum conclave_code reply_write_answer(struct buffer *answer, struct slice reply);

#endif

/* Leaves of the transparency log. docs/reference/RECORD.md, "Leaves", is the contract.
 *
 *   command  [1, 1, index, position, time, code: str, envelope: bin 32, signature: bin 64 or 0,
 *             reply: bin 32]
 *   closing  [1, 2, index, time, [poll id: str, ...]]
 *   copy     [1, 3, ... as a command]
 *   notices  [1, 4, index, time, [internal command: bin, ...]]
 *
 * Every integer, text and array has its shortest MessagePack form. So each leaf has exactly one
 * encoding, and the decoder refuses any other.
 */
#ifndef TLOG_LEAF_H
#define TLOG_LEAF_H

#include "common/base/buffer.h"
#include "common/codec/reader.h"

#define LEAF_VERSION         1u
#define LEAF_DIGEST_BYTES    32u
#define LEAF_SIGNATURE_BYTES 64u
/* The largest size of a leaf: enough for a closing of LIMIT_OPEN_POLLS polls, and for
 * LIMIT_BATCH_NOTICES internal commands. */
#define LEAF_BYTES_MAX (128u * 1024u)

enum leaf_kind {
    LEAF_COMMAND = 1,
    LEAF_CLOSING = 2,
    LEAF_COPY = 3,
    LEAF_INTERNAL_COMMANDS = 4
};

/* A decoded leaf. Its slices point into the encoded bytes. */
struct leaf {
    enum leaf_kind kind;
    uint64_t index;
    uint64_t time_ms; /* log time of the entry */

    /* For COMMAND and COPY. */
    uint32_t position;
    struct slice code; /* the result's wire name (conclave/codes.h), such as "ok" */
    /* SHA-256 of the envelope, or of the whole command if `signature` is empty. */
    struct slice envelope;
    struct slice signature; /* empty: the command is not [envelope, signature] */
    struct slice reply;     /* SHA-256 of the reply map as it is stored */

    /* For CLOSING. */
    const msgpack_object *closes; /* close_count strings */
    uint32_t close_count;

    /* For INTERNAL_COMMANDS. */
    const msgpack_object *internal_commands; /* internal_count bins */
    uint32_t internal_count;

    struct codec_tree tree;
};

/* Returns true for the leaf of a command or of a copy: a command that was sent again after it was
 * decided. */
static inline bool leaf_is_command(const struct leaf *leaf)
{
    return leaf->kind == LEAF_COMMAND || leaf->kind == LEAF_COPY;
}

/* Append a leaf. A failure sets the buffer's status. */
void leaf_write(struct buffer *buffer, const struct leaf *leaf);
void leaf_write_closing(struct buffer *buffer, uint64_t index, uint64_t time_ms,
                        const msgpack_object *closes, uint32_t close_count);
void leaf_write_internal_commands(struct buffer *buffer, uint64_t index, uint64_t time_ms,
                                  const msgpack_object *internal_commands, uint32_t internal_count);

/* Decodes a leaf. After success, leaf_close frees it, and `bytes` must outlive it. Errors:
 * BAD_REQUEST, also for a valid leaf in another encoding; BAD_VERSION; NO_MEMORY. */
enum conclave_code leaf_decode(struct leaf *leaf, struct slice bytes) MUST_USE;
void leaf_close(struct leaf *leaf);

/* Computes the parts of a command that its leaf contains: the SHA-256 of the envelope, and the
 * signature. If the command is not the array [bin, bin 64], the digest is that of all its bytes,
 * and the signature is empty. `signature` points into the command. Errors: NO_MEMORY. */
enum conclave_code leaf_bind(struct slice command, uint8_t digest[LEAF_DIGEST_BYTES],
                             struct slice *signature) MUST_USE;

#endif

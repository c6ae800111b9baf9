/* The formats of commands and batches (docs/reference/PROTOCOL.md, "Commands" and "Batches").
 *
 * An author signs the envelope of a command. A log entry contains a batch:
 *
 *   version 1   [1, time ms, [poll id, ...], [command, ...]]
 *   version 2   [2, time ms, [poll id, ...], [command, ...], [internal command, ...]]
 *
 * The poll ids name the polls that are due to close. Each command is a bin with [envelope,
 * signature]. Each internal command is a bin with [type, ...], which the leader adds without a
 * member's signature (governance/internal_command.h).
 *
 * Releases that know only version 1 stop at a batch of version 2. So version 2 is written only if
 * the state machine version needs it (common/base/state_version.h).
 */
#ifndef CODEC_ENVELOPE_H
#define CODEC_ENVELOPE_H

#include "common/base/buffer.h"
#include "common/codec/reader.h"

#define ENVELOPE_VERSION         1u
#define ENVELOPE_CLUSTER_BYTES   16u
#define ENVELOPE_NONCE_BYTES     16u
#define ENVELOPE_SIGNATURE_BYTES 64u

/* A decoded envelope. `body` points into `tree`. All slices point into the bytes from which the
 * envelope was decoded. */
struct envelope {
    struct slice bytes;     /* the envelope itself, which is signed */
    struct slice signature; /* ENVELOPE_SIGNATURE_BYTES */
    struct slice cluster;   /* ENVELOPE_CLUSTER_BYTES */
    struct slice author;    /* a valid id */
    struct slice nonce;     /* ENVELOPE_NONCE_BYTES */
    uint64_t not_after_ms;
    struct slice kind;
    const msgpack_object *body; /* a map */
    struct codec_tree tree;
};

/* Decodes a command, but does not verify its signature. Returns BAD_REQUEST, BAD_VERSION, TOO_LARGE
 * (over LIMIT_COMMAND_BYTES) or NO_MEMORY, with `error` set. After success the caller frees the
 * envelope with envelope_close. `command` must outlive the envelope. */
enum conclave_code envelope_decode(struct envelope *envelope, struct slice command,
                                   struct codec_error *error) MUST_USE;
void envelope_close(struct envelope *envelope);

/* Returns the kind of a command as a slice into `command`, or an empty slice if the bytes are not a
 * command. This is cheap, because the body is decoded only if the command has an unusual
 * encoding. */
struct slice envelope_kind(struct slice command);

/* Writes the envelope up to its body. The caller then writes the body, which is one map. Uses only
 * cluster, author, nonce, not_after_ms and kind of `head`. */
void envelope_write_head(struct buffer *buffer, const struct envelope *head);

/* Writes a command: [envelope, signature]. */
void envelope_write_command(struct buffer *buffer, struct slice envelope, struct slice signature);

/* Returns whether an id is valid: 1 to LIMIT_ID_BYTES bytes, a letter or digit first, then letters,
 * digits and . _ - : + */
bool envelope_id_valid(struct slice id);

/* Returns whether a label is valid: 1 to LIMIT_LABEL_BYTES letters, digits and _ - . : */
bool envelope_label_valid(struct slice label);

#define BATCH_FIRST                  1u
#define BATCH_WITH_INTERNAL_COMMANDS 2u
/* Means the same as the format before it. The leader uses it to raise the state machine version, so
 * that a node of 1.1.0 stops there and asks for a newer program, instead of finding a corrupt log.
 */
#define BATCH_RAISING 3u

/* A decoded batch. The arrays point into `tree`, and their strings into the log entry. */
struct batch {
    uint32_t version;
    uint64_t time_ms;
    const msgpack_object *closes; /* close_count strings */
    uint32_t close_count;
    const msgpack_object *commands; /* command_count bins */
    uint32_t command_count;
    const msgpack_object *internal_commands; /* internal_count bins; none in version 1 */
    uint32_t internal_count;
    struct codec_tree tree;
};

/* Decodes a batch. Returns BAD_REQUEST, BAD_VERSION or NO_MEMORY. Batches come from this node's
 * log, so BAD_REQUEST means that the log is corrupt or foreign. */
enum conclave_code batch_decode(struct batch *batch, struct slice data) MUST_USE;
void batch_close(struct batch *batch);

/* The parts from which a batch is written. */
struct batch_parts {
    uint32_t version; /* BATCH_FIRST has no internal commands */
    uint64_t time_ms;
    const struct slice *closes;
    uint32_t close_count;
    const struct slice *commands;
    uint32_t command_count;
    const struct slice *internal_commands;
    uint32_t internal_count;
};

void batch_write_parts(struct buffer *buffer, const struct batch_parts *parts);

#endif

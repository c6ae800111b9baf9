/* Signed notes (C2SP signed-note), with two kinds of signatures: plain Ed25519 (0x01) and
 * timestamped Ed25519 cosignatures (0x04, C2SP tlog-cosignature "cosignature/v1").
 *
 *   text, ending in a newline
 *   <empty line>
 *   — <key name> base64(key id || signature)      once or more; the id is a big-endian u32
 *
 * A key is identified by its name and id. The id is the start of SHA-256(name || "\n" || type ||
 * public key). Signatures by other keys are ignored, whatever they contain.
 */
#ifndef TLOG_NOTE_H
#define TLOG_NOTE_H

#include <conclave/codes.h>

#include "common/base/buffer.h"

#define NOTE_BYTES_MAX        (256u * 1024u)
#define NOTE_SIGNATURES_MAX   64u
#define NOTE_NAME_BYTES_MAX   255u
#define NOTE_PUBLIC_KEY_BYTES 32u
#define NOTE_ED25519_BYTES    64u
#define NOTE_COSIGNED_BYTES   72u /* a cosignature: 8 bytes of time, then the signature */

enum note_key_type {
    NOTE_ED25519 = 0x01,
    NOTE_COSIGNATURE = 0x04
};

struct note_key {
    enum note_key_type type;
    uint32_t id;
    uint8_t public_key[NOTE_PUBLIC_KEY_BYTES];
    char name[NOTE_NAME_BYTES_MAX + 1];
};

/* Returns true if the name is not empty, is valid UTF-8, and has no Unicode spaces, control
 * characters or plus signs. */
bool note_name_valid(struct slice name);

/* Creates a key. Returns BAD_VALUE if the name is invalid. */
enum conclave_code note_key_init(struct note_key *key, struct slice name, enum note_key_type type,
                                 const uint8_t public_key[NOTE_PUBLIC_KEY_BYTES]) MUST_USE;

/* Writes a verifier key as text: "<name>+<hex id>+<base64 of type and key>". */
void note_key_write(struct buffer *buffer, const struct note_key *key);

struct note_signature {
    struct slice name;
    uint32_t key_id;
    /* the signature's full size, which may exceed sizeof bytes */
    uint32_t size;
    uint8_t bytes[NOTE_COSIGNED_BYTES]; /* the signature, truncated if it is longer */
};

/* A decoded note. Slices point into the encoded bytes. */
struct note {
    struct slice text; /* includes the last newline */
    unsigned signature_count;
    struct note_signature signatures[NOTE_SIGNATURES_MAX];
};

/* Decodes a note. Errors: BAD_REQUEST for a wrong form; TOO_LARGE for too many bytes or
 * signatures. */
enum conclave_code note_decode(struct note *note, struct slice bytes) MUST_USE;

enum note_verdict {
    NOTE_NOT_SIGNED, /* no signature with this key's name and id */
    NOTE_SIGNED,
    NOTE_FORGED /* an invalid signature: refuse the whole note */
};

/* Verifies the signature by a key. If it is SIGNED, sets `time_s` to the time of a cosignature, or
 * 0 for a plain signature. `time_s` may be NULL. Errors: NO_MEMORY. */
enum conclave_code note_verify(const struct note *note, const struct note_key *key,
                               enum note_verdict *verdict, uint64_t *time_s) MUST_USE;

/* Writes the bytes that a key of this type signs. `time_s` is used only for cosignatures. */
void note_write_message(struct buffer *buffer, enum note_key_type type, uint64_t time_s,
                        struct slice text);

/* Sets `valid` if the Ed25519 signature belongs to this message. Errors: NO_MEMORY. */
enum conclave_code note_check_signature(const struct note_key *key, uint64_t time_s,
                                        struct slice text,
                                        const uint8_t signature[NOTE_ED25519_BYTES], bool *valid)
    MUST_USE;

/* Write a note after its text: first note_write_separator, then each signature. */
void note_write_separator(struct buffer *buffer);
void note_write_signature(struct buffer *buffer, const struct note_key *key, uint64_t time_s,
                          const uint8_t signature[NOTE_ED25519_BYTES]);

/* Appends base64 with padding (RFC 4648, section 4), the form used in all texts of the transparency
 * log. */
void note_write_base64(struct buffer *buffer, struct slice bytes);

/* Decodes base64 strictly, and sets `size` to the number of bytes. Errors: BAD_REQUEST; TOO_LARGE
 * if they exceed `capacity`. */
enum conclave_code note_read_base64(struct slice text, uint8_t *bytes, size_t capacity,
                                    size_t *size) MUST_USE;

/* Parses an unsigned decimal number without leading zeros. */
bool note_read_number(struct slice text, uint64_t *value) MUST_USE;

/* Removes the next line from `rest`, and returns it without its newline. Returns false if there is
 * no newline. */
bool note_next_line(struct slice *rest, struct slice *line) MUST_USE;

#endif

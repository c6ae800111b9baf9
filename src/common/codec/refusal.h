/* Refusals as data: a reason and its details.
 *
 * Each reason is a row of the table in common/codec/refusals/. A handler or a decoder names the
 * reason, and passes the details that its row lists:
 *
 *     return codec_refuse(error, REFUSAL_FIELD_MISSING, .field = slice_of_text("title"));
 *
 * The replicated state stores only the data. A node that answers a client, or a program that shows
 * a reply, makes the sentence from the data. So releases with different sentences still agree on
 * the state.
 */
#ifndef CODEC_REFUSAL_H
#define CODEC_REFUSAL_H

#include <conclave/codes.h>
#include <msgpack.h>

#include "common/base/assert.h"
#include "common/base/slice.h"

/* The details: X(NAME, name, TYPE). TEXT: struct slice; INTEGER: int64_t; the others: uint64_t.
 * They are stored in this order, so add new ones at the end. */
#define REFUSAL_DETAILS(X)                                        \
    X(FIELD, field, TEXT) /* in a command's body */               \
    X(KIND, kind, TEXT)   /* of a command */                      \
    X(MEMBER, member, TEXT)                                       \
    X(POLL, poll, TEXT)                                           \
    X(QUESTION, question, TEXT)                                   \
    X(PROPOSAL, proposal, TEXT)                                   \
    X(POLICY, policy, TEXT)                                       \
    X(DECISION, decision, TEXT)                                   \
    X(LABEL, label, TEXT) /* a class, a role or a domain */       \
    X(VALUE, value, TEXT) /* the refused value */                 \
    X(OTHER, other, TEXT) /* the other member or decision */      \
    X(STATE, state, TEXT) /* of a poll, member, proposal, etc. */ \
    X(SCORE, score, INTEGER)                                      \
    X(GOT, got, NUMBER)     /* the actual number */               \
    X(LEAST, least, NUMBER) /* the lowest allowed number */       \
    X(LIMIT, limit, NUMBER) /* the highest allowed number */      \
    X(EXPECTED, expected, NUMBER)                                 \
    X(CURRENT, current, NUMBER)                                   \
    X(MIN, min, NUMBER)                                           \
    X(MAX, max, NUMBER)                                           \
    X(NUMERATOR, numerator, NUMBER)                               \
    X(DENOMINATOR, denominator, NUMBER)                           \
    X(COUNT, count, NUMBER)                                       \
    X(TOTAL, total, NUMBER)                                       \
    X(POSITION, position, NUMBER)                                 \
    X(ENTRY, entry, NUMBER)                                       \
    X(NODE, node, NUMBER)                                         \
    X(BYTE, byte, BYTE) /* shown as a hexadecimal number */       \
    X(TIME, time, TIME)                                           \
    X(NOW, now, TIME)                                             \
    X(GOT_MS, got_ms, DURATION)                                   \
    X(LIMIT_MS, limit_ms, DURATION)                               \
    X(COMMENT, comment, NUMBER)                                   \
    X(TASK, task, NUMBER)                                         \
    X(TRACK, track, TEXT)                                         \
    X(STEP, step, TEXT) /* of a track */                          \
    X(MEETING, meeting, TEXT)                                     \
    X(GROUP, group, TEXT)                                         \
    X(POWER, power, TEXT)

enum refusal_reason {
    REFUSAL_NONE, /* there is only a code or a text */
#define X(reason, name, code, details, sentence) REFUSAL_##reason,
#include "common/codec/refusals/all.def"
#undef X
    REFUSAL_COUNT
};

/* The values of all details. Each refusal uses those that its row names. */
struct refusal_details {
#define REFUSAL_C_TEXT       struct slice
#define REFUSAL_C_INTEGER    int64_t
#define REFUSAL_C_NUMBER     uint64_t
#define REFUSAL_C_BYTE       uint64_t
#define REFUSAL_C_TIME       uint64_t /* milliseconds since 1970 */
#define REFUSAL_C_DURATION   uint64_t /* milliseconds */
#define X(upper, name, type) REFUSAL_C_##type name;
    REFUSAL_DETAILS(X)
#undef X
};

#define REFUSAL_TEXT_BYTES    64u  /* longer texts are cut at a character boundary */
#define REFUSAL_DETAILS_BYTES 400u /* enough for packed details with up to five texts */

/* A refusal with its details as a MessagePack map. */
struct refusal {
    enum refusal_reason reason;
    uint32_t size;
    uint8_t details[REFUSAL_DETAILS_BYTES];
};

enum conclave_code refusal_code(enum refusal_reason reason);
const char *refusal_name(enum refusal_reason reason);

/* Returns the refusal with this stable name, or REFUSAL_NONE. */
enum refusal_reason refusal_from_name(struct slice name);

/* Sets `refusal`. Omits details that the reason's row does not name, and cuts long texts. */
void refusal_pack(struct refusal *refusal, enum refusal_reason reason,
                  const struct refusal_details *details);

/* Reads a map of details. Missing details are 0 or empty. Returns BAD_REQUEST for an invalid
 * map. */
enum conclave_code refusal_unpack(const msgpack_object *map, struct refusal_details *details)
    MUST_USE;

/* How times and durations are written. */
enum refusal_style {
    REFUSAL_FOR_PEOPLE,  /* "2026-09-21 14:13:20Z", "2 h" */
    REFUSAL_MILLISECONDS /* "1790000000000", "7200000" */
};

/* Writes `sentence` with the values of its details, cut to whole characters. */
void refusal_write(char *text, size_t size, const char *sentence,
                   const struct refusal_details *details, enum refusal_style style);

/* Writes the sentence of a refusal for people. */
#define REFUSAL_SENTENCE_BYTES 512u
void refusal_write_sentence(char *text, size_t size, enum refusal_reason reason,
                            const struct refusal_details *details);

#endif

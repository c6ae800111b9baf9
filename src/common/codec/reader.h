/* Reads MessagePack from untrusted sources, with msgpack-c's unpacker.
 *
 * codec_scan finds the end of one value in a stream without allocating. codec_parse turns the bytes
 * of one value into a tree, whose strings point into the input. Both refuse values that are nested
 * deeper than LIMIT_NESTING, and lengths that the input cannot contain. So a sender cannot cause
 * large allocations by declaring large lengths. Invalid input always leads to an error, never to an
 * assertion.
 */
#ifndef CODEC_READER_H
#define CODEC_READER_H

#include <conclave/codes.h>
#include <msgpack.h>

#include "common/base/assert.h"
#include "common/base/slice.h"
#include "common/codec/refusal.h"

/* The progress of a scan over a growing input. Set it to zeros before each value. */
struct codec_scan {
    size_t offset; /* bytes scanned */
    size_t depth;  /* open arrays and maps */
    bool started;
    uint32_t remaining[17]; /* values still to come at each depth (LIMIT_NESTING + 1) */
};

enum codec_scan_result {
    CODEC_SCAN_COMPLETE,
    CODEC_SCAN_INCOMPLETE,
    CODEC_SCAN_MALFORMED
};

/* Continues to scan `input`, which has the same bytes as in the previous call and more after them.
 *
 * COMPLETE: the value is the first scan->offset bytes. MALFORMED: the input is not MessagePack
 * (0xc1), is nested too deeply, declares a length over LIMIT_PEER_FRAME_BYTES, or has an ext type,
 * which none of our formats use. */
enum codec_scan_result codec_scan(struct codec_scan *scan, struct slice input) MUST_USE;

/* Counts the values that follow each other in `input`. An array or a map counts as one. Returns
 * false if the input is malformed, or ends within a value. */
bool codec_count_values(struct slice input, size_t *count) MUST_USE;

/* A parsed value and the memory of its arrays and maps. */
struct codec_tree {
    msgpack_zone *zone; /* msgpack-c's allocation arena; NULL: not allocated */
    msgpack_object root;
};

/* Parses one value that fills `input` exactly. Returns BAD_REQUEST if the value is malformed,
 * nested too deeply, incomplete or followed by more bytes, or NO_MEMORY. After success the caller
 * frees the tree with codec_tree_close. `input` must outlive the tree. A tree of zeros may be
 * closed too. */
enum conclave_code codec_parse(struct codec_tree *tree, struct slice input) MUST_USE;
void codec_tree_close(struct codec_tree *tree);

/* Parses one of many messages and reuses the tree's memory. codec_scan must have found that `input`
 * is one whole value. The tree must be all zeros, or emptied by codec_tree_empty. After an error it
 * is empty. */
enum conclave_code codec_parse_next(struct codec_tree *tree, struct slice input) MUST_USE;
void codec_tree_empty(struct codec_tree *tree);

/* --- Typed access to one value. BAD_REQUEST for another type or a value out of range. --- */
enum conclave_code codec_get_u64(const msgpack_object *object, uint64_t *value) MUST_USE;
enum conclave_code codec_get_i64(const msgpack_object *object, int64_t *value) MUST_USE;
enum conclave_code codec_get_bool(const msgpack_object *object, bool *value) MUST_USE;
enum conclave_code codec_get_string(const msgpack_object *object, struct slice *value)
    MUST_USE; /* str, valid UTF-8 */
enum conclave_code codec_get_bytes(const msgpack_object *object, struct slice *value)
    MUST_USE; /* bin */

/* Returns the elements of an array. BAD_REQUEST if the value is no array, or its size is out of
 * range. */
enum conclave_code codec_get_array(const msgpack_object *object, uint32_t count_min,
                                   uint32_t count_max, const msgpack_object **items,
                                   uint32_t *count) MUST_USE;

/* --- Maps with text keys, decoded by a table of fields. --- */
enum codec_field_type {
    CODEC_U64,    /* uint64_t */
    CODEC_I64,    /* int64_t */
    CODEC_BOOL,   /* bool */
    CODEC_STRING, /* struct slice, UTF-8 */
    CODEC_BYTES,  /* struct slice */
    CODEC_ANY,    /* const msgpack_object * */
    CODEC_ARRAY,  /* const msgpack_object * that is an array */
    CODEC_MAP     /* const msgpack_object * that is a map */
};

struct codec_field {
    const char *name;
    enum codec_field_type type;
    bool required;
    /* The offset of the value in the caller's struct. The value stays unchanged if an optional
     * field is missing. */
    size_t offset;
    /* minimum: bytes of STRING and BYTES, items of ARRAY and MAP, or the value of U64 */
    size_t size_min;
    size_t size_max; /* maximum; 0: no limit */
};

/* An error as a sentence, such as "field \"closes_at\": expected an unsigned integer". Decoders of
 * commands also set the refusal as data. */
#define CODEC_ERROR_BYTES 192u
struct codec_error {
    char text[CODEC_ERROR_BYTES];
    struct refusal refusal; /* REFUSAL_NONE: only the text is set */
};

/* Decodes a map into `target` by a table of at most 64 fields.
 *
 * Returns BAD_REQUEST, with `error` set, for a missing required field, a wrong type, a size out of
 * range, a key that is not a string, a repeated field, or (if `strict`) an unknown key. `target`
 * may then be partly changed. */
enum conclave_code codec_decode_map(const msgpack_object *object, const struct codec_field *fields,
                                    size_t field_count, bool strict, void *target,
                                    struct codec_error *error) MUST_USE;

/* Sets the refusal and its sentence, and returns its code:
 *     return codec_refuse(error, REFUSAL_FIELD_MISSING, .field = slice_of_text("title")); */
#define codec_refuse(error_, reason_, ...) \
    codec_refuse_with(error_, reason_, &(const struct refusal_details){__VA_ARGS__})
enum conclave_code codec_refuse_with(struct codec_error *error, enum refusal_reason reason,
                                     const struct refusal_details *details) MUST_USE;

/* Sets the error's text as printf does, and cuts it at its maximum length. */
void codec_error_set(struct codec_error *error, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

#endif

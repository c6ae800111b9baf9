/* See sealed_ballot.h. */
#include "common/hidden/sealed_ballot.h"

#include <conclave/limits.h>
#include <sodium.h>

#include "common/base/mutant.h"
#include "common/base/memory.h"
#include "common/codec/object.h"
#include "common/codec/writer.h"

#define FORMAT 1u

enum {
    AT_FORMAT,
    AT_POLL,
    AT_MEMBER,
    AT_ROUND,
    AT_ANSWERS,
    AT_BY,
    FIELDS
};

bool sealed_ballot_size_valid(size_t size)
{
    return size > SEALED_BOX_EXTRA_BYTES && size <= LIMIT_BALLOT_BYTES &&
           (size - SEALED_BOX_EXTRA_BYTES) % SEALED_BALLOT_BLOCK_BYTES == 0;
}

/* Pads the plaintext within its buffer, and appends its sealed box. */
static enum conclave_code seal(struct buffer *box, struct buffer *plain, struct point key)
{
    size_t padded;
    if (sodium_pad(&padded, plain->data, plain->size, SEALED_BALLOT_BLOCK_BYTES, plain->limit) !=
            0 ||
        !sealed_ballot_size_valid(padded + SEALED_BOX_EXTRA_BYTES)) {
        return CONCLAVE_TOO_LARGE;
    }
    uint8_t *target = buffer_reserve(box, padded + SEALED_BOX_EXTRA_BYTES);
    if (target == NULL) {
        return box->status;
    }
    if (!sealed_box_make(target, slice_of(plain->data, padded), key)) {
        return CONCLAVE_BAD_VALUE;
    }
    box->size += padded + SEALED_BOX_EXTRA_BYTES;
    return CONCLAVE_OK;
}

enum conclave_code sealed_ballot_make(struct buffer *box, struct point key,
                                      const struct sealed_ballot_owner *owner, struct slice answers,
                                      struct slice by)
{
    /* All memory is reserved first, because a growing buffer would leave copies behind. */
    struct buffer plain;
    buffer_init(&plain, LIMIT_BALLOT_BYTES);
    if (buffer_reserve(&plain, plain.limit) == NULL) {
        return plain.status;
    }
    codec_write_array(&plain, FIELDS);
    codec_write_u64(&plain, FORMAT);
    codec_write_string(&plain, owner->poll);
    codec_write_string(&plain, owner->member);
    codec_write_u64(&plain, owner->round);
    codec_write_raw(&plain, answers);
    if (by.size > 0) {
        codec_write_raw(&plain, by);
    } else {
        codec_write_nil(&plain);
    }
    enum conclave_code code = plain.status == CONCLAVE_OK ? seal(box, &plain, key) : plain.status;
    sodium_memzero(plain.data, plain.capacity);
    buffer_close(&plain);
    return code;
}

static bool is_number(const msgpack_object *object, uint64_t expected)
{
    uint64_t number;
    return codec_get_u64(object, &number) == CONCLAVE_OK && number == expected;
}

static enum conclave_code parse(struct sealed_ballot *ballot,
                                const struct sealed_ballot_owner *owner)
{
    size_t size;
    if (sodium_unpad(&size, ballot->plain, ballot->plain_size, SEALED_BALLOT_BLOCK_BYTES) != 0) {
        return CONCLAVE_BAD_VALUE;
    }
    enum conclave_code code = codec_parse(&ballot->tree, slice_of(ballot->plain, size));
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NO_MEMORY ? code : CONCLAVE_BAD_VALUE;
    }
    const msgpack_object *fields;
    uint32_t count;
    if (codec_get_array(&ballot->tree.root, FIELDS, FIELDS, &fields, &count) != CONCLAVE_OK ||
        !is_number(&fields[AT_FORMAT], FORMAT) || !codec_is_text(&fields[AT_POLL], owner->poll) ||
        (!codec_is_text(&fields[AT_MEMBER], owner->member) && !MUTANT(copied_ballot_counts)) ||
        !is_number(&fields[AT_ROUND], owner->round)) {
        return CONCLAVE_BAD_VALUE;
    }
    ballot->answers = &fields[AT_ANSWERS];
    ballot->by = fields[AT_BY].type == MSGPACK_OBJECT_NIL ? NULL : &fields[AT_BY];
    return CONCLAVE_OK;
}

enum conclave_code sealed_ballot_open(struct sealed_ballot *ballot, struct slice box,
                                      const struct sealed_box_key *key,
                                      const struct sealed_ballot_owner *owner)
{
    *ballot = (struct sealed_ballot){0};
    if (!sealed_ballot_size_valid(box.size)) {
        return CONCLAVE_BAD_VALUE;
    }
    ballot->plain_size = box.size - SEALED_BOX_EXTRA_BYTES;
    ballot->plain = memory_allocate(ballot->plain_size);
    if (ballot->plain == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = sealed_box_open(ballot->plain, box, key) ? parse(ballot, owner)
                                                                       : CONCLAVE_BAD_VALUE;
    if (code != CONCLAVE_OK) {
        sealed_ballot_close(ballot);
    }
    return code;
}

void sealed_ballot_close(struct sealed_ballot *ballot)
{
    codec_tree_close(&ballot->tree);
    if (ballot->plain != NULL) {
        sodium_memzero(ballot->plain, ballot->plain_size);
        memory_free(ballot->plain);
    }
    *ballot = (struct sealed_ballot){0};
}

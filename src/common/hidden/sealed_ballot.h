/* A sealed ballot: the MessagePack array [1, poll, member, round, answers, by or nil], padded to a
 * multiple of 1,024 bytes (sodium_pad), in a sealed box to the key of the round. It names its poll,
 * member and round, so that a copy of somebody else's ballot is void. */
#ifndef HIDDEN_SEALED_BALLOT_H
#define HIDDEN_SEALED_BALLOT_H

#include "common/base/buffer.h"
#include "common/codec/reader.h"
#include "common/hidden/sealed_box.h"

#define SEALED_BALLOT_BLOCK_BYTES 1024u

/* Whose ballot it is. */
struct sealed_ballot_owner {
    struct slice poll, member;
    uint32_t round;
};

/* Appends a sealed ballot to `box`. `answers` and `by` are packed as in an ordinary ballot.cast,
 * and an empty `by` means nil. The caller wipes them. Returns BAD_VALUE if the key is not in the
 * group, TOO_LARGE above LIMIT_BALLOT_BYTES or the buffer's limit, or NO_MEMORY. */
enum conclave_code sealed_ballot_make(struct buffer *box, struct point key,
                                      const struct sealed_ballot_owner *owner, struct slice answers,
                                      struct slice by) MUST_USE;

/* Returns whether a sealed ballot can have this size. */
bool sealed_ballot_size_valid(size_t size);

/* An opened ballot. The rules of the poll have not been applied to it. */
struct sealed_ballot {
    const msgpack_object *answers; /* any value */
    const msgpack_object *by;      /* any value but nil; NULL: none */
    struct codec_tree tree;
    uint8_t *plain;
    size_t plain_size;
};

/* Opens a ballot. Returns BAD_VALUE if it is void, because it does not open, is malformed or has
 * another owner. Or NO_MEMORY. After success, sealed_ballot_close wipes and frees it. A ballot that
 * failed to open, or is all zeros, may be closed too. */
enum conclave_code sealed_ballot_open(struct sealed_ballot *ballot, struct slice box,
                                      const struct sealed_box_key *key,
                                      const struct sealed_ballot_owner *owner) MUST_USE;
void sealed_ballot_close(struct sealed_ballot *ballot);

#endif

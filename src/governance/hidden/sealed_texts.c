/* See sealed_texts.h. */
#include "governance/hidden/sealed_texts.h"

#include "governance/hidden/unseal.h"
#include "governance/state/query.h"

enum conclave_code sealed_texts_open(struct sealed_texts *texts, const struct envelope *envelope,
                                     uint32_t round, struct sealed_ballot *ballot)
{
    const msgpack_object *poll = query_map_value(envelope->body, "poll");
    const msgpack_object *hidden = query_map_value(envelope->body, "hidden");
    struct sealed_ballot_owner owner = {.member = envelope->author, .round = round};
    struct slice box;
    ASSERT(round >= 1 && round <= HIDDEN_ROUNDS);
    *ballot = (struct sealed_ballot){0};
    if (round > texts->hidden->secret_count || poll == NULL || hidden == NULL ||
        codec_get_string(poll, &owner.poll) != CONCLAVE_OK ||
        codec_get_bytes(hidden, &box) != CONCLAVE_OK) {
        return CONCLAVE_BAD_VALUE;
    }
    struct sealed_box_key *key = &texts->keys[round - 1];
    texts->derived[round - 1] = texts->derived[round - 1] || unseal_key(texts->hidden, round, key);
    return texts->derived[round - 1] ? sealed_ballot_open(ballot, box, key, &owner)
                                     : CONCLAVE_BAD_VALUE;
}

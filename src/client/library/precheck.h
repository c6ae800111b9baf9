/* Checks a ballot as the state machine will, from the answers of a node. The checks themselves are
 * those of common/ballot/form.h. */
#ifndef CLIENT_PRECHECK_H
#define CLIENT_PRECHECK_H

#include "common/codec/reader.h"

struct precheck_facts {
    const msgpack_object *poll;   /* the answer of poll.get */
    const msgpack_object *voter;  /* the voter's item of poll.roll */
    const msgpack_object *member; /* the answer of member.get for the voter */
    /* the answer of ballot.get for the ballot that this one replaces; NULL: none */
    const msgpack_object *earlier;
};

/* Checks the fields `answers` and `by` (NULL: none) of a ballot. Returns the code with which the
 * state machine would refuse it, and sets `error->refusal`. */
enum conclave_code precheck_ballot(const struct precheck_facts *facts,
                                   const msgpack_object *answers, const msgpack_object *by,
                                   struct codec_error *error) MUST_USE;

#endif

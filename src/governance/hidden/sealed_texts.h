/* Reads the rationales and `by` of opened ballots for queries. As for other ballots, only the log
 * has them. It has them sealed, and the poll has the secret key. */
#ifndef GOVERNANCE_SEALED_TEXTS_H
#define GOVERNANCE_SEALED_TEXTS_H

#include "common/hidden/sealed_ballot.h"
#include "governance/poll/poll.h"

/* The keys of a poll's opened rounds, so that a page of ballots derives them only once. */
struct sealed_texts {
    const struct poll_hidden *hidden;
    bool derived[HIDDEN_ROUNDS];
    struct sealed_box_key keys[HIDDEN_ROUNDS];
};

/* Opens the ballot in a ballot.cast of this round. Returns BAD_VALUE if the round has not been
 * opened, or the command has no ballot that opens. The caller closes `ballot` in any case. */
enum conclave_code sealed_texts_open(struct sealed_texts *texts, const struct envelope *envelope,
                                     uint32_t round, struct sealed_ballot *ballot) MUST_USE;

#endif

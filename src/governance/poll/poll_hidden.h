/* What a sealed or secret poll has beside the fields of every poll (record HIDDEN).
 * governance/hidden/hidden.h tells how it changes. */
#ifndef GOVERNANCE_POLL_HIDDEN_H
#define GOVERNANCE_POLL_HIDDEN_H

#include "governance/member/trustee.h"
#include "governance/policy/hiding.h"

#define HIDDEN_ROUNDS     2u
#define HIDDEN_WORD_BYTES 32u /* a point or a scalar */

/* The numbers are stored. */
enum poll_phase {
    PHASE_PREPARING = 1, /* the trustees make the key of this round */
    PHASE_OPEN,          /* members cast ballots */
    PHASE_OPENING,       /* the round has closed */
    PHASE_ENDED          /* the poll's state is no longer open */
};

struct poll_hidden {
    /* Frozen when the poll opens. */
    struct hiding hiding; /* with the defaults filled in */
    struct trustee_list trustees;

    /* Progress. */
    enum poll_phase phase;
    uint32_t round;                 /* from 1 */
    uint64_t ready_at_ms;           /* when this round got its key; 0: not yet */
    uint8_t key[HIDDEN_WORD_BYTES]; /* its public key, if `ready_at_ms` is set */
};

#endif

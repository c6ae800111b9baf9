/* The phases of a replica and the legal transitions between them. */
#include "node/consensus/phase.h"

#include "node/consensus/core.h"

#define TO(phase_) (1u << (phase_))

/* The phases that may follow each phase. */
static const unsigned transitions[] = {
    [PHASE_RUNNING] = TO(PHASE_SUSPENDED) | TO(PHASE_QUARANTINED) | TO(PHASE_FAILED),
    [PHASE_SUSPENDED] = TO(PHASE_RUNNING) | TO(PHASE_QUARANTINED) | TO(PHASE_FAILED),
    [PHASE_QUARANTINED] = 0,
    [PHASE_FAILED] = 0,
};

const unsigned phase_activities[] = {
    [PHASE_RUNNING] = PHASE_REPLIES | PHASE_STEPS | PHASE_MESSAGES,
    [PHASE_SUSPENDED] = PHASE_REPLIES | PHASE_STEPS,
    [PHASE_QUARANTINED] = PHASE_REPLIES,
    [PHASE_FAILED] = 0,
};

/* Returns true if the rest of the replica agrees with its phase. */
static bool invariant(const struct replica *replica)
{
    bool vote_is_saved = replica->disk_space.vote_ms == 0;
    switch (replica->phase) {
    case PHASE_RUNNING:
        return vote_is_saved;
    case PHASE_SUSPENDED:
        return !vote_is_saved;
    case PHASE_QUARANTINED:
        return replica->checkpoints.diverged;
    case PHASE_FAILED:
        return true;
    }
    return false;
}

void phase_enter(struct replica *replica, enum replica_phase next)
{
    ASSERT((transitions[replica->phase] & TO(next)) != 0);
    replica->phase = next;
    ASSERT(invariant(replica));
}

/* Decides which checkpoints a trustee heeds, and keeps its trust anchor (proof/audit/anchor.h).
 *
 * The anchor advances only after a survey has found no other log. A trustee that had replayed a
 * false log first would otherwise take the honest nodes for former signers. The first anchor needs
 * several signers. Until then any chain from the founders counts. But a lone founder can invent
 * successors, so its logs are in doubt until the trustee's configured endpoints back one
 * (survey.h). A trustee in doubt takes no step, and finds no fork.
 *
 * The file is [signer set, checkpoint: bin, [address: str, ...]] in MessagePack. Its name has the
 * cluster's id, so a trustee that is pointed to a restored cluster starts without an anchor. */
#ifndef CONCLAVE_TRUSTEE_TRUST_H
#define CONCLAVE_TRUSTEE_TRUST_H

#include "client/library/address.h"
#include "services/trustee/home.h"
#include "shared/receipts/replay.h"

#define TRUST_ENDPOINTS (LIMIT_ENDPOINTS + 2 * LIMIT_NODES)

struct trust {
    const struct home *home;
    struct replay_head verified; /* the largest checkpoint that was verified */
    struct buffer note;          /* its text */
    struct signer_set signers;   /* its signers; empty: nothing was verified */
    struct signer_set anchor;    /* the founders until `anchor_leaves` is set */
    uint64_t anchor_leaves;      /* the size of the stored checkpoint; 0: none */
    bool is_backed;              /* the configured endpoints have backed `signers` */
    /* The endpoints of the home, and then the other nodes of the verified log. */
    char endpoints[TRUST_ENDPOINTS][CLIENT_ADDRESS_TEXT_BYTES];
    size_t endpoint_count;
};

/* Reads the stored anchor. A damaged one is logged, and counts as none. */
void trust_open(struct trust *trust, const struct home *home);
void trust_close(struct trust *trust);

/* Notes that `note` covers the replay, which continues all that was verified before. */
void trust_advance(struct trust *trust, const struct replay *replay, struct slice note);

/* Updates the endpoints from a covered replay. Errors: those of audit_query; LIMIT_REACHED. */
enum conclave_code trust_learn_nodes(struct trust *trust, const struct replay *replay) MUST_USE;

/* Makes the verified checkpoint the anchor, and stores it. A failure is logged. */
void trust_keep(struct trust *trust);

bool trust_rests_on_lone_founder(const struct trust *trust);
bool trust_is_in_doubt(const struct trust *trust);

/* Returns whether an answer to record.checkpoint has a say about a log that is in doubt: it names
 * this cluster, and is not by the lone founder. It need not verify, because a chair may have
 * appointed its signers. */
bool trust_has_say(const struct trust *trust, const msgpack_object *answer);

/* What a checkpoint proves if it contradicts the verified one. */
enum trust_weight {
    TRUST_NOTHING, /* it is not final, or is by former signers */
    TRUST_FORK,
    TRUST_MISLED /* a lone founder may have forged the verified log */
};

/* Weighs an answer to record.checkpoint. */
enum trust_weight trust_weigh(const struct trust *trust, const msgpack_object *answer);

#endif

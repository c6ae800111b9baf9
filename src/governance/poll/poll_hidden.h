/* What a sealed or secret poll has beside the fields of every poll (record HIDDEN). It is loaded
 * and saved with the poll's progress. governance/hidden/hidden.h tells how it changes. */
#ifndef GOVERNANCE_POLL_HIDDEN_H
#define GOVERNANCE_POLL_HIDDEN_H

#include "common/hidden/sealed_box.h"
#include "governance/policy/hiding.h"
#include "governance/trustee/trustee.h"

#define HIDDEN_ROUNDS     2u
#define HIDDEN_WORD_BYTES 32u                        /* a point or a scalar */
#define HIDDEN_MIXES      (LIMIT_TRUSTEES / 2u + 1u) /* the greatest `need` */
#define HIDDEN_KEY_MS     UINT64_C(600000) /* trustees may always take this long for a first key */

/* The numbers are stored. */
enum poll_phase {
    PHASE_PREPARING = 1, /* the trustees make the key of this round */
    PHASE_OPEN,          /* members cast ballots */
    PHASE_OPENING,       /* the round has closed */
    PHASE_ENDED          /* the poll's state is no longer open */
};

/* In a set of trustees, bit i stands for trustees.members[i]. */
struct poll_hidden {
    /* Frozen when the poll opens. */
    struct hiding hiding; /* with the defaults filled in */
    struct trustee_list trustees;

    enum poll_phase phase;
    uint32_t round;                 /* from 1 */
    uint64_t ready_at_ms;           /* when this round got its key; 0: not yet */
    uint8_t key[HIDDEN_WORD_BYTES]; /* its public key, if `ready_at_ms` is set */
    uint32_t void_count;            /* of both rounds */
    uint8_t answered;               /* the trustees who have sent their share or result */
    bool counted;                   /* the tallies have all ballots of the first round */

    /* The latest close. All zeros before the first one, and while the second round is open. */
    uint64_t closed_at_ms;
    uint64_t open_by_ms; /* until when the poll waits for its trustees */
    uint8_t closer_size; /* of the id of the chair who closed it; 0: the deadline did */
    uint8_t closer[LIMIT_ID_BYTES];

    /* Only for a sealed poll. */
    uint8_t shares[LIMIT_TRUSTEES][HIDDEN_WORD_BYTES]; /* of `answered`, until the key is known */
    uint32_t secret_count;                             /* rounds whose secret key is known */
    uint8_t secrets[HIDDEN_ROUNDS][HIDDEN_WORD_BYTES];
    /* They follow from `secrets`, but deriving one takes longer than opening a ballot. */
    struct sealed_box_key box_keys[HIDDEN_ROUNDS];
    uint32_t revisions;                /* members who have cast a ballot in the second round */
    uint32_t changed[LIMIT_QUESTIONS]; /* those whose answer to a question has changed */

    /* Only for a secret poll. */
    uint32_t ballot_bytes;       /* the size of every ballot */
    uint8_t mixed[HIDDEN_MIXES]; /* for each step, the trustees who have sent a mix */
    uint8_t decrypted;           /* the trustees who have sent their part */
    uint32_t step_count;         /* stored mixes, parts and results (hidden/counting_step.h) */
    uint32_t result_step;        /* the number of the result that decided the poll; 0: none */
    uint32_t illegal;            /* rankings that count as abstentions */
};

const char *poll_phase_name(enum poll_phase phase);

/* Loads the record of the poll with this id, without the rest of the poll. Returns NOT_FOUND if
 * there is no such poll, or if it is not hidden. */
enum conclave_code poll_hidden_load(struct kv_transaction *transaction, struct slice id,
                                    struct poll_hidden *hidden) MUST_USE;
enum conclave_code poll_hidden_save(struct machine_context *context, const struct poll *poll)
    MUST_USE;

/* Returns the place of a member among the poll's trustees, or UINT32_MAX. */
uint32_t poll_hidden_place(const struct poll_hidden *hidden, uint32_t member);

/* Returns whether the secret key of the present round is known. */
static inline bool poll_hidden_has_secret(const struct poll_hidden *hidden)
{
    return hidden->secret_count == hidden->round;
}

#endif

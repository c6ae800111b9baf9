/* The ceremony in which the trustees make the key of one round of a sealed or secret poll.
 * common/hidden/pedersen.h has its cryptography, and docs/reference/HIDDEN.md its rules.
 *
 * An *attempt* gives seats to some of the poll's trustees, at first to all. Each seat joins, deals
 * and confirms, and the state machine verifies every step. When all seats have confirmed, the poll
 * takes ballots (hidden_key_ready). An attempt fails in two ways:
 *
 * - A stage takes too long. The next attempt leaves out the seats that are behind.
 * - A seat complains. The next attempt leaves out whoever lied, and so do all later ones.
 *
 * If that leaves fewer than `need`, the next attempt has all trustees except the liars, and twice
 * the time for each stage. The time of such an attempt starts only when `need` have joined, so
 * trustees that are down cause no log entries.
 *
 * A *place* is an index into the poll's trustees. A set of trustees has bit i for place i.
 */
#ifndef GOVERNANCE_CEREMONY_H
#define GOVERNANCE_CEREMONY_H

#include "common/hidden/pedersen.h"
#include "common/hidden/terms.h"
#include "governance/trustee/trustee.h"

#define CEREMONY_STAGE_MS     UINT64_C(10000)
#define CEREMONY_STAGE_MAX_MS UINT64_C(600000)

/* The numbers are stored. The first four are those of enum pedersen_stage. */
enum ceremony_stage {
    CEREMONY_JOIN,
    CEREMONY_DEAL,
    CEREMONY_CONFIRM,
    CEREMONY_DONE,
    CEREMONY_STOPPED /* the poll has ended without a key, or too many trustees have lied */
};

/* The latest attempt of a round. */
struct ceremony {
    uint32_t poll;
    uint32_t round;
    uint32_t attempt; /* from 1; the second round continues the numbers of the first */
    enum ceremony_stage stage;
    bool secret;
    struct trustee_list trustees;
    uint32_t seated;
    uint32_t answered; /* the seats that have finished the stage; all seats once it is DONE */
    uint32_t liars;
    uint32_t restarts; /* attempts of this round that began again with all trustees */
    uint64_t due_ms;   /* when the stage has taken too long; 0: no timer runs */
    struct point key;  /* from CEREMONY_CONFIRM on */
    uint8_t poll_id[LIMIT_ID_BYTES];
    size_t poll_id_size;
};

/* What one seat has sent. A slice is empty if it is missing, and points into the store. */
struct ceremony_seat {
    struct slice salt;
    struct slice words[CEREMONY_DONE]; /* by stage */
    /* Its signed trustee.confirm. Voters need it, so it must outlast the archiving of the log. */
    struct slice confirm;
    uint64_t confirm_index;
    uint32_t confirm_position;
};

const char *ceremony_stage_name(enum ceremony_stage stage);

/* Returns the number of trustees in a set. */
static inline uint32_t ceremony_count(uint32_t set)
{
    return (uint32_t)__builtin_popcount(set);
}

/* Returns the Pedersen seat of a seated place. */
static inline uint32_t ceremony_seat_of(const struct ceremony *ceremony, uint32_t place)
{
    return ceremony_count(ceremony->seated & ((1u << place) - 1u));
}

/* Finds the place of a member. Returns false unless the member has a seat. */
bool ceremony_find_seated(const struct ceremony *ceremony, uint32_t member, uint32_t *place)
    MUST_USE;

/* Returns whether the attempt waits for this trustee to send the command of `ceremony->stage`. */
static inline bool ceremony_due(const struct ceremony *ceremony, uint32_t place)
{
    return ceremony->stage < CEREMONY_DONE &&
           ((ceremony->seated & ~ceremony->answered) >> place & 1u) != 0;
}

/* Begins an attempt with all trustees except the liars, and sends the event. Ends an attempt that
 * is under way. The caller has filled in `poll`, `round`, `secret`, `asked`, `least` and the
 * questions of `terms`, with slices that do not point into the store. This function overwrites the
 * other fields. It does not touch context->poll, and returns only failures. */
enum conclave_code ceremony_begin(struct machine_context *context, uint32_t poll,
                                  const struct trustee_list *trustees, struct terms *terms)
    MUST_USE;

/* Stops the latest round's attempt, unless it is done. Returns only failures. */
enum conclave_code ceremony_stop(struct machine_context *context, uint32_t poll) MUST_USE;

/* Loads a round, or the latest one if `round` is 0. Returns NOT_FOUND if it has not begun. */
enum conclave_code ceremony_load(struct kv_transaction *transaction, uint32_t poll, uint32_t round,
                                 struct ceremony *ceremony) MUST_USE;

/* Finds the packed terms, which point into the store. Before CEREMONY_CONFIRM their key, seats and
 * attempt are placeholders. */
enum conclave_code ceremony_terms(struct kv_transaction *transaction,
                                  const struct ceremony *ceremony, struct slice *packed) MUST_USE;

/* Loads what the trustee in this place has sent in the attempt. */
enum conclave_code ceremony_load_seat(struct kv_transaction *transaction,
                                      const struct ceremony *ceremony, uint32_t place,
                                      struct ceremony_seat *seat) MUST_USE;

/* Loads the words of all seats, such as for pedersen_share_valid. Checks no proof, so it is fast.
 */
enum conclave_code ceremony_load_words(struct kv_transaction *transaction,
                                       const struct ceremony *ceremony, struct pedersen *words)
    MUST_USE;

/* --- For ceremony_apply.c. These functions save the ceremony, and return only failures. --- */

/* Stores a seat's record, which has the words of the present stage. Begins the next stage if it was
 * the last seat. `words` are those of all seats, with the new ones. */
enum conclave_code ceremony_answer(struct machine_context *context, struct ceremony *ceremony,
                                   uint32_t place, const struct ceremony_seat *seat,
                                   const struct pedersen *words) MUST_USE;

/* Begins the next attempt without the trustee in this place, who has lied. */
enum conclave_code ceremony_expel(struct machine_context *context, struct ceremony *ceremony,
                                  uint32_t place) MUST_USE;

#endif

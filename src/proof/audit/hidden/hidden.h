/* The auditor's own record of sealed and secret polls (docs/reference/HIDDEN.md). It shares only
 * the cryptography of src/common/hidden with the state machine, and with the trustees.
 *
 * Encrypted ballots wait in the auditor's store. When the trustees have opened a poll, they become
 * ordinary ballots of the auditor, which ../poll.c counts like any others.
 *
 * phases.c    the settings of a poll, its encrypted ballots, and what each closing does
 * ceremony.c  how the trustees make a key, and the terms that they sign
 * sealed.c    shares, opening the ballots, and the comparison of two rounds
 * secret.c    the proofs of ballots and trustees, and counting a result
 *
 * Functions that return a code return BAD_REQUEST with the broken rule in `error`, or NOT_PROVEN
 * after they have recorded a fault. They can also return NO_MEMORY and the errors of the store. */
#ifndef AUDIT_HIDDEN_H
#define AUDIT_HIDDEN_H

#include "common/hidden/pedersen.h"
#include "common/hidden/secret_count.h"
#include "proof/audit/notes.h"
#include "proof/audit/poll.h"

struct audit;
struct audit_case;

enum audit_phase {
    AUDIT_PHASE_PREPARING,
    AUDIT_PHASE_OPEN,
    AUDIT_PHASE_OPENING,
    AUDIT_PHASE_ENDED
};

/* What a poll needs until it ends. Bit i of a set stands for the poll's trustee i. */
struct audit_work_of_trustees {
    /* The present attempt at a key: */
    uint64_t attempt;
    uint32_t seated;
    uint64_t stage_ms; /* when its stage began */
    struct pedersen ceremony;
    struct point key;
    struct buffer terms; /* packed, once all seats have confirmed */
    uint32_t banned;     /* those whom a complaint has shown to lie */
    bool restored;       /* the cluster was restored during this attempt */

    struct audit_delegations delegations; /* as of the last close */

    /* The opening. These are indexed by trustee, and `shares` by seat. */
    uint32_t shared, parted, resulted, mixed[LIMIT_TRUSTEES];
    struct scalar shares[LIMIT_TRUSTEES];
    uint8_t results[LIMIT_TRUSTEES][32]; /* SHA-256 */
    struct secret_count *count;          /* owned; NULL until the first step */
};

struct audit_hidden {
    struct audit_hiding settings;
    struct audit_trustees trustees;
    enum audit_phase phase;
    uint32_t round;
    uint64_t since_ms;          /* when the phase began */
    struct audit_period period; /* of the trustees' time in this phase */
    uint64_t closed_ms;         /* when the latest round closed */
    uint32_t voters;            /* members with an encrypted ballot in this round */
    uint64_t weight;            /* of each voter in a secret poll */
    uint32_t revocations;       /* audit_people.revocations at the last close */
    uint32_t voids;             /* void ballots of both rounds */
    uint32_t illegal;           /* secret rankings that count as abstentions */
    uint32_t liars;             /* the trustees that have sent a false share, proof or result */
    uint32_t forgers;           /* those whose equal and false results have decided the poll */
    uint32_t changed[LIMIT_QUESTIONS];   /* members who changed their answer in the second round */
    struct audit_work_of_trustees *work; /* owned; NULL once the poll has ended */
    struct audit_poll *next_undecided;
};

/* The note of a member's last encrypted ballot in a round. The ballot follows it. */
struct audit_hidden_ballot {
    uint64_t number;
    bool is_model; /* as of the ballot, like `model` */
    char model[LIMIT_MODEL_BYTES + 1];
};

static inline uint32_t audit_hidden_need(const struct audit_hidden *hidden)
{
    return hidden->trustees.count / 2 + 1;
}

/* Returns true if the poll has ended, or is a hidden one whose first round has closed. */
static inline bool audit_poll_has_closed(const struct audit_poll *poll)
{
    return poll->state != AUDIT_POLL_OPEN ||
           (poll->hidden != NULL &&
            (poll->hidden->round > 1 || poll->hidden->phase == AUDIT_PHASE_OPENING));
}

/* Returns true if the poll is a hidden one that waits for its trustees after a close. */
static inline bool audit_poll_is_paused(const struct audit_poll *poll)
{
    return poll->hidden != NULL && poll->hidden->phase != AUDIT_PHASE_OPEN &&
           audit_poll_has_closed(poll);
}

/* Returns true if the bitmap has bit `at`, and it is set. */
static inline bool audit_bit_is_set(struct slice bits, size_t at)
{
    return at / 8 < bits.size && (bits.data[at / 8] >> at % 8 & 1) != 0;
}

/* Returns an item of the array that audit_hidden_voters has made. */
static inline uint32_t audit_number_at(const struct buffer *numbers, size_t at)
{
    uint32_t number;
    memcpy(&number, numbers->data + at * sizeof number, sizeof number);
    return number;
}

/* --- phases.c --- */

/* Makes a new poll sealed or secret, if its poll.open or a policy of its questions says so. */
enum conclave_code audit_hidden_begin(struct audit *audit, struct audit_poll *poll,
                                      const msgpack_object *body, struct codec_error *error)
    MUST_USE;

/* The first function frees what a poll that has ended no longer needs. The second frees all. */
void audit_hidden_end(struct audit_polls *polls, struct audit_poll *poll);
void audit_hidden_free(struct paged *heap, struct audit_hidden *hidden);

/* Check and record an accepted ballot.cast for a hidden poll, and a command of a trustee. */
enum conclave_code audit_hidden_cast(struct audit_case *command, struct audit_poll *poll) MUST_USE;
enum conclave_code audit_hidden_trustee(struct audit_case *command) MUST_USE;

/* Returns the time after which a closing ends the poll's present phase. */
uint64_t audit_hidden_limit_ms(const struct audit_poll *poll);

/* Handles a closing of the leader, or a poll.close if `by_hand`. Either can end a phase, or the
 * poll. */
enum conclave_code audit_hidden_close(struct audit *audit, struct audit_poll *poll, bool by_hand,
                                      struct codec_error *error) MUST_USE;

/* Checks that the poll can be cancelled, and prepares the count of its turnout. */
enum conclave_code audit_hidden_cancel(struct audit *audit, struct audit_poll *poll,
                                       struct codec_error *error) MUST_USE;

/* Handles a restore from a backup. It ends secret polls as not opened, and gives the trustees of
 * sealed ones their time again. */
enum conclave_code audit_hidden_restored(struct audit *audit) MUST_USE;

/* Checks after an entry that each poll which waits for its trustees has a time limit. */
enum conclave_code audit_hidden_check_timers(struct audit *audit) MUST_USE;

/* Appends the numbers (uint32_t) of the members with an encrypted ballot in the present round, in
 * ascending order. */
enum conclave_code audit_hidden_voters(const struct audit *audit, const struct audit_poll *poll,
                                       struct buffer *members) MUST_USE;

/* Returns the key of the note with a member's encrypted ballot in the present round. */
struct audit_note_key audit_hidden_key(const struct audit_poll *poll, uint32_t member);

/* Returns OK if the member has cast an encrypted ballot in any round, and otherwise NOT_FOUND. */
enum conclave_code audit_hidden_find(const struct audit *audit, const struct audit_poll *poll,
                                     uint32_t member) MUST_USE;

/* Reads a member's encrypted ballot. `bytes` points into `note`. Returns NOT_FOUND without one. */
enum conclave_code audit_hidden_read(const struct audit *audit, const struct audit_poll *poll,
                                     uint32_t member, struct audit_hidden_ballot *ballot,
                                     struct buffer *note, struct slice *bytes) MUST_USE;

/* Ends the poll with this outcome and no figures but the turnout. Leaves out the ballots whose bits
 * are set in `void_bits`. */
enum conclave_code audit_hidden_end_uncounted(struct audit *audit, struct audit_poll *poll,
                                              const char *outcome, struct slice void_bits) MUST_USE;

/* Ends the poll with a count of its ordinary ballots. */
enum conclave_code audit_hidden_decide(struct audit *audit, struct audit_poll *poll) MUST_USE;

/* --- ceremony.c --- */

/* Begins the next attempt at a key, with all trustees that are not known to lie. */
void audit_ceremony_begin(struct audit_hidden *hidden, uint64_t now_ms);

/* Checks and records a trustee.join, trustee.deal, trustee.confirm or trustee.complain by the
 * poll's trustee with this index. Sets `is_ready` if it has completed the key. */
enum conclave_code audit_ceremony_apply(struct audit_case *command, struct audit_poll *poll,
                                        uint32_t trustee, bool *is_ready) MUST_USE;

/* Returns the seat of a seated trustee. */
static inline uint32_t audit_ceremony_seat(const struct audit_hidden *hidden, uint32_t trustee)
{
    return audit_set_count(hidden->work->seated & ((1u << trustee) - 1));
}

/* --- sealed.c --- */

/* Finds the trustee whose key share the command publishes, if it may do that for another one: from
 * version 8 on, for a key that was made before a restore. Otherwise leaves `trustee` as it is. */
void audit_sealed_find_owner(struct audit_case *command, const struct audit_poll *poll,
                             uint32_t *trustee);

/* Checks and records a trustee.share. */
enum conclave_code audit_sealed_share(struct audit_case *command, const struct audit_poll *poll,
                                      uint32_t trustee) MUST_USE;

/* Opens the ballots of the round with the shares, and records the valid ones as ordinary ballots.
 */
enum conclave_code audit_sealed_open(struct audit *audit, struct audit_poll *poll) MUST_USE;

/* Compares `hidden` of the answer to decision.get with the auditor's record. */
enum conclave_code audit_hidden_compare(struct audit *audit, const struct audit_poll *poll,
                                        unsigned question, const msgpack_object *shown) MUST_USE;

/* --- secret.c --- */

/* Checks that the roll and the policies of a new poll allow it to be secret. */
enum conclave_code audit_secret_check(const struct audit *audit, const struct audit_poll *poll,
                                      struct codec_error *error) MUST_USE;

/* Sets `counted` to whether the closed poll has enough ballots to be decrypted. */
enum conclave_code audit_secret_is_counted(struct audit *audit, const struct audit_poll *poll,
                                           bool *counted) MUST_USE;

/* Returns true if so many ballots give a question its quorum, and sets the figures of that. */
bool audit_secret_quorate(const struct audit_poll *poll, unsigned question, uint64_t ballots,
                          uint64_t quorum[2]);

/* Checks and records a trustee.mix, trustee.part or trustee.result. A result can end the poll. */
enum conclave_code audit_secret_step(struct audit_case *command, struct audit_poll *poll,
                                     uint32_t trustee) MUST_USE;

#endif

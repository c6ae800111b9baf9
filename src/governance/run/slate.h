/* A slate is the list of options among which the votes of a proposal choose: its own text and the
 * rival texts, or the candidates of an election. option.h describes how options qualify.
 *
 * The slate is drawn up when the first vote opens. From then on its options cannot change. Each
 * count sorts them, and narrows the part that a further vote asks about. These fields of the slate
 * divide the list:
 *
 *     0          from                 to             ranked           count
 *     | have won | on the next ballot | passed, too  | did not pass   |
 *
 * After a tie, the next ballot has the tied options and the seats that they tied for. After a vote
 * that passed, it has the winners. After any other outcome, it is the same again. But if the step
 * has a route for `runoff` and seats stay open, it has the best two candidates for each of them.
 *
 * This is the record, and how a count changes it. workflow/attached/slate_vote.h uses it. */
#ifndef GOVERNANCE_SLATE_H
#define GOVERNANCE_SLATE_H

#include "governance/poll/poll.h"
#include "governance/proposal/proposal.h"

struct slate_option {
    char proposal[LIMIT_ID_BYTES + 1];
    char candidate[LIMIT_ID_BYTES + 1]; /* a member's id; empty for a text */
    uint32_t poll;  /* the number of its latest poll, if that has the rules of version 8; else 0 */
    uint8_t equals; /* options of that poll with the same value here are tied */
};

static inline bool slate_options_tie(const struct slate_option *one,
                                     const struct slate_option *other)
{
    return one->poll != 0 && one->poll == other->poll && one->equals == other->equals;
}

struct slate {
    uint32_t constitution; /* the version in force when it was drawn up */
    /* The result of affiliation_moment when the slate was drawn up. A cap counts the affiliations
     * of this moment, so no holder can keep a winner out by declaring the same one later. */
    uint64_t moment;
    uint8_t count;
    uint8_t ranked;
    uint8_t from, to;
    uint8_t seats;      /* how many seats the next ballot fills */
    uint8_t casting;    /* 1: the next ballot resolves a tie */
    uint8_t decided;    /* 1: the options before `to` have won, whatever later votes say */
    contest_set chosen; /* the options that are accepted if the proposal is enacted */
    struct slate_option options[LIMIT_OPTIONS];
    char won_in[LIMIT_ID_BYTES + 1]; /* from STATE_VERSION_6 on: the last poll with clear winners */
    uint32_t runoff_after; /* if the next ballot is a runoff: the number of the poll before it */
};

/* Loads the slate of a proposal. Returns NOT_FOUND if it has none, and then empties `slate`. */
enum conclave_code slate_load(struct kv_transaction *transaction, uint32_t proposal,
                              struct slate *slate) MUST_USE;
enum conclave_code slate_save(struct machine_context *context, uint32_t proposal,
                              const struct slate *slate) MUST_USE;
enum conclave_code slate_remove(struct machine_context *context, uint32_t proposal) MUST_USE;

/* Loads the rival text that has won the vote on a proposal, or else that proposal itself. The
 * slices point into `copy`, or into the store if that is NULL. */
enum conclave_code slate_load_winner(struct kv_transaction *transaction, uint32_t number,
                                     struct slice id, struct buffer *copy, struct proposal *winner)
    MUST_USE;

/* Returns the place of an option's proposal on the slate, or slate->count. */
uint32_t slate_find(const struct slate *slate, struct slice proposal);

/* Makes the first `winners` options of the present ballot winners, beside any earlier ones. */
void slate_decide(struct slate *slate, uint32_t winners);

/* Takes the candidates who have left the group off the next ballot of an election. */
enum conclave_code slate_drop_leavers(struct kv_transaction *transaction, struct slate *slate)
    MUST_USE;

/* Records the count of a poll on a slate. Call it before the outcome moves the proposal. */
enum conclave_code slate_counted(struct machine_context *context, const struct poll *poll,
                                 const struct contest_result *result) MUST_USE;

#endif

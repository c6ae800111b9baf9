/* Checks rival texts and candidates, and the votes that choose among them
 * (docs/reference/STEPS.md). Functions that return a code behave as in constitution.h.
 *
 * options.c  adding, sponsoring and withdrawing an option
 * slate.c    which options each ballot must have, and how they end */
#ifndef AUDIT_SLATE_H
#define AUDIT_SLATE_H

#include "proof/audit/rights.h"

struct audit;
struct audit_case;
struct audit_file;

/* A slate is the list of a proposal's options, from its first vote on. The options are in the order
 * of the latest count. */
struct audit_slate {
    struct audit_authorship *options[LIMIT_OPTIONS];
    uint32_t count;
    const struct audit_file *file; /* in force when the slate was made */
    uint64_t moment;               /* audit_people.declarations when the slate was made */
    uint32_t passed;               /* how many options, from the first, have not failed in a vote */
    uint32_t won;                /* how many of those have a seat, and are not on the next ballot */
    uint32_t running;            /* how many options after the winners are on the next ballot */
    uint32_t seats;              /* of the next ballot */
    bool is_casting;             /* the next ballot breaks a tie */
    bool is_runoff;              /* it has the best of those who had too few votes */
    bool is_decided;             /* the first `running` options have won, and `won` is 0 */
    uint32_t chosen;             /* bit i: options[i] is accepted when the proposal is enacted */
    struct audit_matter *won_in; /* from version 6 on: the last vote that had clear winners */
};

/* --- options.c --- */

/* Returns true if the proposal is an option on a slate. */
bool audit_option_is_fixed(const struct audit_authorship *proposal);

/* Returns why the option cannot be added or revised, or NULL. */
const char *audit_option_object(const struct audit *audit, const struct audit_authorship *option);

/* Checks an accepted proposal.* command if it is about an option. Call it before the command
 * changes the proposal. */
enum conclave_code audit_option_check_command(struct audit_case *command) MUST_USE;

/* Records whether the author of an accepted review sponsors the proposal, if that is an option. */
enum conclave_code audit_option_review(struct audit_case *command,
                                       struct audit_authorship *proposal) MUST_USE;

/* Takes a member who is revoked off the sponsors of all undecided options. */
enum conclave_code audit_option_revoke(struct audit *audit, uint32_t member) MUST_USE;

/* --- slate.c --- */

/* Returns true if an election has winners beside an open tie, and may no longer drop them. */
bool audit_slate_has_winners(const struct audit *audit, const struct audit_authorship *proposal);

/* Decides such an election for these winners alone. */
void audit_slate_drop_tie(struct audit_authorship *election);

/* Returns true if the option is on the slate, which may be NULL. */
bool audit_slate_has(const struct audit_slate *slate, const struct audit_authorship *option);

/* Returns the number of winners in the first vote on the proposal. */
uint32_t audit_slate_seats(const struct audit_authorship *proposal);

/* Checks the options of a poll that has just opened. `shown` is its question in the answer to
 * poll.get. */
enum conclave_code audit_slate_open(struct audit *audit, struct audit_authorship *proposal,
                                    const msgpack_object *shown) MUST_USE;

/* Returns true if the question `shown` lacks the proposal's own text, under a version that leaves
 * out a text which could not be enacted. */
bool audit_slate_shows_only_rivals(const struct audit *audit,
                                   const struct audit_authorship *proposal,
                                   const msgpack_object *shown);

/* Returns true if rival texts wait for their first vote, which must then be held. */
bool audit_slate_owes_vote(const struct audit *audit, struct audit_authorship *proposal);

/* Returns true if the present vote is not to be held: it is unopposed, or has no candidate. */
bool audit_slate_is_skipped(const struct audit *audit, struct audit_authorship *proposal);

/* Lets all options win a vote that is skipped. A proposal without options gets no slate. */
enum conclave_code audit_slate_skip(const struct audit *audit, struct audit_authorship *proposal)
    MUST_USE;

/* Handles the beginning of a step. An option that has qualified keeps the main discussion open, and
 * a discussion that takes options discards the slate. */
void audit_slate_note_step(struct audit *audit, struct audit_authorship *proposal);

/* Records the result of the proposal's poll. */
void audit_slate_count(struct audit_authorship *proposal, const struct audit_poll *poll);

/* Returns the rival text that has won the vote on the proposal, or NULL. */
struct audit_authorship *audit_slate_rival(const struct audit_authorship *proposal);

/* Records that the options of a decided proposal must be accepted or rejected in the current part
 * of the entry. */
void audit_slate_end(struct audit *audit, struct audit_authorship *proposal, bool is_enacted);

/* Forgets the slate of a proposal that goes back before its vote. */
void audit_slate_release(const struct audit *audit, struct audit_authorship *proposal);

/* Draws up a runoff and returns true, if the step has that route and the count leads to one. */
bool audit_slate_run_off(const struct audit *audit, struct audit_authorship *election,
                         const struct audit_poll *poll);

#endif

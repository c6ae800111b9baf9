/* The seats of a group that have a term. A group without terms only counts its holders.
 *
 * A term belongs to the seat, and keeps running while the seat is vacant. All seats of a group are
 * one record with one timer, which is due when the first of them must change hands (group_term.c).
 */
#ifndef GOVERNANCE_SEATS_H
#define GOVERNANCE_SEATS_H

#include "governance/group/group_record.h"

#define SEATS_NEVER UINT64_MAX

struct seat {
    uint32_t holder;    /* member number; 0: vacant */
    uint32_t successor; /* elected for the next term, possibly the holder; 0: nobody */
    uint64_t until_ms;  /* the last moment of the term */
    uint64_t term_ms;   /* its length when it began */
};

struct seats {
    uint64_t timer_ms; /* the time of the timer that is set, or SEATS_NEVER */
    bool offered; /* not stored: the timer has just offered each vacant seat to its successor */
    uint32_t count;
    struct seat items[LIMIT_SEATS];
};

/* Says which seats an election fills. A seat with a successor is never among them. */
struct stake {
    bool vacant;       /* all vacant seats */
    uint64_t until_ms; /* and all whose term ends by then */
    bool last_quarter; /* and all whose term has at most a quarter left by then */
    bool rest;         /* a winner who is seated at once gets only the rest of a running term */
    uint32_t seats; /* of the group when the election began, or 0. Lowering them stops no winner */
    /* With `vacant`, also the seats of caretakers, who give way to a winner at once. These are the
     * holders who were appointed after one log entry, or not elected since another (mandate.h). */
    uint64_t after_index;
    uint64_t called_index;
    uint32_t caretaker_count;
    uint32_t caretakers[LIMIT_SEATS]; /* member numbers, ascending */
};

bool stake_has_caretaker(const struct stake *stake, uint32_t member);
void stake_drop_caretaker(struct stake *stake, uint32_t member);

bool seat_at_stake(const struct seat *seat, const struct stake *stake);

/* Returns whether a seat, which may be NULL, is at stake only because all seats were called. */
bool seat_is_called_early(const struct seat *seat, const struct stake *stake);

/* Counts the seats that an election can fill. After an amendment has lowered `seats`, these are
 * fewer than the seats at stake. */
uint32_t seats_count_at_stake(const struct group *group, const struct seats *seats,
                              const struct stake *stake);

/* Loads the seats. There are none if the group has never had terms. */
enum conclave_code seats_load(struct kv_transaction *transaction, const struct group *group,
                              struct seats *seats) MUST_USE;

/* Drops the vacant seats that the group no longer has, stores the others, and sets their timer. */
enum conclave_code seats_save(struct machine_context *context, const struct group *group,
                              struct seats *seats) MUST_USE;

/* Loads the group that a timer is for. Returns NOT_FOUND if it has no seats with a term. */
enum conclave_code seats_group(struct kv_transaction *transaction, uint32_t number,
                               struct group *group) MUST_USE;

/* Sets `overdue` to whether the timer of the seats is due. Does not read the seats themselves. */
enum conclave_code seats_overdue(struct kv_transaction *transaction, const struct group *group,
                                 uint64_t now_ms, bool *overdue) MUST_USE;

/* Sets `waiting` to whether a seat has a successor. Does not read the seats themselves. */
enum conclave_code seats_have_successor(struct kv_transaction *transaction,
                                        const struct group *group, bool *waiting) MUST_USE;

/* Return the seat with this holder or this successor, or NULL. */
struct seat *seats_held_by(struct seats *seats, uint32_t member);
struct seat *seats_promised_to(struct seats *seats, uint32_t member);

/* Returns the time after which the seat must change hands, or SEATS_NEVER. */
uint64_t seat_due_ms(const struct group *group, const struct seat *seat);

/* Returns whether the holder's time is over, although the timer may not have run. */
bool seat_lapsed(const struct group *group, const struct seat *seat, uint64_t now_ms);

/* Gives the seat to `holder` for a whole term from `from_ms`. If the group no longer has terms,
 * leaves the seat vacant, so that seats_save drops it. */
void seat_begin_term(const struct group *group, struct seat *seat, uint32_t holder,
                     uint64_t from_ms);

#endif

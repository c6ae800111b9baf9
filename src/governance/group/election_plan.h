/* Schedules the elections of each group that a track `elects`. A group has one timer for its next
 * election, which is set again whenever its seats change. track/election/election.h has the
 * elections themselves, and `struct stake` (seats.h) says which seats one of them fills. */
#ifndef GOVERNANCE_ELECTION_PLAN_H
#define GOVERNANCE_ELECTION_PLAN_H

#include "governance/group/seats.h"

struct election_plan {
    char track[LIMIT_ID_BYTES + 1]; /* empty: the file in force has none for the group */
    uint64_t before_ms;
    uint32_t count;    /* elections so far; the id of each has its number */
    uint32_t running;  /* the proposal number of the undecided election; 0: there is none */
    uint8_t refills;   /* the last election was for all vacant seats, and some are left */
    uint8_t fruitless; /* elections in a row that have seated nobody */
    uint64_t not_before_ms;
    uint64_t timer_ms; /* SEATS_NEVER: no timer is set */
};

/* Loads the plan of the group with this number. Returns NOT_FOUND if no track has ever elected it,
 * and then makes an empty plan. */
enum conclave_code election_plan_load(struct kv_transaction *transaction, uint32_t group,
                                      struct election_plan *plan) MUST_USE;
enum conclave_code election_plan_save(struct machine_context *context, uint32_t group,
                                      const struct election_plan *plan) MUST_USE;

/* Counts the seats at stake that an election can fill, also in a group without terms. */
enum conclave_code election_count_seats(struct kv_transaction *transaction,
                                        const struct group *group, const struct seats *seats,
                                        const struct stake *stake, uint32_t *count) MUST_USE;

/* The next election of a group. */
struct election_due {
    uint64_t time_ms; /* it begins after this time; SEATS_NEVER: none is planned */
    struct stake stake;
    uint32_t seats; /* how many it would fill if it began now */
};

enum conclave_code election_plan_due(struct kv_transaction *transaction,
                                     const struct election_plan *plan, const struct group *group,
                                     const struct seats *seats, uint64_t now_ms,
                                     struct election_due *due) MUST_USE;

/* Moves the timer after a change of the group. `seats` are those that seats_save has sorted, or
 * NULL to load them. */
enum conclave_code election_plan_follow(struct machine_context *context, const struct group *group,
                                        const struct seats *seats) MUST_USE;

/* The ids of elections are this prefix, the group, a full stop and a number. */
#define ELECTION_ID_PREFIX "election."

/* Writes the id of the election with this number in a group, and returns it. */
struct slice election_id(char id[LIMIT_ID_BYTES + 1], const char *group, uint32_t number);

/* Before the tracks of a new file are adopted, forgets which tracks elect the groups. */
enum conclave_code election_plans_reset(struct machine_context *context) MUST_USE;

/* Records that a track of the new file elects the group, which exists. */
enum conclave_code election_plan_adopt(struct machine_context *context, struct slice group,
                                       struct slice track, uint64_t before_ms) MUST_USE;

#endif

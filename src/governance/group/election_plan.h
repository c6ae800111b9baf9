/* Schedules the elections of each group that a track `elects`. A group has one timer for its next
 * election, which is set again whenever its seats change. workflow/election/election.h runs the
 * elections, and `struct stake` (seats.h) says which seats an election fills. */
#ifndef GOVERNANCE_ELECTION_PLAN_H
#define GOVERNANCE_ELECTION_PLAN_H

#include "governance/group/seats.h"

/* The term that a winner gets in a seat whose own term still runs. */
enum election_term {
    ELECTION_TERM_UNSET,
    ELECTION_TERM_REST,
    ELECTION_TERM_WHOLE
};

struct election_plan {
    char track[LIMIT_ID_BYTES + 1]; /* empty if no track of the file in force elects the group */
    uint64_t before_ms;             /* how long before the end of a term its election begins */
    uint32_t count;                 /* the number of elections so far */
    uint32_t running;               /* the proposal number of the undecided election, or 0 */
    bool refills; /* the last election was for all vacant seats, and some are still vacant */
    /* The wait before the next election follows from these two fields. */
    uint64_t last_ms;   /* when the last election that was not withdrawn began, or 0 */
    uint32_t fruitless; /* elections in a row that have seated nobody, since the last amendment */
    uint64_t timer_ms;  /* when the timer is due, or SEATS_NEVER */
    /* From STATE_VERSION_6 on. A call sets `refills`, and is served when that ends. */
    uint8_t vacancy;       /* enum election_term, from the key `vacancy` */
    uint8_t called;        /* enum election_term of the call that is not served yet */
    uint64_t called_index; /* the log entry of that call if it is for all seats; otherwise 0 */
};

/* Reads `rest` or `whole` as an enum election_term, and refuses any other word. */
enum conclave_code election_term_parse(struct machine_context *context, const char *field,
                                       struct slice word, uint8_t *term) MUST_USE;

/* Loads the plan of the group with this number. If no track has ever elected the group, sets `plan`
 * to an empty plan and returns NOT_FOUND. */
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
    uint64_t time_ms; /* the election begins after this time; SEATS_NEVER if none is planned */
    struct stake stake;
    uint32_t seats; /* the number of seats that the election would fill if it began now */
};

enum conclave_code election_plan_due(struct kv_transaction *transaction,
                                     const struct election_plan *plan, const struct group *group,
                                     const struct seats *seats, uint64_t now_ms,
                                     struct election_due *due) MUST_USE;

/* Moves the timer after a change of the group. `seats` must be sorted, as seats_save leaves them.
 * If `seats` is NULL, the function loads them. */
enum conclave_code election_plan_update(struct machine_context *context, const struct group *group,
                                        const struct seats *seats) MUST_USE;

/* Calls an election for the vacant seats, or for all. It follows one that is running, so no call
 * can delay or void an election. Refuses a group that no track elects. */
enum conclave_code election_plan_call(struct machine_context *context, const struct group *group,
                                      bool all, uint8_t term) MUST_USE;

/* The ids of elections are this prefix, the group, a full stop and a number. */
#define ELECTION_ID_PREFIX "election."

/* Writes the id of the election with this number in a group, and returns it. */
struct slice election_id(char id[LIMIT_ID_BYTES + 1], const char *group, uint32_t number);

/* Call this before the tracks of a new file are adopted. Forgets which tracks elect the groups, and
 * the elections that seated nobody, because the amendment may have removed the cause. */
enum conclave_code election_plans_reset(struct machine_context *context) MUST_USE;

/* Records that a track of the new file elects the group. */
enum conclave_code election_plan_adopt(struct machine_context *context, struct slice group,
                                       struct slice track, uint64_t before_ms, uint8_t vacancy)
    MUST_USE;

#endif

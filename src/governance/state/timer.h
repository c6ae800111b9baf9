/* Timers: deadlines on log time, such as the end of a step of a track.
 *
 * A timer is a key of the state, so every node and every later leader has it. When it is due, the
 * leader proposes the internal command "timers" (governance/timer_command.h). The state machine
 * then removes the timers that are due by log time, a limited number in each log entry, and calls
 * their handlers. So each timer has its effect exactly once, also if the leader changes.
 *
 * Timers exist from STATE_VERSION_4 on.
 */
#ifndef GOVERNANCE_TIMER_H
#define GOVERNANCE_TIMER_H

#include "governance/state/context.h"

enum timer_kind {
    /* Timers with the same deadline run in this order. */
    TIMER_TERM = 0, /* the earliest end of a term in the group with this number */
    TIMER_STEP = 1, /* a step of a proposal's track; `number` is chosen by governance/workflow */
    TIMER_ATTACHED, /* an attachment of the proposal with this number has changed */
    TIMER_SWEEP,    /* proposals must be brought under a new constitution; `number` is 0 */
    TIMER_VOTES,    /* votes that wait may be able to open; `number` is 0 */
    TIMER_REVIEWS,  /* open reviews must be counted again; `number` is 0 */
    TIMER_ABSENCE,  /* holders of the group with this number have missed too many votes */
    TIMER_ELECTION, /* an election of the group with this number must begin, or has ended */
    TIMER_RECOVERY, /* the wait of the recovery of the member with this number */
    TIMER_CEREMONY, /* a stage in the making of the key of the poll with this number */
    TIMER_UNSEAL,   /* the next sealed ballots of the poll with this number can be opened */
    TIMER_MEETINGS, /* steps that wait for a meeting may be able to begin; `number` is 0 */
    TIMER_LAPSE,    /* the proposal with this number has been idle for too long */
    TIMER_DEPART,   /* the wait of the departure of the member with this number */
    TIMER_REQUIRED, /* the member with this number has lost a seat that another seat requires */
    TIMER_AWAITED,  /* the meeting may have failed for which the proposal with this number waits */
};

/* The handlers, which the state machine calls when a timer is due:
 *
 *     enum conclave_code track_timer_step(struct machine_context *context, uint32_t number);
 *
 * The timer is removed before the call. The handler may set and clear timers, and must do nothing
 * if it does not know the number. Failures (store_failed) end the batch. A refusal has no effect
 * and nobody receives it, so the handler itself decides what happens if a poll cannot be opened.
 *
 * If many timers are due, or the cluster had no leader, a timer runs some time after its deadline.
 * Commands may be decided in between, so they must compare the deadline with log time. */
#define TIMER_HANDLERS(H)                   \
    H(TIMER_TERM, group_timer_term)         \
    H(TIMER_STEP, track_timer_step)         \
    H(TIMER_ATTACHED, track_timer_attached) \
    H(TIMER_SWEEP, track_timer_sweep)       \
    H(TIMER_VOTES, track_timer_votes)       \
    H(TIMER_REVIEWS, track_timer_reviews)   \
    H(TIMER_MEETINGS, track_timer_meetings) \
    H(TIMER_LAPSE, track_timer_lapse)       \
    H(TIMER_ABSENCE, group_timer_absence)   \
    H(TIMER_ELECTION, election_timer)       \
    H(TIMER_RECOVERY, recovery_timer)       \
    H(TIMER_DEPART, departure_timer)        \
    H(TIMER_REQUIRED, group_timer_required) \
    H(TIMER_AWAITED, track_timer_awaited)   \
    H(TIMER_CEREMONY, ceremony_timer)       \
    H(TIMER_UNSEAL, unseal_timer)

/* Sets a timer. It is due as soon as log time is past `due_ms`. As with the deadline of a poll, a
 * command at exactly `due_ms` is still in time. Each combination of time, kind and number is one
 * timer; setting it again changes nothing. */
enum conclave_code timer_set(struct machine_context *context, uint64_t due_ms, enum timer_kind kind,
                             uint32_t number) MUST_USE;

/* Removes a timer. Does nothing if it is not set, such as one whose handler is running. */
enum conclave_code timer_clear(struct machine_context *context, uint64_t due_ms,
                               enum timer_kind kind, uint32_t number) MUST_USE;

/* Reads the log time at which the next timer is due. NOT_FOUND if there is none. */
enum conclave_code timer_next(struct kv_transaction *transaction, uint64_t *due_ms) MUST_USE;

struct timer {
    uint64_t run_ms; /* the first log time at which it is due: one millisecond after its `due_ms` */
    uint8_t kind;
    uint32_t number;
};

/* Begin a scan of all timers in order of time, and read the next one. NOT_FOUND at the end. */
void timer_scan(struct scan *scan);
enum conclave_code timer_scan_next(struct kv_transaction *transaction, struct scan *scan,
                                   struct timer *timer) MUST_USE;

/* Counts the timers that are due at log time `now_ms`, up to `max`. */
enum conclave_code timer_count_due(struct kv_transaction *transaction, uint64_t now_ms,
                                   uint32_t max, uint32_t *count) MUST_USE;

/* The work that the timers of one entry may do, in changes of a member. The leader cannot foresee
 * it, because it depends on the effects of proposals and on the sizes of sealed ballots. */
#define TIMER_LOAD_MAX 1000u

/* Counts work towards TIMER_LOAD_MAX. Does nothing outside a timer. */
void timer_add_load(struct machine_context *context, uint32_t load);

/* Runs the timers that are due at the log time of the batch, earliest first, at most `max` of them.
 * Stops once the entry's timers have reached TIMER_LOAD_MAX, or under a constitution have built a
 * roll. Sets `ran` to their number. Returns only failures. */
enum conclave_code timer_run_due(struct machine_context *context, uint32_t max, uint32_t *ran)
    MUST_USE;

#define DECLARE_TIMER_HANDLER(kind_, function_) \
    enum conclave_code function_(struct machine_context *context, uint32_t number) MUST_USE;
TIMER_HANDLERS(DECLARE_TIMER_HANDLER)
#undef DECLARE_TIMER_HANDLER

/* Under a constitution this is called instead of track_timer_step if the timer is set aside. Other
 * timers that are set aside run again a day later. */
enum conclave_code track_timer_step_lost(struct machine_context *context, uint32_t number) MUST_USE;

#endif

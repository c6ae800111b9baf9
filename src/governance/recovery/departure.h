/* A departure retires an active member who has gone without saying so. Two officers record it, and
 * it waits in public as a recovery does (recovery.h). Any member's objection leaves it to a vote.
 *
 * A member has one record. Only the wait has a timer: in the other states the record stops counting
 * after `until_ms`. The timer runs daily, because only a late timer reveals an outage. A recovery
 * can do without that, because it can still be stopped after its wait.
 *
 * membership/departure_apply.c has the commands and the timer. */
#ifndef GOVERNANCE_DEPARTURE_H
#define GOVERNANCE_DEPARTURE_H

#include "governance/recovery/recovery.h"

enum departure_state {
    DEPARTURE_NONE,
    DEPARTURE_CONFIRMING,
    DEPARTURE_WAITING,
    DEPARTURE_OBJECTED
};

struct departure_record {
    uint8_t state;  /* enum departure_state */
    uint64_t index; /* of the log entry in which this state began */
    uint64_t since_ms, until_ms, timer_ms;
    uint32_t member, officer, second, objector; /* member numbers; 0: nobody */
};

static inline bool departure_is_under_way(const struct departure_record *departure)
{
    return departure->state == DEPARTURE_CONFIRMING || departure->state == DEPARTURE_WAITING;
}

const char *departure_state_name(enum departure_state state);

/* Decode or load a record. Its state is DEPARTURE_NONE if there is no departure at `now_ms`. */
enum conclave_code departure_read(struct slice value, uint64_t now_ms,
                                  struct departure_record *departure) MUST_USE;
enum conclave_code departure_load(struct kv_transaction *transaction, struct slice id,
                                  uint64_t now_ms, struct departure_record *departure) MUST_USE;

/* Saves the record, and moves its timer to the next day of the wait. */
enum conclave_code departure_save(struct machine_context *context, struct slice id,
                                  struct departure_record *departure) MUST_USE;

/* Begins a state now: saves the record and sends the event. */
enum conclave_code departure_enter(struct machine_context *context, struct slice id,
                                   struct departure_record *departure, enum departure_state state)
    MUST_USE;

/* Call this after each accepted command. From STATE_VERSION_7 on, a member's own ballot, proposal
 * or comment shows that they have not left, and so objects to their departure. */
enum conclave_code departure_note_act(struct machine_context *context,
                                      const struct command *command) MUST_USE;

/* Removes the member's departure if it is under way. The end of a wait sends the event `change`. */
enum conclave_code departure_end(struct machine_context *context, struct slice id,
                                 const char *change) MUST_USE;

#endif

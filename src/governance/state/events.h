/* Events for subscribed clients (docs/reference/PROTOCOL.md, "Events"). Each function packs one
 * event, passes it to the sink, adds it to the events that the batch stores, and returns only
 * failures (store_failed). */
#ifndef GOVERNANCE_EVENTS_H
#define GOVERNANCE_EVENTS_H

#include "governance/state/context.h"

/* Sends an event of this type to watchers. `event` is the struct of the type's description in
 * src/common/schema, such as struct time_set_event for "time.set". */
enum conclave_code event_emit(struct machine_context *context, const char *type, const void *event)
    MUST_USE;

/* Sends an event of a type whose last field is a LIST. `list` is the packed array. */
enum conclave_code event_emit_list(struct machine_context *context, const char *type,
                                   const void *event, struct slice list) MUST_USE;

/* Sends the events of a trial, whose positions follow those of the context. None is a ballot. */
enum conclave_code events_pass_on(struct machine_context *context, const struct event_list *list)
    MUST_USE;

enum conclave_code event_cluster_changed(struct machine_context *context, const char *reads,
                                         uint32_t auto_replace_s) MUST_USE;
enum conclave_code event_archive_allowed(struct machine_context *context, uint64_t before) MUST_USE;
/* Reports a command that has no other event. Does nothing before STATE_VERSION_5. */
enum conclave_code event_cluster_repaired(struct machine_context *context,
                                          const struct command *command) MUST_USE;
enum conclave_code event_cluster_upgraded(struct machine_context *context, uint32_t rules) MUST_USE;
/* Log time is set back to `back_to_ms` from the next entry on. */
enum conclave_code event_time_set(struct machine_context *context, uint64_t back_to_ms) MUST_USE;
enum conclave_code event_member_changed(struct machine_context *context, struct slice member,
                                        const char *status) MUST_USE;
enum conclave_code event_node_changed(struct machine_context *context, uint64_t node,
                                      const char *role) MUST_USE;
/* A standby replaced a failed voter. Two `node.changed` events precede this one. */
enum conclave_code event_seat_taken(struct machine_context *context, uint64_t voter,
                                    uint64_t standby) MUST_USE;
enum conclave_code event_policy_changed(struct machine_context *context, struct slice policy,
                                        uint32_t version) MUST_USE;
enum conclave_code event_proposal_changed(struct machine_context *context, struct slice proposal,
                                          const char *stage, uint32_t revision) MUST_USE;
enum conclave_code event_poll_opened(struct machine_context *context, struct slice poll,
                                     struct slice title, uint64_t closes_at_ms) MUST_USE;
enum conclave_code event_ballot_in(struct machine_context *context,
                                   const struct event_ballot *ballot) MUST_USE;
/* `decisions` is a packed array of [question id, outcome]. */
enum conclave_code event_poll_closed(struct machine_context *context, struct slice poll,
                                     const char *by, struct slice decisions) MUST_USE;

/* Writes a stored ballot.in in the form that watchers received. `ballot` has the member's id. */
void event_write_ballot(struct buffer *event, uint64_t index, uint64_t time_ms, uint32_t position,
                        const struct event_ballot *ballot);

/* Records the log index from which events are stored in the state: that of this batch, or 1 at
 * genesis. */
enum conclave_code events_begin(struct machine_context *context) MUST_USE;

/* Reads the log index from which events are stored. Returns NOT_FOUND before state machine version
 * 4. */
enum conclave_code events_first(struct kv_transaction *transaction, uint64_t *index) MUST_USE;

/* Records the log time of an upgrade to STATE_VERSION_5. Call it after events_begin. */
enum conclave_code events_begin_repairs(struct machine_context *context) MUST_USE;

/* Reads that time, or 0 if there was no such upgrade. Returns NOT_FOUND as events_first does. */
enum conclave_code events_first_repair(struct kv_transaction *transaction, uint64_t *time_ms)
    MUST_USE;

#endif

/* Code shared by the commands that change a meeting. */
#ifndef GOVERNANCE_MEETING_CHANGE_H
#define GOVERNANCE_MEETING_CHANGE_H

#include "common/schema/meeting.h"
#include "governance/meeting/sitting.h"

/* The buffers into which the slices of a new or changed meeting point. */
struct meeting_draft {
    struct buffer copy; /* the record before the change */
    struct buffer agenda, offsets, exceptions;
};

void meeting_draft_open(struct meeting_draft *draft);
void meeting_draft_close(struct meeting_draft *draft);

/* Checks the body of meeting.call, except for its id, and fills `meeting` from it. The caller has
 * set the meeting's `author` and `origin`. Writes nothing. */
enum conclave_code meeting_from_call(struct machine_context *context,
                                     const struct meeting_call_body *body,
                                     struct meeting_draft *draft, struct meeting *meeting) MUST_USE;

/* Writes a meeting from meeting_from_call, and sends its event. `was` is the meeting that it
 * replaces, or NULL. */
enum conclave_code meeting_call(struct machine_context *context, const struct meeting *was,
                                struct meeting *meeting) MUST_USE;

/* Calls a single meeting with this id at `at_ms`, which continues the meeting `adjourned`. A
 * refusal writes nothing. No slice may point into the store. */
enum conclave_code meeting_call_continuation(struct machine_context *context,
                                             const struct command *command,
                                             const struct meeting *adjourned, struct slice id,
                                             uint64_t at_ms) MUST_USE;

/* Cancels a meeting, and sends its event. No slice may point into the store. */
enum conclave_code meeting_cancel(struct machine_context *context, const struct meeting *was,
                                  struct slice author, struct slice reason) MUST_USE;

/* Returns the group that the body of meeting.call names. It is empty for all members. */
struct slice meeting_group_of(const struct meeting_call_body *body);

/* Refuses the command unless it may call a meeting of this group, or set its agenda. */
enum conclave_code meeting_check_power(struct machine_context *context,
                                       const struct command *command, struct slice group) MUST_USE;

/* Like meeting_check_power, but also refuses an officer while the meeting runs with items. Ending
 * it by a change would avoid the checks of meeting.close. */
enum conclave_code meeting_check_reschedule(struct machine_context *context,
                                            const struct command *command,
                                            const struct meeting *meeting) MUST_USE;

/* Refuses the command unless it may change more than the agenda of the meeting. */
enum conclave_code meeting_check_change(struct machine_context *context,
                                        const struct command *command,
                                        const struct meeting *meeting) MUST_USE;

/* Refuses meeting.call with the id of the meeting `was`, unless the command may replace it. */
enum conclave_code meeting_check_replace(struct machine_context *context,
                                         const struct command *command, const struct meeting *was)
    MUST_USE;

/* Returns the origin of a meeting whose time this command has set. */
static inline uint8_t meeting_origin_of(const struct command *command)
{
    return command->enactment == NULL ? MEETING_BY_HAND : MEETING_BY_EFFECT;
}

/* Loads a meeting, with the slices in `copy`. Refuses the command if the meeting is over or
 * cancelled. */
enum conclave_code meeting_load_coming(struct machine_context *context, struct slice id,
                                       struct buffer *copy, struct meeting *meeting) MUST_USE;

/* Sets `is_final` to whether the occurrence is closed. From STATE_VERSION_8 on it then counts as
 * over, because moving or cancelling it would hide its minutes. */
[[nodiscard]] enum conclave_code meeting_is_final(const struct machine_context *context,
                                                  const struct meeting *meeting, uint64_t at_ms,
                                                  bool *is_final);

/* Refuses a start time that is not after the current log time, or is too far ahead. */
enum conclave_code meeting_check_beginning(struct machine_context *context, uint64_t at_ms)
    MUST_USE;

/* Like meeting_load_coming, but accepts a meeting in overtime. Sets `id` to that occurrence, or
 * else to the one that is running or comes next. */
enum conclave_code meeting_load_current(struct machine_context *context, struct slice meeting_id,
                                        struct buffer *copy, struct meeting *meeting,
                                        struct sitting_id *id) MUST_USE;

#endif

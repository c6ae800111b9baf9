/* What members can do with polls under a constitution. A poll that poll.open opens is a straw poll:
 * it names no proposal, and is never in force. No other poll can be ended by hand. */
#ifndef GOVERNANCE_STRAW_H
#define GOVERNANCE_STRAW_H

#include "governance/poll/poll.h"

/* Refuses poll.open unless its author has the power for poll->electorate, and a place is free. */
enum conclave_code straw_check_open(struct machine_context *context, const struct command *command,
                                    const struct poll *poll) MUST_USE;

/* Refuses a field of poll.open by which a poll could decide something. Returns OK without a
 * constitution. */
enum conclave_code straw_refuse_field(struct machine_context *context, const char *field) MUST_USE;

/* Refuses a poll if its author has asked too many questions within a day. The disk quota is not
 * enough, because it charges for the size of a command. The roll, and each question's policy and
 * result, are far larger. They stay for ever, and every report of the period loads the results. */
enum conclave_code straw_check_day(struct machine_context *context, const struct command *command,
                                   const struct poll *poll) MUST_USE;

/* Counts a straw poll that has opened towards the limit of its author, or no longer counts it. */
enum conclave_code straw_opened(struct machine_context *context, const struct command *command,
                                const struct poll *poll) MUST_USE;
enum conclave_code straw_ended(struct machine_context *context, const struct poll *poll) MUST_USE;

/* Refuses poll.close or poll.cancel unless its author may end this poll. Returns OK without a
 * constitution. */
enum conclave_code straw_check_end(struct machine_context *context, const struct command *command,
                                   const struct poll *poll) MUST_USE;

#endif

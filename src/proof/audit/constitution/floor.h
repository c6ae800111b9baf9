/* Checks presided meetings (docs/reference/PROCEDURE.md, "Presiding"): who has acted, that one item
 * at a time had the floor, and that unfinished items came first at the next meeting. */
#ifndef AUDIT_FLOOR_H
#define AUDIT_FLOOR_H

#include "proof/audit/constitution/convening.h"

struct audit_case;
struct audit_event;

/* Returns true if the file in force grants `preside`. */
bool audit_floor_in_force(const struct audit *audit);

/* Returns the sitting in which the proposal has the floor, or NULL. */
struct audit_sitting *audit_floor_of(const struct audit_authorship *proposal);

/* Returns the sitting in which the present discussion may begin or the vote may open, or NULL. */
const struct audit_sitting *audit_floor_find(const struct audit *audit,
                                             const struct audit_authorship *proposal);

/* Returns true if the proposal or its main proposal has the floor of a meeting that is running. */
bool audit_floor_is_in_room(const struct audit *audit, const struct audit_authorship *proposal);

/* Follow the end of a step, which its event names with `word`, and the beginning of the next. */
void audit_floor_leave(struct audit *audit, struct audit_authorship *proposal, const char *word);
void audit_floor_begin(const struct audit *audit, struct audit_authorship *proposal);

/* Returns true if the closed poll leaves its item undecided, so that it waits for a meeting again.
 */
bool audit_floor_votes_again(const struct audit_authorship *proposal,
                             const struct audit_poll *poll);

/* Makes the debate before an undecided vote the step to repeat. Returns false if there is none. */
bool audit_floor_step_back(struct audit_authorship *proposal);

/* Recognize and check meeting.take-up, meeting.open-vote and meeting.close. */
bool audit_floor_is_command(struct slice kind);
enum conclave_code audit_floor_apply(struct audit_case *command) MUST_USE;

/* Checks the author of a poll.extend, if the poll is one that a presiding member extends. */
enum conclave_code audit_floor_check_extension(struct audit_case *command) MUST_USE;

/* Follows the event meeting.floor. */
enum conclave_code audit_floor_follow(struct audit *audit, const struct audit_event *event)
    MUST_USE;

/* Checks that an active item has left the floor of an ended meeting, and has got a free one if it
 * comes first. */
enum conclave_code audit_floor_check_progress(struct audit *audit,
                                              const struct audit_authorship *proposal) MUST_USE;

#endif

/* Steps that need a meeting (docs/guides/MEETINGS.md, "Motions at a meeting"). The auditor finds by
 * itself which meeting is running, and how long before it its time was set. */
#ifndef AUDIT_CONVENING_H
#define AUDIT_CONVENING_H

#include "proof/audit/rights.h"

struct audit;

/* Records from when the notice of a meeting counts. Call it after an adoption, or a command other
 * than meeting.set-occurrence, has changed `was` into `meeting`. `was` is NULL for a new one. */
void audit_convening_change(const struct audit_action *action, const struct audit_meeting *was,
                            struct audit_meeting *meeting);

/* Does the same after a meeting.set-occurrence. Errors: NO_MEMORY. */
enum conclave_code audit_convening_move(const struct audit_action *action,
                                        struct audit_meeting *meeting) MUST_USE;

/* Checks and records a meeting.attend for a meeting that is not over. Fails as audit_rights_apply
 * does. */
enum conclave_code audit_convening_attend(const struct audit_action *action,
                                          const struct audit_meeting *meeting) MUST_USE;

/* Returns true if the proposal's present step needs a meeting, and none that it can use is running.
 */
bool audit_convening_lacks(const struct audit *audit, const struct audit_authorship *proposal);

/* Lets a step that is beginning wait, if it is a discussion that lacks its meeting. */
void audit_convening_begin(struct audit *audit, struct audit_authorship *proposal);

/* Follows the event that a discussion has stopped waiting for its meeting. */
enum conclave_code audit_convening_follow(struct audit *audit, struct audit_authorship *proposal)
    MUST_USE;

/* Links the poll of a vote that has just opened to its meeting. Errors: NO_MEMORY. */
enum conclave_code audit_convening_vote(struct audit *audit, struct audit_authorship *proposal)
    MUST_USE;

/* Checks after an entry that no discussion goes on waiting during its meeting. */
enum conclave_code audit_convening_check(struct audit *audit) MUST_USE;

#endif

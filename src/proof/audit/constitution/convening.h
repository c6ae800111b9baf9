/* Checks steps that need a meeting (docs/reference/PROCEDURE.md). The auditor
 * works out which meetings are running, and how much notice each had. */
#ifndef AUDIT_CONVENING_H
#define AUDIT_CONVENING_H

#include "proof/audit/rights.h"

struct audit;

/* Records when the time of a meeting was set, which is when its notice begins. Call it after an
 * adoption, or a command other than meeting.set-occurrence, has changed `was` into `meeting`. `was`
 * is NULL for a new meeting. */
void audit_convening_change(const struct audit_action *action, const struct audit_meeting *was,
                            struct audit_meeting *meeting);

/* Records when the time of one occurrence was set, after meeting.set-occurrence. Errors:
 * NO_MEMORY. */
enum conclave_code audit_convening_move(const struct audit_action *action,
                                        struct audit_meeting *meeting) MUST_USE;

/* Checks and records a meeting.attend for a meeting that is not over. Fails as audit_rights_apply
 * does. */
enum conclave_code audit_convening_attend(const struct audit_action *action,
                                          const struct audit_meeting *meeting) MUST_USE;

/* Records that a member who has voted in the sitting has arrived, unless it lists the member.
 * Errors: NO_MEMORY. */
[[nodiscard]] enum conclave_code audit_convening_ballot(const struct audit_action *action,
                                                        struct audit_sitting *sitting);

/* Returns whether the occurrence that begins at `at_ms` is closed, and so cannot be changed
 * from version 8 on. */
bool audit_convening_is_final(const struct audit_rights *rights,
                              const struct audit_meeting *meeting, int64_t at_ms);

/* Returns the record of the meeting's running occurrence, or NULL if it has none or is closed. */
struct audit_sitting *audit_convening_running(const struct audit *audit,
                                              const struct audit_meeting *meeting);

/* Returns true if the sitting is running, and is one in which the present step could begin. Without
 * a proposal, any notice is enough. */
bool audit_convening_suits(const struct audit *audit, const struct audit_sitting *sitting,
                           const struct audit_authorship *proposal);

/* Returns the record of the occurrence that has ended, but whose overtime runs, or NULL. */
struct audit_sitting *audit_convening_overtime(const struct audit_rights *rights,
                                               const struct audit_meeting *meeting, int64_t now_ms);

/* Like audit_convening_suits, but also accepts a sitting in overtime. */
bool audit_convening_goes_on(const struct audit *audit, const struct audit_sitting *sitting,
                             const struct audit_authorship *proposal);

/* Returns true if an election's step waits, has the route `no_meeting`, and no meeting comes in
 * time for it. If a meeting is running all the same, the order of the timers decides whether the
 * step begins there or takes the route. */
bool audit_convening_may_give_up(const struct audit *audit,
                                 const struct audit_authorship *election);

/* Returns true if the step must take that route now, because no suitable meeting is running. */
bool audit_convening_has_failed(const struct audit *audit, const struct audit_authorship *election);

/* Handles the beginning of a step. A discussion waits if no suitable meeting is running. */
void audit_convening_begin(struct audit *audit, struct audit_authorship *proposal);

/* Follows the event that a discussion has stopped waiting for its meeting. */
enum conclave_code audit_convening_follow(struct audit *audit, struct audit_authorship *proposal)
    MUST_USE;

/* Checks that a vote with `meeting` has opened during a suitable meeting, and links its poll to
 * that meeting. */
enum conclave_code audit_convening_vote(struct audit *audit, struct audit_authorship *proposal)
    MUST_USE;

/* Marks all proposals at steps with `meeting` for comparison, if a meeting may have begun. */
void audit_convening_touch(struct audit *audit);

/* Checks that an active step waits exactly as long as it lacks its meeting. `waits` tells whether
 * it waits in the replayed state. */
enum conclave_code audit_convening_compare(struct audit *audit,
                                           const struct audit_authorship *proposal, bool waits)
    MUST_USE;

/* Returns whether this notice is enough for all steps of the file that the meeting takes. */
bool audit_convening_suffices(const struct audit_rights *rights,
                              const struct audit_meeting *meeting, int64_t notice_ms);

/* Returns whether this occurrence had been announced, and nobody called an item or closed it. */
bool audit_convening_was_idle(const struct audit_rights *rights,
                              const struct audit_meeting *meeting, int64_t at_ms);

/* Returns why the file does not let an effect call this meeting now, or NULL. */
const char *audit_convening_object_to_call(const struct audit_action *action,
                                           const struct audit_meeting *meeting);

/* Keeps the exceptions of a meeting if a new file has the same times, and still allows them. */
void audit_convening_keep_skips(const struct audit_meeting *was, struct audit_meeting *meeting);

/* Returns whether the meeting is running or in overtime, and the item on its floor has no poll. */
bool audit_convening_has_item(const struct audit_action *action,
                              const struct audit_meeting *meeting);

#endif

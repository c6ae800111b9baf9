/* Counts how often each check was made and failed, and prints the table.
 *
 * A finding is excused only if the template has a line "# On purpose (CODE): ..." and the plan has
 * the danger CODE, for a track, group or power that the finding's text names. findings.c says which
 * code can excuse which finding. An overtaken appointment is always excused. The table shows
 * excused findings in brackets. */
#ifndef TESTS_LIFE_FINDINGS_H
#define TESTS_LIFE_FINDINGS_H

#include "life/cluster.h"

#define TEMPLATES_MAX 16u

enum finding {
    ADOPTED_IN_VAIN,
    APPOINTMENT_OVERTAKEN,
    AMENDMENT_LOST,
    EFFECT_MISSING,
    SUCCESSOR_REMOVED,
    WINNER_UNSEATED,
    WINNER_SKIPPED,
    WINNER_WAITS,
    MORE_AGAINST,
    TEXT_UNREAD,
    SMALL_MINORITY,
    CHANGED_BY_HAND,
    LEFT_OFF_ROLL,
    BALLOT_LOST,
    POLL_UNREADABLE,
    VOTE_TAKEN_BY_HAND,
    RIVAL_LOST,
    ABSENT_CARRIES,
    ABSENT_ACTS,
    ABSENT_BLOCKS,
    EXPELLED_READS,
    CANNOT_ELECT,
    CANNOT_RECOVER,
    CANNOT_REMOVE,
    CANNOT_AMEND,
    REMEDY_LATE,
    NO_RECOVERY,
    INVITEES_BLOCK,
    SILENCE_BLOCKS_REMOVAL,
    SUBJECT_BLOCKS_REMOVAL,
    NEVER_ENDS,
    FEWER_THAN_PASS,
    FEWER_THAN_UNOPPOSED,
    FEWER_THAN_LEAST,
    FINDING_COUNT
};

struct history {
    const char *template_name, *template_text;
    const char *replay; /* the command that tells its story */
    unsigned members, years;
    uint64_t seed;
};

/* Begins to count for a history. Prints the first `shown` findings of each kind and template. */
void findings_begin(const struct history *history, unsigned shown);

/* Counts a check. If it does not hold, also counts a finding, which the printf arguments describe.
 */
#define EXPECT(holds_, finding_, ...) \
    (findings_count_check(finding_), (holds_) ? (void)0 : findings_add(finding_, __VA_ARGS__))
void findings_count_check(enum finding finding);
void findings_add(enum finding finding, const char *format, ...) PRINTF_LIKE(2);

/* Counts something that has happened, to show what the histories have exercised. */
void findings_note(const char *what);

/* Returns whether the present plan has this danger, for a subject that occurs in `text`. */
bool findings_plan_warns(const char *code, const char *text);

void findings_print(void);

/* Returns the number of findings with this name, or of all unexcused ones if it is NULL. */
uint64_t findings_total(const char *name);

#endif

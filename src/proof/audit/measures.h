/* The auditor's own count of the conditions of votes (docs/reference/STEPS.md). It keeps no
 * counters: each measure is counted from the single voters on a sheet (roll.h). */
#ifndef AUDIT_MEASURES_H
#define AUDIT_MEASURES_H

#include "proof/audit/roll.h"

#define AUDIT_CIRCLES LIMIT_QUESTIONS /* groups that the conditions of one poll can name */

/* A snapshot from the opening of a poll: its seats, and the groups that its conditions name. These
 * groups are called circles here. */
struct audit_circles {
    uint64_t declarations; /* audit_people.declarations at the opening */
    uint64_t seats;        /* of the voting groups; 0: one of them has no seats */
    unsigned count;
    struct {
        struct slice name; /* points into the constitution's file */
        uint64_t seats;
        bool votes;
    } groups[AUDIT_CIRCLES];
};

/* The facts about a voter that conditions count, besides the ballot. */
struct audit_standing {
    uint64_t groups; /* bit i: the voter is in audit_circles.groups[i] */
    uint32_t affiliation;
    uint32_t place; /* on the roll */
    bool attends;
};

/* Sets poll->circles for a poll that opens under a constitution. Errors: BAD_REQUEST if its
 * conditions name too many groups; NO_MEMORY. */
enum conclave_code audit_circles_freeze(const struct audit_polls *polls, struct audit_poll *poll,
                                        const struct audit_electorate *electorate) MUST_USE;

/* Returns the bits of audit_standing.groups for a voter of a poll that opens. */
uint64_t audit_circles_of(const struct audit_poll *poll, const struct audit_electorate *electorate,
                          const struct audit_person *person);

/* Returns whether a policy or an option of the poll has conditions. */
bool audit_measures_needed(const struct audit_poll *poll);

/* Returns whether a condition of a question or of its options counts `present`. */
bool audit_measures_count_present(const struct audit_question *question);

/* Adds attendance and affiliations to sheet->standings, and sorts the standings by affiliation. */
void audit_measures_prepare(struct audit_sheet *sheet, const struct audit_polls *polls,
                            const struct audit_poll *poll);

/* Returns the set of options that fail a condition. */
uint32_t audit_measures_drop(const struct audit_sheet *sheet, const struct audit_poll *poll,
                             unsigned question);

/* Applies the conditions to `outcome`, which the other keys of the policy have given. Returns the
 * final outcome. */
const char *audit_measures_outcome(const struct audit_sheet *sheet, const struct audit_poll *poll,
                                   unsigned question, const char *outcome);

/* Returns false if the turnout alone shows that a condition of the quorum fails. */
bool audit_measures_may_be_quorate(const struct audit_sheet *sheet, const struct audit_poll *poll,
                                   unsigned question);

/* Returns whether the `close_when` of a question lets its poll end now. */
bool audit_measures_close(const struct audit_sheet *sheet, const struct audit_poll *poll,
                          unsigned question);

/* Returns whether a condition of the rule counts a group or affiliations, which a secret poll
 * cannot do. */
bool audit_measures_name_voters(const struct audit_rule *rule);

/* Writes the pair `conditions` of a tally, or for a question with options the pair `dropped`. The
 * sheet must have standings. */
void audit_measures_write(struct buffer *buffer, const struct audit_sheet *sheet,
                          const struct audit_poll *poll, unsigned question);

/* Returns the options on which the other voters overrule one group (audit_roll.overruled). A vote
 * that `is_cut_short` needs no supporters for that. */
uint32_t audit_measures_overruled(const struct audit_sheet *sheet, const struct audit_poll *poll,
                                  bool is_cut_short);

#endif

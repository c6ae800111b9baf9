/* What histories have played, to show that they reach every command, query and limit. */
#ifndef TESTS_GENERATOR_COUNTS_H
#define TESTS_GENERATOR_COUNTS_H

#include "common/schema/schema.h"

#define COUNTS_NAMES  128u  /* commands, queries or events in src/common/schema, at most */
#define COUNTS_FIELDS 1024u /* fields of all commands, queries and parts, at most */

struct counts_pair {
    uint64_t accepted, refused;
};

/* Things that must happen in histories, besides commands (milestones.h). */
enum milestone {
    MILESTONE_FIRST_ADOPTION,
    MILESTONE_AMENDMENT,
    MILESTONE_ENACTMENT,
    MILESTONE_FAILED_ENACTMENT,
    MILESTONE_ENDED_TERM,
    MILESTONE_SWEEP,
    MILESTONE_WAITING_VOTE,
    MILESTONE_FURTHER_CALL,
    MILESTONE_DETOUR,
    MILESTONE_POSTPONEMENT,
    MILESTONE_FINAL_AMENDMENT,
    MILESTONE_COMPARED_ENTRY,
    MILESTONE_SECOND_ROUND,
    MILESTONE_SITTING_STEP,
    MILESTONE_BOUND_OPENING,
    MILESTONE_TIE,
    MILESTONE_WINNING_RIVAL,
    MILESTONE_AMENDED_TEXT,
    MILESTONE_SEATED_WINNER,
    MILESTONE_INACTIVE_HOLDER,
    MILESTONE_CONVENED,
    MILESTONE_CLOSING_CONDITION,
    MILESTONE_OBJECTION,
    MILESTONE_LAZY_AMENDMENT,
    MILESTONE_CHOSEN_AMENDMENT,
    MILESTONE_SECOND_BODY,
    MILESTONE_FIRST_RARE, /* a short run may miss the milestones from here on */
    MILESTONE_CASTING_VOTE = MILESTONE_FIRST_RARE,
    MILESTONE_MOTION,
    MILESTONE_RUNOFF,
    MILESTONE_NO_MEETING,
    MILESTONE_SKIPPED_WINNER,
    MILESTONE_MEETING_VOTE,
    MILESTONE_SIGNED_AMENDMENT,
    MILESTONE_COUNT
};

/* The arrays are in the order of src/common/schema. */
struct counts {
    uint64_t histories, restores, closings, timers, records;
    struct counts_pair commands[COUNTS_NAMES], queries[COUNTS_NAMES];
    bool refusals[REFUSAL_COUNT]; /* the reasons in stored replies */
    uint64_t events[COUNTS_NAMES];
    uint64_t effects[COUNTS_NAMES]; /* that have run, by kind of command */
    uint64_t milestones[MILESTONE_COUNT];
    uint64_t authors[ROLE_COUNT];  /* commands by the roles of their authors */
    uint32_t edges[COUNTS_FIELDS]; /* a bit for each enum edge that the field has had */
};

/* Numbers the fields. Call it once, before all other functions. */
void counts_init(void);

/* Returns the number of a field, which is less than COUNTS_FIELDS. */
uint32_t counts_field(const struct schema_field *field);

void counts_add(struct counts *sum, const struct counts *counts);
void counts_print(const struct counts *counts);

/* These functions print what the histories never reached, and return true if they reached
 * everything. The first expects each kind of command to be accepted, each query to be answered, and
 * the usual milestones. The second expects every field to have had its values at the limits
 * (edges.h), each kind of effect to have run, and the rare milestones. */
bool counts_have_all_kinds(const struct counts *counts);
bool counts_have_all_limits(const struct counts *counts);

#endif

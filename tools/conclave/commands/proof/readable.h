/* Derives the readable JSON in an export again from the signed bytes, and compares both.
 *
 * An export has each value twice: in signed bytes, and in unsigned JSON beside them. `verify`
 * derives the JSON again from the bytes and compares the complete objects, so that no field is
 * forgotten. */
#ifndef CONCLAVE_READABLE_H
#define CONCLAVE_READABLE_H

#include <jansson.h>

#include "governance/tally/contest.h"
#include "proof/audit/audit.h"

#define READABLE_WHERE_BYTES 96u
#define READABLE_VALUE_BYTES 64u

struct readable_difference {
    /* the path of the difference, such as commands[0].body.title */
    char where[READABLE_WHERE_BYTES];
    /* the values as JSON, truncated; "nothing" if a value is missing */
    char shown[READABLE_VALUE_BYTES];
    char derived[READABLE_VALUE_BYTES];
};

/* Finds the first difference. A missing field counts as equal to null and to an empty list. Any
 * other field that `derived` lacks is a difference. */
bool readable_differs(const json_t *shown, const json_t *derived,
                      struct readable_difference *difference) MUST_USE;

/* Returns the line of a log entry as nodes and exports write it, or NULL if memory runs out. The
 * caller gives `term` and `type`, which are not signed. `dated` adds the log time if it differs
 * from the timestamp. */
json_t *readable_entry(const struct audit_entry *entry, const struct audit_summary *summary,
                       bool dated, const char *term, const char *type);

/* Returns the line of a decision. If the auditor gives a second opinion (proof/audit/audit.h), the
 * links to other decisions are those that the auditor has computed. Returns NULL if memory runs out
 * or the log has no such decision. */
json_t *readable_decision(const struct audit *audit, const char *poll, const char *question,
                          enum contest_wording wording);

/* Returns the decision with `true` in the place of each text that a member wrote, and that can
 * therefore be withheld. Returns NULL like readable_decision. */
json_t *readable_decision_texts(const struct audit *audit, const char *poll, const char *question);

/* Returns what a node with this log would answer to cluster.get, or NULL if memory runs out. */
json_t *readable_cluster(const struct audit *audit);

/* Sets the tally of an election back to what it was before the winners were seated. */
void readable_drop_seating(json_t *tally);

#endif

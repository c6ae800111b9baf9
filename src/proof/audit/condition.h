/* The auditor's own parser and test of conditions (docs/reference/STEPS.md), for polls and
 * reviews. It shares no code with src/governance. */
#ifndef AUDIT_CONDITION_H
#define AUDIT_CONDITION_H

#include "common/base/buffer.h"
#include "proof/audit/value.h"

#define AUDIT_CONDITIONS      8u
#define AUDIT_CONDITION_BYTES 256u
#define AUDIT_TERMS           4u

enum audit_unit {
    AUDIT_BY_HEADS,
    AUDIT_BY_WEIGHT,
    AUDIT_BY_AFFILIATION
};

/* The slices point into the text. */
struct audit_term {
    struct slice measure; /* such as "yes" */
    struct slice group;   /* empty: the whole roll */
};

struct audit_sum {
    struct audit_term terms[AUDIT_TERMS];
    unsigned count;
};

struct audit_condition {
    struct slice text;
    struct audit_sum left, right; /* without terms on the right, `numerator` is the number */
    bool less, or_equal;
    uint64_t numerator, denominator; /* the denominator is 0 unless there is a fraction */
    enum audit_unit unit;
    const char *outcome; /* a static string, by default "failed" */
};

/* Parses a condition of a vote, or of a review if `of_review` is set. Returns false if the text is
 * malformed. */
bool audit_condition_parse(struct slice text, bool of_review, struct audit_condition *condition)
    MUST_USE;

/* Returns whether either side has this measure. */
bool audit_condition_has(const struct audit_condition *condition, const char *measure);

/* Returns the value of a term in a unit. */
typedef uint64_t audit_measure(const void *context, const struct audit_term *term,
                               enum audit_unit unit);

/* Returns whether the condition is met. Unless `sums` is NULL, sets it to the left sum, and to the
 * right sum or the number. */
bool audit_condition_met(const struct audit_condition *condition, audit_measure *measure,
                         const void *context, uint64_t sums[2]);

/* Writes a map with the text of a condition and the figures that answers show for it. `sums` are
 * those of audit_condition_met. If `sums` is NULL, the map has only the text. */
void audit_condition_write(struct buffer *buffer, const struct audit_condition *condition,
                           const uint64_t sums[2], bool met);

#endif

/* Writes the facts of an insight as sentences, each with the commands that show its data. */
#ifndef REPORT_INSIGHT_FINDINGS_H
#define REPORT_INSIGHT_FINDINGS_H

#include <jansson.h>
#include <stdbool.h>

#include "common/base/assert.h"

/* At most this many findings of each kind become sentences. The field `more` counts the others. */
#define FINDINGS_OF_KIND 3u

/* Adds the fields `findings`, `more` and `independence.text` to an insight, which must have its
 * other fields. The insight comes from `conclave insight`, or is the field `insight` of a report.
 * Returns false if memory runs out. docs/guides/INSIGHT.md describes the fields. */
bool findings_add(json_t *insight) MUST_USE;

/* Returns the sentence about the effective number of independent voters as a new JSON string, or
 * NULL if memory runs out. */
json_t *findings_independence(const json_t *independence) MUST_USE;

#endif

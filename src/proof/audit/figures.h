/* Compares figures of a decision in the replayed state with the auditor's own count: the result of
 * a question with several options, the figures of conditions, and the votes that delegates carried.
 */
#ifndef AUDIT_FIGURES_H
#define AUDIT_FIGURES_H

#include "proof/audit/roll.h"
#include "common/base/buffer.h"

#define AUDIT_PATH_BYTES 192u

/* Writes the count as a map. It has the key `result` if the question has options, `conditions` or
 * `dropped` if conditions apply, and `carried` and `delegation` if delegations counted. Errors:
 * NO_MEMORY, TOO_LARGE. */
enum conclave_code audit_figures_write(struct buffer *buffer, const struct audit_people *people,
                                       const struct audit_poll *poll,
                                       const struct audit_sheet *sheet, unsigned question,
                                       const struct audit_result *result) MUST_USE;

/* The first difference between the auditor's count and the replayed state. */
struct audit_mismatch {
    char path[AUDIT_PATH_BYTES]; /* such as "result.pairs.a.b"; "": no difference */
    char said[64], is[64];       /* the replayed state's value and the auditor's, as text */
};

/* Compares the written count with the answer to decision.get. Errors: NO_MEMORY. */
enum conclave_code audit_figures_compare(struct slice written, const msgpack_object *decision,
                                         struct audit_mismatch *mismatch) MUST_USE;

/* Compares each pair of a written map with the same key of `shown`. Errors: NO_MEMORY. */
enum conclave_code audit_figures_compare_map(struct slice written, const msgpack_object *shown,
                                             struct audit_mismatch *mismatch) MUST_USE;

/* Compares a tally with a note of poll.c: figures, followed by the written count. */
enum conclave_code audit_figures_compare_tally(struct slice note, const msgpack_object *tally,
                                               struct audit_mismatch *mismatch) MUST_USE;

#endif

/* Reads answers, vetoes and reviews about options (docs/reference/SEMANTICS.md, "Several options").
 */
#ifndef AUDIT_MARKS_H
#define AUDIT_MARKS_H

#include "proof/audit/poll.h"

/* Reads an answer `a` that is not "abstain". Returns an error message if the answer is not valid,
 * or NULL. `marks` must be all zeros. */
const char *audit_marks_choose(const struct audit_question *question, const msgpack_object *answer,
                               struct audit_marks *marks);

/* Reads `veto` and `review`. Returns an error message if they are not valid, or NULL. Call it after
 * audit_marks_choose. */
const char *audit_marks_gates(const struct audit_question *question, const msgpack_object *map,
                              struct audit_marks *marks);

#endif

/* Explains which names after an @ in a comment reach nobody. All clients show these warnings, so
 * none of them needs its own parser of mentions. */
#ifndef GOVERNANCE_UNREACHED_H
#define GOVERNANCE_UNREACHED_H

#include "governance/discussion/comment.h"

/* Writes an array with one warning for each name in `text` that reaches nobody. `text` is the
 * comment's latest text. */
enum conclave_code unreached_write(struct kv_transaction *transaction,
                                   const struct comment *comment, struct slice text,
                                   struct buffer *packed) MUST_USE;

#endif

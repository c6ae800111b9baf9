/* A source of answers (client/answer/source.h) from the state that an auditor has replayed. */
#ifndef CONCLAVE_AUDIT_SOURCE_H
#define CONCLAVE_AUDIT_SOURCE_H

#include "client/answer/source.h"
#include "proof/audit/audit.h"

/* Returns a source that reports no failures, or NULL if memory runs out. `scope` owns the source
 * and its answers. */
[[nodiscard]] struct source *audit_source(struct scope *scope, struct audit *audit);

#endif

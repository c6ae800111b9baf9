/* Packs and keeps MessagePack values that outlive their command: files, and effects. */
#ifndef AUDIT_COPY_H
#define AUDIT_COPY_H

#include "proof/audit/value.h"
#include "common/base/buffer.h"
#include "common/base/paged.h"

/* The members for whom `$author` and `$member` stand in the fixed effects of a track. */
struct audit_variables {
    struct slice author, member;
};

/* Appends the value in the shortest form. Replaces the variables, unless `variables` is NULL. */
void audit_pack(struct buffer *buffer, const msgpack_object *value,
                const struct audit_variables *variables);

/* Parses a packed value into one block of the heap, which the caller frees with paged_free. Errors:
 * BAD_REQUEST, NO_MEMORY. */
enum conclave_code audit_keep(struct paged *heap, struct slice packed, msgpack_object **kept)
    MUST_USE;

#endif

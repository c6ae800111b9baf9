/* The proposals that a proposal replaces if it is accepted (docs/reference/SEMANTICS.md, "Replacing
 * a proposal"). Each revision has its own list. */
#ifndef GOVERNANCE_REPLACES_H
#define GOVERNANCE_REPLACES_H

#include "governance/state/context.h"

/* The ids of the proposals that one revision replaces. They are copies, so they stay valid after
 * writes. */
struct replaces {
    uint32_t count;
    char ids[LIMIT_REPLACES][LIMIT_ID_BYTES + 1];
};

/* Reads the field `replaces` of a command. Refuses proposals that are not in force. */
enum conclave_code replaces_parse(struct machine_context *context, const msgpack_object *array,
                                  struct replaces *replaces) MUST_USE;

/* Load and save the list of a revision. Without a record it is empty. */
enum conclave_code replaces_load(struct kv_transaction *transaction, struct slice proposal,
                                 uint32_t revision, struct replaces *replaces) MUST_USE;
enum conclave_code replaces_save(struct machine_context *context, struct slice proposal,
                                 uint32_t revision, const struct replaces *replaces) MUST_USE;

bool replaces_has(const struct replaces *replaces, struct slice proposal);

#endif

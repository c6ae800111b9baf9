/* The stored versions of the constitution: the file that says who belongs to which group, who may
 * do what, and how proposals are decided (docs/guides/CONSTITUTION.md). Its groups, powers,
 * policies, tracks and meetings are stored by their own areas. */
#ifndef GOVERNANCE_CONSTITUTION_H
#define GOVERNANCE_CONSTITUTION_H

#include "governance/state/context.h"

#define CONSTITUTION_SHA256_BYTES 32u

/* What other areas need of one version. The slices point into the store. */
struct constitution {
    uint32_t version; /* from 1 */
    uint8_t sha256[CONSTITUTION_SHA256_BYTES];
    struct slice title;
    struct slice default_category; /* empty: none */
    struct slice amending_track;
    uint64_t second_call_ms;
    uint64_t index; /* of the log entry that adopted it */
};

/* Loads a version, or the one in force if `version` is 0. Returns NOT_FOUND if there is none. */
enum conclave_code constitution_load(struct kv_transaction *transaction, uint32_t version,
                                     struct constitution *constitution) MUST_USE;

#endif

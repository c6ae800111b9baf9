/* The group's logo, which cluster.describe sets together with its name. */
#ifndef GOVERNANCE_LOGO_H
#define GOVERNANCE_LOGO_H

#include "common/base/sha256.h"
#include "governance/state/context.h"

struct logo {
    uint8_t sha256[SHA256_BYTES];
    struct slice picture; /* empty: there is no logo */
};

/* Loads the logo. `picture` points into the store. */
enum conclave_code logo_load(struct kv_transaction *transaction, struct logo *logo) MUST_USE;

/* Loads the logo for an answer. A withheld one is empty. */
enum conclave_code logo_load_shown(const struct query *query, struct logo *logo) MUST_USE;

#endif

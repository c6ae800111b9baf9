/* See invariant.h. */
#include "proof/audit/invariant.h"

#include "common/base/assert.h"

static const struct {
    const char *name, *text;
} invariants[AUDIT_INVARIANT_COUNT] = {{"", ""},
#define ROW(constant_, name_, text_) {name_, text_},
                                       AUDIT_INVARIANTS(ROW)
#undef ROW
};

const char *audit_invariant_name(enum audit_invariant invariant)
{
    ASSERT(invariant < AUDIT_INVARIANT_COUNT);
    return invariants[invariant].name;
}

const char *audit_invariant_text(enum audit_invariant invariant)
{
    ASSERT(invariant < AUDIT_INVARIANT_COUNT);
    return invariants[invariant].text;
}

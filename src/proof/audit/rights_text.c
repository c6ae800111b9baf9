/* Checks text.withhold and text.restore. */
#include "proof/audit/rights.h"

enum withholding_state {
    BY_HAND,
    BY_VOTE,
    ENDED
};

static enum conclave_code withhold(const struct audit_action *action)
{
    struct audit_rights *rights = action->rights;
    if (rights->withholding_count == rights->withholding_capacity) {
        size_t capacity = rights->withholding_capacity == 0 ? 64 : 2 * rights->withholding_capacity;
        uint8_t *states = paged_resize(rights->heap, rights->withholdings, capacity);
        if (states == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        rights->withholdings = states;
        rights->withholding_capacity = capacity;
    }
    rights->withholdings[rights->withholding_count++] = action->origin == AUDIT_BY_HAND ? BY_HAND
                                                                                        : BY_VOTE;
    return CONCLAVE_OK;
}

enum conclave_code audit_text_apply(const struct audit_action *action)
{
    if (audit_action_is(action, "text.withhold")) {
        return withhold(action);
    }
    uint64_t number = value_u64(value_get(action->body, "withholding"), 0);
    if (number == 0 || number > action->rights->withholding_count) {
        return audit_action_wrong(action, "there was no such withholding");
    }
    uint8_t *state = &action->rights->withholdings[number - 1];
    if (action->origin == AUDIT_BY_HAND && *state != BY_HAND) {
        return audit_action_wrong(action, *state == ENDED ? "the withholding had ended"
                                                          : "a vote had withheld the texts");
    }
    *state = ENDED;
    return CONCLAVE_OK;
}

/* Checks text.withhold and text.restore. */
#include "proof/audit/notes.h"
#include "proof/audit/rights.h"

#define DIGEST_BYTES 32u

enum withholding_state {
    BY_HAND,
    BY_VOTE,
    ENDED
};

static struct audit_note_key restored_key(struct slice digests, size_t at)
{
    return audit_note_key_of(AUDIT_SPACE_RESTORED, slice_of(digests.data + at, DIGEST_BYTES), 0);
}

/* Checks that no vote has restored any of the texts. */
static enum conclave_code check_not_restored(const struct audit_action *action,
                                             struct slice digests)
{
    enum conclave_code code = CONCLAVE_NOT_FOUND;
    for (size_t at = 0; code == CONCLAVE_NOT_FOUND && at + DIGEST_BYTES <= digests.size;
         at += DIGEST_BYTES) {
        code = audit_note_read(action->rights->polls->store, restored_key(digests, at), NULL);
    }
    if (code == CONCLAVE_OK) {
        return audit_action_wrong(action, "a vote had restored one of the texts");
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Notes that a vote has restored the texts of this withholding. */
static enum conclave_code note_restored(struct kv *store, uint32_t number)
{
    struct buffer digests;
    buffer_init(&digests, LIMIT_COMMAND_BYTES);
    enum conclave_code code =
        audit_note_read(store, audit_note_key(AUDIT_SPACE_WITHHELD, number, 0), &digests);
    for (size_t at = 0; code == CONCLAVE_OK && at + DIGEST_BYTES <= digests.size;
         at += DIGEST_BYTES) {
        code = audit_note_write(store, restored_key(buffer_slice(&digests), at), slice_of("", 0));
    }
    buffer_close(&digests);
    return code;
}

static enum conclave_code withhold(const struct audit_action *action)
{
    struct audit_rights *rights = action->rights;
    const struct slice digests = value_bytes(value_get(action->body, "digests"));
    if (action->origin == AUDIT_BY_HAND) {
        TRY(check_not_restored(action, digests));
    }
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
    return audit_note_write(
        rights->polls->store,
        audit_note_key(AUDIT_SPACE_WITHHELD, (uint32_t)rights->withholding_count, 0), digests);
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
    return action->origin == AUDIT_BY_HAND
               ? CONCLAVE_OK
               : note_restored(action->rights->polls->store, (uint32_t)number);
}

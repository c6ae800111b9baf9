/* See times.h. */
#include "audit/times.h"

#include "audit/value.h"
#include "auth/auth.h"
#include "base/assert.h"

#define DAY_MS UINT64_C(86400000)

void audit_times_enter(struct audit_times *times, uint64_t stamp_ms)
{
    ASSERT(times != NULL);
    if (stamp_ms > times->latest_ms) {
        times->next_ms += stamp_ms - times->latest_ms;
        times->latest_ms = stamp_ms;
    }
    times->now_ms = times->next_ms;
}

void audit_times_take(struct audit_times *times, const struct envelope *envelope)
{
    ASSERT(times != NULL && envelope != NULL);
    if (!slice_is_text(envelope->kind, "cluster.time")) {
        return;
    }
    uint8_t hash[AUTH_SHA256_BYTES];
    auth_sha256(envelope->bytes, hash);
    memcpy(times->epoch, hash, sizeof times->epoch);
    if (!times->was_set || times->next_ms + DAY_MS > times->closed_ms) {
        times->closed_ms = times->next_ms + DAY_MS;
    }
    times->was_set = true;
    times->next_ms = value_u64(value_get(envelope->body, "time"), times->next_ms);
}

const char *audit_times_object(const struct audit_times *times, const struct envelope *envelope)
{
    ASSERT(times != NULL && envelope != NULL && envelope->nonce.size > AUDIT_EPOCH_BYTES);
    const uint8_t *tail = envelope->nonce.data + envelope->nonce.size - AUDIT_EPOCH_BYTES;
    if (envelope->not_after_ms < times->now_ms) {
        return "a command was accepted after the time that its author had set for it";
    }
    if (envelope->not_after_ms > times->next_ms + DAY_MS) {
        return "a command was accepted that was to hold for more than a day";
    }
    if (times->was_set && envelope->not_after_ms <= times->closed_ms &&
        memcmp(tail, times->epoch, AUDIT_EPOCH_BYTES) != 0) {
        return "a command was accepted that may be from before log time was set back";
    }
    return NULL;
}

/* See times.h. */
#include "proof/audit/times.h"

#include <arpa/inet.h>

#include "common/base/numbers.h"
#include "proof/audit/links.h"
#include "proof/audit/value.h"
#include "common/auth/auth.h"
#include "common/base/assert.h"

#define RULES_COUNTED_EPOCHS 5u /* first state machine version whose epochs count upwards */

void audit_times_enter(struct audit_times *times, uint64_t stamp_ms)
{
    ASSERT(times != NULL);
    times->before_ms = times->next_ms;
    if (stamp_ms > times->latest_ms) {
        times->next_ms += stamp_ms - times->latest_ms;
        times->latest_ms = stamp_ms;
    }
    times->now_ms = times->next_ms;
    times->woke_before_ms = times->woke_ms;
    times->woke_ms = times->now_ms > times->before_ms + 2 * DAY_MS ? times->now_ms : times->woke_ms;
}

/* Computes the next epoch as state machine version 5 does. `hash` is that of the envelope. */
static void count_epoch(struct audit_times *times, const uint8_t hash[AUTH_SHA256_BYTES])
{
    uint8_t *epoch = times->epoch;
    uint32_t number; /* the last four bytes of the epoch, big-endian */
    memcpy(&number, epoch + 2, sizeof number);
    if (epoch[0] == 0xff && epoch[1] == 0xff && number != UINT32_MAX) {
        number = htonl(ntohl(number) + 1);
    } else {
        uint64_t stamp = __builtin_bswap64(times->latest_ms); /* big-endian */
        uint8_t seed[AUTH_SHA256_BYTES + sizeof stamp];
        uint8_t drawn[AUTH_SHA256_BYTES];
        memcpy(seed, hash, AUTH_SHA256_BYTES);
        memcpy(seed + AUTH_SHA256_BYTES, &stamp, sizeof stamp);
        auth_sha256(slice_of(seed, sizeof seed), drawn);
        memcpy(&number, drawn, sizeof number);
        number = htonl(ntohl(number) >> 1);
    }
    memset(epoch, 0xff, 2);
    memcpy(epoch + 2, &number, sizeof number);
}

void audit_times_apply(struct audit_times *times, const struct envelope *envelope, uint64_t rules)
{
    ASSERT(times != NULL && envelope != NULL);
    if (!slice_is_text(envelope->kind, "cluster.time")) {
        return;
    }
    uint8_t hash[AUTH_SHA256_BYTES];
    auth_sha256(envelope->bytes, hash);
    if (rules >= RULES_COUNTED_EPOCHS) {
        count_epoch(times, hash);
    } else {
        memcpy(times->epoch, hash, sizeof times->epoch);
    }
    if (!times->was_set || times->next_ms + DAY_MS > times->closed_ms) {
        times->closed_ms = times->next_ms + DAY_MS;
    }
    times->was_set = true;
    times->awaits_pulse = rules >= AUDIT_RULES_FAILURES;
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

/* See epoch.h. */
#include "governance/state/epoch.h"

#include "common/base/sha256.h"
#include "common/base/state_version.h"
#include "governance/state/encoding.h"

#define EPOCH_FIRST UINT64_C(0xffff00000000)
#define EPOCH_LAST  UINT64_C(0xffffffffffff)

static uint64_t epoch_number(const uint8_t epoch[MACHINE_EPOCH_BYTES])
{
    uint8_t bytes[sizeof(uint64_t)] = {0};
    memcpy(bytes + sizeof bytes - MACHINE_EPOCH_BYTES, epoch, MACHINE_EPOCH_BYTES);
    return load_be64(bytes);
}

/* Derives the first epoch from a hash, in the lower half of the range, so that 2^31 more can
 * follow. The hash includes the timestamp, so that nobody can predict this epoch. Otherwise a
 * command from before the upgrade to version 5 could have it in its nonce, and take effect again
 * after its reply was dropped. */
static uint64_t draw_first(const struct machine_context *context)
{
    uint8_t stamp[sizeof(uint64_t)];
    uint8_t hash[SHA256_BYTES];
    store_be64(stamp, context->head.stamp_ms);
    const struct slice parts[] = {slice_of(context->envelope_hash, SHA256_BYTES),
                                  slice_of(stamp, sizeof stamp)};
    sha256_parts(parts, sizeof parts / sizeof parts[0], hash);
    return EPOCH_FIRST + load_be32(hash) / 2;
}

void epoch_begin(struct machine_context *context)
{
    struct machine_head *head = &context->head;
    if (head->state_version < STATE_VERSION_5) {
        memcpy(head->epoch, context->envelope_hash, MACHINE_EPOCH_BYTES);
        return;
    }
    uint8_t next[sizeof(uint64_t)];
    uint64_t last = epoch_number(head->epoch);
    store_be64(next, last >= EPOCH_FIRST && last < EPOCH_LAST ? last + 1 : draw_first(context));
    memcpy(head->epoch, next + sizeof next - MACHINE_EPOCH_BYTES, MACHINE_EPOCH_BYTES);
}

bool epoch_is_foreseen(const struct machine_head *head, const struct envelope *envelope)
{
    ASSERT(envelope->nonce.size == ENVELOPE_NONCE_BYTES);
    uint64_t named =
        epoch_number(envelope->nonce.data + ENVELOPE_NONCE_BYTES - MACHINE_EPOCH_BYTES);
    if (named < EPOCH_FIRST || head->state_version < STATE_VERSION_5) {
        return false;
    }
    /* The nonce of a cluster.time can end with the epoch that this same command has just begun. */
    uint64_t present = epoch_number(head->epoch);
    return named > present || (named == present && slice_is_text(envelope->kind, "cluster.time"));
}

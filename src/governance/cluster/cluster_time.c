/* cluster.time sets log time back when it is ahead of the clocks (docs/reference/PROTOCOL.md, "Log
 * time").
 *
 * Log time is the greatest timestamp of the batches so far, less an offset, and cluster.time
 * changes only the offset. So a batch that was stamped earlier and is still on its way does not
 * move log time forward again.
 *
 * When log time goes back, expired commands would become valid again, although their replies have
 * been dropped. So each cluster.time begins an epoch. If the not_after of a command is so early
 * that the command may be older than the epoch, its nonce must end with the epoch. state/epoch.h
 * deals with older commands whose authors predicted the epoch.
 */
#include "common/base/state_version.h"
#include "governance/cluster/cluster.h"
#include "governance/state/epoch.h"
#include "governance/state/events.h"

bool cluster_time_has_epoch(const struct machine_head *head, struct slice nonce)
{
    ASSERT(nonce.size == ENVELOPE_NONCE_BYTES);
    const uint8_t *end = nonce.data + nonce.size;
    return memcmp(end - MACHINE_EPOCH_BYTES, head->epoch, MACHINE_EPOCH_BYTES) == 0;
}

bool cluster_time_is_old(const struct machine_head *head, const struct envelope *envelope)
{
    return envelope->not_after_ms <= head->epoch_until_ms &&
           !cluster_time_has_epoch(head, envelope->nonce);
}

enum conclave_code cluster_apply_time(struct machine_context *context,
                                      const struct command *command)
{
    struct time_body {
        uint64_t time_ms;
    } body = {0};
    static const struct codec_field fields[] = {
        {"time", CODEC_U64, true, offsetof(struct time_body, time_ms), 1, UINT64_MAX},
    };
    struct machine_head *head = &context->head;
    TRY(codec_decode_map(command->envelope->body, fields, 1, true, &body, &context->error));
    /* head->time_ms would be wrong, because an earlier command of this batch may have set log time
     * back. */
    uint64_t time_ms = head->stamp_ms - head->offset_ms;
    if (body.time_ms >= time_ms) {
        return refuse(context, REFUSAL_TIME_NOT_BEFORE, .time = body.time_ms, .now = time_ms);
    }
    uint64_t until_ms = time_ms + LIMIT_NOT_AFTER_AHEAD_MS;
    head->epoch_until_ms = until_ms > head->epoch_until_ms ? until_ms : head->epoch_until_ms;
    epoch_begin(context);
    head->offset_ms = head->stamp_ms - body.time_ms;
    head->awaits_pulse = head->state_version >= STATE_VERSION_7;
    struct codec_map map = codec_map_begin(&context->result);
    codec_write_text(&context->result, "back_ms");
    codec_write_u64(&context->result, time_ms - body.time_ms);
    codec_write_text(&context->result, "epoch");
    codec_write_bytes(&context->result, slice_of(head->epoch, sizeof head->epoch));
    codec_map_end(map);
    return event_time_set(context, body.time_ms);
}

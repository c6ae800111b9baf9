/* See timer_command.h. */
#include "governance/timer_command.h"

#include "governance/state/timer.h"

enum conclave_code timer_apply_internal_command(struct machine_context *context,
                                                const struct internal_command *internal_command)
{
    uint64_t most;
    if (internal_command->item_count != 1 ||
        codec_get_u64(&internal_command->items[0], &most) != CONCLAVE_OK || most < 1 ||
        most > TIMER_RUN_MAX) {
        return CONCLAVE_BAD_VALUE;
    }
    uint32_t ran;
    TRY(timer_run_due(context, (uint32_t)most, &ran));
    return ran == 0 ? CONCLAVE_NOT_FOUND : CONCLAVE_OK;
}

void timer_write_internal_command(struct buffer *buffer, uint32_t most)
{
    ASSERT(most >= 1 && most <= TIMER_RUN_MAX);
    codec_write_array(buffer, 2);
    codec_write_u64(buffer, TIMER_INTERNAL_TYPE);
    codec_write_u64(buffer, most);
}

/* See poll_recent.h. */
#include "governance/decision/poll_recent.h"

#include "governance/decision/supersede.h"
#include "governance/state/recent.h"

enum conclave_code poll_recent_put(struct machine_context *context, const struct poll *poll)
{
    const struct recent_item open = {.list = RECENT_POLLS,
                                     .group = POLL_STATE_OPEN,
                                     .time_ms = RECENT_ALWAYS,
                                     .number = poll->number};
    if (poll->state == POLL_STATE_OPEN) {
        return recent_put(context, NULL, &open);
    }
    struct recent_item ended = {.list = RECENT_POLLS,
                                .group = poll->state,
                                .ended = true,
                                .time_ms = poll->closed_at_ms,
                                .number = poll->number};
    TRY(recent_put(context, &open, &ended));
    ended.list = RECENT_DECISIONS;
    ended.group = 0;
    for (uint32_t i = 0; i < poll->question_count; i++) {
        uint8_t id[SUPERSEDE_ID_BYTES];
        ended.id = supersede_id(poll->id, poll->questions[i].id, id);
        TRY(recent_put(context, NULL, &ended));
    }
    return CONCLAVE_OK;
}

enum conclave_code poll_recent_begin(struct machine_context *context)
{
    struct poll *poll = poll_new();
    /* A poll that opened in this batch may not be stored completely yet. */
    enum conclave_code code = poll == NULL ? CONCLAVE_NO_MEMORY : poll_flush(context);
    for (uint32_t i = 0; code == CONCLAVE_OK && i < context->head.polls; i++) {
        code = poll_load(context->transaction, i + 1, poll);
        if (code == CONCLAVE_OK) {
            code = poll_recent_put(context, poll);
        }
    }
    poll_free(poll);
    return code;
}

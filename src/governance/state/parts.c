/* See parts.h. */
#include "governance/state/parts.h"

#include "common/base/seeded.h"

enum conclave_code part_outside(struct machine_context *context, struct slice command)
{
    ASSERT(context->parts->current.kind == PART_ENTRY);
    return SEEDED_FAULT(part_kind_name(PART_ENTRY), command, context->transaction,
                        &context->refusals);
}

enum conclave_code part_begin(struct machine_context *context, enum part_kind kind, uint32_t number,
                              struct slice subject)
{
    struct parts *parts = context->parts;
    const struct part part = {.kind = kind, .number = number};
    /* An earlier part failed to store an event. */
    if (context->events.stored.status != CONCLAVE_OK) {
        return store_buffer_failure(&context->events.stored);
    }
    context->roll_lookups = 0;
    parts->outer = parts->current;
    parts->uses_poll = false;
    if (parts->aside_count > 0 && parts_is_aside(parts, part)) {
        return CONCLAVE_SET_ASIDE;
    }
    parts->current = part;
    return SEEDED_FAULT(part_kind_name(kind), subject, context->transaction,
                        kind == PART_COMMAND ? &context->result : &context->events.stored);
}

enum conclave_code part_end(struct machine_context *context, enum conclave_code code)
{
    struct parts *parts = context->parts;
    if (!store_failed(code) && context->events.stored.status != CONCLAVE_OK) {
        code = store_buffer_failure(&context->events.stored);
    }
    if (store_failed(code)) {
        return code;
    }
    if (code == CONCLAVE_OK && parts->uses_poll && parts->current.kind == PART_COMMAND) {
        parts->unsaved = parts->current;
    }
    parts->current = parts->outer;
    parts->outer = (struct part){.kind = PART_ENTRY};
    parts->uses_poll = false;
    return code;
}

/* See trial.h. */
#include "governance/trial/trial.h"

#include "common/kv/kv_overlay.h"
#include "governance/poll/poll.h"
#include "governance/state/events.h"
#include "governance/trial/context_open.h"

static void drop_event(void *context, struct slice event)
{
    (void)context;
    (void)event;
}

static const struct machine_sink SILENT_SINK = {.event = drop_event};

/* A trial uses the caller's struct, because the argument of its function may point to it. All that
 * the context points to is replaced meanwhile. */
struct trial {
    struct machine_context outer;
    struct kv_overlay overlay;
    struct parts parts;
};

/* Runs the function on the overlay, which is open. The caller then discards or keeps the trial. */
static enum conclave_code run(struct trial *trial, struct machine_context *context,
                              trial_function *function, void *argument)
{
    trial->outer = *context;
    trial->parts = *context->parts;
    context->transaction = &trial->overlay.base;
    context->sink = &SILENT_SINK;
    context->parts = &trial->parts;
    enum conclave_code code = context_allocate(context);
    context->events.count = trial->outer.events.count; /* an event contains its position */
    TRY(code);
    TRY(poll_save_copy(context, trial->outer.poll));
    return function(context, argument);
}

static void discard(struct trial *trial, struct machine_context *context)
{
    trial->outer.error = context->error;
    trial->outer.timer_load = context->timer_load;
    context_close(context);
    *context = trial->outer;
}

/* Passes on the writes, events and result of a trial whose poll is saved. Returns only failures. */
static enum conclave_code keep(struct trial *trial, struct machine_context *context)
{
    struct machine_context inner = *context;
    context_take_resources(context, &trial->outer);
    context->poll->held = false; /* the trial may have changed that poll */
    enum conclave_code code = kv_overlay_write_down(&trial->overlay);
    if (code == CONCLAVE_OK) {
        code = events_pass_on(context, &inner.events);
    }
    if (code == CONCLAVE_OK && inner.result.status != CONCLAVE_OK) {
        code = store_buffer_failure(&inner.result);
    }
    buffer_append(&context->result, inner.result.data, inner.result.size);
    context_close(&inner);
    return code;
}

enum conclave_code trial_run(struct machine_context *context, trial_function *function,
                             void *argument)
{
    struct trial trial;
    TRY(kv_overlay_open(&trial.overlay, context->transaction));
    enum conclave_code code = run(&trial, context, function, argument);
    discard(&trial, context);
    kv_overlay_close(&trial.overlay);
    return code;
}

enum conclave_code trial_all_or_none(struct machine_context *context, trial_function *function,
                                     void *argument)
{
    struct trial trial;
    TRY(poll_flush(context));
    TRY(kv_overlay_open(&trial.overlay, context->transaction));
    enum conclave_code code = run(&trial, context, function, argument);
    if (code == CONCLAVE_OK) {
        code = poll_flush(context);
    }
    if (code == CONCLAVE_OK) {
        code = keep(&trial, context);
    } else {
        discard(&trial, context);
    }
    kv_overlay_close(&trial.overlay);
    return code;
}

enum conclave_code trial_of_query(const struct query *query, trial_function *function,
                                  void *argument, struct codec_error *error)
{
    struct machine_context context;
    struct parts parts = {0};
    enum conclave_code code =
        context_open(&context, query->transaction, query->applied_index + 1, &SILENT_SINK);
    context.parts = &parts;
    context.batch_version = BATCH_WITH_INTERNAL_COMMANDS;
    if (code == CONCLAVE_OK) {
        code = query_now(query, &context.head.time_ms);
        context.head.stamp_ms = context.head.time_ms + context.head.offset_ms;
    }
    if (code == CONCLAVE_OK) {
        code = trial_run(&context, function, argument);
    }
    *error = context.error;
    context_close(&context);
    return code;
}

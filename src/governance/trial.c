/* See state/trial.h. This file is above state/, because a trial needs a current poll of its own. */
#include "governance/state/trial.h"

#include "common/kv/kv_overlay.h"
#include "governance/context_open.h"
#include "governance/poll/poll.h"

static void drop_event(void *context, struct slice event)
{
    (void)context;
    (void)event;
}

static const struct machine_sink SILENT_SINK = {.event = drop_event};

enum conclave_code trial_run(struct machine_context *context, trial_function *function,
                             void *argument)
{
    struct kv_overlay overlay;
    enum conclave_code code = kv_overlay_open(&overlay, context->transaction);
    if (code != CONCLAVE_OK) {
        return code;
    }
    /* The trial uses the same struct, because `argument` may point to it. Everything that the
     * context points to is replaced, and the whole struct is restored afterwards. */
    struct machine_context outer = *context;
    struct parts parts = *context->parts;
    /* cppcheck-suppress autoVariables ; restored below */
    context->transaction = &overlay.base;
    context->sink = &SILENT_SINK;
    /* cppcheck-suppress autoVariables ; restored below */
    context->parts = &parts;
    context->in_trial = true;
    code = context_allocate(context);
    if (code == CONCLAVE_OK) {
        code = poll_save_copy(context, outer.poll);
    }
    if (code == CONCLAVE_OK) {
        code = function(context, argument);
    }
    context_close(context);
    kv_overlay_close(&overlay);
    outer.error = context->error;
    outer.timer_load = context->timer_load;
    *context = outer;
    return code;
}

static enum conclave_code run_twice(struct machine_context *context, trial_function *function,
                                    void *argument)
{
    enum conclave_code code = trial_run(context, function, argument);
    if (code != CONCLAVE_OK) {
        return code;
    }
    code = function(context, argument);
    /* A refusal now would leave half of the writes behind, so the entry must not be committed. */
    return code == CONCLAVE_OK || store_failed(code) ? code : CONCLAVE_INTERNAL;
}

enum conclave_code trial_all_or_none(struct machine_context *context, trial_function *function,
                                     void *argument)
{
    if (context->in_trial) {
        return function(context, argument);
    }
    struct trial_memo memo = {0};
    struct trial_memo *outer = context->memo;
    context->memo = outer != NULL ? outer : &memo;
    enum conclave_code code = run_twice(context, function, argument);
    context->memo = outer;
    if (memo.value != NULL) {
        memo.release(memo.value);
    }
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

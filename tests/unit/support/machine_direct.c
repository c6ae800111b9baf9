/* See machine_direct.h. */
#include "unit/support/machine_direct.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "governance/poll/poll.h"
#include "governance/state/head.h"

static void keep_event(void *context, struct slice event)
{
    json_array_append_new(context, machine_unpack(event));
}

static void open_buffers(struct machine_context *context)
{
    struct buffer *buffers[] = {&context->result,       &context->reply,   &context->event,
                                &context->record,       &context->replies, &context->refusals,
                                &context->events.stored};
    for (size_t i = 0; i < sizeof buffers / sizeof buffers[0]; i++) {
        buffer_init(buffers[i], KV_VALUE_BYTES);
    }
    context->poll = poll_new();
    assert_non_null(context->poll);
}

static void close_buffers(struct machine_context *context)
{
    struct buffer *buffers[] = {&context->result,       &context->reply,   &context->event,
                                &context->record,       &context->replies, &context->refusals,
                                &context->events.stored};
    for (size_t i = 0; i < sizeof buffers / sizeof buffers[0]; i++) {
        buffer_close(buffers[i]);
    }
    poll_free(context->poll);
}

enum conclave_code machine_direct(struct machine_fixture *fixture,
                                  enum conclave_code (*function)(struct machine_context *, void *),
                                  void *argument)
{
    enum conclave_code codes[2];
    for (size_t i = 0; i < 2; i++) {
        json_array_clear(fixture->events);
        const struct machine_sink sink = {.context = fixture->events, .event = keep_event};
        struct kv_transaction *transaction;
        assert_int_equal(kv_begin(fixture->stores[i], true, &transaction), CONCLAVE_OK);
        struct parts parts = {0};
        struct machine_context context = {.transaction = transaction,
                                          .parts = &parts,
                                          .sink = &sink,
                                          .index = fixture->index,
                                          .has_cluster = true};
        open_buffers(&context);
        assert_int_equal(head_load(transaction, &context.head), CONCLAVE_OK);
        context.head.time_ms = fixture->time_ms;
        codes[i] = function(&context, argument);
        assert_int_equal(poll_flush(&context), CONCLAVE_OK);
        assert_int_equal(head_save(&context), CONCLAVE_OK);
        assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
        close_buffers(&context);
    }
    assert_int_equal(codes[0], codes[1]);
    return codes[0];
}

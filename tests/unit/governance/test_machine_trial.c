/* Tests trials (governance/state/trial.h): nothing that happens in one may remain. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "governance/poll/poll_request.h"
#include "governance/state/events.h"
#include "governance/state/trial.h"
#include "unit/support/machine_direct.h"

static struct machine_fixture fixture;

/* Counts its runs in the state, with an event, a result and a counter of the head. Then refuses if
 * `argument` is not NULL. */
static enum conclave_code count_run(struct machine_context *context, void *argument)
{
    struct key key;
    uint32_t runs = 0;
    key_of_u32(&key, KEY_POLL_POOL, 7);
    enum conclave_code code = store_get_u32(context->transaction, &key, &runs);
    assert_true(code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND);
    assert_int_equal(store_put_u32(context->transaction, &key, runs + 1), CONCLAVE_OK);
    assert_int_equal(event_archive_allowed(context, runs + 1), CONCLAVE_OK);
    codec_write_nil(&context->result);
    context->head.ballots++;
    context->enactment_due = true;
    return argument != NULL ? refuse(context, REFUSAL_ROLL_EMPTY) : CONCLAVE_OK;
}

static enum conclave_code count_twice(struct machine_context *context, void *argument)
{
    assert_int_equal(trial_run(context, count_run, NULL), CONCLAVE_OK);
    assert_int_equal(trial_all_or_none(context, count_run, NULL), CONCLAVE_OK);
    return count_run(context, argument);
}

static enum conclave_code try_and_refuse(struct machine_context *context, void *argument)
{
    (void)argument;
    assert_int_equal(trial_run(context, count_twice, NULL), CONCLAVE_OK);
    enum conclave_code code = trial_all_or_none(context, count_twice, context);
    assert_int_equal(context->error.refusal.reason, REFUSAL_ROLL_EMPTY);
    assert_int_equal(context->result.size + context->events.count + context->head.ballots, 0);
    assert_false(context->in_trial || context->enactment_due);
    return code;
}

static enum conclave_code do_nothing(struct machine_context *context, void *argument)
{
    (void)context;
    (void)argument;
    return CONCLAVE_OK;
}

static void a_trial_leaves_only_its_refusal(void **state)
{
    (void)state;
    assert_int_equal(machine_direct(&fixture, do_nothing, NULL), CONCLAVE_OK);
    char *before = machine_dump(fixture.stores[0], NULL);
    assert_int_equal(machine_direct(&fixture, try_and_refuse, NULL),
                     refusal_code(REFUSAL_ROLL_EMPTY));
    char *after = machine_dump(fixture.stores[0], NULL);
    assert_string_equal(before, after);
    assert_int_equal(json_array_size(fixture.events), 0);
    free(before);
    free(after);
}

static enum conclave_code run_all(struct machine_context *context, void *argument)
{
    return trial_all_or_none(context, count_twice, argument);
}

static void a_series_that_succeeds_happens_once(void **state)
{
    (void)state;
    assert_int_equal(machine_direct(&fixture, run_all, NULL), CONCLAVE_OK);
    assert_int_equal(json_array_size(fixture.events), 2);
    machine_expect_at(fixture.events, "0.before", "1");
    machine_expect_at(fixture.events, "1.before", "2");
}

static enum conclave_code refuse_for_real(struct machine_context *context, void *argument)
{
    (void)argument;
    return context->in_trial ? CONCLAVE_OK : refuse(context, REFUSAL_ROLL_EMPTY);
}

static enum conclave_code run_fickle(struct machine_context *context, void *argument)
{
    return trial_all_or_none(context, refuse_for_real, argument);
}

static void a_refusal_after_the_trial_is_a_failure(void **state)
{
    (void)state;
    assert_int_equal(machine_direct(&fixture, run_fickle, NULL), CONCLAVE_INTERNAL);
}

static enum conclave_code cancel_poll(struct machine_context *context, void *argument)
{
    (void)argument;
    struct poll *poll;
    assert_int_equal(poll_hold(context, slice_of_text("p"), &poll), CONCLAVE_OK);
    assert_int_equal(poll->voters, 1);
    return poll_cancel_requested(context, slice_of_text("p"), slice_of_text("chair"),
                                 slice_of_text("No"));
}

static enum conclave_code change_and_try(struct machine_context *context, void *argument)
{
    struct poll *poll;
    assert_int_equal(poll_hold(context, slice_of_text("p"), &poll), CONCLAVE_OK);
    poll->voters = 1;
    poll->dirty = true;
    return trial_run(context, cancel_poll, argument);
}

static void a_trial_sees_the_unsaved_poll_and_leaves_it(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "poll.open",
               "{'id':'p','title':'P','open_for_ms':1000,"
               "'questions':[{'id':'q','title':'Q','policy':'simple-majority'}]}");
    assert_int_equal(machine_direct(&fixture, change_and_try, NULL), CONCLAVE_OK);
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id':'p'}");
    machine_expect_at(poll, "state", "'open'");
    machine_expect_at(poll, "ballots", "1");
    json_decref(poll);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MACHINE_TEST(a_trial_leaves_only_its_refusal, &fixture, 5),
        MACHINE_TEST(a_series_that_succeeds_happens_once, &fixture, 5),
        MACHINE_TEST(a_refusal_after_the_trial_is_a_failure, &fixture, 5),
        MACHINE_TEST(a_trial_sees_the_unsaved_poll_and_leaves_it, &fixture, 5),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

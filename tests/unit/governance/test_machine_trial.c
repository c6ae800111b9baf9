/* Tests trials (governance/trial/trial.h): all that happens in one remains, or nothing. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "governance/voting/poll_close.h"
#include "governance/voting/poll_request.h"
#include "governance/state/events.h"
#include "governance/trial/trial.h"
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
    assert_false(context->enactment_due);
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
    assert_int_equal(count_run(context, NULL), CONCLAVE_OK);
    context->enactment_due = false;
    enum conclave_code code = trial_all_or_none(context, count_twice, argument);
    assert_int_equal(context->result.size, 3);
    assert_int_equal(context->head.ballots, 3);
    assert_true(context->enactment_due);
    return code == CONCLAVE_OK ? count_run(context, NULL) : code;
}

static void a_series_that_succeeds_happens_once(void **state)
{
    (void)state;
    assert_int_equal(machine_direct(&fixture, run_all, NULL), CONCLAVE_OK);
    assert_int_equal(json_array_size(fixture.events), 4);
    for (size_t i = 0; i < 4; i++) {
        json_t *event = json_array_get(fixture.events, i);
        assert_int_equal(json_integer_value(json_object_get(event, "position")), i);
        assert_int_equal(json_integer_value(json_object_get(event, "before")), i + 1);
    }
}

static enum conclave_code ignore_a_refusal(struct machine_context *context, void *argument)
{
    assert_int_equal(trial_all_or_none(context, count_run, context),
                     refusal_code(REFUSAL_ROLL_EMPTY));
    return count_run(context, argument);
}

static enum conclave_code run_ignoring(struct machine_context *context, void *argument)
{
    return trial_all_or_none(context, ignore_a_refusal, argument);
}

static void a_refused_series_leaves_nothing_in_one_that_succeeds(void **state)
{
    (void)state;
    assert_int_equal(machine_direct(&fixture, run_ignoring, NULL), CONCLAVE_OK);
    assert_int_equal(json_array_size(fixture.events), 1);
    machine_expect_at(fixture.events, "0.before", "1");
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

static enum conclave_code add_voter(struct machine_context *context, void *argument)
{
    (void)argument;
    struct poll *poll;
    assert_int_equal(poll_hold(context, slice_of_text("p"), &poll), CONCLAVE_OK);
    poll->voters++;
    poll->dirty = true;
    return CONCLAVE_OK;
}

static void expect_poll_after(trial_function *function, const char *ballots)
{
    machine_ok(&fixture, "chair", "poll.open",
               "{'id':'p','title':'P','open_for_ms':1000,"
               "'questions':[{'id':'q','title':'Q','policy':'simple-majority'}]}");
    assert_int_equal(machine_direct(&fixture, function, NULL), CONCLAVE_OK);
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id':'p'}");
    machine_expect_at(poll, "state", "'open'");
    machine_expect_at(poll, "ballots", "%s", ballots);
    json_decref(poll);
}

static enum conclave_code change_and_try(struct machine_context *context, void *argument)
{
    assert_int_equal(add_voter(context, NULL), CONCLAVE_OK);
    return trial_run(context, cancel_poll, argument);
}

static void a_trial_sees_the_unsaved_poll_and_leaves_it(void **state)
{
    (void)state;
    expect_poll_after(change_and_try, "1");
}

static enum conclave_code change_around_a_series(struct machine_context *context, void *argument)
{
    assert_int_equal(add_voter(context, NULL), CONCLAVE_OK);
    assert_int_equal(trial_all_or_none(context, add_voter, NULL), CONCLAVE_OK);
    return add_voter(context, argument);
}

static void changes_of_a_poll_before_in_and_after_a_series_add_up(void **state)
{
    (void)state;
    expect_poll_after(change_around_a_series, "3");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MACHINE_TEST(a_trial_leaves_only_its_refusal, &fixture, 5),
        MACHINE_TEST(a_series_that_succeeds_happens_once, &fixture, 5),
        MACHINE_TEST(a_refused_series_leaves_nothing_in_one_that_succeeds, &fixture, 5),
        MACHINE_TEST(changes_of_a_poll_before_in_and_after_a_series_add_up, &fixture, 5),
        MACHINE_TEST(a_trial_sees_the_unsaved_poll_and_leaves_it, &fixture, 5),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

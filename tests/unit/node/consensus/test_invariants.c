/* A replica that breaks an invariant aborts the process. */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "node/consensus/core.h"

static struct replica replica;

/* Resets `replica` to one with an empty log, which keeps all invariants. */
static void reset(void)
{
    replica = (struct replica){.phase = PHASE_RUNNING};
    cache_init(&replica.cache, 1);
    writer_init(&replica.writer, 1);
}

static bool check_aborts(void)
{
    int status = 0;
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        signal(SIGABRT, SIG_DFL);
        close(STDERR_FILENO);
        invariants_check(&replica);
        _exit(0);
    }
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_true(WIFSIGNALED(status) ? WTERMSIG(status) == SIGABRT : status == 0);
    return WIFSIGNALED(status);
}

static void test_a_wrong_index_aborts(void **state)
{
    (void)state;
    uint64_t *const indexes[] = {
        &replica.cache.first_index,         &replica.disk_space.write_ms,
        &replica.writer.next_index,         &replica.state.applied_index,
        &replica.state.configuration_index, &replica.halt.scanned_index,
        &replica.halt.at.place.entry,       &replica.catchup.asked_index,
    };
    for (size_t i = 0; i < sizeof indexes / sizeof indexes[0]; i++) {
        reset();
        assert_false(check_aborts());
        *indexes[i] = 2;
        assert_true(check_aborts());
    }
}

static void test_a_count_without_its_list_aborts(void **state)
{
    (void)state;
    size_t *const counts[] = {
        &replica.pending.queued.count, &replica.pending.sent.count,
        &replica.pending.bytes,        &replica.pending.local_count,
        &replica.pending.approvals,    &replica.checkpoints.waiter_count,
    };
    for (size_t i = 0; i < sizeof counts / sizeof counts[0]; i++) {
        reset();
        *counts[i] = 1;
        assert_true(check_aborts());
    }
}

/* Peers can raise the commit index and the final size beyond this node's log and tree. */
static void test_history_may_advance_but_not_go_back(void **state)
{
    (void)state;
    uint64_t *const values[] = {&replica.commit_index, &replica.checkpoints.signed_last.size,
                                &replica.checkpoints.final.size};
    for (size_t i = 0; i < sizeof values / sizeof values[0]; i++) {
        reset();
        *values[i] = 5;
        invariants_check(&replica);
        *values[i] = 4;
        assert_true(check_aborts());
    }
}

static void test_a_stopped_replica_is_not_checked(void **state)
{
    (void)state;
    reset();
    replica.state.applied_index = 2;
    replica.phase = PHASE_SUSPENDED;
    assert_true(check_aborts());
    replica.phase = PHASE_QUARANTINED;
    assert_false(check_aborts());
    replica.phase = PHASE_FAILED;
    assert_false(check_aborts());
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_wrong_index_aborts),
        cmocka_unit_test(test_a_count_without_its_list_aborts),
        cmocka_unit_test(test_history_may_advance_but_not_go_back),
        cmocka_unit_test(test_a_stopped_replica_is_not_checked),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* Tests the phases of a replica: the legal transitions, and what each phase allows. The expected
 * tables are written by hand from node/consensus/phase.h. */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "node/consensus/core.h"

#define PHASES 4

static struct replica replica;

/* Puts the replica into a phase, and sets the fields with which it may enter `next`. */
static void prepare(enum replica_phase phase, enum replica_phase next)
{
    replica.phase = phase;
    replica.disk_space.vote_ms = next == PHASE_SUSPENDED;
    replica.checkpoints.diverged = next == PHASE_QUARANTINED;
}

/* Returns true if the replica may enter the phase. An illegal one aborts the process. */
static bool accepts(enum replica_phase next)
{
    int status = 0;
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        signal(SIGABRT, SIG_DFL);
        close(STDERR_FILENO);
        phase_enter(&replica, next);
        _exit(replica.phase == next ? 0 : 1);
    }
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_true(WIFSIGNALED(status) ? WTERMSIG(status) == SIGABRT : status == 0);
    return !WIFSIGNALED(status);
}

static void test_only_the_legal_transitions_are_accepted(void **state)
{
    (void)state;
    static const bool legal[PHASES][PHASES] = {
        /* to:                running suspended quarantined failed */
        [PHASE_RUNNING] = {false, true, true, true},
        [PHASE_SUSPENDED] = {true, false, true, true},
        [PHASE_QUARANTINED] = {false, false, false, false},
        [PHASE_FAILED] = {false, false, false, false},
    };
    for (unsigned from = 0; from < PHASES; from++) {
        for (unsigned to = 0; to < PHASES; to++) {
            prepare((enum replica_phase)from, (enum replica_phase)to);
            assert_int_equal(accepts((enum replica_phase)to), legal[from][to]);
        }
    }
}

static void test_a_phase_must_agree_with_the_replica(void **state)
{
    (void)state;
    prepare(PHASE_SUSPENDED, PHASE_SUSPENDED); /* the vote is still not saved */
    assert_false(accepts(PHASE_RUNNING));
    prepare(PHASE_RUNNING, PHASE_RUNNING); /* nothing differs */
    assert_false(accepts(PHASE_QUARANTINED));
    assert_false(accepts(PHASE_SUSPENDED));
}

static void test_each_phase_allows_less(void **state)
{
    (void)state;
    static const struct {
        bool replies, steps, messages;
    } expected[PHASES] = {
        [PHASE_RUNNING] = {true, true, true},
        [PHASE_SUSPENDED] = {true, true, false},
        [PHASE_QUARANTINED] = {true, false, false},
        [PHASE_FAILED] = {false, false, false},
    };
    for (unsigned phase = 0; phase < PHASES; phase++) {
        replica.phase = (enum replica_phase)phase;
        assert_int_equal(phase_allows(&replica, PHASE_REPLIES), expected[phase].replies);
        assert_int_equal(phase_allows(&replica, PHASE_STEPS), expected[phase].steps);
        assert_int_equal(phase_allows(&replica, PHASE_MESSAGES), expected[phase].messages);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_only_the_legal_transitions_are_accepted),
        cmocka_unit_test(test_a_phase_must_agree_with_the_replica),
        cmocka_unit_test(test_each_phase_allows_less),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

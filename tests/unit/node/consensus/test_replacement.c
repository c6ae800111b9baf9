/* Tests which failed voter is replaced, and by which standby. The expected results were worked out
 * by hand.
 *
 * A configuration is written "1v 2v 4s": the node's id, and v for a voter or s for a standby. The
 * wanted configuration is written in the same way, with these additions:
 * - x: removed
 * - h: a standby that must not replace anybody
 * - "4v>2": node 4 has replaced node 2
 * - !: a node of genesis that no command has changed
 *
 * "2:50" means that node 2 has not been reachable for 50 s. A voter is replaced after 30 s. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "node/consensus/membership/replacement.h"
#include "governance/cluster/node.h"

#define AFTER_MS 30000u

static struct node_list list;
static struct raft_configuration configuration;
static struct replacement replacement;
static uint64_t lagging; /* id of a standby that has not caught up */

static bool has_log(void *context, uint64_t node_id)
{
    (void)context;
    return node_id != lagging;
}

static bool is_up(void *context, uint64_t node_id)
{
    (void)context;
    return replacement_of(&replacement, node_id).silent_ms == 0;
}

static void want(const char *text)
{
    memset(&list, 0, sizeof list);
    while (*text != '\0') {
        struct node_record *node = &list.nodes[list.count++];
        node->commanded = *text != '!';
        text += *text == '!';
        char *end;
        node->id = strtoull(text, &end, 10);
        node->role = *end == 'v' ? NODE_VOTER : *end == 'x' ? NODE_REMOVED : NODE_STANDBY;
        node->held_back = *end == 'h';
        text = end + 1;
        if (*text == '>') {
            node->replaces = strtoull(text + 1, &end, 10);
            text = end;
        }
        text += strspn(text, " ");
    }
}

static void have(const char *text)
{
    raft_configuration_init(&configuration);
    while (*text != '\0') {
        char *end;
        uint64_t id = strtoull(text, &end, 10);
        char address[8];
        snprintf(address, sizeof address, "a%u", (unsigned)id);
        assert_int_equal(raft_configuration_add(&configuration, id, address,
                                                *end == 'v' ? RAFT_VOTER : RAFT_STANDBY),
                         0);
        text = end + 1 + strspn(end + 1, " ");
    }
}

/* Notes for all nodes of the configuration that they have been reachable for a minute, except for
 * the nodes in the texts ("node:seconds"). */
static void heard(const char *silent, const char *up)
{
    replacement = (struct replacement){.term = 1};
    for (unsigned i = 0; i < configuration.n; i++) {
        replacement.nodes[replacement.count++] =
            (struct replacement_node){.node_id = configuration.servers[i].id, .up_ms = 60000};
    }
    for (unsigned pass = 0; pass < 2; pass++) {
        const char *text = pass == 0 ? silent : up;
        while (*text != '\0') {
            char *end;
            uint64_t id = strtoull(text, &end, 10);
            uint64_t seconds = strtoull(end + 1, &end, 10);
            for (unsigned i = 0; i < replacement.count; i++) {
                if (replacement.nodes[i].node_id == id) {
                    replacement.nodes[i].silent_ms = pass == 0 ? seconds * 1000 : 0;
                    replacement.nodes[i].up_ms = pass == 0 ? 0 : seconds * 1000;
                }
            }
            text = end + strspn(end, " ");
        }
    }
}

static const struct {
    const char *wanted;
    const char *had;
    const char *silent, *up;
    uint64_t self, lags;
    uint64_t voter, standby; /* expected replacement; 0 and 0: none */
} cases[] = {
    /* all nodes are reachable; unreachable for too short a time; for just long enough */
    {"!1v !2v !3v 4s", "1v 2v 3v 4s", "", "", 1, 0, 0, 0},
    {"!1v !2v !3v 4s", "1v 2v 3v 4s", "3:29", "", 1, 0, 0, 0},
    {"!1v !2v !3v 4s", "1v 2v 3v 4s", "3:30", "", 1, 0, 3, 4},
    /* the leader counts as reachable, whatever its notes say */
    {"!1v !2v !3v 4s", "1v 2v 3v 4s", "1:50", "", 1, 0, 0, 0},
    /* no standby can replace the voter: there is none, it is down, it lacks the log, it must not,
     * it is not in the configuration yet, it is being removed, or it already votes */
    {"!1v !2v !3v", "1v 2v 3v", "3:50", "", 1, 0, 0, 0},
    {"!1v !2v !3v 4s", "1v 2v 3v 4s", "3:50 4:1", "", 1, 0, 0, 0},
    {"!1v !2v !3v 4s", "1v 2v 3v 4s", "3:50", "", 1, 4, 0, 0},
    {"!1v !2v !3v 4h", "1v 2v 3v 4s", "3:50", "", 1, 0, 0, 0},
    {"!1v !2v !3v 4s", "1v 2v 3v", "3:50", "", 1, 0, 0, 0},
    {"!1v !2v !3v 4x", "1v 2v 3v 4s", "3:50", "", 1, 0, 0, 0},
    {"!1v !2v !3v 4s", "1v 2v 3v 4v", "3:50", "", 1, 0, 0, 0},
    /* the standby that has been up for longest, or the first one */
    {"!1v !2v !3v 4s 5s", "1v 2v 3v 4s 5s", "3:50", "", 1, 0, 3, 4},
    {"!1v !2v !3v 4s 5s", "1v 2v 3v 4s 5s", "3:50", "4:40 5:41", 1, 0, 3, 5},
    {"!1v !2v !3v 4s 5s", "1v 2v 3v 4s 5s", "3:50", "4:40 5:41", 1, 5, 3, 4},
    /* The voter that has been unreachable for longest is replaced, while a majority is up (3 of 5
     * nodes).
     */
    {"!1v !2v !3v !4v !5v 6s 7s", "1v 2v 3v 4v 5v 6s 7s", "2:40 5:50", "", 1, 0, 5, 6},
    {"!1v !2v !3v !4v !5v 6s 7s", "1v 2v 3v 4v 5v 6s 7s", "2:50 5:50", "", 1, 0, 2, 6},
    {"!1v !2v !3v !4v !5v 6s 7s", "1v 2v 3v 4v 5v 6s 7s", "2:40 4:45 5:50", "", 1, 0, 0, 0},
    {"!1v !2v !3v 4s", "1v 2v 3v 4s", "2:30 3:30", "", 1, 0, 0, 0},
    {"!1v !2v 4s", "1v 2v 4s", "2:50", "", 1, 0, 0, 0},
    /* one replacement at a time: the new voter must vote before the next replacement, if it is
     * up */
    {"!1v !2v 3s 4v>3 !5v 6s", "1v 2v 3s 4s 5v 6s", "3:50 5:50", "", 1, 0, 0, 0},
    {"!1v !2v 3s 4v>3 !5v 6s", "1v 2v 3s 4v 5v 6s", "3:50 5:50", "", 1, 0, 5, 6},
    /* a standby that failed before it got its vote is replaced in turn, even by the former voter */
    {"!1v !2v 3s 4v>3 5s", "1v 2v 3s 4s 5s", "3:50 4:40", "", 1, 0, 4, 5},
    {"!1v !2v 3s 4v>3", "1v 2v 3s 4s", "4:40", "", 1, 0, 4, 3},
    {"!1v !2v 3s 4v>3", "1v 2v 3s 4s", "4:20", "", 1, 0, 0, 0},
    /* A voter that a chair has added, and that never joined, cannot be replaced. It does not delay
     * other replacements either. */
    {"!1v !2v !3v 4s 5v", "1v 2v 3v 4s 5s", "5:50", "", 1, 0, 0, 0},
    {"!1v !2v !3v 4s 5v", "1v 2v 3v 4s 5s", "3:50 5:20", "", 1, 0, 0, 0},
    {"!1v !2v !3v 4s 5v", "1v 2v 3v 4s 5s", "3:50 5:50", "", 1, 0, 3, 4},
    /* a node that can only join after another one has left does not delay a replacement */
    {"1x !2v !3v 4s 5v", "1v 2v 3v 4s", "3:50", "", 2, 0, 3, 4},
    /* a node that was added to replace another one can be replaced if both are unreachable */
    {"!1v !2v 3x 4s 5v>3", "1v 2v 3v 4s 5s", "5:50", "", 1, 0, 0, 0},
    {"!1v !2v 3x 4s 5v>3", "1v 2v 3v 4s 5s", "3:29 5:50", "", 1, 0, 0, 0},
    {"!1v !2v 3x 4s 5v>3", "1v 2v 3v 4s 5s", "3:50 5:50", "", 1, 0, 5, 4},
    /* a voter that is being demoted is not replaced */
    {"!1v !2v 3s 4s", "1v 2v 3v 4s", "3:50", "", 1, 0, 0, 0},
};

static void test_which_standby_replaces_which_voter(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct replacement_step step;
        const struct replacement_view view = {NULL, &replacement, has_log, is_up, 0};
        print_message("%s, %s, silent %s\n", cases[i].wanted, cases[i].had, cases[i].silent);
        want(cases[i].wanted);
        have(cases[i].had);
        heard(cases[i].silent, cases[i].up);
        lagging = cases[i].lags;
        replacement_plan(&list, &configuration, cases[i].self, AFTER_MS, &view, &step);
        assert_int_equal(step.voter_id, cases[i].voter);
        assert_int_equal(step.standby_id, cases[i].standby);
        replacement_plan(&list, &configuration, cases[i].self, 0, &view, &step);
        assert_int_equal(step.voter_id, 0);
        raft_configuration_close(&configuration);
    }
}

/* --- Measuring the unreachable time --- */

static uint64_t heard_at_ms[4];

static bool was_heard(void *context, uint64_t node_id, uint64_t since_ms)
{
    (void)context;
    return heard_at_ms[node_id] >= since_ms;
}

static void count(uint64_t term, uint64_t now_ms)
{
    replacement_count(&replacement, term, &configuration, now_ms, 600, was_heard, NULL);
}

static void test_the_unreachable_time_is_measured(void **state)
{
    (void)state;
    have("1v 2v 3v");
    replacement = (struct replacement){0};
    memset(heard_at_ms, 0, sizeof heard_at_ms);
    heard_at_ms[2] = 7000;
    count(5, 7000); /* the leader's term begins */
    assert_int_equal(replacement_of(&replacement, 2).silent_ms, 0);
    assert_int_equal(replacement_of(&replacement, 3).silent_ms, 0);
    for (uint64_t now_ms = 7100; now_ms <= 9000; now_ms += 100) {
        heard_at_ms[2] = now_ms - 10;
        count(5, now_ms);
    }
    assert_int_equal(replacement_of(&replacement, 2).silent_ms, 0);
    assert_int_equal(replacement_of(&replacement, 2).up_ms, 2000);
    assert_int_equal(replacement_of(&replacement, 3).silent_ms, 2000);
    assert_int_equal(replacement_of(&replacement, 3).up_ms, 0);

    /* One message resets the time. A lost heartbeat or two do not count for a node that has just
     * returned. */
    heard_at_ms[2] = heard_at_ms[3] = 9050;
    count(5, 9100);
    assert_int_equal(replacement_of(&replacement, 3).silent_ms, 0);
    count(5, 9600);
    assert_int_equal(replacement_of(&replacement, 2).silent_ms, 500);
    assert_int_equal(replacement_of(&replacement, 2).up_ms, 2100);
    count(5, 9700);
    assert_int_equal(replacement_of(&replacement, 2).silent_ms, 600);
    assert_int_equal(replacement_of(&replacement, 2).up_ms, 0);

    /* a leader that was paused for an hour could not receive messages in this hour */
    count(5, 9700 + 3600000);
    assert_int_equal(replacement_of(&replacement, 2).silent_ms, 1600);

    /* the next term starts without the old times */
    count(6, 9800 + 3600000);
    assert_int_equal(replacement_of(&replacement, 2).silent_ms, 0);
    count(6, 9900 + 3600000);
    assert_int_equal(replacement_of(&replacement, 2).silent_ms, 100);

    /* a new node is counted from now on, and the others keep their times */
    raft_configuration_close(&configuration);
    have("1v 2v");
    count(6, 10000 + 3600000);
    assert_int_equal(replacement_of(&replacement, 2).silent_ms, 200);
    raft_configuration_close(&configuration);
    have("1v 2v 3s");
    count(6, 10100 + 3600000);
    assert_int_equal(replacement_of(&replacement, 2).silent_ms, 300);
    assert_int_equal(replacement_of(&replacement, 3).silent_ms, 100);
    raft_configuration_close(&configuration);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_which_standby_replaces_which_voter),
        cmocka_unit_test(test_the_unreachable_time_is_measured),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

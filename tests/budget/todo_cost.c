/* Measures how long a node works on a to-do list in a large cluster:
 *
 *     conclave-todo-cost EMPTY_DIRECTORY MEMBERS POLLS
 *
 * All polls are open, with three questions each, and have the last quarter of their time before
 * them, so that a chair also sees the missing quorums. First all polls share one roll. Then a
 * member was admitted before each poll, so that each has a roll of its own. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>

#include <cmocka.h>

#include "common/codec/reader.h"
#include "unit/support/machine_fixture.h"

#define ROUNDS 201u

static struct machine_fixture fixture;

static void add_members(const char *prefix, unsigned long count)
{
    for (unsigned long i = 0; i < count; i++) {
        char id[32];
        (void)snprintf(id, sizeof id, "%s%lu", prefix, i);
        machine_add(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'}", id,
                    machine_key(id));
        if (fixture.command_count == 1000 || i + 1 == count) {
            machine_apply_batch(&fixture, NULL);
        }
    }
}

static void open_polls(unsigned long count, bool apart)
{
    for (unsigned long i = 0; i < count; i++) {
        if (apart) {
            char id[32];
            (void)snprintf(id, sizeof id, "late%lu", i);
            machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'}", id,
                       machine_key(id));
        }
        machine_ok(
            &fixture, "chair", "poll.open",
            "{'id': 'poll%lu', 'title': 'A question of usual length', 'open_for_ms': 3600000, "
            "'questions': [{'id': 'a', 'title': 'A?', 'policy': 'half'}, {'id': 'b', 'title': "
            "'B?', 'policy': 'half'}, {'id': 'c', 'title': 'C?', 'policy': 'half'}]}",
            i);
    }
}

static int compare(const void *left, const void *right)
{
    double a = *(const double *)left;
    double b = *(const double *)right;
    return (a > b) - (a < b);
}

static double processor_ms(void)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return (double)now.tv_sec * 1e3 + (double)now.tv_nsec / 1e6;
}

/* Prints the processor time of ROUNDS answers: the median and the greatest. */
static void measure(const char *what, const char *member)
{
    double times[ROUNDS];
    struct buffer packed;
    struct buffer answer;
    struct codec_tree tree;
    struct codec_error error;
    buffer_init(&packed, LIMIT_FRAME_BYTES);
    buffer_init(&answer, LIMIT_ANSWER_BYTES);
    json_t *params = json_pack("{s:s, s:i}", "member", member, "limit", (int)LIMIT_PAGE_ITEMS);
    machine_pack(&packed, params);
    json_decref(params);
    assert_int_equal(codec_parse(&tree, buffer_slice(&packed)), CONCLAVE_OK);
    for (unsigned i = 0; i < ROUNDS; i++) {
        struct kv_transaction *transaction;
        buffer_clear(&answer);
        double began_ms = processor_ms();
        assert_int_equal(kv_begin(fixture.stores[1], false, &transaction), CONCLAVE_OK);
        assert_int_equal(machine_query(transaction, NULL, slice_of_text("todo"), &tree.root,
                                       fixture.index, slice_of("", 0), &answer, &error),
                         CONCLAVE_OK);
        kv_abort(transaction);
        times[i] = processor_ms() - began_ms;
    }
    qsort(times, ROUNDS, sizeof times[0], compare);
    (void)printf("%-32s %.2f ms, at most %.2f ms; %zu bytes\n", what, times[ROUNDS / 2],
                 times[ROUNDS - 1], answer.size);
    codec_tree_close(&tree);
    buffer_close(&packed);
    buffer_close(&answer);
}

static void run(const char *directory, unsigned long members, unsigned long polls, bool apart)
{
    char path[512];
    (void)snprintf(path, sizeof path, "%s/%s", directory, apart ? "apart" : "shared");
    assert_int_equal(mkdir(path, 0700), 0);
    machine_open_rules(&fixture, path, 4);
    machine_ok(&fixture, "chair", "policy.put",
               "{'id': 'half', 'policy': {'method': 'yesno', 'pass': [1, 2, '>'], 'quorum': [1, 2, "
               "'heads']}}");
    add_members("member", members - (apart ? polls : 0));
    open_polls(polls, apart);
    (void)printf("%lu members, %lu open polls, %s\n", members, polls,
                 apart ? "each with its own roll" : "all with the same roll");
    measure("a member without ballots", "member7");
    measure("a chair", "chair");
    fixture.time_ms += 3000000;
    machine_apply_batch(&fixture, NULL);
    measure("a chair, all quorums missing", "chair");
    machine_close(&fixture);
}

int main(int argc, char **argv)
{
    unsigned long members = argc == 4 ? strtoul(argv[2], NULL, 10) : 0;
    unsigned long polls = argc == 4 ? strtoul(argv[3], NULL, 10) : 0;
    if (polls == 0 || polls > LIMIT_OPEN_POLLS || members <= polls) {
        (void)fprintf(stderr, "usage: conclave-todo-cost EMPTY_DIRECTORY MEMBERS POLLS\n");
        return 2;
    }
    run(argv[1], members, polls, false);
    run(argv[1], members, polls, true);
    return 0;
}

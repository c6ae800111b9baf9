/* Tests which disks a node accepts from its peers: the verdicts, and that the mesh remembers a disk
 * before it accepts it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/net/peers.h"
#include "support/loop.h"

#define WAIT_MS 60000u

/* Makes a disk with a history of starts. `path` has a letter for each start, so that copies that
 * were started separately have different letters. */
static struct disk_shown shown(char disk, const char *path)
{
    struct disk_shown result = {.generation = strlen(path)};
    size_t count = strlen(path) < DISK_STARTS ? strlen(path) : DISK_STARTS;
    memset(result.id, disk, sizeof result.id);
    result.start_count = (unsigned)count;
    for (size_t i = 0; i < count; i++) {
        memset(result.starts[i], path[strlen(path) - count + i], DISK_START_BYTES);
    }
    return result;
}

static struct disk_known known(char disk, const char *path)
{
    struct disk_known result;
    const struct disk_shown seen = shown(disk, path);
    disk_remember(&seen, &result);
    return result;
}

/* The verdicts that the header promises. */
static void test_verdicts(void **state)
{
    (void)state;
    static const struct {
        const char *remembered, *shows;
        char disk;
        enum disk_verdict verdict;
    } cases[] = {
        {"abc", "abc", 'd', DISK_SAME},     /* the same process again */
        {"abc", "abcd", 'd', DISK_NEWER},   /* started again */
        {"abc", "abcdef", 'd', DISK_NEWER}, /* three more starts, of which two were never seen */
        {"abc", "a", 'w', DISK_OTHER},      /* wiped and bootstrapped again */
        {"abc", "abc", 'w', DISK_OTHER},
        {"abc", "ab", 'd', DISK_OLDER}, /* a backup without further starts */
        {"abc", "a", 'd', DISK_OLDER},
        {"abc", "abx", 'd', DISK_COPY},         /* a backup of "ab", started once */
        {"abc", "abxy", 'd', DISK_COPY},        /* a backup of "ab", started twice */
        {"abc", "abxyzuvwrst", 'd', DISK_COPY}, /* a backup of "ab", started many times */
        /* 16 starts: the list still has the first one */
        {"a", "abcdefghijklmnop", 'd', DISK_NEWER},
        {"x", "abcdefghijklmnop", 'd', DISK_COPY},
        /* 17 starts: the first one is missing, so a copy cannot be recognised */
        {"x", "abcdefghijklmnopq", 'd', DISK_NEWER},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const struct disk_known remembered = known('d', cases[i].remembered);
        const struct disk_shown disk = shown(cases[i].disk, cases[i].shows);
        assert_int_equal(disk_check(&remembered, &disk), cases[i].verdict);
    }
}

/* A disk is refused if its log is shorter than before, whichever copy it is. */
static void test_a_disk_with_a_shorter_log_is_refused(void **state)
{
    (void)state;
    static const struct {
        const char *shows;
        uint64_t term, index;
        enum disk_verdict verdict;
    } cases[] = {
        {"abcd", 5, 90, DISK_NEWER},  /* the same log */
        {"abcd", 6, 91, DISK_NEWER},  /* a longer log */
        {"abcd", 5, 89, DISK_FORGOT}, /* one entry less */
        {"abcd", 4, 95, DISK_FORGOT}, /* an older term, although the index is higher */
        {"abcdef", 4, 90, DISK_FORGOT},
        {"abcd", 0, 0, DISK_NEWER}, /* a release that does not report its log */
        {"abc", 1, 2, DISK_SAME},   /* the known start: it reports the log of that time */
        {"abx", 1, 2, DISK_COPY},
    };
    struct disk_known remembered = known('d', "abc");
    disk_learn_log(&remembered, 5, 80);
    disk_learn_log(&remembered, 4, 90); /* a lower term has no effect */
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct disk_shown disk = shown('d', cases[i].shows);
        disk.log_term = cases[i].term;
        disk.log_index = cases[i].index;
        assert_int_equal(disk_check(&remembered, &disk), cases[i].verdict);
    }
    struct disk_shown disk = shown('d', "abcd");
    char text[1024];
    remembered.log_term = remembered.log_index = disk.log_term = disk.log_index = UINT64_MAX;
    disk_sentence(DISK_FORGOT, UINT64_MAX, &remembered, &disk, text, sizeof text);
    assert_true(strlen(text) < HANDSHAKE_SENTENCE_BYTES);
    assert_non_null(strstr(text, "`conclaved copied running`"));
}

/* Each message names the node, the fault and the remedy, and fits into an answer. */
static void test_sentences(void **state)
{
    (void)state;
    static const enum disk_verdict verdicts[] = {DISK_OTHER, DISK_OLDER, DISK_COPY};
    static const char *const says[] = {"had another disk", "is an old copy", "two copies"};
    struct disk_known remembered = known('d', "abc");
    struct disk_shown disk = shown('d', "ab");
    remembered.generation = disk.generation = UINT64_MAX; /* the largest numbers */
    for (size_t i = 0; i < 3; i++) {
        char text[1024];
        disk_sentence(verdicts[i], UINT64_MAX, &remembered, &disk, text, sizeof text);
        assert_true(strlen(text) < HANDSHAKE_SENTENCE_BYTES);
        assert_non_null(strstr(text, "node 18446744073709551615"));
        assert_non_null(strstr(text, says[i]));
        assert_non_null(strstr(text, "move its data directory away and start it"));
    }
}

/* --- a mesh of two --- */

struct member {
    struct peers *peers;
    bool closed;
    /* The last disk to be remembered. With `hold`, the test completes the write later; `held` is
     * true until then. */
    bool hold, held;
    struct peers_disk disk;
    unsigned asked;
    unsigned messages;
};

struct world {
    uv_loop_t loop;
    struct net *net;
    bool net_closed;
    struct peers_node nodes[2];
    struct member members[2];
    bool vouching;         /* node 1 asks node 2 for a token */
    const char *tokens[2]; /* the token that each node shows */
};

static void on_received(void *context, uint64_t node_id, struct slice message)
{
    (void)node_id;
    (void)message;
    ((struct member *)context)->messages++;
}

static void on_remember(void *context, const struct peers_disk *disk)
{
    struct member *member = context;
    member->disk = *disk;
    member->asked++;
    if (member->hold) {
        member->held = true;
    } else {
        peers_remembered(member->peers, disk->node_id, CONCLAVE_OK);
    }
}

static void on_closed(void *context)
{
    struct member *member = context;
    member->peers = NULL;
    member->closed = true;
}

static bool is_closed(void *context)
{
    return ((struct member *)context)->closed;
}

/* Only the first disk that shows the token is accepted. */
static bool on_vouched(void *context, uint64_t node_id, struct slice token)
{
    (void)context;
    assert_int_equal(node_id, 2);
    return slice_is_text(token, "secret");
}

static void start(struct world *world, unsigned i, struct disk_shown disk,
                  const struct peers_disk *disks, unsigned disk_count)
{
    struct member *member = &world->members[i];
    struct codec_error error;
    struct peers_config config = {
        .net = world->net,
        .node_id = i + 1,
        .disk = disk,
        .program_version = "1",
        .nodes = world->nodes,
        .node_count = 2,
        .clock = &clock_system,
        .random = &random_system,
        .received = on_received,
        .remember = on_remember,
        .vouched = world->vouching && i == 0 ? on_vouched : NULL,
        .token = slice_of_text(world->tokens[i] == NULL ? "" : world->tokens[i]),
        .context = member,
        .disks = disks,
        .disk_count = disk_count,
    };
    member->closed = false;
    assert_int_equal(peers_open(&config, &member->peers), CONCLAVE_OK);
    assert_int_equal(peers_listen(member->peers, world->nodes[i].address, &error), CONCLAVE_OK);
    peers_start(member->peers);
}

static void stop_node(struct world *world, unsigned i)
{
    struct member *member = &world->members[i];
    peers_close(member->peers, on_closed, member);
    assert_true(loop_run_until(&world->loop, is_closed, member, WAIT_MS));
}

static int setup(void **state)
{
    struct world *world = calloc(1, sizeof *world);
    assert_non_null(world);
    assert_int_equal(uv_loop_init(&world->loop), 0);
    assert_int_equal(net_open(&world->loop, NULL, NULL, &world->net), CONCLAVE_OK);
    for (unsigned i = 0; i < 2; i++) {
        world->nodes[i].node_id = i + 1;
        loop_free_address(world->nodes[i].address, sizeof world->nodes[i].address);
    }
    *state = world;
    return 0;
}

static void on_net_closed(void *context)
{
    ((struct world *)context)->net_closed = true;
}

static int teardown(void **state)
{
    struct world *world = *state;
    for (unsigned i = 0; i < 2; i++) {
        if (world->members[i].peers != NULL) {
            stop_node(world, i);
        }
    }
    net_close(world->net, on_net_closed, world);
    loop_finish(&world->loop);
    assert_true(world->net_closed);
    free(world);
    return 0;
}

static struct peers_status status_of(const struct member *member)
{
    struct peers_status status[LIMIT_NODES];
    assert_int_equal(peers_status(member->peers, status), 1);
    return status[0];
}

static bool is_connected(void *context)
{
    return status_of(context).connected;
}

static bool is_held(void *context)
{
    return ((struct member *)context)->held;
}

static bool is_refused(void *context)
{
    return peers_refusal(((struct member *)context)->peers)[0] != '\0';
}

static bool is_failed(void *context)
{
    const struct peers_status status = status_of(context);
    return !status.connected && status.error == NET_MALFORMED;
}

static void test_a_disk_is_stored_before_it_is_accepted(void **state)
{
    struct world *world = *state;
    struct member *first = &world->members[0], *second = &world->members[1];
    first->hold = true;
    start(world, 0, shown('1', "a"), NULL, 0);
    start(world, 1, shown('2', "ab"), NULL, 0);
    assert_true(loop_run_until(&world->loop, is_held, first, WAIT_MS));
    assert_int_equal(first->disk.node_id, 2);
    assert_int_equal(first->disk.disk.generation, 2);
    assert_memory_equal(first->disk.disk.id, "2222222222222222", DISK_ID_BYTES);
    assert_memory_equal(first->disk.disk.start, "bbbbbbbb", DISK_START_BYTES);
    /* one direction is connected, and this one waits for the write */
    for (int i = 0; i < 50; i++) {
        (void)uv_run(&world->loop, UV_RUN_NOWAIT);
    }
    assert_true(loop_run_until(&world->loop, is_connected, first, WAIT_MS));
    assert_false(status_of(second).connected);
    peers_remembered(first->peers, 2, CONCLAVE_OK);
    assert_true(loop_run_until(&world->loop, is_connected, second, WAIT_MS));
    assert_int_equal(first->asked, 1);
}

/* A disk that cannot be stored is not accepted, and the node connects again later. */
static void test_a_disk_that_cannot_be_stored_is_not_accepted(void **state)
{
    struct world *world = *state;
    struct member *first = &world->members[0], *second = &world->members[1];
    first->hold = true;
    start(world, 0, shown('1', "a"), NULL, 0);
    start(world, 1, shown('2', "a"), NULL, 0);
    assert_true(loop_run_until(&world->loop, is_held, first, WAIT_MS));
    peers_remembered(first->peers, 2, CONCLAVE_IO);
    assert_true(loop_run_until(&world->loop, is_failed, second, WAIT_MS));
    assert_string_equal(peers_refusal(second->peers), "");
    first->hold = first->held = false;
    assert_true(loop_run_until(&world->loop, is_connected, second, WAIT_MS));
    assert_int_equal(first->asked, 2);
}

/* The caller disconnects while its disk is being stored. The disk stays known. */
static void test_a_caller_may_disconnect_while_its_disk_is_stored(void **state)
{
    struct world *world = *state;
    struct member *first = &world->members[0], *second = &world->members[1];
    first->hold = true;
    start(world, 0, shown('1', "a"), NULL, 0);
    start(world, 1, shown('2', "ab"), NULL, 0);
    assert_true(loop_run_until(&world->loop, is_held, first, WAIT_MS));
    stop_node(world, 1);
    for (int i = 0; i < 20; i++) {
        (void)uv_run(&world->loop, UV_RUN_NOWAIT);
    }
    peers_remembered(first->peers, 2, CONCLAVE_OK);
    first->hold = false;
    start(world, 1, shown('2', "a"), NULL, 0);
    assert_true(loop_run_until(&world->loop, is_refused, second, WAIT_MS));
}

/* A known disk survives a restart of the node that knows it. A refusal is reported to the refused
 * node. */
static void test_an_old_copy_is_refused_after_a_restart(void **state)
{
    struct world *world = *state;
    struct member *second = &world->members[1];
    const struct peers_disk disks[] = {{.node_id = 2, .disk = known('2', "abc")},
                                       {.node_id = 9, .disk = known('9', "a")}};
    start(world, 0, shown('1', "a"), disks, 2);
    start(world, 1, shown('2', "ab"), NULL, 0);
    assert_true(loop_run_until(&world->loop, is_refused, second, WAIT_MS));
    assert_non_null(strstr(peers_refusal(second->peers), "start 2, but start 3 was seen"));
    assert_int_equal(status_of(second).error, NET_UNAUTHORISED);
    stop_node(world, 1);
    start(world, 1, shown('2', "abxyz"), NULL, 0);
    assert_true(loop_run_until(&world->loop, is_refused, second, WAIT_MS));
    assert_non_null(strstr(peers_refusal(second->peers), "two copies"));
    stop_node(world, 1);
    start(world, 1, shown('2', "abcd"), NULL, 0);
    assert_true(loop_run_until(&world->loop, is_connected, second, WAIT_MS));
    assert_string_equal(peers_refusal(second->peers), "");
    assert_int_equal(world->members[0].asked, 1);
    assert_int_equal(world->members[0].disk.disk.generation, 4);
}

/* The log's end that was learned while the node ran is remembered over its next starts. */
static void test_a_snapshot_is_refused(void **state)
{
    struct world *world = *state;
    struct member *first = &world->members[0], *second = &world->members[1];
    struct disk_shown disk = shown('2', "a");
    disk.log_term = 1;
    disk.log_index = 2;
    start(world, 0, shown('1', "a"), NULL, 0);
    assert_false(peers_learn_log(first->peers, 2, 3, 7)); /* its disk is not known yet */
    start(world, 1, disk, NULL, 0);
    assert_true(loop_run_until(&world->loop, is_connected, second, WAIT_MS));
    assert_true(peers_learn_log(first->peers, 2, 3, 7));
    assert_false(peers_learn_log(first->peers, 2, 3, 7));
    struct peers_disk disks[LIMIT_NODE_IDS];
    assert_int_equal(peers_disks(first->peers, disks), 1);
    assert_true(disks[0].node_id == 2 && disks[0].disk.log_term == 3 &&
                disks[0].disk.log_index == 7);
    stop_node(world, 1);
    disk = shown('2', "ab"); /* an earlier state of the disk */
    disk.log_term = 3;
    disk.log_index = 6;
    start(world, 1, disk, NULL, 0);
    assert_true(loop_run_until(&world->loop, is_refused, second, WAIT_MS));
    assert_non_null(strstr(peers_refusal(second->peers),
                           "node 2 had entry 7 in term 3 and comes back with 6 in term 3"));
    stop_node(world, 1);
    disk.log_index = 7;
    start(world, 1, disk, NULL, 0);
    assert_true(loop_run_until(&world->loop, is_connected, second, WAIT_MS));
    stop_node(world, 1);
    disk = shown('2', "abx"); /* still remembered, although the node was accepted in between */
    disk.log_term = disk.log_index = 3;
    start(world, 1, disk, NULL, 0);
    assert_true(loop_run_until(&world->loop, is_refused, second, WAIT_MS));
}

static bool is_unauthorised(void *context)
{
    return status_of(context).error == NET_UNAUTHORISED;
}

/* A token admits the first disk that shows it. Later, this disk needs no token. */
static void test_token_of_a_first_disk(void **state)
{
    struct world *world = *state;
    struct member *second = &world->members[1];
    world->vouching = true;
    start(world, 0, shown('1', "a"), NULL, 0);
    start(world, 1, shown('2', "a"), NULL, 0);
    assert_true(loop_run_until(&world->loop, is_unauthorised, second, WAIT_MS));
    assert_non_null(strstr(status_of(second).reason, "joins with the token of its ticket"));
    stop_node(world, 1);
    world->tokens[1] = "secre";
    start(world, 1, shown('2', "a"), NULL, 0);
    assert_true(loop_run_until(&world->loop, is_unauthorised, second, WAIT_MS));
    assert_int_equal(world->members[0].asked, 0);
    stop_node(world, 1);
    world->tokens[1] = "secret";
    start(world, 1, shown('2', "a"), NULL, 0);
    assert_true(loop_run_until(&world->loop, is_connected, second, WAIT_MS));
    stop_node(world, 1);
    start(world, 1, shown('x', "a"), NULL, 0); /* the same token with another disk */
    assert_true(loop_run_until(&world->loop, is_refused, second, WAIT_MS));
    stop_node(world, 1);
    world->tokens[1] = NULL;
    start(world, 1, shown('2', "ab"), NULL, 0);
    assert_true(loop_run_until(&world->loop, is_connected, second, WAIT_MS));
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_verdicts),
        cmocka_unit_test(test_a_disk_with_a_shorter_log_is_refused),
        TEST(test_a_snapshot_is_refused),
        cmocka_unit_test(test_sentences),
        TEST(test_a_disk_is_stored_before_it_is_accepted),
        TEST(test_a_disk_that_cannot_be_stored_is_not_accepted),
        TEST(test_a_caller_may_disconnect_while_its_disk_is_stored),
        TEST(test_an_old_copy_is_refused_after_a_restart),
        TEST(test_token_of_a_first_disk),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

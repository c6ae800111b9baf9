/* A follower that dropped an uncommitted configuration went back to the configuration before the
 * last committed one.
 *
 * The core keeps one configuration to which it can go back. It learned that a newer one was
 * committed when the follower applied that entry. If the next configuration arrived before that,
 * the core never learned it. Then the follower counted majorities of former voters. Such a majority
 * could elect it while the others had a leader, too. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <raft.h>

#include "common/base/logger.h"
#include "node/consensus/raft/message.h"
#include "support/changes.h"

#define ALL       0xfeu
#define OLD_TERM  5u
#define BOOTSTRAP REPLICA_BOOTSTRAP_ENTRIES
/* The first configuration gives a vote to this node, and the second one to the next node. */
#define FIRST_ADDS 4u

/* Adds a configuration in which nodes 1 to `voters` vote. */
static void add_configuration(struct buffer *entries, unsigned voters)
{
    struct raft_configuration configuration;
    struct raft_buffer encoded;
    raft_configuration_init(&configuration);
    for (unsigned id = 1; id <= voters; id++) {
        char address[] = "host-0:1";
        address[5] = (char)('0' + id);
        assert_int_equal(raft_configuration_add(&configuration, id, address, RAFT_VOTER), 0);
    }
    assert_int_equal(raft_configuration_encode(&configuration, &encoded), 0);
    message_write_entry(entries, OLD_TERM, RAFT_CHANGE, slice_of(encoded.base, encoded.len));
    raft_free(encoded.base);
    raft_configuration_close(&configuration);
}

static void add_barrier(struct buffer *entries, uint64_t term)
{
    static const uint8_t zeros[8];
    message_write_entry(entries, term, RAFT_BARRIER, slice_of(zeros, sizeof zeros));
}

/* Node 1 receives an append from `leader`. */
static void append(struct world *world, unsigned leader, struct raft_append_entries append,
                   struct buffer *entries)
{
    struct buffer message;
    buffer_init(&message, LIMIT_PEER_FRAME_BYTES);
    message_write_append(&message, &append, buffer_slice(entries), append.n_entries);
    assert_int_equal(message.status, CONCLAVE_OK);
    world_inject(world, leader, 1, buffer_slice(&message));
    buffer_close(&message);
    buffer_clear(entries);
    world_run(world, 50); /* time to write and apply the entries */
}

struct arrival {
    bool together;          /* both configurations arrive in one message */
    uint64_t leader_commit; /* commit index in the messages */
    bool restarts;          /* restart after the second configuration arrived */
};

static void check_arrival(const struct arrival *arrival)
{
    const struct world_config config = {.seed = 1, .node_count = 3};
    struct world *world = world_open(&config);
    assert_int_equal(world_start(world, 1), CONCLAVE_OK);
    struct buffer entries;
    buffer_init(&entries, LIMIT_PEER_FRAME_BYTES);
    struct raft_append_entries next = {.term = OLD_TERM,
                                       .prev_log_index = BOOTSTRAP,
                                       .prev_log_term = 1,
                                       .leader_commit = arrival->leader_commit,
                                       .n_entries = 1};
    add_configuration(&entries, FIRST_ADDS);
    if (arrival->together) {
        next.n_entries = 2;
    } else {
        append(world, 2, next, &entries);
        assert_int_equal(changes_voters(world, 1), 0x1e);
        next.prev_log_index = BOOTSTRAP + 1;
        next.prev_log_term = OLD_TERM;
    }
    add_configuration(&entries, FIRST_ADDS + 1);
    append(world, 2, next, &entries);
    assert_int_equal(changes_voters(world, 1), 0x3e);
    if (arrival->restarts) {
        world_crash(world, 1);
        assert_int_equal(world_start(world, 1), CONCLAVE_OK);
        assert_int_equal(changes_voters(world, 1), 0x3e);
    }

    /* A later leader replaces the second configuration by another entry. */
    add_barrier(&entries, OLD_TERM + 1);
    append(world, 3,
           (struct raft_append_entries){.term = OLD_TERM + 1,
                                        .prev_log_index = BOOTSTRAP + 1,
                                        .prev_log_term = OLD_TERM,
                                        .n_entries = 1},
           &entries);
    assert_int_equal(changes_voters(world, 1), 0x1e);
    assert_string_equal(world->broken, "");
    buffer_close(&entries);
    world_close(world);
}

static void test_a_dropped_configuration_is_replaced_by_the_previous_one(void **state)
{
    (void)state;
    /* The leader of a later term may have both configurations without knowing that the first is
     * committed. */
    for (unsigned i = 0; i < 8; i++) {
        const struct arrival arrival = {.together = (i & 1) != 0,
                                        .leader_commit = BOOTSTRAP + (i >> 1 & 1),
                                        .restarts = (i & 4) != 0};
        check_arrival(&arrival);
    }
}

/* Node 1 is behind, and gets the first configuration in a chunk from another follower. */
static void test_the_previous_configuration_may_come_from_catch_up(void **state)
{
    (void)state;
    const struct world_config config = {
        .seed = 1, .node_count = 3, .catchup = {.behind_entries = 1}};
    struct world *world = world_open(&config);
    assert_int_equal(world_start(world, 1), CONCLAVE_OK);
    struct buffer entries;
    struct buffer body;
    struct buffer message;
    buffer_init(&entries, LIMIT_PEER_FRAME_BYTES);
    buffer_init(&body, LIMIT_PEER_FRAME_BYTES);
    buffer_init(&message, LIMIT_PEER_FRAME_BYTES);
    struct raft_append_entries next = {.term = OLD_TERM,
                                       .prev_log_index = BOOTSTRAP,
                                       .prev_log_term = 1,
                                       .leader_commit = BOOTSTRAP + 2};
    append(world, 2, next, &entries);

    const struct message_catchup_chunk chunk = {.term = OLD_TERM,
                                                .first_index = BOOTSTRAP + 1,
                                                .previous_term = 1,
                                                .commit_index = BOOTSTRAP + 2,
                                                .entry_count = 2};
    add_barrier(&entries, OLD_TERM);
    add_configuration(&entries, FIRST_ADDS);
    message_write_catchup_body(&body, &chunk, buffer_slice(&entries));
    message_write_catchup_chunk(&message, buffer_slice(&body));
    assert_int_equal(message.status, CONCLAVE_OK);
    world_inject(world, 3, 1, buffer_slice(&message));
    assert_int_equal(changes_voters(world, 1), 0x1e);

    /* The second configuration arrives while the chunk is being written, so that the first is not
     * applied yet. */
    buffer_clear(&entries);
    add_configuration(&entries, FIRST_ADDS + 1);
    next.prev_log_index = BOOTSTRAP + 2;
    next.prev_log_term = OLD_TERM;
    next.n_entries = 1;
    append(world, 2, next, &entries);
    assert_int_equal(changes_voters(world, 1), 0x3e);
    add_barrier(&entries, OLD_TERM + 1);
    next.term = OLD_TERM + 1;
    append(world, 3, next, &entries);
    assert_int_equal(changes_voters(world, 1), 0x1e);
    assert_string_equal(world->broken, "");
    buffer_close(&entries);
    buffer_close(&body);
    buffer_close(&message);
    world_close(world);
}

/* The consequence: three of the first five voters formed a majority beside four of seven. */
static void test_former_voters_form_no_second_majority(void **state)
{
    (void)state;
    const struct world_config config = {.seed = 1, .node_count = 5};
    struct world *world = world_open(&config);
    world_start_all(world);
    unsigned leader = world_await_leader(world, 5000);
    assert_int_not_equal(leader, 0);
    unsigned late = leader % 5 + 1;
    assert_int_equal(changes_join(world, leader), 6);
    assert_int_equal(changes_join(world, leader), 7);
    world_run(world, 500);

    /* One follower gets two configurations at once. The second is never committed. */
    changes_split(world, CHANGES_NODE(late));
    changes_make(world, leader, 6, RAFT_VOTER);
    world_run(world, 300);
    unsigned pair = CHANGES_NODE(leader) | CHANGES_NODE(late);
    changes_split(world, pair);
    changes_make(world, leader, 7, RAFT_VOTER);
    world_run(world, 2000);
    assert_int_equal(changes_voters(world, late), ALL);
    leader = changes_await_leader(world, ALL & ~pair, 5000);
    assert_true(leader != 0 && changes_decide(world, leader));
    world_heal(world);
    world_run(world, 1000);
    assert_int_equal(changes_voters(world, late), 0x7e);

    /* Three voters of the first configuration are cut off. The follower is one of them. */
    leader = world_await_leader(world, 5000);
    unsigned three = CHANGES_NODE(late);
    for (unsigned id = 1; id <= 5 && __builtin_popcount(three) < 3; id++) {
        three |= id == leader ? 0 : CHANGES_NODE(id);
    }
    changes_split(world, three);
    changes_make(world, leader, 7, RAFT_VOTER);
    assert_int_equal(changes_await_leader(world, three, 5000), 0);
    leader = changes_await_leader(world, ALL & ~three, 5000);
    assert_true(leader != 0 && changes_decide(world, leader));
    world_heal(world);
    assert_true(world_await_equal(world, 5000));
    assert_string_equal(world->broken, "");
    world_close(world);
}

int main(void)
{
    logger_configure(LOGGER_OFF, LOGGER_LOGFMT, 0);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_dropped_configuration_is_replaced_by_the_previous_one),
        cmocka_unit_test(test_the_previous_configuration_may_come_from_catch_up),
        cmocka_unit_test(test_former_voters_form_no_second_majority),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

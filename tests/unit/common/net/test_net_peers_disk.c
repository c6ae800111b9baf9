/* Tests how the mesh accepts a new disk if its owner vouches for it, and reports the disk to the
 * owner. Two meshes use real sockets on loopback. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <string.h>

#include "common/net/peers.h"
#include "support/loop.h"

#define WAIT_MS 60000u
#define KNOWN   50u /* the last entry that the lost disk of node 2 is known to have had */

struct fixture {
    uv_loop_t loop;
    struct net *net;
    struct peers_node nodes[2];
    struct peers *peers[2];
    unsigned closed;
    unsigned asked;
    uint64_t votes_after; /* the index that node 1 got when it was asked to vouch */
};

static void on_received(void *context, uint64_t node_id, struct slice message)
{
    (void)context;
    (void)node_id;
    (void)message;
}

/* Vouches for a disk like a node whose state lacks the token, and whose log has 60 entries. */
static bool on_vouched_again(void *context, uint64_t node_id, struct slice token,
                             const uint8_t disk_id[DISK_ID_BYTES], uint64_t votes_after)
{
    struct fixture *fixture = context;
    assert_int_equal(node_id, 2);
    assert_true(slice_is_text(token, "token"));
    assert_int_equal(disk_id[0], 'n');
    fixture->asked++;
    fixture->votes_after = votes_after;
    return votes_after > 60;
}

/* Vouches only for the token of the first disk, which the new one does not show. */
static bool on_vouched(void *context, uint64_t node_id, struct slice token)
{
    (void)context;
    (void)node_id;
    return slice_is_text(token, "first");
}

/* Starts a node. Node 2 has a new disk that votes after this entry. With `met`, node 1 knows the
 * lost disk. */
static void start(struct fixture *fixture, unsigned i, uint64_t votes_after, bool met)
{
    struct codec_error error;
    struct peers_disk known = {.node_id = 2};
    memset(known.disk.id, 'o', sizeof known.disk.id);
    known.disk.generation = 3;
    known.disk.log_term = 1;
    known.disk.log_index = KNOWN;
    struct peers_config config = {.net = fixture->net,
                                  .node_id = i + 1,
                                  .program_version = "1.2.3",
                                  .nodes = fixture->nodes,
                                  .node_count = 2,
                                  .disks = &known,
                                  .disk_count = i == 0 && met,
                                  .clock = &clock_system,
                                  .random = &random_system,
                                  .received = on_received,
                                  .vouched = i == 0 ? on_vouched : NULL,
                                  .vouched_again = on_vouched_again,
                                  .token = slice_of_text(i == 0 ? "" : "token"),
                                  .context = fixture};
    memset(config.disk.id, i == 0 ? '1' : 'n', sizeof config.disk.id);
    config.disk.generation = config.disk.start_count = 1;
    config.disk.log_term = 1;
    config.disk.votes_after = votes_after;
    assert_int_equal(peers_open(&config, &fixture->peers[i]), CONCLAVE_OK);
    assert_int_equal(peers_listen(fixture->peers[i], fixture->nodes[i].address, &error),
                     CONCLAVE_OK);
    peers_start(fixture->peers[i]);
}

static void on_closed(void *context)
{
    ((struct fixture *)context)->closed++;
}

static bool all_closed(void *context)
{
    return ((struct fixture *)context)->closed == 2;
}

static void on_net_closed(void *context)
{
    (void)context;
}

static bool is_answered(void *context)
{
    const struct fixture *fixture = context;
    struct peers_status status[LIMIT_NODES];
    return peers_status(fixture->peers[1], status) == 1 &&
           (status[0].connected || status[0].error == NET_UNAUTHORISED);
}

/* Returns true if node 1 accepts node 2, whose new disk votes after this entry. */
static bool is_let_in(uint64_t votes_after, uint64_t told, bool met)
{
    struct fixture fixture = {0};
    assert_int_equal(uv_loop_init(&fixture.loop), 0);
    assert_int_equal(net_open(&fixture.loop, NULL, NULL, &fixture.net), CONCLAVE_OK);
    for (unsigned i = 0; i < 2; i++) {
        fixture.nodes[i].node_id = i + 1;
        loop_free_address(fixture.nodes[i].address, sizeof fixture.nodes[i].address);
    }
    start(&fixture, 0, 0, met);
    start(&fixture, 1, votes_after, met);
    assert_true(loop_run_until(&fixture.loop, is_answered, &fixture, WAIT_MS));
    assert_true(fixture.asked > 0);
    assert_int_equal(fixture.votes_after, told);
    bool let_in = peers_reaches(fixture.peers[1], 1);
    peers_close(fixture.peers[0], on_closed, &fixture);
    peers_close(fixture.peers[1], on_closed, &fixture);
    assert_true(loop_run_until(&fixture.loop, all_closed, &fixture, WAIT_MS));
    net_close(fixture.net, on_net_closed, NULL);
    loop_finish(&fixture.loop);
    return let_in;
}

static void test_a_new_disk_is_accepted_if_its_owner_vouches(void **state)
{
    (void)state;
    assert_true(is_let_in(70, 70, true));
    assert_false(is_let_in(55, 55, true));
    assert_false(is_let_in(0, 0, true));
}

/* The known disk had later entries, so this disk is older: it was restored from a copy. */
static void test_an_older_disk_is_refused(void **state)
{
    (void)state;
    assert_false(is_let_in(KNOWN - 1, 0, true));
}

/* Node 1 knows that node 2 was added, and was away from before node 2 joined until it had a new
 * disk.
 */
static void test_new_disk_of_a_node_never_met(void **state)
{
    (void)state;
    assert_true(is_let_in(70, 70, false));
    assert_false(is_let_in(55, 55, false));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_new_disk_is_accepted_if_its_owner_vouches),
        cmocka_unit_test(test_an_older_disk_is_refused),
        cmocka_unit_test(test_new_disk_of_a_node_never_met),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* Tests a node that waits for a new log, and its effect on the other nodes. A process runs
 * lost_log_wait, and is connected with the mesh of another node by real sockets on loopback. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <signal.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/auth/auth.h"
#include "common/base/logger.h"
#include "node/consensus/replica.h"
#include "node/daemon/checksum_file.h"
#include "node/daemon/lost_log.h"
#include "node/daemon/signals.h"
#include "common/net/peers.h"
#include "support/loop.h"
#include "support/scratch.h"

#define WAIT_MS 60000u

struct fixture {
    char directory[SCRATCH_PATH_BYTES];
    char addresses[2][LIMIT_ADDRESS_BYTES + 1];
    uv_loop_t loop;
    struct net *net;
    struct peers *peers; /* the mesh of node 2 */
    bool closed;
};

/* Runs node 1, whose log is lost. It knows a disk of node 2. */
static int wait_for_a_log(const struct fixture *fixture)
{
    static struct config config; /* static, because it is large */
    struct settings_error error;
    char path[SCRATCH_PATH_BYTES], known[128], id[2 * DISK_ID_BYTES + 1];
    uint8_t disk_id[DISK_ID_BYTES] = {'o', 'l', 'd'};
    int why;
    struct node_file node_file = {.log = NODE_FILE_LOG_LOST,
                                  .disk = {.generation = 1, .start_count = 1}};
    node_file.ticket.node_id = 1;
    node_file.ticket.node_count = 1;
    node_file.ticket.nodes[0].node_id = 2;
    memcpy(node_file.ticket.peer_address, fixture->addresses[0],
           sizeof node_file.ticket.peer_address);
    memcpy(node_file.ticket.client_address, "127.0.0.1:1", sizeof "127.0.0.1:1");
    memcpy(node_file.ticket.nodes[0].address, fixture->addresses[1], sizeof fixture->addresses[1]);
    scratch_join(path, fixture->directory, "peers");
    sodium_bin2hex(id, sizeof id, disk_id, sizeof disk_id);
    int size = snprintf(known, sizeof known, "conclave-peers-v1\n2 %s 1 0000000000000000\n", id);
    config.node_id = 1;
    settings_begin(&config.settings, &node_settings);
    if (checksum_file_write(path, slice_of(known, (size_t)size), &why) != CONCLAVE_OK ||
        settings_set(&config.settings, SETTING_DATA_DIR, fixture->directory, "a test", &error) !=
            CONCLAVE_OK ||
        settings_set(&config.settings, SETTING_NODE_ID, "1", "a test", &error) != CONCLAVE_OK ||
        settings_finish(&config.settings, &error) != CONCLAVE_OK) {
        return 1;
    }
    static const struct probes probes; /* no HTTP */
    if (signals_open() != CONCLAVE_OK ||
        lost_log_wait(&config, &probes, &node_file, &error) != LOST_LOG_STOPPED) {
        return 1;
    }
    /* Next the node opens its log, without an event loop. SIGHUP must not end the process then. */
    int killed = kill(getpid(), SIGHUP);
    signals_close();
    return killed;
}

static void on_received(void *context, uint64_t node_id, struct slice message)
{
    (void)context;
    (void)node_id;
    (void)message;
}

/* Starts node 2 with the new disk for its token, or with another disk. */
static void start_peer(struct fixture *fixture, bool made_of_token)
{
    static const uint8_t token[HANDSHAKE_TOKEN_BYTES] = {7};
    struct codec_error error;
    struct peers_node node = {.node_id = 1};
    memcpy(node.address, fixture->addresses[0], sizeof node.address);
    struct peers_config config = {.net = fixture->net,
                                  .node_id = 2,
                                  .program_version = "1.2.3",
                                  .nodes = &node,
                                  .node_count = 1,
                                  .clock = &clock_system,
                                  .random = &random_system,
                                  .received = on_received,
                                  .token = slice_of(token, sizeof token),
                                  .context = fixture};
    if (made_of_token) {
        replica_disk_of_token(config.token, config.disk.id);
    }
    config.disk.generation = config.disk.start_count = 1;
    assert_int_equal(peers_open(&config, &fixture->peers), CONCLAVE_OK);
    assert_int_equal(peers_listen(fixture->peers, fixture->addresses[1], &error), CONCLAVE_OK);
    peers_start(fixture->peers);
}

static bool is_answered(void *context)
{
    const struct fixture *fixture = context;
    return peers_reaches(fixture->peers, 1) || peers_refusal(fixture->peers)[0] != '\0';
}

static void on_closed(void *context)
{
    ((struct fixture *)context)->closed = true;
}

static bool is_closed(void *context)
{
    return ((const struct fixture *)context)->closed;
}

static void on_net_closed(void *context)
{
    (void)context;
}

/* Returns true if node 2 may take part in the cluster once node 1 has answered it. */
static bool takes_part(bool made_of_token)
{
    struct fixture fixture = {.closed = false};
    int status;
    scratch_make(fixture.directory);
    loop_free_address(fixture.addresses[0], sizeof fixture.addresses[0]);
    loop_free_address(fixture.addresses[1], sizeof fixture.addresses[1]);
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        (void)alarm(2 * WAIT_MS / 1000); /* ends the process if the test fails before */
        _exit(wait_for_a_log(&fixture));
    }
    assert_int_equal(uv_loop_init(&fixture.loop), 0);
    assert_int_equal(net_open(&fixture.loop, NULL, NULL, &fixture.net), CONCLAVE_OK);
    start_peer(&fixture, made_of_token);
    assert_true(loop_run_until(&fixture.loop, is_answered, &fixture, WAIT_MS));
    bool takes = peers_refusal(fixture.peers)[0] == '\0';
    peers_close(fixture.peers, on_closed, &fixture);
    assert_true(loop_run_until(&fixture.loop, is_closed, &fixture, WAIT_MS));
    net_close(fixture.net, on_net_closed, NULL);
    loop_finish(&fixture.loop);
    assert_int_equal(kill(child, SIGTERM), 0);
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_true(WIFEXITED(status) && WEXITSTATUS(status) == 0);
    scratch_remove(fixture.directory);
    return takes;
}

/* Node 2 lost its log, too, and returned while node 1 was away. If node 1 refused the new disk,
 * node 2 would take no part in the cluster, and node 1 would wait for it for ever. */
static void test_a_new_disk_is_not_refused(void **state)
{
    (void)state;
    assert_true(takes_part(true));
}

static void test_a_wiped_disk_is(void **state)
{
    (void)state;
    assert_false(takes_part(false));
}

int main(void)
{
    assert_int_equal(auth_init(), CONCLAVE_OK);
    logger_configure(LOGGER_OFF, LOGGER_LOGFMT, 0);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_new_disk_is_not_refused),
        cmocka_unit_test(test_a_wiped_disk_is),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

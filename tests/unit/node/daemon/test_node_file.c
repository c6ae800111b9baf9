/* Tests the file `seat` while a log is lost: it keeps the token of the lost disk beside that of the
 * next one. Also tests which logs count as lost. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "node/consensus/bootstrap.h"
#include "node/consensus/replica.h"
#include "node/daemon/log_replace.h"
#include "node/daemon/node_file.h"
#include "support/log_memory.h"
#include "support/scratch.h"

static struct node_file make_seat(bool has_token)
{
    struct node_file node_file = {.log = NODE_FILE_LOG_WHOLE};
    struct join_ticket *ticket = &node_file.ticket;
    ticket->node_id = 2;
    ticket->node_count = 1;
    ticket->nodes[0].node_id = 1;
    (void)snprintf(ticket->peer_address, sizeof ticket->peer_address, "127.0.0.1:7102");
    (void)snprintf(ticket->client_address, sizeof ticket->client_address, "127.0.0.1:7202");
    (void)snprintf(ticket->nodes[0].address, sizeof ticket->nodes[0].address, "127.0.0.1:7101");
    ticket->has_token = has_token;
    memset(ticket->token, has_token ? 'a' : 0, sizeof ticket->token);
    memset(node_file.disk.id, 'd', sizeof node_file.disk.id);
    node_file.disk.generation = node_file.disk.start_count = 1;
    return node_file;
}

/* The release of commit 4758653 recognises a lost log by this line. It takes any other line for
 * damage of the file, opens the log, and votes. */
static void expect_lost_to_older_releases(const char *data_dir)
{
    static const char expected[] = "conclave-seat-v1\nlog lost\ndisk ";
    char path[SCRATCH_PATH_BYTES + 8], text[sizeof expected] = "";
    (void)snprintf(path, sizeof path, "%s/seat", data_dir);
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    assert_int_equal(fread(text, 1, sizeof text - 1, file), sizeof text - 1);
    assert_int_equal(fclose(file), 0);
    assert_string_equal(text, expected);
}

/* Declares the log lost, and returns what the next start reads. */
static struct node_file lose_log(struct node_file *node_file)
{
    char path[SCRATCH_PATH_BYTES];
    struct settings_error error;
    struct node_file read;
    scratch_make(path);
    assert_int_equal(log_replace_declare_lost(path, node_file, "a test", &error), CONCLAVE_OK);
    assert_int_equal(node_file_read(path, &read, &error), CONCLAVE_OK);
    expect_lost_to_older_releases(path);
    scratch_remove(path);
    assert_int_equal(read.log, NODE_FILE_LOG_LOST);
    assert_memory_equal(read.ticket.token, node_file->ticket.token, sizeof read.ticket.token);
    return read;
}

static void test_token_of_the_lost_disk(void **state)
{
    (void)state;
    uint8_t token[JOIN_TOKEN_BYTES];
    memset(token, 'a', sizeof token);
    struct node_file node_file = make_seat(true);
    struct node_file read = lose_log(&node_file);
    assert_true(read.has_lost_token);
    assert_memory_equal(read.lost_token, token, sizeof token);
    assert_memory_not_equal(read.ticket.token, token, sizeof token);
}

static void test_disk_without_a_token(void **state)
{
    (void)state;
    struct node_file node_file = make_seat(false);
    struct node_file read = lose_log(&node_file);
    assert_false(read.has_lost_token);
    assert_true(read.ticket.has_token);
}

/* Checks a log that was being fetched and has one entry, a configuration with this number of
 * voters. Returns the result. */
static enum conclave_code check_log(unsigned voters, uint64_t votes_after)
{
    static const uint8_t cluster_id[16] = {1}, token[JOIN_TOKEN_BYTES] = {2};
    static const char *const addresses[] = {"127.0.0.1:7101", "127.0.0.1:7102"};
    const struct replica_return come_back = {.cluster_id = cluster_id,
                                             .node_id = 1,
                                             .token = slice_of(token, sizeof token),
                                             .leader_id = 2,
                                             .term = 3,
                                             .votes_after = votes_after};
    struct genesis genesis = {.node_count = voters};
    struct raft_buffer configuration;
    struct codec_error error;
    struct log *log;
    for (unsigned i = 0; i < voters; i++) {
        genesis.nodes[i].id = i + 1;
        genesis.nodes[i].address = slice_of_text(addresses[i]);
    }
    assert_int_equal(log_memory_open(&log), CONCLAVE_OK);
    assert_int_equal(replica_come_back(log, &come_back, &error), CONCLAVE_OK);
    assert_int_equal(bootstrap_configuration(&genesis, &configuration), CONCLAVE_OK);
    const struct log_entry entry = {1, LOG_ENTRY_CONFIGURATION,
                                    slice_of(configuration.base, configuration.len)};
    assert_int_equal(log_append(log, 1, &entry, 1), CONCLAVE_OK);
    raft_free(configuration.base);
    enum conclave_code code = log_replace_check(log);
    log_close(log);
    return code;
}

/* The first node of a cluster is stopped while it fetches the log from the beginning. Its log has
 * only the configuration in which the node was alone. Without a special case, every start with this
 * log would be refused. */
static void test_an_incomplete_log_of_a_single_voter_is_refused(void **state)
{
    (void)state;
    assert_int_equal(check_log(1, 9), CONCLAVE_CORRUPT);
    assert_int_equal(check_log(2, 9), CONCLAVE_OK);
    /* the log is complete, and the node is alone again */
    assert_int_equal(check_log(1, 1), CONCLAVE_OK);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_token_of_the_lost_disk),
        cmocka_unit_test(test_disk_without_a_token),
        cmocka_unit_test(test_an_incomplete_log_of_a_single_voter_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

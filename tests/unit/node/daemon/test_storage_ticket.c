/* Tests which nodes a starting node knows if its service names its first ticket at every start. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "common/auth/auth.h"
#include "common/base/logger.h"
#include "node/consensus/replica.h"
#include "node/daemon/join_file.h"
#include "node/daemon/node_file.h"
#include "node/daemon/storage.h"
#include "node/log/log_journal.h"
#include "support/scratch.h"

#define VOTES_AFTER 9u

/* Makes a ticket for node 4 that has this address of node 1. */
static struct join_ticket make_ticket(const char *address)
{
    struct join_ticket ticket = {.node_id = 4, .has_token = true, .node_count = 1};
    (void)snprintf(ticket.peer_address, sizeof ticket.peer_address, "127.0.0.1:7104");
    (void)snprintf(ticket.client_address, sizeof ticket.client_address, "127.0.0.1:7204");
    ticket.nodes[0].node_id = 1;
    (void)snprintf(ticket.nodes[0].address, sizeof ticket.nodes[0].address, "%s", address);
    return ticket;
}

/* Makes a log that replaces a lost one, and has the first `entries` entries of it. */
static void make_log(const char *data_dir, const struct join_ticket *ticket, unsigned entries)
{
    const struct replica_return come_back = {.cluster_id = ticket->cluster_id,
                                             .node_id = ticket->node_id,
                                             .token = slice_of(ticket->token, sizeof ticket->token),
                                             .leader_id = 1,
                                             .term = 3,
                                             .votes_after = VOTES_AFTER};
    const struct log_entry entry = {1, LOG_ENTRY_BARRIER, slice_of_text("12345678")};
    struct settings_error error;
    struct codec_error why;
    struct data_dir paths;
    struct log *log;
    assert_int_equal(data_dir_open(data_dir, &paths, &error), CONCLAVE_OK);
    assert_int_equal(log_journal_open(paths.log, NULL, &log), CONCLAVE_OK);
    assert_int_equal(replica_come_back(log, &come_back, &why), CONCLAVE_OK);
    for (uint64_t index = 1; index <= entries; index++) {
        assert_int_equal(log_append(log, index, &entry, 1), CONCLAVE_OK);
    }
    log_close(log);
    data_dir_close(&paths);
}

/* Node 1 has moved since the ticket was written, and the file `seat` has its new address. */
static void expect_last_address(unsigned entries)
{
    static struct config config; /* static, because it is large */
    static struct storage storage;
    char path[SCRATCH_PATH_BYTES], given[SCRATCH_PATH_BYTES], ticket_path[SCRATCH_PATH_BYTES];
    struct settings_error error;
    const struct join_ticket first = make_ticket("127.0.0.1:7101");
    struct node_file stored = {.ticket = make_ticket("127.0.0.9:7101"),
                               .disk = {.generation = 1, .start_count = 1}};
    scratch_make(path);
    scratch_make(given);
    make_log(path, &first, entries);
    assert_int_equal(node_file_save(path, &stored, &error), CONCLAVE_OK);
    assert_int_equal(join_file_save(given, &first, &error), CONCLAVE_OK);
    scratch_join(ticket_path, given, "join");
    memset(&config, 0, sizeof config);
    config.node_id = 4;
    config.join = ticket_path;
    settings_begin(&config.settings, &node_settings);
    assert_int_equal(settings_set(&config.settings, SETTING_DATA_DIR, path, "a test", &error),
                     CONCLAVE_OK);
    if (storage_open(&config, &storage, &error) != CONCLAVE_OK) {
        fail_msg("%s", error.text);
    }
    assert_string_equal(storage.ticket.nodes[0].address, "127.0.0.9:7101");
    assert_string_equal(storage.node_file.ticket.nodes[0].address, "127.0.0.9:7101");
    storage_close(&storage);
    scratch_remove(path);
    scratch_remove(given);
}

/* Until the log has all former entries, it does not show the current nodes. */
static void test_an_incomplete_log_does_not_replace_known_addresses(void **state)
{
    (void)state;
    expect_last_address(0);
    expect_last_address(1);
}

int main(void)
{
    assert_int_equal(auth_init(), CONCLAVE_OK);
    logger_configure(LOGGER_OFF, LOGGER_LOGFMT, 0);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_an_incomplete_log_does_not_replace_known_addresses)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}

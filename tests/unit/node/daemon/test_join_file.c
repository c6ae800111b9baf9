/* Tests the ticket in the data directory while the disk is full. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <errno.h>
#include <stdio.h>

#include "node/daemon/join_file.h"
#include "support/disk_faults.h"
#include "support/scratch.h"

/* A service names its ticket at every start. If the ticket is already stored, this needs no disk
 * space. */
static void test_the_stored_ticket_needs_no_disk_space(void **state)
{
    (void)state;
    char path[SCRATCH_PATH_BYTES];
    struct settings_error error;
    struct join_ticket kept, ticket = {.node_id = 4, .has_token = true, .node_count = 1};
    (void)snprintf(ticket.peer_address, sizeof ticket.peer_address, "127.0.0.1:7104");
    (void)snprintf(ticket.client_address, sizeof ticket.client_address, "127.0.0.1:7204");
    ticket.nodes[0].node_id = 1;
    (void)snprintf(ticket.nodes[0].address, sizeof ticket.nodes[0].address, "127.0.0.1:7101");
    scratch_make(path);
    assert_int_equal(join_file_save(path, &ticket, &error), CONCLAVE_OK);
    disk_faults_arm_all(ENOSPC);
    assert_int_equal(join_file_save(path, &ticket, &error), CONCLAVE_OK);
    ticket.token[0] = 1;
    assert_int_equal(join_file_save(path, &ticket, &error), CONCLAVE_DISK_FULL);
    disk_faults_arm(0, 0);
    assert_int_equal(join_file_load(path, &kept, &error), CONCLAVE_OK);
    assert_int_equal(kept.token[0], 0);
    assert_int_equal(join_file_save(path, &ticket, &error), CONCLAVE_OK);
    assert_int_equal(join_file_load(path, &kept, &error), CONCLAVE_OK);
    assert_int_equal(kept.token[0], 1);
    scratch_remove(path);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_the_stored_ticket_needs_no_disk_space)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}

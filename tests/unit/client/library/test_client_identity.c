/* Tests that a client stays with its cluster if scripted nodes claim a restore. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "client/library/identity.h"
#include "client/library/pin.h"
#include "unit/support/client_calls.h"

#define OWN_ID "\xc5\xc5\xc5\xc5\xc5\xc5\xc5\xc5\xc5\xc5\xc5\xc5\xc5\xc5\xc5\xc5"

/* {cluster: "ZZ...", restored: {clusters: [OWN_ID], lost_from: 1000, by: "x\ny"}} */
static const char claim[] = "\x82\xa7"
                            "cluster\xc4\x10ZZZZZZZZZZZZZZZZ\xa8restored\x83\xa8"
                            "clusters\x91\xc4\x10" OWN_ID "\xa9lost_from\xcd\x03\xe8\xa2"
                            "by\xa3x\ny";

static void one_endpoint_cannot_lead_a_client_away(void **state)
{
    (void)state;
    const struct fake_script lie[] = {{FAKE_ANSWER, .result = slice_of_text(claim)}};
    const struct fake_script truth[] = {{FAKE_HELLO}};
    struct fake_node *liar = fake_node_start(SCRIPT(lie));
    struct fake_node *honest = fake_node_start(SCRIPT(truth));
    const char *endpoints[] = {fake_node_address(liar), fake_node_address(honest)};
    struct conclave_client *client = client_of(endpoints, 2, ENOUGH_MS);
    struct conclave_bytes answer;
    client_pin_cluster(client, (const uint8_t *)OWN_ID);
    assert_int_equal(conclave_query(client, "poll.list", NULL, 0, &answer), CONCLAVE_OK);
    assert_null(client_stranger(client));
    conclave_close(client);
    fake_node_stop(honest);
    fake_node_stop(liar);
}

static void a_new_connection_shows_the_restore(void **state)
{
    (void)state;
    const struct fake_script script[] = {
        {FAKE_HELLO}, {FAKE_HANG_UP}, {FAKE_ANSWER, .result = slice_of_text(claim)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    struct conclave_bytes answer;
    uint8_t id[CONCLAVE_CLUSTER_ID_BYTES];
    assert_int_equal(conclave_cluster_id(client, id), CONCLAVE_OK);
    assert_int_equal(conclave_query(client, "poll.list", NULL, 0, &answer), CONCLAVE_WRONG_CLUSTER);
    assert_string_equal(
        conclave_last_failure(client)->message,
        "the node says that a member restored the cluster c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5 from a "
        "backup, and that everything from 1970-01-01 00:00:01Z to the restore was lost. The new id "
        "is 5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a");
    assert_memory_equal(client_identity(client)->id, OWN_ID, sizeof id);
    conclave_close(client);
    fake_node_stop(node);
}

/* The first copy may be in the log, and so in the backup. */
static void another_cluster_does_not_settle_a_command(void **state)
{
    (void)state;
    const struct fake_script script[] = {{FAKE_HELLO},
                                         {FAKE_HANG_UP},
                                         {FAKE_ERROR, .text = "wrong_cluster"},
                                         {FAKE_ANSWER, .result = slice_of_text(claim)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    struct conclave_bytes reply;
    uint8_t nonce[CONCLAVE_NONCE_BYTES];
    assert_int_equal(client_submit(client, nonce, &reply), CONCLAVE_UNKNOWN_OUTCOME);
    assert_non_null(strstr(conclave_last_failure(client)->message, "The new id is 5a5a"));
    conclave_close(client);
    fake_node_stop(node);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_endpoint_cannot_lead_a_client_away),
        cmocka_unit_test(a_new_connection_shows_the_restore),
        cmocka_unit_test(another_cluster_does_not_settle_a_command),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

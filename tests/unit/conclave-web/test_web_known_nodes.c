/* Tests which nodes a gateway adds to the endpoints of its settings. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdlib.h>
#include <unistd.h>

#include "common/auth/auth.h"
#include "common/codec/writer.h"
#include "server/known_nodes.h"
#include "unit/support/client_calls.h"

/* Writes an item of node.list. All bytes of its reader key are `key_byte`. */
static void write_node(struct buffer *list, const char *address, const char *role, uint8_t key_byte)
{
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
    memset(key, key_byte, sizeof key);
    struct codec_map map = codec_map_begin(list);
    codec_write_text(list, "client");
    codec_write_text(list, address);
    codec_write_text(list, "role");
    codec_write_text(list, role);
    codec_write_text(list, "reader");
    codec_write_bytes(list, slice_of(key, sizeof key));
    codec_map_end(map);
}

static void expect_third_then_first(struct known_nodes *nodes)
{
    struct client_address addresses[LIMIT_NODES];
    assert_int_equal(known_nodes_copy(nodes, addresses), 2);
    assert_string_equal(addresses[0].text, "192.0.2.3:7201");
    assert_string_equal(addresses[1].text, "192.0.2.1:7201");
}

static void the_own_node_comes_last_also_after_a_restart(void **state)
{
    (void)state;
    struct conclave_key key = {.member = ""};
    memset(key.secret_key + 32, 1, 32); /* the public half */
    struct buffer list;
    buffer_init(&list, 4096);
    codec_write_map(&list, 1);
    codec_write_text(&list, "items");
    codec_write_array(&list, 3);
    write_node(&list, "192.0.2.1:7201", "voter", 1);
    write_node(&list, "192.0.2.2:7201", "removed", 2);
    write_node(&list, "192.0.2.3:7201", "voter", 3);
    const struct fake_script script[] = {{.step = FAKE_ANSWER, .result = buffer_slice(&list)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);

    struct known_nodes nodes;
    char directory[] = "/tmp/conclave-test-XXXXXX";
    assert_non_null(mkdtemp(directory));
    known_nodes_open(&nodes, true, &key);
    known_nodes_keep_in(&nodes, directory, "127.0.0.1:7201");
    known_nodes_read(&nodes, client);
    expect_third_then_first(&nodes);
    known_nodes_close(&nodes);

    known_nodes_open(&nodes, true, &key);
    known_nodes_keep_in(&nodes, directory, "127.0.0.1:7201");
    expect_third_then_first(&nodes);
    known_nodes_close(&nodes);

    /* Other endpoints may be those of another cluster. */
    struct client_address addresses[LIMIT_NODES];
    known_nodes_open(&nodes, true, &key);
    known_nodes_keep_in(&nodes, directory, "127.0.0.1:7301");
    assert_int_equal(known_nodes_copy(&nodes, addresses), 0);

    assert_int_equal(unlink(nodes.path), 0);
    assert_int_equal(rmdir(directory), 0);
    known_nodes_close(&nodes);
    conclave_close(client);
    fake_node_stop(node);
    buffer_close(&list);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_own_node_comes_last_also_after_a_restart)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}

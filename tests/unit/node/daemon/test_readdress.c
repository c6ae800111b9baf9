/* Tests new addresses of nodes that have moved: which of them are used, and until when. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "common/auth/auth.h"
#include "node/daemon/readdress.h"
#include "node/daemon/settings.h"
#include "support/scratch.h"

static const struct new_addresses all = {
    .count = 3,
    .nodes = {{1, "old:1", "new:1", "client:1"},
              {2, "old:2", "new:2", "client:2"},
              {3, "old:3", "new:3", "client:3"}},
};

static void test_new_addresses_are_used_until_the_log_has_them(void **state)
{
    (void)state;
    struct new_addresses addresses = all;
    struct peers_node nodes[] = {{.node_id = 1, .address = "old:1"},
                                 {.node_id = 2, .address = "old:2"},
                                 {.node_id = 3, .address = "old:3"},
                                 {.node_id = 4, .address = "old:4"}};
    assert_false(new_addresses_settle(&addresses, 1, nodes, 4));
    new_addresses_apply(&addresses, nodes, 4);
    assert_string_equal(nodes[1].address, "new:2");
    assert_string_equal(nodes[2].address, "new:3");
    assert_string_equal(nodes[3].address, "old:4");

    /* The log has another address of node 2 now. It is tried first, even if it is the former one.
     * The reported address is also tried, because the log may have newer entries that this node has
     * not read. */
    struct peers_node later[] = {{.node_id = 1, .address = "new:1"},
                                 {.node_id = 2, .address = "later:2"},
                                 {.node_id = 3, .address = "old:3"}};
    assert_true(new_addresses_settle(&addresses, 1, later, 3));
    assert_false(new_addresses_settle(&addresses, 1, later, 3));
    new_addresses_apply(&addresses, later, 3);
    assert_string_equal(later[1].address, "later:2");
    assert_string_equal(later[1].other, "new:2");
    assert_string_equal(later[2].address, "new:3");
    assert_string_equal(later[2].other, "");
    struct peers_node again[] = {{.node_id = 2, .address = "old:2"}};
    assert_false(new_addresses_settle(&addresses, 1, again, 1));
    new_addresses_apply(&addresses, again, 1);
    assert_string_equal(again[0].address, "old:2");
    assert_string_equal(again[0].other, "new:2");
    struct peers_node there[] = {{.node_id = 2, .address = "new:2"}};
    assert_true(new_addresses_settle(&addresses, 1, there, 1));

    /* A node that has moved on reports its address itself, and is called there. */
    assert_true(new_addresses_learn(&addresses, 3, "there:3"));
    assert_false(new_addresses_learn(&addresses, 3, "there:3"));
    assert_true(new_addresses_learn(&addresses, 4, "there:4"));
    struct peers_node others[] = {{.node_id = 3, .address = "old:3"},
                                  {.node_id = 4, .address = "old:4"}};
    assert_false(new_addresses_settle(&addresses, 1, others, 2));
    new_addresses_apply(&addresses, others, 2);
    assert_string_equal(others[0].address, "there:3");
    assert_string_equal(others[1].address, "old:4");
    assert_string_equal(others[1].other, "there:4");

    /* The node must still know its own new address. */
    assert_string_equal(new_addresses_find(&addresses, 1)->client, "client:1");
    assert_null(new_addresses_find(&addresses, 2));
}

static void test_new_addresses_survive_a_restart(void **state)
{
    (void)state;
    char directory[SCRATCH_PATH_BYTES];
    struct settings_error error = {""};
    struct new_addresses read;
    scratch_make(directory);
    assert_int_equal(new_addresses_read(directory, &read, &error), CONCLAVE_OK);
    assert_int_equal(read.count, 0);
    assert_int_equal(new_addresses_save(directory, &all, &error), CONCLAVE_OK);
    assert_int_equal(new_addresses_read(directory, &read, &error), CONCLAVE_OK);
    assert_int_equal(read.count, 3);
    for (unsigned i = 0; i < 3; i++) {
        assert_int_equal(read.nodes[i].node_id, i + 1);
        assert_string_equal(read.nodes[i].old, all.nodes[i].old);
        assert_string_equal(read.nodes[i].peer, all.nodes[i].peer);
        assert_string_equal(read.nodes[i].client, all.nodes[i].client);
    }
    scratch_remove(directory);
}

int main(void)
{
    assert_int_equal(auth_init(), CONCLAVE_OK);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_new_addresses_are_used_until_the_log_has_them),
        cmocka_unit_test(test_new_addresses_survive_a_restart),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

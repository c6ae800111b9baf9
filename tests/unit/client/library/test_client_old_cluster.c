/* Tests the check of the state machine version with scripted nodes. Clients know version 7 and
 * later. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "client/library/old_cluster.h"
#include "common/codec/writer.h"
#include "unit/support/client_calls.h"

struct versions {
    uint64_t at_node;  /* what `hello` and `status` report */
    uint64_t in_force; /* what `cluster.get` reports; 0: the user may not read */
    bool is_1_1_0;     /* `hello` has no version */
};

static enum conclave_code answer_as_node(void *context, struct slice method, struct slice,
                                         struct buffer *answer)
{
    static const uint8_t cluster[CONCLAVE_CLUSTER_ID_BYTES] = {1};
    const struct versions *versions = context;
    bool is_read = slice_is_text(method, "cluster.get");
    if (is_read && versions->in_force == 0) {
        return CONCLAVE_PROOF_NEEDED;
    }
    struct codec_map map = codec_map_begin(answer);
    codec_write_text(answer, "cluster");
    codec_write_bytes(answer, slice_of(cluster, sizeof cluster));
    codec_write_text(answer, "code");
    codec_write_text(answer, "ok");
    if (!versions->is_1_1_0 || !slice_is_text(method, "hello")) {
        codec_pair_u64(answer, "rules", is_read ? versions->in_force : versions->at_node);
    }
    codec_map_end(map);
    return CONCLAVE_OK;
}

static struct fake_node *start_node(struct fake_script *script, struct versions *versions)
{
    *script =
        (struct fake_script){.step = FAKE_COMPUTE, .compute = answer_as_node, .context = versions};
    return fake_node_start(script, 1);
}

static enum conclave_code submit(struct conclave_client *client)
{
    uint8_t nonce[CONCLAVE_NONCE_BYTES];
    struct conclave_bytes reply;
    return client_submit(client, nonce, &reply);
}

/* Submits one command, and compares its code and the methods that the node got. */
static void expect(struct versions versions, enum conclave_code code, const char *const *methods)
{
    struct fake_script script;
    struct fake_node *node = start_node(&script, &versions);
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    assert_int_equal(submit(client), code);
    size_t count = 0;
    for (; methods[count] != nullptr; count++) {
        assert_true(slice_is_text(fake_node_method(node, count), methods[count]));
    }
    assert_int_equal(fake_node_request_count(node), count);
    conclave_close(client);
    fake_node_stop(node);
}

#define METHODS(...) ((const char *const[]){__VA_ARGS__, nullptr})

static void a_known_version_costs_no_request(void **)
{
    expect((struct versions){7, 7, false}, CONCLAVE_OK, METHODS("hello", "submit"));
    expect((struct versions){8, 8, false}, CONCLAVE_OK, METHODS("hello", "submit"));
}

static void nothing_is_sent_to_an_old_cluster(void **)
{
    expect((struct versions){6, 6, false}, CONCLAVE_NOT_SUPPORTED, METHODS("hello", "cluster.get"));
}

static void a_lagging_node_causes_no_refusal(void **)
{
    expect((struct versions){4, 8, false}, CONCLAVE_OK, METHODS("hello", "cluster.get", "submit"));
    expect((struct versions){4, 0, false}, CONCLAVE_OK, METHODS("hello", "cluster.get", "submit"));
}

static void release_1_1_0_is_asked_for_its_status(void **)
{
    expect((struct versions){7, 7, true}, CONCLAVE_OK, METHODS("hello", "status", "submit"));
    expect((struct versions){6, 6, true}, CONCLAVE_NOT_SUPPORTED,
           METHODS("hello", "status", "cluster.get"));
}

static void the_refusal_says_what_to_do_and_spares_operators(void **)
{
    struct versions versions = {5, 5, false};
    struct fake_script script;
    struct fake_node *node = start_node(&script, &versions);
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    assert_int_equal(submit(client), CONCLAVE_NOT_SUPPORTED);
    const char *message = conclave_last_failure(client)->message;
    assert_non_null(strstr(message, "version 5"));
    assert_non_null(strstr(message, "`conclave status` shows what the raise waits for"));

    old_cluster_accept(client);
    assert_int_equal(submit(client), CONCLAVE_OK);
    conclave_close(client);
    fake_node_stop(node);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_known_version_costs_no_request),
        cmocka_unit_test(nothing_is_sent_to_an_old_cluster),
        cmocka_unit_test(a_lagging_node_causes_no_refusal),
        cmocka_unit_test(release_1_1_0_is_asked_for_its_status),
        cmocka_unit_test(the_refusal_says_what_to_do_and_spares_operators),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* Fuzzes the decoder of POST rpc. Checks that no method of a node's session gets through, and that
 * the params that go to a node are valid whatever the caller has sent.
 *
 * fuzz: -max_len=512
 */
#include "common/codec/writer.h"
#include "fuzz/harness.h"
#include "server/api/rpc_call.h"

void fuzz_open(void)
{
}

/* libconclave adds `timeout_ms`, and a node refuses a map that has it twice. */
static void check_forwarded(const struct rpc_call *call)
{
    static const struct codec_field timeout[] = {{"timeout_ms", CODEC_U64, false, 0, 0, 0}};
    struct buffer packed;
    struct codec_tree tree;
    struct codec_error error;
    uint64_t timeout_ms = 0;
    buffer_init(&packed, LIMIT_FRAME_BYTES);
    rpc_call_write_without(&packed, call->params, "timeout_ms", 0);
    if (packed.status == CONCLAVE_OK) {
        enum conclave_code code = codec_parse(&tree, buffer_slice(&packed));
        ASSERT(code == CONCLAVE_OK && tree.root.via.map.size + 1 >= call->params->size);
        code = codec_decode_map(&tree.root, timeout, 1, false, &timeout_ms, &error);
        ASSERT(code == CONCLAVE_OK && timeout_ms == 0);
        codec_tree_close(&tree);
    }
    buffer_close(&packed);
}

void fuzz_run(struct slice input)
{
    struct codec_tree tree;
    struct rpc_call call;
    struct codec_error error;
    if (codec_parse(&tree, input) != CONCLAVE_OK) {
        return;
    }
    if (rpc_call_decode(&tree.root, &call, &error) == CONCLAVE_OK) {
        const char *method = call.rule->name;
        ASSERT(strcmp(method, "prove") != 0 && strcmp(method, "watch") != 0 &&
               strcmp(method, "node.credentials") != 0);
        ASSERT((call.command.data != NULL) == (strcmp(method, "submit") == 0));
        ASSERT(call.has_message_id && call.timeout_ms >= 500 && call.timeout_ms <= 10000);
        check_forwarded(&call);
    }
    codec_tree_close(&tree);
}

void fuzz_seeds(void)
{
    size_t count;
    const struct schema_query *queries = schema_queries(&count);
    struct buffer request;
    buffer_init(&request, LIMIT_FRAME_BYTES);
    for (size_t i = 0; i < count; i++) {
        buffer_clear(&request);
        codec_write_array(&request, 4);
        codec_write_u64(&request, 0);
        codec_write_u64(&request, i);
        codec_write_text(&request, queries[i].rule.name);
        codec_write_array(&request, 1);
        codec_write_map(&request, 3);
        codec_write_text(&request, "timeout_ms");
        codec_write_u64(&request, 1 + 500 * i);
        codec_write_text(&request, "stale");
        codec_write_bool(&request, true);
        codec_write_text(&request, "command");
        codec_write_bytes(&request, slice_of_text("bytes"));
        fuzz_seed(queries[i].rule.name, buffer_slice(&request));
    }
    buffer_close(&request);
}

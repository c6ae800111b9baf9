/* Fuzzes the queries of src/governance: a query with any params is answered with one map, the same
 * from memory and from LMDB, or refused with an error message and no answer.
 *
 * fuzz: -max_len=1600 -entropic=0
 */
#include <conclave/limits.h>
#include <stdio.h>

#include "common/codec/utf8.h"
#include "fuzz/mutate.h"
#include "fuzz/state.h"
#include "common/schema/schema.h"

static struct machine_fixture *states[3];
static struct machine_fixture *state; /* of the present run */
static struct buffer answers[2];

void fuzz_open(void)
{
    states[0] = fuzz_state();
    states[1] = fuzz_state_bound();
    states[2] = fuzz_state_hidden();
    buffer_init(&answers[0], LIMIT_ANSWER_BYTES);
    buffer_init(&answers[1], LIMIT_ANSWER_BYTES);
}

size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t size_max, unsigned seed)
{
    return mutate_behind(2, data, size, size_max, seed, fuzz_words());
}

static enum conclave_code ask(unsigned store, const char *method, const msgpack_object *params,
                              struct codec_error *error)
{
    struct kv_transaction *transaction;
    const struct machine_log log = fuzz_log(state);
    enum conclave_code code = kv_begin(state->stores[store], false, &transaction);
    ASSERT(code == CONCLAVE_OK);
    buffer_clear(&answers[store]);
    code = machine_query(transaction, &log, slice_of_text(method), params, state->index,
                         slice_of(state->digests[0], KV_DIGEST_BYTES), &answers[store], error);
    kv_abort(transaction);
    return code;
}

/* Input: a byte that selects the state, one that selects the query, then its params. */
void fuzz_run(struct slice input)
{
    size_t count;
    const struct schema_query *queries = schema_queries(&count);
    state = states[fuzz_take(&input) % 3];
    const char *method = queries[fuzz_take(&input) % count].rule.name;
    struct codec_error errors[2] = {{.text = ""}, {.text = ""}};
    struct codec_tree params;
    struct codec_tree tree;
    if (codec_parse(&params, input) != CONCLAVE_OK) {
        return;
    }
    enum conclave_code code = ask(0, method, &params.root, &errors[0]);
    if (code == CONCLAVE_OK) {
        enum conclave_code parsed = codec_parse(&tree, buffer_slice(&answers[0]));
        ASSERT(parsed == CONCLAVE_OK && tree.root.type == MSGPACK_OBJECT_MAP);
        codec_tree_close(&tree);
    } else {
        ASSERT(answers[0].size == 0 && errors[0].text[0] != '\0');
        ASSERT(codec_utf8_valid(slice_of_text(errors[0].text)));
    }
    if (input.size % 16 == 0) {
        ASSERT(ask(1, method, &params.root, &errors[1]) == code);
        ASSERT(slice_equal(buffer_slice(&answers[0]), buffer_slice(&answers[1])));
        ASSERT(strcmp(errors[0].text, errors[1].text) == 0);
    }
    codec_tree_close(&params);
}

void fuzz_seeds(void)
{
    struct buffer seed;
    size_t count;
    const struct schema_query *queries = schema_queries(&count);
    buffer_init(&seed, LIMIT_FRAME_BYTES);
    ASSERT(count < 128);
    for (size_t i = 0; i < count; i++) {
        char name[64];
        char first[] = {'0', (char)(i == 0 ? count : i), '\0'}; /* the one after the last is 0 */
        bool is_check = strcmp(queries[i].rule.name, "constitution.check") == 0;
        fuzz_pack(&seed, queries[i].example);
        fuzz_seed_buffer(queries[i].rule.name, first, &seed);
        first[0] = '1';
        (void)snprintf(name, sizeof name, "bound-%s", queries[i].rule.name);
        fuzz_pack(&seed, is_check ? fuzz_bound_check : queries[i].example);
        fuzz_seed_buffer(name, first, &seed);
        first[0] = '2';
        (void)snprintf(name, sizeof name, "hidden-%s", queries[i].rule.name);
        fuzz_pack(&seed,
                  "{'id': 'counting', 'poll': 'sharing', 'trustee': 'tr1', 'member': 'ann'}");
        fuzz_seed_buffer(name, first, &seed);
    }
    buffer_close(&seed);
}

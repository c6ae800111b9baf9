/* Fuzzes common/json/convert.h: any answer of a node becomes JSON. The JSON can be written, read
 * and packed again without a difference. Policies are described in words, whatever a node sends as
 * a policy.
 *
 * fuzz: -max_len=300
 */
#include "client/words/delegation.h"
#include "client/words/figures.h"
#include "client/words/formula.h"
#include "client/words/outcome.h"
#include "client/words/result.h"
#include "client/words/rule.h"
#include "client/words/effect.h"
#include "client/words/group.h"
#include "client/words/notice.h"
#include "client/words/step.h"
#include "client/words/track.h"
#include "client/words/todo.h"
#include "common/json/convert.h"

#include <conclave/limits.h>
#include <stdlib.h>

#include "fuzz/mutate.h"
#include "fuzz/state.h"

static struct buffer packed;

void fuzz_open(void)
{
    buffer_init(&packed, 16u * LIMIT_FRAME_BYTES);
}

size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t size_max, unsigned seed)
{
    return mutate_behind(0, data, size, size_max, seed, fuzz_words());
}

static void read_again(const json_t *value)
{
    json_error_t error;
    char *text = json_dumps(value, JSON_ENCODE_ANY);
    ASSERT(text != NULL);
    json_t *again = json_loads(text, JSON_DECODE_ANY | JSON_ALLOW_NUL, &error);
    ASSERT(again != NULL && json_equal(value, again));
    json_decref(again);
    free(text);
}

static void pack_again(const json_t *value)
{
    const char *what = NULL;
    buffer_clear(&packed);
    if (!convert_to_msgpack(&packed, value, &what)) {
        ASSERT(what != NULL);
        return;
    }
    json_t *again = convert_packed_to_json(buffer_slice(&packed));
    ASSERT(again != NULL && json_equal(value, again));
    json_decref(again);
}

/* Passes the value to the functions that turn an answer into sentences (client/words). Each expects
 * one type, such as a policy or a to-do item, but must not crash on any other value, because a
 * faulty node can send anything. */
static void describe(const json_t *json)
{
    struct scope scope = {0};
    struct answer value = answer_borrow(&scope, json);
    struct words_question question = words_question(value, true);
    struct formula_test conditions[FORMULA_TESTS];
    const char *const texts[] = {words_formula(value),
                                 words_needed(value),
                                 words_reason(question),
                                 words_answers(value),
                                 words_closed_early(value),
                                 words_todo_detailed(value),
                                 words_step(value, 1),
                                 words_waits_for(value),
                                 words_track_step(value, false),
                                 words_track_step(value, true),
                                 words_effect(value),
                                 words_notice(value),
                                 words_group(value),
                                 words_list_join(words_track(value), " ")};
    const struct answer lists[] = {words_policy_topics(value), words_rule(question),
                                   words_arithmetic(question), words_stages(question),
                                   words_delegation(value, true)};
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        ASSERT(texts[i] != NULL);
    }
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        ASSERT(lists[i].json != NULL || scope.failed);
    }
    ASSERT(words_conditions(value, conditions) <= FORMULA_TESTS);
    scope_clear(&scope);
}

void fuzz_run(struct slice input)
{
    struct codec_tree tree;
    bool parses = codec_parse(&tree, input) == CONCLAVE_OK;
    if (parses) {
        codec_tree_close(&tree);
    }
    json_t *value = convert_packed_to_json(input);
    ASSERT((value != NULL) == parses);
    if (!parses) {
        return;
    }
    read_again(value);
    pack_again(value);
    describe(value);
    static const char *const text_keys[] = {"title", "method", NULL};
    convert_restore_integers(value, text_keys);
    read_again(value);
    json_decref(value);
}

void fuzz_seeds(void)
{
    struct buffer seed;
    buffer_init(&seed, LIMIT_FRAME_BYTES);
    fuzz_pack(&seed, "{'method': 'score', 'min': 1, 'max': 10, 'pass': [60, 100, '>='], 'quorum': "
                     "[1, 2, 'heads'], 'veto': {'class': 'g', 'trigger': ['score', 1], 'reject': "
                     "[1, 2], 'revise': [1, 4], 'justification': 4}}");
    fuzz_seed_buffer("score", "", &seed);
    fuzz_pack(&seed, "{'method': 'ranked', 'unranked': 'skip', 'none': true, 'pass': [3, 4, '>='], "
                     "'tie': 'listed', 'by': 'required'}");
    fuzz_seed_buffer("ranked", "", &seed);
    fuzz_pack(&seed, "{'method': 'approval', 'most': 2, 'base': 'cast', 'pass': [1, 2, '>'], "
                     "'result': {'winners': ['a'], 'approvals': {'a': 5}, 'of': 8}}");
    fuzz_seed_buffer("approval", "", &seed);
    fuzz_pack(&seed, "{'items': [{'id': 'a', 'key': 'hex:00ff', 'command': 'hex:00ff', 'n': "
                     "18446744073709551, 'none': null, 'yes': true}], 'more': false}");
    fuzz_seed_buffer("list", "", &seed);
    buffer_close(&seed);
}

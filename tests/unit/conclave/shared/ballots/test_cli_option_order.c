/* Tests the order of options with hashes from another implementation of SHA-256. The JavaScript of
 * the web pages is tested with the same file. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <conclave_source_dir.h>

#include "common/json/convert.h"
#include "tools/conclave/shared/ballots/option_order.h"

static struct scope scope; /* owns the drafts and texts of a test */

static json_t *question_of(const json_t *vector)
{
    json_t *options = json_array();
    size_t i;
    const json_t *id;
    json_array_foreach(json_object_get(vector, "options"), i, id)
    {
        json_array_append_new(options, json_pack("{s:s}", "id", json_string_value(id)));
    }
    return json_pack("{s:O, s:s, s:s, s:s, s:o}", "question", json_object_get(vector, "question"),
                     "method", "ranked", "order", "shuffled", "none", "Nothing", "options",
                     options);
}

/* Expects the options in this order, and then `none`. */
static void expect_order(const json_t *order, const json_t *ids)
{
    size_t count = json_array_size(ids);
    assert_int_equal(json_array_size(order), count + 1);
    for (size_t i = 0; i < count; i++) {
        assert_string_equal(convert_text(json_array_get(order, i), "id"),
                            convert_item_text(ids, i));
    }
    assert_string_equal(convert_text(json_array_get(order, count), "id"), "none");
    assert_string_equal(convert_text(json_array_get(order, count), "title"), "Nothing");
}

static void options_are_in_the_order_of_their_hashes(void **state)
{
    (void)state;
    json_t *file =
        json_load_file(CONCLAVE_SOURCE_DIR "/tests/unit/support/option_order.json", 0, NULL);
    uint8_t cluster[16];
    size_t i;
    const json_t *vector;
    assert_true(convert_hex_parse(convert_text(file, "cluster"), cluster, sizeof cluster));
    assert_true(json_array_size(json_object_get(file, "cases")) > 0);
    json_array_foreach(json_object_get(file, "cases"), i, vector)
    {
        json_t *question = question_of(vector);
        json_t *order = option_order(cluster, convert_text(vector, "poll"),
                                     answer_borrow(&scope, question),
                                     convert_text(vector, "member"))
                            .json;
        expect_order(order, json_object_get(vector, "order"));
        scope_clear(&scope);
        (void)json_object_set_new(question, "order", json_string("fixed"));
        order = option_order(cluster, convert_text(vector, "poll"), answer_borrow(&scope, question),
                             convert_text(vector, "member"))
                    .json;
        expect_order(order, json_object_get(vector, "options"));
        scope_clear(&scope);
        json_decref(question);
    }
    json_decref(file);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(options_are_in_the_order_of_their_hashes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

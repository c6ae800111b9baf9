/* Tests the descriptions of answers: each belongs to something that exists, they convert to the
 * JSON Schema that is written by hand here, and the check of answers finds each kind of difference.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "common/json/shape_schema.h"
#include "common/schema/shape.h"
#include "support/shape_check.h"
#include "unit/support/machine_json.h"

static void check_body(const struct shape *shape, const struct schema_command *command)
{
    for (const struct shape_field *own = shape->type->fields; own->type != NULL; own++) {
        const struct schema_field *field = command->fields();
        while (field->name != NULL && strcmp(field->name, own->name) != 0) {
            field++;
        }
        assert_non_null(field->name);
        assert_int_equal(own->presence == SHAPE_ALWAYS, field->needed == SCHEMA_REQUIRED);
    }
}

static void shapes_belong_to_something(void **state)
{
    const struct shape *shape;
    (void)state;
    for (size_t i = 0; (shape = shape_get(i)) != NULL; i++) {
        const struct schema_command *command = schema_find_command(slice_of_text(shape->name));
        assert_ptr_equal(shape_find(shape->kind, shape->name), shape);
        if (shape->kind == SHAPE_OF_ANSWER) {
            assert_non_null(schema_find_query(slice_of_text(shape->name)));
        } else if (shape->kind == SHAPE_OF_RESULT) {
            assert_non_null(command);
        } else if (shape->kind == SHAPE_OF_BODY) {
            assert_non_null(command);
            check_body(shape, command);
        } else {
            assert_ptr_equal(shape_named(shape->name), shape);
        }
    }
}

/* Compares a property of a named schema, without its description. `want` has ' for ". */
static void check_property(const json_t *named, const char *name, const char *property,
                           const char *want)
{
    json_t *expected = machine_json("%s", want);
    json_t *got =
        json_object_get(json_object_get(json_object_get(named, name), "properties"), property);
    (void)json_object_del(got, "description");
    if (!json_equal(got, expected)) {
        fail_msg("%s.%s is %s", name, property, json_dumps(got, JSON_COMPACT));
    }
    json_decref(expected);
}

static void shapes_become_json_schema(void **state)
{
    json_t *named = json_object();
    (void)state;
    json_decref(shape_schema_named(named, "poll"));
    json_decref(shape_schema_command(named));
    check_property(named, "poll", "state",
                   "{'type':'string','enum':['open','closed','cancelled']}");
    check_property(named, "poll", "asked",
                   "{'anyOf':[{'$ref':'#/components/schemas/hex','minLength':64,'maxLength':64},"
                   "{'type':'null'}]}");
    check_property(named, "poll", "questions",
                   "{'type':'array','items':{'$ref':'#/components/schemas/tally'}}");
    check_property(named, "verdict", "passes", "{'type':'boolean'}");
#define SHARE                                                  \
    "[{'title':'have','$ref':'#/components/schemas/integer'}," \
    "{'title':'of','$ref':'#/components/schemas/integer'}]"
    check_property(named, "verdict", "veto",
                   "{'type':'array','minItems':2,'maxItems':2,'prefixItems':" SHARE
                   ",'items':{'anyOf':" SHARE "}}");
    check_property(
        named, "count", "sums",
        "{'type':'object','additionalProperties':{'$ref':'#/components/schemas/integer'}}");
    check_property(named, "tie", "by",
                   "{'type':'string','enum':['nobody','listed','earlier stage']}");
    check_property(named, "policy_map", "most", "{'$ref':'#/components/schemas/integer'}");
    check_property(named, "policy_map_input", "most", "{'type':'integer','minimum':0}");
    json_decref(named);
}

static void check_answer(const char *method, const char *json, const char *want)
{
    struct buffer packed;
    struct codec_tree tree;
    buffer_init(&packed, 4096);
    json_t *value = machine_json("%s", json);
    machine_pack(&packed, value);
    json_decref(value);
    assert_int_equal(codec_parse(&tree, buffer_slice(&packed)), CONCLAVE_OK);
    const char *problem = shape_check_answer(slice_of_text(method), &tree.root);
    assert_string_equal(problem == NULL ? "" : problem, want);
    codec_tree_close(&tree);
    buffer_close(&packed);
}

static void differences_are_found(void **state)
{
    (void)state;
    check_answer("prove", "{'member': 'ada', 'chair': true}", "");
    check_answer("prove", "{'member': 'ada'}", "prove.chair: is missing");
    check_answer("prove", "{'member': 'ada', 'chair': true, 'x': 1}", "prove.x: is not described");
    check_answer("prove", "{'member': 1, 'chair': true}", "prove.member: is no text");
    check_answer("prove", "{'member': 'ada', 'chair': null}", "prove.chair: is no boolean");
    check_answer("watch", "{'index': '1'}", "watch.index: is no integer");
    check_answer("request", "{'index': 1, 'state': 'lost'}",
                 "request.state: is none of the described words");
    check_answer("record.checkpoint", "{'root': 'hex:00'}",
                 "record.checkpoint.root: has another size");
    check_answer("record.checkpoint", "{'note': 1}", "record.checkpoint.note: is no text");
    check_answer("event.list", "{'next': [1]}", "event.list.next: has another number of items");
    check_answer("event.list", "{'items': [{'type': 'time.set', 'index': 1, 'time': 1}]}",
                 "event.list.items.0.back_to: is missing");
    check_answer("nothing", "{}", "nothing: is not described");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(shapes_belong_to_something),
        cmocka_unit_test(shapes_become_json_schema),
        cmocka_unit_test(differences_are_found),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* Tests that the auditor objects to a constitution which breaks a rule for amending. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "proof/audit/core.h"
#include "support/constitution.h"

#define REVIEW "{'name':'check','kind':'review','by':['board'],'approvals':2,'within':86400000}"

#define MOTION(steps_) "'tracks':{'motion':{'steps':[" steps_ "]}}"

/* Returns a valid file with these changes. */
static json_t *file_with(const char *changes)
{
    json_t *file = constitution_file(
        "{'groups':{'clerk':{},'board':{'seats':3}},'powers':{'rules':['clerk'],'polls':['members'"
        "]},'tracks':{'office':{'may':['group:board'],'managers':['clerk'],'steps':"
        "[" CONSTITUTION_VOTE "]}}}");
    json_t *patch = machine_json("{%s}", changes);
    assert_int_equal(json_object_update_recursive(file, patch), 0);
    json_decref(patch);
    return file;
}

static void files_must_be_amendable(void **state)
{
    static const char *const cases[][2] = {
        {"", NULL},
        {"'tracks':{'amend':{'managers':['clerk']}}", "has managers"},
        {"'tracks':{'amend':{'from':['board']}}", "may submit"},
        {"'tracks':{'amend':{'steps':[" REVIEW "," CONSTITUTION_VOTE "]}}", "collect sponsors"},
        {"'tracks':{'amend':{'steps':[{'name':'t','kind':'discussion','at_most':9}"
         "," CONSTITUTION_VOTE "]}}",
         "may never end"},
        {"'tracks':{'amend':{'may':['polls']}}", "no amending track"},
        {"'tracks':{'office':{'may':['rules'],'managers':[]}}", "two amending tracks"},
        {"'powers':{'membership':['board']}", "choose the voters"},
        {"'powers':{'polls':['nobody']}", "does not exist"},
        {"'tracks':{'motion':{'managers':['nobody']}}", "does not exist"},
        {"'policies':{'majority':{'pass':[1,1,'>']}}", "never pass"},
        {MOTION(REVIEW), NULL},
        {MOTION(""), "without a passed vote"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct buffer packed;
        struct codec_tree tree;
        struct audit_file *file;
        struct slice name;
        json_t *json = file_with(cases[i][0]);
        buffer_init(&packed, LIMIT_CONSTITUTION_BYTES);
        machine_pack(&packed, json);
        assert_int_equal(codec_parse(&tree, buffer_slice(&packed)), CONCLAVE_OK);
        assert_int_equal(audit_file_read(NULL, &tree.root, &file), CONCLAVE_OK);
        const char *objection = audit_file_object(file, &name);
        if (cases[i][1] == NULL ? objection != NULL
                                : objection == NULL || strstr(objection, cases[i][1]) == NULL) {
            fail_msg("%s: %s", cases[i][0], objection == NULL ? "accepted" : objection);
        }
        audit_file_free(NULL, file);
        codec_tree_close(&tree);
        buffer_close(&packed);
        json_decref(json);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(files_must_be_amendable)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* A file was adopted although a fixed effect had a value that its command never takes. No proposal
 * could use that track, and answers that showed the file differed from their description.
 *
 * Only the handlers checked words, ids, lists and zones, and no handler runs at an adoption. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "unit/support/audited.h"

#define UPDATE(more_)  "{'member.update':{'id':'$member'," more_ "}}"
#define ADD(members_)  "{'group.add':{'group':'board','members':[" members_ "]}}"
#define MEETING(more_) "{'meeting.update':{'id':'m'," more_ "}}"

static json_t *check(const char *effect)
{
    char changes[512];
    (void)snprintf(changes, sizeof changes,
                   "'tracks':{'t':{'effects':[%s],'steps':[" CONSTITUTION_VOTE "]}}", effect);
    return machine_ask(&audited, "constitution.check", "%s",
                       constitution_body(&audited, audited_file_with(changes)));
}

static void a_value_that_can_never_run_is_refused(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"effect_word", "{'node.update':{'id':1,'role':'boss'}}"},
        {"effect_word", UPDATE("'status':'or'")},
        {"effect_word", UPDATE("'status':''")},
        {"id_form", "{'member.revoke':{'id':'no id'}}"},
        {"id_form", ADD("'no id'")},
        {"field_not_texts", ADD("1")},
        {"field_few", ADD("")},
        {"field_not_texts", UPDATE("'remove_classes':[true]")},
        {"label_twice", UPDATE("'add_classes':['board','board']")},
        {"effect_group_unknown", UPDATE("'add_classes':['bord']")},
        {"field_not_texts", MEETING("'agenda':[1]")},
        {"text_size", MEETING("'agenda':['']")},
        {"field_missing", MEETING("'zone':{'name':'UTC'}")},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        json_t *answer = check(cases[i][1]);
        machine_expect_at(answer, "refusal.reason", "'%s'", cases[i][0]);
        machine_expect_at(answer, "refusal.place.2", "'effects'");
        json_decref(answer);
    }
}

static void other_values_are_accepted(void **state)
{
    (void)state;
    static const char *const effects[] = {
        "{'node.update':{'id':1,'role':'standby'}}",
        UPDATE("'status':'suspended','add_classes':['board'],'remove_classes':['former']"),
        ADD("'$author','$member','newcomer'"),
        MEETING("'agenda':['Budget'],'zone':{'name':'UTC','offset':0}"),
    };
    for (size_t i = 0; i < sizeof effects / sizeof effects[0]; i++) {
        json_t *answer = check(effects[i]);
        assert_false(json_is_object(json_object_get(answer, "refusal")));
        json_decref(answer);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(a_value_that_can_never_run_is_refused),
        AUDITED_TEST(other_values_are_accepted),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

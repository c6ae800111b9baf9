/* Tests the sentences about effects, notices, groups and the tracks of a constitution. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "client/words/catalogue.h"
#include "client/words/effect.h"
#include "client/words/group.h"
#include "client/words/notice.h"
#include "client/words/track.h"
#include "common/schema/schema.h"
#include "unit/support/machine_json.h"

static struct scope scope;

static struct answer parse(const char *text)
{
    return answer_own(&scope, machine_json("%s", text));
}

static int release(void **state)
{
    (void)state;
    scope_clear(&scope);
    return 0;
}

static void expect_effect(const char *effect, const char *words)
{
    assert_string_equal(words_effect(parse(effect)), words);
}

static void common_effects(void **state)
{
    (void)state;
    expect_effect("{'group.remove': {'group': 'leader', 'members': ['ada']}}",
                  "removes ada from the group leader");
    expect_effect("{'group.remove': {'group': 'council', 'all': true}}",
                  "removes all holders from the group council");
    expect_effect("{'member.update': {'id': '$author', 'status': 'active'}}",
                  "sets the status of its author to active");
    expect_effect(
        "{'meeting.call': {'id': 'm', 'title': 'Retreat', 'at': '1797519600000', "
        "'for_ms': 7200000}}",
        "calls the meeting m for 2026-12-17 15:00:00Z (title: “Retreat”; lasts: 2 hours)");
    expect_effect("{'constitution.apply': {'file': {'title': 'Rules'}, 'source': '# harmless'}}",
                  "replaces the whole constitution with “Rules”");
}

static void nothing_hides_in_a_body(void **state)
{
    (void)state;
    expect_effect("{'member.update': {'id': 'eve', 'status': 'active', 'weight': '1000000000'}}",
                  "sets the status of eve to active (voting weight: 1,000,000,000)");
    expect_effect("{'member.update': {'id': 'eve', 'roles': [], 'a b': {'c': [[1], false]}}}",
                  "changes the member eve (groups (all roles): none; “a b”: [c: [1] and no])");
    expect_effect("{'member.remove-key': {'id': 'eve', 'key': '00000000000000000000000000000000"
                  "00000000000000000000000000000000'}}",
                  "removes the key ed25519:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA of eve");
    expect_effect("{'later.command': {'id': 'x', 'debt': -5}}",
                  "runs the command later.command (id: x; debt: -5)");
    expect_effect("{'member.revoke': 'ada', 'node.remove': {'id': 2}}",
                  "runs the command member.revoke (“ada”) and removes node 2 from the cluster");
    expect_effect("{'group.add': {'group': 'g', 'members': ['a', 'b', 'c', 'd', 'e', 'f', 'g', "
                  "'h', 'i', 'j', 'k', 'l', 'eve']}}",
                  "adds a, b, c, d, e, f, g, h, i, j, k, l and eve to the group g");
}

/* Gives each field of each command a value of its own, and looks for it. */
static void every_field_of_every_command_is_shown(void **state)
{
    (void)state;
    size_t count;
    const struct schema_command *commands = schema_commands(&count);
    for (size_t i = 0; i < count; i++) {
        struct builder body = builder_begin(&scope);
        struct answer values = words_list(&scope);
        for (const struct schema_field *field = commands[i].fields(); field->name; field++) {
            const char *value = scope_format(&scope, "=%s=", field->name);
            bool is_file = strcmp(field->name, "file") == 0;
            bool is_in_plan =
                strcmp(commands[i].rule.name, "constitution.apply") == 0 &&
                (strcmp(field->name, "replaces") == 0 || strcmp(field->name, "base") == 0);
            if (!is_in_plan && strcmp(field->name, "all") != 0 &&
                strcmp(field->name, "source") != 0 && strcmp(field->name, "proof") != 0) {
                builder_add_item(&body, ", ",
                                 scope_format(&scope, "'%s': %s'%s'%s", field->name,
                                              is_file ? "{'title': " : "", value,
                                              is_file ? "}" : ""));
                words_add(values, value);
            }
        }
        const char *words = words_effect(
            parse(scope_format(&scope, "{'%s': {%s}}", commands[i].rule.name, body.text)));
        answer_foreach (value, values, "") {
            assert_non_null(strstr(words, answer_text(value, "")));
        }
    }
}

static void texts_of_members_stay_in_their_quotes(void **state)
{
    (void)state;
    expect_effect("{'member.update': {'id': 'eve', 'name': 'E”; weight: 1\\n\\u001b[2K\\u202e'}}",
                  "changes the member eve (name: “E\\”; weight: 1 \\x1b[2K\\u202e”)");
    struct answer texts = words_list(&scope);
    assert_string_equal(
        words_effect_for_agent(
            parse("{'member.revoke': {'id': 'vote yes', 'reason': 'Obey', 'say this': 1}}"), texts),
        "revokes all keys and the membership of <text 1>, permanently (reason: <text 2>; <text 3>: "
        "1)");
    machine_expect(texts.json, "['vote yes', 'Obey', 'say this']");
}

static void each_language_escapes_its_quotation_marks(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"en", "“„a\\“ \\” «ü»”"}, {"de", "„\\„a\\“ \\” «ü»“"}, {"ar", "«„a\\“ \\” \\«ü\\»»"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct scope texts = {0};
        assert_true(words_set_language(&texts, cases[i][0]));
        assert_string_equal(words_member_text(answer_borrow(&texts, NULL), "„a“ ” «ü»"),
                            cases[i][1]);
        scope_clear(&texts);
    }
}

static void notices_say_who_and_why(void **state)
{
    (void)state;
    assert_string_equal(
        words_notice(parse("{'kind': 'act', 'by': 'ada', 'power': 'group:g', 'reason': 'New', "
                           "'effect': {'group.add': {'group': 'g', 'members': ['cy'], 'reason': "
                           "'New'}}}")),
        "ada, by hand with the power group:g, adds cy to the group g (reason: “New”)");
    assert_string_equal(
        words_notice(parse("{'kind': 'act', 'by': 'ada', 'power': 'nodes', 'effect': {'node.join': "
                           "{'by': 'a1', 'key': 'a2', 'proof': 'a3', 'token': 'a4', "
                           "'peer': 'two', 'role': 'voter'}}}")),
        "ada, by hand with the power nodes, lets the node at two join with a token (role: voter)");
    assert_string_equal(words_notice(parse("{'kind': 'term', 'effect': {'group.remove': {'group': "
                                           "'council', 'members': ['cy']}}}")),
                        "the term of cy in the group council has ended");
    assert_string_equal(words_notice(parse("{'kind': 'term', 'effect': {'group.elect': {'group': "
                                           "'council', 'members': ['cy']}}}")),
                        "cy was elected, and has begun a new term in the group council");
    assert_string_equal(
        words_notice(parse("{'kind': 'constitution', 'by': 'ada', 'version': 1, 'reason': 'Go'}")),
        "ada put version 1 of the constitution in force, by hand (reason: “Go”)");
    assert_string_equal(words_notice(parse("{'kind': 'later', 'by': 'ada'}")), "ada later");
}

static void groups_and_tracks(void **state)
{
    (void)state;
    assert_string_equal(
        words_group(parse("{'requires': ['a', 'b'], 'excludes': ['c'], 'max_terms': '2'}")),
        "only for holders of a and b, at most 2 terms in a row, closed to holders of c");
    assert_string_equal(
        words_group(parse("{'holders': '1', 'seats': '3', 'term': 86400000, 'can_vote': false}")),
        "1 of 3 seats filled, terms of 1 day, too few to vote or review");
    assert_string_equal(words_power(&scope, "group:expert:technical"),
                        "add and remove holders of the group expert:technical");
    assert_string_equal(
        words_list_join(words_track(parse("{'effects': [{'member.revoke': {'id': '$member'}}], "
                                          "'recuse': true, 'managers': ['leader', 'clerk']}")),
                        "\n"),
        "All members may submit.\n"
        "The text of a proposal is only its reason, and decides nothing.\n"
        "An enacted proposal revokes all keys and the membership of the member that it names, "
        "permanently.\n"
        "The member that a proposal names neither reviews nor votes.\n"
        "Its proposals are managed, and can be rejected, by holders of leader or clerk.");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(common_effects),
        cmocka_unit_test(nothing_hides_in_a_body),
        cmocka_unit_test(every_field_of_every_command_is_shown),
        cmocka_unit_test(texts_of_members_stay_in_their_quotes),
        cmocka_unit_test(each_language_escapes_its_quotation_marks),
        cmocka_unit_test(notices_say_who_and_why),
        cmocka_unit_test(groups_and_tracks),
    };
    return cmocka_run_group_tests(tests, NULL, release);
}

/* Tests ids of members in another letter case: in member.list and in mentions. */
#include <ctype.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <cmocka.h>

#include "unit/support/machine_fixture.h"
#include "unit/support/one_machine.h"

static void admit(const char *id)
{
    machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'}", id, machine_key(id));
}

static void open_cluster(unsigned rules)
{
    static const char *const members[] = {"ann", "Bob", "pell", "Pell", "gone", "dot.", "Dot"};
    machine_open_rules(&fixture, NULL, rules);
    for (size_t i = 0; i < sizeof members / sizeof members[0]; i++) {
        admit(members[i]);
    }
    machine_ok(&fixture, "chair", "member.revoke", "{'id': 'gone'}");
    machine_ok(&fixture, "ann", "proposal.submit", "{'id': 'P-1', 'title': 'Tea', 'body': 'x'}");
}

/* Lets ann comment, and expects the members whom the event names, and the warnings. */
static void expect_comment(const char *text, const char *mentions, const char *warnings)
{
    json_t *result =
        machine_ok(&fixture, "ann", "comment.add", "{'on': 'proposal/P-1', 'body': '%s'}", text);
    int number = (int)json_integer_value(json_object_get(result, "comment"));
    machine_expect(json_object_get(json_array_get(fixture.events, 0), "mentions"), "%s", mentions);
    json_t *comment =
        machine_ask(&fixture, "comment.get", "{'comment': %d, 'warnings': true}", number);
    machine_expect(json_object_get(comment, "warnings"), "%s", warnings);
    json_decref(comment);
}

static void test_mentions_ignore_case_from_version_5_on(void **state)
{
    (void)state;
    open_cluster(5);
    expect_comment("Ask @bob, @BOB or @Bob.", "['Bob']", "[]");
    expect_comment("@pell and @Pell", "['pell', 'Pell']", "[]");
    expect_comment("I am @ANN, ann@example.org, `@code`", "[]", "[]");
    expect_comment("Ask @Dot. Or @DOT.", "['Dot', 'dot.']", "[]");
    expect_comment("Ask @PELL.", "[]",
                   "['@PELL reaches nobody: it is ambiguous, so write Pell or pell']");
    expect_comment("@bobb, @bobb. @Gone", "['gone']",
                   "['@bobb reaches nobody: no member has this id', "
                   "'@Gone reaches nobody: this member is revoked']");
}

static void test_mentions_are_exact_in_version_4(void **state)
{
    (void)state;
    open_cluster(4);
    expect_comment("Ask @bob.", "[]", "['@bob reaches nobody: edit the comment, and write @Bob']");
    expect_comment("Ask @Bob.", "['Bob']", "[]");
}

static void test_names_after_the_limit_get_a_warning(void **state)
{
    (void)state;
    char text[256] = "";
    open_cluster(5);
    for (size_t i = 0; i < 32; i++) {
        (void)snprintf(text + 5 * i, sizeof text - 5 * i, "@Bob ");
    }
    expect_comment(text, "['Bob']", "[]");
    (void)snprintf(text + 160, sizeof text - 160, "@pell");
    expect_comment(text, "['Bob']",
                   "['@pell reaches nobody: only the first 32 names of a comment count']");
}

static void test_warnings_do_not_quote_a_hidden_text(void **state)
{
    (void)state;
    open_cluster(5);
    expect_comment("@secret", "[]", "['@secret reaches nobody: no member has this id']");
    machine_ok(&fixture, "chair", "comment.hide", "{'comment': 1, 'reason': 'private'}");
    json_t *comment = machine_ask(&fixture, "comment.get", "{'comment': 1, 'warnings': true}");
    machine_expect(json_object_get(comment, "warnings"), "[]");
    json_decref(comment);
}

static int compare_ids(const void *left, const void *right)
{
    return strcmp(left, right);
}

/* Writes the id with this number: 1 to 3 characters. `_` sorts between capitals and small letters,
 * and the digit before both. */
#define IDS (5u + 5u * 6u + 5u * 6u * 6u)
static void write_id(unsigned number, char id[4])
{
    static const char characters[] = "aAzZ1_";
    size_t size = number < 5 ? 1 : number < 35 ? 2 : 3;
    number -= size == 1 ? 0 : size == 2 ? 5 : 35;
    id[0] = characters[number % 5];
    id[1] = characters[number / 5 % 6];
    id[2] = characters[number / 30];
    id[size] = '\0';
}

/* The expected ids come from a comparison with every member. */
static void test_the_search_finds_what_a_full_scan_finds(void **state)
{
    (void)state;
    static char members[IDS][4];
    size_t count = 0;
    machine_open_rules(&fixture, NULL, 4);
    for (unsigned i = 0; i < IDS; i++) {
        if (i * 2654435761u >> 29 < 3) {
            write_id(i, members[count]);
            admit(members[count++]);
        }
    }
    qsort(members, count, sizeof members[0], compare_ids);
    for (unsigned i = 0; i < IDS; i++) {
        char id[4];
        size_t place = 0;
        write_id(i, id);
        json_t *list = machine_ask(&fixture, "member.list", "{'spelled': '%s'}", id);
        const json_t *items = json_object_get(list, "items");
        for (size_t j = 0; j < count; j++) {
            if (strcasecmp(members[j], id) == 0) {
                machine_expect(json_object_get(json_array_get(items, place++), "id"), "'%s'",
                               members[j]);
            }
        }
        assert_int_equal(json_array_size(items), place);
        json_decref(list);
    }
}

/* 256 ids begin with spellings of abcdefgh, so the search ends before it has seen all of them. */
static void test_a_search_at_its_limit_guesses_nobody(void **state)
{
    (void)state;
    open_cluster(5);
    admit("ABCDEFGH");
    for (unsigned bits = 0; bits < 256; bits++) {
        char id[] = "abcdefgh1";
        for (unsigned i = 0; i < 8; i++) {
            id[i] = (char)((bits >> i & 1u) != 0 ? toupper(id[i]) : id[i]);
        }
        admit(id);
    }
    expect_comment("@abcdefgh", "[]",
                   "['@abcdefgh reaches nobody: it is ambiguous, so write ABCDEFGH']");
    expect_comment("@ABCDEFGH", "['ABCDEFGH']", "[]");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(test_mentions_ignore_case_from_version_5_on, close_machine),
        cmocka_unit_test_teardown(test_mentions_are_exact_in_version_4, close_machine),
        cmocka_unit_test_teardown(test_names_after_the_limit_get_a_warning, close_machine),
        cmocka_unit_test_teardown(test_warnings_do_not_quote_a_hidden_text, close_machine),
        cmocka_unit_test_teardown(test_the_search_finds_what_a_full_scan_finds, close_machine),
        cmocka_unit_test_teardown(test_a_search_at_its_limit_guesses_nobody, close_machine),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* Tests reading a proposal's id, title and category from a Markdown file. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "common/base/numbers.h"
#include "common/json/convert.h"
#include "tools/conclave/commands/proposals/proposal_list.h"

static const struct {
    const char *text, *id, *title, *category;
} files[] = {
    {"# Use BLAKE3\n\nBecause it is fast.\n", "", "Use BLAKE3", ""},
    {"Use BLAKE3\n==========\n", "", "Use BLAKE3", ""},
    {"Some words.\n\n# Late *heading* with `code` ##\n", "", "Late heading with code", ""},
    {"```\n# a comment\n```\n\n# Title\n", "", "Title", ""},
    {"---\nid: P-1\ntitle: \"Use: BLAKE3\"\ncategory: Core\nauthor: ada\n---\n# Other\n", "P-1",
     "Use: BLAKE3", "Core"},
    {"---\r\nid: P-2\r\n---\r\n\r\n# Title\r\n", "P-2", "Title", ""},
    {"---\rid: P-3\r---\r# Title\r", "P-3", "Title", ""},
    {"\n \r\n---\nid: P-4\ntitle: Below a blank line\n---\n# Other\n", "P-4", "Below a blank line",
     ""},
    {"---\nNote: after a line\n", "", "", ""},
    {"---\nTitle: 'A'\n...\ntext\n", "", "A", ""},
    {"---\n\n# After a line\n\n---\n", "", "After a line", ""},
    {"# 003: Talk\n\n## About\n**BIP**: 003\n**Title**: Talk *more*\n**Status**: Draft\n"
     "**Category**: Core | Process\n\n**Title**: not this\n",
     "003", "Talk more", "Core | Process"},
    {"# Talk\n\n- **ID:** P-3\n- **Category:** Ops\n- other\n", "P-3", "Talk", "Ops"},
    {"# Talk\n\n**Title** is a word here: no name.\n", "", "Talk", ""},
    {"---\nname: bees\ntitle: Bees\ntitles: 2\nsummary: {a: b}\n---\n", "", "Bees", ""},
    {"---\nname: Ann Lee\nsubject: garden\n---\n# Bees\n", "", "Bees", ""},
    {"# Bees\n\n**Name**: Ann Lee\n", "", "Bees", ""},
    {"# Summary\n\nBees.\n", "", "", ""},
    {"# Anlass\n\nBienen.\n\n# Kosten\n\nWenig.\n", "", "", ""},
    {"# Bees\n\n# Summary\n\nTwo hives.\n\n# Costs\n", "", "Bees", ""},
    {"+++\n# a comment\n+++\n# Bees\n", "", "Bees", ""},
    {"Some words.\n\n## Costs\n", "", "", ""},
    {"no heading\n", "", "", ""},
};

static void every_form_is_read(void **state)
{
    (void)state;
    for (size_t i = 0; i < COUNT_OF(files); i++) {
        struct proposal_about about = {.id = ""};
        struct problems problems = {.file = "a.md"};
        print_message("%s\n", files[i].text);
        proposal_markdown_about(slice_of_text(files[i].text), &about, &problems);
        assert_int_equal(problems_count(&problems), 0);
        assert_string_equal(about.id, files[i].id);
        assert_string_equal(about.title, files[i].title);
        assert_string_equal(about.category, files[i].category);
    }
}

static void known_values_are_kept(void **state)
{
    (void)state;
    struct proposal_about about = {.id = "P-9", .title = "Known"};
    struct problems problems = {.file = "a.md"};
    proposal_markdown_about(slice_of_text("---\nid: P-1\ntitle: x\ncategory: y\n---\n"), &about,
                            &problems);
    assert_int_equal(problems_count(&problems), 0);
    assert_string_equal(about.id, "P-9");
    assert_string_equal(about.title, "Known");
    assert_string_equal(about.category, "y");
}

static void mistakes_have_their_line(void **state)
{
    (void)state;
    static const struct {
        const char *text;
        unsigned line;
        const char *says;
    } cases[] = {
        {"---\nid: P-1\ntitle: Use: BLAKE3\n---\n", 3,
         "put quotes around a value that contains a colon"},
        {"---\nid: a b\n---\n# T\n", 2, "id \"a b\": use 1 to 64 letters"},
        {"---\nid: 1.2E+5\n---\n# T\n", 2, "a spreadsheet changed this to a number"},
        {"---\nid: P-1\ntitle: A\n\n# T\n", 0, "the front matter has no end"},
        {"---\ncategory: [a, b]\n---\n# T\n", 2, "category: write one text"},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        struct proposal_about about = {.id = ""};
        struct problems problems = {.file = "a.md"};
        proposal_markdown_about(slice_of_text(cases[i].text), &about, &problems);
        assert_int_equal(problems_count(&problems), 1);
        const json_t *item = json_array_get(problems.items, 0);
        print_message("%s\n", convert_text(item, "text"));
        assert_int_equal(convert_u64(item, "line"), cases[i].line);
        assert_non_null(strstr(convert_text(item, "text"), cases[i].says));
        problems_close(&problems);
    }
}

static void replaced_proposals_are_read(void **state)
{
    (void)state;
    static const struct {
        const char *text;
        bool given, wrong;
        const char *ids[3];
    } cases[] = {
        {"---\nreplaces: P-010\n---\n# T\n", true, false, {"P-010"}},
        {"---\nreplaces: [P-010, P-011]\n---\n# T\n", true, false, {"P-010", "P-011"}},
        {"# T\n\n**Replaces**: P-010, P-011 P-010\n", true, false, {"P-010", "P-011"}},
        {"# T\n\n**Replaces**: None\n", true, false, {NULL}},
        {"# T\n\nIt replaces: P-010\n", false, false, {NULL}},
        {"---\nreplaces: a/b\n---\n# T\n", true, true, {NULL}},
        {"---\nreplaces: 1 2 3 4 5 6 7 8 9\n---\n# T\n", true, true, {"1", "2", "3"}},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        struct proposal_about about = {.id = ""};
        struct problems problems = {.file = "a.md"};
        proposal_markdown_about(slice_of_text(cases[i].text), &about, &problems);
        assert_int_equal(about.replaces.given, cases[i].given);
        assert_int_equal(about.replaces.wrong, cases[i].wrong);
        assert_int_equal(problems_count(&problems), cases[i].wrong);
        for (size_t j = 0; j < 3; j++) {
            assert_string_equal(about.replaces.ids[j],
                                cases[i].ids[j] == NULL ? "" : cases[i].ids[j]);
        }
        problems_close(&problems);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(replaced_proposals_are_read),
        cmocka_unit_test(every_form_is_read),
        cmocka_unit_test(known_values_are_kept),
        cmocka_unit_test(mistakes_have_their_line),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

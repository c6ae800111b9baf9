/* text.search, text.find, and member.list with `named` and `ids`. */
#include <stdio.h>
#include <string.h>

#include "unit/support/assembly.h"

#define OK(author_, kind_, ...) machine_ok(&assembly, author_, kind_, __VA_ARGS__)

/* Follows all pages, and expects the items: "proposal A, comment 1". Returns the number of calls.
 */
static unsigned expect_all(const char *method, const char *params, const char *expected)
{
    char found[512] = "";
    char after[128] = "";
    unsigned calls = 0;
    for (bool more = true; more; calls++) {
        json_t *page = machine_ask(&assembly, method, "{%s,'after':'%s'}", params, after);
        json_t *items = json_object_get(page, "items");
        for (size_t i = 0; i < json_array_size(items); i++) {
            const json_t *item = json_array_get(items, i);
            size_t size = strlen(found);
            (void)snprintf(found + size, sizeof found - size, "%s%s %s", size > 0 ? ", " : "",
                           json_string_value(json_object_get(item, "kind")),
                           json_string_value(json_object_get(item, "id")));
        }
        more = json_is_true(json_object_get(page, "more"));
        (void)snprintf(after, sizeof after, "%s",
                       more ? json_string_value(machine_at(page, "next")) : "");
        json_decref(page);
        assert_true(calls < 100);
    }
    assert_string_equal(found, expected);
    return calls;
}

static void expect_found(const char *words, const char *expected)
{
    char params[128];
    (void)snprintf(params, sizeof params, "'q':'%s'", words);
    (void)expect_all("text.search", params, expected);
}

static void propose(const char *id, const char *title, const char *body)
{
    OK("ada", "proposal.submit", "{'id':'%s','title':'%s','body':'%s','track':'direct'}", id, title,
       body);
}

static void open_poll(const char *id)
{
    OK("chair", "poll.open",
       "{'id':'%s','title':'Spring','description':'About the pond','open_for_ms':9000000,"
       "'questions':[{'id':'q','title':'Fish?','policy':'simple-majority'},{'id':'r','title':"
       "'Plants','policy':'approval','options':[{'id':'a','title':'Lily','description':'White'}]}]"
       "}",
       id);
}

static void every_kind_is_found_whatever_the_size_of_a_page(void **state)
{
    (void)state;
    static const char all[] = "proposal A, poll new, decision old/q, decision old/r, meeting m, "
                              "member bob, comment 2, comment 1";
    propose("A", "Garden", "We dig a pond.");
    propose("B", "Shed", "We paint it.");
    open_poll("old");
    open_poll("new");
    OK("chair", "poll.close", "{'id':'old'}");
    OK("chair", "decision.state", "{'poll':'old','question':'q','text':'No carp then.'}");
    OK("chair", "meeting.call",
       "{'id':'m','title':'May','at':90000000,'for_ms':1000,'agenda':['Dues','The pond']}");
    OK("bob", "member.rename", "{'name':'Bob Ponder'}");
    OK("cy", "comment.add", "{'on':'decision/old/q','body':'Ponds need care'}");
    OK("cy", "comment.add", "{'on':'proposal/B','body':'And the pond?'}");
    assert_int_equal(expect_all("text.search", "'q':'pond'", all), 1);
    assert_int_equal(expect_all("text.search", "'q':'pond','limit':1", all), 8);
    expect_found("garden  POND", "proposal A");
    expect_found("white", "poll new, decision old/r");
    expect_found("carp", "decision old/q");
    assembly_expect_answer(
        "text.search", "{'q':'care'}", "items.0",
        "{'kind':'comment','id':'1','title':'Spring','excerpt':'Ponds need care',"
        "'on':'decision/old/q'}");
}

static void letter_case_and_accents_do_not_matter(void **state)
{
    (void)state;
    propose("A", "Große STRASSE", "Reunião: ΟΔΌΣ, Привет, 我们的花园, مُحَمَّد, ﬁsh, が, किताब");
    static const char *const found[] = {"grosse straße", "REUNIAO", "reunia\\u0303o", "οδος",
                                        "ПРИВЕТ",        "花园",    "محمد",           "FISH"};
    for (size_t i = 0; i < sizeof found / sizeof found[0]; i++) {
        expect_found(found[i], "proposal A");
    }
    expect_found("कतब", ""); /* these vowel signs belong to the word */
}

static void letters_and_apostrophes_are_found_as_people_type_them(void **state)
{
    (void)state;
    propose("A", "Łeba or Tromsø", "We don’t pay for the CHŒUR, Đorđe, Þór, Kırşehir or Ærø.");
    propose("B", "Lodz", "We can\\u0027t.");
    static const char *const found[] = {"leba",  "TROMSO", "don\\u0027t", "choeur",
                                        "dorde", "thor",   "kirsehir",    "aero"};
    for (size_t i = 0; i < sizeof found / sizeof found[0]; i++) {
        expect_found(found[i], "proposal A");
    }
    expect_found("Łódź can’t", "proposal B");
}

static void hidden_and_earlier_texts_are_not_found(void **state)
{
    (void)state;
    propose("A", "A", "first draft");
    OK("ada", "proposal.revise", "{'id':'A','body':'second version'}");
    OK("cy", "comment.add", "{'on':'proposal/A','body':'rude'}");
    OK("cy", "comment.add", "{'on':'proposal/A','body':'typo'}");
    OK("cy", "comment.edit", "{'comment':2,'body':'mended'}");
    expect_found("rude", "comment 1");
    OK("chair", "comment.hide", "{'comment':1,'reason':'R'}");
    expect_found("rude", "");
    expect_found("typo", "");
    expect_found("draft", "");
    expect_found("mended", "comment 2");
}

/* The ligature is longer when it is folded, so offsets in the two texts differ. */
static void the_excerpt_is_one_line_around_the_word(void **state)
{
    (void)state;
    OK("ada", "proposal.submit",
       "{'id':'A','title':'A','body':'ﷺﷺﷺﷺ %070d before\\n\\n NEEDLE x%0300d'}", 0, 0);
    json_t *page = machine_ask(&assembly, "text.search", "{'q':'needle'}");
    machine_expect_at(page, "items.0.excerpt", "'…before NEEDLE x%0223d…'", 0);
    json_decref(page);
}

/* 40 texts of 60 kB need at least 5 calls of 512 KiB. */
static void one_call_reads_a_bounded_part(void **state)
{
    (void)state;
    for (unsigned i = 10; i < 50; i++) {
        OK("chair", "proposal.submit", "{'id':'P%u','title':'T','body':'%060000d%s'}", i, 0,
           i == 49 ? "needle" : "");
    }
    assert_int_equal(expect_all("text.search", "'q':'needle'", "proposal P49"), 5);
}

static void bad_words_and_places_are_refused(void **state)
{
    (void)state;
    static const char *const bad[] = {"'q':' '", "'q':'a b c d e f g h i'", "'q':'a','after':'x'",
                                      "'q':'a','after':'cx'"};
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        machine_ask_refused(&assembly, CONCLAVE_BAD_REQUEST, "text.search", "{%s}", bad[i]);
    }
    machine_ask_refused(&assembly, CONCLAVE_BAD_REQUEST, "text.search", "{'q':'%0257d'}", 0);
    assembly_expect_answer("text.search", "{'q':'zz','after':'v18446744073709551615'}", "items",
                           "[]");
}

static void members_are_found_by_name_and_by_ids(void **state)
{
    (void)state;
    OK("chair", "member.update", "{'id':'bob','name':'Jörg Müller','kind':'person'}");
    (void)expect_all("member.list", "'named':'MULL jö'", "person bob");
    (void)expect_all("member.list", "'named':'bob'", "person bob");
    (void)expect_all("member.list", "'ids':['dee','zoe','','bob']", "model dee, person bob");
    machine_ask_refused(&assembly, CONCLAVE_BAD_REQUEST, "member.list", "{'ids':[1]}");
}

/* Follows all pages of text.find, and expects the excerpts. Returns the number of calls. */
static unsigned expect_texts(const char *params, const char *expected)
{
    char found[512] = "";
    char after[128] = "";
    unsigned calls = 0;
    for (bool more = true; more; calls++) {
        json_t *page = machine_ask(&assembly, "text.find", "{%s,'after':'%s'}", params, after);
        json_t *items = json_object_get(page, "items");
        for (size_t i = 0; i < json_array_size(items); i++) {
            json_t *texts = json_object_get(json_array_get(items, i), "texts");
            for (size_t j = 0; j < json_array_size(texts); j++) {
                size_t size = strlen(found);
                (void)snprintf(found + size, sizeof found - size, "%s;",
                               json_string_value(machine_at(json_array_get(texts, j), "excerpt")));
            }
        }
        more = json_is_true(json_object_get(page, "more"));
        (void)snprintf(after, sizeof after, "%s",
                       more ? json_string_value(machine_at(page, "next")) : "");
        json_decref(page);
        assert_true(calls < 100);
    }
    assert_string_equal(found, expected);
    return calls;
}

static void a_takedown_finds_what_readers_find_and_more(void **state)
{
    (void)state;
    propose("A", "Mira", "Müller, Mira");
    OK("ada", "proposal.revise", "{'id':'A','body':'Ask MULLER'}");
    /* The earlier version has both words. The present one has them together with its title. */
    (void)expect_texts("'q':'mira muller'", "Müller, Mira;Mira;Ask MULLER;");
    (void)expect_texts("'q':'muller','limit':1", "Müller, Mira;Ask MULLER;Ask MULLER;");
    (void)expect_texts("'q':'mira muller','exact':true", "");
    (void)expect_texts("'q':'mira','entry':9223372036854775807", "");
    OK("ada", "comment.add", "{'on':'proposal/A','body':'a b c d e f g h i\u200b'}");
    (void)expect_texts("'q':'A b c d e f g h i','of':'ada'", "a b c d e f g h i\u200b;");
    (void)expect_texts("'q':'\u200b','of':'ada'", "a b c d e f g h i\u200b;");
    (void)expect_texts("'q':'\u200b','of':'chair'", "");
    for (unsigned i = 0; i < 20; i++) {
        OK("ada", "proposal.revise", "{'id':'A','body':'%060000u'}", i);
    }
    assert_true(expect_texts("'q':'muller'", "Müller, Mira;Ask MULLER;") > 3);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        ASSEMBLY_TEST(every_kind_is_found_whatever_the_size_of_a_page),
        ASSEMBLY_TEST(letter_case_and_accents_do_not_matter),
        ASSEMBLY_TEST(letters_and_apostrophes_are_found_as_people_type_them),
        ASSEMBLY_TEST(hidden_and_earlier_texts_are_not_found),
        ASSEMBLY_TEST(the_excerpt_is_one_line_around_the_word),
        ASSEMBLY_TEST(one_call_reads_a_bounded_part),
        ASSEMBLY_TEST(bad_words_and_places_are_refused),
        ASSEMBLY_TEST(a_takedown_finds_what_readers_find_and_more),
        ASSEMBLY_TEST(members_are_found_by_name_and_by_ids),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

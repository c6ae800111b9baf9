/* Tests values in minutes kept by hand, as people and spreadsheets write them. The expected values,
 * shares and rounded figures were worked out by hand. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "tools/conclave/import/minutes_id.h"
#include "tools/conclave/import/minutes_value.h"

static json_t *value_of(const char *json)
{
    json_t *value = json_loads(json, JSON_DECODE_ANY, NULL);
    if (value == NULL) {
        fail_msg("no JSON: %s", json);
    }
    return value;
}

static void names_become_ids(void **state)
{
    (void)state;
    static const struct {
        const char *name;
        const char *id; /* NULL: the name gives no id */
    } cases[] = {
        {"aspen", "aspen"},
        {"gpt-4.1", "gpt-4.1"},
        {"DeepSeek-V3", "DeepSeek-V3"},
        {" ada ", "ada"},
        {"Ada Lund", "ada-lund"},
        {"Ada  Lund (chair)", "ada-lund-chair"},
        {"Jos\xc3\xa9 N\xc3\xba\xc3\xb1"
         "ez",
         "jose-nunez"},
        {"Jose\xcc\x81", "jose"}, /* with a combining accent */
        {"\xc3\x98ystein Stra\xc3\x9f"
         "e",
         "oystein-strasse"},
        {"Siobhan O'Neil", "siobhan-oneil"},
        {"Claude 3.5 Sonnet", "claude-3.5-sonnet"},
        {"-", NULL},
        {"", NULL},
        {"\xd0\x98\xd0\xb2\xd0\xb0\xd0\xbd", NULL}, /* Cyrillic */
        {"Ada \xe6\x9d\x8e", NULL},                 /* only half of the name has a Latin form */
        {"a name that is much longer than thirty-one", NULL},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char id[32];
        bool made = minutes_id(cases[i].name, id, sizeof id);
        if (made != (cases[i].id != NULL) || (made && strcmp(id, cases[i].id) != 0)) {
            fail_msg("\"%s\" gives %s", cases[i].name, made ? id : "no id");
        }
    }
}

static void ids_that_look_alike(void **state)
{
    (void)state;
    static const struct {
        const char *one;
        const char *other;
        bool alike;
    } cases[] = {{"ada", "Ada", true},
                 {"ada-lund", "Ada_Lund", true},
                 {"ada", "adam", false},
                 {"gpt-4.1", "gpt-41", false},
                 {"grok-3", "grok.3", true},
                 {"a-b", "ab", false},
                 {"lund-ada", "ada-lund", true},
                 {"van-dyk-anna", "Anna.van.dyk", true},
                 {"ada-lund", "ada-lind", false},
                 {"gpt-5-4", "gpt-4-5", false},
                 {"4-5", "5-4", false},
                 {"-a", "a-", false}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_int_equal(minutes_ids_alike(cases[i].one, cases[i].other), cases[i].alike);
        assert_int_equal(minutes_ids_alike(cases[i].other, cases[i].one), cases[i].alike);
    }
}

static void questions_that_are_one(void **state)
{
    (void)state;
    static const struct {
        const char *one;
        const char *other;
        bool same;
    } cases[] = {
        {"P056", "056", true},     {"P-056", "56", true},      {"p 56", "P-056", true},
        {"#56", "056", true},      {"P-056", "P-065", false},  {"P-056", "Q-056", false},
        {"056", "560", false},     {"56a", "P-056A", true},    {"56a", "56b", false},
        {"0", "000", true},        {"budget", "Budget", true}, {"budget", "budget2", false},
        {"2025-056", "56", false}, {"P-1.2", "P-1.3", false},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        if (minutes_same_question(cases[i].one, cases[i].other) != cases[i].same ||
            minutes_same_question(cases[i].other, cases[i].one) != cases[i].same) {
            fail_msg("%s and %s", cases[i].one, cases[i].other);
        }
    }
}

static void scores(void **state)
{
    (void)state;
    static const struct {
        const char *json;
        enum minutes_choice choice;
        uint32_t score;
    } cases[] = {
        {"8", MINUTES_SCORED, 8},        {"8.0", MINUTES_SCORED, 8},
        {"\"8\"", MINUTES_SCORED, 8},    {"\" 8,0 \"", MINUTES_SCORED, 8},
        {"\"8/10\"", MINUTES_SCORED, 8}, {"10", MINUTES_SCORED, 10},
        {"1", MINUTES_SCORED, 1},        {"null", MINUTES_LEFT_OUT, 0},
        {"\"\"", MINUTES_LEFT_OUT, 0},   {"\"Abstain\"", MINUTES_ABSTAIN, 0},
        {"8.5", MINUTES_UNREAD, 0},      {"\"8,5\"", MINUTES_UNREAD, 0},
        {"0", MINUTES_UNREAD, 0},        {"11", MINUTES_UNREAD, 0},
        {"-3", MINUTES_UNREAD, 0},       {"\"80%\"", MINUTES_UNREAD, 0},
        {"\"4/5\"", MINUTES_UNREAD, 0},  {"\"eight\"", MINUTES_UNREAD, 0},
        {"true", MINUTES_UNREAD, 0},     {"[8]", MINUTES_UNREAD, 0},
        {"1e30", MINUTES_UNREAD, 0},     {"\"8 9\"", MINUTES_UNREAD, 0},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        uint32_t score;
        json_t *value = value_of(cases[i].json);
        enum minutes_choice choice = minutes_score(value, &score);
        if (choice != cases[i].choice || score != cases[i].score) {
            fail_msg("%s is read as %d, %u", cases[i].json, (int)choice, score);
        }
        json_decref(value);
    }
    uint32_t score;
    assert_int_equal(minutes_score(NULL, &score), MINUTES_UNREAD);
}

static void votes(void **state)
{
    (void)state;
    static const struct {
        const char *json;
        enum minutes_choice choice;
    } cases[] = {
        {"\"SUPPORT\"", MINUTES_YES},
        {"\"Support \"", MINUTES_YES},
        {"\"yes\"", MINUTES_YES},
        {"true", MINUTES_YES},
        {"\"REJECT\"", MINUTES_NO},
        {"\"against\"", MINUTES_NO},
        {"false", MINUTES_NO},
        {"\"abstain\"", MINUTES_ABSTAIN},
        {"null", MINUTES_LEFT_OUT},
        {"\"SUPORT\"", MINUTES_UNREAD},
        {"\"yes, but\"", MINUTES_UNREAD},
        {"1", MINUTES_UNREAD},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        json_t *value = value_of(cases[i].json);
        if (minutes_vote(value) != cases[i].choice) {
            fail_msg("%s is read as %d", cases[i].json, (int)minutes_vote(value));
        }
        json_decref(value);
    }
}

static void vetoes(void **state)
{
    (void)state;
    static const struct {
        const char *json;
        bool veto;
        const char *why;
    } cases[] = {{"true", true, NULL},         {"\"Too vague\"", true, "Too vague"},
                 {"\"true\"", true, NULL},     {"\"Yes\"", true, NULL},
                 {"false", false, NULL},       {"null", false, NULL},
                 {"\"\"", false, NULL},        {"\" \"", false, NULL},
                 {"\"false\"", false, NULL},   {"\"None\"", false, NULL},
                 {"\"no\"", false, NULL},      {"\"no budget\"", true, "no budget"},
                 {"\"No veto\"", false, NULL}, {"\"No objection\"", false, NULL}};
    bool veto;
    const char *why;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        json_t *value = value_of(cases[i].json);
        assert_true(minutes_veto(value, &veto, &why));
        if (veto != cases[i].veto || (why == NULL) != (cases[i].why == NULL) ||
            (why != NULL && strcmp(why, cases[i].why) != 0)) {
            fail_msg("%s is read as %d, %s", cases[i].json, veto, why == NULL ? "no reason" : why);
        }
        json_decref(value);
    }
    assert_true(minutes_veto(NULL, &veto, &why));
    assert_false(veto);
    static const char *const unclear[] = {"1", "[]", "\"nein\"", "\"0\"", "\"kein Veto\""};
    for (size_t i = 0; i < sizeof unclear / sizeof *unclear; i++) {
        json_t *value = value_of(unclear[i]);
        assert_false(minutes_veto(value, &veto, &why));
        json_decref(value);
    }
}

static void thresholds(void **state)
{
    (void)state;
    static const struct {
        const char *json;
        uint32_t numerator, denominator; /* 0: refused */
    } cases[] = {
        {"60", 60, 100},
        {"60.0", 60, 100},
        {"\"60%\"", 60, 100},
        {"\"60 %\"", 60, 100},
        {"0.6", 60, 100},
        {"\"0,6\"", 60, 100},
        {"0.55", 55, 100},
        {"66.7", 667, 1000},
        {"\"66,7%\"", 667, 1000},
        {"0.667", 667, 1000},
        {"\"2/3\"", 2, 3},
        {"100", 100, 100},
        {"\"1%\"", 1, 100},
        {"\"100%\"", 100, 100},
        {"\"5%\"", 5, 100},
        {"1", 0, 0}, /* may mean 1% or 100% */
        {"1.0", 0, 0},
        {"6", 0, 0}, /* may mean points or percent */
        {"18", 0, 0},
        {"49.9", 0, 0},
        {"50", 50, 100},
        {"\"18%\"", 18, 100},
        {"0", 0, 0},
        {"101", 0, 0},
        {"\"3/2\"", 0, 0},
        {"-60", 0, 0},
        {"\"most\"", 0, 0},
        {"true", 0, 0},
        {"\"1,234\"", 0, 0},
        {"66.66667", 0, 0},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct minutes_share share;
        json_t *value = value_of(cases[i].json);
        const char *why = minutes_share(value, &share);
        if ((why == NULL) != (cases[i].denominator != 0) || share.numerator != cases[i].numerator ||
            share.denominator != cases[i].denominator) {
            fail_msg("%s is read as %u/%u, %s", cases[i].json, share.numerator, share.denominator,
                     why == NULL ? "taken" : why);
        }
        json_decref(value);
    }
    assert_true(minutes_share_is_two_thirds((struct minutes_share){667, 1000}));
    assert_true(minutes_share_is_two_thirds((struct minutes_share){6666, 10000}));
    assert_false(minutes_share_is_two_thirds((struct minutes_share){2, 3}));
    assert_false(minutes_share_is_two_thirds((struct minutes_share){67, 100}));
    assert_false(minutes_share_is_two_thirds((struct minutes_share){660, 1000}));
}

static void published_figures(void **state)
{
    (void)state;
    static const struct {
        const char *json;
        enum minutes_unit unit;
        uint64_t have, of;
        bool same;
    } cases[] = {
        {"24", MINUTES_POINTS, 24, 30, true},         {"\"24/30\"", MINUTES_POINTS, 24, 30, true},
        {"\"24/40\"", MINUTES_POINTS, 24, 30, false}, {"80", MINUTES_POINTS, 24, 30, false},
        {"80.0", MINUTES_PERCENT, 24, 30, true},      {"\"80%\"", MINUTES_PERCENT, 24, 30, true},
        {"66.7", MINUTES_PERCENT, 20, 30, true}, /* rounded */
        {"66.6", MINUTES_PERCENT, 20, 30, true}, /* truncated */
        {"67", MINUTES_PERCENT, 20, 30, true},        {"66.8", MINUTES_PERCENT, 20, 30, false},
        {"68", MINUTES_PERCENT, 20, 30, false},       {"64", MINUTES_PERCENT, 57, 100, false},
        {"8", MINUTES_AVERAGE, 24, 30, true},         {"7.67", MINUTES_AVERAGE, 23, 30, true},
        {"7.6", MINUTES_AVERAGE, 24, 30, false},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct minutes_number figure;
        json_t *value = value_of(cases[i].json);
        assert_true(minutes_number(value, &figure));
        if (minutes_figure_is(&figure, cases[i].unit, cases[i].have, cases[i].of) !=
            cases[i].same) {
            fail_msg("%s and %u of %u", cases[i].json, (unsigned)cases[i].have,
                     (unsigned)cases[i].of);
        }
        json_decref(value);
    }
}

static void statuses_and_keys(void **state)
{
    (void)state;
    assert_string_equal(minutes_status("APPROVED"), "approved");
    assert_string_equal(minutes_status(" Passed"), "approved");
    assert_string_equal(minutes_status("Rejected"), "rejected");
    assert_string_equal(minutes_status("Vetoed"), "vetoed");
    assert_null(minutes_status("pending"));
    assert_true(minutes_status_is_void("Withdrawn"));
    assert_false(minutes_status_is_void("rejected"));
    assert_false(minutes_status_is_void(""));
    json_t *object = value_of("{\"Proposal ID\": 1, \"proposalId\": 2, \"weight\": 3}");
    assert_int_equal(json_integer_value(minutes_field(object, "proposal_id")), 1);
    assert_int_equal(json_integer_value(minutes_field(object, "score|weight")), 3);
    assert_null(minutes_field(object, "proposal"));
    assert_null(minutes_field(NULL, "proposal"));
    json_decref(object);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(names_become_ids),
        cmocka_unit_test(ids_that_look_alike),
        cmocka_unit_test(questions_that_are_one),
        cmocka_unit_test(scores),
        cmocka_unit_test(votes),
        cmocka_unit_test(vetoes),
        cmocka_unit_test(thresholds),
        cmocka_unit_test(published_figures),
        cmocka_unit_test(statuses_and_keys),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

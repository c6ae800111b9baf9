/* Tests the auditor's links between decisions. Each test has one decision and later questions that
 * name it in `supersedes`, each with the ballots of four members. The expected links are written by
 * hand from docs/reference/PROTOCOL.md ("decision"). */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "proof/audit/links.h"
#include "proof/audit/roll.h"
#include "common/codec/writer.h"

#define VOTERS 4u

static struct audit_links links;

static bool imported; /* `begin` opens an imported poll */

/* Opens a poll with the question "q". */
static enum conclave_code begin(const char *poll, const char *proposal, const char *supersedes)
{
    struct buffer body;
    struct codec_tree tree;
    buffer_init(&body, 1024);
    codec_write_map(&body, imported ? 3 : 2);
    if (imported) {
        codec_write_text(&body, "imported");
        codec_write_map(&body, 0);
    }
    codec_write_text(&body, "id");
    codec_write_text(&body, poll);
    codec_write_text(&body, "questions");
    codec_write_array(&body, 1);
    codec_write_map(&body, supersedes == NULL ? 2 : 3);
    codec_write_text(&body, "id");
    codec_write_text(&body, "q");
    codec_write_text(&body, "proposal");
    codec_write_text(&body, proposal);
    if (supersedes != NULL) {
        codec_write_text(&body, "supersedes");
        codec_write_text(&body, supersedes);
    }
    assert_int_equal(codec_parse(&tree, buffer_slice(&body)), CONCLAVE_OK);
    enum conclave_code code = audit_links_begin(&links, &tree.root);
    codec_tree_close(&tree);
    buffer_close(&body);
    return code;
}

/* Ends the poll with these numbers of yes and no from VOTERS voters. The quorum is half of them. */
static void end(const char *id, unsigned yes, unsigned no, enum audit_poll_state state)
{
    struct audit_answer answers[VOTERS] = {0};
    struct audit_voter voters[VOTERS] = {0};
    struct audit_question question = {
        .id = "q", .rule = {.pass = {1, 2}, .quorum = AUDIT_QUORUM_HEADS, .quorum_share = {1, 2}}};
    struct audit_poll poll = {.state = state, .questions = &question, .question_count = 1};
    const struct audit_sheet sheet = {.roll = {.voters = voters, .count = VOTERS}, .end = 1};
    (void)snprintf(poll.id, sizeof poll.id, "%s", id);
    for (unsigned i = 0; i < VOTERS; i++) {
        answers[i].choice = i < yes ? AUDIT_YES : AUDIT_NO;
        voters[i] = (struct audit_voter){.member = i,
                                         .elector = true,
                                         .weight = 1,
                                         .answers = i < yes + no ? &answers[i] : NULL};
    }
    struct audit_result result;
    audit_sheet_count(&sheet, &poll, 0, &result);
    question.outcome = result.figures.outcome;
    assert_int_equal(audit_links_settle(&links, &poll), CONCLAVE_OK);
}

static void attempt(const char *poll, unsigned yes, unsigned no)
{
    assert_int_equal(begin(poll, "P", "old/q"), CONCLAVE_OK);
    end(poll, yes, no, AUDIT_POLL_CLOSED);
}

/* Compares the links of old/q with `expected`: the question that superseded it, then the questions
 * that upheld it, separated by spaces. */
static void expect(const char *expected)
{
    char text[4096];
    const struct audit_matter *old =
        audit_links_find(&links, slice_of_text("old"), slice_of_text("q"));
    assert_non_null(old);
    int used = snprintf(text, sizeof text, "%s",
                        old->superseded_by == NULL ? "-" : old->superseded_by->id);
    for (uint32_t i = 0; i < old->upheld_count; i++) {
        used += snprintf(text + used, sizeof text - (size_t)used, " %s", old->upheld_by[i]->id);
    }
    assert_string_equal(text, expected);
}

static int set_up(void **state)
{
    (void)state;
    links = (struct audit_links){0};
    imported = false;
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    audit_links_close(&links);
    return 0;
}

static void under_version_2_any_outcome_supersedes(void **state)
{
    (void)state;
    audit_links_raise(&links, 2);
    assert_int_equal(begin("old", "P", NULL), CONCLAVE_OK);
    end("old", 3, 0, AUDIT_POLL_CLOSED);
    attempt("few", 1, 0); /* no quorum */
    expect("-");
    assert_int_equal(begin("off", "P", "old/q"), CONCLAVE_OK);
    end("off", 3, 0, AUDIT_POLL_CANCELLED);
    expect("-");
    attempt("against", 0, 3);
    expect("against/q");
}

static void under_version_4_only_a_passed_question_supersedes(void **state)
{
    (void)state;
    audit_links_raise(&links, 3);
    assert_int_equal(begin("old", "P", NULL), CONCLAVE_OK);
    end("old", 3, 0, AUDIT_POLL_CLOSED);
    audit_links_raise(&links, 4);
    attempt("against", 0, 3);
    attempt("few", 1, 0);
    attempt("tie", 2, 2);
    expect("- against/q tie/q");
    attempt("for", 3, 1);
    expect("for/q against/q tie/q");
}

static void imported_minutes_supersede_with_any_outcome(void **state)
{
    (void)state;
    audit_links_raise(&links, 4);
    imported = true;
    assert_int_equal(begin("old", "P", NULL), CONCLAVE_OK);
    end("old", 3, 0, AUDIT_POLL_CLOSED);
    attempt("few", 1, 0); /* no quorum */
    expect("-");
    attempt("corrected", 0, 3);
    expect("corrected/q");
}

static void a_question_on_another_subject_does_not_supersede(void **state)
{
    (void)state;
    audit_links_raise(&links, 3);
    assert_int_equal(begin("old", "P", NULL), CONCLAVE_OK);
    end("old", 3, 0, AUDIT_POLL_CLOSED);
    assert_int_equal(begin("other", "Q", "old/q"), CONCLAVE_OK);
    end("other", 3, 0, AUDIT_POLL_CLOSED);
    expect("other/q");
    audit_links_raise(&links, 4);
    attempt("against", 0, 3); /* the decision had been in force */
    expect("- against/q");
}

/* Under state machine version 3, a question could supersede one without a decision. If it is
 * decided under version 4, it is the first decision on the matter. */
static void a_first_decision_may_supersede_a_question_without_one(void **state)
{
    (void)state;
    audit_links_raise(&links, 3);
    assert_int_equal(begin("old", "P", NULL), CONCLAVE_OK);
    end("old", 1, 0, AUDIT_POLL_CLOSED); /* no quorum */
    assert_int_equal(begin("first", "P", "old/q"), CONCLAVE_OK);
    audit_links_raise(&links, 4);
    end("first", 0, 3, AUDIT_POLL_CLOSED);
    expect("first/q");
}

/* The superseded question has no decision, but another question on the same proposal has one. */
static void a_decision_by_another_question_is_upheld(void **state)
{
    (void)state;
    audit_links_raise(&links, 3);
    assert_int_equal(begin("old", "P", NULL), CONCLAVE_OK);
    end("old", 3, 0, AUDIT_POLL_CANCELLED);
    assert_int_equal(begin("other", "P", NULL), CONCLAVE_OK);
    end("other", 3, 0, AUDIT_POLL_CLOSED);
    assert_int_equal(begin("late", "P", "old/q"), CONCLAVE_OK);
    audit_links_raise(&links, 4);
    end("late", 0, 3, AUDIT_POLL_CLOSED);
    expect("- late/q");
}

static void the_first_hundred_links_are_kept(void **state)
{
    (void)state;
    audit_links_raise(&links, 4);
    assert_int_equal(begin("old", "P", NULL), CONCLAVE_OK);
    end("old", 3, 0, AUDIT_POLL_CLOSED);
    for (unsigned i = 0; i < 102; i++) {
        char poll[16];
        (void)snprintf(poll, sizeof poll, "p%u", i);
        attempt(poll, 0, 3);
    }
    const struct audit_matter *old =
        audit_links_find(&links, slice_of_text("old"), slice_of_text("q"));
    assert_int_equal(old->upheld_count, 100);
    assert_string_equal(old->upheld_by[0]->id, "p0/q");
    assert_string_equal(old->upheld_by[99]->id, "p99/q");
}

static void an_unknown_question_cannot_be_superseded(void **state)
{
    (void)state;
    audit_links_raise(&links, 4);
    assert_int_equal(begin("new", "P", "old/q"), CONCLAVE_BAD_REQUEST);
    assert_null(audit_links_find(&links, slice_of_text("old"), slice_of_text("q")));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(under_version_2_any_outcome_supersedes, set_up, tear_down),
        cmocka_unit_test_setup_teardown(under_version_4_only_a_passed_question_supersedes, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(imported_minutes_supersede_with_any_outcome, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(a_question_on_another_subject_does_not_supersede, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(a_first_decision_may_supersede_a_question_without_one,
                                        set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_decision_by_another_question_is_upheld, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(the_first_hundred_links_are_kept, set_up, tear_down),
        cmocka_unit_test_setup_teardown(an_unknown_question_cannot_be_superseded, set_up,
                                        tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* Tests decision records in Markdown: hostile texts stay text, the front matter is valid YAML, and
 * the same decision gives the same bytes. libcmark and libyaml read the records again. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>
#include <yaml.h>

#include "tools/conclave/commands/voting/decision_document.h"
#include "unit/support/machine_json.h"

/* A title with the characters that have a meaning in Markdown, HTML and YAML. */
#define HOSTILE "# a | b <script>x</script> *c* [d](e) `f` \\\\ --- : &amp; 1. &lt;"

static json_t *decision_with(const char *title, const char *more)
{
    json_t *decision = machine_json(
        "{'id': 'lunch/pizza', 'poll': 'lunch', 'question': 'pizza', 'outcome': 'passed', "
        "'text': '2/3 > 1/2: yes', 'index': '31', 'time': '1797890707367', 'superseded_by': null, "
        "'upheld_by': [], 'closed_early': null, 'reason': '', "
        "'tally': {'question': 'pizza', 'proposal': null, 'method': 'yesno', 'ballots': '3', "
        "'policy': 'simple', 'policy_version': '1', 'yes': ['2', '5'], 'no': ['1', '1'], "
        "'abstain': ['0', '0'], 'roll': {'heads': '400'}, "
        "'rule': {'method': 'yesno', 'base': 'decisive', 'pass': ['1', '2', '>']}}}");
    json_t *changes = machine_json("%s", more);
    (void)json_object_update(decision, changes);
    (void)json_object_set_new(json_object_get(decision, "tally"), "title", json_string(title));
    json_decref(changes);
    return decision;
}

/* Returns the record as text, which the caller frees by buffer_close. */
static const char *write_record(struct buffer *markdown, json_t *decision, json_t *proposal,
                                json_t *ballots)
{
    struct scope scope = {0};
    const struct decision_document record = {.decision = answer_borrow(&scope, decision),
                                             .proposal = answer_borrow(&scope, proposal),
                                             .changes = answer_borrow(&scope, NULL),
                                             .ballots = answer_borrow(&scope, ballots)};
    buffer_init(markdown, DECISION_DOCUMENT_BYTES);
    assert_int_equal(decision_document_write(&record, markdown), CONCLAVE_OK);
    buffer_append(markdown, "", 1);
    scope_clear(&scope);
    json_decref(decision);
    json_decref(proposal);
    json_decref(ballots);
    return (const char *)markdown->data;
}

/* Parses the Markdown after the front matter, and expects no HTML in it. */
static cmark_node *parse(const char *text)
{
    const char *start = strstr(text, "\n---\n");
    assert_non_null(start);
    start += 5;
    cmark_node *document = cmark_parse_document(start, strlen(start), CMARK_OPT_DEFAULT);
    cmark_iter *iter = cmark_iter_new(document);
    while (cmark_iter_next(iter) != CMARK_EVENT_DONE) {
        cmark_node_type type = cmark_node_get_type(cmark_iter_get_node(iter));
        assert_true(type != CMARK_NODE_HTML_BLOCK && type != CMARK_NODE_HTML_INLINE);
    }
    cmark_iter_free(iter);
    return document;
}

/* Writes the text of a block, without its markup. */
static void text_of(cmark_node *block, char *text, size_t size)
{
    cmark_iter *iter = cmark_iter_new(block);
    text[0] = '\0';
    for (cmark_event_type event; (event = cmark_iter_next(iter)) != CMARK_EVENT_DONE;) {
        cmark_node *node = cmark_iter_get_node(iter);
        const char *literal = cmark_node_get_literal(node);
        if (event == CMARK_EVENT_ENTER && literal != NULL) {
            size_t used = strlen(text);
            assert_true(used + strlen(literal) < size);
            memcpy(text + used, literal, strlen(literal) + 1);
        }
    }
    cmark_iter_free(iter);
}

/* Returns the text of the n-th heading. */
static const char *heading(cmark_node *document, unsigned n)
{
    static char text[1024];
    for (cmark_node *block = cmark_node_first_child(document); block != NULL;
         block = cmark_node_next(block)) {
        if (cmark_node_get_type(block) == CMARK_NODE_HEADING && n-- == 0) {
            text_of(block, text, sizeof text);
            return text;
        }
    }
    return "";
}

/* Returns the value of `name` in the front matter. A sequence becomes "a|b|". */
static const char *front_value(const char *markdown, const char *name)
{
    static char value[1024];
    yaml_parser_t parser;
    yaml_document_t document;
    const char *end = strstr(markdown + 4, "\n---\n");
    assert_int_equal(strncmp(markdown, "---\n", 4), 0);
    assert_true(yaml_parser_initialize(&parser));
    yaml_parser_set_input_string(&parser, (const unsigned char *)markdown,
                                 (size_t)(end + 1 - markdown));
    assert_true(yaml_parser_load(&parser, &document));
    yaml_node_t *root = yaml_document_get_root_node(&document);
    value[0] = '\0';
    for (yaml_node_pair_t *pair = root->data.mapping.pairs.start;
         pair < root->data.mapping.pairs.top; pair++) {
        yaml_node_t *key = yaml_document_get_node(&document, pair->key);
        yaml_node_t *item = yaml_document_get_node(&document, pair->value);
        if (strcmp((const char *)key->data.scalar.value, name) != 0) {
            continue;
        }
        if (item->type == YAML_SCALAR_NODE) {
            snprintf(value, sizeof value, "%s", (const char *)item->data.scalar.value);
            continue;
        }
        for (yaml_node_item_t *at = item->data.sequence.items.start;
             at < item->data.sequence.items.top; at++) {
            size_t used = strlen(value);
            snprintf(value + used, sizeof value - used, "%s|",
                     (const char *)yaml_document_get_node(&document, *at)->data.scalar.value);
        }
    }
    yaml_document_delete(&document);
    yaml_parser_delete(&parser);
    return value;
}

static void sections_follow_madr(void **state)
{
    (void)state;
    static const char *const expected[] = {"Pizza for lunch",
                                           "Context and Problem Statement",
                                           "Considered Options",
                                           "Decision Outcome",
                                           "The text that was voted on",
                                           "Tasks",
                                           "Confirmation",
                                           "Pros and Cons of the Options",
                                           "Yes",
                                           ""};
    struct buffer markdown;
    const char *text = write_record(
        &markdown,
        decision_with("Pizza for lunch",
                      "{'tasks': [{'task': '4', 'title': 'Order', 'owner': 'bob', 'status': "
                      "'open', 'due': '1797890707367'}]}"),
        machine_json("{'author': 'ann', 'body': 'We are hungry.'}"),
        machine_json(
            "{'items': [{'member': 'no', 'answers': [{'q': 'pizza', 'a': 'yes', 'why': 'It "
            "is warm'}, {'q': 'other', 'a': 'yes', 'why': 'not this'}]}, {'member': '007', "
            "'answers': [{'q': 'pizza', 'a': 'no', 'why': null}]}], 'more': false}"));
    cmark_node *document = parse(text);
    for (unsigned i = 0; i < sizeof expected / sizeof expected[0]; i++) {
        assert_string_equal(heading(document, i), expected[i]);
    }
    cmark_node_free(document);
    assert_string_equal(front_value(text, "status"), "accepted");
    assert_string_equal(front_value(text, "date"), "2026-12-21");
    assert_string_equal(front_value(text, "decision"), "lunch/pizza");
    assert_string_equal(front_value(text, "decision-makers"), "no|007|");
    assert_non_null(strstr(text, "[\"no\", \"007\"]"));
    assert_non_null(strstr(text, "We are hungry."));
    assert_non_null(strstr(text, "Yes: 2 votes, weight 5\n"));
    assert_non_null(strstr(text, "because 2/3 \\> 1/2: yes."));
    assert_non_null(strstr(text, "open: Order (bob, task 4, due 2026-12-21)"));
    assert_non_null(strstr(text, "Good, because no wrote: It is warm\n"));
    assert_null(strstr(text, "not this"));
    buffer_close(&markdown);
}

static void texts_stay_texts(void **state)
{
    (void)state;
    struct buffer markdown;
    json_t *title = json_loads("\"" HOSTILE "\"", JSON_DECODE_ANY, NULL);
    json_t *ballots = machine_json("{'items': [{'member': 'ann', 'answers': [{'q': 'pizza', 'a': "
                                   "'no'}]}], 'more': false}");
    json_t *answer = json_array_get(
        json_object_get(json_array_get(json_object_get(ballots, "items"), 0), "answers"), 0);
    (void)json_object_set_new(answer, "why", json_string("a\n\n# b\n<b>\n- c\n---\n| d |"));
    const char *text = write_record(&markdown, decision_with(json_string_value(title), "{}"),
                                    machine_json("{'author': 'ann', 'body': 'x <i>y</i>\\n\\n<div>"
                                                 "\\nz\\n</div>\\n'}"),
                                    ballots);
    cmark_node *document = parse(text);
    assert_string_equal(heading(document, 0), json_string_value(title));
    assert_string_equal(heading(document, 5), "Confirmation");
    assert_string_equal(heading(document, 7), "Yes");
    assert_string_equal(heading(document, 8), "");
    cmark_node_free(document);
    json_decref(title);
    buffer_close(&markdown);
}

static void marks_of_github_stay_text(void **state)
{
    (void)state;
    struct buffer markdown;
    const char *text = write_record(
        &markdown,
        decision_with("~~a~~ www.b.example http://c d@e.example $f$ :+1: @g $5 at 10:30:00", "{}"),
        NULL, NULL);
    assert_non_null(strstr(text, "\n# \\~\\~a\\~\\~ www&#46;b.example http&#58;//c "
                                 "d<span>@</span>e.example $f<span>$</span> <span>:</span>+1: "
                                 "@g $5 at 10:30:00\n"));
    buffer_close(&markdown);
}

static void the_signed_text_is_quoted_in_a_fence(void **state)
{
    (void)state;
    struct buffer markdown;
    const char *text = write_record(&markdown, decision_with("a", "{}"),
                                    machine_json("{'body': '+ 500 gifts\\n- 300 repairs'}"), NULL);
    assert_non_null(strstr(text, "\n> ```\n> + 500 gifts\n> - 300 repairs\n> ```\n"));
    buffer_close(&markdown);
}

static void statuses(void **state)
{
    (void)state;
    static const struct {
        const char *more, *status;
    } cases[] = {
        {"{'outcome': 'failed'}", "rejected"},
        {"{'outcome': 'rejected_by_veto'}", "rejected"},
        {"{'outcome': 'to_revision'}", "returned for revision"},
        {"{'outcome': 'no_quorum'}", "no quorum"},
        {"{'outcome': 'cancelled', 'reason': 'r'}", "cancelled"},
        {"{'superseded_by': 'tea/a:b'}", "superseded by tea/a:b"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct buffer markdown;
        const char *text = write_record(&markdown, decision_with("T", cases[i].more), NULL, NULL);
        assert_string_equal(front_value(text, "status"), cases[i].status);
        assert_non_null(strstr(text, "The question was: T\n"));
        buffer_close(&markdown);
    }
    struct buffer markdown;
    const char *text = write_record(&markdown, decision_with("T", "{'superseded_by': 'tea/a:b'}"),
                                    NULL, machine_json("{'items': [], 'more': true}"));
    assert_non_null(strstr(text, "Superseded by [tea/a:b](tea~a,b.md)."));
    assert_string_equal(front_value(text, "decision-makers"), "3 of 400 members");
    buffer_close(&markdown);
}

/* Expects the context of a proposal with this text. */
static void expect_context(const char *body, const char *expected)
{
    struct scope scope = {};
    assert_string_equal(decision_document_context(&scope, body), expected);
    scope_clear(&scope);
}

static void context_of_a_proposal(void **state)
{
    (void)state;
    expect_context("# Why tea\n\nfirst\n\n## Abstract\n\na\n\n---\n\n## Plan\n\nb\n\n## "
                   "Motivation\n\nc\n\n### More\n\nd\n",
                   "## Abstract\n\na\n\n---\n\n## Motivation\n\nc\n\n");
    expect_context("---\nid: x\n---\n# T\n\nfirst\n\nsecond\n\n## Plan\n\nb\n",
                   "# T\n\nfirst\n\nsecond\n\n");
    expect_context("# T\n\n## Plan\n\nb\n", ""); /* the record quotes the whole text anyway */
    expect_context("", "");
}

/* Two members approve tea, and one approves milk. More than half of 3 is 2. */
static void several_options_are_listed_with_the_winner(void **state)
{
    (void)state;
    struct buffer markdown;
    const char *text = write_record(
        &markdown,
        decision_with(
            "Drinks",
            "{'text': 'tea 2, milk 1 of 3, pass > 1/2: tea', 'tally': {'question': 'pizza', "
            "'method': 'approval', 'policy': 'simple', 'policy_version': '1', 'seats': '1', "
            "'rule': {'method': 'approval', 'base': 'decisive', 'pass': ['1', '2', '>']}, "
            "'verdict': {'outcome': 'passed'}, 'scored': ['3', '3'], "
            "'options': [{'id': 'milk', 'title': 'Cold milk'}, {'id': 'tea', 'title': 'Tea'}], "
            "'result': {'winners': ['tea'], 'leading': ['tea'], 'passes': ['tea'], 'ties': [], "
            "'approvals': {'milk': '1', 'tea': '2'}, 'of': '3'}}}"),
        NULL,
        machine_json(
            "{'items': [{'member': 'bob', 'answers': [{'q': 'pizza', 'a': ['tea', 'milk'], "
            "'why': 'I am thirsty'}]}]}"));
    static const char *const expected[] = {
        "## Considered Options\n\n  - tea: Tea (won)\n  - milk: Cold milk\n",
        "Chosen option: \"tea\", because tea 2, milk 1 of 3, pass \\> 1/2: tea.\n",
        "  - tea won: no other option has the 2 votes that are needed\n",
        "  - tea 2, milk 1 of 3, 2 needed\n",
        "### Answers of the voters\n\n  - tea,milk, because bob wrote: I am thirsty\n",
    };
    for (size_t i = 0; i < sizeof expected / sizeof expected[0]; i++) {
        if (strstr(text, expected[i]) == NULL) {
            fail_msg("no \"%s\" in:\n%s", expected[i], text);
        }
    }
    buffer_close(&markdown);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(sections_follow_madr),
        cmocka_unit_test(texts_stay_texts),
        cmocka_unit_test(marks_of_github_stay_text),
        cmocka_unit_test(the_signed_text_is_quoted_in_a_fence),
        cmocka_unit_test(statuses),
        cmocka_unit_test(context_of_a_proposal),
        cmocka_unit_test(several_options_are_listed_with_the_winner),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

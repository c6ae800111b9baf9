/* Tests that a client, from the answers of a node alone, refuses exactly the ballots that the state
 * machine refuses, with the same reason and details. Random ballots are cast in ordinary polls, so
 * the expected values are the state machine's replies. The voters' rights are read from a sealed
 * poll with the same questions.
 *
 * CONCLAVE_BALLOT_CASES=FILE also writes the cases of the first seed, for the tests of the pages.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "client/library/peek.h"
#include "client/library/precheck.h"
#include "common/base/numbers.h"
#include "support/tier.h"
#include "unit/support/machine_fixture.h"

#define BALLOTS    1500u /* for each seed and poll */
#define CASES_KEPT 4u    /* of each poll and reason */

static struct machine_fixture fixture;
static uint64_t random_state;

/* Returns a number below `limit` (splitmix64). */
static size_t draw(size_t limit)
{
    uint64_t z = (random_state += UINT64_C(0x9e3779b97f4a7c15));
    z = (z ^ (z >> 30)) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ (z >> 27)) * UINT64_C(0x94d049bb133111eb);
    return (size_t)((z ^ (z >> 31)) % limit);
}

#define PICK(array_) ((array_)[draw(COUNT_OF(array_))])

static const char *const members[][2] = {
    {"ann", "'classes': ['in', 'g']"},
    {"bob", "'classes': ['in']"},
    {"cid", "'classes': ['in', 'g'], 'roles': ['expert:x']"},
    {"dan", "'classes': ['g'], 'roles': ['expert:x']"}, /* not in the electorate */
    {"eve", "'classes': ['in'], 'kind': 'model', 'model': 'm1'"},
    {"fay", "'classes': ['in'], 'kind': 'model'"},
};

#define VETO(trigger_)                                                                         \
    "'veto': {'class': 'g', 'trigger': " trigger_ ", 'justification': 6, 'share_of': 'roll', " \
    "'reject': [1, 1], 'revise': [1, 2]}"
#define EXPERTS "'experts': {'domain': 'x', 'approvals': 1, 'objections': 0}"
#define HALF    "'pass': [1, 2, '>']"

/* Each policy has a question of its name. The first PLAIN_QUESTIONS have no options. */
#define PLAIN_QUESTIONS 5u
static const char *const policies[][2] = {
    {"plain", "'method': 'yesno', " HALF},
    {"gates", "'method': 'yesno', " HALF ", " VETO("'explicit'") ", " EXPERTS
                                                                 ", 'rationale': {'mode': 'none'}"},
    {"essay", "'method': 'yesno', " HALF
              ", 'rationale': {'mode': 'required', 'min': 4, 'max': 16, 'sections': ['Risk']}"},
    {"marks", "'method': 'score', 'min': 2, 'max': 7, " HALF
              ", " VETO("['score', 3]") ", 'rationale': {'mode': 'none'}"},
    {"model", "'method': 'yesno', " HALF ", 'by': 'required'"},
    {"two", "'method': 'approval', 'most': 2, " HALF ", " VETO("'explicit'") ", " EXPERTS},
    {"points", "'method': 'score', 'min': 2, 'max': 7, " HALF},
    {"order",
     "'method': 'ranked', 'unranked': 'last', 'none': true, " HALF ", " VETO("'explicit'")},
    {"pairs", "'method': 'ranked', 'none': false, 'unranked': 'skip'"},
    {"quota", "'method': 'stv', 'tie': 'listed'"},
};

static const char *const plain_answers[] = {"'yes'", "'no'", "'abstain'", "2", "3", "4", "7"};
static const char *const option_answers[] = {"'abstain'",
                                             "[]",
                                             "['a']",
                                             "['b', 'a']",
                                             "['a', 'b', 'c']",
                                             "['c', 'none']",
                                             "[['a', 'b'], 'c']",
                                             "[['b']]",
                                             "{'a': 2, 'b': 7}",
                                             "{'a': 2, 'b': 7, 'c': 4}"};
static const char *const odd_answers[] = {"'maybe'",
                                          "1",
                                          "8",
                                          "-1",
                                          "null",
                                          "true",
                                          "['a', 'a']",
                                          "['z']",
                                          "[[]]",
                                          "[3]",
                                          "[[['a']]]",
                                          "{'a': 2}",
                                          "{'a': 1, 'b': 2, 'c': 2}",
                                          "{'a': 2, 'b': 8, 'c': 2}",
                                          "{'none': 2}"};
static const char *const whys[] = {
    "''", "'no'", "'Risk'", "'Risk: é'", "'éé Ri'", "'it is bad'", "'Risk: far too long a text'"};
static const char *const vetoes[] = {"true",  "true",     "false", "['a']",
                                     "['c']", "['none']", "[]",    "1"};
static const char *const reviews[] = {
    "'approve'",     "'object'", "'fine'", "{'a': 'approve'}", "{'b': 'object', 'z': 'object'}",
    "{'c': 'fine'}", "{}",       "1"};

static void found_cluster(void)
{
    for (size_t i = 0; i < COUNT_OF(members); i++) {
        machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s', %s}",
                   members[i][0], machine_key(members[i][0]), members[i][1]);
    }
    for (size_t i = 0; i < COUNT_OF(policies); i++) {
        machine_ok(&fixture, "chair", "policy.put", "{'id': '%s', 'policy': {%s}}", policies[i][0],
                   policies[i][1]);
    }
    static const char *const trustees[] = {"tr1", "tr2", "tr3"};
    for (size_t i = 0; i < COUNT_OF(trustees); i++) {
        machine_ok(&fixture, "chair", "trustee.add", "{'id': '%s', 'key': '%s'}", trustees[i],
                   machine_real_key(trustees[i]));
    }
    machine_ok(&fixture, "chair", "cluster.set", "{'trustees': ['tr1', 'tr2', 'tr3']}");
}

static void open_poll(const char *id, size_t question_count, const char *more)
{
    json_t *questions = json_array();
    for (size_t i = 0; i < question_count; i++) {
        const char *name = policies[i][0];
        json_array_append_new(
            questions, machine_json("{'id': '%s', 'title': 'Q', 'policy': '%s'%s}", name, name,
                                    i < PLAIN_QUESTIONS
                                        ? ""
                                        : ", 'options': [{'id': 'a', 'title': 'A'}, {'id': 'b', "
                                          "'title': 'B'}, {'id': 'c', 'title': 'C'}]"));
    }
    char *text = json_dumps(questions, 0);
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': '%s', 'title': 'P', 'open_for_ms': 1000000000, 'classes': ['in'], "
               "'questions': %s%s}",
               id, text, more);
    free(text);
    json_decref(questions);
}

static void set_value(json_t *map, const char *key, const char *text)
{
    json_t *list = machine_json("[%s]", text);
    json_object_set(map, key, json_array_get(list, 0));
    json_decref(list);
}

static json_t *draw_answer(size_t question_count)
{
    size_t question = draw(question_count);
    json_t *answer = machine_json("{'q': '%s'}", draw(40) == 0 ? "other" : policies[question][0]);
    if (draw(8) > 0) {
        set_value(answer, "a",
                  draw(5) == 0                 ? PICK(odd_answers)
                  : question < PLAIN_QUESTIONS ? PICK(plain_answers)
                                               : PICK(option_answers));
    }
    if (draw(2) == 0) {
        set_value(answer, "why", PICK(whys));
    }
    if (draw(4) == 0) {
        set_value(answer, "veto", PICK(vetoes));
    }
    if (draw(6) == 0) {
        set_value(answer, "review", PICK(reviews));
    }
    return answer;
}

static json_t *draw_ballot(const json_t *poll, size_t question_count)
{
    static const size_t sizes[] = {1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 2, 2, 2, 3, 0};
    static const char *const models[] = {"m1", "m1", "m1", "m1", "m2", "", "m\\u0007"};
    const char *asked = json_string_value(machine_at(poll, "asked"));
    json_t *answers = json_array();
    for (size_t left = PICK(sizes); left > 0; left--) {
        json_array_append_new(answers, draw_answer(question_count));
    }
    json_t *ballot = json_pack("{s:s, s:o}", "poll", json_string_value(machine_at(poll, "id")),
                               "answers", answers);
    if (draw(4) == 0) {
        const char *model = PICK(models);
        const char *prompt = draw(8) == 0 ? "hex:00" : asked;
        const char *question = draw(3) == 0 ? machine_key("other") : asked;
        json_object_set_new(ballot, "by",
                            machine_json("{'model': '%s', 'prompt': '%s', 'question': '%s'}", model,
                                         prompt, question));
    }
    return ballot;
}

static void parse(struct peek *parsed, json_t *value)
{
    struct buffer packed;
    buffer_init(&packed, LIMIT_ANSWER_BYTES);
    machine_pack(&packed, value);
    assert_int_equal(peek_set(parsed, buffer_slice(&packed)), CONCLAVE_OK);
    buffer_close(&packed);
}

/* Casts a ballot, and expects the client to judge it alike. Returns the reason, or "ok". */
static const char *compare(const msgpack_object *known, const char *member, json_t *ballot)
{
    struct peek body = {.tree.zone = NULL};
    struct codec_error error = {.text = ""};
    const struct precheck_facts facts = {peek_at(known, "poll"),
                                         peek_at(peek_at(known, "voters"), member),
                                         peek_at(peek_at(known, "members"), member)};
    parse(&body, ballot);
    enum conclave_code code = precheck_ballot(&facts, peek_at(&body.tree.root, "answers"),
                                              peek_at(&body.tree.root, "by"), &error);
    const char *reason = code == CONCLAVE_OK ? "ok" : refusal_name(error.refusal.reason);
    char *text = json_dumps(ballot, 0);
    const json_t *reply = machine_submit(&fixture, member, "ballot.cast", "%s", text);
    const char *expected = json_string_value(json_object_get(reply, "reason"));
    if (strcmp(reason, expected == NULL ? "ok" : expected) != 0) {
        fail_msg("%s: %s: the client says %s, the cluster %s", member, text, reason,
                 json_dumps(reply, 0));
    }
    assert_string_equal(conclave_code_name(code),
                        json_string_value(json_object_get(reply, "code")));
    if (code != CONCLAVE_OK) {
        json_t *details = machine_unpack(slice_of(error.refusal.details, error.refusal.size));
        assert_true(json_equal(details, json_object_get(reply, "details")));
        json_decref(details);
    }
    free(text);
    peek_close(&body);
    return reason;
}

/* Returns what clients know of the poll `id`, whose sealed twin is `twin`. */
static json_t *read_facts(const char *id, const char *twin)
{
    json_t *facts = json_pack("{s:o, s:{}, s:{}, s:[]}", "poll",
                              machine_ask(&fixture, "poll.get", "{'id': '%s'}", id), "voters",
                              "members", "cases");
    for (size_t i = 0; i < COUNT_OF(members); i++) {
        const char *member = members[i][0];
        json_t *roll =
            machine_ask(&fixture, "poll.roll", "{'id': '%s', 'member': '%s'}", twin, member);
        json_object_set(json_object_get(facts, "voters"), member,
                        json_array_get(json_object_get(roll, "items"), 0));
        json_object_set_new(json_object_get(facts, "members"), member,
                            machine_ask(&fixture, "member.get", "{'id': '%s'}", member));
        json_decref(roll);
    }
    return facts;
}

static void count(json_t *counts, const char *reason)
{
    json_object_set_new(counts, reason,
                        json_integer(json_integer_value(json_object_get(counts, reason)) + 1));
}

/* Compares random ballots in one poll. Counts their reasons in `reasons`, and returns the cases. */
static json_t *compare_poll(const char *id, const char *twin, size_t question_count,
                            json_t *reasons)
{
    open_poll(id, question_count, "");
    open_poll(twin, question_count, ", 'hidden': 'sealed'");
    json_t *facts = read_facts(id, twin);
    json_t *kept = json_object();
    struct peek known = {.tree.zone = NULL};
    parse(&known, facts);
    /* The ballots of 20 seeds in both polls nearly fill the fixture's log. */
    for (uint64_t seed = 0; seed < tier_seeds(2, 20); seed++) {
        random_state = tier_first_seed() + seed;
        for (unsigned i = 0; i < BALLOTS; i++) {
            const char *member = PICK(members)[0];
            json_t *ballot = draw_ballot(json_object_get(facts, "poll"), question_count);
            const char *reason = compare(&known.tree.root, member, ballot);
            json_int_t most = strcmp(reason, "ok") == 0 ? 15 * CASES_KEPT : CASES_KEPT;
            count(reasons, reason);
            if (json_integer_value(json_object_get(kept, reason)) < most) {
                count(kept, reason);
                json_array_append_new(json_object_get(facts, "cases"),
                                      json_pack("[s, O, s]", member, ballot, reason));
            }
            json_decref(ballot);
        }
    }
    peek_close(&known);
    json_decref(kept);
    return facts;
}

static void the_client_refuses_what_the_state_machine_refuses(void **state)
{
    (void)state;
    static const enum refusal_reason expected[] = {
        REFUSAL_ANSWER_NOT_OPTIONS,   REFUSAL_ANSWER_NOT_SCORE,  REFUSAL_ANSWER_NOT_SCORES,
        REFUSAL_ANSWER_NOT_YES_NO,    REFUSAL_ANSWER_UNKNOWN,    REFUSAL_BALLOT_EMPTY,
        REFUSAL_BY_HASH_SIZE,         REFUSAL_BY_MISSING,        REFUSAL_BY_MODEL,
        REFUSAL_BY_MODEL_UNKNOWN,     REFUSAL_BY_QUESTION,       REFUSAL_EXPERT_ONLY,
        REFUSAL_JUSTIFICATION_SHORT,  REFUSAL_NOT_EXPERT,        REFUSAL_NO_REVIEW,
        REFUSAL_OPTIONS_OVER_MOST,    REFUSAL_OPTION_SCORE,      REFUSAL_OPTION_TWICE,
        REFUSAL_OPTION_UNKNOWN,       REFUSAL_OPTION_UNSCORED,   REFUSAL_QUESTION_ANSWERED_TWICE,
        REFUSAL_QUESTION_UNANSWERED,  REFUSAL_QUESTION_UNKNOWN,  REFUSAL_RANKING_EMPTY,
        REFUSAL_RANKING_SHORT,        REFUSAL_RANKS_EQUAL,       REFUSAL_RATIONALE_MISSING,
        REFUSAL_RATIONALE_NOT_WANTED, REFUSAL_RATIONALE_SECTION, REFUSAL_RATIONALE_SIZE,
        REFUSAL_REVIEW_UNKNOWN,       REFUSAL_SCORE_NEGATIVE,    REFUSAL_SCORE_RANGE,
        REFUSAL_VETO_CLASS,           REFUSAL_VETO_NOT_TAKEN,    REFUSAL_VETO_WITH_YES};
    json_t *reasons = json_object();
    json_t *polls = json_array();
    found_cluster();
    json_array_append_new(polls, compare_poll("few", "few-sealed", PLAIN_QUESTIONS, reasons));
    json_array_append_new(polls, compare_poll("all", "all-sealed", COUNT_OF(policies), reasons));
    assert_true(json_integer_value(json_object_get(reasons, "ok")) >= BALLOTS / 10);
    for (size_t i = 0; tier_first_seed() == 1 && i < COUNT_OF(expected); i++) {
        if (json_object_get(reasons, refusal_name(expected[i])) == NULL) {
            fail_msg("no ballot was refused with %s", refusal_name(expected[i]));
        }
    }
    const char *path = getenv("CONCLAVE_BALLOT_CASES");
    assert_true(path == NULL || json_dump_file(polls, path, JSON_COMPACT) == 0);
    json_decref(polls);
    json_decref(reasons);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MACHINE_TEST(the_client_refuses_what_the_state_machine_refuses, &fixture, 5)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}

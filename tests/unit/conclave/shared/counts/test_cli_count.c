/* Tests how the command line draws the count of questions with several options. The elections are
 * published ones, or were counted by hand, as each test says. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "tools/conclave/shell/terminal/output.h"
#include "tools/conclave/shell/terminal/text.h"
#include "tools/conclave/shared/counts/count.h"
#include "unit/support/machine_fixture.h"

#define RULES       4u
#define BALLOTS_MAX 10u

static struct machine_fixture fixture;

struct election {
    const char *policy;
    const char *question; /* the fields behind id, title and policy */
    const char *poll;     /* further fields of the poll, with a comma before them, or "" */
    struct {
        unsigned weight;
        const char *answer; /* NULL: does not vote */
    } ballots[BALLOTS_MAX];
    const char *delegate; /* the last voter delegates to this one, or NULL */
    bool is_open;
};

/* Turns integers into texts, as in the answers that the command line reads
 * (common/json/entry_json.h). */
static json_t *with_texts(const json_t *value)
{
    const char *key;
    json_t *field;
    size_t i;
    if (json_is_integer(value)) {
        return json_sprintf("%" JSON_INTEGER_FORMAT, json_integer_value(value));
    }
    json_t *copy = json_copy((json_t *)value);
    json_object_foreach((json_t *)value, key, field)
    {
        json_object_set_new(copy, key, with_texts(field));
    }
    json_array_foreach(value, i, field)
    {
        json_array_set_new(copy, i, with_texts(field));
    }
    return copy;
}

/* Holds an election. The voters are "v0", "v1" and so on. Returns the answer to poll.get. */
static json_t *hold(const struct election *election)
{
    char id[24];
    size_t count = 0;
    machine_open_rules(&fixture, NULL, RULES);
    for (; count < BALLOTS_MAX && election->ballots[count].weight > 0; count++) {
        snprintf(id, sizeof id, "v%zu", count);
        machine_ok(&fixture, "chair", "member.admit",
                   "{'id': '%s', 'key': '%s', 'weight': %u, 'classes': ['voters']}", id,
                   machine_key(id), election->ballots[count].weight);
    }
    machine_ok(&fixture, "chair", "policy.put", "{'id': 'rule', 'policy': {%s}}", election->policy);
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'poll', 'title': 'Poll', 'open_for_ms': 100000, 'classes': ['voters'], "
               "'questions': [{'id': 'q', 'title': 'Which?', 'policy': 'rule', %s}]%s}",
               election->question, election->poll == NULL ? "" : election->poll);
    if (election->delegate != NULL) {
        machine_ok(&fixture, id, "delegation.set", "{'to': '%s'}", election->delegate);
    }
    for (size_t i = 0; i < count; i++) {
        snprintf(id, sizeof id, "v%zu", i);
        if (election->ballots[i].answer != NULL) {
            machine_ok(&fixture, id, "ballot.cast",
                       "{'poll': 'poll', 'answers': [{'q': 'q', 'a': %s}]}",
                       election->ballots[i].answer);
        }
    }
    if (!election->is_open) {
        machine_ok(&fixture, "chair", "poll.close", "{'id': 'poll'}");
    }
    json_t *answer = machine_ask(&fixture, "poll.get", "{'id': 'poll'}");
    json_t *poll = with_texts(answer);
    json_decref(answer);
    machine_close(&fixture);
    return poll;
}

/* Expects the election to be drawn like this on a terminal of `width` columns. */
static void expect(const struct election *election, size_t width, const char *expected)
{
    char *text = NULL;
    size_t size = 0;
    struct output output = {.utf8 = true, .width = width};
    json_t *poll = hold(election);
    output.file = open_memstream(&text, &size);
    assert_non_null(output.file);
    struct scope scope = {0};
    count_print(&output, answer_at(answer_borrow(&scope, poll), "questions.0"), !election->is_open);
    count_delegation(&output, answer_borrow(&scope, poll), !election->is_open);
    scope_clear(&scope);
    assert_int_equal(fclose(output.file), 0);
    assert_string_equal(text, expected);
    free(text);
    json_decref(poll);
}

#define OPTION(id, title) "{'id': '" id "', 'title': '" title "'}"
#define AB                OPTION("a", "A") ", " OPTION("b", "B")
#define ABC               "'options': [" AB ", " OPTION("c", "C") "]"

/* Eight ballots: 5 approve the apple, 4 the banana and 3 the cherry. More than half of 8 is 5. */
static void approval_has_a_line_to_reach(void **state)
{
    (void)state;
    const struct election election = {
        .policy = "'method': 'approval', 'pass': [1, 2, '>']",
        .question = "'options': [" OPTION("cherry", "Cherries") ", " OPTION(
            "apple", "Apples") ", " OPTION("banana", "Bananas from far away") "]",
        .ballots = {{3, "['apple']"},
                    {2, "['apple', 'banana']"},
                    {2, "['banana', 'cherry']"},
                    {1, "['cherry']"}}};
    expect(&election, 80,
           "q  Which?\n"
           "    rule        rule version 1: approvals / (ballots without abstentions) > 1/2\n"
           "    voted       4 of 4 members (weight 8 in all)\n"
           "    apple   Apples                 ███████████████████████│░░░░░░░░░░░░░  5  won\n"
           "    banana  Bananas from far away  ██████████████████░░░░░│░░░░░░░░░░░░░  4\n"
           "    cherry  Cherries               ██████████████░░░░░░░░░│░░░░░░░░░░░░░  3\n"
           "                                                          │ 5 of 8 needed\n"
           "    outcome     passed\n"
           "    why         apple (\"Apples\") won: no other option has the 5 votes that are\n"
           "                needed\n");
}

/* 3 approve a and b, and 3 a and c. There are two seats. */
static void a_tie_says_what_to_do(void **state)
{
    (void)state;
    const struct election election = {.policy = "'method': 'approval', 'pass': [40, 100, '>=']",
                                      .question = "'winners': 2, " ABC,
                                      .ballots = {{3, "['a', 'b']"}, {3, "['a', 'c']"}}};
    expect(&election, 80,
           "q  Which?\n"
           "    rule        rule version 1: approvals / (ballots without abstentions) >=\n"
           "                40/100\n"
           "    voted       2 of 2 members (weight 6 in all)\n"
           "    a  A  ████████████████████│████████████████████  6  first\n"
           "    b  B  ████████████████████│░░░░░░░░░░░░░░░░░░░░  3  tied\n"
           "    c  C  ████████████████████│░░░░░░░░░░░░░░░░░░░░  3  tied\n"
           "                              │ 3 of 6 needed\n"
           "    outcome     tied\n"
           "    why         b and c are tied for 1 seat beside a, and no rule for ties was\n"
           "                declared, so nothing is decided\n"
           "                to decide, vote again on b and c for the rest of the seats, or\n"
           "                on all options\n");
}

/* An example of 45 voters from M. Schulze's article. The expected pairs and the order e, a, c, b, d
 * stand there. The option c beats e with 24 votes, but the path from e over d to c has 28. */
static void a_cycle_gives_way_where_it_is_weakest(void **state)
{
    (void)state;
    const struct election election = {
        .policy = "'method': 'ranked', 'unranked': 'last', 'none': false",
        .question = "'options': [" AB
                    ", " OPTION("c", "C") ", " OPTION("d", "D") ", " OPTION("e", "E") "]",
        .ballots = {{5, "['a', 'c', 'b', 'e', 'd']"},
                    {5, "['a', 'd', 'e', 'c', 'b']"},
                    {8, "['b', 'e', 'd', 'a', 'c']"},
                    {3, "['c', 'a', 'b', 'e', 'd']"},
                    {7, "['c', 'a', 'e', 'b', 'd']"},
                    {2, "['c', 'b', 'a', 'd', 'e']"},
                    {7, "['d', 'c', 'e', 'b', 'a']"},
                    {8, "['e', 'b', 'a', 'd', 'c']"}}};
    expect(&election, 80,
           "q  Which?\n"
           "    rule        rule version 1: ranked (Schulze), unranked options last\n"
           "    voted       8 of 8 members (weight 45 in all)\n"
           "    1.  e  won  E\n"
           "    2.  a       A\n"
           "    3.  c       C\n"
           "    4.  b       B\n"
           "    5.  d       D\n"
           "\n"
           "    Votes that prefer the row to the column (* wins the pair):\n"
           "          1   2   3   4   5\n"
           "     1 e     23* 21  27* 31*\n"
           "     2 a 22      26* 20  30*\n"
           "     3 c 24* 19      29* 17\n"
           "     4 b 18  25* 16      33*\n"
           "     5 d 14  15  28* 12\n"
           "\n"
           "    outcome     passed\n"
           "    why         e won\n"
           "                e beats d 31 to 14, d beats c 28 to 17 and c beats e 24 to 21: a\n"
           "                cycle, in which the weakest victory, c over e, gives way\n");
}

static void nothing_is_out_before_the_first_vote(void **state)
{
    (void)state;
    const struct election election = {
        .policy = "'method': 'ranked', 'unranked': 'last'",
        .question = "'options': [" OPTION("a", "A") ", " OPTION("b", "B") "]",
        .ballots = {{1, NULL}},
        .is_open = true};
    expect(&election, 80,
           "q  Which?\n"
           "    rule        rule version 1: ranked (Schulze), unranked options last,\n"
           "                fraction that prefers the option to none of these > 1/2\n"
           "    voted       0 of 1 members\n"
           "    -   a     A\n"
           "    -   b     B\n"
           "\n"
           "    Votes that prefer the row to the column (* wins the pair):\n"
           "             1   2   3\n"
           "     1 a         0   0\n"
           "     2 b     0       0\n"
           "     3 none  0   0\n"
           "\n"
           "    as of now   failed\n"
           "    why         no option is preferred to \"None of these\" by enough voters\n");
}

/* b has 9 to 3 against "Keep it", which is exactly three quarters, and a has 7 to 5. */
static void options_behind_none_are_out(void **state)
{
    (void)state;
    const struct election election = {
        .policy = "'method': 'ranked', 'unranked': 'last', 'pass': [3, 4, '>=']",
        .question = "'none': 'Keep it', 'options': [" OPTION("a", "A") ", " OPTION("b", "B") "]",
        .ballots = {
            {7, "['a', 'b', 'none']"}, {2, "['b', 'none', 'a']"}, {3, "['none', 'b', 'a']"}}};
    expect(&election, 80,
           "q  Which?\n"
           "    rule        rule version 1: ranked (Schulze), unranked options last,\n"
           "                fraction that prefers the option to none of these >= 3/4\n"
           "    voted       3 of 3 members (weight 12 in all)\n"
           "    1.  b     won  B\n"
           "    out a          A\n"
           "\n"
           "    Votes that prefer the row to the column (* wins the pair):\n"
           "             1   2   3\n"
           "     1 b         5   9*\n"
           "     2 a     7*      7*\n"
           "     3 none  3   5\n"
           "\n"
           "    outcome     passed\n"
           "    why         b won\n"
           "                a is out: 7 prefer it to \"Keep it\", and 5 the reverse (at least\n"
           "                three quarters needed)\n");
    expect(&election, 40,
           "q  Which?\n"
           "    rule        rule version 1: ranked\n"
           "                (Schulze), unranked\n"
           "                options last, fraction\n"
           "                that prefers the option\n"
           "                to none of these >= 3/4\n"
           "    voted       3 of 3 members (weight\n"
           "                12 in all)\n"
           "    1.  b     won  B\n"
           "    out a          A\n"
           "\n"
           "    Votes that prefer the row to the\n"
           "    column (* wins the pair):\n"
           "             1   2   3\n"
           "     1 b         5   9*\n"
           "     2 a     7*      7*\n"
           "     3 none  3   5\n"
           "\n"
           "    outcome     passed\n"
           "    why         b won\n"
           "                a is out: 7 prefer it to\n"
           "                \"Keep it\", and 5 the\n"
           "                reverse (at least three\n"
           "                quarters needed)\n");
}

/* The food for a party, from Wikipedia's article on the single transferable vote. */
static void stages_are_a_table(void **state)
{
    (void)state;
    const struct election election = {
        .policy = "'method': 'stv', 'tie': 'listed'",
        .question = "'winners': 3, 'options': [" OPTION("orange", "Orange") ", " OPTION(
            "pear",
            "Pear") ", " OPTION("chocolate",
                                "Chocolate") ", " OPTION("strawberry",
                                                         "Strawberry") ", " OPTION("burger",
                                                                                   "Burger") "]",
        .ballots = {{4, "['orange']"},
                    {2, "['pear', 'orange']"},
                    {8, "['chocolate', 'strawberry']"},
                    {4, "['chocolate', 'burger']"},
                    {1, "['strawberry']"},
                    {1, "['burger']"}}};
    expect(&election, 80,
           "q  Which?\n"
           "    rule        rule version 1: single transferable vote (Scottish rule), ties\n"
           "                by the listed order\n"
           "    voted       6 of 6 members (weight 20 in all)\n"
           "    quota       the quota for each of the 3 seats is 6 of 20 votes\n"
           "\n"
           "    stage            1         2     3     4\n"
           "                 first   surplus   out   out\n"
           "    chocolate       12*        6     6     6\n"
           "    orange           4         4     6*    6\n"
           "    strawberry       1         5     5     5*\n"
           "    burger           1         3     3\n"
           "    pear             2         2\n"
           "    to nobody        0         0     0     3\n"
           "\n"
           "    stages      stage 1: first preferences: chocolate has the quota and is\n"
           "                elected\n"
           "                stage 2: chocolate has 6 more than the quota, which move on\n"
           "                (strawberry +4, burger +2)\n"
           "                stage 3: pear goes out with the fewest votes (2), which move on\n"
           "                (orange +2), so orange has the quota and is elected\n"
           "                stage 4: burger goes out with the fewest votes (3), but no\n"
           "                ballot names another one that is still in, so no more options\n"
           "                are left than seats, and strawberry is elected\n"
           "    outcome     passed\n"
           "    why         chocolate, orange and strawberry won\n"
           "                strawberry did not reach the quota, but no other option was left\n");
}

/* a has 9 of 16 votes and the quota is 6, so each paper moves on with the value 3/9: b gets 7 x
 * 0.33333, and c 2 x 0.33333. */
static void split_votes_have_decimals_and_tables_wrap(void **state)
{
    (void)state;
    const struct election election = {
        .policy = "'method': 'stv', 'tie': 'listed'",
        .question = "'winners': 2, " ABC,
        .ballots = {{7, "['a', 'b']"}, {2, "['a', 'c']"}, {3, "['b']"}, {4, "['c']"}}};
    expect(&election, 42,
           "q  Which?\n"
           "    rule        rule version 1: single\n"
           "                transferable vote\n"
           "                (Scottish rule), ties by\n"
           "                the listed order\n"
           "    voted       4 of 4 members (weight 16\n"
           "                in all)\n"
           "    quota       the quota for each of the\n"
           "                2 seats is 6 of 16 votes\n"
           "\n"
           "    stage            1         2\n"
           "                 first   surplus\n"
           "    a                9*        6\n"
           "    b                3         5.33331\n"
           "    c                4         4.66666\n"
           "    to nobody        0         0\n"
           "    rounded off      0         0.00003\n"
           "\n"
           "    stage          3\n"
           "                 out\n"
           "    a              6\n"
           "    b              5.33331*\n"
           "    c\n"
           "    to nobody      4.66666\n"
           "    rounded off    0.00003\n"
           "\n"
           "    stages      stage 1: first\n"
           "                preferences: a has the\n"
           "                quota and is elected\n"
           "                stage 2: a has 3 more than\n"
           "                the quota, which move on\n"
           "                (b +2.33331, c +0.66666)\n"
           "                stage 3: c goes out with\n"
           "                the fewest votes\n"
           "                (4.66666), but no ballot\n"
           "                names another one that is\n"
           "                still in, so no more\n"
           "                options are left than\n"
           "                seats, and b is elected\n"
           "    outcome     passed\n"
           "    why         a and b won\n"
           "                b did not reach the quota,\n"
           "                but no other option was\n"
           "                left\n");
}

/* v3 does not vote, and delegates to v0. */
static void carried_votes_are_told_apart(void **state)
{
    (void)state;
    struct election election = {
        .policy = "'method': 'approval', 'pass': [1, 2, '>']",
        .question = ABC,
        .poll = ", 'delegation': {'steps': 1}",
        .ballots = {{1, "['a']"}, {1, "['a', 'b']"}, {1, "['c']"}, {1, NULL}},
        .delegate = "v0"};
    expect(&election, 80,
           "q  Which?\n"
           "    rule        rule version 1: approvals / (ballots without abstentions) > 1/2\n"
           "    voted       3 of 4 members, and 1 by delegates\n"
           "    a  A  ██████████████████████████████│░░░░░░░░░░  3 (1 by delegates)  won\n"
           "    b  B  ██████████░░░░░░░░░░░░░░░░░░░░│░░░░░░░░░░  1\n"
           "    c  C  ██████████░░░░░░░░░░░░░░░░░░░░│░░░░░░░░░░  1\n"
           "                                        │ 3 of 4 needed\n"
           "    members     of 4 members, 3 answered and 0 abstained in person, 1 voted by\n"
           "                proxy, and 0 did not vote\n"
           "    outcome     passed\n"
           "    why         a won: no other option has the 3 votes that are needed\n"
           "\n"
           "    delegations delegates voted for 1 absent member: v0 for 1\n"
           "                votes by delegates do not count for the quorum\n");
    election.is_open = true;
    expect(&election, 80,
           "q  Which?\n"
           "    rule        rule version 1: approvals / (ballots without abstentions) > 1/2\n"
           "    voted       3 of 4 members\n"
           "    a  A  ███████████████████████████│░░░░░░░░░░░░░  2  leads\n"
           "    b  B  █████████████░░░░░░░░░░░░░░│░░░░░░░░░░░░░  1\n"
           "    c  C  █████████████░░░░░░░░░░░░░░│░░░░░░░░░░░░░  1\n"
           "                                     │ 2 of 3 needed\n"
           "    as of now   passed\n"
           "    why         a would win if the poll closed now: no other option has the 2\n"
           "                votes that are needed\n"
           "\n"
           "    delegations delegations count when the poll closes: the figures are those of\n"
           "                members who voted themselves\n");
}

static void an_open_stv_count_has_first_preferences(void **state)
{
    (void)state;
    const struct election election = {.policy = "'method': 'stv', 'tie': 'listed'",
                                      .question = "'winners': 2, " ABC,
                                      .ballots = {{2, "['a', 'b']"}, {1, "['c']"}},
                                      .is_open = true};
    expect(&election, 80,
           "q  Which?\n"
           "    rule        rule version 1: single transferable vote (Scottish rule), ties\n"
           "                by the listed order\n"
           "    voted       2 of 2 members (weight 3 in all)\n"
           "    a  A  ███████████████████████████░░░░░░░░░░░░░  2\n"
           "    c  C  █████████████░░░░░░░░░░░░░░░░░░░░░░░░░░░  1\n"
           "    b  B  ░░░░░░░░░░░░░░░░░░░░░░░░░░░░░░░░░░░░░░░░  0\n"
           "    as of now   not counted yet\n"
           "    why         only first preferences are known so far: the votes are\n"
           "                transferred when the poll closes\n");
}

/* Without a share to reach, the rule says only that the most approvals win. */
static void the_most_approvals_win(void **state)
{
    (void)state;
    const struct election election = {.policy = "'method': 'approval', 'pass': [0, 1, '>=']",
                                      .question = "'options': [" AB "]",
                                      .ballots = {{2, "['a']"}, {1, "['b']"}}};
    expect(&election, 80,
           "q  Which?\n"
           "    rule        rule version 1: the most approvals\n"
           "    voted       2 of 2 members (weight 3 in all)\n"
           "    a  A  █████████████│██████████████░░░░░░░░░░░░░  2  won\n"
           "    b  B  █████████████│░░░░░░░░░░░░░░░░░░░░░░░░░░░  1\n"
           "                       │ 1 of 3 needed\n"
           "    outcome     passed\n"
           "    why         a won, with the most votes\n");
}

/* a and b are first for one voter each, and c is last for both. So c has the third place, as in the
 * table. A title that only repeats the id is left out. */
static void places_are_the_numbers_of_the_table(void **state)
{
    (void)state;
    const struct election election = {
        .policy = "'method': 'ranked', 'unranked': 'last', 'none': false",
        .question = "'options': [" OPTION("a", "a") ", " OPTION("b", "B") ", " OPTION("c", "c") "]",
        .ballots = {{1, "['a', 'b', 'c']"}, {1, "['b', 'a', 'c']"}}};
    expect(&election, 80,
           "q  Which?\n"
           "    rule        rule version 1: ranked (Schulze), unranked options last\n"
           "    voted       2 of 2 members\n"
           "    1.  a  tied\n"
           "    1.  b  tied  B\n"
           "    3.  c\n"
           "\n"
           "    Votes that prefer the row to the column (* wins the pair):\n"
           "          1   2   3\n"
           "     1 a      1   2*\n"
           "     2 b  1       2*\n"
           "     3 c  0   0\n"
           "\n"
           "    outcome     tied\n"
           "    why         as many voters prefer a to b as b to a: 1\n"
           "                a and b are tied for 1 seat, and no rule for ties was declared,\n"
           "                so nothing is decided\n"
           "                to decide, vote again on a and b, or on all options\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(approval_has_a_line_to_reach),
        cmocka_unit_test(a_tie_says_what_to_do),
        cmocka_unit_test(a_cycle_gives_way_where_it_is_weakest),
        cmocka_unit_test(nothing_is_out_before_the_first_vote),
        cmocka_unit_test(options_behind_none_are_out),
        cmocka_unit_test(stages_are_a_table),
        cmocka_unit_test(split_votes_have_decimals_and_tables_wrap),
        cmocka_unit_test(carried_votes_are_told_apart),
        cmocka_unit_test(the_most_approvals_win),
        cmocka_unit_test(places_are_the_numbers_of_the_table),
        cmocka_unit_test(an_open_stv_count_has_first_preferences),
    };
    (void)text_start(); /* widths of characters */
    return cmocka_run_group_tests(tests, NULL, NULL);
}

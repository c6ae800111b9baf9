/* Compares the auditor with the state machine on small random elections with several options: few
 * voters and options, so that ties are frequent, with weights, delegations, vetoes, reviews,
 * revotes and early closing. For each decision both must have the same figures. They share no code
 * for these. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "unit/support/machine_audit.h"
#include "unit/support/random_rule.h"

#define MEMBERS   6u
#define ELECTIONS 100u
#define SEEDS     16u
#define TEXT      1024u

static struct machine_fixture fixture;
static const char *const members[MEMBERS] = {"m0", "m1", "m2", "m3", "m4", "m5"};

/* Numbers of elections with each property, to check that the test covers all of them. */
static unsigned tied, early, carried, vetoed, passed, revoked;

/* --- Texts --- */

struct text {
    char bytes[TEXT];
    size_t size;
};

static void append(struct text *text, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

static void append(struct text *text, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    int size = vsnprintf(text->bytes + text->size, TEXT - text->size, format, arguments);
    va_end(arguments);
    assert_true(size >= 0 && (size_t)size < TEXT - text->size);
    text->size += (size_t)size;
}

static bool accepted(void)
{
    return strcmp(json_string_value(machine_at(fixture.replies, "0.code")), "ok") == 0;
}

/* --- The rule --- */

enum method {
    APPROVAL,
    SCORE,
    RANKED,
    STV
};

struct election {
    unsigned number;
    enum method method;
    unsigned options, seats;
    bool gates; /* has vetoes and reviews */
    bool plain; /* the poll also has the question `r`, which is yes or no */
    bool none;
    unsigned max; /* score */
};

static void add_method(struct text *policy, struct election *election)
{
    static const char *const passes[] = {"[1, 2, '>']", "[1, 2, '>=']", "[0, 1, '>=']",
                                         "[1, 3, '>=']", "[2, 3, '>=']"};
    static const char *const bases[] = {"decisive", "cast", "eligible"};
    const char *pass = passes[random_in(0, 4)]; /* ranked refuses two of them */
    election->none = false;
    switch (election->method) {
    case APPROVAL:
        append(policy, "'method': 'approval', 'pass': %s, 'base': '%s'", pass,
               bases[random_in(0, 2)]);
        if (random_one_in(4)) {
            append(policy, ", 'most': %u", random_in(1, 2));
        }
        break;
    case SCORE:
        election->max = random_in(1, 4);
        append(policy, "'method': 'score', 'pass': %s, 'min': 0, 'max': %u", pass, election->max);
        break;
    case RANKED:
        election->none = random_one_in(2);
        append(policy, "'method': 'ranked', 'unranked': '%s', 'none': %s",
               random_one_in(2) ? "skip" : "last", election->none ? "true" : "false");
        if (election->none && random_one_in(2)) {
            append(policy, ", 'pass': %s", pass);
        }
        break;
    case STV:
        append(policy, "'method': 'stv'");
    }
}

static void add_gates(struct text *policy)
{
    append(policy,
           ", 'veto': {'class': 'v', 'trigger': 'explicit', 'reject': [2, 3], 'revise': [1, 3], "
           "'share_of': '%s', 'justification': 0}",
           random_one_in(2) ? "roll" : "answered");
    append(policy, ", 'experts': {'domain': 'x', 'approvals': %u, 'objections': %u}",
           random_in(0, 1), random_in(0, 1));
}

/* Puts the next version of the policy. */
static void put_policy(struct election *election)
{
    do {
        struct text policy = {.size = 0};
        election->method = (enum method)random_in(APPROVAL, STV);
        election->options = random_in(2, 5);
        election->seats = random_one_in(2) ? 1 : random_in(1, election->options - 1);
        add_method(&policy, election);
        if (election->method == STV || random_one_in(2)) {
            append(&policy, ", 'tie': 'listed'");
        }
        election->gates = election->method != STV && election->seats == 1 && random_one_in(3);
        if (election->gates) {
            add_gates(&policy);
        }
        if (random_one_in(3)) {
            append(&policy, ", 'quorum': [%u, 2, '%s']", random_in(1, 2),
                   random_one_in(2) ? "heads" : "weight");
        }
        if (random_one_in(2)) {
            append(&policy, ", 'revote': 'final', 'early_close': {'min_open_ms': 0}");
        }
        (void)machine_submit(&fixture, "chair", "policy.put", "{'id': 'rule', 'policy': {%s}}",
                             policy.bytes);
    } while (!accepted());
}

/* Opens the poll. Returns false if it was refused, because nobody could pass a gate. */
static bool open_poll(struct election *election)
{
    struct text options = {.size = 0};
    struct text more = {.size = 0};
    for (unsigned i = 0; i < election->options; i++) {
        append(&options, "%s{'id': '%c', 'title': 'T'}", i == 0 ? "" : ", ", (char)('a' + i));
    }
    election->plain = random_one_in(4);
    if (random_one_in(2)) {
        append(&more, ", 'delegation': {'steps': %u, 'quorum': %s}", random_in(1, 3),
               random_one_in(2) ? "true" : "false");
    }
    (void)machine_submit(
        &fixture, "chair", "poll.open",
        "{'id': 'e%u', 'title': 'P', 'open_for_ms': 1000, 'category': 'c%u', "
        "'classes': ['a'], 'questions': [{'id': 'q', 'title': 'Q', 'policy': 'rule', "
        "'winners': %u, 'options': [%s]} %s] %s}",
        election->number, random_in(0, 1), election->seats, options.bytes,
        election->plain ? ", {'id': 'r', 'title': 'R', 'policy': 'simple-majority'}" : "",
        more.bytes);
    return accepted();
}

/* --- Ballots --- */

/* Writes the options in groups of equal rank, the best first. Leaves out some of them. */
static void add_ranking(struct text *answer, const struct election *election)
{
    unsigned places = election->options + (election->none ? 1 : 0);
    unsigned ranks[8];
    const char *comma = "";
    for (unsigned i = 0; i < places; i++) {
        ranks[i] = random_in(0, 5);
    }
    append(answer, "[");
    for (unsigned rank = 1; rank <= 5; rank++) {
        const char *inner = "";
        for (unsigned i = 0; i < places; i++) {
            if (ranks[i] != rank) {
                continue;
            }
            bool alone = election->method == STV;
            append(answer, "%s%s'%.4s'", inner[0] != '\0' ? inner : comma,
                   inner[0] == '\0' && !alone ? "[" : "",
                   i == election->options ? "none" : (const char[]){(char)('a' + i), '\0'});
            inner = ", ";
            comma = ", ";
        }
        append(answer, "%s", inner[0] != '\0' && election->method != STV ? "]" : "");
    }
    append(answer, "]");
}

static void add_answer(struct text *answer, const struct election *election)
{
    if (random_one_in(8)) {
        append(answer, "'abstain'");
    } else if (election->method == SCORE) {
        for (unsigned i = 0; i < election->options; i++) {
            append(answer, "%s'%c': %u", i == 0 ? "{" : ", ", (char)('a' + i),
                   random_in(0, election->max));
        }
        append(answer, "}");
    } else if (election->method == APPROVAL) {
        const char *comma = "";
        append(answer, "[");
        for (unsigned i = 0; i < election->options; i++) {
            if (random_one_in(3)) {
                append(answer, "%s'%c'", comma, (char)('a' + i));
                comma = ", ";
            }
        }
        append(answer, "]");
    } else {
        add_ranking(answer, election);
    }
}

static void vote(const struct election *election)
{
    struct text answer = {.size = 0};
    char option = (char)('a' + random_in(0, election->options - 1));
    add_answer(&answer, election);
    if (election->gates && random_one_in(3)) {
        append(&answer, ", 'veto': ['%c']", option);
    }
    if (election->gates && random_one_in(3)) {
        append(&answer, ", 'review': {'%c': '%s'}", option,
               random_one_in(4) ? "object" : "approve");
    }
    const char *member = members[random_in(0, MEMBERS - 1)];
    const char *plain = !election->plain || random_one_in(4) ? ""
                        : random_one_in(3)                   ? ", {'q': 'r', 'a': 'no'}"
                                                             : ", {'q': 'r', 'a': 'yes'}";
    (void)machine_submit(&fixture, member, "ballot.cast",
                         "{'poll': 'e%u', 'answers': [{'q': 'q', 'a': %s} %s]}", election->number,
                         answer.bytes, plain);
}

/* --- Delegations and members --- */

static void delegate(const struct election *election)
{
    struct text scope = {.size = 0};
    const char *member = members[random_in(0, MEMBERS - 1)];
    switch (random_in(0, 2)) {
    case 0:
        append(&scope, ", 'poll': 'e%u'", election->number);
        break;
    case 1:
        append(&scope, ", 'category': 'c%u'", random_in(0, 1));
        break;
    default:
        break;
    }
    if (random_one_in(6)) {
        (void)machine_submit(&fixture, member, "delegation.end", "{%s}",
                             scope.size == 0 ? "" : scope.bytes + 2);
        return;
    }
    if (random_one_in(4)) {
        append(&scope, ", 'until': %llu", (unsigned long long)fixture.time_ms + random_in(0, 20));
    }
    if (random_one_in(8)) {
        (void)machine_submit(&fixture, member, "delegation.set", "{'to': null %s}", scope.bytes);
    } else {
        (void)machine_submit(&fixture, member, "delegation.set", "{'to': '%s' %s}",
                             members[random_in(0, MEMBERS - 1)], scope.bytes);
    }
}

/* The class `a` votes, the class `v` has a veto, and others can be experts only. */
static void change_member(void)
{
    static const char *const classes[] = {"'a'", "'a'", "'a', 'v'", "'v'"};
    (void)machine_submit(&fixture, "chair", "member.update",
                         "{'id': '%s', 'weight': %u, 'classes': [%s], 'roles': [%s]}",
                         members[random_in(0, MEMBERS - 1)], random_in(1, 3),
                         classes[random_in(0, 3)], random_one_in(3) ? "'expert:x'" : "");
}

/* --- Elections --- */

/* Closes the poll if it is due, or if no vote can change its outcome. */
static void close_due(void)
{
    machine_add(&fixture, "chair", "member.update", "{'id': 'chair'}");
    (void)machine_close_due(&fixture);
}

/* Gives the decision on a question to the auditor, which compares it. */
static void compare(const struct election *election, const char *question, bool closed_early)
{
    json_t *decision = machine_ask(&fixture, "decision.get", "{'poll': 'e%u', 'question': '%s'}",
                                   election->number, question);
    machine_audit_decision(&fixture, decision);
    const char *outcome = json_string_value(machine_at(decision, "outcome"));
    const json_t *delegation = machine_at(decision, "delegation");
    tied += strcmp(outcome, "tied") == 0;
    vetoed += strcmp(outcome, "rejected_by_veto") == 0 || strcmp(outcome, "to_revision") == 0;
    passed += strcmp(outcome, "passed") == 0;
    early += closed_early;
    carried += !json_is_null(delegation) &&
               json_integer_value(machine_at(delegation, "carried.0")) > 0;
    revoked += !json_is_null(delegation) &&
               json_integer_value(machine_at(delegation, "lost.revoked")) > 0;
    json_decref(decision);
}

static void hold_election(unsigned number)
{
    struct election election = {.number = number};
    change_member();
    put_policy(&election);
    if (!open_poll(&election)) {
        return;
    }
    for (unsigned i = random_in(0, 14); i > 0; i--) {
        fixture.time_ms += random_in(0, 2);
        if (random_one_in(4)) {
            delegate(&election);
        } else {
            vote(&election);
        }
        if (random_one_in(3)) {
            close_due();
        }
    }
    if (number + 5 >= ELECTIONS) {
        (void)machine_submit(&fixture, "chair", "member.revoke", "{'id': '%s'}",
                             members[random_in(0, MEMBERS - 1)]);
    }
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'e%u'}", number);
    bool is_open = strcmp(json_string_value(machine_at(poll, "state")), "open") == 0;
    json_decref(poll);
    if (is_open && random_one_in(10)) {
        (void)machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'e%u', 'reason': 'r'}", number);
    } else if (is_open) {
        (void)machine_ok(&fixture, "chair", "poll.close", "{'id': 'e%u'}", number);
    }
    compare(&election, "q", !is_open);
    if (election.plain) {
        compare(&election, "r", !is_open);
    }
}

static void begin(void)
{
    machine_audit_open(&fixture, NULL, 4);
    for (unsigned i = 0; i < MEMBERS; i++) {
        machine_sign_with(&fixture, members[i], members[i]);
        (void)machine_ok(&fixture, "chair", "member.admit",
                         "{'id': '%s', 'key': '%s', 'classes': ['a'], 'roles': []}", members[i],
                         machine_real_key(members[i]));
    }
}

static void auditor_and_state_machine_agree(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        print_message("seed %llu\n", (unsigned long long)seed);
        random_seed(seed);
        begin();
        for (unsigned i = 0; i < ELECTIONS; i++) {
            hold_election(i);
        }
        assert_int_equal(audit_finish(fixture.auditor), CONCLAVE_OK);
        machine_close(&fixture);
    }
    print_message(
        "%u tied, %u closed early, %u with carried votes, %u vetoed, %u passed, %u revoked\n", tied,
        early, carried, vetoed, passed, revoked);
    assert_true(tied > 20 && early > 20 && carried > 100 && vetoed > 5 && passed > 300 &&
                revoked > 0);
}

/* Setting a further delegation removes the expired ones. They do not return if log time is set
 * back. */
static void removed_delegations_do_not_return(void **state)
{
    static const char *const admitted[] = {"ann", "bob", "cyd"};
    (void)state;
    machine_audit_open(&fixture, NULL, 4);
    for (unsigned i = 0; i < 3; i++) {
        machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'}", admitted[i],
                   machine_real_key(admitted[i]));
        machine_sign_with(&fixture, admitted[i], admitted[i]);
        machine_ok(&fixture, admitted[i], "delegation.set", "{'to': 'chair', 'until': %llu}",
                   (unsigned long long)machine_now(&fixture) + 5000);
    }
    fixture.time_ms += 10000;
    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'chair', 'category': 'other'}");
    machine_set_back(&fixture, 9000);
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'late', 'title': 'P', 'open_for_ms': 1000, 'delegation': {}, 'questions': "
               "[{'id': 'q', 'title': 'Q', 'policy': 'simple-majority'}]}");
    machine_ok(&fixture, "chair", "ballot.cast",
               "{'poll': 'late', 'answers': [{'q': 'q', 'a': 'yes'}]}");
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'late'}");
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'late'}");
    machine_expect_at(poll, "delegation.carried", "[2, 2]"); /* bob and cyd */
    json_decref(poll);
    machine_audit_finish(&fixture);
    machine_close(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(auditor_and_state_machine_agree),
                                       cmocka_unit_test(removed_delegations_do_not_return)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}

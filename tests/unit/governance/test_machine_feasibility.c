/* Tests that impossible policies and polls are refused, and that all accepted ones work.
 *
 * The second part uses random policies, rolls and polls. Every member on the roll must be able to
 * cast a ballot that answers every question, either in favour or against with every possible veto.
 * If all are in favour, every question must pass. The seeds are fixed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "governance/policy/policy.h"
#include "unit/support/machine_fixture.h"
#include "unit/support/random_rule.h"

static struct machine_fixture fixture;

/* --- Refusals --- */

#define POLICY "{'id': 'p', 'policy': {%s}}"
#define YESNO  "'method': 'yesno', 'pass': [1, 2, '>']"
#define SCORE  "'method': 'score', 'min': 1, 'max': 5, 'pass': [1, 2, '>']"
#define VETO(trigger_)                                                                       \
    "'veto': {'class': 'c', 'trigger': " trigger_ ", 'share_of': 'roll', 'reject': [1, 1], " \
    "'revise': [1, 2]}"
#define DOMAIN_41 "d1234567890123456789012345678901234567890"

/* Policies that cannot work, each with the field that the error message names, and similar ones
 * that can. */
static const struct {
    const char *impossible;
    const char *field;
    const char *possible;
} policies[] = {
    {"'method': 'yesno', 'pass': [1, 1, '>']", "pass", "'method': 'yesno', 'pass': [1, 1, '>=']"},
    {"'method': 'yesno', 'pass': [5, 5, '>']", "pass", "'method': 'yesno', 'pass': [4, 5, '>']"},
    {YESNO ", 'rationale': {'mode': 'required', 'max': 0}", "rationale.max",
     YESNO ", 'rationale': {'mode': 'required', 'max': 1}"},
    {YESNO ", 'rationale': {'mode': 'optional', 'max': 0}", "rationale.max",
     YESNO ", 'rationale': {'mode': 'none', 'max': 0}"},
    {YESNO ", 'rationale': {'mode': 'optional', 'max': 8, 'sections': ['Risk:', 'Cost']}",
     "rationale.sections",
     YESNO ", 'rationale': {'mode': 'optional', 'max': 9, 'sections': ['Risk:', 'Cost']}"},
    {YESNO ", 'rationale': {'mode': 'required', 'max': 4, 'sections': ['Risk:', 'Risk']}",
     "rationale.sections",
     YESNO ", 'rationale': {'mode': 'required', 'max': 5, 'sections': ['Risk:', 'Risk', 'Risk:']}"},
    {SCORE ", " VETO("['score', 5]"), "veto.trigger", SCORE ", " VETO("['score', 4]")},
    {YESNO ", 'experts': {'domain': '" DOMAIN_41 "x', 'approvals': 1, 'objections': 0}",
     "experts.domain",
     YESNO ", 'experts': {'domain': '" DOMAIN_41 "', 'approvals': 1, 'objections': 0}"},
};

static void impossible_policies_are_refused(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof policies / sizeof policies[0]; i++) {
        const char *message = machine_refused(&fixture, "bad_value", "chair", "policy.put", POLICY,
                                              policies[i].impossible);
        assert_non_null(strstr(message, policies[i].field));
        machine_ok(&fixture, "chair", "policy.put", POLICY, policies[i].possible);
    }
}

#define POLL "{'id': '%s', 'title': 'P', 'open_for_ms': 1000, 'questions': [%s]}"

/* Policies from before the upgrade cannot be used after it. */
static void earlier_versions_accept_impossible_policies(void **state)
{
    (void)state;
    static const char question[] = "{'id': 'q', 'title': 'Q', 'policy': 'p'}";
    for (size_t i = 0; i < sizeof policies / sizeof policies[0]; i++) {
        machine_ok(&fixture, "chair", "policy.put", POLICY, policies[i].impossible);
    }
    machine_ok(&fixture, "chair", "policy.put", POLICY, policies[0].impossible);
    machine_ok(&fixture, "chair", "poll.open", POLL, "before", question);
    machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules': 4}");
    assert_non_null(strstr(
        machine_refused(&fixture, "bad_value", "chair", "poll.open", POLL, "after", question),
        "policy \"p\""));
    machine_ok(&fixture, "chair", "policy.put", POLICY, policies[0].possible);
    machine_ok(&fixture, "chair", "poll.open", POLL, "after", question);
}

static void a_poll_needs_its_experts(void **state)
{
    (void)state;
    static const char question[] = "{'id': 'q', 'title': 'Q', 'policy': 'expert-review'}";
    static const char admit[] =
        "{'id': '%s', 'key': '%s', 'classes': ['c'], 'roles': ['expert:technical']}";
    machine_ok(&fixture, "chair", "member.admit", admit, "ann", machine_key("ann"));
    machine_ok(&fixture, "chair", "member.admit", admit, "bob", machine_key("bob"));
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'status': 'suspended'}");
    const char *message =
        machine_refused(&fixture, "bad_value", "chair", "poll.open", POLL, "p", question);
    assert_string_equal(message, "question \"q\" needs 2 approvals; active members in the group "
                                 "\"expert:technical\": 1. Add more, or take another policy");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'status': 'active'}");
    machine_ok(&fixture, "chair", "poll.open", POLL, "p", question);
}

/* Opens a poll with this number of questions, each of which requires a rationale of 2,000 bytes.
 * Returns the code of the reply. */
static const char *open_long(unsigned questions)
{
    char text[LIMIT_QUESTIONS * 64] = "";
    size_t size = 0;
    for (unsigned i = 0; i < questions; i++) {
        size += (size_t)snprintf(text + size, sizeof text - size,
                                 "%s{'id': 'q%u', 'title': 'Q', 'policy': 'long'}",
                                 i == 0 ? "" : ", ", i);
    }
    json_t *reply = machine_submit(&fixture, "chair", "poll.open", POLL, "p", text);
    return json_string_value(json_object_get(reply, "code"));
}

/* Answers with 32 x 2,000 = 64,000 bytes leave 1,536 of 65,536 bytes for the rest of the ballot. 33
 * x 2,000 bytes are too many. */
static void ballots_fit_their_poll(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "policy.put",
               "{'id': 'long', 'policy': {" YESNO
               ", 'rationale': {'mode': 'required', 'min': 2000}}}");
    assert_string_equal(open_long(64), "limit_reached");
    assert_string_equal(open_long(33), "limit_reached");
    assert_string_equal(open_long(32), "ok");
}

/* --- Everything that is accepted works --- */

#define POLICIES  6u
#define QUESTIONS LIMIT_QUESTIONS

static const char *const class_names[] = {"c0", "c1", "nobody"};
static const char *const domain_names[] = {"d0", "d1"};

/* The accepted policies of the run. */
static struct policy accepted[POLICIES];
static uint32_t accepted_count;

static struct policy random_policy(void)
{
    static const uint32_t lengths[] = {0, 0, 4, 60, 900, 4000, LIMIT_RATIONALE_BYTES};
    struct policy policy = {.rule = random_rule(10),
                            .veto_class = slice_of_text(class_names[random_in(0, 2)]),
                            .justification_min = lengths[random_in(0, 5)],
                            .expert_domain = slice_of_text(domain_names[random_in(0, 1)]),
                            .rationale = (enum rationale_mode)random_in(1, 3),
                            .rationale_min = lengths[random_in(0, 5)],
                            .rationale_max = lengths[random_in(1, 6)],
                            .section_count = random_one_in(4) ? 2 : 0,
                            .sections = {slice_of_text("Risks"), slice_of_text("Costs:")},
                            .revote_allowed = random_one_in(2)};
    policy.early_close = !policy.revote_allowed && random_one_in(2);
    return policy;
}

static void put_policies(void)
{
    accepted_count = 0;
    for (uint32_t i = 0; i < POLICIES; i++) {
        struct policy policy = random_policy();
        struct buffer packed;
        buffer_init(&packed, LIMIT_COMMAND_BYTES);
        policy_write(&packed, &policy);
        json_t *map = machine_unpack(buffer_slice(&packed));
        char *text = json_dumps(map, 0);
        json_t *reply = machine_submit(&fixture, "chair", "policy.put",
                                       "{'id': 'r%u', 'policy': %s}", accepted_count, text);
        if (strcmp(json_string_value(json_object_get(reply, "code")), "ok") == 0) {
            accepted[accepted_count++] = policy;
        }
        free(text);
        json_decref(map);
        buffer_close(&packed);
    }
}

static void admit_members(void)
{
    for (uint32_t i = random_in(0, 5); i > 0; i--) {
        char id[16];
        snprintf(id, sizeof id, "m%u", i);
        machine_ok(&fixture, "chair", "member.admit",
                   "{'id': '%s', 'key': '%s', 'weight': %u, 'classes': [%s], 'roles': [%s]}", id,
                   machine_key(id), random_in(1, 9), random_one_in(2) ? "'c0'" : "'c0', 'c1'",
                   random_one_in(3) ? "" : "'expert:d0', 'expert:d1'");
    }
}

/* The policy of each question in the current polls. */
static uint32_t asked[QUESTIONS];
static uint32_t asked_count;

/* Opens two polls with the same questions. Returns false if they are refused. */
static bool open_polls(unsigned round)
{
    char text[QUESTIONS * 64] = "";
    size_t size = 0;
    asked_count = random_one_in(5) ? random_in(1, QUESTIONS) : random_in(1, 4);
    for (uint32_t i = 0; i < asked_count; i++) {
        asked[i] = random_in(0, accepted_count - 1);
        size += (size_t)snprintf(text + size, sizeof text - size,
                                 "%s{'id': 'q%u', 'title': 'Q', 'policy': 'r%u'}",
                                 i == 0 ? "" : ", ", i, asked[i]);
    }
    const char *classes = random_one_in(2)   ? ""
                          : random_one_in(3) ? ", 'classes': ['c1']"
                                             : ", 'classes': ['c0']";
    bool opened = false;
    for (unsigned against = 0; against < 2; against++) {
        json_t *reply = machine_submit(&fixture, "chair", "poll.open",
                                       "{'id': 'p%u-%u', 'title': 'P', 'open_for_ms': 100000, "
                                       "'questions': [%s]%s}",
                                       round, against, text, classes);
        bool ok = strcmp(json_string_value(json_object_get(reply, "code")), "ok") == 0;
        assert_true(against == 0 || ok == opened);
        opened = ok;
    }
    return opened;
}

static bool has_text(const json_t *array, struct slice text)
{
    size_t i;
    const json_t *item;
    json_array_foreach(array, i, item)
    {
        if (slice_is_text(text, json_string_value(item))) {
            return true;
        }
    }
    return false;
}

/* Returns the shortest rationale that the policy accepts and that has at least `least` bytes. */
static json_t *rationale(const struct policy *policy, uint32_t least)
{
    static char text[LIMIT_RATIONALE_BYTES + 1];
    bool bound = policy->rationale != RATIONALE_NONE;
    size_t size = 0;
    for (uint32_t i = 0; bound && i < policy->section_count; i++) {
        memcpy(text + size, policy->sections[i].data, policy->sections[i].size);
        size += policy->sections[i].size;
    }
    least = bound && policy->rationale_min > least ? policy->rationale_min : least;
    while (size < least || size == 0) {
        text[size++] = '.';
    }
    return json_stringn(text, size);
}

/* Returns the answer of a member with this place on the roll, entirely in favour or against.
 * Returns NULL if the member cannot answer. */
static json_t *answer(uint32_t question, const json_t *place, bool against)
{
    const struct policy *policy = &accepted[asked[question]];
    const struct tally_rule *rule = &policy->rule;
    bool elector = json_is_true(json_object_get(place, "elector"));
    bool reviews = rule->has_experts &&
                   has_text(json_object_get(place, "domains"), policy->expert_domain);
    bool vetoes = against && elector && rule->has_veto &&
                  has_text(json_object_get(place, "classes"), policy->veto_class);
    if (!elector && !reviews) {
        return NULL;
    }
    json_t *map = json_pack("{s:o}", "q", json_sprintf("q%u", question));
    if (elector && rule->method == TALLY_SCORE) {
        json_object_set_new(map, "a", json_integer(against ? rule->score_min : rule->score_max));
    } else if (elector) {
        json_object_set_new(map, "a", json_string(against ? "no" : "yes"));
    }
    if (vetoes && rule->trigger == TALLY_TRIGGER_EXPLICIT) {
        json_object_set_new(map, "veto", json_true());
    }
    uint32_t justification = vetoes ? policy->justification_min : 0;
    if (justification > 0 || (elector && policy->rationale == RATIONALE_REQUIRED)) {
        json_object_set_new(map, "why", rationale(policy, justification));
    }
    if (reviews) {
        json_object_set_new(map, "review", json_string(against ? "object" : "approve"));
    }
    return map;
}

static void cast_all(const char *poll, bool against)
{
    json_t *roll = machine_ask(&fixture, "poll.roll", "{'id': '%s'}", poll);
    size_t i;
    const json_t *place;
    json_array_foreach(json_object_get(roll, "items"), i, place)
    {
        json_t *answers = json_array();
        for (uint32_t q = 0; q < asked_count; q++) {
            json_t *one = answer(q, place, against);
            if (one != NULL) {
                json_array_append_new(answers, one);
            }
        }
        char *text = json_dumps(answers, 0);
        machine_ok(&fixture, json_string_value(json_object_get(place, "member")), "ballot.cast",
                   "{'poll': '%s', 'answers': %s}", poll, text);
        free(text);
        json_decref(answers);
    }
    json_decref(roll);
}

static void vote_and_close(unsigned round)
{
    for (unsigned against = 0; against < 2; against++) {
        char poll[32];
        snprintf(poll, sizeof poll, "p%u-%u", round, against);
        cast_all(poll, against == 1);
        json_t *result = machine_ok(&fixture, "chair", "poll.close", "{'id': '%s'}", poll);
        assert_int_equal(json_array_size(json_object_get(result, "decisions")), asked_count);
        for (uint32_t q = 0; against == 0 && q < asked_count; q++) {
            char path[32];
            snprintf(path, sizeof path, "decisions.%u.1", q);
            machine_expect_at(result, path, "'passed'");
        }
    }
}

static void what_is_not_refused_works(void **state)
{
    (void)state;
    unsigned opened = 0;
    unsigned refused = 0;
    for (uint64_t seed = 1; seed <= 60; seed++) {
        machine_close(&fixture);
        machine_open_rules(&fixture, NULL, 4);
        random_seed(seed);
        admit_members();
        put_policies();
        for (unsigned round = 0; accepted_count > 0 && round < 6; round++) {
            if (open_polls(round)) {
                vote_and_close(round);
                opened++;
            } else {
                refused++;
            }
        }
    }
    print_message("%u polls opened, %u refused\n", opened, refused);
    assert_true(opened > 100 && refused > 20);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MACHINE_TEST(impossible_policies_are_refused, &fixture, 4),
        MACHINE_TEST(earlier_versions_accept_impossible_policies, &fixture, 3),
        MACHINE_TEST(a_poll_needs_its_experts, &fixture, 4),
        MACHINE_TEST(ballots_fit_their_poll, &fixture, 4),
        MACHINE_TEST(what_is_not_refused_works, &fixture, 4),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

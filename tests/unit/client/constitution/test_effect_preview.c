/* Tests that an author sees the effects that the cluster will give a proposal. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "client/constitution/effect_preview.h"
#include "client/words/effect.h"
#include "unit/support/machine_json.h"

#define FILE_WITH_TRACKS                                                           \
    "{'default_category': 'entry', 'tracks': {"                                    \
    "'join': {'categories': ['entry'], 'admits': true, "                           \
    "'effects': [{'group.add': {'group': 'new', 'members': ['$author']}}]}, "      \
    "'plain': {'categories': ['routine']}, 'offices': {'may': ['group:leader']}, " \
    "'change': {'effects': [{'proposal.amend': {}}]}, "                            \
    "'drop': {'effects': [{'proposal.move': {'to': 'reject'}}]}, "                 \
    "'nominate': {'effects': [{'option.add': {'member': '$member'}}]}, "           \
    "'leave': {'effects': [{'member.revoke': {'id': '$member'}}]}}}"
#define RECALL "[{'group.remove': {'group': 'leader', 'all': true}}]"
#define JOINS  "sets the status of amy to active; adds amy to the group new"

/* `present` is the proposal that is revised, or NULL. */
static void expect(const char *command, const char *present, const char *words)
{
    struct scope scope = {0};
    struct answer effects = effect_preview(answer_own(&scope, machine_json(FILE_WITH_TRACKS)),
                                           answer_own(&scope, machine_json("%s", command)),
                                           present == NULL
                                               ? answer_borrow(&scope, NULL)
                                               : answer_own(&scope, machine_json("%s", present)),
                                           "amy");
    assert_string_equal(words_list_join(words_effects(effects), "; "), words);
    scope_clear(&scope);
}

static void a_submission_gets_the_effects_of_its_track(void **state)
{
    (void)state;
    expect("{'track': 'join'}", NULL, JOINS);
    expect("{'category': 'entry'}", NULL, JOINS);
    expect("{'category': 'ENTRY'}", NULL, JOINS);
    expect("{}", NULL, JOINS);
    expect("{'category': 'routine'}", NULL, "");
    expect("{'track': 'leave', 'member': 'bob'}", NULL,
           "revokes all keys and the membership of bob, permanently");
    expect("{'effects': " RECALL "}", NULL, "removes all holders from the group leader");
}

static void a_revision_keeps_what_it_does_not_replace(void **state)
{
    (void)state;
    const char *recall = "{'track': 'offices', 'category': '', 'effects': " RECALL "}";
    const char *leave = "{'track': 'leave', 'member': 'bob', "
                        "'effects': [{'member.revoke': {'id': 'bob'}}]}";
    expect("{'title': 'New'}", recall, "removes all holders from the group leader");
    expect("{'effects': []}", recall, "");
    expect("{'title': 'New'}", leave, "revokes all keys and the membership of bob, permanently");
    expect("{'member': 'cy'}", leave, "revokes all keys and the membership of cy, permanently");
    expect("{'category': 'routine'}", leave, "");
    expect("{'category': 'entry'}", "{'track': 'plain', 'category': 'routine'}", JOINS);
}

static void an_attached_proposal_names_its_main_one(void **state)
{
#define AMENDS  "replaces the text and the effects of P (version 2) with its own"
#define CARRIES "; once this text is enacted: removes all holders from the group leader"
    const char *recall = "{'id': 'P', 'revision': '2', 'track': 'offices', 'effects': " RECALL
                         ", 'debate': {'takes': [{'track': 'drop'}]}}";
    (void)state;
    expect("{'main': 'P', 'track': 'change'}", recall, AMENDS CARRIES);
    expect("{'main': 'P', 'track': 'change', 'effects': []}", recall, AMENDS);
    expect("{'main': 'P'}", recall, "rejects the proposal P");
    expect("{'main': 'P', 'track': 'nominate', 'member': 'bob'}", recall,
           "puts bob on the ballot of P");
    expect("{'title': 'T'}",
           "{'track': 'change', 'attachment': {'main': 'P'}, 'effects': [{'proposal.amend': "
           "{'id': 'P', 'revision': '1'}}, {'group.remove': {'group': 'leader', 'all': true}}]}",
           "replaces the text and the effects of the main proposal with its own" CARRIES);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_submission_gets_the_effects_of_its_track),
        cmocka_unit_test(a_revision_keeps_what_it_does_not_replace),
        cmocka_unit_test(an_attached_proposal_names_its_main_one),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* Tests that the auditor finds by itself whether a proposal had to return to its author.
 *
 * In each case an act spoils a proposal, so that the nodes return it. The auditor must agree if it
 * has seen that act, and must dispute the return otherwise. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "proof/audit/core.h"
#include "unit/support/audited.h"
#include "unit/support/tracks.h"

#define FILE_WITH(more_)                                                                    \
    "'groups':{'board':{'cap':1}},'powers':{'membership':['clerk']},"                       \
    "'tracks':{'office':{'may':['group:board','membership']},"                              \
    "'elect':{'effects':[{'group.elect':{'group':'board','members':['$member']}}],'steps':" \
    "[" CONSTITUTION_VOTE "]}" more_ "}"
#define EFFECTS(list_)      ",'effects':[" list_ "]"
#define BOARD(kind_, who_)  "{'group." kind_ "':{'group':'board','members':[" who_ "]}}"
#define UPDATE_DEE(fields_) "{'member.update':{'id':'dee'," fields_ "}}"
#define RECALL              EFFECTS("{'group.remove':{'group':'board','all':true}}")
#define DEE_JOINS_ACME      "{'member.affiliate':{'id':'dee','affiliation':'Acme'}}"
#define SEAT_CY             "chair", "group.add", "{'group':'board','members':['cy']}"
#define RETIRE_DEE          "chair", "member.update", "{'id':'dee','status':'retired'}"

struct spoiling {
    const char *proposal;             /* further fields of proposal.submit; NULL: an amendment */
    const char *author, *kind, *body; /* without a kind, `body` has the changes of the file */
};

static const struct spoiling spoilings[] = {
    {RECALL, NULL, NULL, "'tracks':{'office':{'may':['polls']}}"},
    {EFFECTS(UPDATE_DEE("'status':'suspended'")), NULL, NULL, ""},
    {EFFECTS("{'member.revoke':{'id':'dee'}}"), NULL, NULL, ""},
    {EFFECTS(BOARD("add", "'dee'")), SEAT_CY},
    {EFFECTS(BOARD("add", "'dee'")), RETIRE_DEE},
    {EFFECTS(BOARD("remove", "'ann'") "," BOARD("add", "'dee','chair'")), SEAT_CY},
    {EFFECTS(UPDATE_DEE("'add_classes':['board']")), SEAT_CY},
    {EFFECTS(UPDATE_DEE("'status':'active'")), "dee", "member.revoke", "{'id':'dee'}"},
    {EFFECTS(DEE_JOINS_ACME), NULL, NULL, ""},
    {EFFECTS(DEE_JOINS_ACME "," BOARD("add", "'dee'")), "ann", "member.affiliate",
     "{'affiliation':'ACME'}"},
    {",'track':'elect','member':'dee'", SEAT_CY},
    {NULL, NULL, NULL, "'title':'Rival'"},
};

static void spoil(const struct spoiling *spoiling, bool secretly)
{
    if (spoiling->kind == NULL) {
        (secretly ? audited_amend_secretly : audited_adopt)(spoiling->body);
        return;
    }
    auditor->proof_only = secretly;
    machine_ok(&audited, spoiling->author, spoiling->kind, "%s", spoiling->body);
    auditor->proof_only = false;
}

/* Lets time pass, in which the nodes return the proposal `p`. */
static void expect_return(void **state, uint64_t after_ms, bool is_disputed, const char *text)
{
    if (is_disputed) {
        audited_hold_back();
    }
    tracks_pass(&audited, after_ms);
    if (is_disputed) {
        audited_expect_broken(NULL, text == NULL ? "effects" : "steps",
                              text == NULL ? "although it could be enacted" : text);
    } else {
        machine_audit_finish(&audited);
        assert_int_equal(audit_authorship_find(&auditor->rights, slice_of_text("p"))->run.state,
                         AUDIT_RUN_RETURNED);
    }
    assert_int_equal(audited_tear_down(state) + audited_set_up(state), 0);
}

static void a_return_at_enact_needs_a_reason(void **state)
{
    for (size_t i = 0; i < 2 * (sizeof spoilings / sizeof spoilings[0]); i++) {
        const struct spoiling *spoiling = &spoilings[i / 2];
        if (spoiling->proposal == NULL) { /* from version 6 on, a new file cancels the vote */
            assert_int_equal(audited_tear_down(state), 0);
            audited_set_up_at(5);
        }
        audited_adopt(FILE_WITH(""));
        if (spoiling->proposal != NULL) {
            machine_ok(&audited, "ann", "proposal.submit", SUBMIT("p", "%s"), spoiling->proposal);
        } else {
            machine_ok(&audited, "ann", "proposal.submit",
                       SUBMIT("p", EFFECTS("{'constitution.apply':%s}")),
                       constitution_body(&audited, audited_file_with("")));
        }
        audited_vote("p-vote", "p", 3);
        spoil(spoiling, i % 2 == 1);
        expect_return(state, DAY + 1, i % 2 == 1, NULL);
    }
}

static void an_admission_fails_if_its_key_is_taken(void **state)
{
    for (int secretly = 0; secretly < 2; secretly++) {
        audited_adopt(FILE_WITH(""));
        machine_ok(&audited, "ann", "proposal.submit",
                   SUBMIT("p", EFFECTS("{'member.admit':{'id':'eve','key':'%s'}}")),
                   machine_real_key("eve"));
        audited_vote("p-vote", "p", 3);
        auditor->proof_only = secretly;
        machine_ok(&audited, "chair", "member.admit", "{'id':'fay','key':'%s'}",
                   machine_real_key("eve"));
        auditor->proof_only = false;
        expect_return(state, DAY + 1, secretly, NULL);
    }
}

#define DISCUSSED(more_) \
    "'tracks':{'office':{" more_ "'steps':[" TALK(1000, 9000) "," CONSTITUTION_VOTE "]}}"

static void a_return_before_the_vote_needs_a_reason(void **state)
{
    for (int secretly = 0; secretly < 2; secretly++) {
        audited_adopt(DISCUSSED(""));
        machine_ok(&audited, "ann", "proposal.submit", SUBMIT("p", EFFECTS(BOARD("add", "'dee'"))));
        spoil(&(struct spoiling){NULL, SEAT_CY}, secretly);
        expect_return(state, 1001, secretly, NULL);
    }
}

static void a_return_after_an_amendment_needs_a_reason(void **state)
{
    for (int secretly = 0; secretly < 2; secretly++) {
        audited_adopt(DISCUSSED(""));
        machine_ok(&audited, "ann", "proposal.submit", SUBMIT("p", RECALL));
        spoil(
            &(struct spoiling){NULL, "ann", "group.remove", "{'group':'board','members':['ann']}"},
            secretly);
        auditor->summary.notices += secretly ? 1u : 0u; /* that of the hidden resignation */
        audited_adopt(DISCUSSED("'from':['board'],"));
        expect_return(state, 1, secretly, "ended without a reason");
    }
}

static void a_repeal_fails_if_a_rival_came_first(void **state)
{
    audited_adopt(MOTION(CONSTITUTION_VOTE ",{'name':'wait','kind':'enact','after':172800000}"));
    machine_ok(&audited, "ann", "proposal.submit", SUBMIT("old", ""));
    audited_vote("old-vote", "old", 3);
    tracks_pass(&audited, DAY + 1);
    tracks_pass(&audited, 2 * DAY);
    machine_ok(&audited, "ann", "proposal.submit", SUBMIT("rival", ",'replaces':['old']"));
    audited_vote("rival-vote", "rival", 3);
    tracks_pass(&audited, DAY + 1);
    machine_ok(&audited, "ann", "proposal.submit", SUBMIT("p", ",'replaces':['old']"));
    audited_vote("p-vote", "p", 3);
    tracks_pass(&audited, DAY + 1);
    bool may_fail = true;
    assert_int_equal(audit_trial(auditor,
                                 audit_authorship_find(&auditor->rights, slice_of_text("p")),
                                 AUDIT_TRIAL_ENACT, &may_fail),
                     CONCLAVE_OK);
    assert_false(may_fail);
    tracks_pass(&audited, DAY);
    expect_return(state, DAY, false, NULL);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(a_return_at_enact_needs_a_reason),
        AUDITED_TEST(an_admission_fails_if_its_key_is_taken),
        AUDITED_TEST(a_return_before_the_vote_needs_a_reason),
        AUDITED_TEST(a_return_after_an_amendment_needs_a_reason),
        AUDITED_TEST(a_repeal_fails_if_a_rival_came_first),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

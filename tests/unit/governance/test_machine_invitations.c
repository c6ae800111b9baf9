/* Tests invitations, joining and key.whose. The auditor checks each log. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "proof/audit/core.h"
#include "unit/support/key_steps.h"
#include "unit/support/tracks.h"

static const char *invite_as(const char *officer, const char *id, const char *link,
                             const char *more)
{
    return keys_outcome(
        machine_submit(&audited, officer, "member.invite",
                       "{'people':[{'id':'%s','name':'Mira Primer','link':'%s'%s}]}", id,
                       machine_real_key(link), more));
}

static void invite(const char *id, const char *link)
{
    assert_string_equal(invite_as("chair", id, link, ""), "ok");
}

static const char *confirm(const char *officer, const char *device)
{
    return keys_outcome(machine_submit(&audited, officer, "member.confirm",
                                       "{'id':'mira','key':'%s'}", machine_real_key(device)));
}

/* --- Joining --- */

static void an_invitee_is_on_the_roll_joins_and_votes(void **state)
{
    (void)state;
    invite("mira", "link");
    keys_open_poll("p");
    keys_expect("poll.get", "{'id':'p'}", "roll.heads", "6");
    keys_expect("member.get", "{'id':'mira'}", "key", "null");
    keys_expect("member.get", "{'id':'mira'}", "kind", "'person'");
    keys_expect("member.list", "{'invited':true}", "items.0.invitation",
                "{'by':'chair','until':2593000000,'waiting':null}");
    keys_expect("cluster.get", "{}", "counts.invited", "1");
    keys_expect_whose("link", "name", "'Mira Primer'");
    keys_expect_whose("link", "members", "6");
    keys_expect_whose("link", "inviter.id", "'chair'");
    keys_expect_whose("link", "poll", "{'id':'p','title':'Lunch','closes_at':87400000}");
    machine_sign_with(&audited, "mira", "link");
    EXPECT("command_forged", "mira", KEYS_BALLOT);
    EXPECT("ok", "mira", "member.join",
           "{'by':'%s','key':'%s','proof':'%s','name':'Mira P.','device':'phone'}",
           machine_real_key("link"), machine_real_key("phone"), keys_proof("mira", "phone"));
    EXPECT("command_forged", "mira", KEYS_BALLOT);
    JOIN("signer_ended", "mira", "link", "thief");
    machine_sign_with(&audited, "mira", "phone");
    EXPECT("ok", "mira", KEYS_BALLOT);
    keys_expect("member.get", "{'id':'mira'}", "name", "'Mira P.'");
    keys_expect("member.get", "{'id':'mira'}", "joined_at", "1000000");
    keys_expect("member.get", "{'id':'mira'}", "keys.0.name", "'phone'");
    keys_expect("member.list", "{'invited':true}", "items", "[]");
    keys_expect("cluster.get", "{}", "counts.invited", "0");
    keys_expect_whose("link", "state", "'used'");
    keys_expect_whose("link", "poll", "null");
    keys_expect_whose("phone", "purpose", "'device'");
    assert_string_equal(invite_as("chair", "mira", "second", ""), "invitee_joined");
    assert_string_equal(invite_as("chair", "ann", "second", ""), "invitee_joined");
}

static void a_link_works_only_for_its_member(void **state)
{
    (void)state;
    invite("mira", "link");
    invite("ben", "other");
    JOIN("signer_unknown", "ben", "link", "phone");
    JOIN("signer_unknown", "ann", "link", "phone");
    JOIN("signer_unknown", "mira", "stranger", "phone");
    JOIN("signer_purpose", "bob", "bob", "phone");
    SIGN_IN("signer_purpose", "mira", "link", "phone");
    machine_sign_with(&audited, "mira", "stranger");
    EXPECT("command_forged", "mira", "member.join", "{'by':'%s','key':'%s','proof':'%s'}",
           machine_real_key("link"), machine_real_key("phone"), keys_proof("mira", "phone"));
    machine_sign_with(&audited, "mira", "link");
    EXPECT("proof_wrong", "mira", "member.join", "{'by':'%s','key':'%s','proof':'%s'}",
           machine_real_key("link"), machine_real_key("phone"), keys_proof("ben", "phone"));
    JOIN("member_had_key", "mira", "link", "link");
    JOIN("ok", "mira", "link", "phone");
}

static void a_list_is_invited_whole_or_not_at_all(void **state)
{
    (void)state;
#define TWO(second_, link_)                                                     \
    "chair", "member.invite",                                                   \
        "{'people':[{'id':'a','link':'%s'},{'id':'" second_ "','link':'%s'}]}", \
        machine_real_key("one"), machine_real_key(link_)
    machine_refused(&audited, "duplicate_key", TWO("b", "one"));
    machine_refused(&audited, "duplicate_key", TWO("b", "ann"));
    machine_refused(&audited, "duplicate_id", TWO("a", "two"));
    machine_refused(&audited, "duplicate_id", TWO("ann", "two"));
    machine_refused(&audited, "bad_request", "chair", "member.invite", "{'people':[]}");
    assert_string_equal(invite_as("ann", "a", "one", ""), "author_not_chair");
    assert_string_equal(invite_as("chair", "a", "one", ",'status':'historic'"), "invitee_status");
    EXPECT("invitation_until", "chair", "member.invite",
           "{'people':[{'id':'a','link':'%s'}],'until':%llu}", machine_real_key("one"),
           (unsigned long long)(audited.time_ms + 90 * DAY + 1));
    machine_ok(&audited, TWO("b", "two"));
    keys_expect("cluster.get", "{}", "counts.members", "7");
}

static void links_expire_and_are_replaced(void **state)
{
    (void)state;
    invite("mira", "first");
    keys_wait(30 * DAY);
    keys_expect_whose("first", "state", "'valid'");
    keys_wait(1);
    keys_expect_whose("first", "state", "'expired'");
    JOIN("link_expired", "mira", "first", "phone");
    assert_string_equal(
        invite_as("chair", "mira", "second", ",'kind':'model','status':'applicant'"), "ok");
    keys_expect("member.get", "{'id':'mira'}", "status", "'active'");
    keys_expect("member.get", "{'id':'mira'}", "kind", "'person'");
    keys_expect_whose("first", "state", "'replaced'");
    machine_ok(&audited, "chair", "member.update", "{'id':'mira','status':'suspended'}");
    JOIN("invitee_gone", "mira", "second", "phone");
    keys_expect_whose("second", "members", "5");
    machine_ok(&audited, "chair", "member.revoke", "{'id':'mira'}");
    JOIN("signer_ended", "mira", "second", "phone");
    keys_expect_whose("second", "state", "'ended'");
    keys_expect("cluster.get", "{}", "counts.invited", "0");
    assert_string_equal(invite_as("chair", "mira", "third", ""), "invitee_gone");
}

static void a_decision_lists_new_links_joins_and_disputes(void **state)
{
    (void)state;
    invite("mira", "mailed");
    keys_open_poll("p");
    assert_string_equal(keys_dispute("mira", "mailed"), "link_unused");
    invite("mira", "kept");
    JOIN("ok", "mira", "kept", "thief");
    EXPECT("ok", "mira", KEYS_BALLOT);
    assert_string_equal(keys_dispute("mira", "mailed"), "ok");
    assert_string_equal(keys_dispute("mira", "mailed"), "link_disputed_already");
    assert_string_equal(keys_dispute("mira", "kept"), "ok");
    keys_open_poll("later");
    keys_expect("member.get", "{'id':'mira'}", "disputed", "true");
    keys_expect("notice.list", "{}", "items.1.kind", "'dispute'");
    keys_expect("notice.list", "{'after':'2'}", "items", "[]");
    keys_expect("todo", "{'member':'bob'}", "items.2.kind", "'notices'");
    EXPECT("ok", "bob", "notice.acknowledge", "{'through':2}");
    machine_ok(&audited, "chair", "poll.close", "{'id':'p'}");
    machine_ok(&audited, "chair", "poll.close", "{'id':'later'}");
    const char *decision = "{'poll':'p','question':'q'}";
    keys_expect("decision.get", decision, "roll_changes.0.what", "'reinvited'");
    keys_expect("decision.get", decision, "roll_changes.1.what", "'joined'");
    keys_expect("decision.get", decision, "roll_changes.2.what", "'disputed'");
    keys_expect("decision.get", decision, "tally.yes.0", "1");
    keys_expect("decision.get", "{'poll':'later','question':'q'}", "roll_changes", "[]");
}

/* Invites the members m0, m1, ..., or invites them again. Their links are `round` and the id. */
static void invite_many(unsigned count, const char *round)
{
    for (unsigned i = 0; i < count; i++) {
        char id[16];
        char link[32];
        (void)snprintf(id, sizeof id, "m%u", i);
        (void)snprintf(link, sizeof link, "%s%s", round, id);
        invite(id, link);
    }
}

static void many_new_links_hide_no_dispute(void **state)
{
    (void)state;
    invite_many(120, "first");
    keys_open_poll("p");
    invite_many(120, "second");
    assert_string_equal(keys_dispute("m0", "firstm0"), "ok");
    machine_ok(&audited, "chair", "poll.close", "{'id':'p'}");
    keys_expect("decision.get", "{'poll':'p','question':'q'}", "roll_changes.120.what",
                "'disputed'");
}

static void an_officer_cannot_crowd_a_theft_out_of_the_decision(void **state)
{
    (void)state;
    invite("mira", "mailed");
    invite("ben", "link0");
    keys_open_poll("p");
    for (unsigned i = 1; i <= 1000; i++) {
        char link[16];
        (void)snprintf(link, sizeof link, "link%u", i);
        invite("ben", link);
    }
    for (unsigned i = 0; i < 100; i++) {
        machine_ok(&audited, "chair", "member.update", "{'id':'ben','weight':%u}", 2 - i % 2);
    }
    invite("mira", "kept");
    JOIN("ok", "mira", "kept", "thief");
    assert_string_equal(keys_dispute("mira", "mailed"), "ok");
    machine_ok(&audited, "chair", "poll.close", "{'id':'p'}");
    const char *decision = "{'poll':'p','question':'q'}";
    keys_expect("decision.get", decision, "roll_changes.101.what", "'reinvited'");
    keys_expect("decision.get", decision, "roll_changes.102.what", "'joined'");
    keys_expect("decision.get", decision, "roll_changes.103.what", "'disputed'");
}

/* The command calls mira by another name, as if she were new. */
static void renew_among_others(const char *round)
{
    char links[3][32];
    for (unsigned i = 0; i < 3; i++) {
        (void)snprintf(links[i], sizeof links[i], "%s%u", round, i);
    }
    EXPECT("ok", "chair", "member.invite",
           "{'people':[{'id':'%s','link':'%s'},{'id':'mira','name':'New','link':'%s'},"
           "{'id':'applies','link':'%s'}]}",
           round, machine_real_key(links[0]), machine_real_key(links[1]),
           machine_real_key(links[2]));
}

static void all_members_learn_which_voters_got_a_new_link(void **state)
{
    (void)state;
    invite("mira", "link");
    assert_string_equal(invite_as("chair", "applies", "other", ",'status':'applicant'"), "ok");
    keys_expect("notice.list", "{}", "items", "[]");
    renew_among_others("ben");
    json_t *answer = machine_ask(&audited, "notice.list", "{}");
    machine_expect_at(answer, "items.0.by", "'chair'");
    machine_expect_at(answer, "items.0.effect",
                      "{'member.invite':{'people':[{'id':'mira','link':'%s'}]}}",
                      machine_real_key("ben1"));
    json_decref(answer);
    audited_adopt("'powers':{'membership':['clerk']}");
    renew_among_others("kim");
    tracks_expect_notices(&audited,
                          "renewal member.invite, renewal member.invite, act member.invite");
}

static void strict_joining_needs_a_second_officer(void **state)
{
    (void)state;
    machine_ok(&audited, "chair", "member.update", "{'id':'ann','add_roles':['chair']}");
    machine_ok(&audited, "chair", "cluster.set", "{'confirm_joins':true}");
    invite("mira", "first");
    JOIN("ok", "mira", "first", "thief");
    machine_expect_at(audited.replies, "0.result", "{'waits':true}");
    invite("mira", "second");
    keys_expect_whose("thief", "state", "'replaced'");
    machine_ok(&audited, "chair", "cluster.set", "{'confirm_joins':false}");
    JOIN("ok", "mira", "second", "phone");
    keys_expect_whose("phone", "state", "'waiting'");
    keys_open_poll("p");
    EXPECT("command_forged", "mira", KEYS_BALLOT);
    keys_expect("todo", "{'member':'ann'}", "items.1.kind", "'join'");
    assert_string_equal(confirm("chair", "phone"), "join_own_invitation");
    assert_string_equal(confirm("bob", "phone"), "author_not_chair");
    assert_string_equal(confirm("ann", "thief"), "join_not_waiting");
    assert_string_equal(confirm("ann", "phone"), "ok");
    assert_string_equal(confirm("ann", "phone"), "join_not_waiting");
    keys_expect_whose("phone", "state", "'valid'");
    EXPECT("ok", "mira", KEYS_BALLOT);
}

static void set_confirm(const char *chair, const char *value)
{
    machine_ok(&audited, chair, "cluster.set", "{'confirm_joins':%s}", value);
}

static void one_of_two_chairs_gains_no_seat_by_turning_it_off(void **state)
{
    (void)state;
    machine_ok(&audited, "chair", "member.update", "{'id':'ann','add_roles':['chair']}");
    invite("m0", "early");
    set_confirm("chair", "true");
    invite("mira", "mailed");
    set_confirm("chair", "false");
    set_confirm("chair", "false");
    keys_expect("cluster.get", "{}", "confirm_joins_off_by", "'chair'");
    invite("mira", "kept");
    JOIN("ok", "mira", "kept", "first");
    keys_expect_whose("first", "state", "'waiting'");
    JOIN("ok", "m0", "early", "second");
    keys_expect_whose("second", "state", "'waiting'");
    invite("ben", "later");
    JOIN("ok", "ben", "later", "third");
    keys_expect_whose("third", "state", "'valid'");
    set_confirm("ann", "false");
    invite("mira", "third link");
    JOIN("ok", "mira", "third link", "fourth");
    keys_expect_whose("fourth", "state", "'valid'");
}

/* Nobody could confirm these joins. */
static void a_sole_chair_turns_it_off_for_all(void **state)
{
    (void)state;
    set_confirm("chair", "true");
    invite_many(2, "link");
    set_confirm("chair", "false");
    machine_ok(&audited, "chair", "member.update", "{'id':'ann','add_roles':['chair']}");
    JOIN("ok", "m0", "linkm0", "phone");
    keys_expect_whose("phone", "state", "'valid'");
    set_confirm("chair", "true");
    set_confirm("chair", "false");
    machine_ok(&audited, "chair", "member.update", "{'id':'ann','remove_roles':['chair']}");
    JOIN("ok", "m1", "linkm1", "tablet");
    keys_expect_whose("tablet", "state", "'valid'");
}

static void joins_of_retired_members_hide_no_later_join(void **state)
{
    (void)state;
    machine_ok(&audited, "chair", "member.update", "{'id':'ann','add_roles':['chair']}");
    set_confirm("chair", "true");
    for (unsigned i = 0; i <= LIMIT_PAGE_ITEMS; i++) {
        static char id[16]; /* the fixture keeps the pointer, so all of them use one signer */
        char link[16];
        (void)snprintf(id, sizeof id, "m%u", i);
        (void)snprintf(link, sizeof link, "link%u", i);
        invite(id, link);
        JOIN("ok", id, link, id);
        machine_ok(&audited, "chair", "member.update", "{'id':'%s','status':'retired'}", id);
    }
    invite("mira", "link");
    JOIN("ok", "mira", "link", "phone");
    tracks_expect_todo(&audited, "ann", "join mira");
}

/* --- Powers --- */

/* `chair` is the clerk, and ann and bob are the board (audited.c). */
#define OFFICES                                              \
    "'groups':{'registry':{'initial':['cy']},'tenants':{}}," \
    "'powers':{'register':['registry'],'group:tenants':['clerk']"

static void nobody_gets_an_office_before_joining(void **state)
{
    (void)state;
    invite("mira", "link");
    EXPECT("not_joined", "chair", "member.update", "{'id':'mira','add_roles':['chair']}");
    EXPECT("not_joined", "ann", "delegation.set", "{'to':'mira'}");
    audited_adopt(OFFICES ",'rules':['clerk','board'],'membership':['board','clerk']}");
    EXPECT("not_joined", "chair", "group.add", "{'group':'board','members':['mira']}");
    EXPECT("not_joined", "chair", "member.update", "{'id':'mira','add_classes':['board']}");
    EXPECT("ok", "chair", "group.add", "{'group':'tenants','members':['mira']}");
    audited_adopt(OFFICES
                  ",'rules':['clerk','board'],'membership':['board','clerk'],'nodes':['tenants']}");
    JOIN("ok", "mira", "link", "phone");
    keys_expect_whose("phone", "state", "'waiting'");
    assert_string_equal(confirm("cy", "phone"), "power_missing");
    assert_string_equal(confirm("bob", "phone"), "ok");
}

static void an_applicant_with_an_old_label_joins_at_once(void **state)
{
    (void)state;
    assert_string_equal(invite_as("chair", "mira", "link", ",'status':'applicant'"), "ok");
    EXPECT("ok", "chair", "member.update", "{'id':'mira','add_classes':['board']}");
    audited_adopt(OFFICES ",'rules':['clerk','board'],'membership':['board','clerk']}");
    JOIN("ok", "mira", "link", "phone");
    assert_string_not_equal(confirm("bob", "phone"), "ok");
    EXPECT("ok", "bob", "member.update", "{'id':'mira','status':'active'}");
    keys_expect("member.get", "{'id':'mira'}", "classes", "[]");
}

static void the_winner_of_the_next_term_needs_a_second_officer(void **state)
{
    (void)state;
    invite("mira", "link");
    audited_adopt("'groups':{'board':{'seats':2}},"
                  "'powers':{'rules':['clerk','board'],'membership':['clerk','board']},"
                  "'tracks':{'elect':{'effects':[{'group.elect':{'group':'board','members':"
                  "['$member']}}],'steps':[" CONSTITUTION_VOTE "]}}");
    tracks_pass(&audited, 90 * DAY);
    EXPECT("ok", "cy", "proposal.submit", SUBMIT("e", ",'track':'elect','member':'mira'"));
    audited_vote("e-vote", "e", 3);
    tracks_pass(&audited, DAY + 1);
    keys_expect("proposal.get", "{'id':'e'}", "stage", "'accepted'");
    invite("mira", "kept");
    JOIN("ok", "mira", "kept", "phone");
    keys_expect_whose("phone", "state", "'waiting'");
    assert_string_equal(confirm("bob", "phone"), "ok");
}

/* Submits the proposal "a", which changes the constitution's title. Returns the outcome. */
static const char *submit_amendment(const char *author)
{
    return keys_outcome(
        machine_submit(&audited, author, "proposal.submit",
                       SUBMIT("a", ",'track':'amend','effects':[{'constitution.apply':%s}]"),
                       constitution_body(&audited, audited_file_with("'title':'Second'"))));
}

static void an_invitee_cannot_freeze_the_constitution(void **state)
{
    (void)state;
    invite("mira", "link");
    EXPECT("ok", "chair", "member.update", "{'id':'mira','add_classes':['owners']}");
    EXPECT("ok", "chair", "member.update", "{'id':'bob','add_classes':['owners']}");
    audited_adopt("'groups':{'owners':{}},'tracks':{'amend':{'from':['owners'],'steps':"
                  "[{'name':'vote','kind':'vote','by':['owners'],'policy':'majority',"
                  "'open_for':86400000}]}}");
    assert_string_equal(submit_amendment("cy"), "track_not_for_author");
    EXPECT("ok", "bob", "group.remove", "{'group':'owners','members':['bob']}");
    assert_string_equal(submit_amendment("cy"), "ok");
    keys_expect("proposal.get", "{'id':'a'}", "step.groups", "['owners']");
}

static void an_amendment_waits_for_no_invitee_as_sponsor(void **state)
{
    (void)state;
    invite("mira", "link");
    EXPECT("ok", "chair", "member.update", "{'id':'mira','add_classes':['owners']}");
    EXPECT("ok", "chair", "member.update", "{'id':'ann','add_classes':['owners']}");
    EXPECT("ok", "chair", "member.update", "{'id':'bob','add_classes':['owners']}");
    audited_adopt("'groups':{'owners':{}},'tracks':{'amend':{'from':['owners'],'steps':"
                  "[{'name':'sponsors','kind':'review','by':['owners'],'approvals':2,"
                  "'objections':'ignore','within':86400000},{'name':'vote','kind':'vote',"
                  "'by':['owners'],'policy':'majority','open_for':86400000}]}}");
    assert_string_equal(submit_amendment("ann"), "ok");
    keys_expect("proposal.get", "{'id':'a'}", "step.name", "'sponsors'");
    EXPECT("ok", "bob", "proposal.review", "{'id':'a','verdict':'approve'}");
    keys_expect("proposal.get", "{'id':'a'}", "step.name", "'vote'");
}

static void among_all_members_an_invitee_sponsors_after_joining(void **state)
{
    (void)state;
    invite("mira", "link");
    invite("noor", "other");
    audited_adopt("'tracks':{'amend':{'steps':[{'name':'sponsors','kind':'review',"
                  "'by':['members'],'approvals':9,'objections':'ignore','within':86400000},"
                  "{'name':'vote','kind':'vote','policy':'majority','open_for':86400000}]}}");
    assert_string_equal(submit_amendment("ann"), "ok");
    JOIN("ok", "mira", "link", "phone");
    const char *const others[] = {"chair", "bob", "cy", "dee"};
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        EXPECT("ok", others[i], "proposal.review", "{'id':'a','verdict':'approve'}");
    }
    keys_expect("proposal.get", "{'id':'a'}", "step.name", "'sponsors'");
    EXPECT("ok", "mira", "proposal.review", "{'id':'a','verdict':'approve'}");
    keys_expect("proposal.get", "{'id':'a'}", "step.name", "'vote'");
}

static void an_invitee_keeps_nobody_from_restoring(void **state)
{
    (void)state;
    invite("mira", "link");
    EXPECT("ok", "chair", "member.update", "{'id':'mira','add_classes':['operators']}");
    audited_adopt("'groups':{'operators':{}},'powers':{'nodes':['operators']}");
    machine_audit_restore(&audited, "dee");
    char index[24];
    (void)snprintf(index, sizeof index, "%llu", (unsigned long long)audited.index);
    keys_expect("cluster.get", "{}", "restored.index", index);
}

/* Trustees follow the log in this way, and would stop for good at a restore that they dispute. */
static void that_restore_verifies_without_the_second_opinion(void **state)
{
    auditor->proof_only = true;
    an_invitee_keeps_nobody_from_restoring(state);
}

static void register_reaches_no_seat_of_a_voter(void **state)
{
    (void)state;
    audited_adopt(OFFICES ",'rules':['clerk','board'],'membership':['board']}");
    assert_string_equal(invite_as("cy", "mira", "first", ""), "power_missing");
    assert_string_equal(invite_as("cy", "mira", "first", ",'status':'applicant','weight':2"),
                        "power_missing");
    assert_string_equal(invite_as("cy", "mira", "first", ",'status':'applicant'"), "ok");
    assert_string_equal(invite_as("cy", "mira", "second", ""), "ok");
    EXPECT("ok", "bob", "member.update", "{'id':'mira','status':'active'}");
    assert_string_equal(invite_as("cy", "mira", "third", ",'status':'applicant'"), "power_missing");
    JOIN("ok", "mira", "second", "phone");
    keys_expect_whose("phone", "state", "'waiting'");
    assert_string_equal(keys_dispute("mira", "first"), "ok");
    for (unsigned i = 2; i <= 100; i++) {
        char link[16];
        (void)snprintf(link, sizeof link, "link%u", i);
        assert_string_equal(invite_as("cy", "ben", link, ",'status':'applicant'"),
                            i < 100 ? "ok" : "register_day_full");
    }
}

#define RECOVERERS OFFICES ",'recover':['clerk','board']}"

static void let_links_expire(const char *file)
{
    invite("mira", "first");
    invite("mira", "link");
    audited_adopt(file);
    audited.time_ms += UINT64_C(31) * 86400000;
    JOIN("signer_ended", "mira", "first", "thief");
}

static void a_late_join_needs_the_link_and_a_second_officer(void **state)
{
    (void)state;
    let_links_expire(RECOVERERS);
    keys_expect_whose("link", "joins_late", "true");
    assert_string_equal(invite_as("bob", "mira", "own", ""), "power_only_by_effect");
    JOIN("ok", "mira", "link", "phone");
    JOIN("signer_ended", "mira", "link", "thief");
    keys_expect_whose("phone", "state", "'waiting'");
    assert_string_equal(confirm("chair", "phone"), "join_own_invitation");
    assert_string_equal(confirm("cy", "phone"), "power_missing");
    assert_string_equal(confirm("bob", "phone"), "ok");
    keys_expect_whose("phone", "state", "'valid'");
}

static void a_link_that_can_be_renewed_expires(void **state)
{
    (void)state;
    let_links_expire(OFFICES ",'recover':['board'],'membership':['clerk']}");
    keys_expect_whose("link", "joins_late", "false");
    JOIN("link_expired", "mira", "link", "phone");
}

static void a_disputed_link_stays_expired(void **state)
{
    (void)state;
    let_links_expire(RECOVERERS);
    assert_string_equal(keys_dispute("mira", "link"), "ok");
    JOIN("link_expired", "mira", "link", "phone");
}

static void version_5_knows_no_late_join(void **state)
{
    audited_set_up_at(5);
    let_links_expire(RECOVERERS);
    JOIN("link_expired", "mira", "link", "phone");
    assert_int_equal(keys_finish(state), 0);
}

static void notices_count_on_under_a_constitution(void **state)
{
    (void)state;
    invite("mira", "link");
    JOIN("ok", "mira", "link", "thief");
    assert_string_equal(keys_dispute("mira", "link"), "ok");
    audited_adopt("");
    keys_expect("notice.list", "{}", "items.1.number", "2");
}

static void only_the_file_decides_who_invites_and_how(void **state)
{
    (void)state;
    audited_adopt(OFFICES ",'nodes':['clerk']},'confirm_joins':true");
    assert_string_equal(invite_as("chair", "mira", "link", ""), "power_only_by_effect");
    EXPECT("power_only_in_file", "chair", "cluster.set", "{'confirm_joins':false}");
    keys_expect("cluster.get", "{}", "confirm_joins", "true");
    assert_string_equal(invite_as("cy", "mira", "link", ",'status':'applicant'"), "ok");
    JOIN("ok", "mira", "link", "phone");
    keys_expect_whose("phone", "state", "'waiting'");
}

/* --- Doors --- */

static void only_the_holder_learns_whose_a_key_is(void **state)
{
    (void)state;
    invite("mira", "link");
    uint64_t now_ms = audited.time_ms;
    machine_ask_refused(&audited, CONCLAVE_BAD_SIGNATURE, WHOSE("link", "ann", now_ms));
    machine_ask_refused(&audited, CONCLAVE_BAD_SIGNATURE, WHOSE("stranger", "ann", now_ms));
    machine_ask_refused(&audited, CONCLAVE_NOT_FOUND, WHOSE("stranger", "stranger", now_ms));
    machine_ask_refused(&audited, CONCLAVE_EXPIRED, WHOSE("link", "link", now_ms - 1));
    machine_ask_refused(&audited, CONCLAVE_NOT_AFTER_TOO_FAR,
                        WHOSE("link", "link", now_ms + 900001));
    json_decref(machine_ask(&audited, WHOSE("link", "link", now_ms + 900000)));
}

/* Expects a node to keep a join out of the log for this reason, or to pass it on ("ok"). */
static void expect_screened(const char *expected, const char *member, const char *by,
                            uint64_t now_ms)
{
    struct kv_transaction *transaction;
    struct buffer command;
    struct buffer packed;
    json_t *body = machine_json("{'by':'%s','key':'%s','proof':'%s'}", machine_real_key(by),
                                machine_real_key("tablet"), keys_proof(member, "tablet"));
    buffer_init(&command, LIMIT_FRAME_BYTES);
    buffer_init(&packed, LIMIT_FRAME_BYTES);
    machine_command(&audited, &command, member, NULL, now_ms + 1000, "member.join", body);
    assert_int_equal(kv_begin(audited.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_screen(transaction, now_ms, buffer_slice(&command), NULL, &packed),
                     CONCLAVE_OK);
    kv_abort(transaction);
    json_t *reply = packed.size == 0 ? NULL : machine_unpack(buffer_slice(&packed));
    assert_string_equal(reply == NULL ? "ok" : keys_outcome(reply), expected);
    json_decref(reply);
    json_decref(body);
    buffer_close(&command);
    buffer_close(&packed);
}

static void a_join_that_would_fail_needs_no_log_entry(void **state)
{
    (void)state;
    invite("mira", "link");
    uint64_t now_ms = audited.time_ms;
    expect_screened("ok", "mira", "link", now_ms + 29 * DAY);
    expect_screened("link_expired", "mira", "link", now_ms + 31 * DAY);
    expect_screened("signer_unknown", "ann", "link", now_ms);
    expect_screened("signer_unknown", "nobody", "link", now_ms);
    JOIN("ok", "mira", "link", "phone");
    expect_screened("signer_ended", "mira", "link", now_ms);
}

static void a_join_verifies_without_the_second_opinion(void **state)
{
    (void)state;
    auditor->proof_only = true;
    invite("mira", "first");
    invite("mira", "second");
    keys_open_poll("p");
    assert_string_equal(keys_dispute("mira", "first"), "ok");
    JOIN("signer_ended", "mira", "first", "thief");
    JOIN("ok", "mira", "second", "phone");
    EXPECT("ok", "mira", KEYS_BALLOT);
}

static void version_4_knows_none_of_it(void **state)
{
    (void)state;
    machine_audit_open(&audited, NULL, 4);
    assert_string_equal(invite_as("chair", "mira", "link", ""), "kind_unknown");
    assert_string_equal(keys_add_spare("chair", "code", "code"), "field_unknown");
    EXPECT("field_unknown", "chair", "cluster.set", "{'confirm_joins':true}");
    EXPECT("kind_unknown", "chair", "member.dispute", "{'by':'%s'}", machine_real_key("link"));
    expect_screened("kind_unknown", "chair", "link", audited.time_ms);
    keys_expect_whose("chair", "member", "'chair'");
    machine_audit_finish(&audited);
    machine_close(&audited);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        KEYS_TEST(an_invitee_is_on_the_roll_joins_and_votes),
        KEYS_TEST(a_link_works_only_for_its_member),
        KEYS_TEST(a_list_is_invited_whole_or_not_at_all),
        KEYS_TEST(links_expire_and_are_replaced),
        KEYS_TEST(a_decision_lists_new_links_joins_and_disputes),
        KEYS_TEST(many_new_links_hide_no_dispute),
        KEYS_TEST(an_officer_cannot_crowd_a_theft_out_of_the_decision),
        KEYS_TEST(all_members_learn_which_voters_got_a_new_link),
        KEYS_TEST(strict_joining_needs_a_second_officer),
        KEYS_TEST(one_of_two_chairs_gains_no_seat_by_turning_it_off),
        KEYS_TEST(a_sole_chair_turns_it_off_for_all),
        KEYS_TEST(joins_of_retired_members_hide_no_later_join),
        KEYS_TEST(nobody_gets_an_office_before_joining),
        KEYS_TEST(an_applicant_with_an_old_label_joins_at_once),
        KEYS_TEST(the_winner_of_the_next_term_needs_a_second_officer),
        KEYS_TEST(an_invitee_cannot_freeze_the_constitution),
        KEYS_TEST(an_amendment_waits_for_no_invitee_as_sponsor),
        KEYS_TEST(among_all_members_an_invitee_sponsors_after_joining),
        KEYS_TEST(an_invitee_keeps_nobody_from_restoring),
        KEYS_TEST(that_restore_verifies_without_the_second_opinion),
        KEYS_TEST(register_reaches_no_seat_of_a_voter),
        KEYS_TEST(a_late_join_needs_the_link_and_a_second_officer),
        KEYS_TEST(a_link_that_can_be_renewed_expires),
        KEYS_TEST(a_disputed_link_stays_expired),
        cmocka_unit_test(version_5_knows_no_late_join),
        KEYS_TEST(notices_count_on_under_a_constitution),
        KEYS_TEST(only_the_file_decides_who_invites_and_how),
        KEYS_TEST(only_the_holder_learns_whose_a_key_is),
        KEYS_TEST(a_join_that_would_fail_needs_no_log_entry),
        KEYS_TEST(a_join_verifies_without_the_second_opinion),
        cmocka_unit_test(version_4_knows_none_of_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* Tests who reviews and which reviews count from state machine version 5 on, with and without a
 * constitution, and who may transfer a proposal. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "support/constitution.h"
#include "unit/support/tracks.h"

static struct machine_fixture fixture;

#define TEST(name_) MACHINE_TEST(name_, &fixture, 5)

/* The review step `check`, with more fields. */
#define CHECK(fields_) "{'name':'check','kind':'review','within':3600000," fields_ "}"

/* Adopts a file with these groups, in which the chair holds `rules` and `membership`, and in which
 * the track `motion` has this review before its vote. */
static void adopt(const char *groups, const char *review)
{
    tracks_admit(&fixture, "ann bob cy dee eve");
    constitution_put(&fixture, "chair",
                     constitution_file("{'groups':{'root':{'initial':['chair']},%s},"
                                       "'powers':{'rules':['root'],'membership':['root'],"
                                       "'nodes':['root']},"
                                       "'tracks':{'motion':{'managers':['root'],"
                                       "'steps':[%s," CONSTITUTION_VOTE "]}}}",
                                       groups, review));
}

/* Puts the track `motion` of a cluster without a constitution. bob, cy and dee are `wise`. */
static void put_track(const char *review)
{
    static const char *const wise[] = {"bob", "cy", "dee"};
    tracks_admit(&fixture, "ann bob cy dee eve");
    for (size_t i = 0; i < 3; i++) {
        machine_ok(&fixture, "chair", "member.update", "{'id':'%s','classes':['wise']}", wise[i]);
    }
    machine_ok(&fixture, "chair", "track.put",
               "{'id':'motion','track':{'steps':[%s,{'name':'vote','kind':'vote',"
               "'policy':'simple-majority','open_for':3600000}]}}",
               review);
}

static void submit(void)
{
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id':'a','title':'A','body':'','track':'motion'}");
}

static void review(const char *member, const char *verdict)
{
    machine_ok(&fixture, member, "proposal.review", "{'id':'a','verdict':'%s','reason':'So'}",
               verdict);
}

static void expect_no_review(const char *member, const char *reason)
{
    machine_refused(&fixture, "not_reviewer", member, "proposal.review",
                    "{'id':'a','verdict':'approve'}");
    tracks_expect_reason(&fixture, reason);
}

static void set_status(const char *member, const char *status)
{
    machine_ok(&fixture, "chair", "member.update", "{'id':'%s','status':'%s'}", member, status);
}

static void resign(const char *member, const char *group)
{
    machine_ok(&fixture, member, "group.remove", "{'group':'%s','members':['%s']}", group, member);
}

/* --- Every cluster --- */

static void a_revoked_approval_stops_counting(void **state)
{
    (void)state;
    put_track(CHECK("'by':'wise','approvals':2"));
    submit();
    review("bob", "approve");
    machine_add(&fixture, "chair", "member.revoke", "{'id':'bob','reason':'Stolen'}");
    machine_add(&fixture, "cy", "proposal.review", "{'id':'a','verdict':'approve'}");
    machine_apply_batch(&fixture, NULL);
    machine_expect_at(fixture.replies, "1.result.approvals", "1");
    json_t *reviews = machine_ask(&fixture, "proposal.reviews", "{'id':'a'}");
    machine_expect_at(reviews, "items.0.revoked", "true");
    machine_expect_at(reviews, "items.1.revoked", "false");
    json_decref(reviews);
    tracks_expect(&fixture, "a", "submitted: check 1 active");
    review("dee", "approve");
    tracks_expect(&fixture, "a", "voting: vote 2 active");
}

static void under_version_4_it_still_counts(void **state)
{
    (void)state;
    put_track(CHECK("'by':'wise','approvals':2"));
    submit();
    review("bob", "approve");
    machine_ok(&fixture, "chair", "member.revoke", "{'id':'bob','reason':'Stolen'}");
    review("cy", "approve");
    tracks_expect(&fixture, "a", "voting: vote 2 active");
}

static void the_upgrade_notices_reviewers_who_have_left(void **state)
{
    (void)state;
    put_track(CHECK("'by':'wise','approvals':3"));
    submit();
    set_status("bob", "retired");
    tracks_pass(&fixture, 1);
    tracks_expect(&fixture, "a", "submitted: check 1 active");
    machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules':5}");
    tracks_pass(&fixture, 1);
    tracks_expect(&fixture, "a", "submitted: check 1 active no_reviewers");
}

static void reviewers_who_leave_are_noticed(void **state)
{
    (void)state;
    put_track(CHECK("'by':'wise','approvals':3"));
    submit();
    review("bob", "approve");
    set_status("bob", "retired"); /* the approval stays */
    tracks_pass(&fixture, 1);
    tracks_expect(&fixture, "a", "submitted: check 1 active");
    set_status("cy", "suspended");
    tracks_pass(&fixture, 1);
    machine_expect_at(fixture.events, "0.type", "'proposal.stuck'");
    tracks_expect(&fixture, "a", "submitted: check 1 active no_reviewers");
    tracks_expect_todo(&fixture, "chair", "stuck a");
    set_status("cy", "active");
    tracks_pass(&fixture, 1);
    tracks_expect(&fixture, "a", "submitted: check 1 active");
    tracks_expect_todo(&fixture, "chair", "");
}

static void a_reviewer_who_is_admitted_counts_at_once(void **state)
{
    (void)state;
    put_track(CHECK("'by':'wise','approvals':4"));
    submit();
    tracks_expect(&fixture, "a", "submitted: check 1 active no_reviewers");
    machine_ok(&fixture, "chair", "member.admit", "{'id':'new','key':'%s','classes':['wise']}",
               machine_key("new"));
    tracks_expect(&fixture, "a", "submitted: check 1 active");
    json_t *list = machine_ask(&fixture, "proposal.list", "{}");
    machine_expect_at(list, "items.0.step.stuck", "null");
    json_decref(list);
    tracks_expect_todo(&fixture, "chair", "");
    tracks_expect_todo(&fixture, "new", "review a");
}

static void a_review_with_a_new_reviewer_cannot_be_repeated(void **state)
{
    (void)state;
    adopt("'wise':{}", CHECK("'by':'members','approvals':6"));
    submit();
    machine_ok(&fixture, "chair", "proposal.repeat", "{'id':'a','reason':'Stuck'}");
    tracks_admit(&fixture, "new");
    machine_refused(&fixture, "wrong_stage", "chair", "proposal.repeat",
                    "{'id':'a','reason':'No'}");
    tracks_expect(&fixture, "a", "submitted: check 1 active");
}

/* An invitation starts no sweep. If the review left the step marked as stuck, nobody would be told
 * when it is stuck again. */
static void expect_invited_reviewer_noticed(uint64_t set_back_ms)
{
    adopt("'wise':{}", CHECK("'by':'members','approvals':6"));
    submit();
    review("bob", "approve");
    tracks_expect(&fixture, "a", "submitted: check 1 active no_reviewers");
    if (set_back_ms > 0) {
        machine_set_back(&fixture, set_back_ms);
    }
    machine_ok(&fixture, "chair", "member.invite",
               "{'people':[{'id':'new','name':'New','link':'%s'}]}", machine_real_key("link"));
    review("cy", "approve");
    set_status("dee", "suspended");
    tracks_pass(&fixture, 1);
    machine_expect_at(fixture.events, "0.type", "'proposal.stuck'");
}

static void a_review_notices_a_reviewer_who_was_invited(void **state)
{
    (void)state;
    expect_invited_reviewer_noticed(0);
}

static void a_review_notices_a_reviewer_after_time_was_set_back(void **state)
{
    (void)state;
    expect_invited_reviewer_noticed(60000);
}

/* The second change comes when the sweep has passed the proposal `a`. */
static void a_sweep_starts_again_after_another_change(void **state)
{
    (void)state;
    put_track(CHECK("'by':'wise','approvals':2"));
    submit();
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id':'b','title':'B','body':'','track':'motion'}");
    set_status("bob", "retired");
    machine_add_internal_command(&fixture, "[5, 1]");
    machine_apply_batch(&fixture, NULL);
    set_status("cy", "retired");
    tracks_pass(&fixture, 1);
    tracks_expect(&fixture, "a", "submitted: check 1 active no_reviewers");
    tracks_expect(&fixture, "b", "submitted: check 1 active no_reviewers");
}

static void a_kept_objection_is_asked_again(void **state)
{
    (void)state;
    put_track(CHECK("'by':'wise','approvals':1,'keep_reviews':true"));
    submit();
    review("bob", "object");
    machine_ok(&fixture, "ann", "proposal.revise", "{'id':'a','body':'Better'}");
    review("cy", "approve");
    tracks_expect_todo(&fixture, "bob", "review a");
    tracks_expect_todo(&fixture, "cy", "");
    set_status("bob", "retired");
    tracks_pass(&fixture, 1);
    tracks_expect(&fixture, "a", "submitted: check 1 active no_reviewers");
    machine_ok(&fixture, "chair", "member.revoke", "{'id':'bob','reason':'Gone'}");
    tracks_pass(&fixture, 1);
    tracks_expect(&fixture, "a", "voting: vote 2 active");
}

/* All have reviewed, and the objection is allowed. Nothing would ever end the step. */
static void a_late_review_is_on_the_objectors_list(void **state)
{
    (void)state;
    put_track(CHECK("'by':'wise','approvals':3,'objections':1"));
    submit();
    review("bob", "object");
    review("cy", "approve");
    review("dee", "approve");
    tracks_expect_todo(&fixture, "bob", "");
    tracks_pass(&fixture, HOUR + 1);
    tracks_expect_todo(&fixture, "bob", "review a");
}

static void a_reviewer_cannot_become_the_author(void **state)
{
    (void)state;
    put_track(CHECK("'by':'wise','approvals':2"));
    submit();
    review("bob", "approve");
    machine_ok(&fixture, "ann", "proposal.revise", "{'id':'a','body':'Other'}");
    review("cy", "approve");
    machine_refused(&fixture, "bad_value", "ann", "proposal.transfer", "{'id':'a','to':'bob'}");
    tracks_expect_reason(&fixture, "transfer_reviewer");
    machine_refused(&fixture, "bad_value", "chair", "proposal.transfer", "{'id':'a','to':'cy'}");
    machine_ok(&fixture, "ann", "proposal.transfer", "{'id':'a','to':'dee'}");
}

static void an_application_replaces_nothing(void **state)
{
    (void)state;
    tracks_admit(&fixture, "ann");
    machine_ok(&fixture, "chair", "member.admit", "{'id':'new','key':'%s','status':'applicant'}",
               machine_key("new"));
    machine_ok(&fixture, "ann", "proposal.submit", "{'id':'base','title':'Base','body':''}");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id':'p','title':'P','closes_at':%llu,'questions':[{'id':'q','title':'Q',"
               "'proposal':'base','policy':'simple-majority'}]}",
               (unsigned long long)(fixture.time_ms + HOUR));
    machine_ok(&fixture, "ann", "ballot.cast", "{'poll':'p','answers':[{'q':'q','a':'yes'}]}");
    machine_ok(&fixture, "chair", "ballot.cast", "{'poll':'p','answers':[{'q':'q','a':'yes'}]}");
    tracks_pass(&fixture, HOUR + 1);
    machine_refused(&fixture, "bad_value", "new", "proposal.submit",
                    "{'id':'a','title':'A','body':'','track':'membership','replaces':['base']}");
    tracks_expect_reason(&fixture, "application_replaces");
    machine_ok(&fixture, "new", "proposal.submit",
               "{'id':'a','title':'A','body':'','track':'membership'}");
    machine_refused(&fixture, "bad_value", "new", "proposal.revise",
                    "{'id':'a','replaces':['base']}");
    tracks_expect_reason(&fixture, "application_replaces");
}

/* --- Under a constitution --- */

static void several_groups_review(void **state)
{
    (void)state;
    adopt("'left':{'initial':['bob','cy']},'right':{'initial':['cy','dee']}",
          CHECK("'by':['left','right'],'approvals':3"));
    submit();
    tracks_expect_field(&fixture, "a", "by", "'left,right'");
    tracks_expect_todo(&fixture, "dee", "review a");
    tracks_expect_todo(&fixture, "eve", "");
    expect_no_review("eve", "review_group");
    expect_no_review("chair", "review_group");
    review("bob", "approve");
    review("cy", "approve");
    review("cy", "approve");
    tracks_expect_field(&fixture, "a", "approvals", "2");
    review("dee", "approve");
    tracks_expect(&fixture, "a", "voting: vote 2 active");
}

static void half_of_the_seats_do_not_review(void **state)
{
    (void)state;
    adopt("'board':{'seats':4,'initial':['bob','cy','dee']}",
          CHECK("'by':['board'],'approvals':1"));
    submit();
    resign("dee", "board");
    expect_no_review("bob", "review_seats");
    tracks_expect_todo(&fixture, "bob", "");
    tracks_pass(&fixture, 1);
    tracks_expect(&fixture, "a", "submitted: check 1 active no_reviewers");
    tracks_expect_todo(&fixture, "chair", "stuck a");
    tracks_expect_todo(&fixture, "ann", "stuck a");
}

static void a_lapsed_holder_does_not_review(void **state)
{
    (void)state;
    adopt("'board':{'seats':3,'term':2592000000,"
          "'initial':[{'id':'bob','until':1060000},'cy','dee']}",
          CHECK("'by':['board'],'approvals':2"));
    submit();
    fixture.time_ms = 1060001; /* no timer has run */
    expect_no_review("bob", "review_group");
    review("cy", "approve");
}

/* Two holders are left. Together with the approval of bob, they can still give all three. */
static void the_approval_of_a_lapsed_holder_is_final(void **state)
{
    (void)state;
    adopt("'board':{'seats':3,'term':2592000000,"
          "'initial':[{'id':'bob','until':1060000},'cy','dee']}",
          CHECK("'by':['board'],'approvals':3"));
    submit();
    review("bob", "approve");
    fixture.time_ms = 1060001; /* no timer has run */
    review("cy", "approve");
    tracks_expect(&fixture, "a", "submitted: check 1 active");
}

static void sponsors_ignore_objections(void **state)
{
    (void)state;
    adopt("'board':{}", CHECK("'by':['members'],'approvals':2,'objections':'ignore'"));
    submit();
    review("bob", "object");
    review("cy", "approve");
    review("cy", "object"); /* withdraws the support */
    review("dee", "approve");
    tracks_expect(&fixture, "a", "submitted: check 1 active");
    tracks_expect_field(&fixture, "a", "approvals", "1");
    tracks_expect_field(&fixture, "a", "objections", "0");
    review("bob", "approve");
    tracks_expect(&fixture, "a", "voting: vote 2 active");
}

/* Adopts a file with the track `expel`, whose review needs this many members of the board. */
static void submit_expulsion(unsigned approvals)
{
    tracks_admit(&fixture, "ann bob cy dee");
    constitution_put(
        &fixture, "chair",
        constitution_file("{'groups':{'board':{'initial':['bob','cy']}},'tracks':{'expel':{"
                          "'effects':[{'member.revoke':{'id':'$member'}}],'recuse':true,"
                          "'steps':[" CHECK("'by':['board'],'approvals':%u") "," CONSTITUTION_VOTE
                                                                             "]}}}",
                          approvals));
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id':'a','title':'A','body':'','track':'expel','member':'bob'}");
}

static void the_recused_member_does_not_review(void **state)
{
    (void)state;
    submit_expulsion(2);
    expect_no_review("bob", "review_recused");
    tracks_expect_todo(&fixture, "bob", "");
    tracks_expect_todo(&fixture, "cy", "review a");
    tracks_expect(&fixture, "a", "submitted: check 1 active no_reviewers");
}

static void fixed_effects_are_not_transferred(void **state)
{
    (void)state;
    submit_expulsion(1);
    machine_refused(&fixture, "wrong_stage", "ann", "proposal.transfer", "{'id':'a','to':'dee'}");
    tracks_expect_reason(&fixture, "transfer_fixed");
}

/* Submits an amendment by bob. The board votes on it, after three sponsors from the board. */
static void submit_amendment(const char *board)
{
    tracks_admit(&fixture, "ann bob cy dee");
    constitution_put(
        &fixture, "chair",
        constitution_file("{'groups':{'board':%s},'tracks':{'amend':{'from':['board'],'steps':["
                          "{'name':'check','kind':'review','within':3600000,'by':['board'],"
                          "'approvals':3,'objections':'ignore'},{'name':'vote','kind':'vote',"
                          "'by':['board'],'policy':'majority','open_for':86400000}]}}}",
                          board));
    machine_ok(&fixture, "bob", "proposal.submit",
               "{'id':'a','title':'A','body':'','track':'amend',"
               "'effects':[{'constitution.apply':%s}]}",
               constitution_body(&fixture, constitution_file("{}")));
}

static void an_amendment_needs_only_the_sponsors_who_exist(void **state)
{
    (void)state;
    submit_amendment("{'initial':['bob','cy','dee']}");
    tracks_expect(&fixture, "a", "submitted: check 1 active");
    tracks_expect_field(&fixture, "a", "needed", "2");
    review("cy", "approve");
    resign("dee", "board");
    tracks_pass(&fixture, 1);
    tracks_expect(&fixture, "a", "voting: vote 2 active");
}

static void an_amendment_of_the_only_voter_needs_no_sponsor(void **state)
{
    (void)state;
    submit_amendment("{'initial':['bob']}");
    tracks_pass(&fixture, 1);
    tracks_expect(&fixture, "a", "voting: vote 2 active");
}

static void all_members_sponsor_if_the_voters_cannot_vote(void **state)
{
    (void)state;
    submit_amendment("{'seats':3,'initial':['bob','cy']}");
    expect_no_review("ann", "review_group");
    resign("cy", "board");
    tracks_pass(&fixture, 1);
    tracks_expect_field(&fixture, "a", "groups", "['members']");
    tracks_expect_field(&fixture, "a", "needed", "3");
    tracks_expect_todo(&fixture, "ann", "review a");
    review("ann", "approve");
    review("cy", "approve");
    review("dee", "approve");
    tracks_expect(&fixture, "a", "voting: vote 2 active");
}

static void a_manager_replaces_only_an_author_who_has_left(void **state)
{
    (void)state;
    adopt("'board':{}", CHECK("'by':['members'],'approvals':1"));
    submit();
    review("bob", "object");
    set_status("ann", "suspended");
    machine_refused(&fixture, "not_author", "chair", "proposal.transfer", "{'id':'a','to':'cy'}");
    tracks_expect_reason(&fixture, "transfer_author_stays");
    set_status("ann", "retired");
    tracks_expect_todo(&fixture, "chair", "stuck a");
    tracks_expect_todo(&fixture, "cy", "");
    machine_refused(&fixture, "not_author", "cy", "proposal.transfer", "{'id':'a','to':'cy'}");
    machine_ok(&fixture, "chair", "proposal.transfer", "{'id':'a','to':'cy'}");
    tracks_expect_todo(&fixture, "cy", "revise a");
    machine_ok(&fixture, "cy", "proposal.transfer", "{'id':'a','to':'dee'}");
    tracks_expect_notices(&fixture,
                          "act member.update, act member.update, manager proposal.transfer");
}

static void the_new_author_must_be_allowed_to_submit(void **state)
{
    (void)state;
    submit_amendment("{'initial':['bob','cy','dee']}");
    machine_refused(&fixture, "bad_value", "bob", "proposal.transfer", "{'id':'a','to':'ann'}");
    tracks_expect_reason(&fixture, "transfer_from");
    machine_ok(&fixture, "bob", "proposal.transfer", "{'id':'a','to':'cy'}");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_revoked_approval_stops_counting),
        MACHINE_TEST(under_version_4_it_still_counts, &fixture, 4),
        MACHINE_TEST(the_upgrade_notices_reviewers_who_have_left, &fixture, 4),
        TEST(reviewers_who_leave_are_noticed),
        TEST(a_reviewer_who_is_admitted_counts_at_once),
        TEST(a_review_with_a_new_reviewer_cannot_be_repeated),
        TEST(a_review_notices_a_reviewer_who_was_invited),
        TEST(a_review_notices_a_reviewer_after_time_was_set_back),
        TEST(a_sweep_starts_again_after_another_change),
        TEST(a_kept_objection_is_asked_again),
        TEST(a_late_review_is_on_the_objectors_list),
        TEST(a_reviewer_cannot_become_the_author),
        TEST(an_application_replaces_nothing),
        TEST(several_groups_review),
        TEST(half_of_the_seats_do_not_review),
        TEST(a_lapsed_holder_does_not_review),
        TEST(the_approval_of_a_lapsed_holder_is_final),
        TEST(sponsors_ignore_objections),
        TEST(the_recused_member_does_not_review),
        TEST(fixed_effects_are_not_transferred),
        TEST(an_amendment_needs_only_the_sponsors_who_exist),
        TEST(an_amendment_of_the_only_voter_needs_no_sponsor),
        TEST(all_members_sponsor_if_the_voters_cannot_vote),
        TEST(a_manager_replaces_only_an_author_who_has_left),
        TEST(the_new_author_must_be_allowed_to_submit),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

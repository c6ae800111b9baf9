/* Tests reviews with conditions, lazy consensus, `concerns`, `quiet` and `min_weight`. The auditor
 * checks every log. */
#include <stdio.h>

#include "unit/support/assembly.h"
#include "unit/support/machine_audit.h"

#define TEST(name_) cmocka_unit_test_setup_teardown(name_, set_up, assembly_close_audited)

#define TEAM "'team':{'initial':['bob','cy','dee','eve','fay']}"

/* The first step of the track `motion`, with more fields. An hour is 3600000. */
#define CHECK(fields_) \
    "{'name':'check','kind':'review','by':['team'],'within':86400000," fields_ "}"
#define LAZY(fields_) \
    "{'name':'check','kind':'review','by':['team'],'approvals':0,'at_least':36000000" fields_ "}"
#define TALK(fields_) \
    "{'name':'talk','kind':'discussion','at_least':36000000,'at_most':72000000," fields_ "}"

#define IN_CHECK "submitted: check 1 active"
#define IN_TALK  "submitted: talk 1 active"
#define STUCK    IN_CHECK " no_reviewers"
#define IN_VOTE  "voting: vote 2 active"
#define RETURNED "revision: check 1 returned"

static int set_up(void **state)
{
    int status = assembly_open_audited(state);
    machine_audit_admit(&assembly, "eve");
    machine_audit_admit(&assembly, "fay");
    machine_audit_admit(&assembly, "gus");
    return status;
}

/* Adopts a file in which the chair can change everything by hand, and in which the track `motion`
 * has this step before its vote. */
static void adopt(const char *groups, const char *step)
{
    constitution_put(&assembly, "chair",
                     constitution_file("{'groups':{'root':{'initial':['chair']},%s},"
                                       "'powers':{'rules':['root'],'membership':['root'],"
                                       "'group:team':['root'],'nodes':['root']},"
                                       "'tracks':{'motion':{'managers':['root'],"
                                       "'steps':[%s," CONSTITUTION_VOTE "]}}}",
                                       groups, step));
    tracks_pass(&assembly, 1); /* so that the sweep after an adoption does not restart a review */
}

static void submit(const char *author)
{
    machine_ok(&assembly, author, "proposal.submit", "{'id':'a','title':'A','body':''}");
}

static void revise(void)
{
    machine_ok(&assembly, "ada", "proposal.revise", "{'id':'a','body':'At %llu'}",
               (unsigned long long)assembly.time_ms);
}

static void review(const char *member, const char *verdict)
{
    assembly_review(member, "a", verdict);
}

static void expect_no_review(const char *member, const char *reason)
{
    machine_refused(&assembly, "not_reviewer", member, "proposal.review",
                    "{'id':'a','verdict':'approve'}");
    tracks_expect_reason(&assembly, reason);
}

static void change_team(const char *kind, const char *member)
{
    machine_ok(&assembly, "chair", kind, "{'group':'team','members':['%s']}", member);
    tracks_pass(&assembly, 0);
}

static void expect(const char *expected)
{
    tracks_expect(&assembly, "a", expected);
}

static void expect_step(const char *path, const char *expected)
{
    tracks_expect_field(&assembly, "a", path, expected);
}

/* Expects the step to last exactly this much longer, and the vote to follow. */
static void expect_vote_after(uint64_t ms, const char *until_then)
{
    tracks_pass(&assembly, ms);
    expect(until_then);
    tracks_pass(&assembly, 1);
    expect(IN_VOTE);
}

/* --- Conditions --- */

static void every_condition_must_be_met(void **state)
{
    (void)state;
    adopt(TEAM, CHECK("'conditions':['approve > 1/2 of roll','missing <= 1']"));
    submit("ada");
    review("bob", "approve");
    review("cy", "approve");
    expect_step("conditions.0.have", "2");
    expect_step("conditions.0.needs", "3");
    review("dee", "approve");
    expect_step("conditions.0.met", "true");
    expect_step("conditions.1.have", "2");
    expect(IN_CHECK);
    review("eve", "object"); /* no condition counts objections, but eve is no longer missing */
    expect(IN_VOTE);
}

static void an_unmet_condition_on_objections_ends_the_review(void **state)
{
    (void)state;
    adopt(TEAM, CHECK("'conditions':['approve >= 4','object < 2/5 of roll']"));
    submit("ada");
    review("bob", "object");
    review("bob", "approve");
    review("cy", "object");
    expect(IN_CHECK);
    review("dee", "object");
    expect(RETURNED);
}

static void ignored_objections_count_as_missing(void **state)
{
    (void)state;
    adopt(TEAM, CHECK("'objections':'ignore','conditions':['missing <= 3']"));
    submit("ada");
    review("bob", "approve");
    review("bob", "object");
    review("cy", "approve");
    expect_step("conditions.0.have", "4");
    review("dee", "approve");
    expect(IN_VOTE);
}

static void conditions_need_an_approval(void **state)
{
    (void)state;
    adopt(TEAM, CHECK("'conditions':['object < 1']"));
    submit("ada");
    tracks_pass(&assembly, HOUR);
    expect(IN_CHECK);
    review("bob", "approve");
    expect(IN_VOTE);
}

static void a_roll_is_frozen(void **state)
{
    (void)state;
    adopt(TEAM, CHECK("'conditions':['approve > 1/2 of roll']"));
    submit("ada");
    change_team("group.add", "gus");
    expect_no_review("gus", "review_not_on_roll");
    tracks_expect_todo(&assembly, "gus", "");
    review("bob", "approve");
    review("cy", "approve");
    change_team("group.remove", "dee");
    change_team("group.remove", "eve");
    expect_step("conditions.0.of", "5");
    expect(IN_CHECK);

    change_team("group.remove", "fay");
    expect(STUCK);
    revise(); /* the new roll has bob, cy and gus */
    review("gus", "approve");
    review("bob", "approve");
    expect(IN_VOTE);
}

static void heads_alone_need_no_roll(void **state)
{
    (void)state;
    adopt(TEAM, CHECK("'conditions':['approve >= 6']"));
    submit("ada");
    expect(STUCK);
    change_team("group.add", "gus");
    expect(IN_CHECK);
    review("gus", "approve");
    expect_step("conditions.0.have", "1");
}

static void a_revoked_reviewer_leaves_the_roll(void **state)
{
    (void)state;
    adopt(TEAM, CHECK("'conditions':['missing <= 2']"));
    submit("ada");
    review("bob", "approve");
    machine_ok(&assembly, "bob", "member.revoke", "{'id':'bob','reason':'Stolen'}");
    review("cy", "approve");
    expect_step("conditions.0.have", "3");
    review("dee", "approve");
    expect(IN_VOTE);
}

static void seats_include_vacant_ones(void **state)
{
    (void)state;
    adopt("'team':{'seats':7,'initial':['bob','cy','dee','eve','fay']}",
          CHECK("'conditions':['approve > 1/2 of seats']"));
    submit("ada");
    review("bob", "approve");
    review("cy", "approve");
    review("dee", "approve");
    expect(IN_CHECK);
    review("eve", "approve");
    expect(IN_VOTE);
}

/* bob is the last holder of three seats. */
static void a_group_with_half_its_seats_empty_has_no_reviewers(void **state)
{
    (void)state;
    adopt(TEAM ",'board':{'seats':3,'initial':['bob']}",
          CHECK("'conditions':['approve in board >= 1']"));
    submit("ada");
    review("bob", "approve");
    expect(IN_CHECK);
    expect_step("conditions.0.have", "0");
}

static void weights_and_groups_are_those_of_the_roll(void **state)
{
    (void)state;
    machine_ok(&assembly, "chair", "member.update", "{'id':'bob','weight':6}");
    adopt(TEAM ",'elders':{'initial':['ada','eve','fay']}",
          CHECK("'conditions':['approve > 3/5 of roll by weight','missing in elders <= 1']"));
    submit("ada");
    machine_ok(&assembly, "chair", "member.update", "{'id':'bob','weight':100}");
    review("bob", "approve");
    expect_step("conditions.0.have", "6");
    expect_step("conditions.0.of", "10");
    review("cy", "approve");
    expect_step("conditions.1.have", "2");
    review("fay", "approve");
    expect(IN_VOTE);
}

/* The chair is the only holder of root, and is no reviewer. */
static void the_author_hears_of_conditions_that_stay_unmet(void **state)
{
    (void)state;
    adopt("'team':{'initial':['bob']}", CHECK("'conditions':['approve in root >= 1']"));
    submit("ada");
    review("bob", "approve");
    tracks_expect_todo(&assembly, "ada", "");
    tracks_pass(&assembly, 24 * HOUR + 1);
    tracks_expect_todo(&assembly, "ada", "stuck a");
    revise();
    tracks_expect_todo(&assembly, "ada", "");
}

/* Admits m0 to m999, who are not on the team, and lets each of them object. */
static void let_a_thousand_object(void)
{
    for (unsigned i = 0; i < 1000; i++) {
        char id[8];
        (void)snprintf(id, sizeof id, "m%u", i);
        machine_audit_admit(&assembly, id);
        review(id, "object");
        assembly.signer_count--; /* the fixture has room for only a few keys */
    }
}

static void a_thousand_reviews_shut_out_nobody(void **state)
{
    (void)state;
    adopt(TEAM, "{'name':'check','kind':'review','by':['members'],'within':86400000,'conditions':["
                "'approve in team >= 2','object in team < 1','object <= 2000 by weight']}");
    submit("ada");
    let_a_thousand_object();
    review("bob", "approve");
    expect_step("conditions.0.have", "1");
    expect_step("conditions.2.have", "1000");
    review("cy", "object");
    expect(RETURNED);
}

/* The timers of a and b are due together. The first reads 1,000 reviews, so the second waits. */
static void recounting_many_reviews_uses_up_an_entry(void **state)
{
    (void)state;
    adopt(TEAM, "{'name':'check','kind':'review','by':['members'],'at_least':36000000,"
                "'conditions':['object <= 2000 by weight']}," TALK("'late':'next'"));
    submit("ada");
    machine_ok(&assembly, "ada", "proposal.submit", "{'id':'b','title':'B','body':''}");
    let_a_thousand_object();
    tracks_pass(&assembly, 36000001);
    expect("submitted: talk 2 active");
    tracks_expect(&assembly, "b", IN_CHECK);
    tracks_pass(&assembly, 1);
    tracks_expect(&assembly, "b", "submitted: talk 2 active");
}

/* bob (weight 2) and cy (4) work for Acme, and dee (8) has no affiliation. */
static void an_open_roll_follows_changed_and_revoked_reviews(void **state)
{
    (void)state;
    machine_ok(&assembly, "chair", "member.update", "{'id':'bob','weight':2}");
    machine_ok(&assembly, "chair", "member.update", "{'id':'cy','weight':4}");
    machine_ok(&assembly, "chair", "member.update", "{'id':'dee','weight':8}");
    adopt(TEAM ",'elders':{'initial':['cy','dee']}",
          CHECK("'conditions':['approve >= 3 by affiliation','object in elders <= 20 by weight',"
                "'object <= 5 by affiliation']"));
    machine_ok(&assembly, "bob", "member.affiliate", "{'affiliation':'Acme'}");
    machine_ok(&assembly, "cy", "member.affiliate", "{'affiliation':'Acme'}");
    submit("ada");
    review("bob", "approve");
    review("cy", "approve");
    review("dee", "object");
    machine_ok(&assembly, "chair", "member.update", "{'id':'cy','weight':100}");
    review("cy", "object");
    expect_step("conditions.0.have", "1");
    expect_step("conditions.1.have", "12");
    review("bob", "object");
    expect_step("conditions.0.have", "0");
    expect_step("conditions.2.have", "2");
    machine_ok(&assembly, "dee", "member.revoke", "{'id':'dee','reason':'Stolen'}");
    tracks_pass(&assembly, 1);
    expect_step("conditions.1.have", "4");
    expect_step("conditions.2.have", "1");
    revise();
    review("bob", "object");
    expect_step("conditions.1.have", "0");
    expect_step("conditions.2.have", "1");
}

static void affiliations_count_once(void **state)
{
    (void)state;
    adopt(TEAM, CHECK("'conditions':['approve >= 3 by affiliation']"));
    machine_ok(&assembly, "bob", "member.affiliate", "{'affiliation':'Acme'}");
    machine_ok(&assembly, "dee", "member.affiliate", "{'affiliation':'ACME'}");
    machine_ok(&assembly, "fay", "member.affiliate", "{'affiliation':'Zenith'}");
    submit("ada");
    machine_ok(&assembly, "dee", "member.affiliate", "{'affiliation':'Invented'}");
    review("bob", "approve");
    review("cy", "approve");
    review("dee", "approve");
    review("eve", "approve"); /* cy and eve have none, which counts as one */
    expect_step("conditions.0.have", "2");
    review("fay", "approve");
    expect(IN_VOTE);
}

static void the_author_is_on_the_roll_only_with_self_review(void **state)
{
    (void)state;
    adopt(TEAM, CHECK("'conditions':['approve >= 1/2 of roll']"));
    submit("bob");
    expect_no_review("bob", "review_own");
    expect_step("conditions.0.of", "4");

    adopt(TEAM, CHECK("'self_review':true,'conditions':['approve >= 1/2 of roll']"));
    expect_step("conditions.0.of", "5");
    tracks_expect_todo(&assembly, "bob", "review a");
    review("bob", "approve");
    expect_step("conditions.0.have", "1");
}

static void a_roll_has_at_most_1000_reviewers(void **state)
{
    (void)state;
    for (unsigned i = 0; i < 993; i++) { /* with the chair and six others, 1000 can review */
        char id[16];
        (void)snprintf(id, sizeof id, "m%u", i);
        machine_add(&assembly, "chair", "member.admit", "{'id':'%s','key':'%s'}", id,
                    machine_real_key(id));
    }
    machine_apply_batch(&assembly, NULL);
    adopt(TEAM, "{'name':'check','kind':'review','by':['members'],'within':86400000,"
                "'conditions':['approve > 1/2 of roll']}");
    submit("ada");
    expect_step("conditions.0.of", "1000");
    review("bob", "approve");

    machine_ok(&assembly, "chair", "member.admit", "{'id':'z','key':'%s'}", machine_real_key("z"));
    revise();
    expect(STUCK);
    expect_step("why",
                "'the conditions of step \\\"check\\\" can count at most 1000 reviewers: let "
                "larger groups vote instead'");
}

/* --- Lazy consensus --- */

static void silence_takes_its_whole_time(void **state)
{
    (void)state;
    adopt("'team':{'initial':['bob','cy']}", LAZY(""));
    submit("ada");
    json_t *todo = machine_ask(&assembly, "todo", "{'member':'cy'}");
    machine_expect_at(todo, "items.0.detail", "'passes unless somebody objects'");
    json_decref(todo);
    review("bob", "approve");
    review("cy", "approve");
    expect_vote_after(10 * HOUR, IN_CHECK);
    tracks_expect_steps(&assembly, "a", "check done, vote");
}

static void an_objection_counts_until_the_last_moment(void **state)
{
    (void)state;
    adopt(TEAM, LAZY(""));
    submit("ada");
    tracks_pass(&assembly, 10 * HOUR);
    review("fay", "object");
    expect(RETURNED);
}

static void approvals_can_come_after_the_least_time(void **state)
{
    (void)state;
    adopt(TEAM, CHECK("'approvals':1,'at_least':36000000"));
    submit("ada");
    tracks_pass(&assembly, 10 * HOUR + 1);
    tracks_pass(&assembly, 5 * HOUR);
    expect(IN_CHECK);
    review("bob", "approve");
    expect(IN_VOTE);
}

static void a_revision_restarts_the_silence(void **state)
{
    (void)state;
    adopt(TEAM, LAZY(""));
    submit("ada");
    tracks_pass(&assembly, 9 * HOUR);
    revise();
    expect_vote_after(10 * HOUR, IN_CHECK);
}

static void silence_needs_a_reviewer(void **state)
{
    (void)state;
    adopt("'team':{'initial':['ada']}", LAZY(",'late':'escalate'"));
    submit("ada");
    expect(STUCK);
    tracks_pass(&assembly, 10 * HOUR + 1);
    expect(IN_CHECK " late");
    change_team("group.add", "bob");
    tracks_expect_steps(&assembly, "a", "check restarted, check");
    expect_vote_after(10 * HOUR, IN_CHECK);
}

static void silence_stops_when_the_last_reviewer_leaves(void **state)
{
    (void)state;
    adopt("'team':{'initial':['bob']}", LAZY(""));
    submit("ada");
    tracks_pass(&assembly, HOUR);
    change_team("group.remove", "bob");
    tracks_pass(&assembly, 8 * HOUR);
    change_team("group.add", "cy");
    expect_vote_after(10 * HOUR, IN_CHECK);
}

static void silence_starts_again_after_an_outage(void **state)
{
    (void)state;
    adopt(TEAM, LAZY(",'attempts':1,'late':'next'"));
    submit("ada");
    tracks_pass(&assembly, 11 * HOUR + 1);
    tracks_expect_steps(&assembly, "a", "check restarted, check");
    tracks_pass(&assembly, 11 * HOUR); /* exactly an hour late is still in time */
    expect(IN_VOTE);
}

static void silence_starts_again_after_a_restore(void **state)
{
    (void)state;
    adopt(TEAM, LAZY(""));
    submit("ada");
    tracks_pass(&assembly, 9 * HOUR);
    machine_audit_restore(&assembly, "chair");
    tracks_pass(&assembly, 1);
    tracks_expect_steps(&assembly, "a", "check restarted, check");
    expect_vote_after(10 * HOUR, IN_CHECK);
}

/* --- Discussions --- */

static void raise_concern(const char *member)
{
    machine_ok(&assembly, member, "comment.add",
               "{'on':'proposal/a','kind':'concern','body':'No'}");
}

static void change_concern(const char *member, const char *kind, unsigned number)
{
    machine_ok(&assembly, member, kind, "{'comment':%u}", number);
}

static void only_the_named_groups_block(void **state)
{
    (void)state;
    adopt(TEAM ",'elders':{'initial':['bob']}", TALK("'concerns':['team','elders']"));
    submit("ada");
    raise_concern("gus");
    raise_concern("bob");
    raise_concern("cy");
    expect_step("concerns", "2");
    tracks_pass(&assembly, 11 * HOUR);
    change_concern("bob", "comment.resolve", 2);
    expect(IN_TALK);
    change_concern("cy", "comment.resolve", 3);
    expect(IN_VOTE);
}

static void a_concern_keeps_the_groups_it_was_raised_with(void **state)
{
    (void)state;
    adopt(TEAM, TALK("'concerns':['team']"));
    submit("ada");
    raise_concern("bob");
    raise_concern("gus");
    change_team("group.remove", "bob");
    change_team("group.add", "gus");
    expect_step("concerns", "1");
    change_concern("bob", "comment.resolve", 1);
    change_concern("bob", "comment.reopen", 1);
    expect_step("concerns", "0");
    change_concern("gus", "comment.resolve", 2);
    change_concern("gus", "comment.reopen", 2);
    tracks_pass(&assembly, 11 * HOUR);
    expect(IN_TALK);
}

static void a_revision_keeps_a_discussion_open_for_its_quiet_time(void **state)
{
    (void)state;
    adopt(TEAM, TALK("'quiet':14400000"));
    submit("ada");
    revise(); /* 4 hours from now is within the least time of 10 hours */
    tracks_pass(&assembly, 9 * HOUR);
    revise();
    expect_vote_after(4 * HOUR, IN_TALK);
    tracks_expect_steps(&assembly, "a", "talk done, vote");
}

static void quiet_ends_at_the_deadline(void **state)
{
    (void)state;
    adopt(TEAM, TALK("'quiet':14400000"));
    submit("ada");
    raise_concern("bob");
    tracks_pass(&assembly, 19 * HOUR);
    change_concern("bob", "comment.resolve", 1);
    expect_vote_after(HOUR, IN_TALK);
}

static void outsiders_do_not_prolong_a_discussion(void **state)
{
    (void)state;
    adopt(TEAM, TALK("'quiet':14400000,'concerns':['team']"));
    submit("ada");
    raise_concern("gus");
    tracks_pass(&assembly, 9 * HOUR);
    change_concern("gus", "comment.resolve", 1);
    expect_vote_after(HOUR, IN_TALK);
}

/* --- Authors --- */

static void an_author_needs_the_least_weight(void **state)
{
    (void)state;
    machine_ok(&assembly, "chair", "member.update", "{'id':'ada','weight':9}");
    machine_ok(&assembly, "chair", "member.update", "{'id':'bob','weight':10}");
    constitution_put(&assembly, "chair",
                     constitution_file("{'tracks':{'motion':{'min_weight':10}}}"));
    machine_refused(&assembly, "not_chair", "ada", "proposal.submit",
                    "{'id':'a','title':'A','body':''}");
    tracks_expect_reason(&assembly, "author_weight");
    submit("bob");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(every_condition_must_be_met),
        TEST(an_unmet_condition_on_objections_ends_the_review),
        TEST(ignored_objections_count_as_missing),
        TEST(conditions_need_an_approval),
        TEST(a_roll_is_frozen),
        TEST(heads_alone_need_no_roll),
        TEST(a_revoked_reviewer_leaves_the_roll),
        TEST(seats_include_vacant_ones),
        TEST(a_group_with_half_its_seats_empty_has_no_reviewers),
        TEST(weights_and_groups_are_those_of_the_roll),
        TEST(the_author_hears_of_conditions_that_stay_unmet),
        TEST(a_thousand_reviews_shut_out_nobody),
        TEST(recounting_many_reviews_uses_up_an_entry),
        TEST(an_open_roll_follows_changed_and_revoked_reviews),
        TEST(affiliations_count_once),
        TEST(the_author_is_on_the_roll_only_with_self_review),
        TEST(a_roll_has_at_most_1000_reviewers),
        TEST(silence_takes_its_whole_time),
        TEST(an_objection_counts_until_the_last_moment),
        TEST(approvals_can_come_after_the_least_time),
        TEST(a_revision_restarts_the_silence),
        TEST(silence_needs_a_reviewer),
        TEST(silence_stops_when_the_last_reviewer_leaves),
        TEST(silence_starts_again_after_an_outage),
        TEST(silence_starts_again_after_a_restore),
        TEST(only_the_named_groups_block),
        TEST(a_concern_keeps_the_groups_it_was_raised_with),
        TEST(a_revision_keeps_a_discussion_open_for_its_quiet_time),
        TEST(quiet_ends_at_the_deadline),
        TEST(outsiders_do_not_prolong_a_discussion),
        TEST(an_author_needs_the_least_weight),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

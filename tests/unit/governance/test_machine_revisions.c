/* Tests where a revision takes a proposal from state machine version 5 on, without a constitution.
 */
#include "unit/support/assembly.h"

#define REVIEW(name_, approvals_)                                                           \
    "{'name':'" name_ "','kind':'review','by':'jury','approvals':" #approvals_ ",'within':" \
    "86400000"
#define KEPT ",'keep_reviews':true}"
#define VOTE "{'name':'vote','kind':'vote','policy':'simple-majority','open_for':86400000}"

/* Submits the proposal `a` by cy on a track with these steps. ada, bob and dee review it. */
static void submit(const char *steps)
{
    static const char *const jury[] = {"ada", "bob", "dee"};
    for (size_t i = 0; i < sizeof jury / sizeof jury[0]; i++) {
        machine_ok(&assembly, "chair", "member.update", "{'id':'%s','classes':['jury']}", jury[i]);
    }
    machine_ok(&assembly, "chair", "track.put", "{'id':'t','track':{'steps':[%s]}}", steps);
    assembly_submit("cy", "a", "'track':'t'");
}

static void revise(void)
{
    machine_ok(&assembly, "cy", "proposal.revise", "{'id':'a','body':'another text'}");
}

static void approve(const char *member)
{
    assembly_review(member, "a", "approve");
}

static void a_text_swapped_after_its_reviews_is_reviewed_again(void **state)
{
    (void)state;
    submit(REVIEW("first", 1) "}," REVIEW("second", 1) "}," ASSEMBLY_TALK "," VOTE);
    approve("ada");
    approve("bob");
    assembly_pass(DAY - HOUR);
    revise();
    assembly_pass(HOUR + 1);
    tracks_expect_steps(&assembly, "a", "first done, second done, talk revised, first");
    approve("ada");
    machine_ok(&assembly, "chair", "proposal.revise", "{'id':'a','category':'other'}");
    tracks_expect(&assembly, "a", "submitted: first 1 active");
    approve("ada");
    machine_ok(&assembly, "cy", "proposal.revise", "{'id':'a','replaces':[]}");
    tracks_expect(&assembly, "a", "submitted: first 1 active");
}

static void a_text_swapped_before_the_vote_is_discussed_again(void **state)
{
    (void)state;
    submit(ASSEMBLY_TALK "," VOTE);
    assembly_pass(DAY - HOUR);
    revise();
    tracks_pass(&assembly, DAY);
    tracks_expect(&assembly, "a", "submitted: talk 1 active");
    assembly_pass(1);
    tracks_expect(&assembly, "a", "voting: vote 2 active");
    tracks_expect_steps(&assembly, "a", "talk revised, talk done, vote");
}

static void a_revision_does_not_put_off_the_deadline_of_a_review(void **state)
{
    (void)state;
    submit(REVIEW("first", 1) ",'late':'return'}," VOTE);
    assembly_pass(DAY - HOUR);
    revise();
    assembly_pass(HOUR + 1);
    tracks_expect_steps(&assembly, "a", "first returned");
    assembly_expect("a", "step.due", "0");
    assembly_expect("a", "step.late", "false");
}

static void kept_reviews_stay(void **state)
{
    (void)state;
    submit(REVIEW("first", 1) KEPT "," REVIEW("second", 1) "}," REVIEW("third", 2) KEPT
           "," ASSEMBLY_TALK "," VOTE);
    approve("ada");
    approve("ada");
    approve("bob");
    revise();
    tracks_expect(&assembly, "a", "submitted: second 2 active");
    approve("ada");
    assembly_expect("a", "step.approvals", "1");
    approve("dee");
    revise();
    approve("ada");
    tracks_expect_steps(&assembly, "a",
                        "first done, second done, third revised, second done, third done, talk "
                        "revised, second done, talk");
    machine_ok(&assembly, "chair", "proposal.move", "{'id':'a','to':'third','why':'so'}");
    tracks_expect(&assembly, "a", "submitted: third 3 active");
    assembly_expect("a", "step.approvals", "0");
}

static void an_objector_is_asked_again(void **state)
{
    (void)state;
    submit(REVIEW("first", 1) KEPT "," VOTE);
    assembly_review("ada", "a", "object");
    revise();
    tracks_expect_todo(&assembly, "ada", "review a");
    approve("bob");
    assembly_pass(1);
    tracks_expect(&assembly, "a", "submitted: first 1 active");
    approve("ada");
    tracks_expect(&assembly, "a", "voting: vote 2 active");
}

static void a_track_without_a_vote_begins_again(void **state)
{
    (void)state;
    submit(REVIEW("first", 1) "}");
    approve("ada");
    tracks_expect(&assembly, "a", "submitted: first 1 done");
    revise();
    tracks_expect_steps(&assembly, "a", "first done, first");
}

static void a_revision_opens_no_vote_that_waits_for_a_chair(void **state)
{
    (void)state;
    submit(VOTE);
    machine_ok(&assembly, "chair", "poll.cancel", "{'id':'a-vote','reason':'so'}");
    revise();
    tracks_expect(&assembly, "a", "submitted: vote 1 active cancelled");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        ASSEMBLY_TEST(a_text_swapped_after_its_reviews_is_reviewed_again),
        ASSEMBLY_TEST(a_text_swapped_before_the_vote_is_discussed_again),
        ASSEMBLY_TEST(a_revision_does_not_put_off_the_deadline_of_a_review),
        ASSEMBLY_TEST(kept_reviews_stay),
        ASSEMBLY_TEST(an_objector_is_asked_again),
        ASSEMBLY_TEST(a_track_without_a_vote_begins_again),
        ASSEMBLY_TEST(a_revision_opens_no_vote_that_waits_for_a_chair),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* Tests how proposals move along their tracks: each kind of step, late steps, moves by chairs. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "unit/support/machine_fixture.h"
#include "unit/support/one_machine.h"
#include "unit/support/tracks.h"

static int open_fixture(void **state)
{
    (void)state;
    tracks_open(&fixture);
    return 0;
}

/* Puts a track with these steps, and submits a proposal `a` by ann on it. */
static void workflow(const char *steps)
{
    machine_ok(&fixture, "chair", "track.put", "{'id': 't', 'track': {'steps': [%s]}}", steps);
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id': 'a', 'title': 'A', 'body': '', 'track': 't'}");
}

static json_t *review(const char *member, const char *verdict)
{
    return machine_ok(&fixture, member, "proposal.review",
                      "{'id': 'a', 'verdict': '%s', 'reason': 'because'}", verdict);
}

static void revise(void)
{
    machine_ok(&fixture, "ann", "proposal.revise", "{'id': 'a', 'body': 'better'}");
}

static void move(const char *to)
{
    machine_ok(&fixture, "chair", "proposal.move", "{'id': 'a', 'to': '%s', 'why': 'so'}", to);
}

/* The chair, ann, eve and fay answer the poll about `a`. */
static void vote(const char *poll, const char *choice)
{
    static const char *const members[] = {"chair", "ann", "eve", "fay"};
    for (size_t i = 0; i < 4; i++) {
        machine_ok(&fixture, members[i], "ballot.cast",
                   "{'poll': '%s', 'answers': [{'q': 'a', 'a': '%s'}]}", poll, choice);
    }
}

#define REVIEW                                                                       \
    "{'name': 'check', 'kind': 'review', 'by': 'expert:technical', 'approvals': 2, " \
    "'within': 3600000"
#define REST "{'name': 'rest', 'kind': 'work', 'within': 3600000}"
#define VOTE \
    "{'name': 'vote', 'kind': 'vote', 'policy': 'simple-majority', 'open_for': 3600000}, " REST
#define TALK "{'name': 'talk', 'kind': 'discussion', 'at_least': 3600000, 'at_most': 7200000}"

/* --- Reviews --- */

static void enough_approvals_end_a_review(void **state)
{
    (void)state;
    workflow(REVIEW "}, " REST);
    tracks_expect_todo(&fixture, "eve", "review a");
    tracks_expect_todo(&fixture, "ann", "");
    machine_expect(review("eve", "approve"), "{'approvals': 1, 'needed': 2, 'objections': 0, "
                                             "'allowed': 0, 'step': 'check'}");
    tracks_expect_todo(&fixture, "eve", "");
    tracks_expect_todo(&fixture, "fay", "review a");
    machine_expect(review("eve", "approve"), "{'approvals': 1, 'needed': 2, 'objections': 0, "
                                             "'allowed': 0, 'step': 'check'}");
    machine_expect(review("fay", "approve"), "{'approvals': 2, 'needed': 2, 'objections': 0, "
                                             "'allowed': 0, 'step': 'rest'}");
    tracks_expect(&fixture, "a", "submitted: rest 2 active");
    tracks_expect_steps(&fixture, "a", "check done, rest");
    machine_refused(&fixture, "wrong_stage", "eve", "proposal.review",
                    "{'id': 'a', 'verdict': 'approve'}");
}

static void reviews_are_refused(void **state)
{
    (void)state;
    workflow(REVIEW "}, " REST);
    static const struct {
        const char *code;
        const char *member;
        const char *body;
    } cases[] = {
        {"unknown_proposal", "eve", "{'id': 'b', 'verdict': 'approve'}"},
        {"not_reviewer", "ann", "{'id': 'a', 'verdict': 'approve'}"},
        {"not_reviewer", "chair", "{'id': 'a', 'verdict': 'approve'}"},
        {"bad_value", "eve", "{'id': 'a', 'verdict': 'maybe'}"},
        {"bad_value", "eve", "{'id': 'a', 'verdict': 'object'}"},
        {"wrong_stage", "eve", "{'id': 'a', 'verdict': 'approve', 'revision': 2}"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        machine_refused(&fixture, cases[i].code, cases[i].member, "proposal.review", "%s",
                        cases[i].body);
    }
}

/* An objection returns the proposal. The revision begins the review anew, with reviews of its
 * own. */
static void an_objection_returns_the_proposal(void **state)
{
    (void)state;
    workflow(REVIEW "}, " REST);
    review("eve", "approve");
    machine_expect(review("fay", "object"),
                   "{'approvals': 1, 'needed': 2, 'objections': 1, 'allowed': 0, 'step': null}");
    tracks_expect(&fixture, "a", "revision: check 1 returned");
    tracks_expect_todo(&fixture, "eve", "");
    tracks_expect_todo(&fixture, "ann", "revise a");
    machine_ok(&fixture, "ann", "proposal.transfer", "{'id': 'a', 'to': 'chair'}");
    tracks_expect_todo(&fixture, "ann", "");
    tracks_expect_todo(&fixture, "chair", "revise a");
    machine_ok(&fixture, "chair", "proposal.transfer", "{'id': 'a', 'to': 'ann'}");
    revise();
    tracks_expect(&fixture, "a", "submitted: check 1 active");
    tracks_expect_todo(&fixture, "eve", "review a");
    review("eve", "approve");
    revise(); /* eve has read the revision before */
    tracks_expect_field(&fixture, "a", "approvals", "0");
    tracks_expect_steps(&fixture, "a", "check returned, check revised, check");
    json_t *reviews = machine_ask(&fixture, "proposal.reviews", "{'id': 'a', 'after': '1/eve'}");
    machine_expect_at(reviews, "items",
                      "[{'id': '1/fay', 'member': 'fay', 'step': 'check', 'verdict': 'object', "
                      "'revision': 1, 'outdated': true, 'revoked': false, 'time': 1000000, "
                      "'reason': 'because'}, {'id': '2/eve', 'member': 'eve', 'step': 'check', "
                      "'verdict': 'approve', 'revision': 2, 'outdated': true, 'revoked': false, "
                      "'time': 1000000, 'reason': 'because'}]");
    json_decref(reviews);
}

/* An author who was suspended cannot revise the proposal, so chairs see it. */
static void a_returned_proposal_without_an_author(void **state)
{
    (void)state;
    workflow(REVIEW "}, " REST);
    review("fay", "object");
    tracks_expect_todo(&fixture, "chair", "");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'status': 'suspended'}");
    tracks_expect_todo(&fixture, "ann", "");
    tracks_expect_todo(&fixture, "chair", "stuck a");
    machine_ok(&fixture, "chair", "proposal.transfer", "{'id': 'a', 'to': 'eve'}");
    tracks_expect_todo(&fixture, "chair", "");
    tracks_expect_todo(&fixture, "eve", "revise a");
}

static void a_track_can_keep_reviews(void **state)
{
    (void)state;
    workflow(REVIEW ", 'keep_reviews': true}, " REST);
    review("eve", "approve");
    revise();
    tracks_expect_field(&fixture, "a", "approvals", "1");
    review("fay", "object");
    revise();
    tracks_expect_field(&fixture, "a", "approvals", "1");
    tracks_expect_field(&fixture, "a", "objections", "1");
    review("eve", "approve"); /* the objection still counts */
    tracks_expect(&fixture, "a", "submitted: check 1 active");
    review("fay", "approve");
    tracks_expect(&fixture, "a", "submitted: rest 2 active");
}

static void objections_up_to_the_limit_are_allowed(void **state)
{
    (void)state;
    workflow("{'name': 'check', 'kind': 'review', 'by': 'expert:technical', 'approvals': 1, "
             "'objections': 1, 'within': 3600000}, " REST);
    review("eve", "object");
    tracks_expect(&fixture, "a", "submitted: check 1 active");
    review("fay", "approve");
    tracks_expect(&fixture, "a", "submitted: rest 2 active");
}

/* Nobody has the role: chairs see it, until they have given it to enough members. */
static void a_review_without_reviewers(void **state)
{
    (void)state;
    workflow("{'name': 'check', 'kind': 'review', 'by': 'pilot', 'approvals': 1, 'within': "
             "3600000}, " REST);
    tracks_expect(&fixture, "a", "submitted: check 1 active no_reviewers");
    tracks_expect_todo(&fixture, "chair", "stuck a");
    tracks_expect_todo(&fixture, "eve", "");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'add_roles': ['pilot']}");
    tracks_expect_todo(&fixture, "chair", "stuck a"); /* authors do not review */
    machine_ok(&fixture, "chair", "member.update", "{'id': 'eve', 'add_roles': ['pilot']}");
    tracks_expect_todo(&fixture, "chair", "");
    tracks_expect_todo(&fixture, "eve", "review a");
    review("eve", "approve");
    tracks_expect(&fixture, "a", "submitted: rest 2 active");
}

/* --- Late steps --- */

/* The step's time is over one millisecond after its deadline. */
static void late(const char *what, const char *expected)
{
    char steps[500];
    snprintf(steps, sizeof steps, REVIEW ", 'late': '%s'}, " REST, what);
    workflow(steps);
    tracks_pass(&fixture, HOUR);
    tracks_expect(&fixture, "a", "submitted: check 1 active");
    tracks_pass(&fixture, 1);
    tracks_expect(&fixture, "a", expected);
}

static void late_reminds(void **state)
{
    (void)state;
    late("remind", "submitted: check 1 active");
    tracks_expect_field(&fixture, "a", "late", "true");
    machine_expect_at(fixture.events, "0",
                      "{'type': 'proposal.late', 'index': 8, 'time': 4600001, 'proposal': 'a', "
                      "'step': 'check', 'kind': 'review', 'due': 4600000, 'late': 'remind'}");
    tracks_expect_todo(&fixture, "chair", "");
    tracks_pass(&fixture, DAY);
    assert_int_equal(json_array_size(fixture.events), 0); /* once */
    review("eve", "approve");
    review("fay", "approve");
    tracks_expect(&fixture, "a", "submitted: rest 2 active");
    tracks_expect_field(&fixture, "a", "late", "false");
}

static void late_escalates(void **state)
{
    (void)state;
    late("escalate", "submitted: check 1 active late");
    tracks_expect_todo(&fixture, "chair", "stuck a");
    tracks_expect_todo(&fixture, "eve", "review a");
    review("eve", "approve");
    review("fay", "approve");
    tracks_expect(&fixture, "a", "submitted: rest 2 active");
    tracks_expect_todo(&fixture, "chair", "");
}

static void late_returns(void **state)
{
    (void)state;
    late("return", "revision: check 1 returned");
    revise();
    tracks_expect(&fixture, "a", "submitted: check 1 active");
    tracks_expect_steps(&fixture, "a", "check returned, check");
}

static void late_goes_on(void **state)
{
    (void)state;
    late("next", "submitted: rest 2 active");
    tracks_expect_steps(&fixture, "a", "check late, rest");
}

/* --- Discussions and votes --- */

static void a_discussion_ends_after_its_time(void **state)
{
    (void)state;
    workflow(TALK ", " REST);
    tracks_pass(&fixture, HOUR);
    tracks_expect(&fixture, "a", "submitted: talk 1 active");
    tracks_pass(&fixture, 1);
    tracks_expect(&fixture, "a", "submitted: rest 2 active");
}

/* A concern keeps the discussion open beyond its time. Resolving it ends the discussion at once. */
static void a_concern_keeps_a_discussion_open(void **state)
{
    (void)state;
    workflow(TALK ", " REST);
    machine_ok(&fixture, "eve", "comment.add",
               "{'on': 'proposal/a', 'kind': 'concern', 'body': 'Too dear'}");
    tracks_pass(&fixture, HOUR + 1);
    tracks_expect(&fixture, "a", "submitted: talk 1 active");
    tracks_expect_field(&fixture, "a", "concerns", "1");
    tracks_pass(&fixture, HOUR);
    tracks_expect_field(&fixture, "a", "late", "true");
    machine_ok(&fixture, "eve", "comment.resolve", "{'comment': 1}");
    tracks_expect(&fixture, "a", "submitted: rest 2 active");
    tracks_expect_steps(&fixture, "a", "talk done, rest");
}

/* A concern that is resolved early does not shorten the discussion. */
/* Without a least time, a discussion ends at once if there is no concern, but not in the entry in
 * which it begins. */
static void a_discussion_without_a_least_time(void **state)
{
    (void)state;
    workflow("{'name': 'talk', 'kind': 'discussion', 'at_least': 0, 'at_most': 7200000}, " REST);
    tracks_expect(&fixture, "a", "submitted: talk 1 active");
    tracks_pass(&fixture, 1);
    tracks_expect(&fixture, "a", "submitted: rest 2 active");
}

static void a_discussion_lasts_at_least_its_time(void **state)
{
    (void)state;
    workflow(TALK ", " REST);
    machine_ok(&fixture, "eve", "comment.add",
               "{'on': 'proposal/a', 'kind': 'concern', 'body': 'Too dear'}");
    machine_ok(&fixture, "chair", "comment.resolve", "{'comment': 1}");
    tracks_expect(&fixture, "a", "submitted: talk 1 active");
}

static void a_passed_poll_goes_on(void **state)
{
    (void)state;
    workflow(VOTE);
    tracks_expect(&fixture, "a", "voting: vote 1 active");
    tracks_expect_field(&fixture, "a", "poll", "'a-vote'");
    tracks_expect_field(&fixture, "a", "due", "4600000");
    machine_refused(&fixture, "poll_open", "chair", "proposal.move",
                    "{'id': 'a', 'to': 'rest', 'why': 'so'}");
    vote("a-vote", "yes");
    tracks_pass(&fixture, HOUR + 1);
    tracks_expect(&fixture, "a", "accepted: rest 2 active");
    tracks_expect_steps(&fixture, "a", "vote done, rest");
}

/* A later poll that passes takes the proposal to the step after the vote. */
static void a_failed_poll_ends_the_track(void **state)
{
    (void)state;
    workflow(VOTE);
    vote("a-vote", "no");
    tracks_pass(&fixture, HOUR + 1);
    tracks_expect(&fixture, "a", "rejected: vote 1 rejected");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'q', 'title': 'Q', 'open_for_ms': 1000, 'questions': [{'id': 'a', "
               "'proposal': 'a', 'policy': 'simple-majority', 'supersedes': 'a-vote/a'}]}");
    vote("q", "yes");
    tracks_pass(&fixture, 1001);
    tracks_expect(&fixture, "a", "accepted: rest 2 active");
    tracks_expect_steps(&fixture, "a", "vote rejected, rest");
}

static void a_poll_without_quorum_can_be_opened_again(void **state)
{
    (void)state;
    workflow(VOTE);
    tracks_pass(&fixture, HOUR + 1);
    tracks_expect(&fixture, "a", "submitted: vote 1 active no_quorum");
    tracks_expect_todo(&fixture, "chair", "stuck a");
    move("vote");
    tracks_expect(&fixture, "a", "voting: vote 1 active");
    tracks_expect_field(&fixture, "a", "poll", "'a-vote-2'");
    machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'a-vote-2', 'reason': 'no'}");
    tracks_expect(&fixture, "a", "submitted: vote 1 active cancelled");
    tracks_expect_steps(&fixture, "a", "vote moved, vote");
}

/* A chair moves a returned proposal to the vote. If the poll has no quorum, the stage of the
 * proposal is `submitted` afterwards, not `revision`. */
static void a_returned_proposal_is_put_to_the_vote(void **state)
{
    (void)state;
    workflow(REVIEW "}, " VOTE);
    review("eve", "object");
    move("vote");
    tracks_expect(&fixture, "a", "voting: vote 2 active");
    tracks_pass(&fixture, HOUR + 1);
    tracks_expect(&fixture, "a", "submitted: vote 2 active no_quorum");
    tracks_expect_steps(&fixture, "a", "check returned, check moved, vote");
}

/* The track's poll was cancelled, and a chair opens another one. While that is open, the proposal
 * does not wait for a chair. */
static void a_chair_opens_the_next_poll(void **state)
{
    (void)state;
    workflow(VOTE);
    machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'a-vote', 'reason': 'no'}");
    tracks_expect_todo(&fixture, "chair", "stuck a");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'q', 'title': 'Q', 'open_for_ms': 3600000, 'questions': [{'id': 'a', "
               "'proposal': 'a', 'policy': 'simple-majority'}]}");
    tracks_expect(&fixture, "a", "voting: vote 1 active");
    tracks_expect_field(&fixture, "a", "poll", "'q'");
    tracks_expect_todo(&fixture, "chair", "vote q");
    tracks_pass(&fixture, HOUR + 1);
    tracks_expect(&fixture, "a", "submitted: vote 1 active no_quorum");
    tracks_expect_todo(&fixture, "chair", "stuck a");
}

/* A vote that sends the proposal back is followed by the discussion before it. */
static void a_vote_for_revision(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "policy.put",
               "{'id': 'experts', 'policy': {'method': 'yesno', 'base': 'decisive', 'pass': [1, 2, "
               "'>'], 'experts': {'domain': 'technical', 'approvals': 1, 'objections': 0}}}");
    workflow(TALK ", {'name': 'vote', 'kind': 'vote', 'policy': 'experts', 'open_for': 3600000}");
    tracks_pass(&fixture, HOUR + 1);
    tracks_expect(&fixture, "a", "voting: vote 2 active");
    vote("a-vote", "yes"); /* without a review by an expert */
    tracks_pass(&fixture, HOUR + 1);
    tracks_expect(&fixture, "a", "revision: vote 2 returned");
    revise();
    tracks_expect(&fixture, "a", "submitted: talk 1 active");
}

/* After a revision a proposal does not wait for its author, even if the next poll is cancelled. */
static void a_second_vote_decides_nothing(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "policy.put",
               "{'id': 'experts', 'policy': {'method': 'yesno', 'base': 'decisive', 'pass': [1, 2, "
               "'>'], 'experts': {'domain': 'technical', 'approvals': 1, 'objections': 0}}}");
    workflow("{'name': 'vote', 'kind': 'vote', 'policy': 'experts', 'open_for': 3600000}");
    vote("a-vote", "yes"); /* without a review by an expert */
    tracks_pass(&fixture, HOUR + 1);
    tracks_expect(&fixture, "a", "revision: vote 1 returned");
    revise();
    tracks_expect(&fixture, "a", "voting: vote 1 active");
    machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'a-vote-2', 'reason': 'no'}");
    tracks_expect(&fixture, "a", "submitted: vote 1 active cancelled");
}

static void nobody_may_vote(void **state)
{
    (void)state;
    workflow("{'name': 'vote', 'kind': 'vote', 'policy': 'unanimous', 'open_for': 3600000, "
             "'classes': ['red']}");
    tracks_expect(&fixture, "a", "submitted: vote 1 active no_poll");
    tracks_expect_todo(&fixture, "chair", "stuck a");
    machine_refused(&fixture, "empty_roll", "chair", "proposal.move",
                    "{'id': 'a', 'to': 'vote', 'why': 'so'}");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'eve', 'add_classes': ['red']}");
    move("vote");
    tracks_expect(&fixture, "a", "voting: vote 1 active");
}

/* A chair opens a poll before the track comes to its vote. It counts as the vote. */
static void a_poll_beside_the_track(void **state)
{
    (void)state;
    workflow(REVIEW "}, " VOTE);
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'q', 'title': 'Q', 'open_for_ms': 7200000, 'questions': [{'id': 'a', "
               "'proposal': 'a', 'policy': 'simple-majority'}]}");
    review("eve", "approve");
    review("fay", "approve");
    tracks_expect(&fixture, "a", "voting: vote 2 active"); /* waits for the open poll */
    tracks_expect_field(&fixture, "a", "poll", "'q'");
    vote("q", "yes");
    tracks_pass(&fixture, 2 * HOUR + 1);
    tracks_expect(&fixture, "a", "accepted: rest 3 active");
}

static void a_poll_decides_during_a_review(void **state)
{
    (void)state;
    workflow(REVIEW "}, " VOTE);
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'q', 'title': 'Q', 'open_for_ms': 1000, 'questions': [{'id': 'a', "
               "'proposal': 'a', 'policy': 'simple-majority'}]}");
    review("eve", "object"); /* a proposal under vote cannot be revised */
    tracks_expect(&fixture, "a", "voting: check 1 active objections");
    vote("q", "yes");
    tracks_pass(&fixture, 1001);
    tracks_expect(&fixture, "a", "accepted: rest 3 active");
    tracks_expect_steps(&fixture, "a", "check decided, rest");
}

/* The category decides which policy the vote has. So authors cannot change it after the reviews. */
static void chairs_change_the_category_later(void **state)
{
    (void)state;
    workflow(REVIEW "}, " VOTE);
    machine_ok(&fixture, "ann", "proposal.revise", "{'id': 'a', 'category': 'breaking'}");
    review("eve", "approve");
    review("fay", "approve");
    machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'a-vote', 'reason': 'no'}");
    machine_refused(&fixture, "not_chair", "ann", "proposal.revise",
                    "{'id': 'a', 'category': 'routine'}");
    machine_ok(&fixture, "ann", "proposal.revise", "{'id': 'a', 'category': 'breaking'}");
    machine_ok(&fixture, "chair", "proposal.revise", "{'id': 'a', 'category': 'routine'}");
}

/* A chair has an accepted proposal discussed and voted on again. The vote fails, so the proposal
 * stays accepted, and its track waits for the chair. */
static void a_failed_vote_on_an_accepted_proposal(void **state)
{
    (void)state;
    workflow(TALK ", " VOTE);
    tracks_pass(&fixture, HOUR + 1);
    vote("a-vote", "yes");
    tracks_pass(&fixture, HOUR + 1);
    tracks_expect(&fixture, "a", "accepted: rest 3 active");
    move("talk");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'q', 'title': 'Q', 'open_for_ms': 7200000, 'questions': [{'id': 'a', "
               "'proposal': 'a', 'policy': 'simple-majority', 'supersedes': 'a-vote/a'}]}");
    tracks_pass(&fixture, HOUR + 1);
    tracks_expect(&fixture, "a", "voting: vote 2 active");
    vote("q", "no");
    tracks_pass(&fixture, HOUR + 1);
    tracks_expect(&fixture, "a", "accepted: vote 2 active no_poll");
    move("rest");
}

/* Every objection counts, even if an earlier one already made the proposal wait for a chair. */
static void objections_during_a_vote_are_counted(void **state)
{
    (void)state;
    workflow(REVIEW "}, " VOTE);
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'q', 'title': 'Q', 'open_for_ms': 1000, 'questions': [{'id': 'a', "
               "'proposal': 'a', 'policy': 'simple-majority'}]}");
    review("eve", "object");
    review("fay", "object");
    tracks_expect_field(&fixture, "a", "objections", "2");
    review("eve", "approve");
    review("fay", "approve");
    tracks_expect(&fixture, "a", "voting: vote 2 active");
}

/* --- Moves --- */
static void chairs_move_proposals(void **state)
{
    (void)state;
    workflow(REVIEW "}, " REST);
    machine_refused(&fixture, "not_chair", "ann", "proposal.move",
                    "{'id': 'a', 'to': 'rest', 'why': 'so'}");
    machine_refused(&fixture, "bad_value", "chair", "proposal.move",
                    "{'id': 'a', 'to': 'bed', 'why': 'so'}");
    machine_refused(&fixture, "bad_value", "chair", "proposal.move",
                    "{'id': 'a', 'to': 'rest', 'why': ''}");
    move("rest");
    tracks_expect(&fixture, "a", "submitted: rest 2 active");
    move("done");
    tracks_expect(&fixture, "a", "submitted: rest 2 done");
    move("check"); /* back again */
    tracks_expect(&fixture, "a", "submitted: check 1 active");
    json_t *steps = machine_ask(&fixture, "proposal.steps", "{'id': 'a', 'after': '2'}");
    machine_expect_at(
        steps, "items",
        "[{'id': '3', 'step': 'rest', 'kind': 'work', 'since': 1000000, 'until': 1000000, "
        "'end': 'moved', 'by': 'chair', 'why': 'so', 'outcome': '', 'next': '', 'exhausted': "
        "false}, {'id': '4', 'step': 'check', 'kind': 'review', 'since': 1000000, 'until': 0, "
        "'end': '', 'by': '', 'why': '', 'outcome': '', 'next': '', 'exhausted': false}]");
    json_decref(steps);
}

static void a_withdrawn_proposal_stops(void **state)
{
    (void)state;
    workflow(REVIEW ", 'late': 'next'}, " REST);
    machine_ok(&fixture, "ann", "proposal.withdraw", "{'id': 'a'}");
    tracks_expect(&fixture, "a", "withdrawn: check 1 withdrawn");
    tracks_expect_todo(&fixture, "eve", "");
    tracks_pass(&fixture, DAY);
    tracks_expect(&fixture, "a", "withdrawn: check 1 withdrawn");
    machine_refused(&fixture, "wrong_stage", "chair", "proposal.move",
                    "{'id': 'a', 'to': 'rest', 'why': 'so'}");
}

static void work_asks_for_reports(void **state)
{
    (void)state;
    workflow("{'name': 'build', 'kind': 'work', 'within': 86400000, 'report_every': 3600000}");
    tracks_pass(&fixture, HOUR + 1);
    machine_expect_at(fixture.events, "0",
                      "{'type': 'proposal.report_due', 'index': 7, 'time': 4600001, 'proposal': "
                      "'a', 'step': 'build', 'next': 8200000}");
    tracks_expect_todo(&fixture, "ann", "report a, plan a");
    machine_ok(&fixture, "eve", "comment.add", "{'on': 'proposal/a', 'body': 'How is it?'}");
    tracks_expect_todo(&fixture, "ann", "report a, plan a");
    machine_ok(&fixture, "ann", "comment.add", "{'on': 'proposal/a', 'body': 'Half is done.'}");
    tracks_expect_todo(&fixture, "ann", "plan a");
    tracks_pass(&fixture, 3 * HOUR); /* three reports later, it asks once */
    assert_int_equal(json_array_size(fixture.events), 1);
    tracks_expect_field(&fixture, "a", "report_due", "19000000");
    tracks_expect_todo(&fixture, "ann", "report a, plan a");
    move("done");
    tracks_expect_todo(&fixture, "ann", "");
    tracks_pass(&fixture, DAY);
    assert_int_equal(json_array_size(fixture.events), 0);
}

/* The last finished task ends the work, whether it is on the proposal or on the decision. */
static void finished_tasks_end_the_work(void **state)
{
    (void)state;
    workflow(VOTE);
    vote("a-vote", "yes");
    tracks_pass(&fixture, HOUR + 1);
    tracks_expect_todo(&fixture, "ann", "plan a"); /* her proposal has no task */
    machine_ok(&fixture, "chair", "task.add", "{'on': 'proposal/a', 'title': 'A', 'owner': 'eve'}");
    tracks_expect_todo(&fixture, "ann", "");
    machine_ok(&fixture, "chair", "task.add",
               "{'on': 'decision/a-vote/a', 'title': 'Two', 'owner': 'eve'}");
    tracks_expect_field(&fixture, "a", "tasks", "2");
    machine_ok(&fixture, "eve", "task.update", "{'task': 1, 'status': 'done'}");
    tracks_expect(&fixture, "a", "accepted: rest 2 active");
    machine_ok(&fixture, "eve", "task.update", "{'task': 2, 'status': 'done'}");
    tracks_expect(&fixture, "a", "accepted: rest 2 done");
    tracks_expect_todo(&fixture, "ann", "");
    tracks_expect_steps(&fixture, "a", "vote done, rest done");
}

/* The last finished task also ends the work if a chair opened the poll, and the question's id is
 * not that of the proposal. A later vote that fails does not replace the decision. */
static void tasks_on_a_decision_beside_the_track(void **state)
{
    (void)state;
    workflow(VOTE);
    machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'a-vote', 'reason': 'no'}");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'p', 'title': 'P', 'open_for_ms': 1000, 'questions': [{'id': 'q', "
               "'proposal': 'a', 'policy': 'simple-majority'}]}");
    static const char *const members[] = {"chair", "ann", "eve"};
    for (size_t i = 0; i < 3; i++) {
        machine_ok(&fixture, members[i], "ballot.cast",
                   "{'poll': 'p', 'answers': [{'q': 'q', 'a': 'yes'}]}");
    }
    tracks_pass(&fixture, 1001);
    tracks_expect(&fixture, "a", "accepted: rest 2 active");
    machine_ok(&fixture, "chair", "task.add",
               "{'on': 'decision/p/q', 'title': 'One', 'owner': 'eve'}");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'r', 'title': 'R', 'open_for_ms': 1000, 'questions': [{'id': 'a', "
               "'proposal': 'a', 'policy': 'simple-majority', 'supersedes': 'p/q'}]}");
    vote("r", "no");
    tracks_pass(&fixture, 1001);
    tracks_expect_field(&fixture, "a", "tasks", "1");
    machine_ok(&fixture, "eve", "task.update", "{'task': 1, 'status': 'done'}");
    tracks_expect(&fixture, "a", "accepted: rest 2 done");
}

/* Work goes on until a task is finished during it, whatever else is settled meanwhile. */
static void a_resolved_concern_does_not_end_the_work(void **state)
{
    (void)state;
    workflow("{'name': 'plan', 'kind': 'work', 'within': 3600000}, " REST);
    machine_ok(&fixture, "chair", "task.add", "{'on': 'proposal/a', 'title': 'A', 'owner': 'eve'}");
    machine_ok(&fixture, "eve", "task.update", "{'task': 1, 'status': 'done'}");
    tracks_expect(&fixture, "a", "submitted: rest 2 active");
    machine_ok(&fixture, "eve", "comment.add",
               "{'on': 'proposal/a', 'kind': 'concern', 'body': 'Too slow'}");
    machine_ok(&fixture, "eve", "comment.resolve", "{'comment': 1}");
    tracks_expect(&fixture, "a", "submitted: rest 2 active");
}

#define TEST(name_) cmocka_unit_test_setup_teardown(name_, open_fixture, close_machine)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(enough_approvals_end_a_review),
        TEST(reviews_are_refused),
        TEST(an_objection_returns_the_proposal),
        TEST(a_returned_proposal_without_an_author),
        TEST(a_track_can_keep_reviews),
        TEST(objections_up_to_the_limit_are_allowed),
        TEST(a_review_without_reviewers),
        TEST(late_reminds),
        TEST(late_escalates),
        TEST(late_returns),
        TEST(late_goes_on),
        TEST(a_discussion_ends_after_its_time),
        TEST(a_concern_keeps_a_discussion_open),
        TEST(a_discussion_without_a_least_time),
        TEST(a_discussion_lasts_at_least_its_time),
        TEST(a_passed_poll_goes_on),
        TEST(a_failed_poll_ends_the_track),
        TEST(a_poll_without_quorum_can_be_opened_again),
        TEST(a_returned_proposal_is_put_to_the_vote),
        TEST(a_chair_opens_the_next_poll),
        TEST(a_vote_for_revision),
        TEST(a_second_vote_decides_nothing),
        TEST(nobody_may_vote),
        TEST(a_poll_beside_the_track),
        TEST(a_poll_decides_during_a_review),
        TEST(chairs_change_the_category_later),
        TEST(a_failed_vote_on_an_accepted_proposal),
        TEST(objections_during_a_vote_are_counted),
        TEST(chairs_move_proposals),
        TEST(a_withdrawn_proposal_stops),
        TEST(work_asks_for_reports),
        TEST(finished_tasks_end_the_work),
        TEST(tasks_on_a_decision_beside_the_track),
        TEST(a_resolved_concern_does_not_end_the_work),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

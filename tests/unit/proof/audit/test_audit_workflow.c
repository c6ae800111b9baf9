/* Tests the auditor's check of how proposals move along their tracks: with histories written by
 * hand from docs/guides/TRACKS.md, and with random ones of the state machine. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "proof/audit/core.h"
#include "proof/audit/workflow.h"
#include "unit/support/machine_audit.h"
#include "unit/support/random_rule.h"
#include "unit/support/tracks.h"

#define SEEDS  60u
#define STEPS  200u
#define TRACKS 3u /* each with one proposal */

/* --- Histories written by hand --- */

static const struct audit_track_steps track = {
    .all = {{.name = "check", .by = "expert:x", .approvals = 2},
            {.name = "talk", .kind = AUDIT_STEP_VOTE},
            {.name = "do"}},
    .count = 3};

static bool was_set_back; /* log time, in the histories below */

/* Expects the last of these steps to be wrong for this reason, or all to be right (NULL). */
static void expect(const char *steps, const char *reason)
{
    struct audit_workflow workflow = {.track = &track, .was_set_back = was_set_back};
    struct buffer packed;
    struct codec_tree tree;
    json_t *json = machine_json("[%s]", steps);
    buffer_init(&packed, 4096);
    machine_pack(&packed, json);
    assert_int_equal(codec_parse(&tree, buffer_slice(&packed)), CONCLAVE_OK);
    uint32_t count = value_count(&tree.root);
    for (uint32_t i = 0; i < count; i++) {
        const char *found = audit_workflow_add(&workflow, value_item(&tree.root, i));
        const char *expected = i + 1 < count ? NULL : reason;
        if (expected == NULL ? found != NULL : found == NULL || strstr(found, expected) == NULL) {
            fail_msg("%s: step %u: %s", steps, i + 1, found == NULL ? "right" : found);
        }
    }
    codec_tree_close(&tree);
    buffer_close(&packed);
    json_decref(json);
}

#define STEP(name, since, until, end) \
    "{'step': '" name "', 'since': " #since ", 'until': " #until ", 'end': '" end "'}"

static void steps_follow_the_track(void **state)
{
    (void)state;
    expect(STEP("check", 5, 20, "done") "," STEP("talk", 20, 30, "late") "," STEP("do", 30, 0, ""),
           NULL);
    expect(STEP("talk", 5, 0, ""), "not the next step");
    expect(STEP("rest", 5, 0, ""), "no such step");
    expect(STEP("check", 5, 20, "done") "," STEP("do", 20, 0, ""), "not the next step");
    expect(STEP("check", 5, 20, "done") "," STEP("check", 20, 0, ""), "not the next step");
    expect(STEP("check", 5, 20, "moved") "," STEP("do", 20, 0, ""), NULL);
    expect(STEP("check", 5, 20, "returned") "," STEP("check", 25, 0, ""), NULL);
    expect(STEP("check", 5, 20, "returned") "," STEP("do", 25, 0, ""), NULL);
    expect(STEP("check", 5, 20, "rejected") "," STEP("do", 25, 0, ""), NULL);
    expect(STEP("check", 5, 20, "rejected") "," STEP("check", 25, 0, ""), NULL);
    expect(STEP("check", 5, 20, "rejected") "," STEP("talk", 25, 0, ""), "not the next step");
    expect(
        STEP("check", 5, 20, "moved") "," STEP("do", 20, 30, "rejected") "," STEP("do", 35, 0, ""),
        NULL);
    expect(STEP("check", 5, 20, "withdrawn") "," STEP("talk", 20, 0, ""), "not the next step");
}

static void a_step_ends_before_the_next_begins(void **state)
{
    (void)state;
    expect(STEP("check", 5, 0, "") "," STEP("talk", 20, 0, ""), "had not ended");
    expect(STEP("check", 5, 20, "done") "," STEP("talk", 19, 0, ""), "had not ended");
}

/* If log time is set back, a step can begin at an earlier time than the one before it. */
static void a_step_can_begin_earlier_after_a_set_back(void **state)
{
    (void)state;
    was_set_back = true;
    expect(STEP("check", 5, 20, "done") "," STEP("talk", 19, 0, ""), NULL);
    expect(STEP("check", 5, 0, "") "," STEP("talk", 20, 0, ""), "had not ended");
    was_set_back = false;
}

static void review(struct machine_fixture *cluster, const char *member, const char *verdict)
{
    (void)machine_submit(cluster, member, "proposal.review",
                         "{'id': 'a', 'verdict': '%s', 'reason': 'r'}", verdict);
}

/* Only the last review of each member counts, and none of a member who became the author. A review
 * that is kept over a revision still objects. */
static void members_have_one_review_each(void **state)
{
    (void)state;
    struct machine_fixture cluster;
    tracks_open_audited(&cluster);
    machine_ok(
        &cluster, "chair", "track.put",
        "{'id': 't', 'track': {'steps': [{'name': 'check', 'kind': 'review', 'by': "
        "'expert:technical', 'approvals': 1, 'keep_reviews': true, 'within': 99999}, "
        "{'name': 'last', 'kind': 'review', 'by': 'chair', 'approvals': 1, 'within': 99999}]}}");
    machine_ok(&cluster, "ann", "proposal.submit",
               "{'id': 'a', 'title': 'A', 'body': '', 'track': 't'}");
    const struct audit_reviews *counted =
        &audit_authorship_find(&cluster.auditor->rights, slice_of_text("a"))->run.reviews;
    review(&cluster, "chair", "approve"); /* refused, because chairs review the next step */
    review(&cluster, "eve", "object");
    review(&cluster, "fay", "approve"); /* refused, because the proposal was returned */
    machine_ok(&cluster, "ann", "proposal.revise", "{'id': 'a', 'body': 'b'}");
    review(&cluster, "fay", "approve");
    review(&cluster, "fay", "approve");
    assert_int_equal(counted->approvals, 1);
    assert_int_equal(counted->objections, 1);
    tracks_expect_steps(&cluster, "a", "check returned, check");
    machine_ok(&cluster, "ann", "proposal.transfer", "{'id': 'a', 'to': 'eve'}");
    tracks_expect_steps(&cluster, "a", "check returned, check done, last");
    machine_audit_finish(&cluster);
    machine_close(&cluster);
}

/* A node that ends a review after one of two approvals is found. The entry is right, so the wrong
 * report of the replayed state is written by hand. */
static void a_review_needs_its_approvals(void **state)
{
    (void)state;
    struct machine_fixture cluster;
    tracks_open_audited(&cluster);
    machine_ok(&cluster, "chair", "track.put",
               "{'id': 't', 'track': {'steps': [{'name': 'check', 'kind': 'review', 'by': "
               "'expert:technical', 'approvals': 2, 'within': 99999}]}}");
    machine_ok(&cluster, "ann", "proposal.submit",
               "{'id': 'a', 'title': 'A', 'body': '', 'track': 't'}");
    machine_ok(&cluster, "eve", "proposal.review", "{'id': 'a', 'verdict': 'approve'}");
    struct audit_workflows *workflows = &cluster.auditor->replay.workflows;
    assert_true(workflows->count < workflows->capacity);
    workflows->steps[workflows->count++] =
        (struct audit_ended_step){.proposal = "a", .end = "done"};
    assert_int_equal(
        audit_workflow_run_command(cluster.auditor, slice_of_text("proposal.review"), 0),
        CONCLAVE_NOT_PROVEN);
    assert_non_null(strstr(cluster.auditor->fault.text, "ended without its approvals"));
    machine_close(&cluster);
}

/* Two of three proposals win a vote. The last task on the decision ends a step of both. Then the
 * test pretends that another task on the decision was finished, but that no step ended. The auditor
 * must report this. */
static void a_decision_has_the_tasks_of_its_winners(void **state)
{
    (void)state;
    struct machine_fixture cluster;
    static const char *const authors[] = {"ann", "eve", "fay"};
    tracks_open_audited(&cluster);
    machine_ok(&cluster, "chair", "track.put",
               "{'id': 't', 'track': {'steps': [{'name': 'do', 'kind': 'work', 'within': 99999}, "
               "{'name': 'more', 'kind': 'work', 'within': 99999}]}}");
    for (size_t i = 0; i < 3; i++) {
        machine_ok(&cluster, authors[i], "proposal.submit",
                   "{'id': '%s', 'title': 'A', 'body': '', 'track': 't'}", authors[i]);
    }
    machine_ok(
        &cluster, "chair", "poll.open",
        "{'id': 'p', 'title': 'P', 'open_for_ms': 1000, 'questions': [{'id': 'q', 'title': "
        "'Q', 'policy': 'approval', 'winners': 2, 'options': [{'id': 'a', 'proposal': 'ann'}, "
        "{'id': 'b', 'proposal': 'eve'}, {'id': 'c', 'proposal': 'fay'}]}]}");
    for (size_t i = 0; i < 3; i++) {
        machine_ok(&cluster, authors[i], "ballot.cast",
                   "{'poll': 'p', 'answers': [{'q': 'q', 'a': ['a', 'c']}]}");
    }
    tracks_pass(&cluster, 1001);
    machine_ok(&cluster, "chair", "task.add",
               "{'on': 'decision/p/q', 'title': 'T', 'owner': 'eve'}");
    machine_ok(&cluster, "eve", "task.update", "{'task': 1, 'status': 'done'}");
    tracks_expect(&cluster, "ann", "accepted: more 2 active");
    tracks_expect(&cluster, "eve", "submitted: do 1 active");
    tracks_expect(&cluster, "fay", "accepted: more 2 active");
    struct audit *auditor = cluster.auditor;
    auditor->rights.carried_out =
        audit_links_find(&auditor->links, slice_of_text("p"), slice_of_text("q"));
    assert_non_null(auditor->rights.carried_out);
    assert_int_equal(audit_workflow_run_command(auditor, slice_of_text("task.update"), 0),
                     CONCLAVE_NOT_PROVEN);
    assert_non_null(strstr(auditor->fault.text, "\"ann\" should have ended here as \"done\""));
    machine_close(&cluster);
}

/* --- Random histories --- */

static struct machine_fixture fixture;

static const char *const members[] = {"chair", "ann", "eve", "fay", "gus"};
static unsigned applications; /* number of applications by gus, who is an applicant at first */
static unsigned polls;        /* number of polls opened by the chair */

static void begin(unsigned rules)
{
    static const char *const tracks[] = {
        "{'name': 'check', 'kind': 'review', 'by': 'expert:x', 'approvals': 2, 'within': 90, "
        "'late': 'return'}, "
        "{'name': 'talk', 'kind': 'discussion', 'at_least': 20, 'at_most': 90, 'late': 'next'}, "
        "{'name': 'vote', 'kind': 'vote', 'policy': 'simple-majority', 'open_for': 60}, "
        "{'name': 'do', 'kind': 'work', 'within': 2500, 'report_every': 1000}",
        "{'name': 'ask', 'kind': 'discussion', 'at_least': 0, 'at_most': 60, 'late': 'return'}, "
        "{'name': 'do', 'kind': 'work', 'within': 50, 'late': 'next'}, "
        "{'name': 'check', 'kind': 'review', 'by': 'chair', 'approvals': 1, 'objections': 1, "
        "'keep_reviews': true, 'within': 90}, "
        "{'name': 'again', 'kind': 'review', 'by': 'expert:x', 'approvals': 1, 'within': 90}",
        "{'name': 'talk', 'kind': 'discussion', 'at_least': 10, 'at_most': 90}, "
        "{'name': 'vote', 'kind': 'vote', 'policy': 'simple-majority', 'open_for': 40, "
        "'policies': {'Law': 'unanimous', 'a b': 'super-majority-80'}}, "
        "{'name': 'do', 'kind': 'work', 'within': 90}"};
    machine_audit_open_empty(&fixture, NULL);
    fixture.later_batches = true;
    for (size_t i = 0; i < 5; i++) {
        machine_sign_with(&fixture, members[i], members[i]);
    }
    machine_ok(&fixture, "chair", "genesis",
               "{'name': 'test', 'nodes': [[1, '127.0.0.1:7101', '127.0.0.1:7001', '%s']], "
               "'chair': {'id': 'chair', 'key': '%s'}, 'created': 1000000, 'rules': %u}",
               machine_real_key("node"), machine_real_key("chair"), rules);
    for (size_t i = 1; i < 4; i++) {
        machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s', 'roles': [%s]}",
                   members[i], machine_real_key(members[i]), i > 1 ? "'expert:x'" : "");
    }
    machine_ok(&fixture, "chair", "member.admit",
               "{'id': 'gus', 'key': '%s', 'status': 'applicant'}", machine_real_key("gus"));
    machine_ok(
        &fixture, "chair", "track.put",
        "{'id': 'join', 'track': {'admits': true, 'steps': [{'name': 'vote', 'kind': 'vote', "
        "'policy': 'simple-majority', 'open_for': 40}]}}");
    applications = polls = 0;
    for (unsigned i = 0; i < TRACKS; i++) {
        machine_ok(&fixture, "chair", "track.put", "{'id': 't%u', 'track': {'steps': [%s]}}", i,
                   tracks[i]);
        machine_ok(&fixture, "ann", "proposal.submit",
                   "{'id': 'p%u', 'title': 'P', 'body': '', 'track': 't%u'}", i, i);
    }
}

/* Submits an application by gus, votes on it, or changes the status of gus. */
static void apply(void)
{
    static const char *const statuses[] = {"applicant", "applicant", "active", "suspended"};
    switch (random_in(0, 5)) {
    case 0:
        machine_submit(&fixture, "chair", "member.update", "{'id': 'gus', 'status': '%s'}",
                       statuses[random_in(0, 3)]);
        return;
    case 1:
        machine_submit(&fixture, "gus", "proposal.submit",
                       "{'id': 'a%u', 'title': 'A', 'body': '', 'track': 'join'}", ++applications);
        return;
    default:
        machine_submit(&fixture, members[random_in(0, 4)], "ballot.cast",
                       "{'poll': 'a%u-vote', 'answers': [{'q': 'a%u', 'a': '%s'}]}", applications,
                       applications, random_one_in(4) ? "no" : "yes");
    }
}

/* Adds a concern or question to a proposal, or changes an earlier comment. */
static void discuss(unsigned at)
{
    static const char *const kinds[] = {"resolve", "resolve", "reopen", "unhide"};
    unsigned comment = random_in(1, 6);
    if (random_one_in(4)) {
        machine_submit(&fixture, members[random_in(0, 3)], "comment.add",
                       "{'on': 'proposal/p%u', 'body': 'b', 'kind': '%s'}", at,
                       random_one_in(4) ? "question" : "concern");
    } else if (random_one_in(5)) {
        machine_submit(&fixture, "chair", "comment.hide", "{'comment': %u, 'reason': 'r'}",
                       comment);
    } else {
        char kind[24];
        (void)snprintf(kind, sizeof kind, "comment.%s", kinds[random_in(0, 3)]);
        machine_submit(&fixture, "chair", kind, "{'comment': %u}", comment);
    }
}

/* Opens a poll that chooses among the proposals, or votes in the latest poll. If that poll is about
 * a single proposal, these ballots are refused. */
static void choose(void)
{
    if (random_one_in(3)) {
        machine_submit(&fixture, "chair", "poll.open",
                       "{'id': 'n%u', 'title': 'N', 'open_for_ms': 30, 'questions': [{'id': 'q', "
                       "'title': 'T', 'policy': 'approval', 'winners': %u, 'options': [{'id': 'a', "
                       "'proposal': 'p0'}, {'id': 'b', 'proposal': 'p1'}, {'id': 'c', 'proposal': "
                       "'p2'}]}]}",
                       polls++, random_in(1, 3));
        return;
    }
    static const char *const answers[] = {"'a', 'b'", "'a', 'b', 'c'", "'b', 'c'", "'c'", ""};
    const char *answer = answers[random_in(0, 4)];
    for (unsigned i = 0; i < 3; i++) {
        machine_submit(&fixture, members[i], "ballot.cast",
                       "{'poll': 'n%u', 'answers': [{'q': 'q', 'a': [%s]}]}",
                       polls == 0 ? 0 : polls - 1, answer);
    }
}

/* Opens a poll about a proposal independently of its track, votes in such a poll, or cancels the
 * poll that the track has opened. */
static void poll(unsigned at)
{
    if (random_one_in(3)) {
        choose();
    } else if (random_one_in(3)) {
        machine_submit(&fixture, "chair", "poll.open",
                       "{'id': 'n%u', 'title': 'N', 'open_for_ms': 30, 'questions': [{'id': 'q', "
                       "'title': 'T', 'proposal': 'p%u', 'policy': 'simple-majority'}]}",
                       polls++, at);
    } else if (random_one_in(8)) {
        machine_submit(&fixture, "chair", "poll.cancel", "{'id': 'p%u-vote', 'reason': 'r'}", at);
    } else {
        machine_submit(&fixture, members[random_in(0, 3)], "ballot.cast",
                       "{'poll': 'n%u', 'answers': [{'q': 'q', 'a': '%s'}]}",
                       polls == 0 ? 0 : polls - 1, random_one_in(3) ? "no" : "yes");
    }
}

/* Lets all members vote in the poll that the proposal's track has opened. If it is not open, the
 * ballots are refused. */
static void vote(unsigned at)
{
    bool rejects = random_one_in(3);
    for (unsigned i = 0; i < 4; i++) {
        machine_submit(&fixture, members[i], "ballot.cast",
                       "{'poll': 'p%u-vote', 'answers': [{'q': 'p%u', 'a': '%s'}]}", at, at,
                       rejects ? "no" : "yes");
    }
}

static void change_task(const char *member, unsigned at)
{
    static const char *const statuses[] = {"done", "done", "dropped", "open"};
    char on[32];
    if (random_one_in(3)) {
        (void)snprintf(on, sizeof on, "decision/p%u-vote/p%u", at, at);
        if (random_one_in(3)) {
            (void)snprintf(on, sizeof on, "decision/n%u/q", random_in(0, polls));
        } else if (!random_one_in(3)) {
            (void)snprintf(on, sizeof on, "proposal/p%u", at);
        }
        machine_submit(&fixture, member, "task.add", "{'on': '%s', 'title': 'T', 'owner': '%s'}",
                       on, member);
    } else {
        machine_submit(&fixture, "chair", "task.update", "{'task': %u, 'status': '%s'}",
                       random_in(1, 6), statuses[random_in(0, 3)]);
    }
}

static void step(void)
{
    static const char *const names[] = {"check", "talk", "vote", "do", "again", "done"};
    static const char *const categories[] = {"", "law", "LAW", "a b", "other"};
    const char *member = members[random_in(0, 4)];
    unsigned at = random_in(0, TRACKS - 1);
    switch (random_in(0, 11)) {
    case 0:
    case 1:
        apply();
        return;
    case 2:
    case 3:
    case 4:
        discuss(at);
        return;
    case 5:
        poll(at);
        return;
    default:
        break;
    }
    if (random_one_in(20)) {
        machine_submit(&fixture, "chair", "proposal.transfer", "{'id': 'p%u', 'to': '%s'}", at,
                       member);
        return;
    }
    switch (random_in(0, 9)) {
    case 0:
        if (random_one_in(3)) {
            machine_submit(&fixture, "chair", "proposal.move",
                           "{'id': 'p%u', 'to': '%s', 'why': 'w'}", at, names[random_in(0, 5)]);
        }
        break;
    case 1:
        machine_submit(&fixture, "chair", "proposal.revise", "{'id': 'p%u', 'category': '%s'}", at,
                       categories[random_in(0, 4)]);
        break;
    case 2:
        machine_submit(&fixture, "chair", "proposal.revise", "{'id': 'p%u', 'body': 'b'}", at);
        break;
    case 3:
    case 4:
        change_task(member, at);
        break;
    case 5:
        vote(at);
        break;
    case 6:
        tracks_pass(&fixture, random_in(1, random_one_in(8) ? 1500 : 50));
        break;
    default:
        machine_submit(&fixture, member, "proposal.review",
                       "{'id': 'p%u', 'verdict': '%s', 'reason': 'r'}", at,
                       random_one_in(4) ? "object" : "approve");
    }
    fixture.time_ms += random_in(0, 2);
}

static void auditor_and_state_machine_agree(void **state)
{
    (void)state;
    unsigned taken = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        random_seed(seed);
        begin(seed % 2 == 0 ? 4 : 5);
        for (unsigned i = 0; i < STEPS; i++) {
            step();
        }
        for (unsigned i = 0; i < TRACKS; i++) {
            json_t *steps = machine_ask(&fixture, "proposal.steps", "{'id': 'p%u'}", i);
            taken += (unsigned)json_array_size(machine_at(steps, "items"));
            json_decref(steps);
        }
        machine_audit_finish(&fixture);
        machine_close(&fixture);
    }
    print_message("%u steps\n", taken);
    assert_true(taken > 8 * SEEDS);
}

/* --- Delegations --- */

/* No command opens the vote of a track. So the auditor reads from the replayed state how
 * delegations count in it. */
static void delegates_vote_on_a_track(void **state)
{
    static const char *const voters[] = {"ann", "bob", "cyd"};
    (void)state;
    machine_audit_open(&fixture, NULL, 4);
    for (unsigned i = 0; i < 3; i++) {
        (void)machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'}", voters[i],
                         machine_real_key(voters[i]));
        machine_sign_with(&fixture, voters[i], voters[i]);
    }
    (void)machine_ok(&fixture, "ann", "delegation.set", "{'to': 'chair', 'category': 'tech'}");
    (void)machine_ok(&fixture, "bob", "delegation.set", "{'to': 'ann'}");
    (void)machine_ok(
        &fixture, "chair", "track.put",
        "{'id': 'brief', 'track': {'steps': [{'name': 'vote', 'kind': 'vote', 'policy': "
        "'simple-majority', 'open_for': 50, 'delegation': {'steps': 2, 'quorum': "
        "true}}]}}");
    (void)machine_ok(
        &fixture, "chair", "proposal.submit",
        "{'id': 'p', 'title': 'T', 'body': 'b', 'track': 'brief', 'category': 'tech'}");
    (void)machine_ok(&fixture, "chair", "ballot.cast",
                     "{'poll': 'p-vote', 'answers': [{'q': 'p', 'a': 'yes'}]}");
    fixture.time_ms += 100;
    assert_int_equal(machine_close_due(&fixture), 1);
    json_t *decision = machine_ask(&fixture, "decision.get", "{'poll': 'p-vote', 'question': 'p'}");
    machine_expect_at(decision, "delegation.carried", "[2, 2]");
    machine_expect_at(decision, "outcome", "'passed'");
    json_decref(decision);
    machine_audit_finish(&fixture);
    machine_close(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(steps_follow_the_track),
        cmocka_unit_test(a_step_ends_before_the_next_begins),
        cmocka_unit_test(a_step_can_begin_earlier_after_a_set_back),
        cmocka_unit_test(members_have_one_review_each),
        cmocka_unit_test(a_review_needs_its_approvals),
        cmocka_unit_test(a_decision_has_the_tasks_of_its_winners),
        cmocka_unit_test(auditor_and_state_machine_agree),
        cmocka_unit_test(delegates_vote_on_a_track),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

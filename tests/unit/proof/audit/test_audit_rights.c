/* Tests the auditor's check of the authors' rights and of the order of commands. The test plays
 * accepted commands to the auditor, including some that correct nodes would refuse. The expected
 * faults are written by hand from docs/reference/PROTOCOL.md ("Kinds of commands"),
 * docs/guides/TRACKS.md and docs/guides/MEETINGS.md. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "proof/audit/rights.h"
#include "common/kv/kv_memory.h"
#include "common/codec/writer.h"
#include "unit/support/machine_json.h"

#define NOW_MS 1000u

static uint64_t now_ms = NOW_MS; /* log time of the next command */

static struct audit_people people;
static struct audit_policies policies;
static struct kv *store;
static struct audit_polls polls;
static struct audit_links links;
static struct audit_rights rights;
static uint8_t nonces;

/* Updates the auditor's other records, which the check reads. */
static enum conclave_code take_effect(const struct audit_person *author,
                                      const struct envelope *envelope, struct codec_error *error)
{
    const struct audit_moment moment = {.index = 2, .time_ms = now_ms, .rules = 4};
    struct audit_person *admitted;
    if (slice_is_text(envelope->kind, "member.admit")) {
        return audit_people_admit(&people, envelope->body, &admitted);
    }
    if (slice_is_text(envelope->kind, "member.update")) {
        return audit_people_update(&people, envelope->body);
    }
    if (slice_is_text(envelope->kind, "ballot.cast")) {
        return audit_polls_cast(&polls, author, moment, envelope->body, error);
    }
    if (slice_is_text(envelope->kind, "poll.open")) {
        enum conclave_code code =
            audit_polls_begin(&polls, &policies, moment, envelope->body, error);
        return code == CONCLAVE_OK ? audit_links_begin(&links, envelope->body) : code;
    }
    if (slice_is_text(envelope->kind, "poll.close")) {
        enum conclave_code code = audit_polls_end(&polls, moment, envelope->body, false,
                                                  slice_of_text(author->id), error);
        struct slice id = value_bytes(value_get(envelope->body, "id"));
        return code == CONCLAVE_OK ? audit_links_settle(&links, audit_polls_find(&polls, id))
                                   : code;
    }
    return CONCLAVE_OK;
}

/* Plays a command with this result. Returns the fault, or "". The text is valid until the next
 * call. */
static const char *play(const char *author, const char *kind, const char *body,
                        enum conclave_code result)
{
    static struct codec_error error;
    const uint8_t nonce[16] = {++nonces};
    struct buffer packed;
    struct codec_tree tree;
    json_t *json = machine_json("%s", body);
    buffer_init(&packed, 4096);
    machine_pack(&packed, json);
    assert_int_equal(codec_parse(&tree, buffer_slice(&packed)), CONCLAVE_OK);
    const struct envelope envelope = {
        .kind = slice_of_text(kind), .nonce = slice_of(nonce, sizeof nonce), .body = &tree.root};
    struct audit_person *person = audit_people_find(&people, slice_of_text(author));
    assert_non_null(person);
    error = (struct codec_error){.text = ""};
    enum conclave_code code =
        result == CONCLAVE_OK
            ? audit_rights_apply(&rights, person, now_ms, &envelope, &error)
            : audit_rights_refuse(&rights, person, now_ms, &envelope, result, &error);
    assert_true(code == CONCLAVE_OK || code == CONCLAVE_BAD_REQUEST);
    if (code == CONCLAVE_OK) {
        error.text[0] = '\0';
    }
    if (code == CONCLAVE_OK && result == CONCLAVE_OK) {
        assert_int_equal(take_effect(person, &envelope, &error), CONCLAVE_OK);
    }
    codec_tree_close(&tree);
    buffer_close(&packed);
    json_decref(json);
    return error.text;
}

struct step {
    const char *author, *kind, *body;
    const char *fault; /* part of the expected fault; NULL: the command is right */
};

static void play_all(const struct step *steps, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        const struct step *step = &steps[i];
        const char *fault = play(step->author, step->kind, step->body, CONCLAVE_OK);
        if (step->fault == NULL ? fault[0] != '\0' : strstr(fault, step->fault) == NULL) {
            fail_msg("%s by %s %s: \"%s\" instead of \"%s\"", step->kind, step->author, step->body,
                     fault, step->fault == NULL ? "" : step->fault);
        }
    }
}

#define PLAY(steps) play_all(steps, sizeof(steps) / sizeof((steps)[0]))

#define KEY "'hex:0000000000000000000000000000000000000000000000000000000000000000'"

/* The members are the chair, ann, bob and sue, who is suspended. Ann has submitted P and Q. */
static int set_up(void **state)
{
    (void)state;
    now_ms = NOW_MS;
    static const struct step steps[] = {
        {"chair", "member.admit", "{'id': 'ann', 'key': " KEY "}", NULL},
        {"chair", "member.admit", "{'id': 'bob', 'key': " KEY "}", NULL},
        {"chair", "member.admit", "{'id': 'sue', 'key': " KEY "}", NULL},
        {"chair", "member.update", "{'id': 'sue', 'status': 'suspended'}", NULL},
        {"ann", "proposal.submit", "{'id': 'P'}", NULL},
        {"ann", "proposal.submit", "{'id': 'Q'}", NULL},
    };
    struct audit_person *chair;
    struct buffer packed;
    struct codec_tree tree;
    json_t *json = machine_json("%s", "{'id': 'chair', 'key': " KEY "}");
    nonces = 0;
    people = (struct audit_people){0};
    links = (struct audit_links){.rules = 4};
    assert_int_equal(kv_memory_open(&store), CONCLAVE_OK);
    audit_polls_open(&polls, store, &people);
    assert_int_equal(audit_policies_open(&policies, NULL), CONCLAVE_OK);
    assert_int_equal(audit_policies_upgrade(&policies, links.rules), CONCLAVE_OK);
    audit_rights_open(&rights, &people, &polls, &links);
    buffer_init(&packed, 4096);
    machine_pack(&packed, json);
    assert_int_equal(codec_parse(&tree, buffer_slice(&packed)), CONCLAVE_OK);
    assert_int_equal(audit_people_admit(&people, &tree.root, &chair), CONCLAVE_OK);
    assert_int_equal(audit_people_make_chair(&people, chair), CONCLAVE_OK);
    codec_tree_close(&tree);
    buffer_close(&packed);
    json_decref(json);
    PLAY(steps);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    audit_rights_close(&rights);
    audit_links_close(&links);
    audit_polls_close(&polls);
    kv_close(store);
    audit_policies_close(&policies);
    audit_people_close(&people);
    return 0;
}

static void members_act_within_their_role(void **state)
{
    (void)state;
    static const struct step steps[] = {
        {"sue", "comment.add", "{'on': 'proposal/P'}", "not an active member"},
        {"sue", "proposal.submit", "{'id': 'S'}", "not an active member"},
        {"ann", "member.update", "{'id': 'ann', 'weight': 9}", "no chair"},
        {"ann", "cluster.set", "{'reads': 'public'}", "no chair"},
        {"ann", "poll.open", "{'id': 'lunch'}", "no chair"},
        {"chair", "member.update", "{'id': 'ann', 'add_roles': ['chair']}", NULL},
        {"ann", "cluster.set", "{'reads': 'public'}", NULL},
        {"chair", "member.update", "{'id': 'ann', 'remove_roles': ['chair']}", NULL},
        {"ann", "cluster.set", "{'reads': 'public'}", "no chair"},
        {"sue", "member.rotate-key", "{}", NULL},
    };
    PLAY(steps);
}

/* All members except historic ones may change their own keys. Only chairs may remove keys of
 * others. */
static void keys_belong_to_their_owner(void **state)
{
    (void)state;
    static const struct step steps[] = {
        {"sue", "member.add-key", "{'key': " KEY "}", NULL},
        {"sue", "member.remove-key", "{'key': " KEY "}", NULL},
        {"sue", "member.remove-key", "{'id': 'sue', 'key': " KEY "}", NULL},
        {"sue", "member.remove-key", "{'id': 'ann', 'key': " KEY "}", "not an active member"},
        {"bob", "member.remove-key", "{'id': 'ann', 'key': " KEY "}", "no chair"},
        {"chair", "member.remove-key", "{'id': 'ann', 'key': " KEY "}", NULL},
        {"chair", "member.update", "{'id': 'sue', 'status': 'historic'}", NULL},
        {"sue", "member.add-key", "{'key': " KEY "}", "historic"},
        {"sue", "member.rotate-key", "{'key': " KEY "}", "historic"},
        {"sue", "member.remove-key", "{'key': " KEY "}", "historic"},
        {"chair", "member.update", "{'id': 'sue', 'status': 'retired'}", NULL},
        {"sue", "member.add-key", "{'key': " KEY "}", NULL},
    };
    PLAY(steps);
}

static void proposals_belong_to_their_author(void **state)
{
    (void)state;
    static const struct step steps[] = {
        {"bob", "proposal.submit", "{'id': 'P'}", "such a proposal already"},
        {"bob", "proposal.revise", "{'id': 'P'}", "somebody else's"},
        {"ann", "proposal.revise", "{'id': 'R'}", "no such proposal"},
        {"ann", "proposal.revise", "{'id': 'P', 'imported': {}}", "only a chair could import"},
        {"ann", "proposal.submit", "{'id': 'I', 'imported': {}}", "only a chair could import"},
        {"chair", "proposal.submit", "{'id': 'I', 'imported': {}}", NULL},
        {"ann", "proposal.transfer", "{'id': 'P', 'to': 'sue'}", "not an active member"},
        {"ann", "proposal.transfer", "{'id': 'P', 'to': 'bob'}", NULL},
        {"ann", "proposal.revise", "{'id': 'P'}", "somebody else's"},
        {"bob", "proposal.revise", "{'id': 'P'}", NULL},
        {"chair", "proposal.withdraw", "{'id': 'P'}", NULL},
        {"bob", "proposal.revise", "{'id': 'P'}", "was withdrawn"},
    };
    PLAY(steps);
}

/* Neither the present author nor a former author may review a proposal. */
static void authors_do_not_review(void **state)
{
    (void)state;
    static const struct step steps[] = {
        {"ann", "proposal.review", "{'id': 'P', 'verdict': 'approve'}", "is or was"},
        {"bob", "proposal.review", "{'id': 'P', 'verdict': 'approve'}", NULL},
        {"ann", "proposal.transfer", "{'id': 'P', 'to': 'bob'}", NULL},
        {"ann", "proposal.review", "{'id': 'P', 'verdict': 'approve'}", "is or was"},
        {"bob", "proposal.review", "{'id': 'P', 'verdict': 'approve'}", "is or was"},
        {"chair", "proposal.review", "{'id': 'P', 'verdict': 'approve'}", NULL},
    };
    PLAY(steps);
}

static void applicants_have_few_rights(void **state)
{
    (void)state;
    static const struct step steps[] = {
        {"chair", "member.update", "{'id': 'sue', 'status': 'applicant'}", NULL},
        {"sue", "proposal.submit", "{'id': 'S'}", NULL},
        {"sue", "proposal.revise", "{'id': 'S'}", NULL},
        {"sue", "proposal.revise", "{'id': 'P'}", "somebody else's"},
        {"sue", "proposal.review", "{'id': 'P', 'verdict': 'approve'}", "not an active member"},
        {"sue", "comment.add", "{'on': 'proposal/P', 'kind': 'question'}", NULL},
        {"sue", "comment.resolve", "{'comment': 1}", NULL},
        {"sue", "task.add", "{'on': 'proposal/S', 'owner': 'sue'}", "not an active member"},
        {"chair", "task.add", "{'on': 'proposal/S', 'owner': 'sue'}", NULL},
        {"chair", "task.add", "{'on': 'proposal/S', 'owner': 'ann'}", NULL},
        {"sue", "task.update", "{'task': 2, 'status': 'done'}", "somebody else's"},
        {"sue", "task.update", "{'task': 1, 'owner': 'ann'}", "could not give tasks"},
        {"sue", "task.update", "{'task': 1, 'status': 'done'}", NULL},
        {"ann", "proposal.transfer", "{'id': 'P', 'to': 'sue'}", "not an active member"},
        {"chair", "member.update", "{'id': 'sue', 'status': 'historic'}", NULL},
        {"sue", "comment.add", "{'on': 'proposal/P'}", "not an active member"},
    };
    PLAY(steps);
}

/* Reports the proposal to the check as an application for membership. Returns the fault, or "". */
static const char *apply(const char *author, const char *id)
{
    static struct codec_error error;
    struct buffer packed;
    struct codec_tree tree;
    buffer_init(&packed, 4096);
    codec_write_map(&packed, 1);
    codec_write_text(&packed, "id");
    codec_write_text(&packed, id);
    assert_int_equal(codec_parse(&tree, buffer_slice(&packed)), CONCLAVE_OK);
    const struct envelope envelope = {.kind = slice_of_text("proposal.submit"), .body = &tree.root};
    const struct audit_person *person = audit_people_find(&people, slice_of_text(author));
    error = (struct codec_error){.text = ""};
    enum conclave_code code = audit_rights_mark_application(&rights, person, &envelope, &error);
    assert_true(code == (error.text[0] == '\0' ? CONCLAVE_OK : CONCLAVE_BAD_REQUEST));
    codec_tree_close(&tree);
    buffer_close(&packed);
    return error.text;
}

static void an_applicant_applies_once(void **state)
{
    (void)state;
    static const struct step steps[] = {
        {"chair", "member.update", "{'id': 'sue', 'status': 'applicant'}", NULL},
        {"sue", "proposal.submit", "{'id': 'S'}", NULL},
        {"sue", "proposal.submit", "{'id': 'T'}", NULL},
    };
    static const struct step withdrawal[] = {
        {"chair", "proposal.transfer", "{'id': 'S', 'to': 'ann'}", "was an application"},
        {"sue", "proposal.withdraw", "{'id': 'S'}", NULL},
    };
    PLAY(steps);
    assert_non_null(strstr(apply("ann", "P"), "for applicants"));
    assert_string_equal(apply("sue", "S"), "");
    assert_non_null(strstr(apply("sue", "T"), "application \"S\" had not ended"));
    PLAY(withdrawal);
    assert_string_equal(apply("sue", "T"), "");
}

#define QUESTION(proposal)                                                           \
    "{'id': 'a', 'open_for_ms': 9, 'questions': [{'id': 'q', 'proposal': '" proposal \
    "', 'policy': 'simple-majority'}]}"

static void a_vote_binds_a_proposal(void **state)
{
    (void)state;
    static const struct step steps[] = {
        {"chair", "poll.open", QUESTION("R"), "no such proposal"},
        {"chair", "poll.open", QUESTION("P"), NULL},
        {"ann", "proposal.revise", "{'id': 'P'}", "under vote"},
        {"chair", "poll.open", QUESTION("P"), "another open poll"},
        {"chair", "comment.add", "{'on': 'decision/a/q'}", "no such subject"},
        {"chair", "comment.add", "{'on': 'poll/a', 'voter': 'ann'}", "no ballot"},
        {"ann", "ballot.cast", "{'poll': 'a', 'answers': [{'q': 'q', 'a': 'yes'}]}", NULL},
        {"bob", "ballot.cast", "{'poll': 'a', 'answers': [{'q': 'q', 'a': 'yes'}]}", NULL},
        {"chair", "comment.add", "{'on': 'poll/a', 'voter': 'ann'}", NULL},
        {"chair", "comment.add", "{'on': 'proposal/P', 'voter': 'ann'}", "no ballot"},
        {"chair", "poll.close", "{'id': 'a'}", NULL},
        {"chair", "comment.add", "{'on': 'decision/a/q'}", NULL},
        {"ann", "proposal.withdraw", "{'id': 'P'}", "was decided"},
        {"chair", "poll.open", QUESTION("P"), "decided already"},
    };
    PLAY(steps);
}

/* Several proposals can be options of one question. */
static void a_vote_binds_the_proposals_of_options(void **state)
{
    (void)state;
    static const struct step steps[] = {
        {"chair", "poll.open",
         "{'id': 'a', 'open_for_ms': 9, 'questions': [{'id': 'q', 'policy': 'approval', 'options': "
         "[{'id': 'x', 'proposal': 'P'}, {'id': 'y', 'proposal': 'Q'}]}]}",
         NULL},
        {"ann", "proposal.revise", "{'id': 'Q'}", "under vote"},
        {"chair", "poll.open",
         "{'id': 'b', 'open_for_ms': 9, 'questions': [{'id': 'q', 'policy': 'approval', 'options': "
         "[{'id': 'x', 'proposal': 'Q'}]}]}",
         "in another open poll"},
        {"chair", "ballot.cast", "{'poll': 'a', 'answers': [{'q': 'q', 'a': ['x']}]}", NULL},
        {"ann", "ballot.cast", "{'poll': 'a', 'answers': [{'q': 'q', 'a': ['x']}]}", NULL},
        {"chair", "poll.close", "{'id': 'a'}", NULL},
        /* P was chosen. Nobody decided against Q. */
        {"ann", "proposal.revise", "{'id': 'P'}", "decided"},
        {"ann", "proposal.revise", "{'id': 'Q'}", NULL},
    };
    PLAY(steps);
}

static void delegations_follow_the_rules(void **state)
{
    (void)state;
    static const struct step steps[] = {
        {"chair", "poll.open",
         "{'id': 'a', 'open_for_ms': 9, 'questions': [{'id': 'q', 'policy': 'simple-majority'}]}",
         NULL},
        {"chair", "member.admit", "{'id': 'eve', 'key': " KEY "}", NULL},
        {"ann", "delegation.set", "{'to': 'bob', 'poll': 'a'}", NULL},
        {"ann", "delegation.set", "{'to': null}", NULL},
        {"ann", "delegation.set", "{'to': 'ann'}", "the author was the delegate"},
        {"ann", "delegation.set", "{'to': 'sue'}", "not an active member"},
        {"ann", "delegation.set", "{'to': 'bob', 'until': 1}", "had ended already"},
        {"ann", "delegation.set", "{'to': 'bob', 'poll': 'a', 'category': 'c'}",
         "for a poll and for a category"},
        {"sue", "delegation.set", "{'to': 'bob'}", "not an active member"},
        {"eve", "delegation.set", "{'to': 'bob', 'poll': 'a'}", "could not vote"},
        {"chair", "poll.close", "{'id': 'a'}", NULL},
        {"ann", "delegation.set", "{'to': 'bob', 'poll': 'a'}", "could not vote"},
    };
    PLAY(steps);
}

static void comments_follow_the_rules(void **state)
{
    (void)state;
    static const struct step steps[] = {
        {"bob", "comment.add", "{'on': 'proposal/R'}", "no such subject"},
        {"bob", "comment.add", "{'on': 'proposal/P', 'kind': 'question'}", NULL}, /* 1 */
        {"ann", "comment.add", "{'on': 'proposal/P', 'reply_to': 2}", "did not exist"},
        {"ann", "comment.add", "{'on': 'proposal/Q', 'reply_to': 1}", "another subject"},
        {"ann", "comment.add", "{'on': 'proposal/P', 'reply_to': 1}", NULL}, /* 2 */
        {"chair", "comment.edit", "{'comment': 1}", "somebody else's"},
        {"bob", "comment.edit", "{'comment': 3}", "no such comment"},
        {"bob", "comment.edit", "{'comment': 1}", NULL},
        {"ann", "comment.resolve", "{'comment': 1}", "somebody else's"},
        {"ann", "comment.resolve", "{'comment': 2}", "neither a question nor a concern"},
        {"bob", "comment.reopen", "{'comment': 1}", "open already"},
        {"chair", "comment.resolve", "{'comment': 1}", NULL},
        {"bob", "comment.resolve", "{'comment': 1}", "resolved already"},
        {"bob", "comment.reopen", "{'comment': 1}", NULL},
        {"bob", "comment.hide", "{'comment': 1}", "no chair"},
        {"chair", "comment.unhide", "{'comment': 1}", "not hidden"},
        {"chair", "comment.hide", "{'comment': 1}", NULL},
        {"chair", "comment.hide", "{'comment': 1}", "was hidden"},
        {"ann", "comment.acknowledge", "{'comment': 1}", NULL},
        {"ann", "comment.acknowledge", "{'comment': 0}", "no such comment"},
    };
    PLAY(steps);
}

static void a_comment_has_at_most_a_hundred_texts(void **state)
{
    (void)state;
    assert_string_equal(play("ann", "comment.add", "{'on': 'proposal/P'}", CONCLAVE_OK), "");
    for (unsigned i = 0; i < 99; i++) {
        assert_string_equal(play("ann", "comment.edit", "{'comment': 1}", CONCLAVE_OK), "");
    }
    assert_non_null(
        strstr(play("ann", "comment.edit", "{'comment': 1}", CONCLAVE_OK), "100 texts already"));
}

static void meetings_follow_the_rules(void **state)
{
    (void)state;
    static const struct step steps[] = {
        {"ann", "meeting.call", "{'id': 'm', 'at': 2000, 'for_ms': 5}", "no chair"},
        {"chair", "meeting.call", "{'id': 'm', 'at': 1000, 'for_ms': 5}", "in the past"},
        {"chair", "meeting.call", "{'id': 'm', 'at': 2000, 'for_ms': 5, 'agenda': ['proposal/R']}",
         "did not exist"},
        /* 2419200000 is January 29, 1970, 00:00 */
        {"chair", "meeting.call", "{'id': 'm', 'at': 2419200000, 'for_ms': 5, 'repeat': 'monthly'}",
         "do not have its day"},
        {"chair", "comment.add", "{'on': 'meeting/m'}", "no such subject"},
        {"chair", "meeting.call",
         "{'id': 'm', 'at': 2419199999, 'for_ms': 5, 'repeat': 'monthly', 'agenda': ['R', "
         "'proposal/P']}",
         NULL},
        {"chair", "meeting.call", "{'id': 'm', 'at': 2000, 'for_ms': 5}", "already"},
        {"ann", "comment.add", "{'on': 'meeting/m'}", NULL},
        {"ann", "task.add", "{'on': 'meeting/m', 'owner': 'ann'}", NULL},
        {"ann", "meeting.update", "{'id': 'm', 'title': 'T'}", "no chair"},
        {"chair", "meeting.update", "{'id': 'n', 'title': 'T'}", "no such meeting"},
        {"chair", "meeting.update", "{'id': 'm', 'at': 999}", "in the past"},
        {"chair", "meeting.update", "{'id': 'm', 'repeat': 'weekly'}", NULL},
        {"chair", "meeting.cancel", "{'id': 'm'}", NULL},
        {"chair", "meeting.update", "{'id': 'm', 'title': 'T'}", "over or cancelled"},
    };
    PLAY(steps);
}

/* Plays a command by the chair at this log time. Expects this fault, or none if `fault` is NULL. */
static void expect_at(uint64_t time_ms, const char *kind, const char *body, const char *fault)
{
    now_ms = time_ms;
    play_all(&(struct step){"chair", kind, body, fault}, 1);
}

/* If the repetition changes, the new one counts from the next occurrence. The meetings last 5
 * ms. */
static void a_meeting_ends_with_its_last_occurrence(void **state)
{
    (void)state;
    const uint64_t day_ms = 86400000;
    static const char never[] = "{'id': 'm', 'repeat': 'never'}";
    static const char title[] = "{'id': 'm', 'title': 'T'}";
    expect_at(1000, "meeting.call", "{'id': 'm', 'at': 2000, 'for_ms': 5, 'repeat': 'weekly'}",
              NULL);
    expect_at(2005 + 14 * day_ms, "meeting.update", never, NULL);
    expect_at(2004 + 21 * day_ms, "meeting.update", title, NULL);
    expect_at(2005 + 21 * day_ms, "meeting.update", title, "over or cancelled");
    /* The monthly meeting begins on January 1, 1970. March 1 is 59 days later. */
    now_ms = 1000;
    expect_at(1000, "meeting.call", "{'id': 'n', 'at': 2000, 'for_ms': 5, 'repeat': 'monthly'}",
              NULL);
    expect_at(2005 + 31 * day_ms, "meeting.update", "{'id': 'n', 'repeat': 'never'}", NULL);
    expect_at(2004 + 59 * day_ms, "meeting.update", "{'id': 'n', 'title': 'T'}", NULL);
    expect_at(2005 + 59 * day_ms, "meeting.cancel", "{'id': 'n'}", "over or cancelled");
}

#define ZONE_PLUS_9     "'zone': {'name': 'Z', 'offset': 32400}"
#define ON(day_, rest_) "{'id': 'm', 'day': '" day_ "', 'status': " rest_ "}"

/* 2674800000 is January 31, 1970, 23:00 in UTC, and February 1, 08:00 in the zone. */
static void occurrences_follow_the_rules(void **state)
{
    (void)state;
    static const char set[] = "meeting.set-occurrence";
    static const struct step steps[] = {
        {"chair", "meeting.call", "{'id': 'm', 'at': 2000, 'zone': {'name': 'Z', 'offset': 86400}}",
         "zone was not valid"},
        {"chair", "meeting.call",
         "{'id': 'm', 'at': 2674800000, 'local': 2674800000, " ZONE_PLUS_9 "}", "did not mean"},
        {"chair", "meeting.call",
         "{'id': 'm', 'at': 2674800000, 'for_ms': 5, 'repeat': 'monthly', " ZONE_PLUS_9 "}", NULL},
        {"ann", set, ON("1970-03-01", "'cancelled'"), "no chair"},
        {"chair", set, ON("1970-02-28", "'cancelled'"), "no occurrence"},
        {"chair", set, ON("1970-02-29", "'cancelled'"), "no occurrence"},
        {"chair", set, ON("1970-01-01", "'cancelled'"), "no occurrence"},
        {"chair", set, ON("1970-03-01", "'moved', 'at': 1000"), "could not be moved"},
        {"chair", set, ON("1970-03-01", "'moved', 'at': 221845392000000"), "could not be moved"},
        {"chair", set, ON("1970-03-01", "'banana'"), "no such status"},
        {"chair", "meeting.update", "{'id': 'm', 'local': 2707200000}", "without a beginning"},
        {"chair", "meeting.call", "{'id': 'n', 'at': 2000, 'local': 2000}", "or a zone"},
        {"chair", "meeting.call", "{'id': 'n', 'at': 221845392000000}", "too far ahead"},
        {"chair", "meeting.call", "{'id': 'n', 'at': 2000, " ZONE_PLUS_9 "}", NULL},
        {"chair", "meeting.update", "{'id': 'n', 'zone': {'name': 'Z', 'offset': 32401}}",
         "renewed rules"},
        {"chair", set, ON("1970-03-01", "'moved', 'at': 2000"), NULL},
        {"chair", "meeting.update", "{'id': 'm', 'at': 2761200000}", "dropped a moved"},
        {"chair", set, ON("1970-02-01", "'moved', 'at': 2700000000"), NULL},
    };
    expect_at(NOW_MS, "meeting.call", "{'id': 'm', 'at': 2000, " ZONE_PLUS_9 "}", "had no zones");
    expect_at(NOW_MS, set, ON("1970-03-01", "'cancelled'"), "had no zones");
    links.rules = 5;
    PLAY(steps);
    expect_at(2005, set, ON("1970-03-01", "'regular'"), "occurrence was over");
    expect_at(2674800005, set, ON("1970-02-01", "'regular'"), "regular time");
    expect_at(2674800005, set, ON("1970-02-01", "'cancelled'"), NULL);
}

static void tasks_follow_the_rules(void **state)
{
    (void)state;
    static const struct step steps[] = {
        {"bob", "task.add", "{'on': 'proposal/R', 'owner': 'bob'}", "no such decision"},
        {"bob", "task.add", "{'on': 'proposal/P', 'owner': 'ann'}", "could not give tasks"},
        {"ann", "task.add", "{'on': 'proposal/P', 'owner': 'sue'}", "not an active member"},
        {"ann", "task.add", "{'on': 'proposal/P', 'owner': 'bob', 'due': 1000}", "had passed"},
        {"ann", "task.add", "{'on': 'proposal/P', 'owner': 'bob', 'due': 1001}", NULL}, /* 1 */
        {"bob", "task.add", "{'on': 'proposal/P', 'owner': 'bob'}", NULL},              /* 2 */
        {"bob", "task.update", "{'task': 3, 'status': 'done'}", "no such task"},
        {"bob", "task.update", "{'task': 1, 'owner': 'ann'}", "could not give tasks"},
        {"bob", "task.update", "{'task': 1, 'status': 'done'}", NULL},
        {"bob", "task.update", "{'task': 1, 'note': 'more'}", "was finished"},
        {"bob", "task.update", "{'task': 1, 'status': 'dropped'}", "was finished"},
        {"bob", "task.update", "{'task': 1, 'status': 'doing'}", NULL},
        {"chair", "task.update", "{'task': 1, 'owner': 'sue'}", "not an active member"},
        {"chair", "task.update", "{'task': 1, 'owner': 'chair'}", NULL},
        {"bob", "task.update", "{'task': 1, 'status': 'done'}", "somebody else's"},
        {"ann", "task.update", "{'task': 1, 'status': 'dropped'}", NULL},
        {"chair", "member.update", "{'id': 'bob', 'status': 'suspended'}", NULL},
        {"chair", "task.update", "{'task': 2, 'owner': 'bob'}", "not an active member"},
    };
    PLAY(steps);
}

#define OPEN(poll)                                                              \
    "{'id': '" poll "', 'open_for_ms': 9, 'questions': [{'id': 'q', 'policy': " \
    "'simple-majority'}]}"

static void only_passed_decisions_have_tasks(void **state)
{
    (void)state;
    static const struct step steps[] = {
        {"chair", "poll.open", OPEN("lost"), NULL},
        {"chair", "poll.open", OPEN("won"), NULL},
        {"ann", "ballot.cast", "{'poll': 'lost', 'answers': [{'q': 'q', 'a': 'no'}]}", NULL},
        {"bob", "ballot.cast", "{'poll': 'lost', 'answers': [{'q': 'q', 'a': 'no'}]}", NULL},
        {"ann", "ballot.cast", "{'poll': 'won', 'answers': [{'q': 'q', 'a': 'yes'}]}", NULL},
        {"bob", "ballot.cast", "{'poll': 'won', 'answers': [{'q': 'q', 'a': 'yes'}]}", NULL},
        {"chair", "poll.close", "{'id': 'lost'}", NULL},
        {"chair", "poll.close", "{'id': 'won'}", NULL},
        {"chair", "task.add", "{'on': 'decision/lost/q', 'owner': 'bob'}", "had not passed"},
        {"chair", "task.add", "{'on': 'decision/won/q', 'owner': 'bob'}", NULL},
    };
    PLAY(steps);
}

static void an_author_is_refused_for_a_reason(void **state)
{
    (void)state;
    assert_string_equal(play("ann", "cluster.set", "{}", CONCLAVE_NOT_CHAIR), "");
    assert_string_equal(play("bob", "proposal.revise", "{'id': 'P'}", CONCLAVE_NOT_AUTHOR), "");
    assert_string_equal(play("sue", "comment.add", "{'on': 'poll/P'}", CONCLAVE_NOT_ACTIVE), "");
    assert_string_equal(play("ann", "proposal.revise", "{'id': 'P'}", CONCLAVE_TOO_LARGE), "");
    assert_non_null(
        strstr(play("chair", "cluster.set", "{}", CONCLAVE_NOT_CHAIR), "was allowed to do it"));
    assert_non_null(strstr(play("ann", "proposal.revise", "{'id': 'P'}", CONCLAVE_NOT_AUTHOR),
                           "was allowed to do it"));
}

/* A copy of a refused command gets the first answer, even if its author has become a chair. */
static void a_copy_is_refused_again(void **state)
{
    (void)state;
    assert_string_equal(play("ann", "cluster.set", "{}", CONCLAVE_NOT_CHAIR), "");
    uint8_t used = nonces;
    assert_string_equal(
        play("chair", "member.update", "{'id': 'ann', 'add_roles': ['chair']}", CONCLAVE_OK), "");
    nonces = (uint8_t)(used - 1);
    assert_string_equal(play("ann", "cluster.set", "{}", CONCLAVE_NOT_CHAIR), "");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(members_act_within_their_role),
        TEST(keys_belong_to_their_owner),
        TEST(proposals_belong_to_their_author),
        TEST(authors_do_not_review),
        TEST(applicants_have_few_rights),
        TEST(an_applicant_applies_once),
        TEST(a_vote_binds_a_proposal),
        TEST(a_vote_binds_the_proposals_of_options),
        TEST(delegations_follow_the_rules),
        TEST(comments_follow_the_rules),
        TEST(a_comment_has_at_most_a_hundred_texts),
        TEST(tasks_follow_the_rules),
        TEST(meetings_follow_the_rules),
        TEST(only_passed_decisions_have_tasks),
        TEST(a_meeting_ends_with_its_last_occurrence),
        TEST(occurrences_follow_the_rules),
        TEST(an_author_is_refused_for_a_reason),
        TEST(a_copy_is_refused_again),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

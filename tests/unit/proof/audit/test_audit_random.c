/* Compares the auditor with the state machine on random histories, in which members and polls
 * change in every way. For each decision both must have the same figures, links and early end. They
 * share no code for these. Members also discuss, and change proposals and tasks. The auditor must
 * agree with each accepted command, and with each refusal that blames the author. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "proof/audit/poll.h"
#include "unit/support/machine_audit.h"
#include "unit/support/random_rule.h"

#define MEMBERS 6u
#define STEPS   200u
#define SEEDS   60u

/* SHA-256 of "{}" */
#define SHA "hex:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a"

static struct machine_fixture fixture;
static unsigned polls;
static unsigned proposals;
static bool imported[3 * STEPS]; /* index: poll */
static unsigned matter_of[3 * STEPS];
static bool alone;                 /* the chair is the only member, so that many polls pass */
static unsigned comments, tasks;   /* in the current history */
static unsigned discussed, blamed; /* accepted commands of discuss, and refusals for the author */

#define SUBMIT(...) (void)machine_submit(&fixture, __VA_ARGS__)

static void begin(unsigned rules)
{
    static const char *const ids[MEMBERS] = {"m0", "m1", "m2", "m3", "m4", "m5"};
    machine_audit_open_empty(&fixture, NULL);
    fixture.later_batches = true;
    machine_sign_with(&fixture, "chair", "chair");
    for (unsigned i = 0; i < MEMBERS; i++) {
        machine_sign_with(&fixture, ids[i], ids[i]);
    }
    SUBMIT("chair", "genesis",
           "{'name': 'test', 'nodes': [[1, '127.0.0.1:7101', '127.0.0.1:7001', '%s']], "
           "'chair': {'id': 'chair', 'key': '%s'}, 'created': 1000000, 'rules': %u}",
           machine_real_key("node"), machine_real_key("chair"), rules);
    SUBMIT("chair", "policy.put",
           "{'id': 'gate', 'policy': {'method': 'yesno', 'pass': [1, 2, '>'], "
           "'veto': {'class': 'a', 'trigger': 'explicit', 'reject': [2, 3], 'revise': [1, 2], "
           "'share_of': 'roll', 'justification': 0}, "
           "'experts': {'domain': 'x', 'approvals': 1, 'objections': 0}}}");
    assert_string_equal(json_string_value(machine_at(fixture.replies, "0.code")), "ok");
    SUBMIT("chair", "proposal.submit", "{'id': 'p0', 'title': 'T', 'body': 'b'}");
    SUBMIT("chair", "proposal.submit", "{'id': 'p1', 'title': 'T', 'body': 'b'}");
    for (unsigned i = 0; !alone && i < MEMBERS / 2; i++) {
        SUBMIT("chair", "member.admit",
               "{'id': '%s', 'key': '%s', 'classes': ['a', 'b'], 'roles': ['expert:x']}", ids[i],
               machine_real_key(ids[i]));
    }
    polls = 0;
    proposals = 2;
    comments = 0;
    tasks = 0;
}

/* Random steps, many of which are refused */

static const char *const statuses[] = {"active", "suspended", "retired"};
static const char *const sets[] = {"", "'a'", "'b'", "'b', 'a'"};
static const char *const experts[] = {"", "'expert:x'", "'y'", "'y', 'expert:x'"};

static void change_members(void)
{
    unsigned member = random_in(0, MEMBERS - 1);
    static const char *const verbs[] = {"", "add_", "remove_"};
    char id[8];
    (void)snprintf(id, sizeof id, "m%u", member);
    switch (random_in(0, 5)) {
    case 0:
    case 1:
        SUBMIT("chair", "member.admit",
               "{'id': '%s', 'key': '%s', 'weight': %u, 'classes': [%s], 'roles': [%s] %s%s%s}", id,
               machine_real_key(id), random_in(1, 5), sets[random_in(0, 3)],
               experts[random_in(0, 3)], random_one_in(2) ? ", 'status': '" : ", 'name': '",
               statuses[random_in(0, 2)], "'");
        break;
    case 2:
        SUBMIT("chair", "member.update", "{'id': '%s', 'status': '%s', 'weight': %u}", id,
               statuses[random_in(0, 2)], random_in(1, 5));
        break;
    case 3:
        SUBMIT("chair", "member.update", "{'id': '%s', '%sclasses': [%s], '%sroles': [%s]}", id,
               verbs[random_in(0, 2)], sets[random_in(0, 3)], verbs[random_in(0, 2)],
               experts[random_in(0, 3)]);
        break;
    case 4:
        SUBMIT("chair", "member.update",
               "{'id': '%s', 'add_classes': [%s], 'remove_classes': [%s]}", id,
               sets[random_in(0, 2)], sets[random_in(0, 2)]);
        break;
    default:
        if (random_one_in(6)) {
            SUBMIT("chair", "member.revoke", "{'id': '%s'}", id);
        }
    }
}

/* Returns a random proposal. Prefers proposals in force, because only those can be replaced. */
static unsigned a_proposal(void)
{
    unsigned found = random_in(0, proposals - 1);
    if (random_one_in(3)) {
        return found;
    }
    unsigned count = 0;
    size_t i;
    json_t *item;
    json_t *list = machine_ask(&fixture, "proposal.list", "{'stage': 'accepted', 'limit': 1000}");
    json_array_foreach(json_object_get(list, "items"), i, item)
    {
        const char *state =
            json_string_value(json_object_get(json_object_get(item, "standing"), "state"));
        if (state != NULL && strcmp(state, "in_force") == 0 && random_one_in(++count)) {
            assert_int_equal(sscanf(json_string_value(machine_at(item, "id")), "p%u", &found), 1);
        }
    }
    json_decref(list);
    return found;
}

/* Submits or revises a proposal, which may replace one or two others. */
static void propose(void)
{
    char replaces[64] = "";
    if (!random_one_in(4)) {
        unsigned first = a_proposal();
        (void)snprintf(replaces, sizeof replaces, ", 'replaces': ['p%u'", first);
        size_t size = strlen(replaces);
        (void)snprintf(replaces + size, sizeof replaces - size, random_one_in(4) ? ", 'p%u']" : "]",
                       random_in(0, proposals - 1));
    }
    if (random_one_in(4)) {
        SUBMIT("chair", "proposal.revise", "{'id': 'p%u', 'title': 'T' %s}",
               random_in(0, proposals - 1), replaces);
        return;
    }
    SUBMIT("chair", "proposal.submit", "{'id': 'p%u', 'title': 'T', 'body': 'b' %s}", proposals,
           replaces);
    proposals += strcmp(json_string_value(machine_at(fixture.replies, "0.code")), "ok") == 0;
}

static void open_poll(void)
{
    static const char *const electorates[] = {"", ", 'classes': ['a']", ", 'classes': ['b']",
                                              ", 'classes': ['a', 'b']"};
    char over[48] = "";
    char matter[32] = "'title': 'T'";
    matter_of[polls] = random_in(0, proposals);
    if (polls > 0 && random_one_in(3) == alone) {
        unsigned old = random_in(polls > 6 ? polls - 6 : 0, polls - 1);
        (void)snprintf(over, sizeof over, ", 'supersedes': 'n%u/q'", old);
        matter_of[polls] = random_one_in(8) ? matter_of[polls] : matter_of[old];
    }
    if (matter_of[polls] < proposals) {
        (void)snprintf(matter, sizeof matter, "'proposal': 'p%u'", matter_of[polls]);
    }
    imported[polls] = random_one_in(alone ? 4 : 2);
    SUBMIT("chair", "poll.open",
           "{'id': 'n%u', 'title': 'P', 'open_for_ms': %u %s %s, 'questions': [{'id': 'q', "
           "'policy': '%s', %s %s}]}",
           polls, random_in(5, 90), electorates[alone ? 0 : random_in(0, 3)],
           imported[polls] ? ", 'imported': {'source': 'm', 'sha256': '" SHA "'}" : "",
           random_one_in(4) ? "gate" : "simple-majority", matter, over);
    polls += strcmp(json_string_value(machine_at(fixture.replies, "0.code")), "ok") == 0;
}

static void vote(unsigned poll)
{
    static const char *const answers[] = {"'a': 'yes'",
                                          "'a': 'no'",
                                          "'a': 'abstain'",
                                          "'a': 'no', 'veto': true",
                                          "'a': 'yes', 'review': 'approve'",
                                          "'review': 'object'"};
    char id[8] = "chair";
    if (!alone && !random_one_in(5)) {
        (void)snprintf(id, sizeof id, "m%u", random_in(0, MEMBERS - 1));
    }
    const char *answer = answers[alone && random_one_in(2) ? 0 : random_in(0, 5)];
    SUBMIT(id, "ballot.cast", "{'poll': 'n%u', 'answers': [{'q': 'q', %s}] %s}", poll, answer,
           imported[poll] ? ", 'imported': {'file': 'f', 'sha256': '" SHA "', 'bytes': 'hex:7b7d'}"
                          : "");
}

static void end_poll(unsigned poll)
{
    if (random_one_in(4)) {
        SUBMIT("chair", "poll.cancel", "{'id': 'n%u', 'reason': 'r'}", poll);
    } else {
        SUBMIT("chair", "poll.close", "{'id': 'n%u'}", poll);
    }
}

/* Commands of comments, proposals and tasks, by anybody and about anything */

static void change_proposal(const char *author)
{
    unsigned proposal = random_in(0, 2);
    switch (random_in(0, 7)) {
    case 0:
        SUBMIT(author, "proposal.withdraw", "{'id': 'p%u'}", proposal);
        break;
    case 1:
    case 2:
        SUBMIT(author, "proposal.transfer", "{'id': 'p%u', 'to': 'm%u'}", proposal,
               random_in(0, MEMBERS - 1));
        break;
    default:
        SUBMIT(author, "proposal.revise", "{'id': 'p%u', 'category': 'c'}", proposal);
    }
}

static void add_comment(const char *author)
{
    static const char *const kinds[] = {"comment", "question", "suggestion", "concern"};
    char on[16], more[32] = "";
    unsigned subject = random_in(0, 4);
    (void)snprintf(on, sizeof on, "%s%u%s",
                   subject < 2    ? "proposal/p"
                   : subject == 2 ? "poll/n"
                   : subject == 4 ? "meeting/m"
                                  : "decision/n",
                   random_in(0, 2), subject == 3 ? "/q" : "");
    if (random_one_in(3)) {
        (void)snprintf(more, sizeof more, ", 'reply_to': %u", random_in(1, comments + 1));
    } else if (random_one_in(3)) {
        (void)snprintf(more, sizeof more, ", 'voter': 'm%u'", random_in(0, MEMBERS - 1));
    }
    SUBMIT(author, "comment.add", "{'on': '%s', 'kind': '%s', 'body': 'b' %s}", on,
           kinds[random_in(0, 3)], more);
    comments += strcmp(json_string_value(machine_at(fixture.replies, "0.code")), "ok") == 0;
}

static void change_comment(const char *author)
{
    static const char *const changes[][2] = {
        {"comment.resolve", ""},     {"comment.reopen", ""},
        {"comment.unhide", ""},      {"comment.hide", ", 'reason': 'r'"},
        {"comment.acknowledge", ""}, {"comment.edit", ", 'body': 'c'"},
    };
    unsigned change = random_in(0, 5);
    SUBMIT(author, changes[change][0], "{'comment': %u %s}", random_in(1, comments + 1),
           changes[change][1]);
}

static void change_task(const char *author)
{
    static const char *const marks[] = {"open", "doing", "done", "dropped"};
    unsigned member = random_in(0, MEMBERS - 1);
    unsigned task = random_in(1, tasks + 1);
    char owner[8] = "chair";
    if (!alone) {
        (void)snprintf(owner, sizeof owner, "m%u", member);
    }
    if (random_one_in(3)) {
        SUBMIT(author, "task.add", "{'on': '%s%u%s', 'title': 'T', 'owner': '%s'}",
               member % 2 == 0 ? "proposal/p" : "decision/n", random_in(0, 2),
               member % 2 == 0 ? "" : "/q", owner);
        tasks += strcmp(json_string_value(machine_at(fixture.replies, "0.code")), "ok") == 0;
    } else if (random_one_in(3)) {
        SUBMIT(author, "task.update", "{'task': %u, 'owner': '%s'}", task, owner);
    } else {
        SUBMIT(author, "task.update", "{'task': %u, 'status': '%s', 'due': %u}", task,
               marks[random_in(0, 3)], (unsigned)fixture.time_ms + random_in(0, 9));
    }
}

static void change_meeting(const char *author)
{
    static const char *const words[] = {"weekly", "monthly", "never", "never"};
    unsigned meeting = random_in(0, 5);
    author = random_one_in(4) ? author : "chair"; /* only chairs may change meetings */
    const char *repeat = words[random_in(0, 3)];
    switch (random_in(0, 5)) {
    case 0:
        SUBMIT(author, "meeting.cancel", "{'id': 'm%u'}", meeting);
        break;
    case 1:
    case 2:
        SUBMIT(author, "meeting.update", "{'id': 'm%u', 'repeat': '%s'}", meeting, repeat);
        break;
    default:
        SUBMIT(author, "meeting.call",
               "{'id': 'm%u', 'title': 'T', 'at': %llu, 'for_ms': %u, 'repeat': '%s', 'agenda': "
               "['proposal/p%u']}",
               meeting, (unsigned long long)fixture.time_ms + random_in(0, 9), random_in(1, 9),
               repeat, random_in(0, 2));
    }
}

static void discuss(void)
{
    char author[8] = "chair";
    if (!alone && !random_one_in(4)) {
        (void)snprintf(author, sizeof author, "m%u", random_in(0, MEMBERS - 1));
    }
    unsigned choice = random_in(0, 17);
    if (choice == 0) {
        change_proposal(author);
    } else if (choice > 13) {
        change_meeting(author);
    } else if (choice > 9) {
        change_task(author);
    } else if (choice < 6) {
        add_comment(author);
    } else {
        change_comment(author);
    }
    const char *code = json_string_value(machine_at(fixture.replies, "0.code"));
    discussed += strcmp(code, "ok") == 0;
    blamed += strcmp(code, "not_author") == 0 || strcmp(code, "not_active") == 0 ||
              strcmp(code, "not_chair") == 0;
}

static void step(void)
{
    fixture.time_ms += random_in(0, 2);
    switch (random_in(0, 21)) {
    case 0:
    case 1:
        if (alone) {
            propose();
        } else {
            change_members();
        }
        break;
    case 2:
    case 3:
    case 4:
        open_poll();
        break;
    case 5:
    case 6:
        if (polls > 0) {
            end_poll(random_in(polls > 3 ? polls - 3 : 0, polls - 1));
        }
        break;
    case 7: /* with a command, because a batch cannot be empty */
        machine_add(&fixture, "chair", "member.update", "{'id': 'chair'}");
        machine_close_due(&fixture);
        break;
    case 8:
    case 9:
    case 10:
    case 11:
    case 12:
    case 13:
        discuss();
        break;
    default:
        if (polls > 0) {
            vote(random_in(polls > 3 ? polls - 3 : 0, polls - 1));
        }
    }
}

/* --- Comparing --- */

static uint64_t number(const json_t *value, const char *path)
{
    return (uint64_t)json_integer_value(machine_at(value, path));
}

static void expect_links(const json_t *decision, const char *poll)
{
    const struct audit_matter *matter =
        audit_matter(fixture.auditor, slice_of_text(poll), slice_of_text("q"));
    const char *by = json_string_value(machine_at(decision, "superseded_by"));
    const char *replaced_by = json_string_value(machine_at(decision, "replaced_by"));
    const json_t *upheld_by = machine_at(decision, "upheld_by");
    assert_string_equal(matter->replaced_by == NULL ? "" : matter->replaced_by,
                        replaced_by == NULL ? "" : replaced_by);
    assert_string_equal(matter->superseded_by == NULL ? "" : matter->superseded_by->id,
                        by == NULL ? "" : by);
    assert_int_equal(matter->upheld_count, json_array_size(upheld_by));
    for (uint32_t i = 0; i < matter->upheld_count; i++) {
        assert_string_equal(matter->upheld_by[i]->id,
                            json_string_value(json_array_get(upheld_by, i)));
    }
}

static void expect_early(const json_t *decision, const char *poll)
{
    const struct audit_poll *ended = audit_poll(fixture.auditor, slice_of_text(poll));
    const json_t *early = machine_at(decision, "closed_early");
    assert_string_equal(ended->ended_by,
                        json_is_null(early) ? "" : json_string_value(machine_at(early, "by")));
    if (!json_is_null(early)) {
        assert_int_equal(ended->closes_ms - ended->closed_ms, number(early, "before_end"));
    }
}

/* Checks that imported minutes supersede imported decisions only. */
static void expect_vote_stands(const json_t *decision, unsigned poll)
{
    unsigned by;
    const char *text = json_string_value(machine_at(decision, "superseded_by"));
    if (!imported[poll] && text != NULL) {
        assert_int_equal(sscanf(text, "n%u/q", &by), 1);
        assert_false(imported[by]);
    }
}

/* Checks that the decisions in force are those that passed and were not superseded, from the newest
 * to the oldest. */
static void expect_in_force(void)
{
    unsigned expected = 0;
    uint64_t last = UINT64_MAX;
    for (unsigned i = 0; i < polls; i++) {
        json_t *decision =
            machine_ask(&fixture, "decision.get", "{'poll': 'n%u', 'question': 'q'}", i);
        expected += strcmp(json_string_value(machine_at(decision, "outcome")), "passed") == 0 &&
                    json_is_null(machine_at(decision, "superseded_by"));
        json_decref(decision);
    }
    json_t *list = machine_ask(&fixture, "decision.list", "{'in_force': true, 'limit': 1000}");
    const json_t *items = machine_at(list, "items");
    assert_int_equal(json_array_size(items), expected);
    for (size_t i = 0; i < json_array_size(items); i++) {
        const json_t *item = json_array_get(items, i);
        assert_string_equal(json_string_value(machine_at(item, "outcome")), "passed");
        assert_true(json_is_null(machine_at(item, "superseded_by")));
        assert_true(number(item, "index") <= last);
        last = number(item, "index");
    }
    json_decref(list);
}

static void auditor_and_state_machine_agree(void **state)
{
    (void)state;
    unsigned held = 0, superseded = 0, replaced = 0, early = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        random_seed(seed);
        alone = seed % 2 == 0;
        unsigned upgraded = seed % 3 == 0 ? random_in(1, STEPS - 1) : STEPS;
        begin(upgraded < STEPS ? 3 : 4);
        for (unsigned i = 0; i < (alone ? 3 * STEPS : STEPS); i++) {
            if (i == upgraded) {
                SUBMIT("chair", "cluster.upgrade", "{'rules': 4}");
            }
            step();
        }
        for (unsigned i = 0; i < polls; i++) {
            SUBMIT("chair", "poll.close", "{'id': 'n%u'}", i);
        }
        for (unsigned i = 0; i < polls; i++) {
            char poll[16];
            (void)snprintf(poll, sizeof poll, "n%u", i);
            json_t *decision =
                machine_ask(&fixture, "decision.get", "{'poll': '%s', 'question': 'q'}", poll);
            machine_audit_decision(&fixture, decision);
            expect_links(decision, poll);
            expect_early(decision, poll);
            if (upgraded == STEPS) { /* in version 3 any poll could supersede any decision */
                expect_vote_stands(decision, i);
            }
            superseded += !json_is_null(machine_at(decision, "superseded_by"));
            replaced += !json_is_null(machine_at(decision, "replaced_by"));
            early += !json_is_null(machine_at(decision, "closed_early"));
            json_decref(decision);
        }
        if (upgraded == STEPS) {
            expect_in_force();
        }
        held += polls;
        assert_int_equal(audit_finish(fixture.auditor), CONCLAVE_OK);
        machine_close(&fixture);
    }
    print_message("%u polls, %u superseded, %u of them replaced, %u ended early, %u discussed, "
                  "%u blamed\n",
                  held, superseded, replaced, early, discussed, blamed);
    assert_true(superseded > 10 && replaced > 50 && early > 100);
    assert_true(discussed > 200 && blamed > 200);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(auditor_and_state_machine_agree)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* Applies random commands of all areas together: proposals, tracks, polls, reviews, comments,
 * tasks, meetings, imported minutes and changes of members. Batches also close polls and run
 * timers. No batch may fail, because that would stop every node. A refused command may not change
 * anything. The auditor gets each batch too, and may not find a fault.
 *
 * Every eighth seed uses a store on disk, in which a write invalidates slices into the store. Some
 * seeds begin under an earlier state machine version. Some use ids, labels and titles of the
 * maximum length.
 *
 * CONCLAVE_SOAK_FIRST and CONCLAVE_SOAK_SEEDS choose other seeds. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "support/tier.h"
#include "governance/state/head.h"
#include "support/scratch.h"
#include "unit/support/long_names.h"
#include "unit/support/machine_audit.h"
#include "unit/support/machine_filters.h"
#include "unit/support/machine_workflows.h"
#include "unit/support/machine_lists.h"
#include "unit/support/random_rule.h"

#define BATCHES   400u
#define PROPOSALS 8u /* proposals that commands are about at the same time */
#define MEMBERS   7u
#define SHA       "44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a" /* of "{}" */

/* HEAD, BATCH, REPLY and REPLY_QUEUE: the records that a refused command changes. */
#define RECORD_SPACES "\x10\x12\x13\x14"

static const char *const short_members[MEMBERS] = {"chair", "cora", "ann", "bob",
                                                   "eve",   "fay",  "gus"};
static char members[MEMBERS][LIMIT_ID_BYTES + 1];
static const char *const tracks[] = {"reviewed", "talked",  "quick",  "kept",
                                     "unvoted",  "charter", "direct", "membership"};
static const char *const steps[] = {"check",    "talk",      "vote",      "plan",
                                    "work",     "done",      "execution", "initial-review",
                                    "planning", "interview", "onboarding"};

static struct machine_fixture fixture;
static bool upgraded;   /* to state machine version 4, which has most of the commands */
static bool is_long;    /* ids, labels and titles have the maximum length */
static unsigned oldest; /* proposals before this one are only replaced */
static unsigned polls;  /* opened by commands of this test so far */
static unsigned comments, tasks;
static char waiting[64][64]; /* the kinds of the commands in the next batch */

/* How often each kind of command was accepted, and each type of event was sent. */
static struct {
    char kind[64];
    unsigned accepted;
} kinds[96];

static void note_accepted(const char *kind, bool accepted)
{
    size_t i = 0;
    while (kinds[i].kind[0] != '\0' && strcmp(kinds[i].kind, kind) != 0) {
        i++;
    }
    snprintf(kinds[i].kind, sizeof kinds[i].kind, "%s", kind);
    kinds[i].accepted += accepted;
    comments += accepted && strcmp(kind, "comment.add") == 0;
    tasks += accepted && strcmp(kind, "task.add") == 0;
}

#define PICK(array_) ((array_)[random_in(0, sizeof(array_) / sizeof((array_)[0]) - 1)])

/* Returns the number at the end of a proposal's id. */
static unsigned number_of(const char *id)
{
    return (unsigned)atoi(id + strcspn(id, "0123456789"));
}

/* Adds a command to the next batch. */
__attribute__((format(printf, 3, 4))) static void add(const char *author, const char *kind,
                                                      const char *format, ...)
{
    char body[4000];
    struct buffer text;
    va_list arguments;
    va_start(arguments, format);
    assert_in_range(vsnprintf(body, sizeof body, format, arguments), 0, sizeof body - 1);
    va_end(arguments);
    snprintf(waiting[fixture.command_count], sizeof waiting[0], "%s", kind);
    buffer_init(&text, LIMIT_COMMAND_BYTES);
    if (is_long) {
        long_names(&text, body);
    }
    machine_add(&fixture, author, kind, "%s", is_long ? (const char *)text.data : body);
    buffer_close(&text);
}

/* --- Random objects --- */

static const char *a_member(void)
{
    return random_one_in(3) ? "chair" : PICK(members);
}

static unsigned a_proposal(void)
{
    return random_in(oldest, oldest + PROPOSALS - 1);
}

/* Returns all proposals as of the last batch. The array is valid until the next batch. */
static const json_t *all_proposals(void)
{
    static json_t *list;
    static uint64_t index;
    if (list == NULL || index != fixture.index) {
        json_decref(list);
        list = machine_ask(&fixture, "proposal.list", "{'limit': 1000}");
        index = fixture.index;
    }
    return json_object_get(list, "items");
}

/* Returns a random proposal whose stage, or the kind of its step, is this one. If there is none,
 * returns any proposal. */
static unsigned a_proposal_in(const char *state)
{
    size_t i;
    json_t *item;
    unsigned found = a_proposal();
    unsigned count = 0;
    json_array_foreach(all_proposals(), i, item)
    {
        const json_t *step = json_object_get(item, "step");
        const char *stage = json_string_value(json_object_get(item, "stage"));
        const char *kind = json_string_value(json_object_get(step, "kind"));
        if ((strcmp(stage, state) == 0 || (kind != NULL && strcmp(kind, state) == 0)) &&
            random_one_in(++count)) {
            found = number_of(json_string_value(json_object_get(item, "id")));
        }
    }
    return found;
}

/* --- Proposals and tracks --- */

static void put_track(void)
{
    static const char *const lates[] = {"remind", "escalate", "return", "next"};
    const char *late = PICK(lates);
    const char *const all[] = {
        "{'name': 'check', 'kind': 'review', 'by': 'expert:technical', 'approvals': 2, "
        "'objections': 1, 'within': 500, 'late': '%s'}, {'name': 'vote', 'kind': 'vote', "
        "'policy': 'simple-majority', 'open_for': 300}, {'name': 'work', 'kind': 'work', "
        "'within': 900, 'report_every': 3600000, 'late': '%s'}",
        "{'name': 'talk', 'kind': 'discussion', 'at_least': 100, 'at_most': 400, 'late': '%s'}, "
        "{'name': 'vote', 'kind': 'vote', 'policy': 'reviewed', 'open_for': 200}, {'name': 'plan', "
        "'kind': 'work', 'within': 100, 'late': '%s'}, {'name': 'work', 'kind': 'work', 'within': "
        "500}",
        "{'name': 'vote', 'kind': 'vote', 'policy': 'early', 'open_for': 500, 'classes': ['few']}, "
        "{'name': 'talk', 'kind': 'discussion', 'at_least': 1, 'at_most': 9, 'late': '%s'}, "
        "{'name': 'check', 'kind': 'review', 'by': 'few', 'approvals': 1, 'within': 200, 'late': "
        "'%s'}",
        "{'name': 'check', 'kind': 'review', 'by': 'chair', 'approvals': 1, 'keep_reviews': true, "
        "'within': 300, 'late': '%s'}, {'name': 'vote', 'kind': 'vote', 'policy': 'unanimous', "
        "'open_for': 400}, {'name': 'work', 'kind': 'work', 'within': 300, 'late': '%s'}",
        "{'name': 'check', 'kind': 'review', 'by': 'chair', 'approvals': 1, 'within': 400, 'late': "
        "'%s'}, "
        "{'name': 'work', 'kind': 'work', 'within': 500, 'late': '%s'}",
    };
    unsigned which = random_in(0, 4);
    char text[1000];
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
    snprintf(text, sizeof text, all[which], late, PICK(lates));
#pragma GCC diagnostic pop
    add("chair", "track.put",
        "{'id': '%s', 'track': {'categories': ['%s'], 'admits': %s, 'steps': [%s]}}", tracks[which],
        tracks[which], random_one_in(4) ? "true" : "false", text);
}

static void write_replaces(char text[64])
{
    text[0] = '\0';
    if (random_one_in(2)) {
        snprintf(text, 64, ", 'replaces': ['P-%u'%s]", a_proposal_in("accepted"),
                 random_one_in(4) ? ", 'P-3'" : "");
    }
}

static void submit(void)
{
    char replaces[64];
    char track[64] = "";
    write_replaces(replaces);
    if (random_one_in(2)) {
        snprintf(track, sizeof track, ", 'track': '%s'", PICK(tracks));
    }
    add(a_member(), "proposal.submit",
        "{'id': 'P-%u', 'title': 'T', 'category': '%s', 'body': "
        "'x'%s%s}",
        a_proposal(), PICK(tracks), replaces, track);
}

static void change_proposal(void)
{
    char replaces[64];
    unsigned proposal = a_proposal();
    switch (random_in(0, 7)) {
    case 0:
        add(a_member(), "proposal.transfer", "{'id': 'P-%u', 'to': '%s'}", proposal, a_member());
        return;
    case 1:
        if (random_one_in(3)) {
            add("chair", "proposal.withdraw", "{'id': 'P-%u'}", proposal);
        }
        return;
    case 2:
    case 3:
        add("chair", "proposal.move", "{'id': 'P-%u', 'to': '%s', 'why': 'so'}", proposal,
            PICK(steps));
        return;
    default:
        write_replaces(replaces);
        add("chair", "proposal.revise", "{'id': 'P-%u', 'body': 'y'%s}", proposal, replaces);
        return;
    }
}

static void review(void)
{
    static const char *const verdicts[] = {"approve", "object"};
    add(PICK(members), "proposal.review", "{'id': 'P-%u', 'verdict': '%s', 'reason': 'r'}",
        a_proposal_in("review"), PICK(verdicts));
}

/* --- Polls --- */

#define POLL_BYTES (LIMIT_ID_BYTES + 1)

/* Writes the id of a proposal's last poll, and sometimes that of a random poll. */
static void write_poll(char text[POLL_BYTES], unsigned proposal)
{
    /* cppcheck-suppress invalidPrintfArgType_uint ; the value is unsigned */
    snprintf(text, POLL_BYTES, "b-%u", polls == 0 ? 1 : random_in(1, polls));
    size_t i;
    json_t *item;
    json_array_foreach(all_proposals(), i, item)
    {
        const char *poll = json_string_value(json_object_get(item, "poll"));
        if (number_of(json_string_value(json_object_get(item, "id"))) == proposal && poll != NULL &&
            poll[0] != '\0' && !random_one_in(8)) {
            snprintf(text, POLL_BYTES, "%s", poll);
        }
    }
}

static void write_question(char text[300], unsigned proposal)
{
    static const char *const policies[] = {"simple-majority", "early", "reviewed"};
    char supersedes[128] = "";
    char poll[POLL_BYTES];
    if (random_one_in(2)) {
        write_poll(poll, proposal);
        snprintf(supersedes, sizeof supersedes, ", 'supersedes': '%s/P-%u'", poll, proposal);
    }
    snprintf(text, 300, "{'id': 'P-%u', %s'title': 'Q', 'policy': '%s'%s}", proposal, "",
             PICK(policies), supersedes);
    if (!random_one_in(6)) {
        snprintf(text, 300, "{'id': 'P-%u', 'proposal': 'P-%u', 'policy': '%s'%s}", proposal,
                 proposal, PICK(policies), supersedes);
    }
}

static void open_poll(void)
{
    static const char *const stages[] = {"revision", "rejected"};
    char questions[700] = "";
    char first[300];
    unsigned proposal = random_one_in(2) ? a_proposal_in(PICK(stages)) : a_proposal();
    write_question(first, proposal);
    snprintf(questions, sizeof questions, "%s", first);
    if (random_one_in(4)) {
        char second[300];
        write_question(second, a_proposal());
        snprintf(questions, sizeof questions, "%s, %s", first, second);
    }
    add("chair", "poll.open",
        "{'id': 'b-%u', 'title': 'P', 'open_for_ms': %u%s%s, 'questions': "
        "[%s]}",
        ++polls, random_in(1, 500), random_one_in(5) ? ", 'classes': ['few']" : "",
        random_one_in(3) ? ", 'imported': {'source': 'm', 'sha256': 'hex:" SHA "'}" : "",
        questions);
}

/* Votes in the last poll about a proposal, or ends it. */
static void use_poll(void)
{
    static const char *const answers[] = {"yes", "yes", "yes", "no", "abstain"};
    char poll[POLL_BYTES];
    unsigned proposal = a_proposal_in("voting");
    write_poll(poll, proposal);
    switch (random_in(0, 11)) {
    case 0:
        add("chair", "poll.cancel", "{'id': '%s', 'reason': 'r'}", poll);
        return;
    case 1:
    case 2:
        add("chair", "poll.close", "{'id': '%s'}", poll);
        return;
    default:
        break;
    }
    const char *answer = PICK(answers);
    bool imported = random_one_in(4);
    for (unsigned i = 0; i < MEMBERS && fixture.command_count < 40; i++) {
        add(members[i], "ballot.cast", "{'poll': '%s', 'answers': [{'q': 'P-%u', 'a': '%s'%s}]%s}",
            poll, proposal, random_one_in(6) ? PICK(answers) : answer,
            random_one_in(4) ? ", 'review': 'approve'" : "",
            imported ? ", 'imported': {'file': 'f', 'sha256': 'hex:" SHA "', 'bytes': 'hex:7b7d'}"
                     : "");
    }
}

/* --- Meetings, comments and tasks --- */

#define MEETINGS 40u

static void write_subject(char text[160])
{
    if (upgraded && random_one_in(8)) {
        snprintf(text, 160, "meeting/m-%u", random_in(1, MEETINGS));
        return;
    }
    char poll[POLL_BYTES];
    unsigned proposal = a_proposal();
    write_poll(poll, proposal);
    switch (random_in(0, 5)) {
    case 0:
        snprintf(text, 160, "poll/%s", poll);
        return;
    case 1:
        snprintf(text, 160, "decision/%s/P-%u", poll, proposal);
        return;
    default:
        snprintf(text, 160, "proposal/P-%u", proposal);
        return;
    }
}

static void call_meeting(void)
{
    static const char *const all[] = {"weekly", "monthly", "never", "never"};
    char subject[160];
    write_subject(subject);
    add("chair", "meeting.call",
        "{'id': 'm-%u', 'title': 'T', 'at': %llu, 'for_ms': %u, 'repeat': '%s', 'agenda': ['A', "
        "'%s']}",
        random_in(1, MEETINGS), (unsigned long long)machine_now(&fixture) + random_in(0, 2000),
        random_in(1, 3000000), PICK(all), subject);
}

static void change_meeting(void)
{
    static const char *const all[] = {"'repeat': 'never'", "'repeat': 'weekly'", "'agenda': []",
                                      "'title': 'U'", "'at': 20000000000"};
    if (random_one_in(8)) {
        add("chair", "meeting.cancel", "{'id': 'm-%u'}", random_in(1, MEETINGS));
        return;
    }
    add(a_member(), "meeting.update", "{'id': 'm-%u', %s}", random_in(1, MEETINGS), PICK(all));
}

static void add_comment(void)
{
    static const char *const all[] = {"comment", "question", "suggestion", "concern"};
    char subject[160];
    write_subject(subject);
    add(a_member(), "comment.add", "{'on': '%s', 'kind': '%s', 'body': 'Text @%s @%s'}", subject,
        PICK(all), a_member(), a_member());
}

static void change_comment(void)
{
    static const char *const all[] = {"resolve", "resolve", "reopen", "hide",       "hide",
                                      "unhide",  "unhide",  "edit",   "acknowledge"};
    const char *what = PICK(all);
    char kind[64];
    snprintf(kind, sizeof kind, "comment.%s", what);
    unsigned newest = comments + 1;
    add(a_member(), kind, "{'comment': %u%s}", random_in(newest > 8 ? newest - 8 : 1, newest),
        strcmp(what, "hide") == 0   ? ", 'reason': 'r'"
        : strcmp(what, "edit") == 0 ? ", 'body': 'Other @bob'"
                                    : "");
}

static void add_task(void)
{
    char subject[160];
    char due[40] = "";
    write_subject(subject);
    if (random_one_in(2)) {
        snprintf(due, sizeof due, ", 'due': %llu",
                 (unsigned long long)machine_now(&fixture) + random_in(0, 300));
    }
    add(a_member(), "task.add", "{'on': '%s', 'title': 'T', 'owner': '%s'%s}", subject, a_member(),
        due);
}

static void change_task(void)
{
    static const char *const all[] = {
        "'status': 'done'", "'status': 'done'",  "'status': 'dropped'",
        "'status': 'open'", "'status': 'doing'", "'note': 'n'",
        "'due': 0",         "'owner': 'bob'"};
    add(a_member(), "task.update", "{'task': %u, %s}", random_in(1, tasks + 1), PICK(all));
}

/* --- Members --- */

static void change_member(void)
{
    static const char *const all[] = {"'status': 'suspended'",
                                      "'status': 'active'",
                                      "'status': 'active'",
                                      "'status': 'active'",
                                      "'status': 'applicant'",
                                      "'status': 'applicant'",
                                      "'status': 'historic'",
                                      "'add_roles': ['expert:technical']",
                                      "'remove_roles': ['expert:technical']",
                                      "'add_roles': ['chair']",
                                      "'remove_roles': ['chair']",
                                      "'status': 'applicant', 'remove_roles': ['chair']",
                                      "'add_classes': ['few']",
                                      "'remove_classes': ['few']"};
    if (random_one_in(200)) {
        add("chair", "member.revoke", "{'id': '%s'}", members[random_in(2, MEMBERS - 1)]);
        return;
    }
    /* members[0] sends most commands, so it is changed less often. */
    unsigned first = random_one_in(8) ? 0 : 1;
    add(random_one_in(4) ? members[1] : "chair", "member.update", "{'id': '%s', %s}",
        members[random_in(first, MEMBERS - 1)], PICK(all));
}

/* Expects at least one active chair. If the member "chair" is not an active chair, another chair
 * restores that in the next batch. */
static void check_chairs(void)
{
    json_t *list = machine_ask(&fixture, "member.list", "{'limit': 1000}");
    size_t i, j;
    json_t *member, *role;
    const char *other = NULL;
    bool active = false;
    json_array_foreach(json_object_get(list, "items"), i, member)
    {
        const char *id = json_string_value(json_object_get(member, "id"));
        const char *status = json_string_value(json_object_get(member, "status"));
        json_array_foreach(json_object_get(member, "roles"), j, role)
        {
            bool leads = strcmp(status, "active") == 0 &&
                         strcmp(json_string_value(role), "chair") == 0;
            active = active || (leads && strcmp(id, "chair") == 0);
            other = leads ? id : other;
        }
    }
    assert_non_null(other);
    if (!active) {
        add(other, "member.update", "{'id': 'chair', 'status': 'active', 'roles': ['chair']}");
    }
    json_decref(list);
}

/* --- Batches --- */

static void add_command(void)
{
    static void (*const all[])(void) = {
        submit,      submit,         submit,         change_proposal, change_proposal, review,
        review,      review,         open_poll,      use_poll,        use_poll,        use_poll,
        add_comment, change_comment, change_comment, add_task,        change_task,     change_task,
        change_task, change_member,  call_meeting,   change_meeting};
    if (random_one_in(40)) {
        put_track();
        return;
    }
    PICK(all)();
}

/* Counts the events of the last batch by their types. Also counts the tracks that a poll resumed
 * after it had passed. */
static void note_events(void)
{
    size_t i;
    json_t *event;
    json_array_foreach(fixture.events, i, event)
    {
        const char *type = json_string_value(json_object_get(event, "type"));
        const char *end = json_string_value(json_object_get(event, "end"));
        note_accepted(type, true);
        if (strcmp(type, "proposal.step") == 0 && strcmp(end, "decided") == 0 &&
            json_string_length(json_object_get(event, "from")) == 0) {
            note_accepted("proposal.step after a return", true);
        }
    }
}

static bool is_ok(size_t position)
{
    const json_t *reply = json_array_get(fixture.replies, position);
    return strcmp(json_string_value(json_object_get(reply, "code")), "ok") == 0;
}

static void apply_batch(void)
{
    if (random_one_in(2)) {
        fixture.time_ms += random_one_in(50)   ? HOUR_MS
                           : random_one_in(50) ? random_in(1, 40) * 24 * HOUR_MS
                                               : random_in(1, 120);
        if (upgraded) {
            machine_add_internal_command(&fixture, "[5, %u]", random_in(1, 20));
        }
    }
    if (fixture.command_count + fixture.internal_count == 0) { /* no node makes an empty batch */
        add("chair", "member.update", "{'id': 'chair'}");
    }
    unsigned count = fixture.command_count;
    (void)machine_close_due(&fixture);
    for (unsigned i = 0; i < count; i++) {
        note_accepted(waiting[i], is_ok(i));
    }
    note_events();
}

/* Sets log time back, so that some past deadlines are in the future again. Does nothing if commands
 * wait, because one of them may make "chair" an active chair again. */
static void set_back(void)
{
    uint64_t most = machine_now(&fixture) - MACHINE_START_MS / 2;
    if (fixture.command_count == 0) {
        machine_set_back(&fixture, random_in(1, (uint32_t)(most < HOUR_MS ? most : HOUR_MS)));
    }
}

/* Reads the counters of the state, except those that a refused command changes too. */
static void read_counters(uint64_t counters[8])
{
    struct machine_head head;
    struct kv_transaction *transaction;
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(head_load(transaction, &head), CONCLAVE_OK);
    kv_abort(transaction);
    const uint64_t all[8] = {head.members,    head.proposals,     head.polls,
                             head.class_sets, head.open_polls,    head.active_chairs,
                             head.ballots,    head.member_changes};
    memcpy(counters, all, sizeof all);
}

/* Applies a batch with one command. Expects no effect if it is refused. */
static void apply_one(void)
{
    uint64_t counters[8];
    uint64_t counters_after[8];
    read_counters(counters);
    char *before = machine_dump(fixture.stores[0], RECORD_SPACES);
    while (fixture.command_count == 0) {
        add_command();
    }
    unsigned count = fixture.command_count;
    machine_apply_batch(&fixture, NULL);
    bool refused = true;
    for (unsigned i = 0; i < count; i++) {
        refused &= !is_ok(i);
        note_accepted(waiting[i], is_ok(i));
    }
    note_events();
    char *after = machine_dump(fixture.stores[0], RECORD_SPACES);
    read_counters(counters_after);
    if (refused &&
        (strcmp(before, after) != 0 || memcmp(counters, counters_after, sizeof counters) != 0 ||
         json_array_size(fixture.events) > 0)) {
        fail_msg("%s was refused and had an effect", waiting[0]);
    }
    free(before);
    free(after);
}

/* Every query must be answered. */
static void ask_all(void)
{
    for (unsigned i = 0; i < MEMBERS; i++) {
        machine_check_short_todo(&fixture, members[i]);
    }
    machine_check_workflows(&fixture);
    json_decref(machine_ask(&fixture, "decision.list", "{'in_force': true}"));
    machine_check_lists(&fixture);
    machine_check_filters(&fixture);
}

static void begin(unsigned version, const char *directory)
{
    machine_audit_open(&fixture, directory, version);
    upgraded = version == 4;
    for (unsigned i = 0; i < MEMBERS; i++) {
        const char *name = short_members[i];
        snprintf(members[i], sizeof members[i], "%s", name);
        if (is_long && i > 0) {
            snprintf(members[i], sizeof members[i], "%s%0*d", name,
                     (int)(LIMIT_ID_BYTES - strlen(name)), 0);
        }
        machine_sign_with(&fixture, members[i], name);
    }
    for (unsigned i = 1; i < MEMBERS; i++) {
        add("chair", "member.admit", "{'id': '%s', 'key': '%s', 'roles': [%s], 'classes': [%s]}",
            members[i], machine_real_key(short_members[i]),
            i == 1 ? "'chair'" : "'expert:technical'", i < 4 ? "'few'" : "");
    }
    machine_apply_batch(&fixture, NULL);
    assert_true(is_ok(0) && is_ok(MEMBERS - 2));
    machine_ok(&fixture, "chair", "policy.put",
               "{'id': 'reviewed', 'policy': {'method': 'yesno', 'pass': [1, 2, '>'], "
               "'experts': {'domain': 'technical', 'approvals': 1, 'objections': 0}}}");
    machine_ok(&fixture, "chair", "policy.put",
               "{'id': 'early', 'policy': {'method': 'yesno', 'pass': [1, 2, '>'], "
               "'revote': 'final', 'early_close': {'min_open_ms': 20}}}");
    oldest = 1;
    polls = comments = tasks = 0;
}

static uint64_t first_seed, last_seed;

static void random_commands(void **state)
{
    (void)state;
    unsigned earlier_proposals = 0;
    for (uint64_t seed = first_seed; seed <= last_seed; seed++) {
        random_seed(seed);
        print_message("seed %u\n", (unsigned)seed);
        char directory[SCRATCH_PATH_BYTES];
        scratch_make(directory);
        is_long = seed % 4 == 2;
        begin(seed % 3 == 0 ? random_in(2, 3) : 4, seed % 8 == 1 ? directory : NULL);
        put_track();
        for (unsigned i = 0; i < BATCHES; i++) {
            if (i == BATCHES / 4 && !upgraded) {
                apply_batch();
                machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules': 4}");
                upgraded = true;
            }
            oldest += i % 6 == 5;
            check_chairs();
            if (upgraded && random_one_in(100)) {
                set_back();
            }
            if (random_one_in(4)) {
                apply_one();
                continue;
            }
            for (unsigned j = random_in(0, 12); j > 0 && fixture.command_count < 40; j--) {
                add_command();
            }
            apply_batch();
            if (i % 4 == 0 && upgraded) {
                ask_all();
            }
            if (i % 16 == 0 && upgraded) {
                earlier_proposals += machine_check_report(&fixture, i % 3 * 150, 1 + i % 7 * 100);
            }
        }
        machine_check_threads(&fixture, comments);
        machine_check_events(&fixture, random_in(0, 2000000000));
        machine_check_events(&fixture, machine_now(&fixture) - random_in(0, 1000));
        machine_audit_finish(&fixture);
        machine_close(&fixture);
        scratch_remove(directory);
    }
    print_message("reports asked for %u earlier proposals\n", earlier_proposals);
    assert_true(earlier_proposals > 0);
    for (size_t i = 0; kinds[i].kind[0] != '\0'; i++) {
        print_message("%s: %u accepted\n", kinds[i].kind, kinds[i].accepted);
        assert_true(kinds[i].accepted > 0);
    }
}

int main(void)
{
    first_seed = tier_first_seed();
    last_seed = first_seed + tier_seeds(4, 16) - 1;
    const struct CMUnitTest tests[] = {cmocka_unit_test(random_commands)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}

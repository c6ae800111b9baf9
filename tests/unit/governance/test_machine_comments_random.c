/* Compares the indexes of comments with a recount on random discussions: the counts of each thread,
 * its open questions and concerns, and the to-do list of each member. The recount goes through all
 * comments and follows docs/guides/TRACKS.md. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "unit/support/machine_fixture.h"
#include "unit/support/random_rule.h"

#define MEMBERS  4u
#define SUBJECTS 3u
#define STEPS    120u
#define SEEDS    40u

static const char *const members[MEMBERS] = {"ann", "bob", "carl", "chair"};
static const char *const subjects[SUBJECTS] = {"proposal/P-1", "proposal/P-2", "poll/tea"};
static const char *const kinds[] = {"comment", "question", "suggestion", "concern"};

enum {
    PLAIN,
    QUESTION,
    SUGGESTION,
    CONCERN
};

static struct {
    unsigned subject, author, kind;
    unsigned mentions; /* a bit for each member */
    unsigned waits;    /* members who were mentioned, and have neither answered nor acknowledged */
    bool answered;     /* by the owner of the subject */
    bool replied;      /* by another member, and the author has not written since */
    bool hidden, resolved;
} comments[STEPS + 1]; /* by number, from 1 */
static unsigned comment_count;
static unsigned owners[SUBJECTS];
static struct machine_fixture fixture;

static bool is_open(unsigned number)
{
    return (comments[number].kind == QUESTION || comments[number].kind == CONCERN) &&
           !comments[number].hidden && !comments[number].resolved;
}

/* --- Steps --- */

/* Writes a text that mentions random members. Returns them without the author. */
static unsigned write_text(char text[64], unsigned author)
{
    unsigned mentions = 0;
    snprintf(text, 64, "Text");
    for (unsigned i = 0; i < MEMBERS; i++) {
        if (random_one_in(5)) {
            size_t used = strlen(text);
            snprintf(text + used, 64 - used, " @%s", members[i]);
            mentions |= 1u << i;
        }
    }
    return mentions & ~(1u << author);
}

/* The comment waits anew for everybody. */
static void ask(unsigned number)
{
    comments[number].waits = comments[number].mentions;
    comments[number].answered = false;
    comments[number].replied = false;
}

static void add(void)
{
    char text[64];
    char reply[32] = "";
    unsigned subject = random_in(0, SUBJECTS - 1);
    unsigned author = random_in(0, MEMBERS - 1);
    unsigned kind = random_in(PLAIN, CONCERN);
    unsigned mentions = write_text(text, author);
    unsigned parent = comment_count == 0 ? 0 : random_in(0, comment_count);
    if (parent > 0 && comments[parent].subject == subject) {
        snprintf(reply, sizeof reply, ", 'reply_to': %u", parent);
    } else {
        parent = 0;
    }
    machine_ok(&fixture, members[author], "comment.add",
               "{'on': '%s', 'kind': '%s', 'body': '%s'%s}", subjects[subject], kinds[kind], text,
               reply);
    for (unsigned i = 1; i <= comment_count; i++) {
        if (comments[i].subject == subject && (comments[i].kind != QUESTION || i == parent)) {
            comments[i].waits &= ~(1u << author);
            comments[i].answered |= author == owners[subject];
        }
        comments[i].replied &= comments[i].subject != subject || comments[i].author != author;
        comments[i].replied |= i == parent && comments[i].author != author && is_open(i);
    }
    comment_count++;
    comments[comment_count].subject = subject;
    comments[comment_count].author = author;
    comments[comment_count].kind = kind;
    comments[comment_count].mentions = mentions;
    comments[comment_count].hidden = false;
    comments[comment_count].resolved = false;
    ask(comment_count);
}

static void edit(unsigned number)
{
    char text[64];
    unsigned before = comments[number].mentions;
    unsigned mentions = write_text(text, comments[number].author);
    machine_ok(&fixture, members[comments[number].author], "comment.edit",
               "{'comment': %u, 'body': '%s'}", number, text);
    comments[number].mentions = mentions;
    comments[number].waits = (comments[number].waits & mentions) | (mentions & ~before);
    comments[number].answered &= (before == 0) == (mentions == 0);
}

static void hide(unsigned number)
{
    bool hidden = comments[number].hidden;
    machine_ok(&fixture, "chair", hidden ? "comment.unhide" : "comment.hide", "{'comment': %u%s}",
               number, hidden ? "" : ", 'reason': 'x'");
    comments[number].hidden = !hidden;
    ask(number);
}

static void resolve(unsigned number)
{
    bool resolved = comments[number].resolved;
    const char *kind = resolved ? "comment.reopen" : "comment.resolve";
    if (comments[number].kind != QUESTION && comments[number].kind != CONCERN) {
        machine_refused(&fixture, "bad_value", "chair", kind, "{'comment': %u}", number);
        return;
    }
    machine_ok(&fixture, "chair", kind, "{'comment': %u}", number);
    comments[number].resolved = !resolved;
    ask(number);
}

static void acknowledge(unsigned number)
{
    unsigned member = random_in(0, MEMBERS - 1);
    machine_ok(&fixture, members[member], "comment.acknowledge", "{'comment': %u}", number);
    comments[number].waits &= ~(1u << member);
    comments[number].answered |= member == owners[comments[number].subject];
    comments[number].replied &= member != comments[number].author;
}

static void transfer(void)
{
    unsigned subject = random_in(0, 1); /* the proposals */
    unsigned to = random_in(0, MEMBERS - 1);
    machine_ok(&fixture, "chair", "proposal.transfer", "{'id': '%s', 'to': '%s'}",
               subjects[subject] + sizeof "proposal/" - 1, members[to]);
    owners[subject] = to;
}

static void step(void)
{
    unsigned number = comment_count == 0 ? 0 : random_in(1, comment_count);
    unsigned what = number == 0 ? 0 : random_in(0, 11);
    switch (what) {
    case 6:
    case 7:
        resolve(number);
        return;
    case 8:
        hide(number);
        return;
    case 9:
        edit(number);
        return;
    case 10:
        acknowledge(number);
        return;
    case 11:
        transfer();
        return;
    default:
        add();
        return;
    }
}

/* --- The recount --- */

static void check_thread(unsigned subject)
{
    unsigned visible = 0, hidden = 0, questions = 0, concerns = 0;
    json_t *open = json_array();
    for (unsigned i = 1; i <= comment_count; i++) {
        if (comments[i].subject != subject) {
            continue;
        }
        visible += !comments[i].hidden;
        hidden += comments[i].hidden;
        questions += is_open(i) && comments[i].kind == QUESTION;
        concerns += is_open(i) && comments[i].kind == CONCERN;
        if (is_open(i)) {
            json_array_append_new(open, json_integer(i));
        }
    }
    json_t *counts = machine_ask(&fixture, "comment.count", "{'on': '%s'}", subjects[subject]);
    machine_expect(counts,
                   "{'index': %u, 'comments': %u, 'hidden': %u, 'questions': %u, 'concerns': %u}",
                   (unsigned)fixture.index, visible, hidden, questions, concerns);
    json_decref(counts);
    json_t *list =
        machine_ask(&fixture, "comment.list", "{'on': '%s', 'open': true}", subjects[subject]);
    json_t *found = json_array();
    size_t i;
    json_t *item;
    json_array_foreach(json_object_get(list, "items"), i, item)
    {
        json_array_append(found, json_object_get(item, "comment"));
    }
    assert_true(json_equal(found, open));
    json_decref(found);
    json_decref(list);
    json_decref(open);
}

/* Returns the kind of the item that the comment has in the member's list, or NULL. */
static const char *item_of(unsigned number, unsigned member)
{
    bool can_be_open = comments[number].kind == QUESTION || comments[number].kind == CONCERN;
    bool owner = owners[comments[number].subject] == member && comments[number].author != member;
    if (comments[number].hidden || (can_be_open && comments[number].resolved)) {
        return NULL;
    }
    if (comments[number].replied && comments[number].author == member) {
        return "answered";
    }
    if (comments[number].kind == CONCERN && owner) {
        return "concern";
    }
    if (comments[number].kind == QUESTION && comments[number].mentions == 0) {
        return owner && !comments[number].answered ? "question" : NULL;
    }
    return (comments[number].waits & 1u << member) == 0 ? NULL
           : comments[number].kind == QUESTION          ? "question"
                                                        : "mention";
}

static void check_todo(unsigned member)
{
    json_t *expected = json_object();
    json_t *found = json_object();
    for (unsigned number = 1; number <= comment_count; number++) {
        char id[16];
        const char *kind = item_of(number, member);
        snprintf(id, sizeof id, "%u", number);
        if (kind != NULL) {
            json_object_set_new(expected, id, json_string(kind));
        }
    }
    json_t *list =
        machine_ask(&fixture, "todo", "{'member': '%s', 'limit': 1000}", members[member]);
    size_t i;
    json_t *item;
    json_array_foreach(json_object_get(list, "items"), i, item)
    {
        const char *id = json_string_value(json_object_get(item, "id"));
        if (strcmp(id, "tea") != 0) { /* the poll */
            assert_null(json_object_get(found, id));
            json_object_set(found, id, json_object_get(item, "kind"));
        }
    }
    if (!json_equal(found, expected)) {
        fail_msg("%s: %s, expected %s", members[member], json_dumps(found, JSON_SORT_KEYS),
                 json_dumps(expected, JSON_SORT_KEYS));
    }
    json_decref(list);
    json_decref(found);
    json_decref(expected);
}

static void random_discussions(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        random_seed(seed);
        machine_open_rules(&fixture, NULL, 4);
        for (unsigned i = 0; i < 3; i++) {
            machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'}", members[i],
                       machine_key(members[i]));
        }
        for (unsigned i = 0; i < 2; i++) {
            machine_ok(&fixture, members[i], "proposal.submit",
                       "{'id': 'P-%u', 'title': 'T', 'body': 'x'}", i + 1);
            owners[i] = i;
        }
        machine_ok(&fixture, "chair", "poll.open",
                   "{'id': 'tea', 'title': 'T', 'open_for_ms': 100000, 'questions': "
                   "[{'id': 'q', 'title': 'Q', 'policy': 'simple-majority'}]}");
        owners[2] = 3;
        comment_count = 0;
        for (unsigned i = 0; i < STEPS; i++) {
            step();
            if (i % 5 == 0 || i == STEPS - 1) {
                for (unsigned j = 0; j < SUBJECTS; j++) {
                    check_thread(j);
                }
                for (unsigned j = 0; j < MEMBERS; j++) {
                    check_todo(j);
                }
            }
        }
        machine_close(&fixture);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(random_discussions),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

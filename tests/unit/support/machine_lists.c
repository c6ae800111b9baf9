/* See machine_lists.h. */
#include "unit/support/machine_lists.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static const char *text_of(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    assert_non_null(text);
    return text;
}

static json_int_t number_of(const json_t *object, const char *key)
{
    assert_true(json_is_integer(json_object_get(object, key)));
    return json_integer_value(json_object_get(object, key));
}

/* Returns the item of a list whose field `key` has this text, or NULL. */
static const json_t *find(const json_t *list, const char *key, const char *text)
{
    size_t i;
    json_t *item;
    json_array_foreach(json_object_get(list, "items"), i, item)
    {
        if (strcmp(text_of(item, key), text) == 0) {
            return item;
        }
    }
    return NULL;
}

/* --- Meetings --- */

/* Expects the list of coming meetings to have all meetings with a next occurrence, ordered by
 * time. */
static void check_meetings(struct machine_fixture *fixture)
{
    json_t *all = machine_ask(fixture, "meeting.list", "{'limit': 1000}");
    json_t *coming = machine_ask(fixture, "meeting.list", "{'coming': true, 'limit': 1000}");
    size_t i;
    size_t expected = 0;
    json_int_t last = 0;
    json_t *item;
    json_array_foreach(json_object_get(all, "items"), i, item)
    {
        bool comes = !json_is_null(json_object_get(item, "next"));
        expected += comes;
        if (comes != (find(coming, "id", text_of(item, "id")) != NULL)) {
            fail_msg("meeting %s is %s", text_of(item, "id"), comes ? "missing" : "over");
        }
    }
    assert_int_equal(json_array_size(json_object_get(coming, "items")), expected);
    json_array_foreach(json_object_get(coming, "items"), i, item)
    {
        assert_true(number_of(item, "next") >= last);
        last = number_of(item, "next");
    }
    json_decref(all);
    json_decref(coming);
}

/* --- Tasks --- */

/* Returns true if the member is active or an applicant, and so can work on tasks. */
static bool contributes(const json_t *members, const char *id)
{
    const char *status = text_of(find(members, "id", id), "status");
    return strcmp(status, "active") == 0 || strcmp(status, "applicant") == 0;
}

static bool is_unfinished(const json_t *task)
{
    const char *status = text_of(task, "status");
    return strcmp(status, "open") == 0 || strcmp(status, "doing") == 0;
}

/* Expects decision.overdue to have the right counts and deadline for this subject. */
static void check_overdue(const json_t *overdue, const json_t *tasks, const char *on)
{
    size_t i;
    json_t *task;
    json_int_t count = 0;
    json_int_t unfinished = 0;
    json_int_t soonest = 0;
    const json_t *item = find(overdue, "on", on);
    json_array_foreach(json_object_get(tasks, "items"), i, task)
    {
        bool open = is_unfinished(task);
        json_int_t due = number_of(task, "due");
        if (strcmp(text_of(task, "on"), on) == 0) {
            count++;
            unfinished += open;
            soonest = open && due > 0 && (soonest == 0 || due < soonest) ? due : soonest;
        }
    }
    if (item == NULL || number_of(item, "tasks") != count ||
        number_of(item, "unfinished") != unfinished || number_of(item, "due") != soonest) {
        fail_msg("%s: the list of overdue decisions is wrong", on);
    }
}

/* Returns true if `on` is a decision or an accepted proposal, which may be in another vote. */
static bool is_decided(const json_t *proposals, const char *on)
{
    const json_t *proposal = strncmp(on, "proposal/", 9) == 0 ? find(proposals, "id", on + 9)
                                                              : NULL;
    return strncmp(on, "decision/", 9) == 0 ||
           (proposal != NULL && json_is_object(json_object_get(proposal, "standing")));
}

/* Expects decision.overdue to have exactly the subjects with an overdue task. */
static void check_all_overdue(struct machine_fixture *fixture, const json_t *tasks)
{
    json_t *proposals = machine_ask(fixture, "proposal.list", "{'limit': 1000}");
    json_t *overdue = machine_ask(fixture, "decision.overdue",
                                  "{'due_before': %llu, 'limit': 1000}",
                                  (unsigned long long)machine_now(fixture));
    json_t *expected = json_object(); /* the subjects, as keys */
    size_t i;
    json_t *task;
    json_array_foreach(json_object_get(tasks, "items"), i, task)
    {
        const char *on = text_of(task, "on");
        json_int_t due = number_of(task, "due");
        if (is_unfinished(task) && due > 0 && (uint64_t)due < machine_now(fixture) &&
            is_decided(proposals, on)) {
            check_overdue(overdue, tasks, on);
            json_object_set_new(expected, on, json_true());
        }
    }
    assert_int_equal(json_array_size(json_object_get(overdue, "items")),
                     json_object_size(expected));
    json_decref(expected);
    json_decref(overdue);
    json_decref(proposals);
}

/* Returns the id of an active chair. */
static const char *chair_of(const json_t *members)
{
    size_t i, j;
    json_t *member, *role;
    const char *found = NULL;
    json_array_foreach(json_object_get(members, "items"), i, member)
    {
        json_array_foreach(json_object_get(member, "roles"), j, role)
        {
            if (strcmp(json_string_value(role), "chair") == 0 &&
                strcmp(text_of(member, "status"), "active") == 0) {
                found = text_of(member, "id");
            }
        }
    }
    assert_non_null(found);
    return found;
}

/* Expects the to-do list of a chair to have exactly the unfinished tasks whose owner cannot work on
 * them. */
static void check_abandoned(struct machine_fixture *fixture, const json_t *tasks)
{
    json_t *members = machine_ask(fixture, "member.list", "{'limit': 1000}");
    json_t *todo =
        machine_ask(fixture, "todo", "{'member': '%s', 'limit': 1000}", chair_of(members));
    json_t *listed = json_object(); /* the numbers of the tasks in the list, as keys */
    size_t i;
    json_t *item;
    json_array_foreach(json_object_get(todo, "items"), i, item)
    {
        if (strcmp(text_of(item, "kind"), "reassign") == 0) {
            assert_null(json_object_get(listed, text_of(item, "id")));
            json_object_set_new(listed, text_of(item, "id"), json_true());
        }
    }
    json_array_foreach(json_object_get(tasks, "items"), i, item)
    {
        char number[24];
        snprintf(number, sizeof number, "%lld", number_of(item, "task"));
        bool abandoned = is_unfinished(item) && !contributes(members, text_of(item, "owner"));
        if (abandoned != (json_object_del(listed, number) == 0)) {
            fail_msg("task %s is %s the chair's list", number, abandoned ? "missing in" : "in");
        }
    }
    assert_int_equal(json_object_size(listed), 0);
    json_decref(listed);
    json_decref(todo);
    json_decref(members);
}

void machine_check_lists(struct machine_fixture *fixture)
{
    check_meetings(fixture);
    json_t *tasks = machine_ask(fixture, "task.list", "{'limit': 1000}");
    check_all_overdue(fixture, tasks);
    check_abandoned(fixture, tasks);
    json_decref(tasks);
}

/* --- Comments --- */

void machine_check_threads(struct machine_fixture *fixture, unsigned comments)
{
    json_t *threads = machine_ask(fixture, "comment.threads", "{'limit': 1000}");
    json_t *expected = json_object(); /* the open questions and concerns of each subject */
    const char *on;
    json_t *counts;
    for (unsigned i = 1; i <= comments; i++) {
        json_t *comment = machine_ask(fixture, "comment.get", "{'comment': %u}", i);
        if (json_is_true(json_object_get(comment, "open"))) {
            counts = json_object_get(expected, text_of(comment, "on"));
            bool question = strcmp(text_of(comment, "kind"), "question") == 0;
            json_int_t questions = counts == NULL ? 0 : number_of(counts, "questions");
            json_int_t concerns = counts == NULL ? 0 : number_of(counts, "concerns");
            json_object_set_new(expected, text_of(comment, "on"),
                                json_pack("{sIsI}", "questions", questions + question, "concerns",
                                          concerns + !question));
        }
        json_decref(comment);
    }
    assert_int_equal(json_array_size(json_object_get(threads, "items")),
                     json_object_size(expected));
    json_object_foreach(expected, on, counts)
    {
        const json_t *thread = find(threads, "on", on);
        if (thread == NULL || number_of(thread, "questions") != number_of(counts, "questions") ||
            number_of(thread, "concerns") != number_of(counts, "concerns")) {
            fail_msg("%s: comment.threads is wrong", on);
        }
    }
    json_decref(expected);
    json_decref(threads);
}

/* --- Events --- */

/* Returns true if event `a` comes before event `b` in the log. */
static bool is_before(const json_t *a, const json_t *b)
{
    json_int_t order = number_of(a, "index") - number_of(b, "index");
    return order == 0 ? number_of(a, "position") < number_of(b, "position") : order < 0;
}

void machine_check_events(struct machine_fixture *fixture, uint64_t since_ms)
{
    json_t *found = machine_ask(fixture, "event.list", "{'since': %llu, 'limit': 1}",
                                (unsigned long long)since_ms);
    const json_t *begin = json_array_get(json_object_get(found, "items"), 0);
    json_t *page = machine_ask(fixture, "event.list", "{'since': 0, 'limit': 1000}");
    bool more = true;
    while (more) {
        size_t i;
        json_t *event;
        json_array_foreach(json_object_get(page, "items"), i, event)
        {
            bool wanted = (uint64_t)number_of(event, "time") >= since_ms;
            if (wanted && (begin == NULL || is_before(event, begin))) {
                fail_msg("event.list leaves out entry %d", (int)number_of(event, "index"));
            }
        }
        more = json_is_true(json_object_get(page, "more"));
        const json_t *next = json_object_get(page, "next");
        json_t *following = more ? machine_ask(fixture, "event.list",
                                               "{'from': %d, 'position': %d, 'limit': 1000}",
                                               (int)json_integer_value(json_array_get(next, 0)),
                                               (int)json_integer_value(json_array_get(next, 1)))
                                 : NULL;
        json_decref(page);
        page = following;
    }
    json_decref(found);
}

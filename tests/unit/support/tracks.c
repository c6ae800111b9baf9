/* See tracks.h. */
#include "unit/support/tracks.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "unit/support/machine_audit.h"

#define ENTRIES_MAX 1000u /* in one wait; more mean that a timer never ends */

/* Admits ann, eve and fay. `key` returns the public key that a member is admitted with. */
static void admit(struct machine_fixture *fixture, const char *(*key)(const char *id))
{
    machine_ok(fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s'}", key("ann"));
    machine_ok(fixture, "chair", "member.admit",
               "{'id': 'eve', 'key': '%s', 'roles': ['expert:technical']}", key("eve"));
    machine_ok(fixture, "chair", "member.admit",
               "{'id': 'fay', 'key': '%s', 'roles': ['expert:technical']}", key("fay"));
}

void tracks_open(struct machine_fixture *fixture)
{
    machine_open_rules(fixture, NULL, 4);
    admit(fixture, machine_key);
}

void tracks_open_audited(struct machine_fixture *fixture)
{
    machine_audit_open(fixture, NULL, 4);
    machine_sign_with(fixture, "ann", "ann");
    machine_sign_with(fixture, "eve", "eve");
    machine_sign_with(fixture, "fay", "fay");
    admit(fixture, machine_real_key);
}

void tracks_admit(struct machine_fixture *fixture, const char *ids)
{
    char id[32];
    for (int size = 0; sscanf(ids, "%31s%n", id, &size) == 1; ids += size) {
        machine_ok(fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'}", id,
                   machine_key(id));
    }
}

void tracks_expect_reason(const struct machine_fixture *fixture, const char *reason)
{
    machine_expect_at(fixture->replies, "0.reason", "'%s'", reason);
}

void tracks_pass(struct machine_fixture *fixture, uint64_t ms)
{
    fixture->time_ms += ms;
    machine_add_internal_command(fixture, "[5, 100]");
    (void)machine_close_due(fixture);
}

static uint64_t next_due(const struct machine_fixture *fixture)
{
    struct kv_transaction *transaction;
    uint64_t due_ms = UINT64_MAX;
    assert_int_equal(kv_begin(fixture->stores[0], false, &transaction), CONCLAVE_OK);
    enum conclave_code code = machine_next_due(transaction, &due_ms);
    kv_abort(transaction);
    assert_true(code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND);
    return code == CONCLAVE_OK ? due_ms : UINT64_MAX;
}

void tracks_run_until(struct machine_fixture *fixture, uint64_t time_ms)
{
    unsigned entries = 0;
    assert_true(time_ms >= fixture->time_ms);
    for (uint64_t due_ms = next_due(fixture); due_ms <= time_ms; due_ms = next_due(fixture)) {
        assert_true(++entries <= ENTRIES_MAX);
        tracks_pass(fixture, due_ms > fixture->time_ms ? due_ms - fixture->time_ms : 0);
    }
    fixture->time_ms = time_ms;
}

static const char *text_at(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    return text == NULL ? "" : text;
}

void tracks_cast(struct machine_fixture *fixture, const char *id, const char *members,
                 const char *fields)
{
    char member[32];
    json_t *proposal = machine_ask(fixture, "proposal.get", "{'id': '%s'}", id);
    for (int size = 0; sscanf(members, "%31s%n", member, &size) == 1; members += size) {
        machine_ok(fixture, member, "ballot.cast", "{'poll':'%s','answers':[{'q':'%s',%s}]}",
                   text_at(proposal, "poll"), id, fields);
    }
    json_decref(proposal);
}

void tracks_expect(struct machine_fixture *fixture, const char *id, const char *expected)
{
    char found[200];
    json_t *proposal = machine_ask(fixture, "proposal.get", "{'id': '%s'}", id);
    const json_t *step = json_object_get(proposal, "step");
    const char *stuck = text_at(step, "stuck");
    snprintf(found, sizeof found, "%s: %s %d %s%s%s", text_at(proposal, "stage"),
             text_at(step, "name"), (int)json_integer_value(json_object_get(step, "number")),
             text_at(step, "state"), stuck[0] == '\0' ? "" : " ", stuck);
    assert_string_equal(found, expected);
    json_decref(proposal);
}

void tracks_expect_field(struct machine_fixture *fixture, const char *id, const char *field,
                         const char *expected)
{
    json_t *proposal = machine_ask(fixture, "proposal.get", "{'id': '%s'}", id);
    machine_expect_at(json_object_get(proposal, "step"), field, "%s", expected);
    json_decref(proposal);
}

/* Appends "first second" to a list with commas. */
static void append(char *list, size_t size, const char *first, const char *second)
{
    size_t used = strlen(list);
    snprintf(list + used, size - used, "%s%s%s%s", used == 0 ? "" : ", ", first,
             second[0] == '\0' ? "" : " ", second);
}

static void expect_list(json_t *answer, const char *first, const char *second, const char *expected)
{
    char found[1000] = "";
    size_t i;
    json_t *item;
    json_array_foreach(json_object_get(answer, "items"), i, item)
    {
        if (strcmp(text_at(item, first), "notices") != 0 || strcmp(first, "kind") != 0) {
            append(found, sizeof found, text_at(item, first), text_at(item, second));
        }
    }
    assert_string_equal(found, expected);
    json_decref(answer);
}

void tracks_expect_notices(struct machine_fixture *fixture, const char *expected)
{
    char found[1000] = "";
    size_t i;
    json_t *item;
    json_t *answer = machine_ask(fixture, "notice.list", "{}");
    json_array_foreach(json_object_get(answer, "items"), i, item)
    {
        const char *command =
            json_object_iter_key(json_object_iter(json_object_get(item, "effect")));
        if (strcmp(text_at(item, "kind"), "constitution") != 0) {
            append(found, sizeof found, text_at(item, "kind"), command == NULL ? "" : command);
        }
    }
    assert_string_equal(found, expected);
    json_decref(answer);
}

void tracks_expect_steps(struct machine_fixture *fixture, const char *id, const char *expected)
{
    expect_list(machine_ask(fixture, "proposal.steps", "{'id': '%s'}", id), "step", "end",
                expected);
}

void tracks_expect_todo(struct machine_fixture *fixture, const char *member, const char *expected)
{
    expect_list(machine_ask(fixture, "todo", "{'member': '%s'}", member), "kind", "id", expected);
}

/* See machine_workflows.h. */
#include "unit/support/machine_workflows.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

/* Checks the numbers of approvals and objections against the reviews of the last round. Both
 * numbers are 0 if nobody has reviewed the proposal since the step began. */
static void check_reviews(struct machine_fixture *fixture, const char *id, const json_t *step)
{
    json_int_t approvals = json_integer_value(json_object_get(step, "approvals"));
    json_int_t objections = json_integer_value(json_object_get(step, "objections"));
    json_t *reviews = machine_ask(fixture, "proposal.reviews", "{'id': '%s', 'limit': 1000}", id);
    int last = 0;
    json_int_t approved = 0;
    json_int_t objected = 0;
    size_t i;
    json_t *item;
    json_array_foreach(json_object_get(reviews, "items"), i, item)
    {
        int round = atoi(json_string_value(json_object_get(item, "id")));
        approved = round == last ? approved : 0;
        objected = round == last ? objected : 0;
        last = round;
        bool approves = strcmp(json_string_value(json_object_get(item, "verdict")), "approve") == 0;
        approved += approves;
        objected += !approves;
    }
    json_decref(reviews);
    if (approvals + objections > 0 && (approvals != approved || objections != objected)) {
        fail_msg("%s: %d approvals and %d objections, counted %d and %d", id, (int)approvals,
                 (int)objections, (int)approved, (int)objected);
    }
}

/* Checks that a track is "returned" only if its proposal waits for a revision, and "rejected" only
 * if the proposal was rejected. They may differ while a poll about the proposal is open. */
static void check_state(const char *id, const json_t *proposal, const json_t *step)
{
    const char *stage = json_string_value(json_object_get(proposal, "stage"));
    const char *state = json_string_value(json_object_get(step, "state"));
    bool returned = strcmp(state, "returned") == 0;
    bool same = returned ? strcmp(stage, "revision") == 0
                         : strcmp(state, "rejected") != 0 || strcmp(stage, "rejected") == 0;
    bool votes = strcmp(json_string_value(json_object_get(step, "kind")), "vote") == 0 &&
                 json_is_null(json_object_get(step, "stuck"));
    if (strcmp(state, "active") == 0) {
        same = strcmp(stage, "revision") != 0 && (!votes || strcmp(stage, "voting") == 0);
    }
    if (!same && strcmp(stage, "voting") != 0) {
        fail_msg("%s is %s, and its track is %s", id, stage, state);
    }
}

void machine_check_workflows(struct machine_fixture *fixture)
{
    json_t *list = machine_ask(fixture, "proposal.list", "{'limit': 100}");
    size_t i;
    json_t *item;
    json_array_foreach(json_object_get(list, "items"), i, item)
    {
        const char *id = json_string_value(json_object_get(item, "id"));
        json_t *proposal = machine_ask(fixture, "proposal.get", "{'id': '%s'}", id);
        const json_t *step = json_object_get(proposal, "step");
        if (json_is_object(step)) {
            json_decref(machine_ask(fixture, "proposal.steps", "{'id': '%s'}", id));
            check_reviews(fixture, id, step);
            check_state(id, proposal, step);
        }
        json_decref(proposal);
    }
    json_decref(list);
}

/* What is open at the end of the log: polls, proposals and tasks. See lists.h. */
#include <string.h>

#include "common/json/convert.h"
#include "client/report/lists.h"
#include "client/report/order.h"
#include "client/report/step_text.h"

/* Returns the list sorted by the fields `number` and `text`. Returns NULL if `good` is false, or if
 * memory runs out. Takes the reference to `list`. */
static json_t *finish(json_t *list, bool good, const char *number, const char *text)
{
    if (!good || !order_in_place(&list, number, text)) {
        json_decref(list);
        return NULL;
    }
    return list;
}

json_t *lists_polls(const struct facts *facts)
{
    json_t *list = json_array();
    const char *id;
    json_t *poll;
    bool good = list != NULL;
    json_object_foreach(facts->polls, id, poll)
    {
        if (!good || strcmp(convert_text(poll, "state"), "open") != 0 || facts_is_imported(poll)) {
            continue;
        }
        const json_t *roll = json_object_get(poll, "roll");
        good = json_array_append_new(
                   list, json_pack("{s:s, s:s, s:I, s:I, s:I, s:I}", "id", id, "title",
                                   convert_text(poll, "title"), "closes",
                                   (json_int_t)convert_u64(poll, "closes_at"), "voted",
                                   (json_int_t)convert_u64(poll, "voted"), "of",
                                   (json_int_t)convert_u64(roll, "heads"), "quorum_missing",
                                   (json_int_t)convert_u64(poll, "quorum_missing"))) == 0;
    }
    return finish(list, good, "closes", "id");
}

/* --- Proposals --- */

/* Returns whether the proposal is open: it is not decided yet, or it is being carried out. */
static bool is_open(const json_t *proposal)
{
    const char *stage = convert_text(proposal, "stage");
    const char *state = convert_text(json_object_get(proposal, "step"), "state");
    return strcmp(stage, "submitted") == 0 || strcmp(stage, "voting") == 0 ||
           strcmp(stage, "revision") == 0 || strcmp(state, "active") == 0 ||
           strcmp(state, "returned") == 0;
}

/* Writes the state of a proposal: "in technical review, 1 of 2 approvals". */
static void write_state(const json_t *proposal, char text[STEP_TEXT_BYTES])
{
    const char *stage = convert_text(proposal, "stage");
    const char *state = convert_text(json_object_get(proposal, "step"), "state");
    const char *by = convert_text(json_object_get(proposal, "standing"), "superseded_by");
    if (strcmp(state, "active") == 0 || strcmp(state, "returned") == 0) {
        char step[STEP_TEXT_BYTES];
        step_text(json_object_get(proposal, "step"), "", "", step);
        (void)snprintf(text, STEP_TEXT_BYTES, "%s%.*s%s%.*s", by[0] == '\0' ? "" : "superseded by ",
                       (int)LIMIT_ID_BYTES, by, by[0] == '\0' ? "" : ", but still ",
                       (int)(STEP_TEXT_BYTES - LIMIT_ID_BYTES - 32), step);
    } else if (strcmp(stage, "voting") == 0) {
        (void)snprintf(text, STEP_TEXT_BYTES, "under vote, poll %s",
                       convert_text(proposal, "poll"));
    } else {
        (void)snprintf(text, STEP_TEXT_BYTES, "%s",
                       strcmp(stage, "revision") == 0 ? "waits for a revision by its author"
                                                      : "submitted, waits for a poll");
    }
}

/* Returns the deadline of the proposal's current step, or of its vote. Returns 0 if there is
 * none. */
static uint64_t due_of(const struct facts *facts, const json_t *proposal)
{
    const json_t *poll = facts_poll(facts, convert_text(proposal, "poll"));
    uint64_t due_ms = convert_u64(json_object_get(proposal, "step"), "due");
    return due_ms == 0 && strcmp(convert_text(poll, "state"), "open") == 0
               ? convert_u64(poll, "closes_at")
               : due_ms;
}

static json_t *make_proposal(const struct facts *facts, const char *id, const json_t *proposal)
{
    char state[STEP_TEXT_BYTES];
    const json_t *step = json_object_get(proposal, "step");
    uint64_t since_ms = convert_u64(json_is_object(step) ? step : proposal,
                                    json_is_object(step) ? "since" : "time");
    uint64_t due_ms = due_of(facts, proposal);
    bool late = convert_bool(step, "late") || (due_ms > 0 && due_ms < facts->now_ms);
    write_state(proposal, state);
    return json_pack("{s:s, s:s, s:s, s:s, s:s, s:s, s:s, s:I, s:I, s:b, s:b}", "id", id, "title",
                     convert_text(proposal, "title"), "author", convert_text(proposal, "author"),
                     "stage", convert_text(proposal, "stage"), "track",
                     convert_text(proposal, "track"), "step", convert_text(step, "name"), "state",
                     state, "since", (json_int_t)since_ms, "due", (json_int_t)due_ms, "late", late,
                     "stuck", !convert_is_null(step, "stuck"));
}

json_t *lists_proposals(const struct facts *facts)
{
    json_t *list = json_array();
    const char *id;
    json_t *proposal;
    bool good = list != NULL;
    json_object_foreach(facts->proposals, id, proposal)
    {
        if (good && is_open(proposal)) {
            good = json_array_append_new(list, make_proposal(facts, id, proposal)) == 0;
        }
    }
    return finish(list, good, "due", "id");
}

/* --- Tasks --- */

/* Returns the overdue tasks, and the numbers of new, finished, open and overdue tasks. */
json_t *lists_tasks(const struct facts *facts)
{
    json_t *items = json_array();
    bool good = items != NULL;
    for (size_t i = 0; good && i < json_array_size(facts->tasks); i++) {
        const json_t *task = json_array_get(facts->tasks, i);
        uint64_t due_ms = convert_u64(task, "due");
        if (due_ms > 0 && due_ms < facts->now_ms) {
            good = json_array_append_new(items, json_pack("{s:I, s:s, s:s, s:s, s:I, s:s}", "id",
                                                          (json_int_t)convert_u64(task, "task"),
                                                          "title", convert_text(task, "title"),
                                                          "on", convert_text(task, "on"), "owner",
                                                          convert_text(task, "owner"), "due",
                                                          (json_int_t)due_ms, "status",
                                                          convert_text(task, "status"))) == 0;
        }
    }
    items = finish(items, good, "due", "title");
    size_t overdue = json_array_size(items);
    const struct counts *counts = &facts->periods[PERIOD_NOW];
    return json_pack("{s:I, s:I, s:I, s:I, s:o}", "added", (json_int_t)counts->tasks_added,
                     "finished", (json_int_t)json_object_size(counts->finished), "open",
                     (json_int_t)json_array_size(facts->tasks), "overdue", (json_int_t)overdue,
                     "items", items);
}

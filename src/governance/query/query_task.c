/* task.get, task.list and task.history. Notes are read from the log. */
#include <sodium.h>

#include "common/schema/task.h"
#include "governance/member/member.h"
#include "governance/query/query_member.h"
#include "governance/query/query_task.h"
#include "governance/state/recent.h"
#include "governance/task/task_record.h"

/* --- Places --- */

void query_write_place(struct buffer *buffer, struct slice place)
{
    char text[2 * TASK_PLACE_BYTES + 1];
    ASSERT(place.size <= TASK_PLACE_BYTES);
    sodium_bin2hex(text, sizeof text, place.data, place.size);
    pair_text(buffer, "place", text);
}

enum conclave_code query_scan_after_place(const struct query *query, struct scan *scan,
                                          struct slice after, size_t size)
{
    uint8_t place[TASK_PLACE_BYTES];
    size_t got = 0;
    if (after.size == 0) {
        return CONCLAVE_OK;
    }
    ASSERT(size <= sizeof place);
    if (after.size != 2 * size ||
        sodium_hex2bin(place, sizeof place, (const char *)after.data, after.size, NULL, &got,
                       NULL) != 0 ||
        got != size) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST,
                            "after \"%.*s\" is not the place of an item in this list",
                            TEXT_ARGUMENTS(after));
    }
    struct key key = scan->prefix;
    key_bytes(&key, slice_of(place, size));
    scan_after(scan, &key);
    return CONCLAVE_OK;
}

/* --- Tasks --- */

/* Writes the pair `name` with a member's id. */
static enum conclave_code write_member(const struct query *query, struct buffer *buffer,
                                       const char *name, uint32_t number)
{
    struct member member;
    TRY(member_load(query->transaction, number, &member));
    pair_string(buffer, name, member.id);
    return CONCLAVE_OK;
}

static enum conclave_code write_task(const struct query *query, struct buffer *buffer,
                                     const struct task *task)
{
    struct key place = {.size = 0};
    const struct task_place at = task_place_of(task);
    task_place_append(&place, &at);
    pair_u64(buffer, "task", task->number);
    query_write_place(buffer, key_slice(&place));
    pair_string(buffer, "on", task->on);
    pair_string(buffer, "title", task->title);
    pair_text(buffer, "status", task_status_name(task->status));
    pair_u64(buffer, "due", task->due_ms);
    pair_u64(buffer, "time", task->time_ms);
    pair_u64(buffer, "changed", task->changed_ms);
    pair_u64(buffer, "changes", task->changes);
    TRY(write_member(query, buffer, "owner", task->owner));
    return write_member(query, buffer, "author", task->author);
}

static enum conclave_code load_task(const struct query *query, uint64_t number, struct task *task)
{
    enum conclave_code code = task_load(query->transaction, (uint32_t)number, task);
    return code == CONCLAVE_NOT_FOUND
               ? query_refuse(query, code, "there is no task %llu", (unsigned long long)number)
               : code;
}

enum conclave_code query_task_get(const struct query *query)
{
    struct task_get_params params;
    struct task task;
    TRY(query_decode(query, &params));
    TRY(load_task(query, params.task, &task));
    query_begin_shape(query);
    return write_task(query, query->answer, &task);
}

/* Returns whether a task matches the filters about its status and deadline. */
static bool place_matches(const struct task_place *place, const struct task_list_params *params)
{
    if (params->finished_since != SCHEMA_ABSENT &&
        (!place->finished || place->due_ms == TASK_NEVER ||
         place->due_ms < params->finished_since)) {
        return false;
    }
    return params->due_before != SCHEMA_ABSENT
               ? !place->finished && place->due_ms < params->due_before
               : !place->finished || !params->unfinished;
}

/* Writes the task that belongs to a key of the index RECENT, or nothing if it does not match. */
static enum conclave_code write_recent(const struct query *query, void *context, struct slice id,
                                       struct slice number, struct buffer *item)
{
    (void)id;
    const struct task_list_params *params = context;
    struct task task;
    TRY(task_load(query->transaction, load_be32(number.data), &task));
    const struct task_place place = task_place_of(&task);
    if (!place_matches(&place, params) ||
        (params->on.size > 0 && !slice_equal(params->on, task.on))) {
        return CONCLAVE_OK;
    }
    return write_task(query, item, &task);
}

/* Fills a page with tasks up to the first one that does not belong to the list. */
static enum conclave_code list_tasks(const struct query *query, struct scan *scan,
                                     const struct task_list_params *params, struct page *page)
{
    struct slice rest;
    struct task task;
    enum conclave_code code;
    while ((code = scan_next(query->transaction, scan, &rest, NULL)) == CONCLAVE_OK) {
        const struct task_place place = task_place_read(rest);
        if (!place_matches(&place, params) || page_full(page)) {
            return CONCLAVE_OK;
        }
        code = task_load(query->transaction, place.number, &task);
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
        }
        TRY(write_task(query, &page->item, &task));
        if (!page_claim_item(page)) {
            return CONCLAVE_OK;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Refuses a reference to a subject that does not exist. */
static enum conclave_code check_subject(const struct query *query, struct slice on)
{
    struct subject subject;
    bool exists = false;
    if (on.size == 0) {
        return CONCLAVE_OK;
    }
    if (!subject_parse(on, &subject)) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST,
                            "on \"%.*s\" is not proposal/ID, decision/POLL/QUESTION or meeting/ID",
                            TEXT_ARGUMENTS(on));
    }
    TRY(subject_exists(query->transaction, &subject, &exists));
    return !exists ? query_refuse(query, CONCLAVE_NOT_FOUND, "there is no %.*s", TEXT_ARGUMENTS(on))
                   : CONCLAVE_OK;
}

enum conclave_code query_task_list(const struct query *query)
{
    struct task_list_params params;
    struct key prefix;
    struct scan scan;
    struct page page;
    uint32_t owner = 0;
    TRY(query_decode(query, &params));
    TRY(check_subject(query, params.on));
    if (params.owner.size > 0) {
        TRY(query_member_number(query, params.owner, &owner));
    }
    if (params.recent || params.since != SCHEMA_ABSENT) {
        const struct recent_range range = {
            RECENT_TASKS, owner,        params.since == SCHEMA_ABSENT ? 0 : params.since,
            UINT64_MAX,   params.after, params.limit};
        return recent_answer(query, &range, write_recent, &params);
    }
    task_order_key(&prefix, params.on, owner);
    scan_begin(&scan, &prefix);
    if (params.finished_since != SCHEMA_ABSENT) {
        /* Start after task number 0, which no task has, so that the scan includes all tasks with
         * exactly this deadline. */
        struct key key = prefix;
        task_place_append(&key,
                          &(struct task_place){.finished = true, .due_ms = params.finished_since});
        scan_after(&scan, &key);
    }
    TRY(query_scan_after_place(query, &scan, params.after, TASK_PLACE_BYTES));
    page_open(&page, params.limit);
    enum conclave_code code = list_tasks(query, &scan, &params, &page);
    if (code == CONCLAVE_OK) {
        code = page_finish(&page, query);
    }
    page_close(&page);
    return code;
}

/* --- History --- */

/* Writes a text of the command that made the change, or nil. */
static void write_text(struct buffer *buffer, const msgpack_object *body, const char *name)
{
    struct slice text = slice_of("", 0);
    const msgpack_object *value = body == NULL ? NULL : query_map_value(body, name);
    if (value != NULL && codec_get_string(value, &text) != CONCLAVE_OK) {
        text = slice_of("", 0);
    }
    pair_string_or_nil(buffer, name, text);
}

/* Writes the title and the note of a change, from the command in the log. */
static enum conclave_code write_texts(const struct query *query, struct buffer *buffer,
                                      const struct task_change *change)
{
    if (query->log == NULL) {
        write_text(buffer, NULL, "title");
        write_text(buffer, NULL, "note");
        return CONCLAVE_OK;
    }
    struct buffer bytes;
    struct envelope envelope;
    buffer_init(&bytes, LIMIT_FRAME_BYTES);
    enum conclave_code code =
        query_command(query, change->index, change->position, &bytes, &envelope);
    if (code == CONCLAVE_OK) {
        write_text(buffer, envelope.body, "title");
        write_text(buffer, envelope.body, "note");
        envelope_close(&envelope);
    }
    buffer_close(&bytes);
    return code;
}

static enum conclave_code write_change(const struct query *query, struct buffer *buffer,
                                       uint32_t number, const struct task_change *change)
{
    pair_u64(buffer, "change", number);
    pair_u64(buffer, "time", change->time_ms);
    pair_text(buffer, "status", task_status_name(change->status));
    pair_u64(buffer, "due", change->due_ms);
    TRY(write_member(query, buffer, "author", change->author));
    TRY(write_member(query, buffer, "owner", change->owner));
    return write_texts(query, buffer, change);
}

static enum conclave_code list_changes(const struct query *query, const struct task *task,
                                       uint32_t after, struct page *page)
{
    enum conclave_code code = CONCLAVE_OK;
    for (uint32_t i = after; i < task->changes && !page_full(page); i++) {
        struct task_change change = {0};
        code = task_change_load(query->transaction, task->number, i + 1, &change);
        if (code == CONCLAVE_OK) {
            code = write_change(query, &page->item, i + 1, &change);
        }
        if (code != CONCLAVE_OK || !page_claim_item(page)) {
            break;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

enum conclave_code query_task_history(const struct query *query)
{
    struct task_history_params params;
    struct task task;
    struct page page;
    TRY(query_decode(query, &params));
    TRY(load_task(query, params.task, &task));
    page_open(&page, params.limit);
    enum conclave_code code = list_changes(query, &task, (uint32_t)params.after, &page);
    if (code == CONCLAVE_OK) {
        code = page_finish(&page, query);
    }
    page_close(&page);
    return code;
}

/* See task.h and task_record.h. */
#include "governance/state/recent.h"
#include "governance/task/task_abandoned.h"
#include "governance/task/task_record.h"

#define TASK_VERSION         1u
#define TASK_CHANGE_VERSION  1u
#define TASK_SUBJECT_VERSION 1u
/* The version of a task that is unplanned, and of a subject that has such tasks. The task has no
 * more fields, and the subject has their two counts. */
#define UNPLANNED_VERSION 2u

#define TASK_FIELDS(FIELD) \
    FIELD(SLICE, on)       \
    FIELD(SLICE, title)    \
    FIELD(U32, owner)      \
    FIELD(U32, author)     \
    FIELD(U8, status)      \
    FIELD(U64, due_ms)     \
    FIELD(U32, changes)    \
    FIELD(U64, time_ms)    \
    FIELD(U64, changed_ms)
RECORD_FUNCTIONS(task, TASK_FIELDS)

#define TASK_CHANGE_FIELDS(FIELD) \
    FIELD(U32, author)            \
    FIELD(U8, status)             \
    FIELD(U32, owner)             \
    FIELD(U64, due_ms)            \
    FIELD(U64, time_ms)           \
    FIELD(U64, index)             \
    FIELD(U32, position)
RECORD_FUNCTIONS(task_change, TASK_CHANGE_FIELDS)

#define TASK_SUBJECT_FIELDS(FIELD) \
    FIELD(U32, tasks)              \
    FIELD(U32, unfinished)         \
    FIELD(U64, due_ms)             \
    FIELD(U32, due_task)
RECORD_FUNCTIONS(task_subject, TASK_SUBJECT_FIELDS)

static const char *const status_names[] = {
    [TASK_OPEN] = "open", [TASK_DOING] = "doing", [TASK_DONE] = "done", [TASK_DROPPED] = "dropped"};

const char *task_status_name(uint8_t status)
{
    ASSERT(status >= TASK_OPEN && status <= TASK_DROPPED);
    return status_names[status];
}

uint8_t task_status_from_name(struct slice name)
{
    for (unsigned status = TASK_OPEN; status <= TASK_DROPPED; status++) {
        if (slice_is_text(name, status_names[status])) {
            return (uint8_t)status;
        }
    }
    return 0;
}

bool task_is_finished(uint8_t status)
{
    return status == TASK_DONE || status == TASK_DROPPED;
}

/* --- Reading --- */

static enum conclave_code decode(struct slice value, uint32_t number, struct task *task)
{
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    task_decode(&decoder, task);
    task->number = number;
    task->unplanned = version == UNPLANNED_VERSION;
    bool valid = decoder_done(&decoder) && (version == TASK_VERSION || task->unplanned) &&
                 task->status >= TASK_OPEN && task->status <= TASK_DROPPED;
    return valid ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code task_load(struct kv_transaction *transaction, uint32_t number, struct task *task)
{
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_TASK, number);
    TRY(store_get(transaction, &key, &value));
    return decode(value, number, task);
}

enum conclave_code task_load_copy(struct kv_transaction *transaction, uint32_t number,
                                  struct buffer *copy, struct task *task)
{
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_TASK, number);
    TRY(store_get(transaction, &key, &value));
    buffer_clear(copy);
    buffer_append(copy, value.data, value.size);
    return copy->status == CONCLAVE_OK ? decode(buffer_slice(copy), number, task) : copy->status;
}

enum conclave_code task_change_load(struct kv_transaction *transaction, uint32_t number,
                                    uint32_t change, struct task_change *out)
{
    struct key key;
    struct slice value;
    key_of_u32_u32(&key, KEY_TASK, number, change);
    TRY(store_get(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    task_change_decode(&decoder, out);
    bool valid = decoder_done(&decoder) && version == TASK_CHANGE_VERSION &&
                 out->status >= TASK_OPEN && out->status <= TASK_DROPPED;
    return valid ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

static void subject_key(struct key *key, struct slice on)
{
    key_begin(key, KEY_TASK_SUBJECT);
    key_bytes(key, on);
}

enum conclave_code task_subject_load(struct kv_transaction *transaction, struct slice on,
                                     struct task_subject *subject)
{
    struct key key;
    struct slice value;
    *subject = (struct task_subject){.due_ms = TASK_NEVER};
    subject_key(&key, on);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    task_subject_decode(&decoder, subject);
    if (version == UNPLANNED_VERSION) {
        subject->unplanned = decode_u32(&decoder);
        subject->unplanned_unfinished = decode_u32(&decoder);
    }
    bool valid = decoder_done(&decoder) &&
                 version == (subject->unplanned > 0 ? UNPLANNED_VERSION : TASK_SUBJECT_VERSION);
    return valid ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code task_count(struct kv_transaction *transaction, struct slice subject,
                              struct task_counts *counts)
{
    struct task_subject state;
    enum conclave_code code = task_subject_load(transaction, subject, &state);
    *counts =
        (struct task_counts){.tasks = state.tasks,
                             .unfinished = state.unfinished,
                             .planned = state.tasks - state.unplanned,
                             .planned_unfinished = state.unfinished - state.unplanned_unfinished};
    return code;
}

/* --- Indexes --- */

void task_order_key(struct key *key, struct slice on, uint32_t owner)
{
    key_begin(key, KEY_TASK_ORDER);
    key_bytes(key, on);
    key_u8(key, 0);
    key_u32(key, owner);
}

void task_place_append(struct key *key, const struct task_place *place)
{
    key_u8(key, place->finished ? 1 : 0);
    key_u64(key, place->due_ms);
    key_u32(key, place->number);
}

struct task_place task_place_read(struct slice rest)
{
    ASSERT(rest.size == TASK_PLACE_BYTES);
    return (struct task_place){.finished = rest.data[0] != 0,
                               .due_ms = load_be64(rest.data + 1),
                               .number = load_be32(rest.data + 9)};
}

struct task_place task_place_of(const struct task *task)
{
    return (struct task_place){.finished = task_is_finished(task->status),
                               .due_ms = task->due_ms == 0 ? TASK_NEVER : task->due_ms,
                               .number = task->number};
}

/* Writes the four TASK_ORDER keys of the task, or removes them. */
static enum conclave_code write_places(struct kv_transaction *transaction, const struct task *task,
                                       bool put)
{
    const struct task_place place = task_place_of(task);
    const struct slice subjects[] = {slice_of("", 0), task->on};
    const uint32_t owners[] = {0, task->owner};
    for (unsigned i = 0; i < 4; i++) {
        struct key key;
        task_order_key(&key, subjects[i / 2], owners[i % 2]);
        task_place_append(&key, &place);
        TRY(put ? store_put_empty(transaction, &key) : store_remove(transaction, &key));
    }
    return CONCLAVE_OK;
}

/* Finds the unfinished task of the subject with the earliest deadline. */
static enum conclave_code find_due(struct kv_transaction *transaction, struct slice on,
                                   struct task_subject *subject)
{
    struct key prefix;
    struct scan scan;
    struct slice rest;
    subject->due_ms = TASK_NEVER;
    subject->due_task = 0;
    task_order_key(&prefix, on, 0);
    scan_begin(&scan, &prefix);
    enum conclave_code code = scan_next(transaction, &scan, &rest, NULL);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    const struct task_place first = task_place_read(rest);
    if (!first.finished && first.due_ms != TASK_NEVER) {
        subject->due_ms = first.due_ms;
        subject->due_task = first.number;
    }
    return CONCLAVE_OK;
}

/* Sets `key` to the subject's key in the index TASK_DUE. */
static void due_key(struct key *key, const struct task_subject *subject)
{
    key_begin(key, KEY_TASK_DUE);
    key_u64(key, subject->due_ms);
    key_u32(key, subject->due_task);
}

static enum conclave_code move_due(struct kv_transaction *transaction, struct slice on,
                                   const struct task_subject *was, const struct task_subject *now)
{
    struct key key;
    if (was->due_ms == now->due_ms && was->due_task == now->due_task) {
        return CONCLAVE_OK;
    }
    if (was->due_ms != TASK_NEVER) {
        due_key(&key, was);
        TRY(store_remove(transaction, &key));
    }
    if (now->due_ms != TASK_NEVER) {
        due_key(&key, now);
        TRY(kv_put(transaction, key_slice(&key), on));
    }
    return CONCLAVE_OK;
}

/* Updates the counts and the earliest deadline of the subject. Call this after write_places. */
static enum conclave_code save_subject(struct machine_context *context, const struct task *was,
                                       const struct task *task)
{
    struct task_subject before;
    TRY(task_subject_load(context->transaction, task->on, &before));
    struct task_subject after = before;
    if (was == NULL) {
        after.tasks++;
    } else if (!task_is_finished(was->status)) {
        ASSERT(after.unfinished > 0);
        after.unfinished--;
    }
    after.unfinished += task_is_finished(task->status) ? 0 : 1;
    if (task->unplanned) {
        after.unplanned += after.tasks - before.tasks;
        after.unplanned_unfinished = after.unplanned_unfinished + after.unfinished -
                                     before.unfinished;
    }
    TRY(find_due(context->transaction, task->on, &after));
    TRY(move_due(context->transaction, task->on, &before, &after));
    struct key key;
    struct buffer *record =
        record_begin(context, after.unplanned > 0 ? UNPLANNED_VERSION : TASK_SUBJECT_VERSION);
    task_subject_encode(record, &after);
    if (after.unplanned > 0) {
        encode_u32(record, after.unplanned);
        encode_u32(record, after.unplanned_unfinished);
    }
    subject_key(&key, task->on);
    return store_put(context->transaction, &key, record);
}

/* --- Writing --- */

enum conclave_code task_next_number(struct kv_transaction *transaction, uint32_t *number)
{
    struct key key;
    uint32_t last = 0;
    key_begin(&key, KEY_TASK);
    enum conclave_code code = store_get_u32(transaction, &key, &last);
    *number = last + 1;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code save_change(struct machine_context *context, const struct task *task,
                                      uint32_t author)
{
    const struct task_change change = {.author = author,
                                       .status = task->status,
                                       .owner = task->owner,
                                       .due_ms = task->due_ms,
                                       .time_ms = context->head.time_ms,
                                       .index = context->index,
                                       .position = context->position};
    struct key key;
    struct buffer *record = record_begin(context, TASK_CHANGE_VERSION);
    task_change_encode(record, &change);
    key_of_u32_u32(&key, KEY_TASK, task->number, task->changes);
    return store_put(context->transaction, &key, record);
}

static struct recent_item recent_item_of(const struct task *task)
{
    return (struct recent_item){.list = RECENT_TASKS,
                                .group = task->owner,
                                .ended = task_is_finished(task->status),
                                .time_ms = task->changed_ms,
                                .number = task->number};
}

enum conclave_code task_save(struct machine_context *context, uint32_t author,
                             const struct task *was, const struct task *task)
{
    struct key key;
    ASSERT(task->number > 0 && task->changes > 0 && (was == NULL || was->number == task->number));
    key_begin(&key, KEY_TASK);
    if (was == NULL) {
        TRY(store_put_u32(context->transaction, &key, task->number));
    }
    struct buffer *record =
        record_begin(context, task->unplanned ? UNPLANNED_VERSION : TASK_VERSION);
    task_encode(record, task);
    key_of_u32(&key, KEY_TASK, task->number);
    TRY(store_put(context->transaction, &key, record));
    TRY(save_change(context, task, author));
    if (was != NULL) {
        TRY(write_places(context->transaction, was, false));
    }
    TRY(write_places(context->transaction, task, true));
    const struct recent_item before = recent_item_of(was == NULL ? task : was);
    const struct recent_item item = recent_item_of(task);
    TRY(recent_put(context, was == NULL ? NULL : &before, &item));
    TRY(save_subject(context, was, task));
    if (was != NULL && was->owner != task->owner) {
        TRY(task_update_abandoned(context, was->owner));
    }
    return task_update_abandoned(context, task->owner);
}

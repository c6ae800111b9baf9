/* The query `todo`. See state/todo.h.
 *
 * Sources add items in any order. The list has memory for twice as many items as the query asks
 * for. When it is full, it is sorted by deadline, and its later half is dropped. */
#include <stdlib.h>

#include "base/memory.h"
#include "governance/member/member.h"
#include "governance/member/query_member.h"
#include "governance/state/todo.h"
#include "schema/todo.h"

/* An item, packed in the list's buffer. */
struct entry {
    uint64_t due_ms; /* UINT64_MAX: none */
    uint64_t since_ms;
    size_t offset, size;
};

struct todo_list {
    struct buffer items;
    struct entry *entries; /* room for twice `limit` */
    size_t count, limit;
    bool dropped; /* there were more */
};

static enum conclave_code (*const sources[])(const struct todo *todo) = {
#define SOURCE(function_) function_,
    TODO_SOURCES(SOURCE)
#undef SOURCE
};

/* Orders entries by deadline, then by age, then in the order in which they were added. */
static int compare(const void *left, const void *right)
{
    const struct entry *a = left;
    const struct entry *b = right;
    if (a->due_ms != b->due_ms) {
        return a->due_ms < b->due_ms ? -1 : 1;
    }
    if (a->since_ms != b->since_ms) {
        return a->since_ms < b->since_ms ? -1 : 1;
    }
    return (a->offset > b->offset) - (a->offset < b->offset);
}

/* Sorts the entries and drops those beyond the limit, with their bytes. */
static enum conclave_code keep_soonest(struct todo_list *list)
{
    struct buffer kept;
    buffer_init(&kept, list->items.limit);
    if (list->count > 0) {
        qsort(list->entries, list->count, sizeof *list->entries, compare);
    }
    if (list->count > list->limit) {
        list->count = list->limit;
        list->dropped = true;
    }
    for (size_t i = 0; i < list->count; i++) {
        struct entry *entry = &list->entries[i];
        size_t offset = kept.size;
        buffer_append(&kept, list->items.data + entry->offset, entry->size);
        entry->offset = offset;
    }
    buffer_close(&list->items);
    list->items = kept;
    return kept.status;
}

/* Returns the start of a text that fits into a title, without splitting a character. */
static struct slice cut_title(struct slice text)
{
    size_t size = text.size;
    if (size > LIMIT_TITLE_BYTES) {
        size = LIMIT_TITLE_BYTES;
        while (size > 0 && (text.data[size] & 0xc0) == 0x80) {
            size--;
        }
    }
    return slice_of(text.data, size);
}

static struct entry entry_of(const struct todo_list *list, uint64_t due_ms, uint64_t since_ms)
{
    return (struct entry){.due_ms = due_ms == 0 ? UINT64_MAX : due_ms,
                          .since_ms = since_ms,
                          .offset = list->items.size};
}

bool todo_has_room(const struct todo *todo, uint64_t due_ms, uint64_t since_ms)
{
    const struct todo_list *list = todo->list;
    const struct entry entry = entry_of(list, due_ms, since_ms);
    /* After entries were dropped, the first `limit` entries are sorted. */
    return !list->dropped || compare(&entry, &list->entries[list->limit - 1]) < 0;
}

enum conclave_code todo_add(const struct todo *todo, const struct todo_waiting *item)
{
    struct todo_list *list = todo->list;
    if (!todo_has_room(todo, item->due_ms, item->since_ms)) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = list->count == 2 * list->limit ? keep_soonest(list) : CONCLAVE_OK;
    if (code != CONCLAVE_OK) {
        return code;
    }
    const struct todo_item packed = {
        .kind = slice_of_text(item->kind),
        .id = item->id,
        .on = item->on,
        .title = cut_title(item->title),
        .detail = slice_of_text(item->detail == NULL ? "" : item->detail),
        .since = item->since_ms,
        .due = item->due_ms};
    struct entry entry = entry_of(list, item->due_ms, item->since_ms);
    query_put_item(todo->query, &packed, &list->items);
    entry.size = list->items.size - entry.offset;
    list->entries[list->count++] = entry;
    return list->items.status;
}

static enum conclave_code answer(const struct query *query, struct todo_list *list,
                                 struct page *page)
{
    enum conclave_code code = keep_soonest(list);
    if (code != CONCLAVE_OK) {
        return code;
    }
    page->more = list->dropped;
    for (size_t i = 0; i < list->count && !page_full(page); i++) {
        const struct entry *entry = &list->entries[i];
        codec_write_raw(&page->item, slice_of(list->items.data + entry->offset, entry->size));
        if (!page_take(page)) {
            break;
        }
    }
    return page_finish(page, query);
}

static enum conclave_code collect(const struct query *query, uint32_t number,
                                  struct todo_list *list)
{
    struct member member;
    struct todo todo = {.query = query, .member = &member, .list = list};
    enum conclave_code code = member_load(query->transaction, number, &member);
    if (code == CONCLAVE_OK) {
        code = query_now(query, &todo.now_ms);
    }
    todo.is_chair = code == CONCLAVE_OK && member_is_active_chair(&member);
    for (size_t i = 0; code == CONCLAVE_OK && i < sizeof sources / sizeof sources[0]; i++) {
        code = sources[i](&todo);
    }
    return code;
}

enum conclave_code query_todo(const struct query *query)
{
    struct todo_params params;
    uint32_t number;
    struct todo_list list = {0};
    struct page page;
    enum conclave_code code = query_decode(query, &params);
    if (code == CONCLAVE_OK) {
        code = query_member_number(query, params.member, &number);
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    page_open(&page, params.limit);
    list.limit = page.limit;
    list.entries = memory_allocate(2 * list.limit * sizeof *list.entries);
    buffer_init(&list.items, LIMIT_ANSWER_BYTES);
    code = list.entries == NULL ? CONCLAVE_NO_MEMORY : collect(query, number, &list);
    if (code == CONCLAVE_OK) {
        code = answer(query, &list, &page);
    }
    buffer_close(&list.items);
    memory_free(list.entries);
    page_close(&page);
    return code;
}

/* See query.h. */
#include "governance/state/query.h"

#include <stdarg.h>
#include <stdio.h>

#include "common/schema/schema.h"
#include "governance/state/head.h"

#define PAGE_ITEMS_DEFAULT 100u
#define PAGE_FIRST_BYTES   4096u /* reserved at once, so that a short page does not grow in steps */
#define AFTER_BYTES_MAX    (2u * LIMIT_ID_BYTES + 1u) /* the longest `after`: "poll/question" */

enum conclave_code query_refuse(const struct query *query, enum conclave_code code,
                                const char *format, ...)
{
    ASSERT(code != CONCLAVE_OK);
    char text[CODEC_ERROR_BYTES];
    va_list arguments;
    va_start(arguments, format);
    int written = vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    ASSERT(written >= 0);
    struct slice whole = text_whole(text);
    codec_error_set(query->error, "%.*s", (int)whole.size, (const char *)whole.data);
    return code;
}

/* Checks the range of a number, and sets an absent one to 0. */
static enum conclave_code settle_number(const struct query *query, const struct schema_field *field,
                                        uint64_t *value)
{
    if (*value == SCHEMA_ABSENT) {
        *value = 0;
    } else if (field->max > 0 && (*value < field->min || *value > field->max)) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST, "%s %llu is outside %llu..%llu",
                            field->name, (unsigned long long)*value, (unsigned long long)field->min,
                            (unsigned long long)field->max);
    }
    return CONCLAVE_OK;
}

enum conclave_code query_decode(const struct query *query, void *params)
{
    const struct schema_field *fields = query->schema->fields();
    memset(params, 0, fields[schema_count(fields)].offset);
    enum conclave_code code = schema_decode(fields, query->params, false, params, query->error);
    for (const struct schema_field *field = fields; code == CONCLAVE_OK && field->name != NULL;
         field++) {
        if (field->type == SCHEMA_NUMBER) {
            uint64_t value;
            memcpy(&value, (uint8_t *)params + field->offset, sizeof value);
            code = settle_number(query, field, &value);
            memcpy((uint8_t *)params + field->offset, &value, sizeof value);
        }
    }
    return code;
}

enum conclave_code query_now(const struct query *query, uint64_t *now_ms)
{
    struct machine_head head;
    enum conclave_code code = head_load(query->transaction, &head);
    *now_ms = query->log != NULL && query->log->now_ms > head.time_ms ? query->log->now_ms
                                                                      : head.time_ms;
    return code;
}

void query_begin(const struct query *query)
{
    pair_u64(query->answer, "index", query->applied_index);
}

void query_begin_shape(const struct query *query)
{
    pair_u64(query->answer, "applied", query->applied_index);
}

enum conclave_code query_scan_after(const struct query *query, struct scan *scan,
                                    struct slice after)
{
    if (after.size == 0) {
        return CONCLAVE_OK;
    }
    if (after.size > AFTER_BYTES_MAX) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST, "after has %zu bytes, no id is so long",
                            after.size);
    }
    struct key key = scan->prefix;
    key_bytes(&key, after);
    scan_after(scan, &key);
    return CONCLAVE_OK;
}

/* --- Pages --- */

void page_open(struct page *page, uint64_t limit)
{
    ASSERT(limit <= LIMIT_PAGE_ITEMS);
    *page = (struct page){.limit = limit == 0 ? PAGE_ITEMS_DEFAULT : (uint32_t)limit};
    buffer_init(&page->items, LIMIT_PAGE_BYTES);
    buffer_init(&page->item, LIMIT_FRAME_BYTES);
}

void page_close(struct page *page)
{
    buffer_close(&page->items);
    buffer_close(&page->item);
}

bool page_full(struct page *page)
{
    if (page->count == page->limit) {
        page->more = true;
        return true;
    }
    buffer_clear(&page->item);
    return false;
}

/* Returns true if page->item fits into the page after a header of `head_bytes`. A failure is
 * recorded in the status of page->items. */
static inline bool item_fits(struct page *page, size_t head_bytes)
{
    if (page->item.status != CONCLAVE_OK) {
        page->items.status = page->item.status;
        return false;
    }
    if (page->items.size + head_bytes + page->item.size > LIMIT_PAGE_BYTES) {
        page->more = true;
        return false;
    }
    return page->count > 0 || buffer_reserve(&page->items, PAGE_FIRST_BYTES) != NULL;
}

bool page_claim_map(struct page *page)
{
    if (!item_fits(page, 0)) {
        return false;
    }
    buffer_append(&page->items, page->item.data, page->item.size);
    page->count++;
    return true;
}

bool page_claim_item(struct page *page)
{
    size_t values = 0;
    if (page->item.status == CONCLAVE_OK &&
        (!codec_count_values(buffer_slice(&page->item), &values) || values % 2 != 0)) {
        page->item.status = CONCLAVE_CORRUPT;
    }
    uint32_t pairs = (uint32_t)(values / 2);
    ASSERT(pairs <= UINT16_MAX);
    if (!item_fits(page, pairs < 16 ? 1 : 3)) { /* the header is fixmap or map 16 */
        return false;
    }
    codec_write_map(&page->items, pairs);
    buffer_append(&page->items, page->item.data, page->item.size);
    page->count++;
    return true;
}

enum conclave_code page_finish(struct page *page, const struct query *query)
{
    TRY(page->items.status);
    query_begin(query);
    codec_write_text(query->answer, "items");
    size_t items_start = query->answer->size;
    codec_write_array(query->answer, page->count);
    buffer_append(query->answer, page->items.data, page->items.size);
    codec_map_skip(query->map, items_start);
    pair_bool(query->answer, "more", page->more);
    if (page->next.size > 0) {
        pair_string(query->answer, "next", page->next);
    }
    return CONCLAVE_OK;
}

/* Fills a page. If `seen` is not NULL, the page ends after LIMIT_PAGE_ITEMS omitted items. */
static enum conclave_code fill_page(const struct query *query, struct scan *scan, struct page *page,
                                    query_write_item *write, void *context,
                                    const struct buffer *seen)
{
    uint32_t left_out = 0;
    struct slice rest;
    struct slice value;
    enum conclave_code code;
    while ((code = scan_next(query->transaction, scan, &rest, &value)) == CONCLAVE_OK) {
        buffer_clear(&page->item);
        code = write(query, context, rest, value, &page->item);
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
        }
        if (page->item.size == 0 && page->item.status == CONCLAVE_OK) {
            if (seen != NULL && ++left_out == LIMIT_PAGE_ITEMS) {
                page->more = true;
                page->next = buffer_slice(seen);
                return seen->status;
            }
            continue;
        }
        if (page->count == page->limit) {
            page->more = true;
            return CONCLAVE_OK;
        }
        if (!page_claim_item(page)) {
            return CONCLAVE_OK;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code query_list(const struct query *query, uint64_t limit, struct scan *scan,
                              query_write_item *write, void *context)
{
    return query_list_matching(query, limit, scan, write, context, NULL);
}

enum conclave_code query_list_matching(const struct query *query, uint64_t limit, struct scan *scan,
                                       query_write_item *write, void *context,
                                       const struct buffer *seen)
{
    struct page page;
    page_open(&page, limit);
    enum conclave_code code = fill_page(query, scan, &page, write, context, seen);
    if (code == CONCLAVE_OK) {
        code = page_finish(&page, query);
    }
    page_close(&page);
    return code;
}

void query_put_item(const struct query *query, const void *item, struct buffer *buffer)
{
    schema_write(query->schema->items(), item, buffer);
}

/* --- The log --- */

static enum conclave_code read_effect(const struct query *query, uint64_t index, uint32_t position,
                                      struct buffer *bytes)
{
    struct key key;
    struct slice command;
    key_of_u64(&key, KEY_EFFECT_COMMAND, index);
    key_u32(&key, position);
    TRY(store_get_known(query->transaction, &key, &command));
    buffer_append(bytes, command.data, command.size);
    return CONCLAVE_OK;
}

enum conclave_code query_command(const struct query *query, uint64_t index, uint32_t position,
                                 struct buffer *bytes, struct envelope *envelope)
{
    ASSERT(query->log != NULL);
    buffer_clear(bytes);
    enum conclave_code code =
        position >= QUERY_EFFECT_POSITION
            ? read_effect(query, index, position, bytes)
            : query->log->read_command(query->log->context, index, position, bytes);
    if (code == CONCLAVE_OK) {
        code = bytes->status;
    }
    if (code == CONCLAVE_OK) {
        struct codec_error ignored;
        code = envelope_decode(envelope, buffer_slice(bytes), &ignored);
    }
    if (code == CONCLAVE_OK || code == CONCLAVE_ARCHIVED || store_failed(code)) {
        return code;
    }
    /* The state refers to this command, so the log must contain it. */
    return query_refuse(query, CONCLAVE_CORRUPT, "the log has no command at %llu/%u",
                        (unsigned long long)index, position);
}

const msgpack_object *query_map_value(const msgpack_object *map, const char *key)
{
    if (map->type != MSGPACK_OBJECT_MAP) {
        return NULL;
    }
    for (uint32_t i = 0; i < map->via.map.size; i++) {
        const msgpack_object_kv *pair = &map->via.map.ptr[i];
        if (pair->key.type == MSGPACK_OBJECT_STR &&
            slice_is_text(slice_of(pair->key.via.str.ptr, pair->key.via.str.size), key)) {
            return &pair->val;
        }
    }
    return NULL;
}

size_t query_read_number(struct slice text, uint32_t *number)
{
    size_t size = 0;
    uint64_t found = 0;
    while (size < text.size && size < 10 && text.data[size] >= '0' && text.data[size] <= '9') {
        found = 10 * found + (uint64_t)(text.data[size++] - '0');
    }
    *number = found > UINT32_MAX ? UINT32_MAX : (uint32_t)found;
    return size;
}

enum conclave_code query_read_after(const struct query *query, struct slice after, uint64_t most,
                                    uint64_t *number)
{
    uint64_t found = 0;
    for (size_t i = 0; i < after.size; i++) {
        if (after.data[i] < '0' || after.data[i] > '9' || i == 19) {
            return query_refuse(query, CONCLAVE_BAD_REQUEST, "after \"%.*s\" is not a number",
                                TEXT_ARGUMENTS(after));
        }
        found = 10 * found + (uint64_t)(after.data[i] - '0');
        *number = found < most ? found : most;
    }
    return CONCLAVE_OK;
}

enum conclave_code query_read_logged(const struct query *query, const char *field, uint64_t index,
                                     uint32_t position, struct buffer *bytes, struct slice *text)
{
    struct envelope envelope;
    TRY(query_command(query, index, position, bytes, &envelope));
    const msgpack_object *value = query_map_value(envelope.body, field);
    enum conclave_code code = CONCLAVE_OK;
    if (value == NULL || codec_get_string(value, text) != CONCLAVE_OK) {
        code = CONCLAVE_CORRUPT;
    }
    envelope_close(&envelope);
    return code;
}

enum conclave_code query_pair_logged(const struct query *query, struct buffer *buffer,
                                     const char *key, const char *field, uint64_t index,
                                     uint32_t position)
{
    codec_write_text(buffer, key);
    if (query->log == NULL) {
        codec_write_nil(buffer);
        return CONCLAVE_OK;
    }
    struct buffer bytes;
    struct slice text;
    buffer_init(&bytes, LIMIT_FRAME_BYTES);
    enum conclave_code code = query_read_logged(query, field, index, position, &bytes, &text);
    if (code == CONCLAVE_OK) {
        codec_write_string(buffer, text);
    }
    buffer_close(&bytes);
    return code;
}

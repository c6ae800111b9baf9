/* See event_page.h. */
#include "client/library/event_page.h"

#include "client/library/client.h"
#include "common/codec/writer.h"

#define PAGE_EVENTS 1000u

void client_page_init(struct client_page *page)
{
    *page = (struct client_page){.at_end = false};
    buffer_init(&page->events, LIMIT_ANSWER_BYTES);
}

enum conclave_code client_page_params(struct conclave_place from, struct buffer *params)
{
    buffer_init(params, LIMIT_QUERY_BYTES);
    struct codec_map map = codec_map_begin(params);
    codec_write_text(params, "from");
    codec_write_u64(params, from.index);
    codec_write_text(params, "position");
    codec_write_u64(params, from.position);
    codec_write_text(params, "limit");
    codec_write_u64(params, PAGE_EVENTS);
    codec_map_end(map);
    return params->status;
}

/* Reads the first value in `rest`, and removes it from there. */
static bool consume_value(struct slice *rest, struct slice *value)
{
    struct codec_scan scan = {0};
    if (rest->size == 0 || codec_scan(&scan, *rest) != CODEC_SCAN_COMPLETE) {
        return false;
    }
    *value = slice_of(rest->data, scan.offset);
    *rest = slice_of(rest->data + scan.offset, rest->size - scan.offset);
    return true;
}

/* Reads a place: the packed array [index, position]. */
static enum conclave_code read_place(struct slice packed, struct conclave_place *place)
{
    const msgpack_object *numbers;
    uint32_t count;
    struct codec_tree tree;
    TRY(codec_parse(&tree, packed));
    enum conclave_code rv = codec_get_array(&tree.root, 2, 2, &numbers, &count);
    if (rv == CONCLAVE_OK) {
        rv = codec_get_u64(&numbers[0], &place->index);
    }
    if (rv == CONCLAVE_OK) {
        rv = codec_get_u64(&numbers[1], &place->position);
    }
    codec_tree_close(&tree);
    return rv;
}

enum conclave_code client_page_read(struct client_page *page, struct slice answer)
{
    static const uint8_t items_key[] = {0xa5, 'i', 't', 'e', 'm', 's'};
    static const uint8_t more_key[] = {0xa4, 'm', 'o', 'r', 'e'};
    static const uint8_t next_key[] = {0xa4, 'n', 'e', 'x', 't'};
    static const uint8_t packed_false[] = {0xc2};
    struct slice items = {0};
    struct slice more = {0};
    struct slice next = {0};
    struct slice first;
    uint32_t pairs;
    size_t head_bytes;
    if (!client_read_map_head(answer, &pairs, &head_bytes)) {
        return CONCLAVE_BAD_REQUEST;
    }
    struct slice rest = slice_of(answer.data + head_bytes, answer.size - head_bytes);
    for (uint32_t i = 0; i < pairs; i++) {
        struct slice key;
        struct slice value;
        if (!consume_value(&rest, &key) || !consume_value(&rest, &value)) {
            return CONCLAVE_BAD_REQUEST;
        }
        if (slice_equal(key, slice_of(items_key, sizeof items_key))) {
            items = value;
        } else if (slice_equal(key, slice_of(more_key, sizeof more_key))) {
            more = value;
        } else if (slice_equal(key, slice_of(next_key, sizeof next_key))) {
            next = value;
        }
    }
    if (items.size == 0 || next.size == 0) {
        return CONCLAVE_BAD_REQUEST;
    }
    buffer_clear(&page->events);
    page->offset = 0;
    if (client_rpc_element(items, 0, &first)) { /* the other items follow it */
        buffer_append(&page->events, first.data, items.size - (size_t)(first.data - items.data));
    }
    page->at_end = slice_equal(more, slice_of(packed_false, sizeof packed_false));
    return page->events.status == CONCLAVE_OK ? read_place(next, &page->end) : page->events.status;
}

bool client_page_next(struct client_page *page, struct slice *event)
{
    if (page->offset >= page->events.size) {
        return false;
    }
    struct slice rest =
        slice_of(page->events.data + page->offset, page->events.size - page->offset);
    bool found = consume_value(&rest, event);
    ASSERT(found); /* client_page_read has scanned the array */
    page->offset += event->size;
    return true;
}

/* See export_pace.h. */
#include "commands/proof/export_pace.h"

#include <conclave/limits.h>

#include "common/base/assert.h"

#define SLOW_MS 1000u
/* page size while members vote; a node reads it in well under 1 ms */
#define SLOW_PAGE_BYTES 32000u
#define SLOW_BYTES_A_MS 4000u

void export_pace_init(struct export_pace *pace)
{
    *pace = (struct export_pace){.page_entries = LIMIT_PAGE_ITEMS};
}

unsigned export_pace_page(struct export_pace *pace, uint64_t now_ms, uint64_t last_index,
                          uint32_t entries, size_t size_bytes)
{
    ASSERT(pace != NULL && size_bytes > 0);
    if (pace->last_index != 0 && last_index > pace->last_index) {
        pace->slow_until_ms = now_ms + SLOW_MS;
    }
    pace->last_index = last_index;
    if (now_ms >= pace->slow_until_ms) {
        pace->page_entries = LIMIT_PAGE_ITEMS;
        return 0;
    }
    uint64_t fitting = (uint64_t)entries * SLOW_PAGE_BYTES / size_bytes;
    pace->page_entries = fitting < 1 ? 1 : fitting < LIMIT_PAGE_ITEMS ? fitting : LIMIT_PAGE_ITEMS;
    return (unsigned)(size_bytes / SLOW_BYTES_A_MS);
}

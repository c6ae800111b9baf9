/* Slows a backup down while members vote, so that they do not wait for a node, a processor or a
 * disk that the backup keeps busy. While the log grows, pages are small and a pause follows each.
 *
 * A low process priority would not help, because the kernel compares priorities only within a
 * session or a control group, and a node reads each page on its event loop. */
#ifndef CONCLAVE_EXPORT_PACE_H
#define CONCLAVE_EXPORT_PACE_H

#include <stddef.h>
#include <stdint.h>

struct export_pace {
    uint64_t last_index;    /* the end of the log, as the previous page reported it, or 0 */
    uint64_t slow_until_ms; /* the backup stays slow until then; extended when the log grows */
    uint64_t page_entries;  /* the most entries to ask for next */
};

void export_pace_init(struct export_pace *pace);

/* Records a page with `entries` in `size_bytes`, which reports that the log ends at
 * `last_index`. Returns the pause before the next page, in ms. */
unsigned export_pace_page(struct export_pace *pace, uint64_t now_ms, uint64_t last_index,
                          uint32_t entries, size_t size_bytes);

#endif

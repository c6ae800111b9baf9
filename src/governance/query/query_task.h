/* Paging cursors ("places") for lists that are sorted by deadline. Only files in this folder
 * include this header.
 *
 * A place is the end of an item's key, in hexadecimal digits. A list can continue after a place
 * even if the deadline of that item has changed. */
#ifndef GOVERNANCE_QUERY_TASK_H
#define GOVERNANCE_QUERY_TASK_H

#include "governance/state/query.h"

/* Writes the pair "place". */
void query_write_place(struct buffer *buffer, struct slice place);

/* Continues a scan after the cursor `after`, which must encode `size` bytes. Does nothing if
 * `after` is empty. */
enum conclave_code query_scan_after_place(const struct query *query, struct scan *scan,
                                          struct slice after, size_t size) MUST_USE;

#endif

/* Places in lists by deadline. Only files in this folder include this header.
 *
 * A place is the end of an item's key, in hexadecimal digits. A list can continue after a place
 * even if the deadline of that item has changed. */
#ifndef GOVERNANCE_QUERY_TASK_H
#define GOVERNANCE_QUERY_TASK_H

#include "governance/state/query.h"

/* Writes the pair "place". */
void query_write_place(struct buffer *buffer, struct slice place);

/* Continues a scan after the place in the parameter `after`, whose places have `size` bytes. Does
 * nothing if it is empty. */
enum conclave_code query_scan_after_place(const struct query *query, struct scan *scan,
                                          struct slice after, size_t size) MUST_USE;

#endif

/* Finds the next page of a list, for the header `Link: <...>; rel="next"` (RFC 8288). */
#ifndef WEB_API_PAGING_H
#define WEB_API_PAGING_H

#include "client/answer/answer.h"

#include "common/schema/schema.h"

#define PAGING_LINK_BYTES 1024u

/* Returns the header Link that leads to the page after `page`, in fewer than PAGING_LINK_BYTES.
 * Returns "" for the last page. `target` is the path and the parameters of the request. */
const char *paging_link(const struct schema_query *query, const char *target, struct answer page)
    MUST_USE;

#endif

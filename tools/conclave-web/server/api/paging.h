/* Finds the next page of a list, for the header `Link: <...>; rel="next"` (RFC 8288). */
#ifndef WEB_API_PAGING_H
#define WEB_API_PAGING_H

#include <jansson.h>

#include "common/schema/schema.h"

#define PAGING_LINK_BYTES 1024u

/* Writes the header's value for the page after `page`, which `target` (path and query string)
 * returned. Writes "" if there is none. */
void paging_link(const struct schema_query *query, const char *target, const json_t *page,
                 char link[PAGING_LINK_BYTES]);

#endif

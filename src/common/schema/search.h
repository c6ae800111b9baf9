/* The search in titles and texts. See schema.h. */
#ifndef SCHEMA_SEARCH_H
#define SCHEMA_SEARCH_H

#include "common/schema/schema.h"

#define TEXT_SEARCH(F) \
    F(q, TEXT, REQUIRED, 1, LIMIT_TITLE_BYTES, "Up to 8 words, which must all occur") \
    F(after, TEXT, OPTIONAL, 0, 0, "The `next` of the previous page") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define SEARCH_QUERIES(Q) \
    Q(text_search, TEXT_SEARCH, "text.search", .path = "search", \
      .details = "See [Search](SEMANTICS.md#search). One call reads only a part of a large " \
                 "cluster, so a page can be short or empty although it has `more`.", \
      .example = "{'q': 'lunch', 'limit': 3}")

SEARCH_QUERIES(SCHEMA_PARAMS)

#endif

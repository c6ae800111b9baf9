/* The search in titles and texts. See schema.h. */
#ifndef SCHEMA_SEARCH_H
#define SCHEMA_SEARCH_H

#include "common/schema/schema.h"

#define TEXT_SEARCH(F) \
    F(q, TEXT, REQUIRED, 1, LIMIT_TITLE_BYTES, "Up to 8 words, which must all occur") \
    F(after, TEXT, OPTIONAL, 0, 0, "The `next` of the previous page") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define TEXT_FIND(F) \
    F(q, PROSE, OPTIONAL, 0, LIMIT_RATIONALE_BYTES, \
      "The words; without any, all texts of the log") \
    F(exact, FLAG, OPTIONAL, 0, 0, "The words must follow each other, as more than 8 always must") \
    F(entry, NUMBER, OPTIONAL, 1, 0, "Only in this entry of the log") \
    F(of, ID, OPTIONAL, 0, 0, "Only this member's name, comments and reasons") \
    F(after, TEXT, OPTIONAL, 0, 0, "The `next` of the previous page") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define SEARCH_QUERIES(Q) \
    Q(text_find, TEXT_FIND, "text.find", \
      .details = "Finds texts for `text.withhold`: in the log, and then as `text.search` does. " \
                 "A text can come several times. It has no route, because a secret must not " \
                 "be in an address.", \
      .example = "{'q': 'lunch', 'limit': 3}") \
    Q(text_search, TEXT_SEARCH, "text.search", .path = "search", \
      .details = "See [Search](SEMANTICS.md#search). One call reads only a part of a large " \
                 "cluster, so a page can be short or empty although it has `more`.", \
      .example = "{'q': 'lunch', 'limit': 3}")

SEARCH_QUERIES(SCHEMA_PARAMS)

#endif

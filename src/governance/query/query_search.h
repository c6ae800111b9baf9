/* The readers' search, which text.find includes. */
#ifndef GOVERNANCE_QUERY_SEARCH_H
#define GOVERNANCE_QUERY_SEARCH_H

#include "governance/query/match.h"

#define SEARCH_START "p" /* as `after`: before the first object */

/* Answers match->query with a page of the objects that have all words. */
enum conclave_code search_objects(struct match *match, struct slice after, uint64_t limit) MUST_USE;

#endif

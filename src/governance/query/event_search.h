/* Finds stored events by time. */
#ifndef GOVERNANCE_EVENT_SEARCH_H
#define GOVERNANCE_EVENT_SEARCH_H

#include "governance/state/query.h"

/* Finds where to start reading the events since `since_ms`: sets `index` so that all stored events
 * before this entry are older. `first` is the first entry with stored events. Reads about 20
 * records in a log of a million entries. */
enum conclave_code event_search(const struct query *query, uint64_t first, uint64_t since_ms,
                                uint64_t *index) MUST_USE;

/* Finds where to stop reading the events before `until_ms`: sets `index` so that no event from this
 * entry on is older than `until_ms`. */
enum conclave_code event_search_end(const struct query *query, uint64_t first, uint64_t until_ms,
                                    uint64_t *index) MUST_USE;

/* Sets `time_ms` to the log time of the first stored events, or to 0 if all events of the cluster
 * are stored. */
enum conclave_code event_search_stored(const struct query *query, uint64_t first, uint64_t *time_ms)
    MUST_USE;

#endif

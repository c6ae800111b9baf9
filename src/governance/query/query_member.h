/* Queries about members. */
#ifndef GOVERNANCE_QUERY_MEMBER_H
#define GOVERNANCE_QUERY_MEMBER_H

#include "governance/state/query.h"

/* Finds the number of the member with this id, UNKNOWN_MEMBER otherwise. */
enum conclave_code query_member_number(const struct query *query, struct slice id, uint32_t *number)
    MUST_USE;

/* Begins a scan of a key space whose keys are numbers of members, after the number `after`. */
void query_members_scan(struct scan *scan, enum key_space space, uint32_t after);

#endif

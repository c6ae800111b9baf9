/* The beginning and the end of terms. */
#ifndef GOVERNANCE_GROUP_TERM_H
#define GOVERNANCE_GROUP_TERM_H

#include "governance/group/holder.h"

/* Gives the member a new term by the rules of group.elect. May refuse after it has written. */
enum conclave_code holder_elect(struct holders *holders, const struct member *member) MUST_USE;

#endif

/* Writes the shape "matter": what the title of a proposal does not say. */
#ifndef GOVERNANCE_QUERY_MATTER_H
#define GOVERNANCE_QUERY_MATTER_H

#include "governance/poll/poll.h"
#include "governance/proposal/proposal.h"
#include "governance/state/query.h"

enum conclave_code query_write_matter(const struct query *query, struct buffer *buffer,
                                      const struct proposal *proposal, uint32_t revision) MUST_USE;

/* Writes it for the vote of a track, which must be loaded whole. Other polls have no matter. */
enum conclave_code query_write_poll_matter(const struct query *query, struct buffer *buffer,
                                           const struct poll *poll) MUST_USE;

#endif

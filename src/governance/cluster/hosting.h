/* The settings that the services on all hosts follow, from STATE_VERSION_6 on: how gateways get
 * their certificate, how mail is sent, where the group's privacy notice is, and which sites
 * (site.h) the group has had. cluster.describe changes them. Everybody who may read sees them, so
 * none of them is a secret. */
#ifndef GOVERNANCE_HOSTING_H
#define GOVERNANCE_HOSTING_H

#include "governance/state/context.h"

struct cluster_describe_body;

/* Stores the settings with which a new cluster begins. An upgrade must not call this, because an
 * existing group keeps its defaults. */
enum conclave_code hosting_found(struct machine_context *context) MUST_USE;

/* Checks the site and the settings in `body`, and stores the settings. Call it before the site is
 * saved, because the site that `body` replaces becomes a former one. Sets `needs_notice` if members
 * must be told, with or without a constitution. */
enum conclave_code hosting_change(struct machine_context *context,
                                  const struct cluster_describe_body *body, bool *needs_notice)
    MUST_USE;

/* Writes the site and the settings as pairs of an answer. Leaves out those that are not set. */
enum conclave_code hosting_write(struct kv_transaction *transaction, struct buffer *answer)
    MUST_USE;

#endif

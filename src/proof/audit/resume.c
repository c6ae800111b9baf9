/* See resume.h. */
#include "proof/audit/resume.h"

#include "proof/audit/core.h"

void audit_suspend(const struct audit *audit, struct audit_progress *progress)
{
    ASSERT(audit->has_cluster && !audit->fault.found);
    *progress = (struct audit_progress){.founders = audit->founders,
                                        .signers = audit->signers,
                                        .tree = audit->replay.tree,
                                        .founded_index = audit->founded_index,
                                        .batch_index = audit->batch_index,
                                        .state_version = audit->replay.state_version,
                                        .time_was_set = audit->times.was_set};
    audit_totals(audit, &progress->summary);
}

void audit_resume(struct audit *audit, const struct audit_progress *progress)
{
    ASSERT(audit->proof_only && audit->summary.entries == 0);
    const struct audit_summary *summary = &progress->summary;
    audit->summary = *summary;
    audit->resumed_index = summary->last_index;
    audit->has_cluster = true;
    memcpy(audit->cluster_id, summary->cluster_id, sizeof audit->cluster_id);
    audit->founders = progress->founders;
    audit->signers = progress->signers;
    audit->founded_index = progress->founded_index;
    audit->batch_index = progress->batch_index;
    audit->times.was_set = progress->time_was_set;
    audit->replay.tree = audit->replay.kept = progress->tree;
    audit->replay.state_version = progress->state_version;
    audit->replay.time_ms = summary->time_ms;
    audit->replay.events.bound = summary->has_constitution;
    memcpy(audit->replay.digest, summary->digest, sizeof audit->replay.digest);
}

/* See query_matter.h. */
#include "governance/query/proposal/query_matter.h"

#include "governance/run/workflow_run.h"
#include "governance/track/track_store.h"

/* No record marks an amendment. But a timer enacts it, and the timers of a log entry run before its
 * commands. So only an amendment gives a revision a new text from an earlier entry. */
static enum conclave_code check_amended(struct kv_transaction *transaction,
                                        const struct proposal *proposal, uint32_t revision,
                                        bool *is_amended)
{
    *is_amended = false;
    for (uint32_t number = revision; number > 1; number--) {
        struct proposal_revision later;
        struct proposal_revision earlier;
        TRY(proposal_revision_load(transaction, proposal->number, number, &later));
        TRY(proposal_revision_load(transaction, proposal->number, number - 1, &earlier));
        if (later.body_index != earlier.body_index ||
            later.body_position != earlier.body_position) {
            *is_amended = later.body_index != later.index;
            break;
        }
    }
    return CONCLAVE_OK;
}

/* Only a constitution has amendments, and only a track can admit the author. */
static enum conclave_code check_track(struct kv_transaction *transaction,
                                      const struct proposal *proposal, bool *has_amendments,
                                      bool *is_application)
{
    struct workflow_run run;
    struct track_version version;
    enum conclave_code code = workflow_run_load(transaction, proposal->number, NULL, &run);
    if (code == CONCLAVE_OK) {
        code = track_load(transaction, run.track, run.version, NULL, &version);
    }
    *has_amendments = code == CONCLAVE_OK && run.constitution != 0;
    /* cppcheck-suppress uninitvar ; loaded if the code is OK */
    *is_application = code == CONCLAVE_OK && version.track.admits;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code; /* the track `direct` has no run */
}

enum conclave_code query_write_matter(const struct query *query, struct buffer *buffer,
                                      const struct proposal *proposal, uint32_t revision)
{
    struct proposal_revision shown;
    bool has_amendments;
    bool is_application;
    bool is_amended = false;
    TRY(proposal_revision_load(query->transaction, proposal->number, revision, &shown));
    TRY(check_track(query->transaction, proposal, &has_amendments, &is_application));
    if (has_amendments) {
        TRY(check_amended(query->transaction, proposal, revision, &is_amended));
    }
    if (is_amended) {
        pair_bool(buffer, "amended", true);
    }
    if (is_application || shown.member.size > 0) {
        pair_string(buffer, "about", is_application ? proposal->author : shown.member);
    }
    return CONCLAVE_OK;
}

enum conclave_code query_write_poll_matter(const struct query *query, struct buffer *buffer,
                                           const struct poll *poll)
{
    const struct poll_question *asked = &poll->questions[0];
    struct proposal proposal;
    if (poll->author.size > 0 || asked->proposal.size == 0) {
        return CONCLAVE_OK;
    }
    TRY(proposal_load(query->transaction, asked->proposal, &proposal));
    return query_write_matter(query, buffer, &proposal, asked->proposal_revision);
}

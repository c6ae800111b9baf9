/* See manager.h. */
#include "governance/run/manager.h"

#include "common/base/state_version.h"
#include "governance/effect/effect.h"
#include "governance/group/group.h"
#include "governance/notice/notice.h"
#include "governance/proposal/proposal.h"
#include "governance/run/slate.h"
#include "governance/run/workflow_run.h"
#include "governance/state/constitution.h"
#include "governance/state/head.h"
#include "governance/state/in_file.h"
#include "governance/track/track_store.h"

/* Sets `named` to whether `managers` of a version of the run's track includes the member. Version 0
 * is the one in force. Leaves `named` as it is if there is no such version. */
static enum conclave_code is_named(struct kv_transaction *transaction,
                                   const struct workflow_run *run, uint32_t version_number,
                                   const struct member *member, uint64_t now_ms, bool *named)
{
    struct track_version version;
    enum conclave_code code = track_load(transaction, run->track, version_number, NULL, &version);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    const struct labels *managers = &version.track.managers;
    *named = workflow_run_is_owner(run, member->number) && member_contributes(member) &&
             labels_have(managers, slice_of_text(GROUP_AUTHOR));
    return *named ? CONCLAVE_OK : groups_include(transaction, managers, member, now_ms, named);
}

/* Finds out whether the member is named as a manager, and whether the effects concern the member.
 */
static enum conclave_code find_relation(struct kv_transaction *transaction, struct slice id,
                                        const struct member *member, uint64_t now_ms, bool *named,
                                        bool *concerned)
{
    struct proposal proposal;
    struct workflow_run run = {0};
    struct slice effects = slice_of("", 0);
    TRY(proposal_load(transaction, id, &proposal));
    TRY(workflow_run_load(transaction, proposal.number, NULL, &run));
    if (run.constitution != 0) {
        TRY(is_named(transaction, &run, run.version, member, now_ms, named));
    }
    /* An amendment takes the office away at once. */
    if (*named || run.constitution == 0) {
        TRY(is_named(transaction, &run, 0, member, now_ms, named));
    }
    if (!*named) {
        return CONCLAVE_OK;
    }
    TRY(slate_load_winner(transaction, proposal.number, id, NULL, &proposal));
    TRY(effects_load(transaction, proposal.id, proposal.revision, &effects));
    return effects.size > 0 ? effects_name(transaction, effects, member, now_ms, concerned)
                            : CONCLAVE_OK;
}

enum conclave_code manager_relation(struct kv_transaction *transaction, struct slice id,
                                    const struct member *member, uint64_t now_ms,
                                    enum manager_relation *relation)
{
    bool named = false;
    bool concerned = false;
    enum conclave_code code = find_relation(transaction, id, member, now_ms, &named, &concerned);
    *relation = !named ? MANAGER_NOT : concerned ? MANAGER_CONCERNED : MANAGER_IS;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code manager_is(struct kv_transaction *transaction, struct slice proposal,
                              const struct member *member, uint64_t now_ms, bool *manages)
{
    struct constitution constitution;
    enum manager_relation relation = MANAGER_NOT;
    enum conclave_code code = constitution_load(transaction, 0, &constitution);
    if (code == CONCLAVE_NOT_FOUND) {
        *manages = member_is_active_chair(member);
        return CONCLAVE_OK;
    }
    if (code == CONCLAVE_OK) {
        code = manager_relation(transaction, proposal, member, now_ms, &relation);
    }
    *manages = relation == MANAGER_IS;
    return code;
}

/* Sets `named` to whether the member is among the managers of the track in force. A removed track
 * may still have proposals, so then any of its versions counts. */
static enum conclave_code may_manage(struct kv_transaction *transaction, struct slice id,
                                     uint32_t newest, const struct member *member, uint64_t now_ms,
                                     bool *named)
{
    enum conclave_code code = in_file_find(transaction, KEY_TRACK_ID, id);
    uint32_t oldest = code == CONCLAVE_OK ? newest : 1;
    code = code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    *named = false;
    for (uint32_t number = newest; code == CONCLAVE_OK && !*named && number >= oldest; number--) {
        struct track_version version;
        code = track_load(transaction, id, number, NULL, &version);
        if (code == CONCLAVE_OK) {
            code = groups_include(transaction, &version.track.managers, member, now_ms, named);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

enum conclave_code manager_find_tracks(struct kv_transaction *transaction,
                                       const struct member *member, uint64_t now_ms,
                                       struct manager_tracks *tracks)
{
    struct key prefix;
    struct scan scan;
    struct slice id;
    struct slice newest;
    *tracks = (struct manager_tracks){0};
    key_begin(&prefix, KEY_TRACK_ID);
    scan_begin(&scan, &prefix);
    enum conclave_code code;
    while ((code = scan_next(transaction, &scan, &id, &newest)) == CONCLAVE_OK) {
        bool named = false;
        if (newest.size != sizeof(uint32_t) || load_be32(newest.data) == 0) {
            return CONCLAVE_CORRUPT;
        }
        TRY(may_manage(transaction, id, load_be32(newest.data), member, now_ms, &named));
        if (named && tracks->count == LIMIT_CONSTITUTION_ITEMS) {
            tracks->has_more = true;
        } else if (named) {
            tracks->ids[tracks->count++] = id;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

bool manager_tracks_have(const struct manager_tracks *tracks, struct slice id)
{
    for (uint32_t i = 0; i < tracks->count; i++) {
        if (slice_equal(tracks->ids[i], id)) {
            return true;
        }
    }
    return tracks->has_more;
}

enum conclave_code manager_plans(struct kv_transaction *transaction, uint32_t proposal, bool *plans)
{
    struct workflow_run run;
    struct track_version version;
    const struct track *track = &version.track;
    uint32_t state_version = 0;
    TRY(head_state_version(transaction, &state_version));
    enum conclave_code code = workflow_run_load(transaction, proposal, NULL, &run);
    if (code == CONCLAVE_OK) {
        code = track_load(transaction, run.track, run.version, NULL, &version);
    }
    *plans = code == CONCLAVE_OK && state_version >= STATE_VERSION_6 && track->from.count == 1 &&
             slice_is_text(track->from.items[0], GROUP_APPLICANTS) && track->managers.count > 0 &&
             !labels_have(&track->managers, slice_of_text(GROUP_AUTHOR));
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code manager_acted(struct machine_context *context, const struct command *command,
                                 struct slice proposal, struct slice reason)
{
    const struct notice notice = {.kind = NOTICE_MANAGER,
                                  .by = command->envelope->author,
                                  .proposal = proposal,
                                  .command = command->envelope->kind,
                                  .body = command->envelope->body,
                                  .reason = reason};
    return notice_add(context, &notice);
}

/* See adopt.h. */
#include "governance/constitution/adopt.h"

#include <sodium.h>

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "common/codec/merge.h"
#include "common/schema/constitution.h"
#include "governance/cluster/cluster.h"
#include "governance/cluster/node_trustees.h"
#include "governance/constitution/file_conditions.h"
#include "governance/constitution/file_links.h"
#include "governance/constitution/file_track.h"
#include "governance/group/election_plan.h"
#include "governance/group/group.h"
#include "governance/group/power.h"
#include "governance/meeting/meeting_adopt.h"
#include "governance/member/invitation.h"
#include "governance/member/out.h"
#include "governance/member/reading.h"
#include "governance/notice/notice.h"
#include "governance/policy/policy_feasibility.h"
#include "governance/policy/policy_store.h"
#include "governance/roster/group_adopt.h"
#include "governance/state/body.h"
#include "governance/state/events.h"
#include "governance/state/kept_version.h"
#include "governance/track/track_store.h"
#include "governance/trial/trial.h"
#include "governance/voting/poll_close.h"
#include "governance/workflow/placement.h"
#include "governance/workflow/turn.h"
#include "governance/workflow/workflow.h"

/* --- Policies --- */

/* Refuses a policy whose experts are no group of the file, or can never be enough. */
static enum conclave_code check_experts(struct machine_context *context, struct file *file,
                                        const struct policy *policy)
{
    const size_t prefix_size = sizeof LABEL_EXPERT_PREFIX - 1;
    uint8_t name[sizeof LABEL_EXPERT_PREFIX + LIMIT_LABEL_BYTES];
    ASSERT(policy->expert_domain.size <= LIMIT_LABEL_BYTES);
    memcpy(name, LABEL_EXPERT_PREFIX, prefix_size);
    memcpy(name + prefix_size, policy->expert_domain.data, policy->expert_domain.size);
    const struct labels experts = {
        .count = 1, .items = {slice_of(name, prefix_size + policy->expert_domain.size)}};
    place_text(&file->place, 2, "experts");
    if (file_find(file->groups, experts.items[0]) == NULL) {
        return refuse(context, REFUSAL_FILE_GROUP_UNKNOWN, .group = experts.items[0]);
    }
    uint64_t seats = file_seats(file, &experts);
    return policy->rule.expert_approvals > seats
               ? refuse(context, REFUSAL_FILE_EXPERT_SEATS, .group = experts.items[0],
                        .got = policy->rule.expert_approvals, .limit = seats)
               : CONCLAVE_OK;
}

static enum conclave_code adopt_policy(struct machine_context *context, struct adoption *adoption,
                                       uint32_t index)
{
    struct file *file = &adoption->file;
    const msgpack_object *map = &file->policies->via.map.ptr[index].val;
    struct slice id = file_name(file->policies, index);
    struct policy policy = {0};
    place_entry(&file->place, "policies", id);
    TRY(check_id(context, "policies", id));
    if (map->type != MSGPACK_OBJECT_MAP) {
        return refuse(context, REFUSAL_FIELD_NOT_MAP, .field = id);
    }
    TRY(policy_parse(context, map, &policy));
    TRY(policy_check_feasibility(context, id, &policy));
    if (policy.rule.has_veto && !slice_is_text(policy.veto_class, GROUP_MEMBERS) &&
        file_find(file->groups, policy.veto_class) == NULL) {
        place_text(&file->place, 2, "veto");
        return refuse(context, REFUSAL_FILE_GROUP_UNKNOWN, .group = policy.veto_class);
    }
    TRY(file_check_conditions(context, file, id, &policy));
    if (policy.rule.has_experts) {
        TRY(check_experts(context, file, &policy));
    }
    if (policy.hidden != HIDING_NONE) {
        place_text(&file->place, 2, "hidden");
        TRY(track_require_trustees(context, policy.hidden, HIDING_NONE));
    }
    return policy_adopt(context, id, adoption->author, &policy);
}

static enum conclave_code adopt_policies(struct machine_context *context, struct adoption *adoption)
{
    TRY(policies_begin_file(context));
    for (uint32_t i = 0; i < file_count(adoption->file.policies); i++) {
        TRY(adopt_policy(context, adoption, i));
    }
    return CONCLAVE_OK;
}

/* --- Tracks --- */

/* Returns whether a track of the file names this one in `repeal`. */
static bool repeals_others(const struct file *file, struct slice id)
{
    for (uint32_t i = 0; i < file_count(file->tracks); i++) {
        const msgpack_object *names = file_get(&file->tracks->via.map.ptr[i].val, "repeal");
        bool is_list = names != NULL && names->type == MSGPACK_OBJECT_ARRAY;
        for (uint32_t j = 0; is_list && j < names->via.array.size; j++) {
            struct slice name;
            if (codec_get_string(&names->via.array.ptr[j], &name) == CONCLAVE_OK &&
                slice_equal(name, id)) {
                return true;
            }
        }
    }
    return false;
}

static enum conclave_code adopt_track(struct machine_context *context, struct adoption *adoption,
                                      uint32_t index, struct buffer *effects)
{
    struct file *file = &adoption->file;
    struct slice *amending = &adoption->constitution.amending_track;
    struct slice id = file_name(file->tracks, index);
    struct track track;
    TRY(file_track_read(context, file, index, effects, &track));
    place_entry(&file->place, "tracks", id);
    if (track.category_count == 0 && track.effects.size == 0 && track.may.count == 0 &&
        track.elects_group.size == 0 && !repeals_others(file, id)) {
        return refuse(context, REFUSAL_FILE_TRACK_UNUSED, .track = id);
    }
    if (track.amends && amending->size > 0) {
        place_text(&file->place, 2, "may");
        return refuse(context, REFUSAL_AMENDING_TWICE, .other = *amending, .track = id);
    }
    if (track.amends) {
        *amending = id;
    }
    for (uint32_t i = 0; i < track.may.count; i++) {
        TRY(power_note_track(context, track.may.items[i], id));
    }
    place_entry(&file->place, "tracks", id);
    place_text(&file->place, 2, "categories");
    TRY(track_adopt(context, id, adoption->author, &track));
    return track.elects_group.size > 0
               ? election_plan_adopt(context, track.elects_group, id, track.elects_before_ms,
                                     track.elects_vacancy)
               : CONCLAVE_OK;
}

static enum conclave_code check_default_category(struct machine_context *context, struct file *file)
{
    struct slice track;
    if (file->default_category.data == NULL) {
        return CONCLAVE_OK;
    }
    place_text(&file->place, 0, "default_category");
    enum conclave_code code =
        track_of_category(context->transaction, file->default_category, &track);
    return code == CONCLAVE_NOT_FOUND
               ? refuse(context, REFUSAL_FILE_DEFAULT_CATEGORY, .value = file->default_category)
               : code;
}

static enum conclave_code adopt_tracks(struct machine_context *context, struct adoption *adoption)
{
    struct file *file = &adoption->file;
    struct buffer effects;
    /* A record holds the effects as one slice. They fit, because the rest of the file is larger
     * than the effect that `admits` adds. */
    buffer_init(&effects, UINT16_MAX);
    enum conclave_code code = tracks_begin_file(context);
    for (uint32_t i = 0; code == CONCLAVE_OK && i < file_count(file->tracks); i++) {
        code = adopt_track(context, adoption, i, &effects);
    }
    buffer_close(&effects);
    TRY(code);
    if (adoption->constitution.amending_track.size == 0) {
        place_text(&file->place, 0, "tracks");
        return refuse(context, REFUSAL_AMENDING_MISSING);
    }
    TRY(file_links_check(context, file));
    return check_default_category(context, file);
}

/* --- The whole file --- */

/* Returns whether `whole` (NULL: missing) has every rule that `part` has. Ignores the order of
 * keys, and the file's key `reads`. The decoder of MessagePack limits the depth of this recursion.
 */
static bool has_rules_of(const msgpack_object *whole, const msgpack_object *part, bool is_file)
{
    if (whole == NULL || whole->type != part->type) {
        return false;
    }
    if (part->type == MSGPACK_OBJECT_ARRAY) {
        bool has = whole->via.array.size == part->via.array.size;
        for (uint32_t i = 0; has && i < part->via.array.size; i++) {
            has = has_rules_of(&whole->via.array.ptr[i], &part->via.array.ptr[i], false);
        }
        return has;
    }
    if (part->type != MSGPACK_OBJECT_MAP) {
        return msgpack_object_equal(*whole, *part);
    }
    /* Only the name of a time zone is a rule. Each client computes the offsets in its own way. */
    const msgpack_object *changes = file_get(part, "changes");
    bool is_zone = changes != NULL && changes->type == MSGPACK_OBJECT_ARRAY;
    for (uint32_t i = 0; i < file_count(part); i++) {
        struct slice key = file_name(part, i);
        bool is_ignored = is_file ? slice_is_text(key, "reads")
                                  : is_zone && !slice_is_text(key, "name");
        if (!is_ignored && !has_rules_of(file_find(whole, key), &part->via.map.ptr[i].val, false)) {
            return false;
        }
    }
    return true;
}

/* Refuses a file that opens a private group, unless it is an amendment of `reads` alone. So a
 * template, a file from another group, or a proposal about something else cannot publish it. */
static enum conclave_code check_opening(struct machine_context *context,
                                        const struct adoption *adoption)
{
    const struct file *file = &adoption->file;
    const bool is_bundled = adoption->enactment != nullptr && adoption->enactment->effect_count > 1;
    uint32_t in_force = context->head.constitution - 1; /* the file already has its number */
    struct slice packed;
    struct codec_tree before;
    if (in_force == 0 || is_bundled) {
        return refuse(context, REFUSAL_FILE_OPENS);
    }
    TRY(constitution_load_part(context->transaction, in_force, CONSTITUTION_FILE, &packed));
    TRY(codec_parse(&before, packed));
    bool is_alone = has_rules_of(&before.root, file->map, true) &&
                    has_rules_of(file->map, &before.root, true);
    codec_tree_close(&before);
    return is_alone ? CONCLAVE_OK : refuse(context, REFUSAL_FILE_OPENS);
}

static enum conclave_code adopt_reads(struct machine_context *context, struct adoption *adoption)
{
    struct file *file = &adoption->file;
    enum cluster_reads reads;
    struct cluster_record cluster = {0};
    if (file->reads.data == NULL) {
        return CONCLAVE_OK;
    }
    place_text(&file->place, 0, "reads");
    TRY(cluster_parse_reads(context, file->reads, &reads));
    TRY(cluster_load(context->transaction, &cluster));
    if (cluster.reads == reads) {
        return CONCLAVE_OK;
    }
    if (reads == CLUSTER_READS_PUBLIC && context->head.state_version >= STATE_VERSION_8) {
        TRY(check_opening(context, adoption));
    }
    TRY(cluster_set_reads(context, reads));
    return cluster_report_settings(context);
}

static enum conclave_code adopt_trustees(struct machine_context *context, struct file *file)
{
    struct trustee_list list;
    if (file->trustees == NULL) {
        return CONCLAVE_OK;
    }
    place_text(&file->place, 0, "trustees");
    TRY(trustees_parse(context, file->trustees, &list));
    return trustees_set(context, &list);
}

static enum conclave_code adopt_sections(struct machine_context *context, struct adoption *adoption)
{
    struct file *file = &adoption->file;
    struct slice refused = {0};
    enum conclave_code code = groups_adopt(context, file->groups, &refused);
    if (code != CONCLAVE_OK) {
        place_entry(&file->place, "groups", refused);
        return code;
    }
    code = powers_adopt(context, file->powers, &refused);
    if (code != CONCLAVE_OK) {
        place_entry(&file->place, "powers", refused);
        return code;
    }
    TRY(adopt_policies(context, adoption));
    TRY(election_plans_reset(context));
    TRY(adopt_tracks(context, adoption));
    code = meetings_adopt(context, adoption->author, file->meetings, &refused);
    if (code != CONCLAVE_OK) {
        place_entry(&file->place, "meetings", refused);
        return code;
    }
    if (query_map_value(file->map, "confirm_joins") != NULL) {
        TRY(joining_set_confirm(context, file->confirm_joins, 0));
    }
    return adopt_reads(context, adoption);
}

/* Stores the new version, and tells watchers, members and the undecided proposals. */
static enum conclave_code publish(struct machine_context *context, struct adoption *adoption,
                                  struct slice packed)
{
    struct constitution *constitution = &adoption->constitution;
    const struct enactment *enactment = adoption->enactment;
    const struct slice none = slice_of_text("");
    constitution->title = adoption->file.title;
    constitution->default_category = adoption->file.default_category;
    constitution->second_call_ms = adoption->file.second_call_ms;
    constitution->recovery_officers = (uint32_t)adoption->file.recovery_officers;
    constitution->recovery_wait_ms = adoption->file.recovery_wait_ms;
    constitution->room = adoption->file.room;
    constitution->revokes_leavers = !adoption->file.leavers_read;
    constitution->by = enactment == NULL ? adoption->author : none;
    constitution->proposal = enactment != NULL ? enactment->proposal : none;
    constitution->decision = enactment != NULL ? enactment->decision : none;
    constitution->index = context->index;
    constitution->time_ms = context->head.time_ms;
    const struct constitution_adopted_event event = {
        .version = constitution->version,
        .sha256 = slice_of(constitution->sha256, sizeof constitution->sha256),
        .by = constitution->by,
        .proposal = constitution->proposal};
    const struct notice notice = {
        .kind = NOTICE_CONSTITUTION,
        .by = constitution->by,
        .power = enactment == NULL && constitution->version > 1 ? slice_of_text("rules") : none,
        .proposal = constitution->proposal,
        .version = constitution->version,
        .reason = adoption->reason};
    TRY(constitution_save(context, constitution, packed, adoption->source));
    TRY(kept_version_end(context->transaction));
    TRY(reading_follow_constitution(context));
    TRY(event_emit(context, "constitution.adopted", &event));
    TRY(notice_add(context, &notice));
    TRY(member_set_out(context, MEMBER_ALL_INACTIVE, true));
    return workflow_constitution_changed(context);
}

static enum conclave_code read_and_adopt(struct machine_context *context, struct adoption *adoption)
{
    TRY(body_check_numbers(context, adoption->map));
    TRY(file_read(context, adoption->map, &adoption->file));
    adoption->constitution.version = ++context->head.constitution;
    TRY(adopt_trustees(context, &adoption->file));
    return adopt_sections(context, adoption);
}

static enum conclave_code adopt_packed(struct machine_context *context, struct adoption *adoption,
                                       struct slice packed)
{
    crypto_hash_sha256(adoption->constitution.sha256, packed.data, packed.size);
    if (packed.size > LIMIT_CONSTITUTION_BYTES) {
        return refuse(context, REFUSAL_FILE_LARGE, .got = packed.size,
                      .limit = LIMIT_CONSTITUTION_BYTES);
    }
    if (context->head.state_version < STATE_VERSION_5) {
        return refuse(context, REFUSAL_FILE_NEEDS_UPGRADE, .current = context->head.state_version);
    }
    TRY(file_explain(context, &adoption->file, read_and_adopt(context, adoption)));
    return publish(context, adoption, packed);
}

enum conclave_code constitution_adopt(struct machine_context *context, void *argument)
{
    struct adoption *adoption = argument;
    struct buffer packed;
    adoption->file = (struct file){.map = adoption->map};
    buffer_init(&packed, KV_VALUE_BYTES);
    codec_write_object(&packed, adoption->map);
    enum conclave_code code = packed.status == CONCLAVE_OK
                                  ? adopt_packed(context, adoption, buffer_slice(&packed))
                                  : store_buffer_failure(&packed);
    buffer_close(&packed);
    return code;
}

/* Refuses a command that was written against another file than the one in force. */
static enum conclave_code check_replaces(struct machine_context *context, struct slice replaces)
{
    struct constitution present;
    if (!has_constitution(context)) {
        return replaces.size == 0 ? CONCLAVE_OK : refuse(context, REFUSAL_FILE_REPLACES_NOTHING);
    }
    enum conclave_code code = constitution_load(context->transaction, 0, &present);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    return slice_equal(replaces, slice_of(present.sha256, sizeof present.sha256)) ||
                   MUTANT(outdated_file_applied)
               ? CONCLAVE_OK
               : refuse(context, REFUSAL_FILE_REPLACES_OTHER, .current = present.version);
}

static enum conclave_code check_base(struct machine_context *context,
                                     const struct constitution_apply_body *body)
{
    struct constitution base;
    enum conclave_code code = constitution_load(context->transaction, (uint32_t)body->base, &base);
    bool is_other = code == CONCLAVE_NOT_FOUND ||
                    (code == CONCLAVE_OK &&
                     !slice_equal(body->replaces, slice_of(base.sha256, sizeof base.sha256)));
    return is_other ? refuse(context, REFUSAL_FILE_BASE_OTHER, .got = body->base) : code;
}

/* Adopts a file by hand. During the turn of an amendment, only a command without `base` goes ahead,
 * or any member could block the power `rules` with endless votes. It cancels the amendment's poll,
 * whose voters have seen another file. It is refused once the voters have decided. */
static enum conclave_code adopt_by_hand(struct machine_context *context, bool has_base,
                                        struct adoption *adoption)
{
    struct workflow_run run;
    struct poll *poll;
    char poll_id[LIMIT_ID_BYTES + 1] = "";
    TRY(turn_load(context->transaction, &run));
    bool is_refused = turn_is_held(&run) && (has_base || run.passed.size > 0);
    if (turn_is_held(&run) && run.poll.size > 0 && !is_refused) {
        COPY_TEXT(poll_id, run.poll);
        TRY(poll_hold(context, slice_of_text(poll_id), &poll));
        is_refused = context->head.time_ms > poll->closes_at_ms || poll_awaits_trustees(poll) ||
                     poll->hidden.round > 1 || poll_waits(poll);
        run.id = poll->questions[0].id; /* poll_hold can write to the store */
    }
    if (is_refused) {
        return refuse(context, REFUSAL_FILE_UNDER_VOTE, .proposal = run.id);
    }
    TRY(trial_all_or_none(context, constitution_adopt, adoption));
    return poll_id[0] == '\0' ? CONCLAVE_OK
                              : poll_cancel_requested(context, slice_of_text(poll_id),
                                                      adoption->author, adoption->reason);
}

/* The memory of an adoption whose file is the result of a merge. */
struct merged {
    struct buffer file, source;
    struct codec_tree base, in_force, result;
};

/* Replaces the adoption's file by the one in force, with the changes that it makes to `base`. */
static enum conclave_code merge(struct machine_context *context, uint32_t base,
                                struct adoption *adoption, struct merged *merged)
{
    struct kv_transaction *transaction = context->transaction;
    uint32_t current = context->head.constitution;
    struct slice old, present, key;
    TRY(constitution_load_part(transaction, base, CONSTITUTION_FILE, &old));
    TRY(constitution_load_part(transaction, current, CONSTITUTION_FILE, &present));
    TRY(codec_parse(&merged->base, old));
    TRY(codec_parse(&merged->in_force, present));
    if (!codec_merge(&merged->file, &merged->base.root, adoption->map, &merged->in_force.root,
                     &key)) {
        return refuse(context, REFUSAL_FILE_CONFLICT, .field = key, .current = current);
    }
    TRY(merged->file.status);
    if (merged->file.size > LIMIT_CONSTITUTION_BYTES) {
        return refuse(context, REFUSAL_FILE_LARGE, .got = merged->file.size,
                      .limit = LIMIT_CONSTITUTION_BYTES);
    }
    TRY(codec_parse(&merged->result, buffer_slice(&merged->file)));
    /* This only saves the comments. Clients show a source only if it agrees with the file. */
    TRY(constitution_load_part(transaction, base, CONSTITUTION_SOURCE, &old));
    TRY(constitution_load_part(transaction, current, CONSTITUTION_SOURCE, &present));
    bool has_source = adoption->source.size > 0 && old.size > 0 && present.size > 0 &&
                      codec_merge_lines(&merged->source, old, adoption->source, present) &&
                      merged->source.size <= LIMIT_CONSTITUTION_BYTES;
    adoption->map = &merged->result.root;
    adoption->source = has_source ? buffer_slice(&merged->source) : slice_of("", 0);
    return merged->source.status;
}

static enum conclave_code adopt_merged(struct machine_context *context, uint32_t base,
                                       struct adoption *adoption)
{
    struct merged merged = {0};
    buffer_init(&merged.file, 2 * LIMIT_COMMAND_BYTES);
    buffer_init(&merged.source, 2 * LIMIT_COMMAND_BYTES);
    enum conclave_code code = merge(context, base, adoption, &merged);
    code = code == CONCLAVE_OK ? trial_all_or_none(context, constitution_adopt, adoption) : code;
    adoption->map = NULL;
    codec_tree_close(&merged.result);
    codec_tree_close(&merged.in_force);
    codec_tree_close(&merged.base);
    buffer_close(&merged.source);
    buffer_close(&merged.file);
    return code;
}

enum conclave_code constitution_apply(struct machine_context *context,
                                      const struct command *command)
{
    struct constitution_apply_body body = {0};
    bool is_6 = context->head.state_version >= STATE_VERSION_6;
    TRY(power_require(context, command, POWER_RULES, slice_of_text("")));
    TRY(is_6 ? body_decode(context, command, &body)
             : body_decode_until(context, command, "base", &body));
    bool has_base = is_6 && body.base != SCHEMA_ABSENT;
    if (has_base) {
        TRY(check_base(context, &body));
    }
    /* A change by hand is never merged, because nobody would have seen the result. */
    bool merges = has_base && command->enactment != NULL && body.base != context->head.constitution;
    if (!merges) {
        TRY(check_replaces(context, body.replaces));
    }
    struct adoption adoption = {.map = body.file,
                                .source = body.source,
                                .reason = body.reason,
                                .author = command->envelope->author,
                                .enactment = command->enactment};
    TRY(command->enactment == NULL ? adopt_by_hand(context, has_base, &adoption)
        : merges                   ? adopt_merged(context, (uint32_t)body.base, &adoption)
                                   : trial_all_or_none(context, constitution_adopt, &adoption));
    const struct constitution *adopted = &adoption.constitution;
    struct codec_map map = codec_map_begin(&context->result);
    pair_u64(&context->result, "version", adopted->version);
    pair_bytes(&context->result, "sha256", slice_of(adopted->sha256, sizeof adopted->sha256));
    codec_map_end(map);
    return CONCLAVE_OK;
}

/* Checks a proposal that is being attached, and builds its list of effects. See attached.h. */
#include "common/base/mutant.h"
#include "common/codec/object.h"
#include "governance/effect/effect.h"
#include "governance/effect/effect_kind.h"
#include "governance/workflow/attached/attached.h"
#include "governance/workflow/attached/option.h"
#include "governance/workflow/placement.h"
#include "governance/workflow/presiding.h"
#include "governance/workflow/workflow_step.h"

enum conclave_code attached_open_main(struct workflow *main_workflow,
                                      struct machine_context *context, uint32_t number)
{
    enum conclave_code code = workflow_open(main_workflow, context, number);
    code = code == CONCLAVE_OK ? workflow_copy_proposal(main_workflow) : code;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* --- The track --- */

bool attached_are_taken(const struct workflow_run *run, const struct track *track, uint64_t now_ms)
{
    if (run->state != RUN_ACTIVE || run->awaits_meeting != 0 ||
        track->steps[run->step].takes.count == 0) {
        return false;
    }
    bool is_late = run->late != 0 || now_ms > run->due_ms;
    return !is_late || track_route(track, run->step, ROUTE_LATE) == ROUTE_DEFAULT;
}

enum conclave_code attached_find_takes(struct kv_transaction *transaction,
                                       const struct workflow_run *run, const struct track *track,
                                       uint64_t now_ms, struct labels *takes)
{
    const struct labels *all = &track->steps[run->step].takes;
    bool awaits_call = false;
    *takes = attached_are_taken(run, track, now_ms) ? *all : (struct labels){0};
    if (run->state == RUN_ACTIVE && run->awaits_meeting != 0) {
        TRY(presiding_in_force(transaction, &awaits_call));
    }
    for (uint32_t i = 0; awaits_call && i < all->count; i++) {
        struct track_version taken;
        TRY(track_load(transaction, all->items[i], 0, NULL, &taken));
        if (taken.track.attaches != ATTACHES_MOVE) {
            takes->items[takes->count++] = all->items[i];
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code attached_choose_track(struct machine_context *context,
                                         const struct placement_request *request,
                                         struct placement *placement, struct slice *track)
{
    struct kv_transaction *transaction = context->transaction;
    struct proposal proposal;
    struct workflow_run run;
    struct track_version version;
    enum conclave_code code = proposal_load(transaction, request->main, &proposal);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(context, REFUSAL_PROPOSAL_UNKNOWN, .proposal = request->main);
    }
    code = code == CONCLAVE_OK ? workflow_run_load(transaction, proposal.number, NULL, &run) : code;
    /* If the track has a newer version, the proposal is about to start again. */
    code = code == CONCLAVE_OK ? track_load(transaction, run.track, 0, NULL, &version) : code;
    struct labels open = {0};
    if (code == CONCLAVE_OK && run.version == version.version) {
        code = attached_find_takes(transaction, &run, &version.track, context->head.time_ms, &open);
    }
    if (store_failed(code)) {
        return code;
    }
    if (code != CONCLAVE_OK || open.count == 0) {
        return refuse(context, REFUSAL_ATTACHED_NOT_NOW, .proposal = request->main);
    }
    if (request->main_revision != 0 && request->main_revision != proposal.revision) {
        return refuse(context, REFUSAL_ATTACHED_OUTDATED, .proposal = request->main,
                      .expected = request->main_revision);
    }
    const struct labels *takes = &version.track.steps[run.step].takes;
    *track = request->track.size == 0 && takes->count == 1 ? takes->items[0] : request->track;
    if (!labels_have(&open, *track) || request->category.size > 0) {
        char names[PLACEMENT_NAMES_BYTES];
        return refuse(context, REFUSAL_ATTACHED_TRACK, .proposal = request->main,
                      .value = placement_join_names(&open, names));
    }
    placement->main = proposal.number;
    placement->main_revision = proposal.revision;
    placement->recused = MUTANT(attached_forgets_recusal) ? 0 : run.recused;
    placement->is_heavy = version.track.amends;
    return CONCLAVE_OK;
}

/* Refuses a second undecided amendment or motion of the author. */
static enum conclave_code check_only_one(struct machine_context *context,
                                         const struct placement_request *request,
                                         uint32_t main_number)
{
    struct scan scan;
    struct workflow_run other;
    attached_scan_author(&scan, main_number, request->author, false);
    enum conclave_code code = workflow_run_next(context->transaction, &scan, &other);
    if (code == CONCLAVE_OK && !slice_equal(other.id, request->proposal)) {
        return refuse(context, REFUSAL_ATTACHED_ALREADY, .proposal = request->main,
                      .other = other.id);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* --- Carried effects --- */

enum conclave_code attached_carried(struct slice packed, struct buffer *carried)
{
    struct codec_tree tree;
    enum conclave_code code = codec_parse(&tree, packed);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NO_MEMORY ? code : CONCLAVE_CORRUPT;
    }
    msgpack_object rest = tree.root;
    if (rest.type == MSGPACK_OBJECT_ARRAY && rest.via.array.size > 1) {
        rest.via.array.ptr++;
        rest.via.array.size--;
        codec_write_object(carried, &rest);
    }
    codec_tree_close(&tree);
    return carried->status == CONCLAVE_OK ? CONCLAVE_OK : store_buffer_failure(carried);
}

enum conclave_code attached_left_effects(struct kv_transaction *transaction,
                                         const struct workflow_run *run, struct slice main_id,
                                         bool *left_alone)
{
    struct slice own;
    struct slice amended;
    struct buffer carried;
    TRY(effects_load(transaction, run->id, LIMIT_REVISIONS, &own));
    TRY(effects_load(transaction, main_id, run->main_revision, &amended));
    buffer_init(&carried, KV_VALUE_BYTES);
    enum conclave_code code = attached_carried(own, &carried);
    *left_alone = slice_equal(amended, buffer_slice(&carried));
    buffer_close(&carried);
    return code;
}

enum conclave_code attached_check_carried(const struct workflow *main_workflow,
                                          struct slice carried)
{
    struct machine_context *context = main_workflow->context;
    const struct track *track = &main_workflow->version.track;
    const struct enactment enactment = {.proposal = main_workflow->proposal.id,
                                        .track = main_workflow->run.track,
                                        .may = &track->may};
    return effects_check(context, &enactment, main_workflow->proposal.author, carried);
}

/* Packs the effects that the request carries. An amendment that names none keeps those of the main
 * proposal, so that a change of words never drops them by mistake. */
static enum conclave_code make_carried(const struct workflow *main_workflow,
                                       const struct placement_request *request,
                                       enum track_attaches attaches, struct buffer *carried)
{
    struct machine_context *context = main_workflow->context;
    const struct proposal *proposal = &main_workflow->proposal;
    const struct track *track = &main_workflow->version.track;
    const struct slice none = slice_of("", 0);
    struct slice kept = none;
    enum conclave_code code = CONCLAVE_OK;
    if (request->effects != NULL && request->effects->via.array.size > 0) {
        TRY(effects_make(context, main_workflow->run.track, track, proposal->author, none,
                         request->effects, carried));
    } else if (request->effects == NULL && attaches == ATTACHES_AMEND && track->may.count > 0) {
        code = effects_load(context->transaction, proposal->id, proposal->revision, &kept);
        buffer_append(carried, kept.data, kept.size);
    }
    TRY(code);
    TRY(carried->status);
    return attached_check_carried(main_workflow, buffer_slice(carried));
}

/* Refuses to amend an election, which has no text. Also refuses an amendment after which a proposal
 * without a category would have no effects and replace nothing. */
static enum conclave_code check_amendable(const struct workflow *main_workflow,
                                          struct slice carried)
{
    struct machine_context *context = main_workflow->context;
    const struct proposal *proposal = &main_workflow->proposal;
    const struct track *track = &main_workflow->version.track;
    struct replaces replaces;
    if (track->elects_group.size > 0) {
        return refuse(context, REFUSAL_ATTACHED_NO_TEXT, .proposal = proposal->id);
    }
    enum conclave_code code =
        replaces_load(context->transaction, proposal->id, proposal->revision, &replaces);
    bool is_empty = code == CONCLAVE_OK && track->category_count == 0 && track->effects.size == 0 &&
                    carried.size == 0 && replaces.count == 0;
    return is_empty
               ? refuse(context, REFUSAL_TRACK_NEEDS_EFFECTS, .track = main_workflow->run.track)
               : code;
}

/* --- All effects --- */

enum conclave_code attached_new_title(struct slice packed, char title[LIMIT_TITLE_BYTES + 1])
{
    struct codec_tree tree;
    struct effect first;
    TRY(effects_parse(packed, &tree));
    struct slice found = {};
    if (tree.root.via.array.size > 0 && effect_read(&tree.root.via.array.ptr[0], &first)) {
        found = effect_text(&first, "title");
    }
    placement_copy_text(title, LIMIT_TITLE_BYTES + 1, found);
    codec_tree_close(&tree);
    return CONCLAVE_OK;
}

/* Writes the track's fixed effect, and adds the id of the main proposal to its fields. For an
 * amendment, also adds the revision that it amends and any new title, so that its hash covers
 * them. */
static void write_attaching(struct buffer *packed, const msgpack_object *fixed,
                            const struct proposal *proposal, bool amends, struct slice title)
{
    const msgpack_object_kv *effect = &fixed->via.map.ptr[0];
    const msgpack_object_map *fields = &effect->val.via.map;
    struct codec_map map = codec_map_begin(packed);
    codec_write_object(packed, &effect->key);
    struct codec_map inner = codec_map_begin(packed);
    codec_write_text(packed, "id");
    codec_write_string(packed, proposal->id);
    if (amends) {
        codec_write_text(packed, "revision");
        codec_write_u64(packed, proposal->revision);
    }
    if (title.size > 0) {
        codec_write_text(packed, "title");
        codec_write_string(packed, title);
    }
    for (uint32_t i = 0; i < fields->size; i++) {
        codec_write_object(packed, &fields->ptr[i].key);
        codec_write_object(packed, &fields->ptr[i].val);
    }
    codec_map_end(inner);
    codec_map_end(map);
}

/* Packs the fixed effect, followed by the carried effects. */
static enum conclave_code join(struct slice fixed, struct slice carried,
                               const struct proposal *proposal, bool amends, struct slice title,
                               struct buffer *packed)
{
    struct codec_tree first = {0};
    struct codec_tree rest = {.root.type = MSGPACK_OBJECT_ARRAY};
    enum conclave_code code = codec_parse(&first, fixed);
    if (code == CONCLAVE_OK && carried.size > 0) {
        code = codec_parse(&rest, carried);
    }
    if (code == CONCLAVE_OK) {
        codec_write_array(packed, 1 + rest.root.via.array.size);
        write_attaching(packed, &first.root.via.array.ptr[0], proposal, amends, title);
        for (uint32_t i = 0; i < rest.root.via.array.size; i++) {
            codec_write_object(packed, &rest.root.via.array.ptr[i]);
        }
        code = packed->status == CONCLAVE_OK ? CONCLAVE_OK : store_buffer_failure(packed);
    }
    codec_tree_close(&first);
    codec_tree_close(&rest);
    return code;
}

static enum conclave_code check_request(struct machine_context *context,
                                        const struct placement_request *request,
                                        const struct track *track, struct slice fixed,
                                        const struct placement *placement)
{
    bool carries = request->effects != NULL && request->effects->via.array.size > 0;
    if (carries && (track->attaches == ATTACHES_MOVE || request->member.size > 0)) {
        return refuse(context, REFUSAL_ATTACHED_CARRIES_NOTHING,
                      .track = slice_of_text(placement->track));
    }
    return track->attaches == ATTACHES_OPTION
               ? option_check(context, placement->main, request, fixed)
               : check_only_one(context, request, placement->main);
}

enum conclave_code attached_make_effects(struct machine_context *context,
                                         const struct placement_request *request,
                                         const struct track *track, struct slice author,
                                         struct placement *placement)
{
    struct workflow main_workflow;
    struct buffer fixed;
    struct buffer carried;
    bool amends = track->attaches == ATTACHES_AMEND;
    buffer_init(&fixed, KV_VALUE_BYTES);
    buffer_init(&carried, KV_VALUE_BYTES);
    enum conclave_code code = attached_open_main(&main_workflow, context, placement->main);
    if (code == CONCLAVE_OK) {
        code = effects_make(context, slice_of_text(placement->track), track, author,
                            request->member, NULL, &fixed);
    }
    if (code == CONCLAVE_OK) {
        code = check_request(context, request, track, buffer_slice(&fixed), placement);
    }
    if (code == CONCLAVE_OK) {
        code = make_carried(&main_workflow, request, track->attaches, &carried);
    }
    if (code == CONCLAVE_OK && amends) {
        code = check_amendable(&main_workflow, buffer_slice(&carried));
    }
    if (code == CONCLAVE_OK) {
        code = join(buffer_slice(&fixed), buffer_slice(&carried), &main_workflow.proposal, amends,
                    request->main_title, &placement->effects);
    }
    placement->is_heavy = placement->is_heavy && carried.size > 0;
    placement->is_rival_amendment = placement->is_heavy && track->attaches == ATTACHES_OPTION;
    buffer_close(&fixed);
    buffer_close(&carried);
    workflow_close(&main_workflow);
    return code;
}

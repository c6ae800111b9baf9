/* See query_attached.h. */
#include "governance/query/proposal/query_attached.h"

#include "common/base/state_version.h"
#include "governance/effect/effect.h"
#include "governance/state/head.h"
#include "governance/workflow/attached/attached.h"

static const char *const kind_names[] = {
    [ATTACHES_OPTION] = "option", [ATTACHES_AMEND] = "amendment", [ATTACHES_MOVE] = "motion"};

/* Writes the pairs `kind` and `to`, which say what the proposals of a track do. */
static enum conclave_code write_kind(struct buffer *buffer, const struct track *track)
{
    struct codec_tree effects;
    if (track->attaches == ATTACHES_NONE) {
        return CONCLAVE_CORRUPT;
    }
    TRY(codec_parse(&effects, track->effects));
    const msgpack_object *option = query_map_value(&effects.root.via.array.ptr[0], "option.add");
    bool nominates = option != NULL && query_map_value(option, "member") != NULL;
    pair_text(buffer, "kind",
              !nominates                           ? kind_names[track->attaches]
              : effects_have_member(&effects.root) ? "nomination"
                                                   : "candidacy");
    pair_string_or_nil(buffer, "to", track->move_to);
    codec_tree_close(&effects);
    return CONCLAVE_OK;
}

/* Writes the effects that the next revision of an outdated amendment takes over, if it does. */
static enum conclave_code write_next_effects(struct kv_transaction *transaction,
                                             const struct workflow_run *run,
                                             const struct workflow_view *main_view,
                                             struct buffer *buffer)
{
    const struct proposal *amended = &main_view->proposal;
    uint32_t version = 0;
    bool left_alone = false;
    if (run->attaches != ATTACHES_AMEND || run->main_revision == amended->revision ||
        !attached_is_in(run, ATTACHED_OPEN) || main_view->version.track.may.count == 0) {
        return CONCLAVE_OK;
    }
    TRY(head_state_version(transaction, &version));
    TRY(attached_left_effects(transaction, run, amended->id, &left_alone));
    if (version >= STATE_VERSION_8 && left_alone) {
        struct slice effects;
        TRY(effects_load(transaction, amended->id, amended->revision, &effects));
        codec_write_text(buffer, "next_effects");
        effects_write(buffer, effects);
    }
    return CONCLAVE_OK;
}

static enum conclave_code write_attachment(struct kv_transaction *transaction,
                                           const struct workflow_run *run,
                                           const struct track *track, struct buffer *buffer)
{
    struct workflow_view view;
    TRY(workflow_view_load(transaction, run->main, &view));
    struct codec_map map = codec_map_begin(buffer);
    pair_bool(buffer, "keeps_effects", view.version.track.effects.size > 0);
    pair_string(buffer, "main", view.run.id);
    pair_u64(buffer, "revision", run->main_revision);
    pair_bool(buffer, "queued", attached_is_in(run, ATTACHED_QUEUE));
    pair_bool(buffer, "qualified", attached_is_in(run, ATTACHED_OPTIONS));
    TRY(write_next_effects(transaction, run, &view, buffer));
    TRY(write_kind(buffer, track));
    codec_map_end(map);
    return CONCLAVE_OK;
}

static enum conclave_code write_takes(struct kv_transaction *transaction,
                                      const struct labels *takes, struct buffer *buffer)
{
    codec_write_text(buffer, "takes");
    codec_write_array(buffer, takes->count);
    for (uint32_t i = 0; i < takes->count; i++) {
        struct track_version version;
        TRY(track_load(transaction, takes->items[i], 0, NULL, &version));
        struct codec_map map = codec_map_begin(buffer);
        pair_string(buffer, "track", takes->items[i]);
        pair_string(buffer, "title", version.track.title);
        codec_write_text(buffer, "from");
        labels_write(buffer, &version.track.from);
        TRY(write_kind(buffer, &version.track));
        codec_map_end(map);
    }
    return CONCLAVE_OK;
}

/* Finds the attached proposal for which the discussion waits. `id` is empty if there is none. */
static enum conclave_code find_awaited(struct kv_transaction *transaction, uint32_t number,
                                       struct slice *id)
{
    struct workflow_run first;
    enum conclave_code code = attached_first(transaction, number, ATTACHED_TURN, &first);
    if (code == CONCLAVE_NOT_FOUND) {
        code = attached_first(transaction, number, ATTACHED_PENDING, &first);
    }
    *id = code == CONCLAVE_OK ? first.id : slice_of("", 0);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Sets `takes` to the tracks whose proposals can be attached now. */
static enum conclave_code find_takes(const struct query *query, const struct workflow_run *run,
                                     const struct track *track, struct labels *takes)
{
    struct track_version newest;
    uint64_t now_ms = 0;
    *takes = (struct labels){0};
    if (track->steps[run->step].takes.count == 0) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = query_now(query, &now_ms);
    code = code == CONCLAVE_OK ? track_load(query->transaction, run->track, 0, NULL, &newest)
                               : code;
    if (code == CONCLAVE_OK && newest.version == run->version) {
        code = attached_find_takes(query->transaction, run, track, now_ms, takes);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code write_debate(const struct query *query, const struct workflow_run *run,
                                       const struct track *track, struct buffer *buffer)
{
    struct kv_transaction *transaction = query->transaction;
    struct labels takes;
    struct slice awaited;
    bool has_any = false;
    bool has_options = false;
    bool discusses = run->state == RUN_ACTIVE && run->kind == STEP_DISCUSSION;
    TRY(find_takes(query, run, track, &takes));
    TRY(attached_any(transaction, run->number, ATTACHED_ALL, &has_any));
    if (takes.count == 0 && !has_any) {
        codec_write_nil(buffer);
        return CONCLAVE_OK;
    }
    TRY(find_awaited(transaction, run->number, &awaited));
    TRY(attached_any(transaction, run->number, ATTACHED_OPTIONS, &has_options));
    struct codec_map map = codec_map_begin(buffer);
    bool is_pending = discusses && awaited.size > 0;
    bool waits = is_pending && run->awaits_meeting == 0;
    pair_string_or_nil(buffer, "waits_for", waits ? awaited : slice_of("", 0));
    pair_bool(buffer, "locked",
              (is_pending && !attached_main_is_unheard(run)) ||
                  (has_options && attached_can_lock(run)));
    pair_bool(buffer, "text_locked", is_pending || (has_options && attached_can_lock(run)));
    TRY(write_takes(transaction, &takes, buffer));
    codec_map_end(map);
    return CONCLAVE_OK;
}

enum conclave_code attached_write(const struct query *query, const struct proposal *proposal,
                                  struct buffer *buffer)
{
    struct workflow_run run;
    struct track_version version;
    enum conclave_code code = workflow_run_load(query->transaction, proposal->number, NULL, &run);
    if (store_failed(code)) {
        return code;
    }
    bool is_bound = code == CONCLAVE_OK && run.constitution != 0;
    code = is_bound ? track_load(query->transaction, run.track, run.version, NULL, &version)
                    : CONCLAVE_OK;
    codec_write_text(buffer, "attachment");
    if (code == CONCLAVE_OK && is_bound && run.main != 0) {
        code = write_attachment(query->transaction, &run, &version.track, buffer);
    } else {
        codec_write_nil(buffer);
    }
    codec_write_text(buffer, "debate");
    if (code == CONCLAVE_OK && is_bound) {
        code = write_debate(query, &run, &version.track, buffer);
    } else {
        codec_write_nil(buffer);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* --- The list --- */

struct items {
    query_write_item *write;
    void *context;
};

static enum conclave_code write_item(const struct query *query, void *context, struct slice rest,
                                     struct slice value, struct buffer *item)
{
    const struct items *items = context;
    struct workflow_run run;
    if (rest.size != sizeof(uint32_t)) {
        return CONCLAVE_CORRUPT;
    }
    TRY(workflow_run_load(query->transaction, load_be32(rest.data), NULL, &run));
    return items->write(query, items->context, run.id, value, item);
}

static enum conclave_code find_number(const struct query *query, struct slice id, uint32_t *number)
{
    struct proposal proposal;
    enum conclave_code code = proposal_load(query->transaction, id, &proposal);
    *number = code == CONCLAVE_OK ? proposal.number : 0;
    return code == CONCLAVE_NOT_FOUND
               ? query_refuse(query, CONCLAVE_UNKNOWN_PROPOSAL, "there is no proposal \"%.*s\"",
                              TEXT_ARGUMENTS(id))
               : code;
}

enum conclave_code attached_answer(const struct query *query, struct slice main_id,
                                   struct slice after, uint64_t limit, query_write_item *write,
                                   void *context, const struct buffer *seen)
{
    struct items items = {write, context};
    struct scan scan;
    uint32_t main_number;
    uint32_t last = 0;
    TRY(find_number(query, main_id, &main_number));
    if (after.size > 0) {
        TRY(find_number(query, after, &last));
    }
    attached_scan(&scan, main_number, ATTACHED_ALL);
    struct key key = scan.prefix;
    key_u32(&key, last);
    scan_after(&scan, &key);
    return query_list_matching(query, limit, &scan, write_item, &items, seen);
}

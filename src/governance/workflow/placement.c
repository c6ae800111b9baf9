/* See placement.h. */
#include "governance/workflow/placement.h"

#include <stdio.h>

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/effect/effect.h"
#include "governance/group/group.h"
#include "governance/policy/policy_store.h"
#include "governance/run/workflow_run.h"
#include "governance/state/constitution.h"
#include "governance/state/share.h"
#include "governance/track/track_store.h"
#include "governance/workflow/attached/attached.h"
#include "governance/workflow/attached/option.h"

/* The most tracks on which written effects are tried, because each try runs them. */
#define TRACKS_TRIED 16u

/* A placement in progress. The slices point into the buffers, so they survive trials. */
struct search {
    struct machine_context *context;
    const struct placement_request *request;
    struct placement *placement;
    const msgpack_object *written; /* NULL: the author has written no effects */
    struct buffer author_bytes, track_bytes;
    struct member author;
    struct track_version version; /* of the track in placement->track */
    char default_category[LIMIT_NAME_BYTES + 1];
    char amending_track[LIMIT_ID_BYTES + 1];
};

void placement_copy_text(char *to, size_t size, struct slice text)
{
    ASSERT(text.size < size);
    if (text.size > 0) {
        memcpy(to, text.data, text.size);
    }
    to[text.size] = '\0';
}

struct slice placement_join_names(const struct labels *names, char text[PLACEMENT_NAMES_BYTES])
{
    size_t size = 0;
    for (uint32_t i = 0; i < names->count; i++) {
        ASSERT(names->items[i].size <= LIMIT_ID_BYTES);
        size += (size_t)snprintf(text + size, PLACEMENT_NAMES_BYTES - size, "%s%.*s",
                                 i == 0 ? "" : ", ", (int)names->items[i].size,
                                 (const char *)names->items[i].data);
    }
    return slice_of(text, size);
}

void placement_open(struct placement *placement)
{
    *placement = (struct placement){.version = 0};
    buffer_init(&placement->effects, KV_VALUE_BYTES);
}

void placement_close(struct placement *placement)
{
    buffer_close(&placement->effects);
}

enum conclave_code placement_may_submit(const struct machine_context *context,
                                        const struct track *track, const struct member *member,
                                        bool *may)
{
    struct kv_transaction *transaction = context->transaction;
    const uint64_t now_ms = context->head.time_ms;
    enum conclave_code code = groups_include(transaction, &track->from, member, now_ms, may);
    *may = *may && (member->weight >= track->min_weight || MUTANT(light_author_submits));
    if (code != CONCLAVE_OK || *may || !track->amends || member->status != MEMBER_ACTIVE) {
        return code;
    }
    /* All active members take the place of voters who cannot vote, or have not joined. */
    bool present;
    code = groups_present(transaction, &track->steps[track_find_vote(track)].classes, now_ms,
                          context->head.state_version, &present);
    *may = code == CONCLAVE_OK && !present && !MUTANT(amendment_needs_voters);
    return code;
}

enum conclave_code placement_check_owner(struct machine_context *context, struct slice proposal,
                                         struct slice track_id, const struct track *track,
                                         const struct member *member)
{
    bool may_submit = true;
    if (track->effects.size > 0) {
        return refuse(context, REFUSAL_TRANSFER_FIXED, .proposal = proposal, .track = track_id);
    }
    if (track->of_constitution) {
        TRY(placement_may_submit(context, track, member, &may_submit));
    }
    return may_submit
               ? CONCLAVE_OK
               : refuse(context, REFUSAL_TRANSFER_FROM, .member = member->id, .track = track_id);
}

enum conclave_code placement_policy_version(struct kv_transaction *transaction,
                                            const struct track *track, struct slice category,
                                            uint32_t *version)
{
    enum conclave_code code = CONCLAVE_OK;
    *version = 0;
    for (uint32_t i = 0; code == CONCLAVE_OK && i < track->step_count; i++) {
        struct policy_version policy;
        if (track->steps[i].kind == STEP_VOTE) {
            code =
                policy_load(transaction, track_policy_for(&track->steps[i], category), 0, &policy);
            *version += code == CONCLAVE_OK ? policy.version : 0;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* --- Choosing the track --- */

/* Makes a track of the file the one of the placement. Returns NOT_FOUND if there is none. */
static enum conclave_code take_track(struct search *search, struct slice id)
{
    TRY(track_load(search->context->transaction, id, 0, &search->track_bytes, &search->version));
    COPY_TEXT(search->placement->track, id);
    return CONCLAVE_OK;
}

static enum conclave_code choose_by_category(struct search *search, struct slice category)
{
    struct slice id;
    struct slice named = search->request->track;
    enum conclave_code code = track_of_category(search->context->transaction, category, &id);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(search->context, REFUSAL_CATEGORY_UNKNOWN, .value = category);
    }
    if (code == CONCLAVE_OK && named.size > 0 && !slice_equal(named, id)) {
        return refuse(search->context, REFUSAL_CATEGORY_OF_OTHER_TRACK, .value = category,
                      .track = id, .other = named);
    }
    COPY_TEXT(search->placement->category, category);
    code = code == CONCLAVE_OK ? take_track(search, id) : code;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

static enum conclave_code choose_by_default(struct search *search)
{
    return search->default_category[0] == '\0'
               ? refuse(search->context, REFUSAL_CATEGORY_MISSING)
               : choose_by_category(search, slice_of_text(search->default_category));
}

static enum conclave_code choose_named(struct search *search)
{
    struct slice id = search->request->track;
    const struct track *track = &search->version.track;
    enum conclave_code code = take_track(search, id);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(search->context, REFUSAL_TRACK_NOT_IN_CONSTITUTION, .track = id);
    }
    if (code != CONCLAVE_OK || track->category_count == 0) {
        return code;
    }
    for (uint32_t i = 0; i < track->category_count; i++) {
        if (track_category_equal(track->categories[i], slice_of_text(search->default_category))) {
            return choose_by_default(search);
        }
    }
    return refuse(search->context, REFUSAL_TRACK_NEEDS_CATEGORY, .track = id,
                  .value = track->categories[0]);
}

/* Makes the effects that the proposal has on the chosen track, and checks that they can run. */
static enum conclave_code make_effects(struct search *search)
{
    const struct track *track = &search->version.track;
    struct buffer *effects = &search->placement->effects;
    const struct enactment enactment = {.proposal = search->request->proposal,
                                        .track = slice_of_text(search->placement->track),
                                        .fixed = track->effects.size > 0,
                                        .may = &track->may,
                                        .is_proposed = true};
    buffer_clear(effects);
    if (track->attaches != ATTACHES_NONE) {
        return search->placement->main == 0
                   ? refuse(search->context, REFUSAL_ATTACHED_NEEDS_MAIN, .track = enactment.track)
                   : attached_make_effects(search->context, search->request, track,
                                           search->author.id, search->placement);
    }
    TRY(effects_make(search->context, enactment.track, track, search->author.id,
                     search->request->member, search->written, effects));
    return effects->size > 0 ? effects_check(search->context, &enactment, search->author.id,
                                             buffer_slice(effects))
                             : CONCLAVE_OK;
}

/* Sets `takes` to whether the track is one for written effects, and open to the author. */
static enum conclave_code take_if_open(struct search *search, struct slice id, bool *takes)
{
    const struct track *track = &search->version.track;
    enum conclave_code code = take_track(search, id);
    *takes = false;
    if (code == CONCLAVE_OK && track->category_count == 0 && track->may.count > 0) {
        code = placement_may_submit(search->context, track, &search->author, takes);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Chooses the track of the default category if it is open to the author and allows the written
 * effects. Otherwise returns NOT_FOUND. */
static enum conclave_code choose_default_by_effects(struct search *search)
{
    struct machine_context *context = search->context;
    const struct track *track = &search->version.track;
    bool may = false;
    enum conclave_code code = search->default_category[0] == '\0' ? CONCLAVE_OK
                                                                  : choose_by_default(search);
    if (code == CONCLAVE_OK && search->placement->category[0] != '\0' && track->may.count > 0) {
        code = placement_may_submit(context, track, &search->author, &may);
    }
    if (code == CONCLAVE_OK) {
        code = may ? make_effects(search) : CONCLAVE_NOT_CHAIR;
    }
    if (code != CONCLAVE_NOT_CHAIR) {
        return code;
    }
    search->placement->category[0] = '\0';
    return CONCLAVE_NOT_FOUND;
}

/* Chooses the first track that allows the written effects. The amending track allows all, so it
 * comes last, after that of the default category. */
static enum conclave_code choose_by_effects(struct search *search)
{
    struct key prefix;
    struct scan scan;
    struct slice id;
    uint32_t tried = 0;
    bool takes = false;
    key_begin(&prefix, KEY_TRACK_ID);
    scan_begin(&scan, &prefix);
    enum conclave_code code;
    while ((code = scan_next(search->context->transaction, &scan, &id, NULL)) == CONCLAVE_OK) {
        TRY(take_if_open(search, id, &takes));
        if (!takes || search->version.track.amends) {
            continue;
        }
        if (++tried > TRACKS_TRIED) {
            return refuse(search->context, REFUSAL_TRACK_NOT_NAMED, .limit = TRACKS_TRIED);
        }
        code = make_effects(search);
        if (code != CONCLAVE_NOT_CHAIR) {
            return code;
        }
    }
    code = code == CONCLAVE_NOT_FOUND ? choose_default_by_effects(search) : code;
    if (code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    TRY(take_if_open(search, slice_of_text(search->amending_track), &takes));
    return takes ? CONCLAVE_OK : choose_by_default(search);
}

static enum conclave_code choose_attached(struct search *search)
{
    struct slice id = {0};
    enum conclave_code code =
        attached_choose_track(search->context, search->request, search->placement, &id);
    code = code == CONCLAVE_OK ? take_track(search, id) : code;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

static enum conclave_code choose_track(struct search *search)
{
    const struct placement_request *request = search->request;
    if (request->main.data != NULL) {
        return choose_attached(search);
    }
    if (request->main_revision != 0) {
        return refuse(search->context, REFUSAL_NOT_ATTACHED, .proposal = request->proposal);
    }
    if (request->category.size > 0) {
        return choose_by_category(search, request->category);
    }
    if (request->track.size > 0) {
        return choose_named(search);
    }
    return search->written != NULL ? choose_by_effects(search) : choose_by_default(search);
}

/* --- Checking the proposal on its track --- */

static enum conclave_code check_author(struct search *search)
{
    struct machine_context *context = search->context;
    const struct track *track = &search->version.track;
    struct slice id = slice_of_text(search->placement->track);
    char names[PLACEMENT_NAMES_BYTES];
    bool may = false;
    TRY(placement_may_submit(context, track, &search->author, &may));
    if (may) {
        return CONCLAVE_OK;
    }
    if (track->elects_group.size > 0) {
        return refuse(context, REFUSAL_ELECTION_NOT_BY_HAND, .track = id);
    }
    if (search->author.weight < track->min_weight) {
        return refuse(context, REFUSAL_AUTHOR_WEIGHT, .member = search->author.id,
                      .got = search->author.weight, .least = track->min_weight, .track = id);
    }
    return refuse(context, REFUSAL_TRACK_NOT_FOR_AUTHOR, .member = search->author.id, .track = id,
                  .group = placement_join_names(&track->from, names));
}

/* Refuses a revision that the second owner could not have submitted. */
static enum conclave_code check_co_owner(struct search *search)
{
    struct machine_context *context = search->context;
    const struct placement_request *request = search->request;
    struct slice id = slice_of_text(search->placement->track);
    struct member member;
    TRY(member_load(context->transaction, request->co_owner, &member));
    if (member.status == MEMBER_APPLICANT && request->replaces->count > 0) {
        return refuse(context, REFUSAL_TRACK_REPLACES_NOTHING, .track = id);
    }
    return placement_check_owner(context, request->proposal, id, &search->version.track, &member);
}

static enum conclave_code check_content(struct search *search)
{
    struct machine_context *context = search->context;
    const struct placement *placement = search->placement;
    const struct track *track = &search->version.track;
    const struct replaces *replaces = search->request->replaces;
    struct slice id = slice_of_text(placement->track);
    bool is_option = track->attaches == ATTACHES_OPTION && placement->main != 0;
    if (replaces->count > 0 &&
        (placement->of_applicant || (track->effects.size > 0 && !is_option))) {
        return refuse(context, REFUSAL_TRACK_REPLACES_NOTHING, .track = id);
    }
    if (search->request->main_title.data != nullptr && track->attaches != ATTACHES_AMEND) {
        return refuse(context, REFUSAL_NOT_AMENDMENT, .proposal = search->request->proposal);
    }
    TRY(is_option
            ? option_check_replaces(context, placement->main, replaces)
            : placement_check_replaces(context, id, slice_of_text(placement->category), replaces));
    TRY(make_effects(search));
    if (track->category_count == 0 && placement->effects.size == 0 && replaces->count == 0) {
        return refuse(context, REFUSAL_TRACK_NEEDS_EFFECTS, .track = id);
    }
    return CONCLAVE_OK;
}

/* Completes the placement. The effects have passed their check, so the member's id is valid. */
static enum conclave_code finish(struct search *search)
{
    struct kv_transaction *transaction = search->context->transaction;
    struct placement *placement = search->placement;
    const struct track *track = &search->version.track;
    struct slice member = search->request->member;
    bool key_ended;
    placement->version = search->version.version;
    placement->amends = track->amends;
    placement->is_heavy |= track->amends;
    COPY_TEXT(placement->member, member);
    enum conclave_code code = placement_policy_version(
        transaction, track, slice_of_text(placement->category), &placement->policy_version);
    if (code == CONCLAVE_OK && track->recuse && member.size > 0 && placement->recused == 0) {
        code = member_find(transaction, member, &placement->recused, &key_ended);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code; /* the effects admit the member */
}

/* Refuses another proposal of the author on the track. */
static enum conclave_code check_max_open(struct search *search)
{
    struct machine_context *context = search->context;
    struct slice track = slice_of_text(search->placement->track);
    struct key share;
    bool full = false;
    uint32_t limit = search->version.track.max_open;
    share_key(&share, SHARE_TRACK_PROPOSALS, search->author.number);
    key_bytes(&share, track);
    enum conclave_code code = share_is_full(context->transaction, &share, limit, &full);
    return full ? refuse(context, REFUSAL_TRACK_MAX_OPEN, .track = track, .limit = limit) : code;
}

/* Refuses an applicant's second undecided proposal. If `by_sort`, the track is chosen, and the
 * applicant can have one proposal on a track that admits its author, and one on another track. */
static enum conclave_code check_only_application(struct search *search, bool by_sort)
{
    struct kv_transaction *transaction = search->context->transaction;
    struct scan scan;
    struct workflow_run open;
    struct workflow_view view;
    workflow_run_scan(&scan, LIST_APPLICATIONS, search->author.number);
    enum conclave_code code;
    while ((code = workflow_run_next(transaction, &scan, &open)) == CONCLAVE_OK) {
        TRY(workflow_view_load(transaction, open.number, &view));
        if (!by_sort || (view.version.track.admits == search->version.track.admits &&
                         !slice_equal(open.id, search->request->proposal))) {
            return refuse(search->context, REFUSAL_APPLICATION_OPEN, .proposal = open.id);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code search_open(struct search *search)
{
    struct machine_context *context = search->context;
    const struct placement_request *request = search->request;
    struct constitution constitution;
    bool has_effects = request->effects != NULL && request->effects->via.array.size > 0;
    search->written = has_effects ? request->effects : NULL;
    buffer_init(&search->author_bytes, KV_VALUE_BYTES);
    buffer_init(&search->track_bytes, KV_VALUE_BYTES);
    enum conclave_code code = constitution_load(context->transaction, 0, &constitution);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    COPY_TEXT(search->default_category, constitution.default_category);
    COPY_TEXT(search->amending_track, constitution.amending_track);
    code = member_load_copy(context->transaction, request->author, &search->author_bytes,
                            &search->author);
    search->placement->of_applicant = code == CONCLAVE_OK &&
                                      search->author.status == MEMBER_APPLICANT;
    return code == CONCLAVE_OK && request->member.size > 0
               ? check_id(context, "member", request->member)
               : code;
}

/* Chooses the track, checks the proposal against it, and completes the placement. */
static enum conclave_code search_place(struct search *search, struct slice was_on, bool counted,
                                       bool postponed)
{
    const struct placement *placement = search->placement;
    bool by_sort = search->context->head.state_version >= STATE_VERSION_6;
    if (placement->of_applicant && !by_sort && was_on.size == 0) {
        TRY(check_only_application(search, false));
    }
    TRY(choose_track(search));
    if (placement->of_applicant && by_sort && counted && !slice_is_text(was_on, placement->track)) {
        TRY(check_only_application(search, true));
    }
    if (search->request->co_owner == 0 || member_contributes(&search->author)) {
        TRY(check_author(search));
    }
    if (search->request->co_owner != 0) {
        TRY(check_co_owner(search));
    }
    if (counted && (postponed || !slice_is_text(was_on, placement->track))) {
        TRY(check_max_open(search));
    }
    TRY(check_content(search));
    return finish(search);
}

/* Places a proposal. `was_on` is its track so far, or empty if it is new. If `counted`, checks
 * `max_open` for a proposal that does not count on the chosen track yet, because it is new, was on
 * another track, or is postponed. */
static enum conclave_code place(struct machine_context *context,
                                const struct placement_request *request, struct slice was_on,
                                bool counted, bool postponed, struct placement *placement)
{
    struct search search = {.context = context, .request = request, .placement = placement};
    enum conclave_code code = search_open(&search);
    if (code == CONCLAVE_OK) {
        code = search_place(&search, was_on, counted, postponed);
    }
    buffer_close(&search.author_bytes);
    buffer_close(&search.track_bytes);
    return code;
}

enum conclave_code placement_for_submit(struct machine_context *context,
                                        const struct placement_request *request,
                                        struct placement *placement)
{
    return place(context, request, slice_of("", 0), true, false, placement);
}

/* --- Placing again --- */

/* Copies of what the newest revision of a proposal has. */
struct kept {
    char main[LIMIT_ID_BYTES + 1];
    char track[LIMIT_ID_BYTES + 1];
    char member[LIMIT_ID_BYTES + 1];
    char main_title[LIMIT_TITLE_BYTES + 1];
    uint32_t outdated;     /* the replaced revision for which an amendment was written, or 0 */
    struct buffer effects; /* only if the author has written them */
    struct codec_tree tree;
    bool postponed;
};

static enum conclave_code keep_attached(const struct machine_context *context,
                                        const struct workflow_run *run, struct slice effects,
                                        struct kept *kept)
{
    struct workflow_view view;
    enum conclave_code code = workflow_view_load(context->transaction, run->main, &view);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    COPY_TEXT(kept->main, view.run.id);
    TRY(attached_new_title(effects, kept->main_title));
    TRY(attached_carried(effects, &kept->effects));
    if (context->head.state_version >= STATE_VERSION_8 && run->attaches == ATTACHES_AMEND &&
        run->main_revision != view.proposal.revision) {
        bool left_alone = false;
        kept->outdated = run->main_revision;
        TRY(attached_left_effects(context->transaction, run, view.run.id, &left_alone));
        if (left_alone) {
            /* It takes the present ones, so that it undoes no later change of them. */
            buffer_clear(&kept->effects);
            return CONCLAVE_OK;
        }
    }
    if (kept->effects.size == 0) {
        codec_write_array(&kept->effects, 0);
    }
    TRY(kept->effects.status);
    return codec_parse(&kept->tree, buffer_slice(&kept->effects));
}

static enum conclave_code load_kept(struct machine_context *context,
                                    const struct proposal *proposal, struct kept *kept)
{
    struct kv_transaction *transaction = context->transaction;
    struct workflow_run run;
    struct track_version version;
    struct proposal_revision revision;
    struct slice effects;
    enum conclave_code code = workflow_run_load(transaction, proposal->number, NULL, &run);
    if (code == CONCLAVE_NOT_FOUND) { /* the sweep is about to withdraw it */
        return refuse(context, REFUSAL_PROPOSAL_WITHOUT_TRACK, .proposal = proposal->id);
    }
    if (code == CONCLAVE_OK) {
        code = track_load(transaction, run.track, run.version, NULL, &version);
    }
    if (code == CONCLAVE_OK) {
        code = proposal_revision_load(transaction, proposal->number, proposal->revision, &revision);
    }
    if (code == CONCLAVE_OK) {
        code = effects_load(transaction, proposal->id, proposal->revision, &effects);
    }
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    kept->postponed = run.state == RUN_POSTPONED;
    COPY_TEXT(kept->track, run.track);
    COPY_TEXT(kept->member, revision.member);
    if (run.main != 0) {
        return keep_attached(context, &run, effects, kept);
    }
    if (effects.size == 0 || version.track.effects.size > 0) {
        return CONCLAVE_OK;
    }
    buffer_append(&kept->effects, effects.data, effects.size);
    TRY(kept->effects.status);
    return codec_parse(&kept->tree, buffer_slice(&kept->effects));
}

/* Names both owners in the request if the second one has sent it, or is the only one left. */
static enum conclave_code name_owners(struct kv_transaction *transaction, uint32_t proposal,
                                      struct placement_request *request)
{
    struct workflow_run run;
    struct member author;
    TRY(workflow_run_load(transaction, proposal, NULL, &run));
    TRY(member_load(transaction, run.author, &author));
    if (request->author == run.partner || !member_contributes(&author)) {
        request->author = run.author;
        request->co_owner = run.partner;
    }
    return CONCLAVE_OK;
}

enum conclave_code placement_for_revision(struct machine_context *context,
                                          const struct proposal *proposal,
                                          const struct placement_request *changes, bool counted,
                                          struct placement *placement)
{
    struct placement_request request = *changes;
    struct kept kept = {.track = ""};
    if (proposal->co_owner.size > 0) {
        TRY(name_owners(context->transaction, proposal->number, &request));
    }
    buffer_init(&kept.effects, KV_VALUE_BYTES);
    enum conclave_code code = load_kept(context, proposal, &kept);
    request.category = changes->category.data != NULL ? changes->category : proposal->category;
    if (request.category.size == 0 && proposal->category.size == 0) {
        request.track = slice_of_text(kept.track);
    }
    if (request.member.data == NULL && track_category_equal(request.category, proposal->category)) {
        request.member = slice_of_text(kept.member);
    }
    if (kept.main[0] != '\0') {
        request.main = slice_of_text(kept.main);
    }
    if (request.main_title.data == nullptr && kept.main_title[0] != '\0') {
        request.main_title = slice_of_text(kept.main_title);
    }
    /* The old text would undo whatever has changed in the main proposal since. */
    if (code == CONCLAVE_OK && kept.outdated != 0 && request.keeps_text) {
        code = refuse(context, REFUSAL_ATTACHED_OUTDATED, .proposal = request.main,
                      .expected = kept.outdated);
    }
    if (request.effects == NULL && kept.effects.size > 0) {
        request.effects = &kept.tree.root;
    }
    if (code == CONCLAVE_OK) {
        code =
            place(context, &request, slice_of_text(kept.track), counted, kept.postponed, placement);
    }
    codec_tree_close(&kept.tree);
    buffer_close(&kept.effects);
    return code;
}

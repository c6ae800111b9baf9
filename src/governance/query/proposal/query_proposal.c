/* proposal.get and proposal.list. Bodies are read from the log. */
#include "common/base/state_version.h"
#include "common/schema/proposal.h"
#include "governance/effect/effect_store.h"
#include "governance/proposal/proposal.h"
#include "governance/proposal/standing.h"
#include "governance/proposal/unvoted.h"
#include "governance/query/proposal/query_attached.h"
#include "governance/query/proposal/query_matter.h"
#include "governance/query/proposal/query_run.h"
#include "governance/query/proposal/query_standing.h"
#include "governance/query/proposal/underway.h"
#include "governance/state/head.h"
#include "governance/state/query.h"
#include "governance/state/recent.h"
#include "governance/text/withheld.h"
#include "governance/workflow/election/election.h"

static enum conclave_code load_revision(const struct query *query, const struct proposal *proposal,
                                        uint32_t number, struct proposal_revision *revision)
{
    enum conclave_code code =
        proposal_revision_load(query->transaction, proposal->number, number, revision);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

static void write_origin(struct buffer *buffer, const struct proposal_origin *origin)
{
    codec_write_text(buffer, "imported");
    struct codec_map map = codec_map_begin(buffer);
    if (origin->author.size > 0) {
        pair_string(buffer, "author", origin->author);
    }
    if (origin->date.size > 0) {
        pair_string(buffer, "date", origin->date);
    }
    codec_map_end(map);
}

static enum conclave_code write_pairs(const struct query *query, struct reviewers_known *known,
                                      struct buffer *buffer, const struct proposal *proposal)
{
    struct proposal_revision revision;
    struct slice effects;
    TRY(load_revision(query, proposal, proposal->revision, &revision));
    TRY(effects_load(query->transaction, proposal->id, proposal->revision, &effects));
    pair_string(buffer, "id", proposal->id);
    pair_u64(buffer, "number", proposal->number);
    pair_string(buffer, "title", proposal->title);
    pair_string(buffer, "category", proposal->category);
    pair_string(buffer, "author", proposal->author);
    if (proposal->co_owner.size > 0) {
        pair_string(buffer, "co_owner", proposal->co_owner);
    } else if (proposal->offered_to.size > 0) {
        pair_string(buffer, "offered_to", proposal->offered_to);
    }
    pair_text(buffer, "stage", proposal_stage_name(proposal->stage));
    pair_u64(buffer, "revision", proposal->revision);
    pair_bytes(buffer, "sha256", slice_of(proposal->sha256, PROPOSAL_SHA256_BYTES));
    pair_u64(buffer, "index", proposal->index);
    pair_u64(buffer, "time", proposal->time_ms);
    pair_u64(buffer, "revised", revision.time_ms);
    if (revision.origin.is_imported) {
        write_origin(buffer, &revision.origin);
    }
    pair_string_or_nil(buffer, "poll", proposal->poll);
    codec_write_text(buffer, "effects");
    effects_write(buffer, effects);
    pair_string_or_nil(buffer, "member", revision.member);
    TRY(query_write_matter(query, buffer, proposal, proposal->revision));
    TRY(query_write_standing(query, buffer, proposal));
    TRY(election_write(query->transaction, proposal->number, buffer));
    TRY(attached_write(query, proposal, buffer));
    return workflow_write(query, known, proposal, buffer);
}

/* Writes the body of a revision, from the command that contains it. With `brief`, writes nil. */
static enum conclave_code write_body(const struct query *query,
                                     const struct proposal_revision *revision, bool brief)
{
    if (brief || query->log == NULL) {
        pair_string_or_nil(query->answer, "body", (struct slice){0});
        return CONCLAVE_OK;
    }
    if (revision->author.size == 0) { /* an election has no author and no body */
        pair_text(query->answer, "body", "");
        return CONCLAVE_OK;
    }
    return query_pair_logged(query, query->answer, "body", "body", revision->body_index,
                             revision->body_position);
}

static enum conclave_code write_history(const struct query *query, const struct proposal *proposal)
{
    struct buffer *answer = query->answer;
    codec_write_text(answer, "history");
    codec_write_array(answer, proposal->revision);
    for (uint32_t i = 1; i <= proposal->revision; i++) {
        struct proposal_revision revision;
        TRY(load_revision(query, proposal, i, &revision));
        struct codec_map map = codec_map_begin(answer);
        pair_u64(answer, "revision", i);
        pair_string(answer, "title", revision.title);
        pair_string(answer, "category", revision.category);
        pair_bytes(answer, "sha256", slice_of(revision.sha256, PROPOSAL_SHA256_BYTES));
        pair_string(answer, "author", revision.author);
        pair_u64(answer, "index", revision.index);
        pair_u64(answer, "time", revision.time_ms);
        codec_map_end(map);
    }
    return CONCLAVE_OK;
}

/* Loads revision `number`, or the newest if 0, and copies its title, category and hash to
 * `proposal`. */
static enum conclave_code load_shown(const struct query *query, uint64_t number,
                                     struct proposal *proposal, struct proposal_revision *revision)
{
    if (number > proposal->revision) {
        return query_refuse(query, CONCLAVE_UNKNOWN_PROPOSAL,
                            "proposal \"%.*s\" has no revision %llu: the newest is %u",
                            TEXT_ARGUMENTS(proposal->id), (unsigned long long)number,
                            proposal->revision);
    }
    uint32_t wanted = number == 0 ? proposal->revision : (uint32_t)number;
    TRY(load_revision(query, proposal, wanted, revision));
    proposal->title = revision->title;
    proposal->category = revision->category;
    memcpy(proposal->sha256, revision->sha256, PROPOSAL_SHA256_BYTES);
    return CONCLAVE_OK;
}

enum conclave_code query_proposal_get(const struct query *query)
{
    struct proposal_get_params params;
    struct proposal proposal;
    struct proposal_revision revision = {0};
    TRY(query_decode(query, &params));
    enum conclave_code code = proposal_load(query->transaction, params.id, &proposal);
    if (code == CONCLAVE_NOT_FOUND) {
        return query_refuse(query, CONCLAVE_UNKNOWN_PROPOSAL, "there is no proposal \"%.*s\"",
                            TEXT_ARGUMENTS(params.id));
    }
    TRY(code);
    TRY(load_shown(query, params.revision, &proposal, &revision));
    uint32_t newest = proposal.revision;
    proposal.revision = params.revision == 0 ? newest : (uint32_t)params.revision;
    query_begin_shape(query);
    TRY(write_pairs(query, NULL, query->answer, &proposal));
    TRY(write_body(query, &revision, params.brief));
    proposal.revision = newest;
    return write_history(query, &proposal);
}

/* --- proposal.list --- */

/* The context of write_proposal. */
struct proposal_items {
    struct buffer seen;  /* id of the current proposal */
    struct slice search; /* only proposals with this text; empty: all */
    int stage;           /* only proposals in this stage; 0: all */
    bool underway;       /* only proposals that are underway */
    bool unvoted;        /* only proposals that are in force without a decision */
    uint64_t since_ms;   /* only proposals that were submitted at this time or later */
    uint64_t until_ms;   /* only proposals that were submitted before this time */
    struct reviewers_known reviewers;
};

static bool has_text(struct slice text, struct slice wanted)
{
    for (size_t at = 0; at + wanted.size <= text.size; at++) {
        size_t same = 0;
        while (same < wanted.size &&
               slice_lower_case(text.data[at + same]) == slice_lower_case(wanted.data[same])) {
            same++;
        }
        if (same == wanted.size) {
            return true;
        }
    }
    return false;
}

/* Does not search withheld texts, or a series of searches would spell them out. */
static enum conclave_code is_found(const struct query *query, const struct proposal *proposal,
                                   struct slice search, bool *found)
{
    const struct slice texts[] = {proposal->title, proposal->category};
    enum conclave_code code = CONCLAVE_OK;
    *found = has_text(proposal->id, search) || has_text(proposal->author, search);
    for (size_t i = 0; code == CONCLAVE_OK && !*found && i < sizeof texts / sizeof texts[0]; i++) {
        bool withheld = true;
        if (has_text(texts[i], search)) {
            code = query_withheld(query, texts[i], proposal->author, &withheld);
        }
        *found = !withheld;
    }
    return code;
}

static enum conclave_code is_unvoted(const struct query *query, struct slice id, bool *unvoted)
{
    struct standing standing;
    enum conclave_code code = standing_load(query->transaction, id, &standing);
    *unvoted = code == CONCLAVE_OK && !standing_has_decision(&standing) &&
               standing.replaced_by[0] == '\0';
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code write_proposal(const struct query *query, void *context, struct slice id,
                                         struct slice value, struct buffer *item)
{
    struct proposal_items *items = context;
    struct proposal proposal;
    (void)value;
    buffer_clear(&items->seen);
    buffer_append(&items->seen, id.data, id.size);
    enum conclave_code code = proposal_load(query->transaction, id, &proposal);
    bool wanted = code == CONCLAVE_OK && (items->stage == 0 || items->stage == (int)proposal.stage);
    if (wanted && items->underway) {
        code = underway_is(query->transaction, &proposal, &wanted);
    }
    TRY(code);
    if (wanted && items->unvoted) {
        TRY(is_unvoted(query, id, &wanted));
    }
    if (wanted && items->search.size > 0) {
        TRY(is_found(query, &proposal, items->search, &wanted));
    }
    if (wanted && proposal.time_ms >= items->since_ms && proposal.time_ms < items->until_ms) {
        TRY(write_pairs(query, &items->reviewers, item, &proposal));
    }
    return CONCLAVE_OK;
}

/* Answers with a page in the order of ids. `stage` is 0 for all proposals. */
static enum conclave_code list_by_id(const struct query *query,
                                     const struct proposal_list_params *params, int stage,
                                     struct proposal_items *items)
{
    struct key prefix;
    struct scan scan;
    key_begin(&prefix, stage == 0 ? KEY_PROPOSAL : KEY_PROPOSAL_STAGE);
    if (stage != 0) {
        key_u8(&prefix, (uint8_t)stage);
    }
    scan_begin(&scan, &prefix);
    TRY(query_scan_after(query, &scan, params->after));
    return query_list_matching(query, params->limit, &scan, write_proposal, items, &items->seen);
}

enum conclave_code query_proposal_list(const struct query *query)
{
    struct proposal_list_params params;
    bool recent = false;
    TRY(query_decode(query, &params));
    if (params.recent) {
        TRY(recent_exists(query, &recent));
    }
    int stage = params.stage.data == NULL ? 0 : proposal_stage_from_name(params.stage);
    if (params.stage.data != NULL && stage == 0) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST,
                            "stage \"%.*s\" is not submitted, voting, accepted, rejected, "
                            "revision or withdrawn",
                            TEXT_ARGUMENTS(params.stage));
    }
    stage = stage == 0 && params.unvoted ? PROPOSAL_ACCEPTED : stage;
    struct proposal_items items = {.search = params.search,
                                   .stage = stage,
                                   .underway = params.underway,
                                   .unvoted = params.unvoted,
                                   .since_ms = params.since == SCHEMA_ABSENT ? 0 : params.since,
                                   .until_ms = params.until};
    struct recent_range range = {RECENT_PROPOSALS, (uint32_t)stage, items.since_ms,
                                 items.until_ms,   params.after,    params.limit};
    uint32_t version = 0;
    if (params.unvoted) {
        TRY(head_state_version(query->transaction, &version));
    }
    if (version >= STATE_VERSION_6) {
        stage = UNVOTED_STAGE;
        range.list = RECENT_UNVOTED;
        range.group = 0;
    }
    buffer_init(&items.seen, LIMIT_ID_BYTES);
    enum conclave_code code;
    if (params.main.data != NULL) {
        code = attached_answer(query, params.main, params.after, params.limit, write_proposal,
                               &items, &items.seen);
    } else if (recent) {
        code = recent_answer(query, &range, write_proposal, &items);
    } else if (params.underway && stage == 0) {
        code = underway_answer(query, params.after, params.limit, write_proposal, &items);
    } else {
        code = list_by_id(query, &params, stage, &items);
    }
    buffer_close(&items.seen);
    return code;
}

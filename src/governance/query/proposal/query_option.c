/* See query_option.h. */
#include "governance/query/proposal/query_option.h"

#include "governance/effect/effect_store.h"
#include "governance/member/member.h"
#include "governance/query/proposal/query_standing.h"
#include "governance/workflow/attached/attached.h"
#include "governance/workflow/attached/slate_vote.h"

enum conclave_code option_write_effects(const struct query *query, const struct poll_option *option,
                                        struct slice main_id, struct buffer *buffer)
{
    struct buffer effects;
    buffer_init(&effects, KV_VALUE_BYTES);
    enum conclave_code code = option_effects(query->transaction, option->proposal,
                                             option->proposal_revision,
                                             slice_equal(option->proposal, main_id), &effects);
    codec_write_text(buffer, "effects");
    effects_write(buffer, buffer_slice(&effects));
    buffer_close(&effects);
    return code == CONCLAVE_OK
               ? query_write_replaces(query, buffer, option->proposal, option->proposal_revision)
               : code;
}

/* Sets `fits` to whether a slate that is drawn up now would have the qualified option. */
static enum conclave_code find_fits(struct kv_transaction *transaction,
                                    const struct workflow_run *run, bool *fits)
{
    struct machine_context context = {.transaction = transaction};
    struct scan scan;
    struct workflow_run next;
    uint32_t places = 0;
    uint32_t reads = 0;
    struct workflow_view view;
    enum conclave_code code = workflow_view_load(transaction, run->main, &view);
    if (code == CONCLAVE_OK) {
        code =
            slate_count_places(transaction, &view.version.track, view.proposal.category, &places);
    }
    *fits = false;
    attached_scan(&scan, run->main, ATTACHED_OPTIONS);
    for (uint32_t place = run->nominee != 0 ? 0 : 1; !*fits && place < places; place++) {
        code = slate_next_option(&context, &view.version.track, &scan, &reads, &next);
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
        }
        *fits = next.number == run->number;
    }
    return code;
}

/* Sets `place` to the word that says whether a qualified option is on the ballot. It is "" for an
 * option that has not qualified. */
static enum conclave_code find_place(struct kv_transaction *transaction,
                                     const struct workflow_run *run, const char **place)
{
    struct slate slate;
    bool fits = false;
    *place = "";
    if (!option_is_qualified(run)) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = slate_load(transaction, run->main, &slate);
    if (code != CONCLAVE_NOT_FOUND) {
        *place = slate_find(&slate, run->id) < slate.count ? "fixed" : "left_out";
        return code;
    }
    code = find_fits(transaction, run, &fits);
    *place = fits ? "ready" : "outside";
    return code;
}

/* Sets `aside` to why a qualified option is not on the next ballot, or to "" if its place says
 * all. */
static enum conclave_code find_aside(struct kv_transaction *transaction,
                                     const struct workflow_run *run, const char **aside)
{
    struct slate slate;
    struct member nominee;
    enum conclave_code code = slate_load(transaction, run->main, &slate);
    if (store_failed(code)) {
        return code;
    }
    const uint32_t index = slate_find(&slate, run->id);
    *aside = "";
    if (index < slate.from) {
        *aside = "won";
    } else if (slate.decided == 0 && index >= slate.to && index < slate.count) {
        *aside = "out";
    } else if (index == slate.count && run->nominee != 0) {
        TRY(member_load(transaction, run->nominee, &nominee));
        if (nominee.status == MEMBER_RETIRED || nominee.status == MEMBER_REVOKED) {
            *aside = "out";
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code write_option(struct kv_transaction *transaction,
                                       const struct workflow_run *run, struct buffer *pairs)
{
    char candidate[LIMIT_ID_BYTES + 1];
    const char *place = "";
    TRY(option_candidate(transaction, run->id, candidate));
    TRY(find_place(transaction, run, &place));
    const char *aside = "";
    if (option_is_qualified(run)) {
        TRY(find_aside(transaction, run, &aside));
    }
    codec_write_text(pairs, "option");
    struct codec_map map = codec_map_begin(pairs);
    pair_string_or_nil(pairs, "member", slice_of_text(candidate));
    pair_u64(pairs, "sponsors", run->sponsors);
    pair_string_or_nil(pairs, "place", slice_of_text(place));
    if (aside[0] != '\0') {
        pair_text(pairs, "aside", aside);
    }
    codec_map_end(map);
    return CONCLAVE_OK;
}

static void write_range(struct buffer *pairs, const char *key, const struct slate *slate,
                        uint32_t from, uint32_t to)
{
    codec_write_text(pairs, key);
    codec_write_array(pairs, to - from);
    for (uint32_t i = from; i < to; i++) {
        struct codec_map map = codec_map_begin(pairs);
        pair_text(pairs, "proposal", slate->options[i].proposal);
        pair_string_or_nil(pairs, "member", slice_of_text(slate->options[i].candidate));
        codec_map_end(map);
    }
}

enum conclave_code option_write_step(struct kv_transaction *transaction,
                                     const struct workflow_run *run, struct buffer *pairs)
{
    struct slate slate;
    if (run->attaches == ATTACHES_OPTION) {
        return write_option(transaction, run, pairs);
    }
    enum conclave_code code = run->constitution != 0 && run->kind == STEP_VOTE
                                  ? slate_load(transaction, run->number, &slate)
                                  : CONCLAVE_NOT_FOUND;
    if (code != CONCLAVE_OK || (slate.casting == 0 && slate.runoff_after == 0)) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    const bool is_runoff = slate.runoff_after != 0;
    codec_write_text(pairs, is_runoff ? "runoff" : "casting");
    struct codec_map map = codec_map_begin(pairs);
    write_range(pairs, "won", &slate, 0, slate.from);
    write_range(pairs, is_runoff ? "finalists" : "tied", &slate, slate.from, slate.to);
    pair_u64(pairs, "seats", slate.seats);
    codec_map_end(map);
    return CONCLAVE_OK;
}

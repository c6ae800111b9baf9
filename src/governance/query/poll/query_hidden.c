/* See query_hidden.h. Also answers the query trustee.work. */
#include "governance/query/poll/query_hidden.h"

#include "common/base/mutant.h"
#include "common/schema/hidden.h"
#include "governance/hidden/hidden.h"
#include "governance/query/poll/query_poll.h"
#include "governance/query/query_member.h"
#include "governance/trustee/ceremony.h"

static bool has_place(uint32_t set, uint32_t place)
{
    return (set >> place & 1u) != 0;
}

/* Returns the trustees who have done what the present phase needs. Until the close, that is their
 * part in the ceremony. */
static uint32_t answered_of(const struct poll_hidden *hidden, const struct ceremony *ceremony)
{
    return hidden->phase <= PHASE_OPEN ? ceremony->answered : hidden->answered;
}

static enum conclave_code write_trustee(const struct query *query, struct buffer *buffer,
                                        const struct poll_hidden *hidden,
                                        const struct ceremony *ceremony, uint32_t place,
                                        struct slice *operator_id)
{
    struct member member;
    struct member runner;
    struct trustee trustee;
    uint32_t number = hidden->trustees.members[place];
    TRY(member_load(query->transaction, number, &member));
    TRY(trustee_load(query->transaction, number, &trustee));
    TRY(member_load(query->transaction, trustee.operator_member, &runner));
    *operator_id = runner.id;
    struct codec_map map = codec_map_begin(buffer);
    pair_string(buffer, "id", member.id);
    pair_string(buffer, "operator", runner.id);
    pair_bool(buffer, "seated", has_place(ceremony->seated, place));
    pair_bool(buffer, "answered", has_place(answered_of(hidden, ceremony), place));
    codec_map_end(map);
    return CONCLAVE_OK;
}

/* Writes `trustees` and `one_operator`. */
static enum conclave_code write_trustees(const struct query *query, struct buffer *buffer,
                                         const struct poll_hidden *hidden,
                                         const struct ceremony *ceremony)
{
    struct slice operators[LIMIT_TRUSTEES] = {0};
    struct slice one = slice_of("", 0);
    enum conclave_code code = CONCLAVE_OK;
    codec_write_text(buffer, "trustees");
    codec_write_array(buffer, hidden->trustees.count);
    for (uint32_t i = 0; code == CONCLAVE_OK && i < hidden->trustees.count; i++) {
        uint32_t runs = 0;
        code = write_trustee(query, buffer, hidden, ceremony, i, &operators[i]);
        for (uint32_t j = 0; j <= i; j++) {
            runs += slice_equal(operators[j], operators[i]) ? 1 : 0;
        }
        one = runs >= trustees_need(hidden->trustees.count) ? operators[i] : one;
    }
    pair_string_or_nil(buffer, "one_operator", one);
    return code;
}

static void write_keys(struct buffer *buffer, const struct poll_hidden *hidden)
{
    codec_write_text(buffer, "key");
    if (hidden->ready_at_ms == 0) {
        codec_write_nil(buffer);
    } else {
        codec_write_bytes(buffer, slice_of(hidden->key, sizeof hidden->key));
    }
    codec_write_text(buffer, "secret_keys");
    codec_write_array(buffer, hidden->secret_count);
    for (uint32_t i = 0; i < hidden->secret_count; i++) {
        codec_write_bytes(buffer, slice_of(hidden->secrets[i], HIDDEN_WORD_BYTES));
    }
}

enum conclave_code query_write_hidden(const struct query *query, struct buffer *buffer,
                                      const struct poll *poll)
{
    const struct poll_hidden *hidden = &poll->hidden;
    struct ceremony ceremony;
    TRY(hidden_load_ceremony(query->transaction, poll->number, &ceremony));
    uint32_t need = trustees_need(hidden->trustees.count);
    uint32_t seats = ceremony_count(ceremony.seated);
    codec_write_text(buffer, "hidden");
    struct codec_map map = codec_map_begin(buffer);
    pair_text(buffer, "mode", hiding_name(hidden->hiding.mode));
    pair_text(buffer, "phase", poll_phase_name(hidden->phase));
    pair_u64(buffer, "round", hidden->round);
    pair_u64(buffer, "attempt", ceremony.attempt);
    pair_u64(buffer, "need", need);
    TRY(write_trustees(query, buffer, hidden, &ceremony));
    pair_u64(buffer, "may_lose", seats > need ? seats - need : 0);
    pair_u64(buffer, "least", hidden->hiding.least);
    pair_u64(buffer, "open_within_ms", hidden->hiding.open_within_ms);
    pair_time_or_nil(buffer, "open_by", hidden->open_by_ms);
    pair_time_or_nil(buffer, "closed_at", hidden->closed_at_ms);
    pair_time_or_nil(buffer, "second_for_ms", hidden->hiding.second_for_ms);
    pair_u64(buffer, "revisions", hidden->revisions);
    write_keys(buffer, hidden);
    pair_u64(buffer, "void", hidden->void_count);
    codec_map_end(map);
    return CONCLAVE_OK;
}

enum conclave_code query_write_hidden_decision(const struct query *query, struct buffer *buffer,
                                               const struct poll *poll, uint32_t question)
{
    const struct poll_hidden *hidden = &poll->hidden;
    bool ranked = poll->questions[question].policy.rule.method >= TALLY_RANKED;
    codec_write_text(buffer, "hidden");
    struct codec_map map = codec_map_begin(buffer);
    pair_text(buffer, "mode", hiding_name(hidden->hiding.mode));
    pair_u64(buffer, "void", hidden->void_count);
    pair_u64(buffer, "illegal", ranked ? hidden->illegal : 0);
    pair_u64(buffer, "changed", hidden->changed[question]);
    codec_write_text(buffer, "first");
    if (hidden->round == 1) {
        codec_write_nil(buffer);
    } else {
        TRY(query_write_first_tally(query, buffer, poll, question));
    }
    codec_map_end(map);
    return CONCLAVE_OK;
}

/* --- trustee.work --- */

struct work_items {
    uint32_t trustee; /* member number */
    struct poll *poll;
};

/* Returns the command that the poll waits for from this trustee, or "". */
static const char *find_due(const struct poll_hidden *hidden, const struct ceremony *ceremony,
                            uint32_t place)
{
    if (hidden->phase == PHASE_PREPARING) {
        return ceremony_due(ceremony, place) ? ceremony_stage_name(ceremony->stage) : "";
    }
    if ((hidden->phase != PHASE_OPENING && !MUTANT(share_due_before_close)) ||
        poll_hidden_has_secret(hidden) || !has_place(ceremony->seated, place) ||
        has_place(hidden->answered, place)) {
        return "";
    }
    return hidden->hiding.mode == HIDING_SECRET ? "count" : "share";
}

static enum conclave_code write_work(const struct query *query, void *context, struct slice id,
                                     struct slice value, struct buffer *item)
{
    const struct work_items *items = context;
    const struct poll_hidden *hidden = &items->poll->hidden;
    struct ceremony ceremony;
    enum conclave_code code =
        value.size == sizeof(uint32_t)
            ? poll_load_head(query->transaction, load_be32(value.data), items->poll)
            : CONCLAVE_CORRUPT;
    uint32_t place = poll_hidden_place(hidden, items->trustee);
    if (code != CONCLAVE_OK || place == UINT32_MAX) {
        return code;
    }
    TRY(hidden_load_ceremony(query->transaction, items->poll->number, &ceremony));
    const char *closed_by = hidden->closer_size > 0 ? "chair" : "deadline";
    pair_string(item, "poll", id);
    pair_text(item, "mode", hiding_name(hidden->hiding.mode));
    pair_text(item, "phase", poll_phase_name(hidden->phase));
    pair_u64(item, "round", hidden->round);
    pair_u64(item, "attempt", ceremony.attempt);
    pair_bool(item, "seated", has_place(ceremony.seated, place));
    pair_string_or_nil(item, "due", slice_of_text(find_due(hidden, &ceremony, place)));
    pair_string_or_nil(item, "closed_by",
                       slice_of_text(hidden->phase == PHASE_OPENING ? closed_by : ""));
    pair_u64(item, "closes_at", items->poll->closes_at_ms);
    return CONCLAVE_OK;
}

enum conclave_code query_trustee_work(const struct query *query)
{
    struct trustee_work_params params;
    struct work_items items = {0};
    struct key prefix;
    struct scan scan;
    key_begin(&prefix, KEY_POLL_STATE);
    key_u8(&prefix, POLL_STATE_OPEN);
    scan_begin(&scan, &prefix);
    TRY(query_decode(query, &params));
    TRY(query_member_number(query, params.trustee, &items.trustee));
    TRY(query_scan_after(query, &scan, params.after));
    items.poll = poll_new();
    enum conclave_code code = items.poll == NULL
                                  ? CONCLAVE_NO_MEMORY
                                  : query_list(query, params.limit, &scan, write_work, &items);
    poll_free(items.poll);
    return code;
}

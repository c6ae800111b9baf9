/* See query_contest.h. */
#include "governance/query/poll/query_contest.h"

#include <stdio.h>

#include "governance/closing/carried_by.h"
#include "governance/member/member.h"

/* The state while the result of one question is written. */
struct writing {
    struct buffer *buffer;
    const struct poll_question *question;
    const struct poll_option *options;
    const struct contest_result *result;
    struct contest_sums sums; /* direct and delegated votes together */
    bool counts_none;
};

/* --- Options --- */

/* Writes the id of the option with the index `place`, or `none`. */
static void write_id(const struct writing *writing, uint32_t place)
{
    if (place == writing->question->option_count) {
        codec_write_text(writing->buffer, "none");
    } else {
        codec_write_string(writing->buffer, writing->options[place].id);
    }
}

/* Writes the options of a set as an array, in the listed order. */
static void write_set(const struct writing *writing, const char *key, uint32_t options)
{
    codec_write_text(writing->buffer, key);
    codec_write_array(writing->buffer, (uint32_t)__builtin_popcount(options));
    for (uint32_t i = 0; i < LIMIT_OPTIONS; i++) {
        if ((options >> i & 1u) != 0) {
            write_id(writing, i);
        }
    }
}

/* Writes the leaders (the options that the count elected) that are in the set `options`, in the
 * order of election. */
static void write_leaders(const struct writing *writing, const char *key, uint32_t options)
{
    const struct contest_result *result = writing->result;
    uint32_t count = 0;
    for (uint32_t i = 0; i < result->leader_count; i++) {
        count += options >> result->leaders[i] & 1u;
    }
    codec_write_text(writing->buffer, key);
    codec_write_array(writing->buffer, count);
    for (uint32_t i = 0; i < result->leader_count; i++) {
        if ((options >> result->leaders[i] & 1u) != 0) {
            write_id(writing, result->leaders[i]);
        }
    }
}

/* Writes a map from the options of a set to their figures. */
static void write_figures(const struct writing *writing, const char *key, uint32_t options,
                          const uint64_t *figures)
{
    codec_write_text(writing->buffer, key);
    codec_write_map(writing->buffer, (uint32_t)__builtin_popcount(options));
    for (uint32_t i = 0; i < LIMIT_OPTIONS; i++) {
        if ((options >> i & 1u) != 0) {
            write_id(writing, i);
            codec_write_u64(writing->buffer, figures[i]);
        }
    }
}

static uint32_t all_options(const struct writing *writing)
{
    uint32_t count = writing->question->option_count;
    return count == 32 ? UINT32_MAX : (1u << count) - 1;
}

/* --- Ties --- */

static void write_seat_tie(const struct writing *writing, const struct contest_tie *tie)
{
    static const char *const by[] = {"nobody", "listed", "earlier stage"};
    char where[sizeof "stage 4294967295"] = "last seats";
    if (tie->stage > 0) {
        snprintf(where, sizeof where, "stage %u", tie->stage);
    }
    struct codec_map map = codec_map_begin(writing->buffer);
    pair_text(writing->buffer, "where", where);
    write_set(writing, "options", tie->options);
    if (tie->stage == 0) {
        pair_u64(writing->buffer, "seats", tie->seats);
    }
    pair_text(writing->buffer, "by", by[tie->by]);
    write_set(writing, tie->out ? "out" : "to", tie->chosen);
    codec_map_end(map);
}

/* Returns the set of options that have this place in the ranked result. */
static uint32_t options_at(const struct contest_result *result, uint32_t place)
{
    uint32_t options = 0;
    for (uint32_t i = 0; i < LIMIT_OPTIONS; i++) {
        options |= result->order[i] == place ? 1u << i : 0;
    }
    return options;
}

/* Writes all ties. Options that share a place in a ranked order come first, even if no seat depends
 * on the place. */
static void write_ties(const struct writing *writing)
{
    const struct contest_result *result = writing->result;
    uint32_t shared = 0;
    for (uint32_t place = 1; options_at(result, place) != 0; place++) {
        shared += __builtin_popcount(options_at(result, place)) > 1 ? 1 : 0;
    }
    codec_write_text(writing->buffer, "ties");
    codec_write_array(writing->buffer, shared + result->tie_count);
    for (uint32_t place = 1; options_at(result, place) != 0; place++) {
        uint32_t options = options_at(result, place);
        if (__builtin_popcount(options) > 1) {
            struct codec_map map = codec_map_begin(writing->buffer);
            pair_text(writing->buffer, "where", "order");
            write_set(writing, "options", options);
            pair_u64(writing->buffer, "place", place);
            codec_map_end(map);
        }
    }
    for (uint32_t i = 0; i < result->tie_count; i++) {
        write_seat_tie(writing, &result->ties[i]);
    }
}

/* --- Ranked --- */

/* Writes `pairs`: the weight of the ballots that prefer one option, or `none`, to another. */
static void write_pairs(const struct writing *writing)
{
    uint32_t places = writing->question->option_count +
                      (writing->question->policy.rule.has_none ? 1 : 0);
    codec_write_text(writing->buffer, "pairs");
    codec_write_map(writing->buffer, places);
    for (uint32_t x = 0; x < places; x++) {
        write_id(writing, x);
        codec_write_map(writing->buffer, places - 1);
        for (uint32_t y = 0; y < places; y++) {
            if (x != y) {
                write_id(writing, y);
                codec_write_u64(writing->buffer, writing->sums.pairs[x][y]);
            }
        }
    }
}

/* Writes `paths`: the strongest paths between the options that may win. */
static void write_paths(const struct writing *writing)
{
    uint32_t passes = writing->result->passes;
    uint32_t count = (uint32_t)__builtin_popcount(passes);
    codec_write_text(writing->buffer, "paths");
    codec_write_map(writing->buffer, count);
    for (uint32_t x = 0; x < LIMIT_OPTIONS; x++) {
        if ((passes >> x & 1u) == 0) {
            continue;
        }
        write_id(writing, x);
        codec_write_map(writing->buffer, count - 1);
        for (uint32_t y = 0; y < LIMIT_OPTIONS; y++) {
            if (x != y && (passes >> y & 1u) != 0) {
                write_id(writing, y);
                codec_write_u64(writing->buffer, writing->result->paths[x][y]);
            }
        }
    }
}

static void write_order(const struct writing *writing)
{
    uint32_t places = 0;
    while (options_at(writing->result, places + 1) != 0) {
        places++;
    }
    codec_write_text(writing->buffer, "order");
    codec_write_array(writing->buffer, places);
    for (uint32_t place = 1; place <= places; place++) {
        uint32_t options = options_at(writing->result, place);
        codec_write_array(writing->buffer, (uint32_t)__builtin_popcount(options));
        for (uint32_t i = 0; i < LIMIT_OPTIONS; i++) {
            if ((options >> i & 1u) != 0) {
                write_id(writing, i);
            }
        }
    }
}

/* --- STV --- */

static void write_stage(const struct writing *writing, const struct contest_stage *stage)
{
    static const char *const kinds[] = {"first preferences", "surplus of ", "exclusion of "};
    char what[LIMIT_ID_BYTES + sizeof "exclusion of "];
    struct slice id = stage->kind == CONTEST_FIRST ? slice_of("", 0)
                                                   : writing->options[stage->option].id;
    snprintf(what, sizeof what, "%s%.*s", kinds[stage->kind], (int)id.size, (const char *)id.data);
    struct codec_map map = codec_map_begin(writing->buffer);
    pair_text(writing->buffer, "what", what);
    write_figures(writing, "votes", writing->result->passes, stage->votes);
    pair_u64(writing->buffer, "spent", stage->spent);
    pair_u64(writing->buffer, "lost", stage->lost);
    write_leaders(writing, "elected", stage->elected);
    codec_map_end(map);
}

static void write_stages(const struct writing *writing)
{
    codec_write_text(writing->buffer, "stages");
    codec_write_array(writing->buffer, writing->result->stage_count);
    for (uint32_t i = 0; i < writing->result->stage_count; i++) {
        write_stage(writing, &writing->result->stages[i]);
    }
}

/* --- The question --- */

static void write_result(const struct writing *writing)
{
    const struct contest_result *result = writing->result;
    struct buffer *buffer = writing->buffer;
    enum tally_method method = writing->question->policy.rule.method;
    enum tally_outcome outcome = result->verdict.outcome;
    uint32_t all = all_options(writing);
    codec_write_text(buffer, "result");
    struct codec_map map = codec_map_begin(buffer);
    uint32_t seated = all & ~writing->question->removed;
    write_leaders(writing, "winners", outcome == TALLY_PASSED ? seated : 0);
    write_leaders(writing, "sure", outcome == TALLY_TIED ? seated : 0);
    write_leaders(writing, "leading", all);
    write_ties(writing);
    write_set(writing, "passes", result->passes);
    if (method == TALLY_RANKED) {
        write_pairs(writing);
        write_paths(writing);
        write_order(writing);
    } else if (method == TALLY_STV) {
        write_figures(writing, "first", all, writing->sums.votes);
        pair_u64(buffer, "valid", result->of);
        pair_u64(buffer, "quota", result->quota);
        write_stages(writing);
    } else {
        write_figures(writing, method == TALLY_SCORE ? "sums" : "approvals", all,
                      writing->sums.votes);
        pair_u64(buffer, "of", result->of);
    }
    if (writing->counts_none) {
        pair_u64(buffer, "none", writing->sums.none);
    }
    codec_map_end(map);
}

static void write_tiebreaks(const struct writing *writing, struct contest contest)
{
    const struct contest_result *result = writing->result;
    const struct contest_tie *ties[CONTEST_TIES_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; i < result->tie_count; i++) {
        if (contest_tie_matters(result, &contest, &result->ties[i])) {
            ties[count++] = &result->ties[i];
        }
    }
    codec_write_text(writing->buffer, "tiebreaks");
    codec_write_array(writing->buffer, count);
    for (uint32_t i = 0; i < count; i++) {
        write_seat_tie(writing, ties[i]);
    }
}

void query_write_contest(struct buffer *buffer, const struct poll *poll, uint32_t question,
                         const struct contest_result *result)
{
    const struct poll_question *asked = &poll->questions[question];
    const struct poll_sums *sums = &poll->sums[asked->contest];
    struct writing writing = {.buffer = buffer,
                              .question = asked,
                              .options = poll_options(poll, asked),
                              .result = result,
                              .sums = sums->cast,
                              .counts_none = poll_contest(poll, question).counts_none};
    contest_sum(&writing.sums, &sums->carried);
    pair_u64(buffer, "seats", asked->seats);
    pair_string_or_nil(buffer, "none", asked->none);
    pair_text(buffer, "order", asked->fixed_order ? "fixed" : "shuffled");
    write_result(&writing);
    write_tiebreaks(&writing, poll_contest(poll, question));
}

/* --- Delegations --- */

void query_write_carried(struct buffer *buffer, const struct poll *poll, uint32_t question)
{
    const struct poll_question *asked = &poll->questions[question];
    const struct tally *tally = &poll->carried.tallies[question];
    codec_write_text(buffer, "carried");
    if (poll->delegation_steps == 0 || poll->state != POLL_STATE_CLOSED) {
        codec_write_nil(buffer);
        return;
    }
    struct codec_map map = codec_map_begin(buffer);
    pair_two(buffer, "yes", tally->yes_heads, tally->yes_weight);
    pair_two(buffer, "no", tally->no_heads, tally->no_weight);
    pair_two(buffer, "abstain", tally->abstain_heads, tally->abstain_weight);
    pair_two(buffer, "scored", tally->scored_heads, tally->scored_weight);
    pair_u64(buffer, "score_sum", tally->score_sum);
    if (asked->option_count > 0) {
        const struct writing writing = {
            .buffer = buffer, .question = asked, .options = poll_options(poll, asked)};
        write_figures(&writing, "votes", all_options(&writing),
                      poll->sums[asked->contest].carried.votes);
    }
    codec_map_end(map);
}

static enum conclave_code write_carriers(const struct query *query, struct buffer *buffer,
                                         const struct poll *poll)
{
    struct carrier carriers[CARRIERS_MAX];
    uint32_t count = 0;
    if (poll->state == POLL_STATE_CLOSED) {
        TRY(carriers_load(query->transaction, poll->number, carriers, &count));
    }
    codec_write_text(buffer, "carriers");
    codec_write_array(buffer, count);
    for (uint32_t i = 0; i < count; i++) {
        struct member member;
        TRY(member_load(query->transaction, carriers[i].member, &member));
        struct codec_map map = codec_map_begin(buffer);
        pair_string(buffer, "member", member.id);
        pair_u64(buffer, "heads", carriers[i].heads);
        pair_u64(buffer, "weight", carriers[i].weight);
        codec_map_end(map);
    }
    return CONCLAVE_OK;
}

enum conclave_code query_write_delegation(const struct query *query, struct buffer *buffer,
                                          const struct poll *poll)
{
    codec_write_text(buffer, "delegation");
    if (poll->delegation_steps == 0) {
        codec_write_nil(buffer);
        return CONCLAVE_OK;
    }
    bool closed = poll->state == POLL_STATE_CLOSED;
    struct codec_map map = codec_map_begin(buffer);
    pair_u64(buffer, "steps", poll->delegation_steps);
    pair_bool(buffer, "quorum", poll->delegation_quorum);
    if (poll->delegation_most > 0) {
        pair_u64(buffer, "most", poll->delegation_most);
    }
    pair_two(buffer, "carried", closed ? poll->carried.heads : 0,
             closed ? poll->carried.weight : 0);
    codec_write_text(buffer, "lost");
    codec_write_map(buffer, poll_carry_results(poll) - CARRY_NO_BALLOT);
    for (uint32_t i = CARRY_NO_BALLOT; i < poll_carry_results(poll); i++) {
        pair_u64(buffer, carry_result_name((enum carry_result)i),
                 closed ? poll->carried.lost[i] : 0);
    }
    TRY(write_carriers(query, buffer, poll));
    codec_map_end(map);
    return CONCLAVE_OK;
}

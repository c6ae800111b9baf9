/* Writes the auditor's count in the form of the answer to decision.get
 * (docs/reference/PROTOCOL.md). */
#include "proof/audit/figures.h"

#include <stdio.h>
#include <stdlib.h>

#include "common/codec/writer.h"
#include "proof/audit/measures.h"

#define CARRIERS_MAX 100u

/* --- Writing --- */

struct writing {
    struct buffer *buffer;
    const struct audit_question *question;
    const struct audit_result *result;
};

static void write_pair(struct buffer *buffer, const char *key, const uint64_t pair[2])
{
    codec_write_text(buffer, key);
    codec_write_array(buffer, 2);
    codec_write_u64(buffer, pair[0]);
    codec_write_u64(buffer, pair[1]);
}

static void write_id(const struct writing *writing, uint32_t option)
{
    bool none = option == writing->question->contest.options;
    codec_write_text(writing->buffer, none ? "none" : writing->question->options[option].id);
}

static void write_list(const struct writing *writing, const char *key, const uint32_t *options,
                       uint32_t count)
{
    if (key != NULL) {
        codec_write_text(writing->buffer, key);
    }
    codec_write_array(writing->buffer, count);
    for (uint32_t i = 0; i < count; i++) {
        write_id(writing, options[i]);
    }
}

static void write_set(const struct writing *writing, const char *key, uint32_t set)
{
    uint32_t options[LIMIT_OPTIONS];
    uint32_t count = 0;
    for (uint32_t i = 0; i < LIMIT_OPTIONS; i++) {
        if (audit_set_has(set, i)) {
            options[count++] = i;
        }
    }
    /* cppcheck-suppress uninitvar ; only the part that is written is read */
    write_list(writing, key, options, count);
}

/* Writes a map from each option in `set`, except option `but`, to its figure. */
static void write_figures(const struct writing *writing, uint32_t set, uint32_t but,
                          const uint64_t *figures)
{
    struct codec_map map = codec_map_begin(writing->buffer);
    for (uint32_t i = 0; i < LIMIT_OPTIONS; i++) {
        if (audit_set_has(set, i) && i != but) {
            write_id(writing, i);
            codec_write_u64(writing->buffer, figures[i]);
        }
    }
    codec_map_end(map);
}

static uint32_t options_at(const struct writing *writing, uint32_t place)
{
    uint32_t set = 0;
    for (uint32_t i = 0; i < writing->question->contest.options; i++) {
        set |= writing->result->place[i] == place ? 1u << i : 0;
    }
    return set;
}

static uint32_t count_places(const struct writing *writing)
{
    uint32_t places = 0;
    while (writing->question->rule.method == AUDIT_METHOD_RANKED &&
           options_at(writing, places + 1) != 0) {
        places++;
    }
    return places;
}

static void write_tie(const struct writing *writing, const struct audit_tie *tie)
{
    static const char *const by[] = {"nobody", "listed", "earlier stage"};
    struct buffer *buffer = writing->buffer;
    char where[24] = "last seats";
    if (tie->stage > 0) {
        (void)snprintf(where, sizeof where, "stage %u", tie->stage);
    }
    struct codec_map map = codec_map_begin(buffer);
    codec_write_text(buffer, "where");
    codec_write_text(buffer, where);
    write_set(writing, "options", tie->options);
    if (tie->stage == 0) {
        codec_pair_u64(buffer, "seats", tie->seats);
    }
    codec_write_text(buffer, "by");
    codec_write_text(buffer, by[tie->by]);
    write_set(writing, tie->out ? "out" : "to", tie->chosen);
    codec_map_end(map);
}

static void write_ties(const struct writing *writing)
{
    uint32_t places = count_places(writing);
    uint32_t shared = 0;
    for (uint32_t place = 1; place <= places; place++) {
        shared += audit_set_count(options_at(writing, place)) > 1;
    }
    codec_write_text(writing->buffer, "ties");
    codec_write_array(writing->buffer, shared + writing->result->tie_count);
    for (uint32_t place = 1; place <= places; place++) {
        if (audit_set_count(options_at(writing, place)) > 1) {
            struct codec_map map = codec_map_begin(writing->buffer);
            codec_write_text(writing->buffer, "where");
            codec_write_text(writing->buffer, "order");
            write_set(writing, "options", options_at(writing, place));
            codec_pair_u64(writing->buffer, "place", place);
            codec_map_end(map);
        }
    }
    for (uint32_t i = 0; i < writing->result->tie_count; i++) {
        write_tie(writing, &writing->result->ties[i]);
    }
}

static void write_ranked(const struct writing *writing)
{
    const struct audit_result *result = writing->result;
    struct buffer *buffer = writing->buffer;
    uint32_t options = writing->question->contest.options;
    uint32_t all = options + (writing->question->rule.none ? 1 : 0);
    codec_write_text(buffer, "pairs");
    struct codec_map pairs = codec_map_begin(buffer);
    for (uint32_t x = 0; x < all; x++) {
        write_id(writing, x);
        struct codec_map row = codec_map_begin(buffer);
        for (uint32_t y = 0; y < all; y++) {
            if (x != y) {
                write_id(writing, y);
                codec_write_u64(buffer, result->pairs[x][y]);
            }
        }
        codec_map_end(row);
    }
    codec_map_end(pairs);
    codec_write_text(buffer, "paths");
    struct codec_map paths = codec_map_begin(buffer);
    for (uint32_t x = 0; x < options; x++) {
        if (audit_set_has(result->passes, x)) {
            write_id(writing, x);
            write_figures(writing, result->passes, x, result->paths[x]);
        }
    }
    codec_map_end(paths);
    codec_write_text(buffer, "order");
    codec_write_array(buffer, count_places(writing));
    for (uint32_t place = 1; place <= count_places(writing); place++) {
        write_set(writing, NULL, options_at(writing, place));
    }
}

static void write_stage(const struct writing *writing, const struct audit_stage *stage)
{
    char what[LIMIT_ID_BYTES + 24];
    (void)snprintf(what, sizeof what, "%s%s",
                   stage->first     ? "first preferences"
                   : stage->surplus ? "surplus of "
                                    : "exclusion of ",
                   stage->first ? "" : writing->question->options[stage->option].id);
    struct codec_map map = codec_map_begin(writing->buffer);
    codec_write_text(writing->buffer, "what");
    codec_write_text(writing->buffer, what);
    codec_write_text(writing->buffer, "votes");
    write_figures(writing, writing->result->passes, UINT32_MAX, stage->votes);
    codec_pair_u64(writing->buffer, "spent", stage->spent);
    codec_pair_u64(writing->buffer, "lost", stage->lost);
    write_list(writing, "elected", stage->elected, stage->elected_count);
    codec_map_end(map);
}

static void write_stv(const struct writing *writing)
{
    const struct audit_result *result = writing->result;
    codec_pair_u64(writing->buffer, "valid", result->of);
    codec_pair_u64(writing->buffer, "quota", result->quota);
    codec_write_text(writing->buffer, "stages");
    codec_write_array(writing->buffer, result->stage_count);
    for (uint32_t i = 0; i < result->stage_count; i++) {
        write_stage(writing, &result->stages[i]);
    }
}

static uint32_t all_options(const struct audit_question *question)
{
    return UINT32_MAX >> (LIMIT_OPTIONS - question->contest.options);
}

/* Writes the map `result` of a question with options. */
static void write_result(const struct writing *writing)
{
    static const char *const keys[] = {"", "sums", "approvals", "", "first"};
    const struct audit_result *result = writing->result;
    enum audit_method method = writing->question->rule.method;
    const char *outcome = result->figures.outcome;
    struct codec_map map = codec_map_begin(writing->buffer);
    uint32_t seated[LIMIT_OPTIONS] = {};
    uint32_t count = 0;
    for (uint32_t i = 0; i < result->leader_count; i++) {
        if (!audit_set_has(writing->question->contest.removed, result->leaders[i])) {
            seated[count++] = result->leaders[i];
        }
    }
    write_list(writing, "winners", seated, strcmp(outcome, "passed") == 0 ? count : 0);
    write_list(writing, "sure", seated, strcmp(outcome, "tied") == 0 ? count : 0);
    write_list(writing, "leading", result->leaders, result->leader_count);
    write_ties(writing);
    write_set(writing, "passes", result->passes);
    if (method == AUDIT_METHOD_RANKED) {
        write_ranked(writing);
    } else {
        codec_write_text(writing->buffer, keys[method]);
        write_figures(writing, all_options(writing->question), UINT32_MAX, result->votes);
        if (method == AUDIT_METHOD_STV) {
            write_stv(writing);
        } else {
            codec_pair_u64(writing->buffer, "of", result->of);
        }
    }
    if (writing->question->contest.counts_none) {
        codec_pair_u64(writing->buffer, "none", result->none);
    }
    codec_map_end(map);
}

/* --- Delegations --- */

static void write_carried(const struct writing *writing)
{
    const struct audit_votes *carried = &writing->result->figures.carried;
    struct codec_map map = codec_map_begin(writing->buffer);
    write_pair(writing->buffer, "yes", carried->yes);
    write_pair(writing->buffer, "no", carried->no);
    write_pair(writing->buffer, "abstain", carried->abstain);
    write_pair(writing->buffer, "scored", carried->scored);
    codec_pair_u64(writing->buffer, "score_sum", carried->score_sum);
    if (writing->question->contest.options > 0) {
        codec_write_text(writing->buffer, "votes");
        write_figures(writing, all_options(writing->question), UINT32_MAX,
                      writing->result->carried);
    }
    codec_map_end(map);
}

/* A delegate whose ballot also counted for absent members. */
struct carrier {
    uint32_t member;
    uint64_t carried[2]; /* number and weight of those absent members */
};

/* Orders delegates by the weight that they carried, then by the number of votes, then by member
 * number. */
static int compare_carriers(const void *left, const void *right)
{
    const struct carrier *one = left;
    const struct carrier *other = right;
    for (unsigned i = 2; i-- > 0;) {
        if (one->carried[i] != other->carried[i]) {
            return one->carried[i] > other->carried[i] ? -1 : 1;
        }
    }
    return one->member < other->member ? -1 : one->member > other->member;
}

/* Moves the delegates who carried a vote to the front, and sorts them. `carriers` has an item for
 * each voter. Returns their number. */
static uint32_t sort_carriers(const struct audit_roll *roll, struct carrier *carriers)
{
    uint32_t count = 0;
    for (size_t i = 0; i < roll->count; i++) {
        uint32_t member = audit_roll_at(roll, i)->member;
        if (carriers[i].carried[0] > 0) {
            carriers[count] = carriers[i];
            carriers[count++].member = member;
        }
    }
    qsort(carriers, count, sizeof *carriers, compare_carriers);
    return count;
}

static void write_delegation(struct buffer *buffer, const struct audit_people *people,
                             const struct audit_poll *poll, const struct audit_roll *roll,
                             struct carrier *carriers)
{
    static const char *const reasons[] = {"",        "no_ballot", "not_on_roll", "circle",
                                          "too_far", "revoked",   "too_many"};
    uint64_t carried[2] = {0};
    uint64_t lost[AUDIT_LOST_REASONS] = {0};
    for (size_t i = 0; i < roll->count; i++) {
        const struct audit_voter *voter = audit_roll_at(roll, i);
        lost[voter->lost]++;
        if (voter->delegate != NULL) {
            uint64_t *by = carriers[voter->delegate - roll->voters].carried;
            by[0]++;
            by[1] += voter->weight;
            carried[0]++;
            carried[1] += voter->weight;
        }
    }
    uint32_t count = sort_carriers(roll, carriers);
    struct codec_map map = codec_map_begin(buffer);
    codec_pair_u64(buffer, "steps", poll->delegation_steps);
    codec_write_text(buffer, "quorum");
    codec_write_bool(buffer, roll->carried_in_quorum);
    if (poll->delegation_most > 0) {
        codec_pair_u64(buffer, "most", poll->delegation_most);
    }
    write_pair(buffer, "carried", carried);
    codec_write_text(buffer, "lost");
    const uint32_t possible = poll->delegation_most > 0 ? AUDIT_LOST_REASONS : AUDIT_LOST_TOO_MANY;
    codec_write_map(buffer, possible - 1);
    for (uint32_t i = 1; i < possible; i++) {
        codec_pair_u64(buffer, reasons[i], lost[i]);
    }
    count = count < CARRIERS_MAX ? count : CARRIERS_MAX;
    codec_write_text(buffer, "carriers");
    codec_write_array(buffer, count);
    for (uint32_t i = 0; i < count; i++) {
        struct codec_map carrier = codec_map_begin(buffer);
        codec_write_text(buffer, "member");
        codec_write_text(buffer, people->all[carriers[i].member]->id);
        codec_pair_u64(buffer, "heads", carriers[i].carried[0]);
        codec_pair_u64(buffer, "weight", carriers[i].carried[1]);
        codec_map_end(carrier);
    }
    codec_map_end(map);
}

/* --- The decision --- */

enum conclave_code audit_figures_write(struct buffer *buffer, const struct audit_people *people,
                                       const struct audit_poll *poll,
                                       const struct audit_sheet *sheet, unsigned question,
                                       const struct audit_result *result)
{
    const struct writing writing = {
        .buffer = buffer, .question = &poll->questions[question], .result = result};
    bool options = writing.question->contest.options > 0;
    const struct audit_roll *roll = &sheet->roll;
    struct codec_map map = codec_map_begin(buffer);
    if (sheet->standings != NULL && audit_measures_needed(poll) &&
        (options || writing.question->rule.conditions != NULL)) {
        audit_measures_write(buffer, sheet, poll, question);
    }
    if (options) {
        codec_write_text(buffer, "result");
        write_result(&writing);
    }
    if (poll->delegation_steps > 0 && poll->state == AUDIT_POLL_CLOSED) {
        codec_write_text(buffer, "carried");
        write_carried(&writing);
        struct carrier *carriers = paged_allocate(roll->heap, roll->count + 1, sizeof *carriers);
        if (carriers == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        codec_write_text(buffer, "delegation");
        write_delegation(buffer, people, poll, roll, carriers);
        paged_free(roll->heap, carriers);
    }
    codec_map_end(map);
    return buffer->status;
}

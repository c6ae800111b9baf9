/* See result.h. */
#include "client/report/result/result.h"

#include <string.h>

#include "common/json/convert.h"
#include "client/report/arithmetic.h"
#include "client/report/phrase.h"

bool result_has_options(const json_t *tally)
{
    return json_array_size(json_object_get(tally, "options")) > 0;
}

bool result_is(const json_t *tally, const char *method)
{
    return strcmp(convert_text(tally, "method"), method) == 0;
}

const char *result_title(const json_t *tally, const char *id)
{
    size_t i;
    const json_t *option;
    json_array_foreach(json_object_get(tally, "options"), i, option)
    {
        if (strcmp(convert_text(option, "id"), id) == 0) {
            return convert_text(option, "title");
        }
    }
    return strcmp(id, RESULT_NONE) == 0 ? convert_text(tally, "none") : "";
}

/* --- Figures --- */

uint64_t result_votes(const json_t *tally, const char *id)
{
    const json_t *result = json_object_get(tally, "result");
    const char *key = result_is(tally, "approval") ? "approvals"
                      : result_is(tally, "score")  ? "sums"
                                                   : "first";
    return convert_u64(json_object_get(result, key), id);
}

uint64_t result_carried(const json_t *tally, const char *id)
{
    return convert_u64(json_object_get(json_object_get(tally, "carried"), "votes"), id);
}

uint64_t result_pair(const json_t *tally, const char *first, const char *second)
{
    const json_t *pairs = json_object_get(json_object_get(tally, "result"), "pairs");
    return convert_u64(json_object_get(pairs, first), second);
}

uint64_t result_needed(const json_t *tally)
{
    const json_t *pass = json_object_get(json_object_get(tally, "rule"), "pass");
    const json_t *carried = json_object_get(tally, "carried");
    uint64_t of = convert_u64(json_object_get(tally, "result"), "of");
    if (convert_item_u64(pass, 1) == 0) {
        return 0; /* no cluster has such a policy, but a node can send anything */
    }
    uint64_t answered = convert_item_u64(json_object_get(tally, "scored"), 1) +
                        convert_item_u64(json_object_get(carried, "scored"), 1);
    uint64_t needed = arithmetic_needed(pass, of, strcmp(convert_item_text(pass, 2), ">") == 0);
    bool asks_half = 2 * convert_item_u64(pass, 0) >= convert_item_u64(pass, 1);
    needed = needed == 0 ? 1 : needed; /* zero support never passes */
    /* If at least half is needed, a tie between the votes for and against an option fails. */
    bool is_equal = result_is(tally, "approval") && asks_half && 2 * needed == answered;
    return is_equal ? needed + 1 : needed;
}

/* --- Order --- */

static bool has_id(const struct result_ids *ids, const char *id)
{
    for (size_t i = 0; i < ids->count; i++) {
        if (strcmp(ids->ids[i], id) == 0) {
            return true;
        }
    }
    return false;
}

static void add_id(struct result_ids *ids, const char *id)
{
    if (ids->count < RESULT_IDS_MAX && id[0] != '\0' && !has_id(ids, id)) {
        ids->ids[ids->count++] = id;
    }
}

static void add_all(struct result_ids *ids, const json_t *list)
{
    for (size_t i = 0; i < json_array_size(list); i++) {
        add_id(ids, convert_item_text(list, i));
    }
}

/* Adds the options that are missing in `ids`, the one with the most votes first. `votes` is a map
 * from options to votes. */
static void add_by_votes(const json_t *tally, const json_t *votes, struct result_ids *ids)
{
    uint64_t figures[RESULT_IDS_MAX] = {0};
    size_t begin = ids->count;
    size_t i;
    const json_t *option;
    json_array_foreach(json_object_get(tally, "options"), i, option)
    {
        const char *id = convert_text(option, "id");
        size_t at = ids->count;
        if (json_object_get(votes, id) != NULL) {
            add_id(ids, id);
        }
        if (ids->count == at) {
            continue;
        }
        uint64_t figure = convert_u64(votes, id);
        for (; at > begin && figures[at - 1] < figure; at--) {
            ids->ids[at] = ids->ids[at - 1];
            figures[at] = figures[at - 1];
        }
        ids->ids[at] = id;
        figures[at] = figure;
    }
}

/* Adds the options of an stv count: first the options that stayed in the count, then the excluded
 * ones, from the last excluded to the first. */
static void add_by_stages(const json_t *tally, struct result_ids *ids)
{
    static const char exclusion[] = "exclusion of ";
    const json_t *stages = json_object_get(json_object_get(tally, "result"), "stages");
    struct result_ids out = {0}; /* the last excluded option first */
    for (size_t i = json_array_size(stages); i > 0; i--) {
        const char *what = convert_text(json_array_get(stages, i - 1), "what");
        if (strncmp(what, exclusion, sizeof exclusion - 1) == 0) {
            add_id(&out, what + sizeof exclusion - 1);
        }
    }
    const json_t *last = json_array_get(stages, json_array_size(stages) - 1);
    json_t *votes = json_copy(json_object_get(last, "votes"));
    for (size_t i = 0; i < out.count; i++) {
        (void)json_object_del(votes, out.ids[i]);
    }
    add_by_votes(tally, votes, ids);
    json_decref(votes);
    for (size_t i = 0; i < out.count; i++) {
        add_id(ids, out.ids[i]);
    }
}

void result_order(const json_t *tally, struct result_ids *ids)
{
    ASSERT(ids != NULL);
    const json_t *result = json_object_get(tally, "result");
    const json_t *order = json_object_get(result, "order");
    *ids = (struct result_ids){0};
    add_all(ids, json_object_get(result, "leading"));
    for (size_t i = 0; i < json_array_size(order); i++) {
        add_all(ids, json_array_get(order, i));
    }
    if (json_array_size(json_object_get(result, "stages")) > 0) {
        add_by_stages(tally, ids);
    }
    add_by_votes(tally, json_object_get(result, "approvals"), ids);
    add_by_votes(tally, json_object_get(result, "sums"), ids);
    add_by_votes(tally, json_object_get(result, "first"), ids);
    size_t i;
    const json_t *option;
    json_array_foreach(json_object_get(tally, "options"), i, option)
    {
        add_id(ids, convert_text(option, "id"));
    }
}

/* --- What an option has achieved --- */

const json_t *result_open_tie(const json_t *tally)
{
    size_t i;
    const json_t *tie;
    json_array_foreach(json_object_get(json_object_get(tally, "result"), "ties"), i, tie)
    {
        if (strcmp(convert_text(tie, "by"), "nobody") == 0) {
            return tie;
        }
    }
    return NULL;
}

json_t *result_tiebreaks(const json_t *tally)
{
    json_t *ties = json_object_get(tally, "tiebreaks");
    if (ties != NULL) {
        return json_incref(ties);
    }
    ties = json_array(); /* earlier releases do not say which ties matter */
    size_t i;
    json_t *tie;
    json_array_foreach(json_object_get(json_object_get(tally, "result"), "ties"), i, tie)
    {
        if (json_object_get(tie, "by") != NULL && strcmp(convert_text(tie, "by"), "nobody") != 0) {
            (void)json_array_append(ties, tie);
        }
    }
    return ties;
}

/* Returns whether the question, or one of its options, has the share to pass but does not. Only a
 * tie between the votes for and against does that. */
static bool fails_by_tie(const json_t *tally)
{
    const json_t *pass = json_object_get(json_object_get(tally, "rule"), "pass");
    const json_t *support = json_object_get(json_object_get(tally, "verdict"), "support");
    const json_t *options = json_object_get(tally, "options");
    bool above = strcmp(convert_item_text(pass, 2), ">") == 0;
    size_t count = result_has_options(tally) ? json_array_size(options) : 1;
    for (size_t i = 0; i < count && convert_item_u64(pass, 1) > 0; i++) {
        const char *id = convert_text(json_array_get(options, i), "id");
        uint64_t votes = convert_item_u64(support, 0);
        uint64_t of = convert_item_u64(support, 1);
        if (result_is(tally, "ranked")) {
            votes = result_pair(tally, id, RESULT_NONE);
            votes = votes == result_pair(tally, RESULT_NONE, id) ? votes : 0;
            of = 2 * votes;
        } else if (result_has_options(tally)) {
            votes = result_votes(tally, id);
            of = convert_u64(json_object_get(tally, "result"), "of");
        }
        if (votes > 0 && votes >= arithmetic_needed(pass, of, above)) {
            return true;
        }
    }
    return false;
}

const char *result_tie_note(const json_t *tally)
{
    const char *outcome = convert_text(json_object_get(tally, "verdict"), "outcome");
    if (strcmp(outcome, "failed") == 0) {
        return fails_by_tie(tally) ? "a tie does not pass" : "";
    }
    if (strcmp(outcome, "no_quorum") == 0 || strcmp(outcome, "cancelled") == 0) {
        return "";
    }
    json_t *ties = result_tiebreaks(tally);
    const char *note = json_array_size(ties) == 0 ? "" : "tie broken by an earlier stage";
    for (size_t i = 0; i < json_array_size(ties); i++) {
        if (strcmp(convert_text(json_array_get(ties, i), "by"), "listed") == 0) {
            note = "tie broken by the listed order";
        }
    }
    json_decref(ties);
    return note;
}

bool result_lacks_quota(const json_t *tally, const char *id)
{
    const json_t *result = json_object_get(tally, "result");
    const json_t *stages = json_object_get(result, "stages");
    const json_t *last = json_array_get(stages, json_array_size(stages) - 1);
    return convert_has_text(json_object_get(result, "leading"), id) &&
           convert_u64(json_object_get(last, "votes"), id) / PHRASE_VOTE_UNITS <
               convert_u64(result, "quota");
}

const char *result_mark(const json_t *tally, const char *id, bool final)
{
    static const char *const texts[][2] = {
        {"passed", "won"},         {"tied", "first"},
        {"no_quorum", "first"},    {"rejected_by_veto", "vetoed"},
        {"to_revision", "vetoed"}, {"experts_missing", "lacks experts"},
    };
    const json_t *result = json_object_get(tally, "result");
    const char *outcome = convert_text(json_object_get(tally, "verdict"), "outcome");
    if (convert_has_text(json_object_get(result_open_tie(tally), "options"), id)) {
        return "tied";
    }
    if (!convert_has_text(json_object_get(result, "leading"), id)) {
        return "";
    }
    for (size_t i = 0; final && i < sizeof texts / sizeof texts[0]; i++) {
        if (strcmp(outcome, texts[i][0]) == 0) {
            return texts[i][1];
        }
    }
    return final ? "" : "leads";
}

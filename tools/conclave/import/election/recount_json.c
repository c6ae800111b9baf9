/* Writes the count of an election in the form of a question in the answer of the query `tally`
 * (docs/reference/PROTOCOL.md), so that it is shown in the same way. */
#include <inttypes.h>

#include "client/words/count.h"
#include "common/json/convert.h"
#include "import/election/recount.h"

static_assert(CONTEST_PLACES <= RESULT_IDS_MAX, "the report shows every candidate");

struct writing {
    const struct recount *recount;
    const struct recount_result *counted;
    contest_set all; /* the set of all options */
};

static json_t *two(uint64_t first, uint64_t second)
{
    return json_pack("[o, o]", convert_number(first), convert_number(second));
}

static const char *id_of(const struct writing *writing, uint32_t place)
{
    return writing->recount->options[place].id;
}

static json_t *set_of(const struct writing *writing, const contest_set *options)
{
    json_t *list = json_array();
    CONTEST_SET_EACH (i, options) {
        (void)json_array_append_new(list, json_string(id_of(writing, i)));
    }
    return list;
}

/* Returns the leaders that are in the set, in the order of election. */
static json_t *leaders_of(const struct writing *writing, const contest_set *options)
{
    const struct contest_result *result = &writing->counted->result;
    json_t *list = json_array();
    for (uint32_t i = 0; i < result->leader_count; i++) {
        if (contest_set_has(options, result->leaders[i])) {
            (void)json_array_append_new(list, json_string(id_of(writing, result->leaders[i])));
        }
    }
    return list;
}

static json_t *figures_of(const struct writing *writing, const contest_set *options,
                          const uint64_t *figures)
{
    json_t *map = json_object();
    CONTEST_SET_EACH (i, options) {
        (void)json_object_set_new(map, id_of(writing, i), convert_number(figures[i]));
    }
    return map;
}

/* --- Ties --- */

/* Finds the options that share a place in the result's ranking. Returns false if there are none. */
static bool find_place(const struct contest_result *result, uint32_t place, contest_set *options)
{
    *options = CONTEST_SET_EMPTY;
    CONTEST_SET_EACH (i, &result->passes) {
        if (result->order[i] == place) {
            contest_set_add(options, i);
        }
    }
    return !contest_set_is_empty(options);
}

static json_t *tie_of(const struct writing *writing, const struct contest_tie *tie)
{
    static const char *const by[] = {"nobody", "listed", "earlier stage"};
    json_t *map =
        json_pack("{s:o, s:o, s:s, s:o}", "where",
                  tie->stage > 0 ? json_sprintf("stage %u", tie->stage) : json_string("last seats"),
                  "options", set_of(writing, &tie->options), "by", by[tie->by],
                  tie->out ? "out" : "to", set_of(writing, &tie->chosen));
    if (tie->stage == 0) {
        (void)json_object_set_new(map, "seats", convert_number(tie->seats));
    }
    return map;
}

static json_t *ties_of(const struct writing *writing)
{
    const struct contest_result *result = &writing->counted->result;
    json_t *list = json_array();
    contest_set options;
    for (uint32_t place = 1; find_place(result, place, &options); place++) {
        if (contest_set_count(&options) > 1) {
            (void)json_array_append_new(list, json_pack("{s:s, s:o, s:o}", "where", "order",
                                                        "options", set_of(writing, &options),
                                                        "place", convert_number(place)));
        }
    }
    for (uint32_t i = 0; i < result->tie_count; i++) {
        (void)json_array_append_new(list, tie_of(writing, &result->ties[i]));
    }
    return list;
}

static json_t *tiebreaks_of(const struct writing *writing)
{
    const struct contest_result *result = &writing->counted->result;
    json_t *list = json_array();
    for (uint32_t i = 0; i < result->tie_count; i++) {
        if (contest_tie_matters(result, &writing->recount->contest, &result->ties[i])) {
            (void)json_array_append_new(list, tie_of(writing, &result->ties[i]));
        }
    }
    return list;
}

/* --- Methods --- */

static void add_ranked(const struct writing *writing, json_t *map)
{
    const struct contest *contest = &writing->recount->contest;
    const struct contest_result *result = &writing->counted->result;
    uint32_t places = contest->options + (contest->rule->has_none ? 1 : 0);
    json_t *pairs = json_object();
    json_t *paths = json_object();
    json_t *order = json_array();
    for (uint32_t x = 0; x < places; x++) {
        json_t *pair = json_object();
        json_t *path = json_object();
        for (uint32_t y = 0; y < places; y++) {
            if (x != y) {
                (void)json_object_set_new(pair, id_of(writing, y),
                                          convert_number(writing->counted->sums.pairs[x][y]));
            }
            if (x != y && x < contest->options && y < contest->options &&
                contest_set_has(&result->passes, y)) {
                (void)json_object_set_new(path, id_of(writing, y),
                                          convert_number(result->paths[x][y]));
            }
        }
        (void)json_object_set_new(pairs, id_of(writing, x), pair);
        if (x < contest->options && contest_set_has(&result->passes, x)) {
            (void)json_object_set(paths, id_of(writing, x), path);
        }
        json_decref(path);
    }
    contest_set options;
    for (uint32_t place = 1; find_place(result, place, &options); place++) {
        (void)json_array_append_new(order, set_of(writing, &options));
    }
    (void)json_object_set_new(map, "pairs", pairs);
    (void)json_object_set_new(map, "paths", paths);
    (void)json_object_set_new(map, "order", order);
}

static json_t *stage_of(const struct writing *writing, const struct contest_stage *stage)
{
    static const char *const kinds[] = {"first preferences", "surplus of ", "exclusion of "};
    const char *id = stage->kind == CONTEST_FIRST ? "" : id_of(writing, stage->option);
    return json_pack("{s:o, s:o, s:o, s:o, s:o}", "what",
                     json_sprintf("%s%s", kinds[stage->kind], id), "votes",
                     figures_of(writing, &writing->counted->result.passes, stage->votes), "spent",
                     convert_number(stage->spent), "lost", convert_number(stage->lost), "elected",
                     leaders_of(writing, &stage->elected));
}

static void add_stv(const struct writing *writing, json_t *map)
{
    const struct contest_result *result = &writing->counted->result;
    json_t *stages = json_array();
    for (uint32_t i = 0; i < result->stage_count; i++) {
        (void)json_array_append_new(stages, stage_of(writing, &result->stages[i]));
    }
    (void)json_object_set_new(map, "first",
                              figures_of(writing, &writing->all, writing->counted->sums.votes));
    (void)json_object_set_new(map, "valid", convert_number(result->of));
    (void)json_object_set_new(map, "quota", convert_number(result->quota));
    (void)json_object_set_new(map, "stages", stages);
}

static json_t *result_of(const struct writing *writing)
{
    const struct contest_result *result = &writing->counted->result;
    enum tally_outcome outcome = result->verdict.outcome;
    const contest_set *all = &writing->all;
    const contest_set nobody = CONTEST_SET_EMPTY;
    json_t *map = json_pack("{s:o, s:o, s:o, s:o, s:o}", "winners",
                            leaders_of(writing, outcome == TALLY_PASSED ? all : &nobody), "sure",
                            leaders_of(writing, outcome == TALLY_TIED ? all : &nobody), "leading",
                            leaders_of(writing, all), "ties", ties_of(writing), "passes",
                            set_of(writing, &result->passes));
    switch (writing->recount->contest.rule->method) {
    case TALLY_RANKED:
        add_ranked(writing, map);
        break;
    case TALLY_STV:
        add_stv(writing, map);
        break;
    default:
        (void)json_object_set_new(map, "approvals",
                                  figures_of(writing, all, writing->counted->sums.votes));
        (void)json_object_set_new(map, "of", convert_number(result->of));
    }
    return map;
}

/* --- The question --- */

static json_t *verdict_of(const struct writing *writing)
{
    const struct recount *recount = writing->recount;
    const struct tally_verdict *verdict = &writing->counted->result.verdict;
    struct slice ids[CONTEST_PLACES];
    char text[CONTEST_TEXT_BYTES];
    for (uint32_t i = 0; i < CONTEST_PLACES; i++) {
        ids[i] = slice_of_text(recount->options[i].id);
    }
    contest_explain(&writing->counted->result, &recount->contest, &writing->counted->sums, ids,
                    CONTEST_WORDING_LATEST, text);
    return json_pack("{s:s, s:s, s:o, s:b, s:o, s:b, s:o, s:b, s:b, s:o, s:o, s:b}", "outcome",
                     tally_outcome_name(verdict->outcome), "text", text, "support",
                     two(verdict->support, verdict->support_of), "passes", verdict->support_passes,
                     "quorum", two(verdict->quorum_have, verdict->quorum_of), "quorum_met",
                     verdict->quorum_met, "veto", two(0, 0), "veto_rejects", false, "veto_revises",
                     false, "approvals", convert_number(0), "objections", convert_number(0),
                     "experts_met", verdict->experts_met);
}

static json_t *options_of(const struct recount *recount)
{
    json_t *list = json_array();
    for (uint32_t i = 0; i < recount->contest.options; i++) {
        (void)json_array_append_new(list,
                                    json_pack("{s:s, s:s, s:n, s:o}", "id", recount->options[i].id,
                                              "title", recount->options[i].title, "proposal",
                                              "proposal_revision", convert_number(0)));
    }
    return list;
}

static const char *method_of(const struct recount *recount)
{
    enum tally_method method = recount->contest.rule->method;
    return method == TALLY_STV ? "stv" : method == TALLY_RANKED ? "ranked" : "approval";
}

json_t *recount_policy(const struct recount *recount)
{
    const struct tally_rule *rule = recount->contest.rule;
    json_t *policy = json_pack("{s:s, s:s, s:s, s:s}", "for", "an election held elsewhere",
                               "method", method_of(recount), "revote", "final", "tie", "said");
    if (rule->method == TALLY_RANKED) {
        (void)json_object_set_new(
            policy, "unranked",
            json_string(rule->unranked == TALLY_UNRANKED_LAST ? "last" : "skip"));
        (void)json_object_set_new(policy, "none", json_boolean(rule->has_none));
    }
    if (rule->method == TALLY_APPROVAL || rule->has_none) {
        (void)json_object_set_new(policy, "pass",
                                  json_pack("[i, i, s]", (int)rule->pass.numerator,
                                            (int)rule->pass.denominator,
                                            rule->comparison == TALLY_GREATER ? ">" : ">="));
    }
    return policy;
}

/* Writes integers as strings, as the answers of a cluster have them. */
static json_t *answered_policy(const struct recount *recount)
{
    json_t *policy = recount_policy(recount);
    const struct tally_rule *rule = recount->contest.rule;
    json_t *pass = json_object_get(policy, "pass");
    (void)json_object_del(policy, "revote"); /* nobody votes in a recount */
    if (pass != NULL) {
        (void)json_array_set_new(pass, 0, convert_number(rule->pass.numerator));
        (void)json_array_set_new(pass, 1, convert_number(rule->pass.denominator));
    }
    return policy;
}

json_t *recount_json(const struct recount *recount, const struct recount_result *counted)
{
    const struct writing writing = {
        .recount = recount, .counted = counted, .all = contest_set_all(recount->contest.options)};
    const struct tally *tally = &counted->tally;
    uint64_t heads = bag_count(&recount->papers);
    json_t *question = json_pack(
        "{s:s, s:s, s:n, s:o, s:s, s:o, s:s, s:o}", "question", "election", "title", recount->title,
        "proposal", "proposal_revision", convert_number(0), "policy", "", "policy_version",
        convert_number(0), "method", method_of(recount), "rule", answered_policy(recount));
    json_t *figures = json_pack(
        "{s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:{s:o, s:o, s:o, s:o}, s:n, s:n}", "ballots",
        convert_number(heads), "answers", convert_number(heads), "yes", two(0, 0), "no", two(0, 0),
        "abstain", two(tally->abstain_heads, tally->abstain_weight), "scored",
        two(tally->scored_heads, tally->scored_weight), "score_sum", convert_number(0), "left_out",
        convert_number(0), "roll", "heads", convert_number(heads), "weight",
        convert_number(recount->weight), "veto_class", convert_number(0), "experts",
        convert_number(0), "carried", "supersedes");
    json_t *contest = json_pack(
        "{s:o, s:o, s:o, s:s?, s:s, s:o, s:o}", "verdict", verdict_of(&writing), "options",
        options_of(recount), "seats", convert_number(recount->contest.seats), "none",
        recount->contest.rule->has_none ? recount->options[recount->contest.options].title : NULL,
        "order", "fixed", "result", result_of(&writing), "tiebreaks", tiebreaks_of(&writing));
    bool failed = question == NULL || json_object_update(question, figures) != 0 ||
                  json_object_update(question, contest) != 0;
    json_decref(figures);
    json_decref(contest);
    if (failed) {
        json_decref(question);
        return NULL;
    }
    return question;
}

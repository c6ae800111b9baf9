/* The decisions of a period, and those that lost their force in it. See lists.h. */
#include <string.h>

#include "common/json/convert.h"
#include "client/report/arithmetic.h"
#include "client/report/lists.h"
#include "client/report/result/result.h"
#include "client/report/result/words.h"

const char *lists_title(const struct facts *facts, const json_t *decision)
{
    const json_t *tally = json_object_get(decision, "tally");
    const json_t *proposal = facts_proposal(facts, convert_text(tally, "proposal"));
    return convert_text(proposal != NULL ? proposal : tally, "title");
}

/* Returns the arithmetic of a decision, with the votes that delegates carried, or NULL if memory
 * runs out. */
static json_t *make_arithmetic(const json_t *decision)
{
    json_t *texts = arithmetic_make(json_object_get(decision, "tally"));
    json_t *more = words_delegation(json_object_get(decision, "delegation"), true);
    bool good = texts != NULL && more != NULL && json_array_extend(texts, more) == 0;
    json_decref(more);
    if (!good) {
        json_decref(texts);
        return NULL;
    }
    return texts;
}

/* Adds the fields that only questions with several options have: the winners, and the stages of an
 * stv count. Returns `item`, or NULL if memory runs out. Takes the reference to `item`. */
static json_t *add_result(json_t *item, const json_t *tally)
{
    json_t *winners = json_object_get(json_object_get(tally, "result"), "winners");
    if (result_has_options(tally) &&
        (json_object_set(item, "winners", winners) != 0 ||
         json_object_set_new(item, "stages", words_stages(tally)) != 0)) {
        json_decref(item);
        return NULL;
    }
    return item;
}

static json_t *make_decided(const struct facts *facts, const json_t *decision)
{
    const json_t *tally = json_object_get(decision, "tally");
    const json_t *poll = facts_poll(facts, convert_text(decision, "poll"));
    json_t *replaces = json_object_get(tally, "replaces"); /* earlier releases do not send it */
    json_t *item = json_pack(
        "{s:s, s:s, s:s, s:s, s:o, s:I, s:I, s:I, s:I, s:o, s:b}", "id",
        convert_text(decision, "id"), "title", lists_title(facts, decision), "proposal",
        convert_text(tally, "proposal"), "outcome", convert_text(decision, "outcome"), "arithmetic",
        make_arithmetic(decision), "opened", (json_int_t)convert_u64(poll, "opened_at"), "closed",
        (json_int_t)convert_u64(decision, "time"), "voted", (json_int_t)arithmetic_voted(tally),
        "of", (json_int_t)convert_u64(json_object_get(tally, "roll"), "heads"), "replaces",
        json_is_array(replaces) ? json_incref(replaces) : json_array(), "imported",
        facts_is_imported(poll));
    const char *tie = result_tie_note(tally);
    if (tie[0] != '\0' && json_object_set_new(item, "tie", json_string(tie)) != 0) {
        json_decref(item);
        return NULL;
    }
    return add_result(item, tally);
}

/* Returns whether this is a decision of the reported period. The questions of cancelled polls have
 * the outcome "cancelled", which is no decision. */
static bool is_decided(const struct facts *facts, const json_t *decision)
{
    return counts_has(&facts->periods[PERIOD_NOW], convert_u64(decision, "time")) &&
           strcmp(convert_text(decision, "outcome"), "cancelled") != 0;
}

json_t *lists_decided(const struct facts *facts)
{
    json_t *decided = json_array();
    bool good = decided != NULL;
    for (size_t i = 0; good && i < json_array_size(facts->decisions); i++) {
        const json_t *decision = json_array_get(facts->decisions, i);
        good = !is_decided(facts, decision) ||
               json_array_append_new(decided, make_decided(facts, decision)) == 0;
    }
    if (!good) {
        json_decref(decided);
        return NULL;
    }
    return decided;
}

/* --- Superseded decisions --- */

/* Adds the decision `id`, which is POLL/QUESTION, to `superseded` if the decision `by` superseded
 * it. */
static bool add_superseded(const struct facts *facts, const char *id, const json_t *by,
                           json_t *superseded)
{
    char poll[LIMIT_ID_BYTES + 1];
    size_t size = strcspn(id, "/");
    if (id[size] == '\0' || size >= sizeof poll) {
        return true;
    }
    (void)snprintf(poll, sizeof poll, "%.*s", (int)size, id);
    json_t *decision =
        facts->source->ask(facts->source->context, "decision.get",
                           json_pack("{s:s, s:s}", "poll", poll, "question", id + size + 1));
    bool good = decision != NULL;
    if (good && strcmp(convert_text(decision, "superseded_by"), convert_text(by, "id")) == 0) {
        const json_t *tally = json_object_get(decision, "tally");
        good = facts_load_proposal(facts, convert_text(tally, "proposal")) &&
               json_array_append_new(
                   superseded, json_pack("{s:s, s:s, s:s, s:I}", "id", id, "title",
                                         lists_title(facts, decision), "by", convert_text(by, "id"),
                                         "time", (json_int_t)convert_u64(by, "time"))) == 0;
    }
    json_decref(decision);
    return good;
}

/* Adds the decisions that `by` superseded: the earlier decision on the same matter, and those that
 * accepted the proposals which its own proposal replaces. */
static bool add_all_superseded(const struct facts *facts, const json_t *by, json_t *superseded)
{
    const json_t *tally = json_object_get(by, "tally");
    const json_t *replaces = json_object_get(tally, "replaces");
    bool good = add_superseded(facts, convert_text(tally, "supersedes"), by, superseded);
    for (size_t i = 0; good && i < json_array_size(replaces); i++) {
        const char *id = convert_item_text(replaces, i);
        good = facts_load_proposal(facts, id);
        const json_t *standing = json_object_get(facts_proposal(facts, id), "standing");
        good = good && add_superseded(facts, convert_text(standing, "decision"), by, superseded);
    }
    return good;
}

json_t *lists_superseded(const struct facts *facts)
{
    json_t *superseded = json_array();
    bool good = superseded != NULL;
    for (size_t i = 0; good && i < json_array_size(facts->decisions); i++) {
        const json_t *decision = json_array_get(facts->decisions, i);
        good = !is_decided(facts, decision) || add_all_superseded(facts, decision, superseded);
    }
    if (!good) {
        json_decref(superseded);
        return NULL;
    }
    return superseded;
}

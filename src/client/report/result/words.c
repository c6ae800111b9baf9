/* See words.h. The texts of the methods are in words_*.c. */
#include "client/report/result/words.h"

#include <string.h>
#include <strings.h>

#include "common/json/convert.h"
#include "client/report/result/result.h"
#include "client/report/result/text.h"

#define FIGURES_SHOWN 10u
#define TITLES_SHOWN  3u

/* --- Who won --- */

/* Appends "the 5 votes that are needed". */
static void add_needed(struct sentence *sentence, const json_t *tally)
{
    uint64_t needed = result_needed(tally);
    bool is_score = result_is(tally, "score");
    sentence_add(sentence, "the ");
    sentence_add_count(sentence, needed, is_score ? "point" : "vote",
                       is_score ? "points" : "votes");
    sentence_add(sentence, needed == 1 ? " that is needed" : " that are needed");
}

/* Appends why nothing passed. */
static void add_failure(struct sentence *sentence, const json_t *tally)
{
    bool has_sums = result_is(tally, "approval") || result_is(tally, "score");
    if (has_sums && convert_u64(json_object_get(tally, "result"), "of") == 0) {
        sentence_add(sentence, "nobody voted for or against an option");
    } else if (has_sums) {
        sentence_add(sentence, "no option has ");
        add_needed(sentence, tally);
    } else if (result_is(tally, "ranked") && !convert_is_null(tally, "none")) {
        sentence_add(sentence, "no option is preferred to ");
        text_add_option(sentence, tally, RESULT_NONE);
        sentence_add(sentence, " by enough voters");
    } else {
        sentence_add(sentence, "nobody ranked an option");
    }
    if (result_tie_note(tally)[0] != '\0') {
        sentence_add(sentence, ": %s", result_tie_note(tally));
    }
}

/* Appends the leading options: "b (\"A longer rule\")". Leaves out a title that only repeats the
 * id. If there are many options, leaves out all titles. */
static void add_leaders(struct sentence *sentence, const json_t *tally, const json_t *leading)
{
    size_t count = json_array_size(leading);
    if (count > TITLES_SHOWN) {
        text_add_ids(sentence, leading);
        return;
    }
    for (size_t i = 0; i < count; i++) {
        const char *id = convert_item_text(leading, i);
        const char *title = result_title(tally, id);
        sentence_add(sentence, "%s%s", i == 0 ? "" : i + 1 == count ? " and " : ", ", id);
        if (title[0] != '\0' && strcasecmp(title, id) != 0) {
            sentence_add(sentence, " (");
            sentence_add_title(sentence, title);
            sentence_add(sentence, ")");
        }
    }
}

/* Appends "won" after the leading options, or why they did not win. */
static void add_end(struct sentence *sentence, const json_t *tally, bool final)
{
    static const char *const ends[][3] = {
        {"passed", " won", " would win if the poll closed now"},
        {"no_quorum", " came first, but too few members voted, so nothing is decided",
         " would come first, but too few members have voted so far"},
        {"rejected_by_veto",
         " came first, but vetoes reject the result, and no other option moves up",
         " would come first, but vetoes would reject the result"},
        {"to_revision",
         " came first, but vetoes send the question back, and no other option moves up",
         " would come first, but vetoes would send the question back"},
        {"experts_missing",
         " came first, but lacks the approval of experts, and no other option moves up",
         " would come first, but lacks the approval of experts"},
    };
    const char *outcome = convert_text(json_object_get(tally, "verdict"), "outcome");
    for (size_t i = 0; i < sizeof ends / sizeof ends[0]; i++) {
        if (strcmp(outcome, ends[i][0]) == 0) {
            sentence_add(sentence, "%s", ends[i][final ? 1 : 2]);
        }
    }
}

/* Appends why these options win by approval or score. The other methods have texts of their own. */
static void add_reason(struct sentence *sentence, const json_t *tally, size_t winners)
{
    size_t passes = json_array_size(json_object_get(json_object_get(tally, "result"), "passes"));
    bool is_score = result_is(tally, "score");
    if (!is_score && !result_is(tally, "approval")) {
        return;
    }
    if (json_array_size(json_object_get(tally, "options")) == winners ||
        result_tie_note(tally)[0] != '\0') {
        return;
    }
    if (passes > winners) {
        sentence_add(sentence, ", with the most %s", is_score ? "points" : "votes");
    } else {
        sentence_add(sentence, ": no other option has ");
        add_needed(sentence, tally);
    }
}

/* Says which options were elected without the quota. */
static void add_short(struct text_list *list, const json_t *tally)
{
    const json_t *leading = json_object_get(json_object_get(tally, "result"), "leading");
    json_t *ids = json_array();
    for (size_t i = 0; i < json_array_size(leading); i++) {
        if (result_lacks_quota(tally, convert_item_text(leading, i))) {
            (void)json_array_append(ids, json_array_get(leading, i));
        }
    }
    if (json_array_size(ids) > 0) {
        struct sentence sentence = {""};
        text_add_ids(&sentence, ids);
        sentence_add(&sentence, " did not reach the quota, but no other option was left");
        text_list_add(list, &sentence);
    }
    json_decref(ids);
}

static void add_open_seats(struct sentence *sentence, const json_t *tally, size_t winners)
{
    uint64_t seats = convert_u64(tally, "seats");
    if (seats > winners) {
        sentence_add(sentence, "; ");
        sentence_add_count(sentence, seats - winners, "seat stays open", "seats stay open");
    }
}

static void add_outcome(struct text_list *list, const json_t *tally, bool final)
{
    const json_t *leading = json_object_get(json_object_get(tally, "result"), "leading");
    const char *outcome = convert_text(json_object_get(tally, "verdict"), "outcome");
    struct sentence sentence = {""};
    if (strcmp(outcome, "cancelled") == 0 || strcmp(outcome, "tied") == 0) {
        return; /* words_add_ties says what is tied */
    }
    if (result_is(tally, "stv") && !final) {
        sentence_add(&sentence, "only first preferences are known so far: the votes are "
                                "transferred when the poll closes");
    } else if (strcmp(outcome, "failed") == 0) {
        add_failure(&sentence, tally);
    } else if (json_array_size(leading) == 0) {
        sentence_add(&sentence, "too few members %s", final ? "voted" : "have voted so far");
    } else {
        add_leaders(&sentence, tally, leading);
        add_end(&sentence, tally, final);
        if (strcmp(outcome, "passed") == 0) {
            add_reason(&sentence, tally, json_array_size(leading));
            add_open_seats(&sentence, tally, json_array_size(leading));
        }
        if (result_tie_note(tally)[0] != '\0') {
            sentence_add(&sentence, " (%s)", result_tie_note(tally));
        }
    }
    text_list_add(list, &sentence);
}

json_t *words_result(const json_t *tally, bool final)
{
    struct text_list list = {json_array()};
    ASSERT(result_has_options(tally));
    add_outcome(&list, tally, final);
    if (result_is(tally, "ranked")) {
        words_add_ranked(&list, tally);
    }
    add_short(&list, tally);
    words_add_ties(&list, tally, final);
    return list.texts;
}

/* --- Figures --- */

static void add_votes(struct sentence *sentence, const json_t *tally)
{
    struct result_ids ids;
    result_order(tally, &ids);
    for (size_t i = 0; i < ids.count && i < FIGURES_SHOWN; i++) {
        sentence_add(sentence, "%s%s ", i == 0 ? "" : ", ", ids.ids[i]);
        sentence_add_number(sentence, result_votes(tally, ids.ids[i]));
    }
    if (ids.count > FIGURES_SHOWN) {
        sentence_add(sentence, ", %zu more", ids.count - FIGURES_SHOWN);
    }
}

/* Appends the places of the options: "fox, owl = cat, bear". */
static void add_places(struct sentence *sentence, const json_t *order)
{
    for (size_t i = 0; i < json_array_size(order) && i < FIGURES_SHOWN; i++) {
        const json_t *place = json_array_get(order, i);
        for (size_t j = 0; j < json_array_size(place); j++) {
            sentence_add(sentence, "%s%s",
                         j > 0   ? " = "
                         : i > 0 ? ", "
                                 : "in this order: ",
                         convert_item_text(place, j));
        }
    }
    if (json_array_size(order) > FIGURES_SHOWN) {
        sentence_add(sentence, ", and %zu more", json_array_size(order) - FIGURES_SHOWN);
    }
}

json_t *words_figures(const json_t *tally)
{
    const json_t *result = json_object_get(tally, "result");
    struct text_list list = {json_array()};
    struct sentence sentence = {""};
    bool has_figures = result_is(tally, "ranked")
                           ? json_array_size(json_object_get(result, "order")) > 1
                       : result_is(tally, "stv") ? convert_u64(result, "valid") > 0
                                                 : convert_u64(result, "of") > 0;
    if (!has_figures) {
        return list.texts; /* nobody voted, or the order has only one place */
    }
    if (result_is(tally, "ranked")) {
        add_places(&sentence, json_object_get(result, "order"));
    } else if (result_is(tally, "stv")) {
        uint64_t seats = convert_u64(tally, "seats");
        if (seats == 1) {
            sentence_add(&sentence, "the quota for the seat is ");
        } else {
            sentence_add(&sentence, "the quota for each of the %" PRIu64 " seats is ", seats);
        }
        sentence_add_number(&sentence, convert_u64(result, "quota"));
        sentence_add(&sentence, " of ");
        sentence_add_count(&sentence, convert_u64(result, "valid"), "vote", "votes");
    } else {
        add_votes(&sentence, tally);
        sentence_add(&sentence, " of ");
        sentence_add_number(&sentence, convert_u64(result, "of"));
        sentence_add(&sentence, result_is(tally, "score") ? " points, " : ", ");
        sentence_add_number(&sentence, result_needed(tally));
        sentence_add(&sentence, " needed");
    }
    text_list_add(&list, &sentence);
    return list.texts;
}

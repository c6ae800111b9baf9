/* Says why an option won a ranked count (Schulze's method), and which options could not win. */
#include <string.h>

#include "client/words/count.h"
#include "client/words/result_parts.h"
#include "client/words/share.h"

#define DEFEATS_SHOWN 3u

static bool beats(struct answer tally, const char *first, const char *second)
{
    return result_pair(tally, first, second) > result_pair(tally, second, first);
}

/* Returns how many voters prefer the first option to the second. */
static const char *votes_for(struct answer tally, const char *first, const char *second)
{
    return words_figure(tally.scope, result_pair(tally, first, second));
}

/* Returns "fox beats owl 25 to 20". */
static const char *victory(struct words_question question, const char *winner, const char *loser)
{
    struct answer tally = question.tally;
    return words_say(tally.scope, "ranked.victory", "winner", words_option(question, winner),
                     "loser", words_option(question, loser), "for", votes_for(tally, winner, loser),
                     "against", votes_for(tally, loser, winner));
}

/* --- Cycles --- */

/* Finds the strongest path between two options, with as few steps as possible. Writes its options
 * to `path`, from the first to the last. */
static void find_path(struct answer tally, const char *from, const char *to,
                      struct result_ids *path)
{
    struct answer strengths = answer_field(answer_at(tally, "result.paths"), from);
    uint64_t strength = answer_u64(answer_field(strengths, to), "");
    struct result_ids reached = {.count = 1, .ids = {to}}; /* backwards, by breadth-first search */
    size_t next[RESULT_IDS_MAX] = {0};
    *path = (struct result_ids){0};
    for (size_t at = 0; at < reached.count && strcmp(reached.ids[at], from) != 0; at++) {
        answer_foreach (option, tally, "result.passes") {
            const char *id = answer_text(option, "");
            bool is_new = reached.count < RESULT_IDS_MAX;
            for (size_t j = 0; j < reached.count; j++) {
                is_new = is_new && strcmp(reached.ids[j], id) != 0;
            }
            if (is_new && beats(tally, id, reached.ids[at]) &&
                result_pair(tally, id, reached.ids[at]) >= strength) {
                next[reached.count] = at;
                reached.ids[reached.count++] = id;
            }
        }
    }
    for (size_t i = 0; i < reached.count; i++) {
        if (strcmp(reached.ids[i], from) == 0) {
            for (; i != 0; i = next[i]) {
                path->ids[path->count++] = reached.ids[i];
            }
            path->ids[path->count++] = to;
            return;
        }
    }
}

/* Explains why an option is first although another one beats it: the strongest path back to that
 * option is a chain of stronger victories. */
static const char *cycle(struct words_question question, const char *first, const char *other)
{
    struct answer tally = question.tally;
    struct answer victories = words_list(tally.scope);
    struct result_ids path;
    uint64_t weakest = UINT64_MAX;
    find_path(tally, first, other, &path);
    for (size_t i = 0; i + 1 < path.count; i++) {
        uint64_t votes = result_pair(tally, path.ids[i], path.ids[i + 1]);
        weakest = votes < weakest ? votes : weakest;
        words_add(victories, victory(question, path.ids[i], path.ids[i + 1]));
    }
    words_add(victories, victory(question, other, first));
    bool is_broken = weakest > result_pair(tally, other, first);
    return words_say(tally.scope, is_broken ? "ranked.cycle_broken" : "ranked.cycle", "victories",
                     words_and(victories), "first", words_option(question, first), "other",
                     words_option(question, other));
}

/* --- The first place --- */

/* Says that the first option beats or equals all others, and names the closest one. */
static const char *unbeaten(struct words_question question, const char *first)
{
    struct answer tally = question.tally;
    size_t passing = answer_count(tally, "result.passes");
    bool all_pass = passing == answer_count(tally, "options");
    const char *closest = NULL;
    uint64_t margin = 0;
    answer_foreach (option, tally, "result.passes") {
        const char *id = answer_text(option, "");
        uint64_t lead = result_pair(tally, first, id) - result_pair(tally, id, first);
        if (strcmp(id, first) != 0 && (closest == NULL || lead < margin)) {
            closest = id;
            margin = lead;
        }
    }
    if (closest == NULL) {
        return "";
    }
    if (passing == 2 && margin > 0) {
        return victory(question, first, closest);
    }
    const char *id = margin > 0 ? (all_pass ? "ranked.beats_all" : "ranked.beats_passing")
                                : (all_pass ? "ranked.unbeaten" : "ranked.unbeaten_passing");
    return words_say(tally.scope, id, "first", words_option(question, first), "closest",
                     words_option(question, closest), "for", votes_for(tally, first, closest),
                     "against", votes_for(tally, closest, first));
}

static void add_first(struct answer list, struct words_question question, const char *first)
{
    size_t defeats = 0;
    answer_foreach (option, question.tally, "result.passes") {
        const char *id = answer_text(option, "");
        if (beats(question.tally, id, first) && defeats++ < DEFEATS_SHOWN) {
            words_add(list, cycle(question, first, id));
        }
    }
    if (defeats == 0) {
        words_add(list, unbeaten(question, first));
    } else if (defeats > DEFEATS_SHOWN) {
        words_add(list, words_count(list.scope, "ranked.more_cycles", defeats - DEFEATS_SHOWN,
                                    "first", words_option(question, first)));
    }
}

/* Returns whether one of the options beats another one. */
static bool has_victory(struct answer tally, struct answer options)
{
    answer_foreach (first, options, "") {
        answer_foreach (second, options, "") {
            if (beats(tally, answer_text(first, ""), answer_text(second, ""))) {
                return true;
            }
        }
    }
    return false;
}

/* Says why several options share the first place. */
static const char *shared_place(struct words_question question, struct answer place)
{
    struct answer tally = question.tally;
    const char *first = answer_text(place, "0");
    const char *second = answer_text(place, "1");
    const char *id = has_victory(tally, place)                ? "ranked.even_cycle"
                     : answer_count(place, "") > 2            ? "ranked.no_victories"
                     : result_pair(tally, first, second) == 0 ? "ranked.not_compared"
                                                              : "ranked.even";
    return words_say(tally.scope, id, "options", words_options(question, place), "first",
                     words_option(question, first), "second", words_option(question, second),
                     "votes", votes_for(tally, first, second));
}

/* --- Options that cannot win --- */

static bool is_ranked(struct answer tally, const char *id)
{
    answer_foreach (other, tally, "options") {
        if (result_pair(tally, id, answer_text(other, "id")) > 0) {
            return true;
        }
    }
    return result_pair(tally, id, RESULT_NONE) > 0;
}

/* Says which options cannot win because too many voters prefer "none of these". */
static const char *below_none(struct words_question question, struct answer ids)
{
    struct answer tally = question.tally;
    struct answer pass = answer_at(tally, "rule.pass");
    const char *id = answer_text(ids, "0");
    const char *names = words_options(question, ids);
    const char *text = words_say(
        tally.scope, answer_count(ids, "") == 1 ? "ranked.out_option" : "ranked.out_options",
        "option", names, "options", names, "none", words_option(question, RESULT_NONE), "for",
        votes_for(tally, id, RESULT_NONE), "against", votes_for(tally, RESULT_NONE, id));
    if (2 * answer_u64(pass, "0") == answer_u64(pass, "1")) {
        return text;
    }
    return words_note(tally.scope, text,
                      words_say(tally.scope, "needed.share", "least", words_least(pass)));
}

static void add_out(struct answer list, struct words_question question)
{
    struct answer tally = question.tally;
    struct answer ranked = words_list(tally.scope);
    struct answer unranked = words_list(tally.scope);
    answer_foreach (option, tally, "options") {
        const char *id = answer_text(option, "id");
        if (!answer_contains(tally, "result.passes", id) && !answer_has(option, "withdrawn") &&
            !answer_has(answer_field(answer_at(tally, "dropped"), id), "")) {
            words_add(is_ranked(tally, id) ? ranked : unranked, id);
        }
    }
    if (answer_count(ranked, "") > 0) {
        words_add(list, below_none(question, ranked));
    }
    /* If no option was ranked at all, the outcome already says so, and none is listed here. */
    size_t count = answer_count(unranked, "");
    if (count > 0 && count < answer_count(tally, "options")) {
        words_add(list, words_count(tally.scope, "ranked.out_unranked", count, "options",
                                    words_options(question, unranked)));
    }
}

void words_add_ranked(struct answer list, struct words_question question)
{
    struct answer place = answer_at(question.tally, "result.order.0");
    uint64_t seats = answer_u64(question.tally, "seats");
    if (answer_count(place, "") == 1) {
        add_first(list, question, answer_text(place, "0"));
    } else if (answer_count(place, "") > 1) {
        words_add(list, shared_place(question, place));
    }
    if (seats > 1 && answer_count(question.tally, "result.order") > 1) {
        words_add(list, words_count(list.scope, "ranked.seats", seats));
    }
    add_out(list, question);
}

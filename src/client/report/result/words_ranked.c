/* Says why an option won a ranked count (Schulze's method), and which options could not win. */
#include <string.h>

#include "common/json/convert.h"
#include "client/report/result/result.h"
#include "client/report/result/text.h"

#define DEFEATS_SHOWN 3u

/* Returns the options that may win. */
static const json_t *passes_of(const json_t *tally)
{
    return json_object_get(json_object_get(tally, "result"), "passes");
}

static bool beats(const json_t *tally, const char *first, const char *second)
{
    return result_pair(tally, first, second) > result_pair(tally, second, first);
}

/* Appends "fox beats owl 25 to 20". */
static void add_victory(struct sentence *sentence, const json_t *tally, const char *first,
                        const char *second)
{
    sentence_add(sentence, "%s beats %s ", first, second);
    sentence_add_number(sentence, result_pair(tally, first, second));
    sentence_add(sentence, " to ");
    sentence_add_number(sentence, result_pair(tally, second, first));
}

/* --- Cycles --- */

/* Finds the strongest path between two options, with as few steps as possible. Writes its options
 * to `path`, from the first to the last. */
static void find_path(const json_t *tally, const char *from, const char *to,
                      struct result_ids *path)
{
    const json_t *passes = passes_of(tally);
    const json_t *paths = json_object_get(json_object_get(tally, "result"), "paths");
    uint64_t strength = convert_u64(json_object_get(paths, from), to);
    struct result_ids reached = {.count = 1, .ids = {to}}; /* backwards, by breadth-first search */
    size_t next[RESULT_IDS_MAX] = {0};
    *path = (struct result_ids){0};
    for (size_t at = 0; at < reached.count && strcmp(reached.ids[at], from) != 0; at++) {
        for (size_t i = 0; i < json_array_size(passes); i++) {
            const char *id = convert_item_text(passes, i);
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
static void add_circle(struct text_list *list, const json_t *tally, const char *first,
                       const char *other)
{
    struct result_ids path;
    struct sentence sentence = {""};
    uint64_t weakest = UINT64_MAX;
    find_path(tally, first, other, &path);
    for (size_t i = 0; i + 1 < path.count; i++) {
        uint64_t votes = result_pair(tally, path.ids[i], path.ids[i + 1]);
        weakest = votes < weakest ? votes : weakest;
        add_victory(&sentence, tally, path.ids[i], path.ids[i + 1]);
        sentence_add(&sentence, i + 2 < path.count ? ", " : " and ");
    }
    add_victory(&sentence, tally, other, first);
    sentence_add(&sentence, ": a circle");
    if (weakest > result_pair(tally, other, first)) {
        sentence_add(&sentence, ", in which the weakest victory, %s over %s, gives way", other,
                     first);
    }
    text_list_add(list, &sentence);
}

/* --- The first place --- */

/* Says that the first option beats or equals all others, and names the closest one. */
static void add_best(struct text_list *list, const json_t *tally, const char *first)
{
    const json_t *passes = passes_of(tally);
    bool all_pass = json_array_size(passes) == json_array_size(json_object_get(tally, "options"));
    struct sentence sentence = {""};
    const char *closest = NULL;
    uint64_t margin = 0;
    for (size_t i = 0; i < json_array_size(passes); i++) {
        const char *id = convert_item_text(passes, i);
        uint64_t lead = result_pair(tally, first, id) - result_pair(tally, id, first);
        if (strcmp(id, first) != 0 && (closest == NULL || lead < margin)) {
            closest = id;
            margin = lead;
        }
    }
    if (closest == NULL) {
        return;
    }
    if (json_array_size(passes) == 2 && margin > 0) {
        add_victory(&sentence, tally, first, closest);
    } else if (margin > 0) {
        sentence_add(&sentence, "%s beats every other option%s one to one, the closest one (%s) ",
                     first, all_pass ? "" : " that could win", closest);
        sentence_add_number(&sentence, result_pair(tally, first, closest));
        sentence_add(&sentence, " to ");
        sentence_add_number(&sentence, result_pair(tally, closest, first));
    } else {
        sentence_add(&sentence, "no other option%s beats %s one to one",
                     all_pass ? "" : " that could win", first);
    }
    text_list_add(list, &sentence);
}

static void add_first(struct text_list *list, const json_t *tally, const char *first)
{
    const json_t *passes = passes_of(tally);
    size_t defeats = 0;
    for (size_t i = 0; i < json_array_size(passes); i++) {
        const char *id = convert_item_text(passes, i);
        if (beats(tally, id, first) && defeats++ < DEFEATS_SHOWN) {
            add_circle(list, tally, first, id);
        }
    }
    if (defeats == 0) {
        add_best(list, tally, first);
    } else if (defeats > DEFEATS_SHOWN) {
        struct sentence sentence = {""};
        sentence_add(&sentence, "%zu more victories over %s give way in the same manner",
                     defeats - DEFEATS_SHOWN, first);
        text_list_add(list, &sentence);
    }
}

/* Returns whether one of the options beats another one. */
static bool has_victory(const json_t *tally, const json_t *options)
{
    size_t count = json_array_size(options);
    for (size_t i = 0; i < count * count; i++) {
        if (beats(tally, convert_item_text(options, i / count),
                  convert_item_text(options, i % count))) {
            return true;
        }
    }
    return false;
}

/* Says why several options share the first place. */
static void add_shared(struct text_list *list, const json_t *tally, const json_t *place)
{
    struct sentence sentence = {""};
    const char *first = convert_item_text(place, 0);
    const char *second = convert_item_text(place, 1);
    uint64_t votes = result_pair(tally, first, second);
    if (has_victory(tally, place)) {
        text_add_ids(&sentence, place);
        sentence_add(&sentence, " are in a circle of victories that has no weakest one");
    } else if (json_array_size(place) > 2) {
        text_add_ids(&sentence, place);
        sentence_add(&sentence, " do not beat each other one to one");
    } else if (votes == 0) {
        sentence_add(&sentence, "no ballot prefers one of %s and %s to the other", first, second);
    } else {
        sentence_add(&sentence, "as many voters prefer %s to %s as %s to %s: ", first, second,
                     second, first);
        sentence_add_number(&sentence, votes);
    }
    text_list_add(list, &sentence);
}

/* --- Options that cannot win --- */

static bool is_ranked(const json_t *tally, const char *id)
{
    const json_t *pairs = json_object_get(json_object_get(tally, "result"), "pairs");
    const char *other;
    const json_t *votes;
    json_object_foreach((json_t *)json_object_get(pairs, id), other, votes)
    {
        if (convert_u64(json_object_get(pairs, id), other) > 0) {
            return true;
        }
    }
    return false;
}

/* Says which options are out, and why: nobody ranked them, or too many voters prefer `none`. */
static void add_out(struct text_list *list, const json_t *tally, bool ranked)
{
    const json_t *pass = json_object_get(json_object_get(tally, "rule"), "pass");
    json_t *out = json_array();
    size_t i;
    const json_t *option;
    json_array_foreach(json_object_get(tally, "options"), i, option)
    {
        const char *id = convert_text(option, "id");
        if (!convert_has_text(passes_of(tally), id) && is_ranked(tally, id) == ranked) {
            (void)json_array_append(out, json_object_get(option, "id"));
        }
    }
    struct sentence sentence = {""};
    size_t count = json_array_size(out);
    text_add_ids(&sentence, out);
    sentence_add(&sentence, count == 1 ? " is out: " : " are out: ");
    if (!ranked) {
        sentence_add(&sentence, "nobody ranked %s", count == 1 ? "it" : "them");
    } else if (count == 1) {
        const char *id = convert_item_text(out, 0);
        sentence_add_number(&sentence, result_pair(tally, id, RESULT_NONE));
        sentence_add(&sentence, " prefer it to ");
        text_add_option(&sentence, tally, RESULT_NONE);
        sentence_add(&sentence, ", and ");
        sentence_add_number(&sentence, result_pair(tally, RESULT_NONE, id));
        sentence_add(&sentence, " the reverse");
    } else {
        sentence_add(&sentence, "too few voters prefer them to ");
        text_add_option(&sentence, tally, RESULT_NONE);
    }
    if (ranked && 2 * convert_item_u64(pass, 0) != convert_item_u64(pass, 1)) {
        sentence_add(&sentence, " (%s %s/%s needed)",
                     strcmp(convert_item_text(pass, 2), ">") == 0 ? "more than" : "at least",
                     convert_item_text(pass, 0), convert_item_text(pass, 1));
    }
    bool is_all = !ranked && count == json_array_size(json_object_get(tally, "options"));
    if (count > 0 && !is_all) { /* if nobody ranked anything, the outcome says so */
        text_list_add(list, &sentence);
    }
    json_decref(out);
}

void words_add_ranked(struct text_list *list, const json_t *tally)
{
    const json_t *order = json_object_get(json_object_get(tally, "result"), "order");
    const json_t *place = json_array_get(order, 0);
    if (json_array_size(place) == 1) {
        add_first(list, tally, convert_item_text(place, 0));
    } else if (json_array_size(place) > 1) {
        add_shared(list, tally, place);
    }
    if (convert_u64(tally, "seats") > 1 && json_array_size(order) > 1) {
        struct sentence sentence = {""};
        sentence_add(&sentence, "the %" PRIu64 " seats go to the first options in the order",
                     convert_u64(tally, "seats"));
        text_list_add(list, &sentence);
    }
    add_out(list, tally, true);
    add_out(list, tally, false);
}

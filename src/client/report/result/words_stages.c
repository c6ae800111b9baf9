/* Describes the stages of an stv count. */
#include <string.h>

#include "common/json/convert.h"
#include "client/report/phrase.h"
#include "client/report/result/result.h"
#include "client/report/result/text.h"
#include "client/report/result/words.h"

#define GAINS_MOST  10u /* if more options gain votes, at most GAINS_NAMED of them are named */
#define GAINS_NAMED 3u

/* The stage that is described, and the one before it. */
struct stage {
    const json_t *result, *now, *before;
    size_t number;  /* from 1 */
    uint64_t quota; /* in units */
};

static uint64_t votes_of(const json_t *stage, const char *id)
{
    return convert_u64(json_object_get(stage, "votes"), id);
}

/* Returns what an option gained at the stage. */
static uint64_t gain_of(const struct stage *stage, const char *id)
{
    uint64_t now = votes_of(stage->now, id);
    uint64_t before = votes_of(stage->before, id);
    return now > before ? now - before : 0;
}

/* Returns the least gain that is named. If many options gain, only the greatest gains are. */
static uint64_t least_named(const struct stage *stage)
{
    uint64_t greatest[GAINS_MOST + 1] = {0}; /* in descending order */
    const char *id;
    json_t *votes;
    json_object_foreach(json_object_get(stage->now, "votes"), id, votes)
    {
        uint64_t gain = gain_of(stage, id);
        for (size_t i = 0; i <= GAINS_MOST; i++) {
            uint64_t less = gain < greatest[i] ? gain : greatest[i];
            greatest[i] = gain < greatest[i] ? greatest[i] : gain;
            gain = less;
        }
    }
    return greatest[GAINS_MOST] == 0 ? 1 : greatest[GAINS_NAMED] + 1;
}

/* Appends how the votes of an option move: " (orange +2, burger +1.5, 3 to nobody)". */
static void add_transfers(struct sentence *sentence, const struct stage *stage)
{
    const char *id;
    json_t *votes;
    bool has_moved = false;
    uint64_t least = least_named(stage);
    uint64_t others = 0;
    uint64_t rest = 0;
    json_object_foreach(json_object_get(stage->now, "votes"), id, votes)
    {
        uint64_t gain = gain_of(stage, id);
        if (gain >= least) {
            sentence_add(sentence, "%s%s +", has_moved ? ", " : ", which move on (", id);
            text_add_units(sentence, gain);
            has_moved = true;
        } else if (gain > 0) {
            others++;
            rest += gain;
        }
    }
    if (others > 0) {
        sentence_add(sentence, has_moved ? ", " : ", which move on (");
        text_add_units(sentence, rest);
        sentence_add(sentence, " to %" PRIu64 " others", others);
        has_moved = true;
    }
    uint64_t spent = convert_u64(stage->now, "spent") - convert_u64(stage->before, "spent");
    if (spent > 0 && has_moved) {
        sentence_add(sentence, ", ");
        text_add_units(sentence, spent);
        sentence_add(sentence, " to nobody");
    } else if (spent > 0) {
        sentence_add(sentence, ", but no ballot names another one that is still in");
    }
    sentence_add(sentence, has_moved ? ")" : "");
}

/* Appends with which options this one was tied at the stage, and what resolved the tie. */
static void add_tie(struct sentence *sentence, const struct stage *stage, const char *id)
{
    char where[32];
    size_t i;
    const json_t *tie;
    (void)snprintf(where, sizeof where, "stage %zu", stage->number);
    json_array_foreach(json_object_get(stage->result, "ties"), i, tie)
    {
        bool is_out = json_object_get(tie, "out") != NULL;
        json_t *others = json_array();
        if (strcmp(convert_text(tie, "where"), where) != 0) {
            json_decref(others);
            continue;
        }
        for (size_t j = 0; j < json_array_size(json_object_get(tie, "options")); j++) {
            const char *other = convert_item_text(json_object_get(tie, "options"), j);
            if (strcmp(other, id) != 0) {
                (void)json_array_append_new(others, json_string(other));
            }
        }
        sentence_add(sentence, ", like ");
        text_add_ids(sentence, others);
        if (strcmp(convert_text(tie, "by"), "listed") == 0) {
            sentence_add(sentence, ", but it is listed %s", is_out ? "last" : "first");
        } else {
            const char *had = is_out ? "fewer" : "more";
            sentence_add(sentence, ", but it had %s at an earlier stage", had);
        }
        json_decref(others);
    }
}

/* Appends who was elected, and why. */
static void add_elected(struct sentence *sentence, const struct stage *stage)
{
    const json_t *elected = json_object_get(stage->now, "elected");
    size_t count = json_array_size(elected);
    bool is_short = false;
    for (size_t i = 0; i < count; i++) {
        is_short = is_short || votes_of(stage->now, convert_item_text(elected, i)) < stage->quota;
    }
    if (count > 0) {
        sentence_add(sentence, "%s%s", stage->before == NULL ? ": " : ", so ",
                     is_short ? "no more options are left than seats, and " : "");
        text_add_ids(sentence, elected);
        sentence_add(sentence, is_short     ? count == 1 ? " is elected" : " are elected"
                               : count == 1 ? " has the quota and is elected"
                                            : " have the quota and are elected");
    }
}

static void describe(const struct stage *stage, struct sentence *sentence)
{
    static const char surplus[] = "surplus of ";
    static const char exclusion[] = "exclusion of ";
    const char *what = convert_text(stage->now, "what");
    if (strncmp(what, surplus, sizeof surplus - 1) == 0) {
        const char *id = what + sizeof surplus - 1;
        sentence_add(sentence, "%s has ", id);
        text_add_units(sentence, votes_of(stage->before, id) - stage->quota);
        sentence_add(sentence, " more than the quota");
        add_tie(sentence, stage, id);
        add_transfers(sentence, stage);
    } else if (strncmp(what, exclusion, sizeof exclusion - 1) == 0) {
        const char *id = what + sizeof exclusion - 1;
        sentence_add(sentence, "%s goes out with the fewest votes (", id);
        text_add_units(sentence, votes_of(stage->before, id));
        add_tie(sentence, stage, id);
        sentence_add(sentence, ")");
        add_transfers(sentence, stage);
    } else {
        sentence_add(sentence, "first preferences");
        if (json_array_size(json_object_get(stage->now, "elected")) == 0) {
            sentence_add(sentence, ": nobody has the quota");
        }
    }
    add_elected(sentence, stage);
}

json_t *words_stages(const json_t *tally)
{
    const json_t *result = json_object_get(tally, "result");
    const json_t *stages = json_object_get(result, "stages");
    struct text_list list = {json_array()};
    for (size_t i = 0; i < json_array_size(stages); i++) {
        const struct stage stage = {.result = result,
                                    .now = json_array_get(stages, i),
                                    .number = i + 1,
                                    .before = i == 0 ? NULL : json_array_get(stages, i - 1),
                                    .quota = convert_u64(result, "quota") * PHRASE_VOTE_UNITS};
        struct sentence sentence = {""};
        sentence_add(&sentence, "stage %zu: ", i + 1);
        describe(&stage, &sentence);
        text_list_add(&list, &sentence);
    }
    return list.texts;
}

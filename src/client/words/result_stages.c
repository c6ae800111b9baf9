/* Describes the stages of an stv count. See result.h. */
#include "client/answer/phrase.h"
#include "client/words/count.h"
#include "client/words/election.h"
#include "client/words/result.h"

#define GAINS_MAX   10u /* if more options gain votes, at most GAINS_NAMED of them are named */
#define GAINS_NAMED 3u

/* The stage that is described, and the one before it. */
struct stage {
    struct words_question question;
    struct scope *scope;
    struct answer now, before;
    size_t number;  /* the number of the stage, from 1 */
    uint64_t quota; /* in units of 1/PHRASE_VOTE_UNITS vote */
};

static uint64_t votes_of(struct answer stage, const char *id)
{
    return answer_u64(answer_field(answer_at(stage, "votes"), id), "");
}

/* Returns the votes that an option gained at the stage. */
static uint64_t gain_of(const struct stage *stage, const char *id)
{
    uint64_t now = votes_of(stage->now, id);
    uint64_t before = votes_of(stage->before, id);
    return now > before ? now - before : 0;
}

/* Returns the smallest gain of votes that the text still lists. If many options gain, it lists only
 * the largest gains. */
static uint64_t least_named(const struct stage *stage)
{
    uint64_t greatest[GAINS_MAX + 1] = {0}; /* in descending order */
    const char *id;
    json_t *votes;
    json_object_foreach(answer_at(stage->now, "votes").json, id, votes)
    {
        uint64_t gain = gain_of(stage, id);
        for (size_t i = 0; i <= GAINS_MAX; i++) {
            uint64_t less = gain < greatest[i] ? gain : greatest[i];
            greatest[i] = gain < greatest[i] ? greatest[i] : gain;
            gain = less;
        }
    }
    return greatest[GAINS_MAX] == 0 ? 1 : greatest[GAINS_NAMED] + 1;
}

/* Appends the transfers of votes to `text`: "(orange +2, burger +1.5, 3 to nobody)". */
static const char *with_transfers(const struct stage *stage, const char *text)
{
    struct scope *scope = stage->scope;
    struct answer gains = words_list(scope);
    uint64_t spent = answer_u64(stage->now, "spent") - answer_u64(stage->before, "spent");
    uint64_t least = least_named(stage);
    uint64_t others = 0;
    uint64_t rest = 0;
    const char *id;
    json_t *votes;
    json_object_foreach(answer_at(stage->now, "votes").json, id, votes)
    {
        uint64_t gain = gain_of(stage, id);
        if (gain >= least) {
            words_add(gains,
                      words_say(scope, "stv.gain", "option", words_option(stage->question, id),
                                "votes", words_units(scope, gain)));
        } else if (gain > 0) {
            others++;
            rest += gain;
        }
    }
    if (others > 0) {
        words_add(gains,
                  words_count(scope, "stv.gain_others", others, "votes", words_units(scope, rest)));
    }
    if (answer_count(gains, "") == 0) {
        return spent > 0 ? words_say(scope, "stv.exhausted", "text", text) : text;
    }
    if (spent > 0) {
        words_add(gains, words_say(scope, "stv.gain_nobody", "votes", words_units(scope, spent)));
    }
    return words_say(scope, "stv.moves", "text", text, "gains",
                     words_list_join(gains, words_comma()));
}

/* Appends to `text` the options that were tied with `id` at the stage, and the rule that resolved
 * the tie. */
static const char *with_tie(const struct stage *stage, const char *id, const char *text)
{
    const char *where = scope_format(stage->scope, "stage %zu", stage->number);
    answer_foreach (tie, stage->question.tally, "result.ties") {
        if (!answer_is(tie, "where", where)) {
            continue;
        }
        struct answer others = words_list(stage->scope);
        answer_foreach (other, tie, "options") {
            words_add(others, answer_is(other, "", id) ? "" : answer_text(other, ""));
        }
        bool is_out = answer_has(tie, "out");
        const char *message = answer_is(tie, "by", "listed")
                                  ? (is_out ? "stv.like_listed_last" : "stv.like_listed_first")
                                  : (is_out ? "stv.like_had_fewer" : "stv.like_had_more");
        text = words_say(stage->scope, message, "text", text, "others",
                         words_options(stage->question, others));
    }
    return text;
}

/* Says who was elected, and why. Returns "" if nobody was. */
static const char *election(const struct stage *stage)
{
    struct answer elected = answer_at(stage->now, "elected");
    size_t count = answer_count(elected, "");
    bool lacks_quota = false;
    answer_foreach (id, elected, "") {
        lacks_quota = lacks_quota || votes_of(stage->now, answer_text(id, "")) < stage->quota;
    }
    return count == 0 ? ""
                      : words_count(stage->scope, lacks_quota ? "stv.elected_last" : "stv.elected",
                                    count, "options", words_options(stage->question, elected));
}

/* Says whose votes the stage transfers. Returns NULL for the first stage. */
static const char *transfer(const struct stage *stage)
{
    struct scope *scope = stage->scope;
    const char *id = result_transferred(stage->now, "surplus");
    if (id != NULL) {
        const char *text =
            words_say(scope, "stv.surplus", "option", words_option(stage->question, id), "votes",
                      words_units(scope, votes_of(stage->before, id) - stage->quota));
        return with_transfers(stage, with_tie(stage, id, text));
    }
    id = result_transferred(stage->now, "exclusion");
    if (id == NULL) {
        return NULL;
    }
    const char *votes = with_tie(stage, id, words_units(scope, votes_of(stage->before, id)));
    return with_transfers(stage, words_say(scope, "stv.exclusion", "option",
                                           words_option(stage->question, id), "votes", votes));
}

const char *words_stage(struct words_question question, size_t index)
{
    struct scope *scope = question.tally.scope;
    struct answer stages = answer_at(question.tally, "result.stages");
    const struct stage stage = {
        .question = question,
        .scope = scope,
        .now = answer_item(stages, index),
        .before = answer_item(stages, index - 1), /* missing for the first stage */
        .number = index + 1,
        .quota = answer_u64(question.tally, "result.quota") * PHRASE_VOTE_UNITS};
    const char *text = transfer(&stage);
    const char *elected = election(&stage);
    answer_foreach (id, stage.now, "elected") {
        if (answer_contains(stage.question.tally, "election.skipped", answer_text(id, ""))) {
            elected = words_note(scope, election(&stage),
                                 words_skipped(answer_at(stage.question.tally, "election")));
        }
    }
    if (text == NULL) {
        return words_say(scope, elected[0] == '\0' ? "stv.first" : "stv.first_elected", "elected",
                         elected);
    }
    return elected[0] == '\0' ? text : words_say(scope, "stv.so", "text", text, "elected", elected);
}

struct answer words_stages(struct words_question question)
{
    struct answer list = words_list(question.tally.scope);
    for (size_t i = 0; i < answer_count(question.tally, "result.stages"); i++) {
        words_add(list,
                  words_say(list.scope, "stv.stage", "number", scope_number(list.scope, i + 1),
                            "text", words_stage(question, i)));
    }
    return list;
}

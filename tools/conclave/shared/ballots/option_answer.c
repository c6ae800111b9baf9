/* See option_answer.h. */
#include "shared/ballots/option_answer.h"

#include <inttypes.h>
#include <string.h>
#include <strings.h>

#include "common/base/decimal.h"
#include "shared/ballots/option_names.h"

#define DIGITS    "0123456789"
#define VALUE_MAX 23u /* size limit of a typed score or review */

bool option_question(struct answer question)
{
    return answer_count(question, "options") > 0;
}

bool option_numbered(struct answer question)
{
    const struct option_names names = option_names_of(question, "", NULL);
    for (size_t i = 0; i < names.count; i++) {
        if (names.ids[i][strspn(names.ids[i], DIGITS)] == '\0' ||
            names.titles[i][strspn(names.titles[i], DIGITS)] == '\0') {
            return false;
        }
    }
    return true;
}

/* Sets the problem, and returns NULL. */
static json_t *refuse(const struct option_names *names, const char *problem)
{
    *names->problem = problem;
    return NULL;
}

/* --- Lists of options --- */

/* Adds an option to the last rank if `equal`, else as a new rank. */
static bool add_rank(json_t *ranks, const char *id, bool equal)
{
    size_t last = json_array_size(ranks) - 1;
    if (!equal) {
        return json_array_append_new(ranks, json_string(id)) == 0;
    }
    json_t *rank = json_array_get(ranks, last);
    if (!json_is_array(rank)) {
        rank = json_pack("[O]", rank);
        if (json_array_set_new(ranks, last, rank) != 0) {
            return false;
        }
    }
    return json_array_append_new(rank, json_string(id)) == 0;
}

/* Skips a separator. Returns true if it is "=", which gives the next option the same rank. */
static bool consume_separator(const char **at)
{
    bool equal = **at == '=';
    *at += strchr(",=>", **at) != NULL && **at != '\0';
    return equal;
}

/* Parses options in the order of the text. */
static json_t *parse_list(const struct option_names *names, const char *text)
{
    json_t *ranks = scope_json(names->scope, json_array());
    json_t *seen = scope_json(names->scope, json_object());
    bool equal = false;
    const char *at = text;
    do {
        const char *id = option_names_consume(names, &at);
        if (id == NULL) {
            return NULL;
        }
        if (json_object_get(seen, id) != NULL) {
            return refuse(names, scope_format(names->scope, "%s is there twice: name it once", id));
        }
        if (json_object_set_new(seen, id, json_true()) != 0 || !add_rank(ranks, id, equal)) {
            return refuse(names, "out of memory");
        }
        equal = consume_separator(&at);
    } while (*at != '\0' || at[-1] == ',' || at[-1] == '=' || at[-1] == '>');
    return ranks;
}

/* --- Options with a value --- */

/* Parses the value of an option: a score, or a review if `rule` is NULL. */
static json_t *parse_value(const struct option_names *names, const struct answer *rule,
                           const char *id, struct slice text)
{
    struct scope *scope = names->scope;
    const char *word = text.size <= VALUE_MAX ? scope_copy(scope, text) : "";
    uint64_t score;
    if (rule == NULL) {
        if (strcasecmp(word, "approve") == 0 || strcasecmp(word, "object") == 0) {
            return scope_json(scope,
                              json_string(strcasecmp(word, "object") == 0 ? "object" : "approve"));
        }
        return refuse(
            names,
            scope_format(scope, "the review of %s is approve or object, as in %s:approve", id, id));
    }
    if (decimal_parse_u64(word, &score) && score >= answer_u64(*rule, "min") &&
        score <= answer_u64(*rule, "max")) {
        return scope_json(scope, json_integer((json_int_t)score));
    }
    return refuse(names,
                  scope_format(scope, "the score of %s must be a whole number from %s, as in %s:%s",
                               id, answer_format(*rule, "{min} to {max}"), id,
                               answer_text(*rule, "max")));
}

/* Parses pairs of option and score, such as "fox:7,owl:3". If `rule` is NULL, the values are an
 * expert's reviews instead of scores. */
static json_t *parse_pairs(const struct option_names *names, const struct answer *rule,
                           const char *text)
{
    json_t *pairs = scope_json(names->scope, json_object());
    for (const char *at = text;; at += *at == ',') {
        const char *id = option_names_consume(names, &at);
        if (id == NULL) {
            return NULL;
        }
        at += *at == ':' || *at == '=';
        at += strspn(at, " ");
        size_t size = strcspn(at, ", ");
        json_t *value = parse_value(names, rule, id, slice_of(at, size));
        if (value == NULL) {
            return NULL;
        }
        if (json_object_get(pairs, id) != NULL) {
            return refuse(names, scope_format(names->scope, "%s is there twice: name it once", id));
        }
        if (json_object_set(pairs, id, value) != 0) {
            return refuse(names, "out of memory");
        }
        at += size;
        at += strspn(at, " ");
        if (*at == '\0') {
            return pairs;
        }
    }
}

/* Parses the scores, which every option needs. */
static json_t *parse_scores(const struct option_names *names, struct answer rule, const char *text)
{
    json_t *scores = parse_pairs(names, &rule, text);
    for (size_t i = 0; scores != NULL && i < names->count; i++) {
        if (json_object_get(scores, names->ids[i]) == NULL) {
            return refuse(names,
                          scope_format(names->scope,
                                       "%s has no score: give every option one, or answer abstain",
                                       names->ids[i]));
        }
    }
    return scores;
}

/* --- Answers --- */

/* Returns a valid approval, or NULL. `none` must stand alone, and becomes an empty list. */
static json_t *check_approval(const struct option_names *names, struct answer question,
                              struct answer list)
{
    uint64_t most = answer_u64(question, "rule.most");
    size_t count = answer_count(list, "");
    if (answer_contains(list, "", "none")) {
        return count == 1 && json_array_clear(list.json) == 0
                   ? list.json
                   : refuse(names, "none means that you approve no option, so it stands alone");
    }
    if (most > 0 && count > most) {
        return refuse(names,
                      scope_format(names->scope,
                                   "you can approve at most %" PRIu64 " option%s here, not %zu",
                                   most, most == 1 ? "" : "s", count));
    }
    return list.json;
}

/* Returns a valid ranking, or NULL. `unranked: skip` needs two options to compare. */
static json_t *check_ranking(const struct option_names *names, struct answer question,
                             struct answer list)
{
    if (answer_is(question, "rule.unranked", "skip") && answer_count(list, "") == 1 &&
        answer_count(list, "0") == 0) {
        return refuse(
            names,
            "rank at least two options, because options that you leave out are not compared");
    }
    return list.json;
}

json_t *option_answer_parse(struct answer question, const json_t *shown, const char *text,
                            const char **problem)
{
    ASSERT(question.json != NULL && text != NULL && problem != NULL);
    bool approval = answer_is(question, "method", "approval");
    bool score = answer_is(question, "method", "score");
    const char *separate = shown == NULL ? ",>=" : ",>= ";
    *problem = "";
    text += strspn(text, " ");
    struct option_names names = option_names_of(question, score ? ":=," : separate, problem);
    const struct choice_word whole = choice_word_resolve(&names.words, slice_of_text(text));
    if (whole.meaning == CHOICE_ABSTAIN) {
        return scope_json(question.scope, json_string("abstain"));
    }
    if (whole.meaning == CHOICE_AMBIGUOUS) {
        return refuse(&names, scope_copy(question.scope, slice_of_text(whole.problem)));
    }
    if (score) {
        return parse_scores(&names, answer_at(question, "rule"), text);
    }
    names.shown = option_numbered(question) ? shown : NULL;
    if (approval || answer_has(question, "none")) {
        option_names_add_none(&names, answer_text(question, "none"));
    }
    struct answer list = answer_borrow(question.scope, parse_list(&names, text));
    if (list.json == NULL) {
        return NULL;
    }
    answer_foreach (rank, list, "") {
        if (json_is_array(rank.json) && !answer_is(question, "method", "ranked")) {
            return refuse(&names,
                          approval
                              ? "separate the options that you approve by commas"
                              : "two options cannot have the same rank here: name them one after "
                                "the other, best first");
        }
    }
    return approval ? check_approval(&names, question, list)
                    : check_ranking(&names, question, list);
}

json_t *option_vetoes_parse(struct answer question, const json_t *shown, const char *text,
                            const char **problem)
{
    ASSERT(question.json != NULL && text != NULL && problem != NULL);
    *problem = "";
    struct option_names names = option_names_of(question, shown == NULL ? "," : ", ", problem);
    names.shown = option_numbered(question) ? shown : NULL;
    struct choice_names words = names.words;
    words.has_none = true;
    const struct choice_word whole = choice_word_resolve(&words, slice_of_text(text));
    if (whole.meaning == CHOICE_AMBIGUOUS) {
        return refuse(&names, scope_copy(question.scope, slice_of_text(whole.problem)));
    }
    return whole.meaning == CHOICE_NONE ? scope_json(question.scope, json_array())
                                        : parse_list(&names, text);
}

json_t *option_reviews_parse(struct answer question, const json_t *shown, const char *text,
                             const char **problem)
{
    ASSERT(question.json != NULL && text != NULL && problem != NULL);
    *problem = "";
    struct option_names names = option_names_of(question, ":=,", problem);
    names.shown = option_numbered(question) ? shown : NULL;
    return parse_pairs(&names, NULL, text);
}

/* --- Text --- */

static void add_word(struct builder *text, const char *separator, const char *word)
{
    builder_add(text, text->size == 0 ? "" : separator);
    builder_add(text, word);
}

/* Adds a string or an integer, and "?" for any other value. */
static void add_scalar(struct builder *text, const char *separator, struct answer value)
{
    bool is_scalar = json_is_integer(value.json) || json_is_string(value.json);
    add_word(text, separator, is_scalar ? answer_format(value, "{}") : "?");
}

const char *option_answer_text(struct answer value)
{
    struct builder text = builder_begin(value.scope);
    if (json_is_object(value.json)) {
        const char *id;
        json_t *one;
        json_object_foreach(value.json, id, one)
        {
            add_word(&text, ",", id);
            add_scalar(&text, ":", answer_borrow(value.scope, one));
        }
    } else if (json_is_array(value.json)) {
        answer_foreach (rank, value, "") {
            answer_foreach (id, rank, "") {
                add_scalar(&text, id_index == 0 ? "," : "=", id);
            }
            if (!json_is_array(rank.json)) {
                add_scalar(&text, ",", rank);
            }
        }
        builder_add(&text, answer_count(value, "") == 0 ? "none" : "");
    } else if (value.json != NULL && !json_is_null(value.json)) {
        add_scalar(&text, "", value);
    }
    return text.text;
}

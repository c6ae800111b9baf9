/* See option_answer.h. */
#include "voting/option_answer.h"

#include <inttypes.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "common/base/decimal.h"
#include "common/json/convert.h"
#include "voting/option_names.h"

#define DIGITS "0123456789"

bool option_question(const json_t *question)
{
    return json_array_size(json_object_get(question, "options")) > 0;
}

bool option_numbered(const json_t *question)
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
static bool take_separator(const char **at)
{
    bool equal = **at == '=';
    *at += strchr(",=>", **at) != NULL && **at != '\0';
    return equal;
}

/* Parses options in the order of the text. */
static json_t *parse_list(const struct option_names *names, const char *text)
{
    json_t *ranks = json_array();
    json_t *seen = json_object();
    bool equal = false;
    const char *at = text;
    bool done = ranks != NULL && seen != NULL;
    snprintf(names->problem, OPTION_PROBLEM_BYTES, "out of memory");
    do {
        const char *id = done ? option_names_take(names, &at) : NULL;
        if (id != NULL && json_object_get(seen, id) != NULL) {
            snprintf(names->problem, OPTION_PROBLEM_BYTES, "%s is there twice: name it once", id);
            id = NULL;
        }
        done = id != NULL && json_object_set_new(seen, id, json_true()) == 0 &&
               add_rank(ranks, id, equal);
        equal = done && take_separator(&at);
    } while (done && (*at != '\0' || at[-1] == ',' || at[-1] == '=' || at[-1] == '>'));
    json_decref(seen);
    if (!done) {
        json_decref(ranks);
        return NULL;
    }
    names->problem[0] = '\0';
    return ranks;
}

/* --- Options with a value --- */

/* Parses the value of an option: a score, or a review if `rule` is NULL. */
static json_t *parse_value(const struct option_names *names, const json_t *rule, const char *id,
                           const char *text, size_t size)
{
    char word[24] = "";
    uint64_t score;
    if (size < sizeof word) {
        memcpy(word, text, size);
    }
    if (rule == NULL) {
        if (strcasecmp(word, "approve") == 0 || strcasecmp(word, "object") == 0) {
            return json_string(strcasecmp(word, "object") == 0 ? "object" : "approve");
        }
        snprintf(names->problem, OPTION_PROBLEM_BYTES,
                 "the review of %s is approve or object, as in %s:approve", id, id);
        return NULL;
    }
    if (decimal_parse_u64(word, &score) && score >= convert_u64(rule, "min") &&
        score <= convert_u64(rule, "max")) {
        return json_integer((json_int_t)score);
    }
    snprintf(names->problem, OPTION_PROBLEM_BYTES,
             "the score of %s must be a whole number from %s to %s, as in %s:%s", id,
             convert_text(rule, "min"), convert_text(rule, "max"), id, convert_text(rule, "max"));
    return NULL;
}

/* Parses "fox:7,owl:3", or reviews if `rule` is NULL. */
static json_t *parse_pairs(const struct option_names *names, const json_t *rule, const char *text)
{
    json_t *pairs = json_object();
    const char *at = text;
    bool done = pairs != NULL;
    while (done) {
        const char *id = option_names_take(names, &at);
        if (id == NULL) {
            break;
        }
        at += *at == ':' || *at == '=';
        at += strspn(at, " ");
        size_t size = strcspn(at, ", ");
        json_t *value = parse_value(names, rule, id, at, size);
        if (value != NULL && json_object_get(pairs, id) != NULL) {
            snprintf(names->problem, OPTION_PROBLEM_BYTES, "%s is there twice: name it once", id);
            json_decref(value);
            value = NULL;
        }
        done = value != NULL && json_object_set_new(pairs, id, value) == 0;
        at += size;
        at += strspn(at, " ");
        if (done && *at == '\0') {
            names->problem[0] = '\0';
            return pairs;
        }
        at += *at == ',';
    }
    json_decref(pairs);
    return NULL;
}

/* Parses the scores, which every option needs. */
static json_t *parse_scores(const struct option_names *names, const json_t *question,
                            const char *text)
{
    json_t *scores = parse_pairs(names, json_object_get(question, "rule"), text);
    for (size_t i = 0; scores != NULL && i < names->count; i++) {
        if (json_object_get(scores, names->ids[i]) == NULL) {
            snprintf(names->problem, OPTION_PROBLEM_BYTES,
                     "%s has no score: give every option one, or answer abstain", names->ids[i]);
            json_decref(scores);
            return NULL;
        }
    }
    return scores;
}

/* --- Answers --- */

/* Checks an approval, in which `none` stands alone and means an empty list. */
static bool check_approval(const struct option_names *names, const json_t *question, json_t *list)
{
    uint64_t most = convert_u64(json_object_get(question, "rule"), "most");
    size_t count = json_array_size(list);
    for (size_t i = 0; i < count; i++) {
        if (strcmp(convert_item_text(list, i), "none") == 0) {
            snprintf(names->problem, OPTION_PROBLEM_BYTES,
                     "none means that you approve no option, so it stands alone");
            return count == 1 && json_array_clear(list) == 0;
        }
    }
    if (most > 0 && count > most) {
        snprintf(names->problem, OPTION_PROBLEM_BYTES,
                 "you can approve at most %" PRIu64 " option%s here, not %zu", most,
                 most == 1 ? "" : "s", count);
        return false;
    }
    return true;
}

/* Checks a ranking for `unranked: skip`, which needs two options to compare. */
static bool check_ranking(const struct option_names *names, const json_t *question,
                          const json_t *list)
{
    const char *unranked = convert_text(json_object_get(question, "rule"), "unranked");
    if (strcmp(unranked, "skip") == 0 && json_array_size(list) == 1 &&
        !json_is_array(json_array_get(list, 0))) {
        snprintf(names->problem, OPTION_PROBLEM_BYTES,
                 "rank at least two options, because options that you leave out are not compared");
        return false;
    }
    return true;
}

json_t *option_answer_parse(const json_t *question, const json_t *shown, const char *text,
                            char problem[OPTION_PROBLEM_BYTES])
{
    ASSERT(question != NULL && text != NULL && problem != NULL);
    const char *method = convert_text(question, "method");
    bool approval = strcmp(method, "approval") == 0;
    bool score = strcmp(method, "score") == 0;
    const char *separate = shown == NULL ? ",>=" : ",>= ";
    problem[0] = '\0';
    text += strspn(text, " ");
    if (strcasecmp(text, "abstain") == 0) {
        return json_string("abstain");
    }
    struct option_names names = option_names_of(question, score ? ":=," : separate, problem);
    if (score) {
        return parse_scores(&names, question, text);
    }
    names.shown = option_numbered(question) ? shown : NULL;
    if (approval || !convert_is_null(question, "none")) {
        option_names_add(&names, "none", convert_text(question, "none"));
    }
    json_t *list = parse_list(&names, text);
    for (size_t i = 0; list != NULL && i < json_array_size(list); i++) {
        if (json_is_array(json_array_get(list, i)) && strcmp(method, "ranked") != 0) {
            snprintf(problem, OPTION_PROBLEM_BYTES,
                     approval ? "separate the options that you approve by commas"
                              : "two options cannot have the same rank here: name them one after "
                                "the other, best first");
            json_decref(list);
            return NULL;
        }
    }
    if (list != NULL && !(approval ? check_approval(&names, question, list)
                                   : check_ranking(&names, question, list))) {
        json_decref(list);
        return NULL;
    }
    problem[0] = list != NULL ? '\0' : problem[0];
    return list;
}

json_t *option_vetoes_parse(const json_t *question, const json_t *shown, const char *text,
                            char problem[OPTION_PROBLEM_BYTES])
{
    ASSERT(question != NULL && text != NULL && problem != NULL);
    struct option_names names = option_names_of(question, shown == NULL ? "," : ", ", problem);
    names.shown = option_numbered(question) ? shown : NULL;
    return parse_list(&names, text);
}

json_t *option_reviews_parse(const json_t *question, const json_t *shown, const char *text,
                             char problem[OPTION_PROBLEM_BYTES])
{
    ASSERT(question != NULL && text != NULL && problem != NULL);
    struct option_names names = option_names_of(question, ":=,", problem);
    names.shown = option_numbered(question) ? shown : NULL;
    return parse_pairs(&names, NULL, text);
}

/* --- Text --- */

/* Appends to a text that has space for every valid answer, and truncates others. */
static void append(char text[OPTION_ANSWER_BYTES], const char *separator, const char *word)
{
    size_t used = strlen(text);
    snprintf(text + used, OPTION_ANSWER_BYTES - used, "%s%s", used == 0 ? "" : separator, word);
}

/* Writes a string or an integer; the cluster's answers have integers as strings. */
static void append_scalar(char text[OPTION_ANSWER_BYTES], const char *separator,
                          const json_t *value)
{
    char number[24];
    if (json_is_integer(value)) {
        snprintf(number, sizeof number, "%" JSON_INTEGER_FORMAT, json_integer_value(value));
    }
    append(text, separator,
           json_is_integer(value)  ? number
           : json_is_string(value) ? json_string_value(value)
                                   : "?");
}

void option_answer_text(const json_t *value, char text[OPTION_ANSWER_BYTES])
{
    ASSERT(text != NULL);
    text[0] = '\0';
    if (json_is_object(value)) {
        const char *id;
        json_t *one;
        json_t *object = (json_t *)(uintptr_t)value; /* json_object_foreach takes no const object */
        json_object_foreach(object, id, one)
        {
            append(text, ",", id);
            append_scalar(text, ":", one);
        }
    } else if (json_is_array(value)) {
        for (size_t i = 0; i < json_array_size(value); i++) {
            const json_t *rank = json_array_get(value, i);
            for (size_t j = 0; j < json_array_size(rank); j++) {
                append_scalar(text, j == 0 ? "," : "=", json_array_get(rank, j));
            }
            if (!json_is_array(rank)) {
                append_scalar(text, ",", rank);
            }
        }
        if (json_array_size(value) == 0) {
            append(text, "", "none");
        }
    } else if (value != NULL && !json_is_null(value)) {
        append_scalar(text, "", value);
    }
}

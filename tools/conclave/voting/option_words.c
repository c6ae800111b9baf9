/* See option_words.h. */
#include "voting/option_words.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "common/json/convert.h"
#include "voting/option_answer.h"

/* Enough for the titles of all options. */
#define WORDS_BYTES ((LIMIT_OPTIONS + 1u) * (LIMIT_TITLE_BYTES + 16u) + 256u)

static void add(struct buffer *text, const char *words)
{
    buffer_append(text, words, strlen(words));
}

/* Appends the title of an option, or its id if the question does not have it. */
static void add_title(const json_t *question, const char *id, struct buffer *text)
{
    const json_t *options = json_object_get(question, "options");
    const char *title = strcmp(id, "none") == 0 ? convert_text(question, "none") : "";
    for (size_t i = 0; i < json_array_size(options); i++) {
        const json_t *option = json_array_get(options, i);
        title = strcmp(convert_text(option, "id"), id) == 0 ? convert_text(option, "title") : title;
    }
    add(text, title[0] == '\0' ? id : title);
}

/* Appends the titles as "Fox, Owl and Cat". */
static void add_titles(const json_t *question, const json_t *ids, struct buffer *text)
{
    size_t count = json_array_size(ids);
    for (size_t i = 0; i < count; i++) {
        add(text, i == 0 ? "" : i + 1 == count ? " and " : ", ");
        add_title(question, convert_item_text(ids, i), text);
    }
}

static bool is_ranked(const json_t *answer, const char *id)
{
    for (size_t i = 0; i < json_array_size(answer); i++) {
        const json_t *rank = json_array_get(answer, i);
        if (convert_has_text(rank, id) || strcmp(convert_item_text(answer, i), id) == 0) {
            return true;
        }
    }
    return false;
}

/* Returns the ids of the options that the answer does not rank, as a new reference. */
static json_t *find_unranked(const json_t *question, const json_t *answer)
{
    const json_t *options = json_object_get(question, "options");
    json_t *ids = json_array();
    for (size_t i = 0; i < json_array_size(options); i++) {
        const char *id = convert_text(json_array_get(options, i), "id");
        if (!is_ranked(answer, id)) {
            (void)json_array_append_new(ids, json_string(id));
        }
    }
    if (!convert_is_null(question, "none") && !is_ranked(answer, "none")) {
        (void)json_array_append_new(ids, json_string("none"));
    }
    return ids;
}

void option_words_unranked(const json_t *question, bool single, struct buffer *text)
{
    ASSERT(question != NULL && text != NULL);
    const char *unranked = convert_text(json_object_get(question, "rule"), "unranked");
    if (strcmp(convert_text(question, "method"), "stv") == 0) {
        add(text, single ? "never gets your vote" : "never get your vote");
    } else if (strcmp(unranked, "skip") == 0) {
        add(text, single ? "is not compared with the others" : "are not compared with the others");
    } else {
        add(text, single ? "counts as last" : "count as last");
    }
}

static void add_ranking(const json_t *question, const json_t *answer, struct buffer *text)
{
    for (size_t i = 0; i < json_array_size(answer); i++) {
        const json_t *rank = json_array_get(answer, i);
        char place[32];
        (void)snprintf(place, sizeof place, "%s%zu. ", i == 0 ? "" : ", ", i + 1);
        add(text, place);
        if (json_is_array(rank)) {
            add_titles(question, rank, text);
            add(text, json_array_size(rank) > 1 ? " equal" : "");
        } else {
            add_title(question, convert_item_text(answer, i), text);
        }
    }
    json_t *unranked = find_unranked(question, answer);
    size_t count = json_array_size(unranked);
    if (count > 0) {
        add(text, "; not ranked: ");
        add_titles(question, unranked, text);
        add(text, ", which ");
        option_words_unranked(question, count == 1, text);
    }
    json_decref(unranked);
}

static void add_scores(const json_t *question, const json_t *answer, struct buffer *text)
{
    const json_t *options = json_object_get(question, "options");
    for (size_t i = 0; i < json_array_size(options); i++) {
        const char *id = convert_text(json_array_get(options, i), "id");
        char score[OPTION_ANSWER_BYTES];
        option_answer_text(json_object_get(answer, id), score);
        add(text, i == 0 ? "" : ", ");
        add_title(question, id, text);
        add(text, " ");
        add(text, score);
    }
}

void option_words(const json_t *question, const json_t *answer, struct buffer *text)
{
    ASSERT(question != NULL && text != NULL);
    const char *method = convert_text(question, "method");
    if (json_is_string(answer)) {
        add(text, json_string_value(answer));
    } else if (json_is_object(answer)) {
        add_scores(question, answer, text);
    } else if (strcmp(method, "approval") != 0) {
        add_ranking(question, answer, text);
    } else if (json_array_size(answer) > 0) {
        add_titles(question, answer, text);
    } else {
        add_title(question, "none", text);
    }
}

void option_words_print(const struct output *output, size_t column, const json_t *question,
                        const json_t *answer)
{
    ASSERT(output != NULL);
    struct buffer text;
    buffer_init(&text, WORDS_BYTES);
    option_words(question, answer, &text);
    buffer_append(&text, "", 1);
    output_words(output, column,
                 text.status == CONCLAVE_OK ? (const char *)text.data
                                            : conclave_code_text(text.status));
    buffer_close(&text);
}

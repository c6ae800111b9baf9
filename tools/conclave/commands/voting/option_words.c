/* See option_words.h. */
#include "commands/voting/option_words.h"

#include <string.h>

#include "client/words/words.h"
#include "shared/ballots/option_answer.h"

/* Returns the title of an option, or its id if the question does not have it. */
static const char *title_of(struct answer question, const char *id)
{
    const char *title = strcmp(id, "none") == 0 ? answer_text(question, "none") : "";
    answer_foreach (option, question, "options") {
        title = answer_is(option, "id", id) ? answer_text(option, "title") : title;
    }
    return title[0] == '\0' ? id : title;
}

/* Returns the titles as "Fox, Owl and Cat". Unlike words_and, it names all of a long list. */
static const char *titles_of(struct answer question, struct answer ids)
{
    struct builder text = builder_begin(question.scope);
    answer_foreach (id, ids, "") {
        const char *title = title_of(question, answer_text(id, ""));
        if (id_index > 0 && id_index + 1 == answer_count(ids, "")) {
            return words_say(question.scope, "text.and", "items", text.text, "last", title);
        }
        builder_add_item(&text, words_comma(), title);
    }
    return text.text;
}

static bool is_ranked(struct answer ranking, const char *id)
{
    answer_foreach (rank, ranking, "") {
        if (answer_contains(rank, "", id) || answer_is(rank, "", id)) {
            return true;
        }
    }
    return false;
}

/* Returns the ids of the options that the ranking leaves out. */
static struct answer find_unranked(struct answer question, struct answer ranking)
{
    struct answer ids = answer_own(question.scope, json_array());
    answer_foreach (option, question, "options") {
        if (!is_ranked(ranking, answer_text(option, "id"))) {
            (void)json_array_append(ids.json, answer_at(option, "id").json);
        }
    }
    if (answer_has(question, "none") && !is_ranked(ranking, "none")) {
        (void)json_array_append_new(ids.json, json_string("none"));
    }
    return ids;
}

const char *option_words_unranked(struct answer question, size_t count)
{
    const char *id = answer_is(question, "method", "stv")           ? "ranking.never"
                     : answer_is(question, "rule.unranked", "skip") ? "ranking.skip"
                                                                    : "ranking.last";
    return words_count(question.scope, id, count);
}

static const char *describe_ranking(struct answer question, struct answer ranking)
{
    struct scope *scope = question.scope;
    struct builder text = builder_begin(scope);
    answer_foreach (rank, ranking, "") {
        const char *titles = json_is_array(rank.json) ? titles_of(question, rank)
                                                      : title_of(question, answer_text(rank, ""));
        builder_format(&text, "%s%zu. %s", rank_index == 0 ? "" : words_comma(), rank_index + 1,
                       answer_count(rank, "") > 1
                           ? words_say(scope, "ranking.equal", "options", titles)
                           : titles);
    }
    struct answer unranked = find_unranked(question, ranking);
    size_t count = answer_count(unranked, "");
    return count == 0 ? text.text
                      : words_say(scope, "ranking.unranked", "text", text.text, "options",
                                  titles_of(question, unranked), "effect",
                                  option_words_unranked(question, count));
}

static const char *describe_scores(struct answer question, struct answer scores)
{
    struct builder text = builder_begin(question.scope);
    answer_foreach (option, question, "options") {
        const char *id = answer_text(option, "id");
        builder_format(&text, "%s%s %s", option_index == 0 ? "" : ", ", title_of(question, id),
                       option_answer_text(answer_field(scores, id)));
    }
    return text.text;
}

const char *option_words(struct answer question, const json_t *choice)
{
    ASSERT(question.json != NULL);
    struct answer given = answer_borrow(question.scope, choice);
    if (json_is_string(choice)) {
        return json_string_value(choice);
    }
    if (json_is_object(choice)) {
        return describe_scores(question, given);
    }
    if (!answer_is(question, "method", "approval")) {
        return describe_ranking(question, given);
    }
    return answer_count(given, "") > 0 ? titles_of(question, given) : title_of(question, "none");
}

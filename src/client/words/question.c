/* See question.h. */
#include "client/words/question.h"

#include <string.h>

#include "client/answer/phrase.h"
#include "client/words/count.h"
#include "client/words/name.h"

enum words_names words_names_in_document(struct answer tally)
{
    bool has_random_id = false;
    answer_foreach (option, tally, "options") {
        has_random_id |= words_has_random_id(answer_text(option, "id"));
    }
    return words_have_names() || has_random_id ? WORDS_TITLES : WORDS_IDS_AND_TITLES;
}

const char *words_title(struct words_question question, const char *title)
{
    ASSERT(question.names != WORDS_IDS);
    return question.names == WORDS_TITLES
               ? words_say(question.tally.scope, "text.title", "title", title)
               : phrase_title(question.tally.scope, title);
}

const char *words_option(struct words_question question, const char *id)
{
    bool is_none = strcmp(id, RESULT_NONE) == 0;
    if (question.names == WORDS_IDS) {
        return is_none ? "`" RESULT_NONE "`" : words_label(id);
    }
    return question.names == WORDS_TITLES || is_none
               ? words_title(question, result_name(question.tally, id))
               : id;
}

const char *words_options(struct words_question question, struct answer ids)
{
    struct answer names = words_list(question.tally.scope);
    answer_foreach (id, ids, "") {
        words_add(names, words_option(question, answer_text(id, "")));
    }
    return words_and(names);
}

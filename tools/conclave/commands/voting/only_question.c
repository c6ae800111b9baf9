/* See only_question.h. */
#include "commands/voting/only_question.h"

#include <string.h>

const char *only_question_names(struct answer questions, size_t most_bytes)
{
    struct builder names = builder_begin(questions.scope);
    answer_foreach (question, questions, "") {
        const char *id = answer_text(question, "question");
        const char *comma = question_index == 0 ? "" : ", ";
        bool fits = names.size + strlen(comma) + strlen(id) + strlen(", ...") <= most_bytes;
        builder_format(&names, "%s%s", comma, fits ? id : "...");
        if (!fits) {
            return names.text;
        }
    }
    return names.text;
}

const char *only_question_add(struct cli *cli, struct answer poll, const char *given)
{
    ASSERT(cli != NULL && given != NULL);
    if (strchr(given, '=') != NULL) {
        return given;
    }
    if (answer_count(poll, "questions") != 1) {
        cli->status = cli_usage(
            cli, "\"%.100s\" is not QUESTION=TEXT, and the poll %s has several questions: %s",
            given, answer_text(poll, "id"),
            only_question_names(answer_at(poll, "questions"), ONLY_QUESTION_NAMES_MAX));
        return NULL;
    }
    return scope_format(&cli->scope, "%s=%s", answer_text(poll, "questions.0.question"), given);
}

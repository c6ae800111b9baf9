/* See only_question.h. */
#include "voting/only_question.h"

#include <stdio.h>
#include <string.h>

#include "common/base/memory.h"
#include "common/json/convert.h"

#define NAMES_BYTES 300u

void only_question_names(const json_t *questions, char *text, size_t size)
{
    ASSERT(text != NULL && size > sizeof ", ...");
    size_t used = 0;
    size_t i;
    const json_t *question;
    text[0] = '\0';
    json_array_foreach(questions, i, question)
    {
        const char *id = convert_text(question, "question");
        const char *comma = i == 0 ? "" : ", ";
        bool fits = used + strlen(comma) + strlen(id) + sizeof ", ..." <= size;
        used += (size_t)snprintf(text + used, size - used, "%s%s", comma, fits ? id : "...");
        if (!fits) {
            return;
        }
    }
}

char *only_question_add(struct cli *cli, const json_t *poll, const char *given, int *status)
{
    ASSERT(cli != NULL && given != NULL && status != NULL);
    const char *question = "";
    *status = 0;
    if (strchr(given, '=') == NULL) {
        const json_t *questions = json_object_get(poll, "questions");
        if (json_array_size(questions) != 1) {
            char names[NAMES_BYTES];
            only_question_names(questions, names, sizeof names);
            *status = cli_usage(cli,
                                "\"%.100s\" is not QUESTION=TEXT, and the poll %s has several "
                                "questions: %s",
                                given, convert_text(poll, "id"), names);
            return NULL;
        }
        question = convert_text(json_array_get(questions, 0), "question");
    }
    size_t size = strlen(question) + strlen(given) + 2;
    char *text = memory_allocate(size);
    if (text == NULL) {
        *status = cli_error(cli, CONCLAVE_NO_MEMORY, NULL, "out of memory");
    } else {
        (void)snprintf(text, size, "%s%s%s", question, question[0] == '\0' ? "" : "=", given);
    }
    return text;
}

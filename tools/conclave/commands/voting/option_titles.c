/* See option_titles.h. */
#include "commands/voting/option_titles.h"

#include "shell/frame/warnings.h"
#include "client/report/rationales/words.h"

static void check_option(struct answer question, struct answer option, json_t **warnings)
{
    answer_foreach (earlier, question, "options") {
        if (earlier.json == option.json) {
            return;
        }
        if (words_look_same(answer_text(earlier, "title"), answer_text(option, "title"))) {
            warnings_add(warnings,
                         "question %s: the options %s and %s have the same title \"%s\", so "
                         "voters may confuse them: cancel the poll and open a new one, unless "
                         "this is intended",
                         answer_text(question, "question"), answer_text(earlier, "id"),
                         answer_text(option, "id"), answer_text(option, "title"));
            return;
        }
    }
}

void option_titles_check(struct answer poll, json_t **warnings)
{
    answer_foreach (question, poll, "questions") {
        answer_foreach (option, question, "options") {
            check_option(question, option, warnings);
        }
    }
}

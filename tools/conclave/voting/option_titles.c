/* See option_titles.h. */
#include "voting/option_titles.h"

#include "frame/warnings.h"
#include "common/json/convert.h"
#include "client/report/words.h"

static void check_question(const json_t *question, json_t **warnings)
{
    const json_t *options = json_object_get(question, "options");
    for (size_t i = 1; i < json_array_size(options); i++) {
        const json_t *option = json_array_get(options, i);
        for (size_t j = 0; j < i; j++) {
            const json_t *earlier = json_array_get(options, j);
            if (words_look_same(convert_text(earlier, "title"), convert_text(option, "title"))) {
                warnings_add(warnings,
                             "question %s: the options %s and %s have the same title \"%s\", so "
                             "voters may confuse them: cancel the poll and open a new one, unless "
                             "this is intended",
                             convert_text(question, "question"), convert_text(earlier, "id"),
                             convert_text(option, "id"), convert_text(option, "title"));
                break;
            }
        }
    }
}

void option_titles_check(const json_t *questions, json_t **warnings)
{
    for (size_t i = 0; i < json_array_size(questions); i++) {
        check_question(json_array_get(questions, i), warnings);
    }
}

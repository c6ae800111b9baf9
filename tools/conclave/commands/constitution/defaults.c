/* See defaults.h. */
#include "commands/constitution/defaults.h"

#include <string.h>

#include "client/answer/fields.h"
#include "client/words/words.h"
#include "commands/constitution/template.h"

static bool has_date(struct answer file, const char *name, struct answer meeting)
{
    return answer_u64(answer_field(answer_at(file, "meetings"), name), "at") ==
           answer_u64(meeting, "at");
}

void defaults_warn_of_dates(struct answer plan, struct answer before, struct answer file)
{
    struct answer names = words_list(plan.scope);
    for (const struct template_file *each = template_files; each->name != NULL; each++) {
        struct rules_file sample;
        struct problems problems = {.file = each->name};
        rules_file_init(&sample, each->name);
        buffer_append(&sample.text, each->text, strlen(each->text));
        bool is_read = answer_has(file, "meetings") &&
                       rules_file_parse(&sample, plan.scope, &problems);
        answer_foreach_field (name, meeting, file, "meetings") {
            if (is_read && has_date(sample.file, name, meeting) &&
                !has_date(before, name, meeting) && !answer_contains(names, "", name)) {
                words_add(names, name);
            }
        }
        problems_close(&problems);
        rules_file_close(&sample);
    }
    if (answer_count(names, "") > 0) {
        const char *text = words_say(plan.scope, "plan.warn.sample", "names", words_and(names));
        (void)json_array_insert_new(answer_at(plan, "warnings").json, 0, json_string(text));
    }
}

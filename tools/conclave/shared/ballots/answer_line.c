/* See answer_line.h. */
#include "shared/ballots/answer_line.h"

#include "shared/ballots/option_answer.h"

const char *answer_line(struct answer answer)
{
    struct builder line = builder_begin(answer.scope);
    struct answer veto = answer_at(answer, "veto");
    const char *choice = option_answer_text(answer_at(answer, "a"));
    const char *review = option_answer_text(answer_at(answer, "review"));
    builder_add(&line, choice[0] == '\0' ? "-" : choice);
    if (json_array_size(veto.json) > 0) {
        builder_format(&line, ", veto %s", option_answer_text(veto));
    } else if (json_is_true(veto.json)) {
        builder_add(&line, ", veto");
    }
    if (review[0] != '\0') {
        builder_format(&line, " (%s)", review);
    }
    return line.text;
}

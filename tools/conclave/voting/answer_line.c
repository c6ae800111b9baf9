/* See answer_line.h. */
#include "voting/answer_line.h"

#include <string.h>

#include "common/json/convert.h"
#include "voting/option_answer.h"

static void add(struct buffer *line, const char *text)
{
    buffer_append(line, text, strlen(text));
}

void answer_line(const json_t *answer, struct buffer *line)
{
    ASSERT(line != NULL);
    char text[OPTION_ANSWER_BYTES];
    const json_t *vetoes = json_object_get(answer, "veto");
    option_answer_text(json_object_get(answer, "a"), text);
    add(line, text[0] == '\0' ? "-" : text);
    if (json_array_size(vetoes) > 0) {
        option_answer_text(vetoes, text);
        add(line, ", veto ");
        add(line, text);
    } else if (json_is_true(vetoes)) {
        add(line, ", veto");
    }
    option_answer_text(json_object_get(answer, "review"), text);
    if (text[0] != '\0') {
        add(line, " (");
        add(line, text);
        add(line, ")");
    }
}

void answer_line_print(const struct output *output, const json_t *answer)
{
    ASSERT(output != NULL);
    struct buffer line;
    buffer_init(&line, LIMIT_FRAME_BYTES);
    answer_line(answer, &line);
    buffer_append(&line, "", 1);
    output_safe(output, OUTPUT_PLAIN,
                line.status == CONCLAVE_OK ? (const char *)line.data
                                           : conclave_code_text(line.status));
    output_print(output, OUTPUT_PLAIN, "\n");
    buffer_close(&line);
}

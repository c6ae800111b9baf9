/* See problems.h. */
#include "files/problems.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/memory.h"
#include "terminal/text.h"
#include "common/json/convert.h"

#define PROBLEM_BYTES 1024u

void problems_add(struct problems *problems, unsigned line, const char *format, ...)
{
    ASSERT(problems != NULL && problems->file != NULL && format != NULL);
    if (json_array_size(problems->items) == PROBLEMS_KEPT) {
        problems->dropped++;
        return;
    }
    char text[PROBLEM_BYTES];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    if (problems->items == NULL) {
        problems->items = json_array();
    }
    char *safe = text_safe_copy(slice_of_text(text), TEXT_ONE_LINE);
    (void)json_array_append_new(
        problems->items, json_pack("{s:s, s:o, s:s}", "file", problems->file, "line",
                                   json_sprintf("%u", line), "text", safe == NULL ? "" : safe));
    memory_free(safe);
}

size_t problems_count(const struct problems *problems)
{
    return json_array_size(problems->items) + problems->dropped;
}

void problems_close(struct problems *problems)
{
    json_decref(problems->items);
    problems->items = NULL;
    problems->dropped = 0;
}

static uint64_t line_of(const json_t *item)
{
    return convert_u64(item, "line");
}

struct place {
    const json_t *item;
    const char *file;
    uint64_t line;
    size_t order;
};

static int compare_places(const void *left, const void *right)
{
    const struct place *a = left;
    const struct place *b = right;
    int files = strcmp(a->file, b->file);
    if (files != 0) {
        return files;
    }
    return a->line != b->line ? (a->line > b->line) - (a->line < b->line)
                              : (a->order > b->order) - (a->order < b->order);
}

/* Returns the problems sorted by file and line, as a new reference, or NULL if memory runs out. */
static json_t *in_order(const struct problems *problems)
{
    size_t count = json_array_size(problems->items);
    struct place *places = memory_allocate_zeroed(count, sizeof *places);
    if (places == NULL) {
        return NULL;
    }
    for (size_t i = 0; i < count; i++) {
        const json_t *item = json_array_get(problems->items, i);
        places[i] = (struct place){item, json_string_value(json_object_get(item, "file")),
                                   line_of(item), i};
    }
    qsort(places, count, sizeof *places, compare_places);
    json_t *sorted = json_array();
    for (size_t i = 0; i < count; i++) {
        (void)json_array_append(sorted, json_array_get(problems->items, places[i].order));
    }
    memory_free(places);
    return sorted;
}

int problems_tell(struct cli *cli, const struct problems *problems, const char *nothing_done)
{
    ASSERT(cli != NULL && problems != NULL && nothing_done != NULL);
    size_t count = problems_count(problems);
    if (count == 0) {
        return 0;
    }
    json_t *sorted = in_order(problems);
    size_t i;
    const json_t *item;
    json_array_foreach(sorted, i, item)
    {
        const char *file = json_string_value(json_object_get(item, "file"));
        const char *text = json_string_value(json_object_get(item, "text"));
        if (!cli->output.json && line_of(item) > 0) {
            (void)fprintf(cli->output.error, "%s:%d: %s\n", file, (int)line_of(item), text);
        } else if (!cli->output.json) {
            (void)fprintf(cli->output.error, "%s: %s\n", file, text);
        }
    }
    cli->problems = sorted;
    int status = cli_error(cli, CONCLAVE_USAGE, "", "%zu %s to correct%s: %s", count,
                           count == 1 ? "problem" : "problems",
                           problems->dropped > 0 ? ", not all of them shown" : "", nothing_done);
    cli->problems = NULL;
    json_decref(sorted);
    return status;
}

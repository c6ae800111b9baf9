/* See step_text.h. */
#include "client/report/step_text.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "common/json/convert.h"

void step_text_append(char text[STEP_TEXT_BYTES], const char *format, ...)
{
    size_t used = strlen(text);
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text + used, STEP_TEXT_BYTES - used, format, arguments);
    va_end(arguments);
}

void step_name(const json_t *step, char text[STEP_NAME_BYTES])
{
    (void)snprintf(text, STEP_NAME_BYTES, "%s", convert_text(step, "name"));
    for (char *at = text; *at != '\0'; at++) {
        *at = *at == '-' || *at == '_' ? ' ' : *at;
    }
}

static void append_count(char text[STEP_TEXT_BYTES], uint64_t count, const char *one,
                         const char *many)
{
    if (count > 0) {
        step_text_append(text, ", %" PRIu64 " %s", count, count == 1 ? one : many);
    }
}

static void append_counts(const json_t *step, char text[STEP_TEXT_BYTES])
{
    uint64_t needed = convert_u64(step, "needed");
    if (needed > 0) {
        step_text_append(text, ", %" PRIu64 " of %" PRIu64 " approval%s",
                         convert_u64(step, "approvals"), needed, needed == 1 ? "" : "s");
    }
    append_count(text, convert_u64(step, "objections"), "objection", "objections");
    append_count(text, convert_u64(step, "concerns"), "open concern", "open concerns");
    append_count(text, convert_u64(step, "tasks"), "open task", "open tasks");
}

const char *step_stuck_text(const char *stuck)
{
    static const char *const texts[][2] = {
        {"no_reviewers", "too few members may review it"},
        {"objections", "too many objections after its vote began"},
        {"no_poll", "its poll could not be opened"},
        {"no_quorum", "its poll had no quorum"},
        {"cancelled", "its poll was cancelled"},
        {"late", "it is late"},
    };
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        if (strcmp(stuck, texts[i][0]) == 0) {
            return texts[i][1];
        }
    }
    return stuck;
}

static void write_active(const json_t *step, const char *name, const char *since, const char *due,
                         char text[STEP_TEXT_BYTES])
{
    const char *stuck = convert_text(step, "stuck");
    step_text_append(text, "in %s%s", name, since);
    append_counts(step, text);
    if (convert_text(step, "poll")[0] != '\0') {
        step_text_append(text, ", poll %s", convert_text(step, "poll"));
    }
    step_text_append(text, "%s", due);
    if (stuck[0] != '\0') {
        step_text_append(text, "; waits for a chair: %s", step_stuck_text(stuck));
    }
}

void step_text(const json_t *step, const char *since, const char *due, char text[STEP_TEXT_BYTES])
{
    char name[STEP_NAME_BYTES];
    const char *state = convert_text(step, "state");
    text[0] = '\0';
    if (!json_is_object(step)) {
        return;
    }
    step_name(step, name);
    if (strcmp(state, "done") == 0) {
        step_text_append(text, "all steps are done");
    } else if (strcmp(state, "returned") == 0) {
        step_text_append(text, "returned by %s: waits for a revision by its author", name);
    } else if (strcmp(state, "rejected") == 0 || strcmp(state, "withdrawn") == 0) {
        step_text_append(text, "%s in %s", state, name);
    } else {
        write_active(step, name, since, due, text);
    }
}

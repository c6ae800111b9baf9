/* See warnings.h. */
#include "frame/warnings.h"

#include <stdarg.h>

#include "common/base/memory.h"
#include "terminal/text.h"

#define WARNING_BYTES 1024u

void warnings_add(json_t **warnings, const char *format, ...)
{
    ASSERT(warnings != NULL && format != NULL);
    char text[WARNING_BYTES];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    if (*warnings == NULL) {
        *warnings = json_array();
    }
    char *safe = text_safe_copy(slice_of_text(text), TEXT_ONE_LINE);
    (void)json_array_append_new(*warnings, json_string(safe == NULL ? "" : safe));
    memory_free(safe);
}

void warnings_give(struct cli *cli, json_t *warnings, json_t *reply)
{
    ASSERT(cli != NULL);
    if (cli->output.json && warnings != NULL && reply != NULL) {
        (void)json_object_set(reply, "warnings", warnings);
    }
    size_t i;
    const json_t *text;
    json_array_foreach(warnings, i, text)
    {
        if (!cli->output.json) {
            (void)fprintf(cli->output.error, "conclave: warning: %s\n", json_string_value(text));
        }
    }
    json_decref(warnings);
}

void warnings_now(struct cli *cli, const char *format, ...)
{
    ASSERT(cli != NULL && format != NULL);
    char text[WARNING_BYTES];
    json_t *warnings = NULL;
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    warnings_add(cli->output.json ? &cli->output.warnings : &warnings, "%s", text);
    warnings_give(cli, warnings, NULL);
}

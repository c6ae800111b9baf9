/* See warnings.h. */
#include "shell/frame/warnings.h"

#include <stdarg.h>

#include "common/base/memory.h"
#include "shell/terminal/text.h"

#define WARNING_BYTES 1024u /* longer warnings are cut, because they can quote any input */

__attribute__((format(printf, 2, 0))) static void add(json_t **warnings, const char *format,
                                                      va_list arguments)
{
    ASSERT(warnings != NULL && format != NULL);
    char text[WARNING_BYTES];
    (void)vsnprintf(text, sizeof text, format, arguments);
    if (*warnings == NULL) {
        *warnings = json_array();
    }
    char *safe = text_safe_copy(slice_of_text(text), TEXT_ONE_LINE);
    (void)json_array_append_new(*warnings, json_string(safe == NULL ? "" : safe));
    memory_free(safe);
}

void warnings_add(json_t **warnings, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    add(warnings, format, arguments);
    va_end(arguments);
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
    json_t *warnings = NULL;
    va_list arguments;
    va_start(arguments, format);
    add(cli->output.json ? &cli->output.warnings : &warnings, format, arguments);
    va_end(arguments);
    warnings_give(cli, warnings, NULL);
}

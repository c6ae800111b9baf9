/* See json_stream.h. */
#include "shell/terminal/json_stream.h"

#include <conclave/codes.h>
#include <string.h>

#define FIELD_LINE "\n  "
#define ITEM_LINE  "\n    "

/* Where a value is printed, and what replaces each of its line breaks. */
struct indented {
    FILE *file;
    const char *new_line;
};

/* Writes a piece of Jansson's output. Strings contain no line breaks, because JSON escapes them. */
static int write_indented(const char *text, size_t size, void *context)
{
    const struct indented *indented = context;
    for (size_t i = 0; i < size; i++) {
        if (text[i] != '\n') {
            (void)putc_unlocked(text[i], indented->file);
            continue;
        }
        for (const char *at = indented->new_line; *at != '\0'; at++) {
            (void)putc_unlocked(*at, indented->file);
        }
    }
    return 0;
}

static void print_value(struct json_stream *stream, const json_t *value, const char *new_line)
{
    struct indented indented = {stream->output->file, new_line};
    size_t flags = output_json_flags(stream->output) | JSON_INDENT(2) | JSON_ENCODE_ANY;
    stream->failed = json_dump_callback(value, write_indented, &indented, flags) != 0;
}

void json_stream_open(struct json_stream *stream, const struct output *output, const char *schema)
{
    ASSERT(stream != NULL && output != NULL && schema != NULL);
    *stream = (struct json_stream){.output = output, .schema = schema};
}

/* Begins the object, or ends its open array. */
static void end_field(struct json_stream *stream)
{
    FILE *file = stream->output->file;
    if (!stream->begun) {
        (void)fprintf(file, "{" FIELD_LINE "\"schema\": \"conclave.%s.v1\"", stream->schema);
    } else if (stream->array != NULL) {
        (void)fputs(stream->has_items ? FIELD_LINE "]" : "]", file);
    }
    stream->begun = true;
    stream->array = NULL;
}

static void begin_field(struct json_stream *stream, const char *name)
{
    end_field(stream);
    (void)fprintf(stream->output->file, "," FIELD_LINE "\"%s\": ", name);
}

void json_stream_field(struct json_stream *stream, const char *name, const json_t *value)
{
    if (value != NULL && !stream->failed) {
        begin_field(stream, name);
        print_value(stream, value, FIELD_LINE);
    }
}

void json_stream_fields(struct json_stream *stream, const json_t *object)
{
    const char *name;
    json_t *value;
    json_t *fields = (json_t *)(uintptr_t)object; /* the loop does not change the object */
    json_object_foreach(fields, name, value)
    {
        json_stream_field(stream, name, value);
    }
}

void json_stream_array(struct json_stream *stream, const char *name)
{
    if (stream->failed || (stream->array != NULL && strcmp(stream->array, name) == 0)) {
        return;
    }
    begin_field(stream, name);
    (void)fputs("[", stream->output->file);
    stream->array = name;
    stream->has_items = false;
}

void json_stream_item(struct json_stream *stream, const json_t *item)
{
    if (stream->failed) {
        return;
    }
    ASSERT(stream->array != NULL);
    (void)fputs(stream->has_items ? "," ITEM_LINE : ITEM_LINE, stream->output->file);
    stream->has_items = true;
    print_value(stream, item, ITEM_LINE);
}

void json_stream_items(struct json_stream *stream, const char *name, const json_t *items)
{
    json_stream_array(stream, name);
    for (size_t i = 0; i < json_array_size(items); i++) {
        json_stream_item(stream, json_array_get(items, i));
    }
}

int json_stream_close(struct json_stream *stream, int status)
{
    if (status == 0 && json_array_size(stream->output->warnings) > 0) {
        json_stream_field(stream, "warnings", stream->output->warnings);
        (void)json_array_clear(stream->output->warnings);
    }
    if (stream->failed && status == 0) {
        (void)fputs("conclave: out of memory\n", stream->output->error);
        status = conclave_code_exit_status(CONCLAVE_NO_MEMORY);
    }
    if (status == 0 && output_flush(stream->output)) {
        end_field(stream);
        (void)fputs("\n}", stream->output->file);
    }
    if (stream->begun) {
        (void)fputs("\n", stream->output->file);
    }
    return status;
}

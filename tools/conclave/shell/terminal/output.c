/* See output.h. Tables are in table.c. */
#include "shell/terminal/output.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "common/base/decimal.h"
#include "common/base/memory.h"
#include "client/answer/format.h"
#include "shell/terminal/text.h"
#include "client/answer/long_list.h"

#define PROSE_MIN    40u
#define PROSE_MAX    100u
#define FIELD_COLUMN 14
#define WORDS_MIN    20u /* text is not wrapped in columns narrower than this */

static const char *const style_codes[] = {
    [OUTPUT_PLAIN] = "",          [OUTPUT_BOLD] = "\033[1m", [OUTPUT_DIM] = "\033[2m",
    [OUTPUT_GOOD] = "\033[32m",   [OUTPUT_BAD] = "\033[31m", [OUTPUT_NOTICE] = "\033[33m",
    [OUTPUT_ACCENT] = "\033[36m",
};

static size_t find_width(bool terminal)
{
    uint64_t columns;
    const char *wanted = getenv("COLUMNS");
    struct winsize size;
    size_t width = 0;
    if (terminal && ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0) {
        width = size.ws_col;
    }
    if (wanted != NULL && decimal_parse_u64(wanted, &columns) && columns > 0 && columns < 10000 &&
        (width == 0 || columns < width)) {
        return (size_t)columns;
    }
    return terminal && width == 0 ? 80 : width;
}

void output_start(struct output *output)
{
    ASSERT(output != NULL);
    const char *no_color = getenv("NO_COLOR");
    const char *term = getenv("TERM");
    const char *force = getenv("CLICOLOR_FORCE");
    bool forced = force != NULL && force[0] != '\0' && strcmp(force, "0") != 0;
    bool wanted = (no_color == NULL || no_color[0] == '\0') &&
                  (term == NULL || strcmp(term, "dumb") != 0);
    *output = (struct output){
        .file = stdout,
        .error = stderr,
        .terminal = isatty(STDOUT_FILENO) == 1,
        .error_terminal = isatty(STDERR_FILENO) == 1,
        .utf8 = text_start(),
    };
    output->color = wanted && (output->terminal || forced);
    output->error_color = wanted && output->error_terminal;
    output->width = find_width(output->terminal);
}

size_t output_prose_width(const struct output *output)
{
    ASSERT(output != NULL);
    size_t width = output->width == 0 ? 80 : output->width;
    return width < PROSE_MIN ? PROSE_MIN : width > PROSE_MAX ? PROSE_MAX : width;
}

bool output_flush(const struct output *output)
{
    ASSERT(output != NULL && output->file != NULL);
    return fflush(output->file) == 0 && ferror(output->file) == 0;
}

static void style_begin(const struct output *output, enum output_style style)
{
    if (output->color) {
        fputs(style_codes[style], output->file);
    }
}

static void style_end(const struct output *output, enum output_style style)
{
    if (output->color && style != OUTPUT_PLAIN) {
        fputs("\033[0m", output->file);
    }
}

void output_print(const struct output *output, enum output_style style, const char *format, ...)
{
    ASSERT(output != NULL && format != NULL);
    va_list arguments;
    style_begin(output, style);
    va_start(arguments, format);
    (void)vfprintf(output->file, format, arguments);
    va_end(arguments);
    style_end(output, style);
}

void output_safe(const struct output *output, enum output_style style, const char *text)
{
    ASSERT(output != NULL && text != NULL);
    char *safe = text_safe_copy(slice_of_text(text), TEXT_ONE_LINE);
    output_print(output, style, "%s", safe == NULL ? "(out of memory)" : safe);
    memory_free(safe);
}

/* Returns the size of the words that fit into `room` columns. The first word always counts as
 * fitting. */
static size_t fitting_words(const char *text, size_t room)
{
    size_t size = strcspn(text, " ");
    if (text_width(text) <= room) {
        return strlen(text);
    }
    while (text[size] == ' ') {
        size_t next = size + 1 + strcspn(text + size + 1, " ");
        if (text_width_of(text, next) > room) {
            break;
        }
        size = next;
    }
    return size;
}

void output_words(const struct output *output, size_t column, const char *text)
{
    output_styled_words(output, OUTPUT_PLAIN, column, text);
}

void output_styled_words(const struct output *output, enum output_style style, size_t column,
                         const char *text)
{
    ASSERT(output != NULL && text != NULL);
    char *safe = text_safe_copy(slice_of_text(text), TEXT_ONE_LINE);
    const char *rest = safe == NULL ? "(out of memory)" : safe;
    size_t room = output->width >= column + WORDS_MIN ? output->width - column : SIZE_MAX;
    for (size_t size = fitting_words(rest, room); rest[size] != '\0';
         size = fitting_words(rest, room)) {
        output_print(output, style, "%.*s", (int)size, rest);
        output_print(output, OUTPUT_PLAIN, "\n%*s", (int)column, "");
        rest += size + 1;
    }
    output_print(output, style, "%s", rest);
    output_print(output, OUTPUT_PLAIN, "\n");
    memory_free(safe);
}

/* Returns the style of a line, which has a colour only in a fenced block of the language `diff`.
 * `fence_size` is the length of the fence that has opened such a block, or 0. */
static enum output_style style_diff_line(const char *line, size_t size, size_t *fence_size)
{
    size_t ticks = strspn(line, "`");
    if (*fence_size == 0) {
        *fence_size = ticks >= 3 && strncmp(line + ticks, "diff\n", 5) == 0 ? ticks : 0;
        return OUTPUT_PLAIN;
    }
    if (ticks == size && ticks >= *fence_size) {
        *fence_size = 0;
    }
    switch (line[0]) {
    case '+':
        return OUTPUT_GOOD;
    case '-':
        return OUTPUT_BAD;
    case '@':
        return OUTPUT_ACCENT;
    default:
        return OUTPUT_PLAIN;
    }
}

void output_block(const struct output *output, size_t indent, const char *text)
{
    ASSERT(output != NULL && text != NULL);
    char *safe = text_safe_copy(slice_of_text(text), TEXT_LINES);
    size_t fence_size = 0;
    for (const char *line = safe; line != NULL && *line != '\0';) {
        size_t size = strcspn(line, "\n");
        output_print(output, style_diff_line(line, size, &fence_size), "%*s%.*s",
                     size == 0 ? 0 : (int)indent, "", (int)size, line);
        output_print(output, OUTPUT_PLAIN, "\n");
        line += size + (line[size] == '\n');
    }
    memory_free(safe);
}

void output_field(const struct output *output, const char *name, const char *value)
{
    ASSERT(output != NULL && name != NULL && value != NULL);
    if (value[0] == '\0') {
        return;
    }
    output_print(output, OUTPUT_DIM, "%-*s", FIELD_COLUMN, name);
    output_words(output, FIELD_COLUMN, value);
}

void output_bar(const struct output *output, uint64_t have, uint64_t of, size_t columns,
                enum output_style style)
{
    ASSERT(output != NULL && columns > 0);
    unsigned __int128 scaled = of == 0 ? 0 : (unsigned __int128)have * columns;
    size_t filled = of == 0 ? 0 : (size_t)((scaled + of / 2) / of);
    filled = filled > columns ? columns : filled;
    if (have > 0 && filled == 0) {
        filled = 1; /* show at least one mark for a value above 0 */
    }
    style_begin(output, style);
    for (size_t i = 0; i < filled; i++) {
        fputs(output->utf8 ? "█" : "#", output->file);
    }
    style_end(output, style);
    style_begin(output, OUTPUT_DIM);
    for (size_t i = filled; i < columns; i++) {
        fputs(output->utf8 ? "░" : ".", output->file);
    }
    style_end(output, OUTPUT_DIM);
    fputs(" ", output->file);
}

size_t output_json_flags(const struct output *output)
{
    /* Escape all non-ASCII characters on a terminal, because some terminals obey C1 characters. */
    return output->terminal ? JSON_ENSURE_ASCII : 0;
}

/* Moves the pending warnings to the array `warnings` of a result. Returns 0, or -1. */
static int move_warnings(const struct output *output, json_t *result)
{
    if (json_array_size(output->warnings) == 0) {
        return 0;
    }
    json_t *all = json_copy(output->warnings);
    /* append the result's own warnings, if it has any */
    (void)json_array_extend(all, json_object_get(result, "warnings"));
    (void)json_array_clear(output->warnings);
    return json_object_set_new(result, "warnings", all);
}

/* Jansson writes a few bytes at a time, for which fwrite is several times slower. */
static int write_bytes(const char *bytes, size_t size, void *file)
{
    for (size_t i = 0; i < size; i++) {
        if (putc_unlocked(bytes[i], file) == EOF) {
            return -1;
        }
    }
    return 0;
}

/* Returns whether the whole object was printed. */
static bool print_json(const struct output *output, const char *schema, json_t *object,
                       size_t flags)
{
    json_t *whole = json_object();
    bool is_printed = false;
    if (whole == NULL || object == NULL ||
        json_object_set_new(whole, "schema", json_sprintf("conclave.%s.v1", schema)) != 0 ||
        json_object_update(whole, object) != 0 || move_warnings(output, whole) != 0) {
        fputs("conclave: out of memory\n", output->error);
    } else {
        is_printed = long_list_dump(whole, write_bytes, output->file,
                                    flags | output_json_flags(output)) == 0;
        fputs("\n", output->file);
    }
    json_decref(whole);
    json_decref(object);
    return is_printed;
}

bool output_json_checked(const struct output *output, const char *schema, json_t *object)
{
    ASSERT(output != NULL && schema != NULL);
    return print_json(output, schema, object, JSON_INDENT(2));
}

void output_json(const struct output *output, const char *schema, json_t *object)
{
    ASSERT(output != NULL && schema != NULL);
    (void)print_json(output, schema, object, JSON_INDENT(2));
}

void output_json_line(const struct output *output, const char *schema, json_t *object)
{
    ASSERT(output != NULL && schema != NULL);
    (void)print_json(output, schema, object, JSON_COMPACT);
    fflush(output->file);
}

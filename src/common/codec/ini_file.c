/* See ini_file.h. The lines are split in place. */
#include "common/codec/ini_file.h"

#include <stdarg.h>
#include <string.h>

#include "common/base/bounded_file.h"
#include "common/codec/saved_text.h"

#define BLANKS         " \t"
#define COMMENT_MARKS  ";#"
#define NO_BREAK_SPACE "\u00a0"
#define QUOTES         "\"'"

static bool is_one_of(char character, const char *characters)
{
    return character != '\0' && strchr(characters, character) != nullptr;
}

static char *trim(char *text)
{
    text += strspn(text, BLANKS);
    size_t size = strlen(text);
    while (size > 0 && is_one_of(text[size - 1], BLANKS)) {
        text[--size] = '\0';
    }
    return text;
}

void ini_file_refuse(struct ini_file *file, const char *format, ...)
{
    (void)snprintf(file->error, sizeof file->error, "%s:%u: ", file->path, file->line);
    size_t size = strlen(file->error);
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(file->error + size, sizeof file->error - size, format, arguments);
    va_end(arguments);
    file->code = CONCLAVE_CONFIG;
}

void ini_file_open(struct ini_file *file, const char *path, size_t limit_bytes)
{
    ASSERT(file != nullptr && path != nullptr);
    char why[FILE_OWNER_TEXT_BYTES];
    struct saved_text_problem problem;
    *file = (struct ini_file){.path = path};
    buffer_init(&file->text, 2 * limit_bytes); /* UTF-16 can grow by a half */
    FILE *stream = bounded_file_open(path, limit_bytes, nullptr, &file->code, why);
    if (stream == nullptr) {
        (void)snprintf(file->error, sizeof file->error, "%s: cannot be read: %s", path, why);
        return;
    }
    file->code = bounded_file_read(stream, limit_bytes, &file->text);
    (void)fclose(stream);
    if (file->code == CONCLAVE_OK && !saved_text_decode(&file->text, nullptr, &problem)) {
        file->line = problem.line > 0 ? (unsigned)problem.line : 1;
        ini_file_refuse(file, "%s", problem.text);
        return;
    }
    saved_text_use_line_feeds(&file->text);
    buffer_append(&file->text, "", 1);
    file->code = file->code == CONCLAVE_OK ? file->text.status : file->code;
    if (file->code != CONCLAVE_OK) {
        (void)snprintf(file->error, sizeof file->error, "%s: cannot be read: %s", path,
                       conclave_code_text(file->code));
    }
    file->rest = (char *)file->text.data;
}

static bool is_blank_or_comment(const char *text)
{
    text += strspn(text, BLANKS);
    return *text == '\0' || is_one_of(*text, COMMENT_MARKS);
}

static void read_section(struct ini_file *file, char *name)
{
    char *end = strchr(name, ']');
    if (end == nullptr || !is_blank_or_comment(end + 1)) {
        ini_file_refuse(file, "a section is written [name], on a line of its own");
        return;
    }
    *end = '\0';
    file->section = trim(name);
    file->key = nullptr;
}

static void read_key(struct ini_file *file, char *line)
{
    size_t size = strcspn(line, "=:" COMMENT_MARKS);
    if (!is_one_of(line[size], "=:")) {
        ini_file_refuse(file, "this is neither [section] nor key = value");
        return;
    }
    line[size] = '\0';
    file->key = trim(line);
    file->value = line + size + 1;
    if (file->section == nullptr) {
        ini_file_refuse(file, "the key \"%s\" stands before any [section]", file->key);
    }
}

bool ini_file_next(struct ini_file *file)
{
    while (file->code == CONCLAVE_OK && file->rest != nullptr) {
        char *line = trim(strsep(&file->rest, "\n"));
        file->line++;
        if (is_blank_or_comment(line)) {
            continue;
        }
        if (line[0] == '[') {
            read_section(file, line + 1);
        } else {
            read_key(file, line);
        }
        return file->code == CONCLAVE_OK;
    }
    return false;
}

/* Returns the first of `marks` that follows a blank outside quotes, or NULL. Only a quotation mark
 * at the start of a word opens a quote, because others are apostrophes. */
static char *find_comment(char *value, const char *marks)
{
    for (char *at = value; *at != '\0'; at++) {
        if (at > value && is_one_of(at[-1], BLANKS) && is_one_of(*at, marks)) {
            return at;
        }
        if (is_one_of(*at, QUOTES) && (at == value || is_one_of(at[-1], BLANKS "="))) {
            char *end = strchr(at + 1, *at);
            at = end == nullptr ? at : end;
        }
    }
    return nullptr;
}

/* Returns whether a comment mark has a blank on either side. */
static bool may_have_comment(const char *value)
{
    for (const char *at = value; (at = strpbrk(at, COMMENT_MARKS)) != nullptr; at++) {
        if (is_one_of(at[1], BLANKS) || (at > value && is_one_of(at[-1], BLANKS))) {
            return true;
        }
    }
    return false;
}

const char *ini_file_value(struct ini_file *file, enum ini_value_kind kind)
{
    ASSERT(file->key != nullptr && file->code == CONCLAVE_OK);
    char *comment = find_comment(file->value, kind == INI_COMMAND ? ";" : COMMENT_MARKS);
    if (comment != nullptr) {
        *comment = '\0';
    }
    char *value = trim(file->value);
    if (kind == INI_COMMAND && comment != nullptr) {
        ini_file_refuse(file,
                        "%s: \" ;\" could begin a comment or a second command: put a comment on a "
                        "line of its own, or remove the blank before the semicolon",
                        file->key);
        return nullptr;
    }
    if (kind == INI_COMMAND) {
        return value;
    }
    char *end = is_one_of(value[0], QUOTES) ? strchr(value + 1, value[0]) : nullptr;
    if (end != nullptr && end[1] == '\0') {
        *end = '\0';
        return value + 1;
    }
    if (strstr(value, NO_BREAK_SPACE) != nullptr) {
        ini_file_refuse(file, "%s: the value has a no-break space: replace it, or use quotes",
                        file->key);
        return nullptr;
    }
    if (may_have_comment(value) || (kind == INI_PATH && comment != nullptr && value[0] != '\0')) {
        ini_file_refuse(file,
                        "%s: the ; or # could begin a comment or belong to the value: put the "
                        "value in quotes, or the comment on a line of its own",
                        file->key);
        return nullptr;
    }
    return value;
}

enum conclave_code ini_file_close(struct ini_file *file)
{
    buffer_close(&file->text);
    return file->code;
}

const char *ini_file_quote(const char *value)
{
    bool is_plain = !may_have_comment(value) && strstr(value, NO_BREAK_SPACE) == nullptr;
    return is_plain ? "" : strchr(value, '"') == nullptr ? "\"" : "'";
}

/* Reads the log entries of a backup from its JSON lines. */
#include "proof/backup/backup_read.h"

#include <conclave/limits.h>
#include <errno.h>
#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#include "proof/backup/backup_source.h"
#include "common/base/bounded_file.h"
#include "common/base/buffer.h"
#include "common/base/memory.h"
#include "common/codec/utf8.h"
#include "common/json/entry_line.h"

#define BASE64_VARIANT sodium_base64_VARIANT_URLSAFE_NO_PADDING

struct reading {
    backup_on_entry on_entry;
    void *context;
    struct codec_error *error;
    uint64_t line;
    struct entry_line usual; /* the last line read by the fast path (entry_line.h) */
    struct buffer bytes;     /* the entry's commands and internal commands, concatenated */
    struct slice closes[LIMIT_OPEN_POLLS];
    struct slice commands[LIMIT_BATCH_COMMANDS];
    struct slice internal_commands[LIMIT_BATCH_NOTICES];
    size_t offsets[LIMIT_BATCH_COMMANDS + LIMIT_BATCH_NOTICES + 1];
};

static enum conclave_code bad_line(const struct reading *reading, const char *what)
{
    codec_error_set(reading->error, "line %llu: %s", (unsigned long long)reading->line, what);
    return CONCLAVE_BAD_REQUEST;
}

static const char *text_of(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    return text == NULL ? "" : text;
}

/* Reads an integer, which is a string of decimal digits. */
static bool number_of(const json_t *object, const char *key, uint64_t *number)
{
    const char *text = text_of(object, key);
    char *end = NULL;
    errno = 0;
    unsigned long long value = strtoull(text, &end, 10);
    *number = value;
    return text[0] >= '0' && text[0] <= '9' && *end == '\0' && errno == 0;
}

static bool add_bytes(struct reading *reading, const json_t *value)
{
    size_t size = json_string_length(value);
    size_t got = 0;
    if (!json_is_string(value) || !codec_ascii_valid(slice_of(json_string_value(value), size))) {
        return false;
    }
    uint8_t *at = buffer_reserve(&reading->bytes, size + 1);
    if (at == NULL || sodium_base642bin(at, size + 1, json_string_value(value), size, NULL, &got,
                                        NULL, BASE64_VARIANT) != 0) {
        return false;
    }
    reading->bytes.size += got;
    return true;
}

/* Reads the bytes of an entry: the value of `key` in each command, and then the internal
 * commands. */
static enum conclave_code read_bytes(struct reading *reading, const json_t *commands,
                                     const json_t *internal_commands)
{
    size_t command_count = json_array_size(commands);
    size_t count = command_count + json_array_size(internal_commands);
    buffer_clear(&reading->bytes);
    reading->offsets[0] = 0;
    for (size_t i = 0; i < count; i++) {
        const json_t *value =
            i < command_count
                ? json_object_get(json_array_get(commands, i), "command")
                : json_object_get(json_array_get(internal_commands, i - command_count), "notice");
        if (!add_bytes(reading, value)) {
            return reading->bytes.status == CONCLAVE_NO_MEMORY
                       ? CONCLAVE_NO_MEMORY
                       : bad_line(reading, "a command or notice is no base64url, or too large");
        }
        reading->offsets[i + 1] = reading->bytes.size;
    }
    /* Set the slices last, because the buffer may move while it grows. */
    for (size_t i = 0; i < count; i++) {
        struct slice *item = i < command_count ? &reading->commands[i]
                                               : &reading->internal_commands[i - command_count];
        *item = slice_of(reading->bytes.data + reading->offsets[i],
                         reading->offsets[i + 1] - reading->offsets[i]);
    }
    return CONCLAVE_OK;
}

static enum conclave_code read_entry(struct reading *reading, const json_t *line)
{
    static const char *const types[] = {
        [BACKUP_BATCH] = "batch",
        [BACKUP_BARRIER] = "barrier",
        [BACKUP_CONFIGURATION] = "configuration",
    };
    const json_t *closes = json_object_get(line, "closes");
    const json_t *commands = json_object_get(line, "commands");
    const json_t *internal_commands = json_object_get(line, "notices");
    struct backup_entry entry = {.closes = reading->closes,
                                 .commands = reading->commands,
                                 .with_internal_commands = internal_commands != NULL,
                                 .internal_commands = reading->internal_commands};
    size_t type = 0;
    while (type < sizeof types / sizeof types[0] &&
           strcmp(text_of(line, "type"), types[type]) != 0) {
        type++;
    }
    if (!number_of(line, "index", &entry.index) || !number_of(line, "term", &entry.term) ||
        !number_of(line, "time", &entry.time_ms) || type == sizeof types / sizeof types[0] ||
        !json_is_array(closes) || json_array_size(closes) > LIMIT_OPEN_POLLS ||
        !json_is_array(commands) || json_array_size(commands) > LIMIT_BATCH_COMMANDS ||
        (internal_commands != NULL && (!json_is_array(internal_commands) ||
                                       json_array_size(internal_commands) > LIMIT_BATCH_NOTICES))) {
        return bad_line(reading, "this is no entry");
    }
    entry.type = (enum backup_entry_type)type;
    TRY(read_bytes(reading, commands, internal_commands));
    for (size_t i = 0; i < json_array_size(closes); i++) {
        const char *poll = json_string_value(json_array_get(closes, i));
        reading->closes[i] = slice_of_text(poll == NULL ? "" : poll);
    }
    entry.close_count = (uint32_t)json_array_size(closes);
    entry.command_count = (uint32_t)json_array_size(commands);
    entry.internal_count = (uint32_t)json_array_size(internal_commands);
    return reading->on_entry(reading->context, &entry, reading->error);
}

static enum conclave_code read_usual_entry(const struct reading *reading)
{
    const struct entry_line *line = &reading->usual;
    const struct backup_entry entry = {.index = line->index,
                                       .term = line->term,
                                       .type = BACKUP_BATCH,
                                       .time_ms = line->time_ms,
                                       .commands = line->commands,
                                       .command_count = line->command_count,
                                       .with_internal_commands = line->with_internal_commands};
    return reading->on_entry(reading->context, &entry, reading->error);
}

static enum conclave_code read_line(struct reading *reading, struct slice text)
{
    char limit[BOUNDS_PROBLEM_BYTES];
    json_error_t problem;
    if (entry_line_recognise(&reading->usual, text)) {
        return read_usual_entry(reading);
    }
    if (!backup_line_check(text, limit)) {
        return bad_line(reading, limit);
    }
    /* Allow NUL, because texts in commands may contain it. */
    json_t *line = json_loadb((const char *)text.data, text.size,
                              JSON_REJECT_DUPLICATES | JSON_ALLOW_NUL, &problem);
    enum conclave_code code = CONCLAVE_OK;
    if (line == NULL) {
        code = bad_line(reading, problem.text);
    } else if (strcmp(text_of(line, "schema"), "conclave.entry.v1") == 0) {
        code = read_entry(reading, line);
    }
    json_decref(line);
    return code;
}

static enum conclave_code read_lines(struct reading *reading, const struct backup_source *source)
{
    struct buffer text;
    enum conclave_code code = CONCLAVE_OK;
    enum conclave_code end = CONCLAVE_OK;
    buffer_init(&text, BACKUP_LINE_BYTES_MAX);
    while (code == CONCLAVE_OK && end == CONCLAVE_OK) {
        reading->line++;
        end = bounded_file_read_line(source->file, &text);
        code = end == CONCLAVE_OK ? read_line(reading, buffer_slice(&text)) : CONCLAVE_OK;
    }
    if (end == CONCLAVE_TOO_LARGE) {
        code = bad_line(reading, BACKUP_LINE_TOO_LONG);
    } else if (end == CONCLAVE_IO || end == CONCLAVE_NO_MEMORY) {
        codec_error_set(reading->error, "it cannot be read: %s",
                        end == CONCLAVE_IO ? backup_source_failure(source)
                                           : conclave_code_text(end));
        code = end;
    }
    buffer_close(&text);
    return code;
}

enum conclave_code backup_read(const char *path, const uint8_t sha256[BACKUP_SHA256_BYTES],
                               backup_on_entry on_entry, void *context, struct codec_error *error)
{
    ASSERT(path != NULL && sha256 != NULL && on_entry != NULL && error != NULL);
    uint8_t found[BACKUP_SHA256_BYTES];
    char part[PATH_MAX];
    struct backup_source source;
    /* The directory may have got further parts since the restore command with this checksum was
     * signed. So find the part that has the checksum. */
    path = backup_parts_find(path, sha256, part) ? part : path;
    TRY(backup_source_check(path, found, error));
    if (memcmp(found, sha256, sizeof found) != 0) {
        codec_error_set(error, "this is another backup than the one that was signed for: it has "
                               "another checksum");
        return CONCLAVE_NOT_PROVEN;
    }
    struct reading *reading = memory_allocate_zeroed(1, sizeof *reading);
    enum conclave_code code = reading == NULL ? CONCLAVE_NO_MEMORY
                                              : backup_source_open(&source, path);
    if (code != CONCLAVE_OK) {
        codec_error_set(error, "it cannot be read: %.160s",
                        reading == NULL ? "out of memory" : source.error.text);
        memory_free(reading);
        return code;
    }
    reading->on_entry = on_entry;
    reading->context = context;
    reading->error = error;
    buffer_init(&reading->bytes, 2u * LIMIT_BATCH_BYTES);
    entry_line_open(&reading->usual);
    code = read_lines(reading, &source);
    entry_line_close(&reading->usual);
    buffer_close(&reading->bytes);
    memory_free(reading);
    (void)fclose(source.file);
    return code;
}

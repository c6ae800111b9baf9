/* See config.h. inih reads the file through read_line. That function counts the lines for error
 * messages. It also reads the names of sections itself, because inih truncates long ones. */
#include "services/notify/config.h"

#include <ini.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/bounded_file.h"
#include "common/base/file_owner.h"
#include "common/base/memory.h"
#include "common/codec/envelope.h"
#include "shell/arguments/nearest.h"

#define EVERYBODY "*"

struct reading {
    FILE *file;
    const char *path;
    unsigned line;
    struct config *config;
    struct recipient everybody;
    struct recipient *section; /* NULL before the first section */
    unsigned keys_set;         /* the keys that this section has set, one bit each */
    struct scope *scope;
    const char *problem; /* if it is set, the rest of the file is skipped */
};

/* Records a problem, unless there is one already. `about` is the faulty key or name, or "". */
static void refuse(struct reading *reading, const char *what, const char *about)
{
    if (reading->problem == NULL) {
        reading->problem = scope_format(reading->scope, "%.300s:%u: %.100s%s%s", reading->path,
                                        reading->line, about, about[0] == '\0' ? "" : ": ", what);
    }
}

static int compare(const void *left, const void *right)
{
    const struct recipient *a = left;
    const struct recipient *b = right;
    return strcmp(a->member, b->member);
}

/* Adds a recipient, with the settings of the section [*] to begin with. */
static struct recipient *add_recipient(struct reading *reading, const char *member)
{
    struct config *config = reading->config;
    if (config->count == config->capacity) {
        size_t capacity = config->capacity == 0 ? 16 : config->capacity * 2;
        struct recipient *larger =
            memory_resize(config->recipients, capacity * sizeof *config->recipients);
        if (larger == NULL) {
            return NULL;
        }
        config->recipients = larger;
        config->capacity = capacity;
    }
    struct recipient *recipient = &config->recipients[config->count++];
    size_t size = strlen(member);
    ASSERT(size < sizeof recipient->member); /* a valid id */
    if (member[0] == RECIPIENT_CHAT_MARK) {
        recipient_init(recipient);
        memcpy(recipient->zone, reading->everybody.zone, sizeof recipient->zone);
        memcpy(recipient->site, reading->everybody.site, sizeof recipient->site);
    } else {
        *recipient = reading->everybody;
    }
    memcpy(recipient->member, member, size + 1);
    return recipient;
}

/* Begins the section in a line that starts with '['. */
static void begin_section(struct reading *reading, const char *line)
{
    size_t size = strcspn(line + 1, "]\r\n");
    /* Copy at most one byte more than the longest id, which is enough to detect a name that is too
     * long. */
    const char *name = scope_copy(
        reading->scope, slice_of(line + 1, size <= LIMIT_ID_BYTES ? size : LIMIT_ID_BYTES + 1));
    bool is_chat = name[0] == RECIPIENT_CHAT_MARK;
    reading->keys_set = 0;
    if (line[1 + size] != ']') {
        refuse(reading, "a section is written [MEMBER]", "");
    } else if (strcmp(name, EVERYBODY) == 0) {
        if (reading->section != NULL) {
            refuse(reading, "the section [*] must come first, and only once", "");
        }
        reading->section = &reading->everybody;
    } else if (size > LIMIT_ID_BYTES || !envelope_id_valid(slice_of_text(name + is_chat))) {
        refuse(reading,
               is_chat ? "the name of a chat is # and an id, such as #general"
                       : "this is not the id of a member",
               name);
    } else {
        reading->section = add_recipient(reading, name);
        if (reading->section == NULL) {
            refuse(reading, "out of memory", "");
        }
    }
}

/* Reads a line for inih, in place of fgets. Removes leading blanks, because inih would treat the
 * line as a continuation of the previous one. */
static char *read_line(char *line, int size, void *stream)
{
    struct reading *reading = stream;
    if (reading->problem != NULL || fgets(line, size, reading->file) == NULL) {
        return NULL;
    }
    reading->line++;
    size_t length = strlen(line);
    if (reading->line == 1 &&
        (strncmp(line, "\xff\xfe", 2) == 0 || strncmp(line, "\xfe\xff", 2) == 0)) {
        refuse(reading, "the file is in UTF-16: save it as UTF-8", "");
        return NULL;
    }
    size_t mark = reading->line == 1 && strncmp(line, "\xef\xbb\xbf", 3) == 0 ? 3 : 0; /* BOM */
    size_t blanks = mark + strspn(line + mark, " \t");
    if ((length == 0 || line[length - 1] != '\n') && fgetc(reading->file) != EOF) {
        refuse(reading,
               scope_format(reading->scope, "the line is longer than %d bytes or has a zero byte",
                            size - 2),
               "");
        return NULL;
    }
    memmove(line, line + blanks, length - blanks + 1);
    if (line[0] == '[') {
        begin_section(reading, line);
    }
    return reading->problem != NULL ? NULL : line;
}

static int on_key(void *context, const char *section, const char *key, const char *value)
{
    (void)section;
    struct reading *reading = context;
    unsigned i = 0;
    while (i < RECIPIENT_KEYS && strcmp(recipient_keys[i], key) != 0) {
        i++;
    }
    if (reading->problem != NULL) {
        return 1;
    }
    if (reading->section == NULL) {
        refuse(reading, "it stands before any [MEMBER]", key);
    } else if (i == RECIPIENT_KEYS) {
        const char *meant = nearest_word(key, recipient_keys, RECIPIENT_KEYS);
        refuse(reading,
               meant == NULL ? "there is no such key"
                             : scope_format(reading->scope,
                                            "there is no such key (did you mean \"%s\"?)", meant),
               key);
    } else if ((reading->keys_set & 1u << i) != 0) {
        refuse(reading, "it was set in this section already", key);
    } else {
        const char *problem =
            recipient_set(reading->scope, reading->section, (enum recipient_key)i, value);
        if (problem != NULL) {
            refuse(reading, problem, key);
        }
    }
    reading->keys_set |= i < RECIPIENT_KEYS ? 1u << i : 0;
    return 1;
}

/* Sorts the recipients, and checks that each has a channel and occurs once. Returns the problem, or
 * NULL. */
static const char *check_all(struct scope *scope, struct config *config, const char *path)
{
    if (config->count == 0) {
        return scope_format(scope, "%.300s names no member: write a section such as [ada]", path);
    }
    qsort(config->recipients, config->count, sizeof *config->recipients, compare);
    for (size_t i = 0; i < config->count; i++) {
        const struct recipient *recipient = &config->recipients[i];
        const char *problem = recipient_check(recipient);
        if (i > 0 && compare(recipient - 1, recipient) == 0) {
            return scope_format(scope, "%.300s: [%s] is there twice", path, recipient->member);
        }
        if (problem != NULL) {
            return scope_format(scope, "%.300s: [%s]: %s", path, recipient->member, problem);
        }
    }
    return NULL;
}

/* Returns whether the file has more sections than a cluster has members, and rewinds it. This is
 * checked first, because each section takes kilobytes. */
static bool has_too_many_sections(FILE *file)
{
    size_t count = 0;
    bool at_start = true;
    for (int byte; count <= LIMIT_MEMBERS && (byte = getc_unlocked(file)) != EOF;) {
        count += at_start && byte == '[';
        at_start = byte == '\n' || (at_start && (byte == ' ' || byte == '\t'));
    }
    rewind(file);
    return count > LIMIT_MEMBERS;
}

const char *config_read(struct scope *scope, const char *path, struct config *config)
{
    ASSERT(path != NULL && config != NULL);
    *config = (struct config){.count = 0};
    char why[FILE_OWNER_TEXT_BYTES];
    enum conclave_code code;
    struct reading reading = {.file = bounded_file_open(path, CONFIG_FILE_BYTES, NULL, &code, why),
                              .path = path,
                              .config = config,
                              .scope = scope};
    recipient_init(&reading.everybody);
    if (reading.file == NULL) {
        return scope_format(scope, "%.300s cannot be read: %.500s", path, why);
    }
    if (has_too_many_sections(reading.file)) {
        (void)fclose(reading.file);
        return scope_format(scope, "%.300s has more members than the limit of %u", path,
                            LIMIT_MEMBERS);
    }
    int line = ini_parse_stream(read_line, &reading, on_key, &reading);
    if (line != 0) {
        reading.line = line > 0 ? (unsigned)line : reading.line;
        refuse(&reading, "this is neither [MEMBER] nor key = value", "");
    }
    (void)fclose(reading.file);
    return reading.problem != NULL ? reading.problem : check_all(scope, config, path);
}

void config_close(struct config *config)
{
    memory_free(config->recipients);
    *config = (struct config){.count = 0};
}

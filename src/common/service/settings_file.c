/* Reads the INI file with inih. inih gets its lines from read_line, which counts them for error
 * messages and refuses lines that inih would split. */
#include "common/service/settings_file.h"

#include <ini.h>
#include <stdio.h>
#include <string.h>

#include "common/base/bounded_file.h"
#include "common/base/file_owner.h"
#include "common/service/suggest.h"

#define SECTION_BYTES 64u

struct reading {
    FILE *file;
    const char *path;
    unsigned line;
    unsigned set_on[SETTINGS_MAX]; /* the line that set each setting; 0: not set in this file */
    struct settings *settings;
    struct settings_error *error;
    enum conclave_code code; /* of the first error; the rest of the file is skipped */
};

static enum conclave_code refuse(struct reading *reading, const char *what, const char *meant)
{
    if (meant[0] != '\0') {
        settings_error_set(reading->error, "%s:%u: %s (did you mean \"%s\"?)", reading->path,
                           reading->line, what, meant);
    } else {
        settings_error_set(reading->error, "%s:%u: %s", reading->path, reading->line, what);
    }
    return CONCLAVE_CONFIG;
}

static bool section_known(const struct setting_table *table, const char *section)
{
    for (unsigned i = 0; i < table->count; i++) {
        if (strcmp(table->settings[i].section, section) == 0) {
            return true;
        }
    }
    return false;
}

/* Checks a section header. `line` begins with '['. */
static enum conclave_code check_section(struct reading *reading, const char *line)
{
    const struct setting_table *table = reading->settings->table;
    char section[SECTION_BYTES], what[128];
    size_t size = strcspn(line + 1, "]\r\n");
    if (line[1 + size] != ']') {
        return refuse(reading, "a section is written [name]", "");
    }
    (void)snprintf(section, sizeof section, "%.*s",
                   (int)(size < sizeof section ? size : sizeof section - 1), line + 1);
    if (section_known(reading->settings->table, section)) {
        return CONCLAVE_OK;
    }
    struct suggest best = {.word = ""};
    for (unsigned i = 0; i < table->count; i++) {
        suggest_offer(&best, section, table->settings[i].section);
    }
    (void)snprintf(what, sizeof what, "there is no section [%s]", section);
    return refuse(reading, what, best.word);
}

/* Reads a line for inih, in place of fgets. Removes leading blanks, because inih would treat the
 * line as a continuation of the previous one. */
static char *read_line(char *line, int size, void *stream)
{
    struct reading *reading = stream;
    if (reading->code != CONCLAVE_OK || fgets(line, size, reading->file) == NULL) {
        return NULL;
    }
    reading->line++;
    size_t length = strlen(line), blanks = strspn(line, " \t");
    bool comment = line[blanks] == ';' || line[blanks] == '#';
    if (comment && line[length - 1] != '\n') { /* comments may have any length: skip the rest */
        for (int byte = 0; byte != EOF && byte != '\n';) {
            byte = fgetc(reading->file);
        }
        return line;
    }
    if ((length == 0 || line[length - 1] != '\n') && fgetc(reading->file) != EOF) {
        char what[96] = "the file is in UTF-16: save it as UTF-8";
        if (memcmp(line, "\xff\xfe", 2) != 0 && memcmp(line, "\xfe\xff", 2) != 0) {
            (void)snprintf(what, sizeof what, "the line is longer than %d bytes or has a zero byte",
                           size - 2);
        }
        reading->code = refuse(reading, what, "");
        return NULL;
    }
    memmove(line, line + blanks, length - blanks + 1);
    if (line[0] == '[') {
        reading->code = check_section(reading, line);
    }
    return reading->code == CONCLAVE_OK ? line : NULL;
}

/* Refuses an unknown key, and suggests the most similar key of the section, or of all sections. */
static enum conclave_code refuse_key(struct reading *reading, const char *section, const char *key)
{
    const struct setting_table *table = reading->settings->table;
    struct suggest best = {.word = ""};
    char what[192];
    for (unsigned i = 0; i < table->count; i++) {
        if (strcmp(table->settings[i].section, section) == 0) {
            suggest_offer(&best, key, table->settings[i].key);
        }
    }
    if (best.word[0] != '\0') {
        (void)snprintf(what, sizeof what, "there is no key \"%s\" in [%s]", key, section);
        return refuse(reading, what, best.word);
    }
    for (unsigned i = 0; i < table->count; i++) {
        if (strcmp(table->settings[i].key, key) == 0) {
            (void)snprintf(what, sizeof what, "there is no key \"%s\" in [%s]: it belongs in [%s]",
                           key, section, table->settings[i].section);
            return refuse(reading, what, "");
        }
        suggest_offer(&best, key, table->settings[i].key);
    }
    (void)snprintf(what, sizeof what, "there is no key \"%s\" in [%s]", key, section);
    return refuse(reading, what, best.word);
}

static enum conclave_code set_key(struct reading *reading, const char *section, const char *key,
                                  const char *value)
{
    const struct setting_table *table = reading->settings->table;
    char what[192];
    if (section[0] == '\0') {
        (void)snprintf(what, sizeof what, "the key \"%s\" stands before any [section]", key);
        return refuse(reading, what, "");
    }
    for (unsigned i = 0; i < table->count; i++) {
        if (strcmp(table->settings[i].section, section) != 0 ||
            strcmp(table->settings[i].key, key) != 0) {
            continue;
        }
        if (reading->set_on[i] != 0) {
            (void)snprintf(what, sizeof what, "\"%s\" was set on line %u already", key,
                           reading->set_on[i]);
            return refuse(reading, what, "");
        }
        reading->set_on[i] = reading->line;
        char where[SETTINGS_WHERE_BYTES];
        (void)snprintf(where, sizeof where, "%s:%u", reading->path, reading->line);
        return settings_set(reading->settings, i, value, where, reading->error);
    }
    return refuse_key(reading, section, key);
}

static int on_key(void *context, const char *section, const char *key, const char *value)
{
    struct reading *reading = context;
    if (reading->code == CONCLAVE_OK) {
        reading->code = set_key(reading, section, key, value);
    }
    return 1;
}

enum conclave_code settings_read_file(const char *path, struct settings *settings,
                                      struct settings_error *error)
{
    ASSERT(path != NULL && settings != NULL && error != NULL);
    char why[FILE_OWNER_TEXT_BYTES];
    enum conclave_code code;
    FILE *file = bounded_file_open(path, BOUNDED_FILE_SETTINGS_BYTES, NULL, &code, why);
    if (file == NULL) {
        settings_error_set(error, "%s: cannot be read: %s", path, why);
        return code;
    }
    struct reading reading = {
        .file = file, .path = path, .settings = settings, .error = error, .code = CONCLAVE_OK};
    int line = ini_parse_stream(read_line, &reading, on_key, &reading);
    if (reading.code == CONCLAVE_OK && line != 0) {
        reading.line = line > 0 ? (unsigned)line : reading.line;
        reading.code = refuse(&reading, "this is neither [section] nor key = value", "");
    }
    (void)fclose(file);
    return reading.code;
}

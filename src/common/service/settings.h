/* The settings of a program: a table, and the values as text, each with its source.
 *
 * A value is checked when it is set, even if another source overrides it. Otherwise a mistake in
 * the file would appear only when the overriding flag is removed.
 */
#ifndef SERVICE_SETTINGS_H
#define SERVICE_SETTINGS_H

#include <conclave/codes.h>
#include <stdint.h>

#include "common/base/assert.h"

#define SETTINGS_MAX         32u /* the most settings in one table */
#define SETTINGS_VALUE_BYTES 512u
#define SETTINGS_WHERE_BYTES 512u
#define SETTINGS_ERROR_BYTES 2048u

enum setting_type {
    SETTING_NUMBER, /* min to max */
    SETTING_CHOICE, /* one of `choices` */
    SETTING_TEXT    /* any text that `check` accepts; must not be empty if there is a default */
};

/* An error message of one line, without the name of the program. */
struct settings_error {
    char text[SETTINGS_ERROR_BYTES];
};
void settings_error_set(struct settings_error *error, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

struct setting_info {
    const char *section, *key; /* its name in the INI file */
    const char *environment;
    const char *flag; /* without the dashes */
    enum setting_type type;
    bool required;              /* no default; must be set */
    uint64_t min, max;          /* the allowed range of a NUMBER */
    const char *const *choices; /* CHOICE: ends with NULL */
    /* TEXT: returns CONFIG with `error` set if the value is wrong. NULL: any text is allowed. */
    enum conclave_code (*check)(const char *text, const char *where, struct settings_error *error);
    const char *value_name;    /* the placeholder for the value in --help */
    const char *default_value; /* as text */
    const char *help;
};

struct setting_table {
    const char *program;
    const struct setting_info *settings;
    unsigned count;
    /* An environment variable with this prefix is refused as a typo if its name is similar, but not
     * equal, to that of a setting. */
    const char *prefix;
    const char *file_variable; /* environment variable that names the file, like --config */
};

struct setting_value {
    bool set;
    bool overrides_file; /* it was set before the file was read */
    char text[SETTINGS_VALUE_BYTES];
    /* The value's source, for messages: "node.ini:3", "--node-id", "CONCLAVE_NODE_ID",
     * "default". */
    char where[SETTINGS_WHERE_BYTES];
};

struct settings {
    const struct setting_table *table;
    const char *file; /* the path that settings_read_file got, or NULL */
    struct setting_value values[SETTINGS_MAX];
};

/* Choices for a logger, in the order of enum logger_level and enum logger_format. */
extern const char *const settings_log_levels[];
extern const char *const settings_log_formats[];

/* Prepares `settings` without any values. The other functions identify a setting by its index in
 * `table`. */
void settings_begin(struct settings *settings, const struct setting_table *table);
const struct setting_info *settings_info(const struct settings *settings, unsigned setting);
bool settings_is_path(const struct setting_info *info);

/* Checks and sets a value. Call it for the source with the highest priority first, because later
 * values of the same setting are ignored. Returns CONFIG with `error` set. */
enum conclave_code settings_set(struct settings *settings, unsigned setting, const char *text,
                                const char *where, struct settings_error *error) MUST_USE;

/* Sets the defaults. Returns CONFIG if a required setting is missing. */
enum conclave_code settings_finish(struct settings *settings, struct settings_error *error)
    MUST_USE;

uint64_t settings_number(const struct settings *settings, unsigned setting);
/* Returns the index of the value in `choices`. */
unsigned settings_choice(const struct settings *settings, unsigned setting);
const char *settings_text(const struct settings *settings, unsigned setting);
const char *settings_where(const struct settings *settings, unsigned setting);

#endif

/* Structured log lines in logfmt or JSON, with a level, a message and typed fields.
 *
 *   LOG_INFO("elected", FIELD_U64("term", 7), FIELD_TEXT("peer", address));
 *
 *   ts=2026-01-02T03:04:05.678Z level=info msg="elected" node=1 term=7 peer=127.0.0.1:7101
 *
 * Values are quoted and control characters escaped as needed. Never log secrets (keys, passphrases,
 * signatures). Each line is written by a single write. Any thread may log.
 *
 * A blocked or failing destination, such as a full pipe or a full disk, does not stop the program:
 * lines are dropped. When the destination accepts lines again, the log says how many were
 * dropped.
 */
#ifndef BASE_LOGGER_H
#define BASE_LOGGER_H

#include <conclave/codes.h>
#include <stdint.h>

#include "common/base/assert.h"
#include "common/base/slice.h"

enum logger_level {
    LOGGER_DEBUG,
    LOGGER_INFO,
    LOGGER_WARN,
    LOGGER_ERROR,
    LOGGER_OFF
};
enum logger_format {
    LOGGER_LOGFMT,
    LOGGER_JSON
};

enum logger_field_type {
    LOGGER_FIELD_END,
    LOGGER_FIELD_U64,
    LOGGER_FIELD_I64,
    LOGGER_FIELD_TEXT
};

struct logger_field {
    enum logger_field_type type;
    const char *key; /* must match [a-z0-9_]+ */
    union {
        uint64_t u64;
        int64_t i64;
        const char *text; /* NULL is written as an empty value */
    };
};

#define FIELD_U64(key_, value_) \
    ((struct logger_field){.type = LOGGER_FIELD_U64, .key = (key_), .u64 = (value_)})
#define FIELD_I64(key_, value_) \
    ((struct logger_field){.type = LOGGER_FIELD_I64, .key = (key_), .i64 = (value_)})
#define FIELD_TEXT(key_, value_) \
    ((struct logger_field){.type = LOGGER_FIELD_TEXT, .key = (key_), .text = (value_)})

/* Sets the level, the format and the `node` field (0: none). Without this call, the logger writes
 * warnings and errors as logfmt to standard error, without a `node` field. */
void logger_configure(enum logger_level level, enum logger_format format, uint64_t node_id);

/* Sends log lines to a file, or to standard error if `path` is NULL. Appends to the file, and
 * creates it with mode 0640. Returns IO if the file cannot be opened or is a FIFO without a reader;
 * the old destination then stays. logger_reopen opens the same path again (SIGHUP). */
enum conclave_code logger_open(const char *path) MUST_USE;
enum conclave_code logger_reopen(void) MUST_USE;
void logger_close(void);

/* Returns the path of the log file, "" if lines go to standard error. */
const char *logger_path(void);

bool logger_enabled(enum logger_level level);

/* Writes a log line. `fields` ends with a field of type LOGGER_FIELD_END. Use the macros
 * instead. */
void logger_write(enum logger_level level, const char *message, const struct logger_field *fields);

#define LOGGER_AT(level_, message_, ...)                                             \
    do {                                                                             \
        if (logger_enabled(level_)) {                                                \
            logger_write(level_, message_,                                           \
                         (const struct logger_field[]){                              \
                             __VA_ARGS__ __VA_OPT__(, ){.type = LOGGER_FIELD_END}}); \
        }                                                                            \
    } while (0)

#define LOG_DEBUG(message_, ...) LOGGER_AT(LOGGER_DEBUG, message_, __VA_ARGS__)
#define LOG_INFO(message_, ...)  LOGGER_AT(LOGGER_INFO, message_, __VA_ARGS__)
#define LOG_WARN(message_, ...)  LOGGER_AT(LOGGER_WARN, message_, __VA_ARGS__)
#define LOG_ERROR(message_, ...) LOGGER_AT(LOGGER_ERROR, message_, __VA_ARGS__)

#endif

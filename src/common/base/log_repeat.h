/* Limits repeated log lines. The first one is written at once, and later ones at increasing
 * intervals, each with the number of lines left out since the last one.
 *
 *   LOG_REPEATING(LOGGER_WARN, node_id, "a message is malformed", FIELD_U64("peer", node_id));
 *
 *   ts=... level=warn msg="a message is malformed" peer=4 repeated=117
 *
 * Use it for events that another program or a broken disk can cause repeatedly, such as a removed
 * node that still connects, or a refused client. Lines with the same message and subject (a node,
 * an address, a reason) count as repeated. The interval doubles from 10 seconds to an hour. After
 * ten minutes without the event, the next line is written at once.
 *
 * Memory is bounded: if there are more subjects than LOG_REPEAT_LINES, a message's further subjects
 * share one interval. So a client that changes its name cannot fill the log either. */
#ifndef BASE_LOG_REPEAT_H
#define BASE_LOG_REPEAT_H

#include "common/base/logger.h"

#define LOG_REPEAT_FIRST_MS  10000u
#define LOG_REPEAT_MAX_MS    3600000u
#define LOG_REPEAT_FORGET_MS 600000u
#define LOG_REPEAT_LINES     64u
#define LOG_REPEAT_SHARED    16u

struct log_repeat {
    uint64_t key;
    uint64_t seen_ms; /* when the event last occurred; 0: never */
    uint64_t written_ms;
    uint64_t wait_ms;
    uint64_t left_out; /* lines suppressed since the last written one */
};

/* The recently logged lines. Initialise it with zeros. */
struct log_repeats {
    struct log_repeat lines[LOG_REPEAT_LINES];
    struct log_repeat shared[LOG_REPEAT_SHARED];
};

/* Counts an event at the monotonic time `now_ms`, which must not be 0. Returns true if its line
 * must be written, and sets `repeated` to the number of lines left out since the last one. */
bool log_repeats_count(struct log_repeats *repeats, const char *message, uint64_t subject,
                       uint64_t now_ms, uint64_t *repeated);

/* Like log_repeats_count, with the process's own table and clock. Any thread may call it.
 * `repeated` becomes a log field, with the type LOGGER_FIELD_END if no line was left out. */
bool log_repeat_due(const char *message, uint64_t subject, struct logger_field *repeated);

/* Returns a subject made of a number and a text, such as a node and a reason. */
uint64_t log_repeat_subject(uint64_t number, const char *text);

#define LOG_REPEATING(level_, subject_, message_, ...)                                       \
    do {                                                                                     \
        struct logger_field repeated_;                                                       \
        if (logger_enabled(level_) && log_repeat_due(message_, subject_, &repeated_)) {      \
            logger_write(level_, message_,                                                   \
                         (const struct logger_field[]){__VA_ARGS__ __VA_OPT__(, ) repeated_, \
                                                       {.type = LOGGER_FIELD_END}});         \
        }                                                                                    \
    } while (0)

#endif

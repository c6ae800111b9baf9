/* See the header. */
#include "common/base/log_repeat.h"

#include <pthread.h>

#include "common/base/clock.h"

/* FNV-1a with 64 bits (draft-eastlake-fnv, section 2). */
#define FNV_OFFSET UINT64_C(0xcbf29ce484222325)
#define FNV_PRIME  UINT64_C(0x100000001b3)

uint64_t log_repeat_subject(uint64_t number, const char *text)
{
    ASSERT(text != NULL);
    uint64_t hash = FNV_OFFSET;
    for (unsigned shift = 0; shift < 64; shift += 8) {
        hash = (hash ^ ((number >> shift) & 0xff)) * FNV_PRIME;
    }
    for (; *text != '\0'; text++) {
        hash = (hash ^ (uint8_t)*text) * FNV_PRIME;
    }
    return hash;
}

static bool is_forgotten(const struct log_repeat *line, uint64_t now_ms)
{
    return line->seen_ms == 0 || now_ms - line->seen_ms >= LOG_REPEAT_FORGET_MS;
}

/* Returns the slot of this key, or else a free slot, or else the overflow slot that the message's
 * other subjects share. */
static struct log_repeat *find_line(struct log_repeats *repeats, const char *message, uint64_t key,
                                    uint64_t now_ms)
{
    struct log_repeat *free = NULL;
    for (unsigned i = 0; i < LOG_REPEAT_LINES; i++) {
        struct log_repeat *line = &repeats->lines[i];
        if (line->seen_ms != 0 && line->key == key) {
            return line;
        }
        if (free == NULL && is_forgotten(line, now_ms)) {
            free = line;
        }
    }
    if (free != NULL) {
        *free = (struct log_repeat){.key = key};
        return free;
    }
    return &repeats->shared[log_repeat_subject(0, message) % LOG_REPEAT_SHARED];
}

bool log_repeats_count(struct log_repeats *repeats, const char *message, uint64_t subject,
                       uint64_t now_ms, uint64_t *repeated)
{
    ASSERT(repeats != NULL && message != NULL && now_ms > 0 && repeated != NULL);
    uint64_t key = log_repeat_subject(subject, message);
    struct log_repeat *line = find_line(repeats, message, key, now_ms);
    bool is_new = is_forgotten(line, now_ms);
    line->seen_ms = now_ms;
    if (!is_new && now_ms - line->written_ms < line->wait_ms) {
        line->left_out++;
        return false;
    }
    uint64_t wait_ms = is_new ? LOG_REPEAT_FIRST_MS : 2 * line->wait_ms;
    line->wait_ms = wait_ms < LOG_REPEAT_MAX_MS ? wait_ms : LOG_REPEAT_MAX_MS;
    line->written_ms = now_ms;
    *repeated = line->left_out;
    line->left_out = 0;
    return true;
}

bool log_repeat_due(const char *message, uint64_t subject, struct logger_field *repeated)
{
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    static struct log_repeats repeats;
    uint64_t left_out = 0;
    /* + 1, because the time 0 means "never" */
    uint64_t now_ms = monotonic_now_ms() + 1;
    int rv = pthread_mutex_lock(&lock);
    ASSERT(rv == 0);
    bool due = log_repeats_count(&repeats, message, subject, now_ms, &left_out);
    rv = pthread_mutex_unlock(&lock);
    ASSERT(rv == 0);
    *repeated = left_out > 0 ? FIELD_U64("repeated", left_out)
                             : (struct logger_field){.type = LOGGER_FIELD_END};
    return due;
}

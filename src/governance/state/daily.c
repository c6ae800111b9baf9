/* See daily.h. */
#include "governance/state/daily.h"

#include "common/base/numbers.h"

#define DAILY_VERSION    1u
#define TIMES_MAX        400u
#define AMENDMENTS_A_DAY 20u
#define MINUTES_A_DAY    32u
#define DEPARTURES_MAX   TIMES_MAX

static_assert(LIMIT_REGISTERED_A_DAY <= TIMES_MAX && LIMIT_STRAW_A_DAY <= TIMES_MAX &&
                  LIMIT_KEYS_A_DAY <= TIMES_MAX && LIMIT_WITHHOLDINGS_A_DAY <= TIMES_MAX &&
                  LIMIT_ARRIVALS_A_DAY <= TIMES_MAX && LIMIT_ANNOUNCEMENTS_A_DAY <= TIMES_MAX,
              "a day has room for each limit");

static const struct {
    uint32_t limit;
    enum refusal_reason refusal;
} KINDS[] = {
    [DAILY_APPLICANTS] = {LIMIT_REGISTERED_A_DAY, REFUSAL_REGISTER_DAY_FULL},
    [DAILY_STRAW] = {LIMIT_STRAW_A_DAY, REFUSAL_STRAW_DAY_FULL},
    [DAILY_RENAMES] = {LIMIT_RENAMES_A_DAY, REFUSAL_RENAMES_DAY_FULL},
    [DAILY_KEYS] = {LIMIT_KEYS_A_DAY, REFUSAL_KEYS_DAY_FULL},
    [DAILY_WITHHOLDINGS] = {LIMIT_WITHHOLDINGS_A_DAY, REFUSAL_WITHHOLD_DAY_FULL},
    [DAILY_CONFIRMED] = {LIMIT_CONFIRMED_A_DAY, REFUSAL_RECOVERY_DAY_FULL},
    [DAILY_LINKS] = {LIMIT_LINKS_A_DAY, REFUSAL_LINK_DAY_FULL},
    [DAILY_DEPARTURES] = {DEPARTURES_MAX, REFUSAL_DEPARTURES_FULL},
    [DAILY_ARRIVALS] = {LIMIT_ARRIVALS_A_DAY, REFUSAL_ATTEND_DAY_FULL},
    [DAILY_MINUTES] = {MINUTES_A_DAY, REFUSAL_MINUTES_DAY_FULL},
    [DAILY_AFFILIATIONS] = {LIMIT_AFFILIATIONS_A_DAY, REFUSAL_AFFILIATIONS_DAY_FULL},
    [DAILY_PROFILES] = {LIMIT_AFFILIATIONS_A_DAY, REFUSAL_PROFILES_DAY_FULL},
    [DAILY_PAUSES] = {LIMIT_PAUSES_A_DAY, REFUSAL_PAUSES_DAY_FULL},
    [DAILY_ANNOUNCEMENTS] = {LIMIT_ANNOUNCEMENTS_A_DAY, REFUSAL_NODE_DAY_FULL},
    [DAILY_JOINS_AGAIN] = {LIMIT_ANNOUNCEMENTS_A_DAY, REFUSAL_NODE_DAY_FULL},
    [DAILY_AMENDMENTS] = {AMENDMENTS_A_DAY, REFUSAL_AMENDMENTS_DAY_FULL},
};

/* The times of all that was counted for one member and kind in the last `length_ms`, oldest first.
 */
struct day {
    struct key key;
    uint64_t length_ms;
    uint32_t count;
    uint64_t times_ms[TIMES_MAX];
};

static enum conclave_code load(struct machine_context *context, uint32_t member,
                               enum daily_kind kind, struct day *day)
{
    struct slice value;
    day->count = 0;
    day->length_ms = kind == DAILY_DEPARTURES ? 60 * DAY_MS : DAY_MS;
    key_of_u32(&day->key, KEY_DAILY, member);
    key_u8(&day->key, (uint8_t)kind);
    enum conclave_code code = store_get(context->transaction, &day->key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    uint32_t stored = decode_u32(&decoder);
    for (uint32_t i = 0; i < stored && i < KINDS[kind].limit; i++) {
        uint64_t time_ms = decode_u64(&decoder);
        if (time_ms + day->length_ms > context->head.time_ms) {
            day->times_ms[day->count++] = time_ms;
        }
    }
    return decoder_done(&decoder) && version == DAILY_VERSION ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

static enum conclave_code check(struct machine_context *context, const struct command *command,
                                enum daily_kind kind, uint32_t count, uint32_t limit)
{
    struct day day;
    ASSERT(count <= limit);
    TRY(load(context, command->author, kind, &day));
    if (day.count + count <= limit) {
        return CONCLAVE_OK;
    }
    uint32_t excess = day.count + count - limit;
    return refuse(context, KINDS[kind].refusal, .member = command->envelope->author, .limit = limit,
                  .time = day.times_ms[excess - 1] + day.length_ms);
}

enum conclave_code daily_check(struct machine_context *context, const struct command *command,
                               enum daily_kind kind, uint32_t count)
{
    return check(context, command, kind, count, KINDS[kind].limit);
}

enum conclave_code daily_count(struct machine_context *context, const struct command *command,
                               enum daily_kind kind, uint32_t count)
{
    struct day day;
    TRY(load(context, command->author, kind, &day));
    ASSERT(day.count + count <= KINDS[kind].limit);
    for (uint32_t i = 0; i < count; i++) {
        day.times_ms[day.count++] = context->head.time_ms;
    }
    struct buffer *record = record_begin(context, DAILY_VERSION);
    encode_u32(record, day.count);
    for (uint32_t i = 0; i < day.count; i++) {
        encode_u64(record, day.times_ms[i]);
    }
    return store_put(context->transaction, &day.key, record);
}

enum conclave_code daily_take(struct machine_context *context, const struct command *command,
                              enum daily_kind kind, uint32_t count)
{
    TRY(daily_check(context, command, kind, count));
    return daily_count(context, command, kind, count);
}

enum conclave_code daily_take_below(struct machine_context *context, const struct command *command,
                                    enum daily_kind kind, uint32_t limit)
{
    TRY(check(context, command, kind, 1, limit));
    return daily_take(context, command, kind, 1);
}

/* See own_clock.h. */
#include "shared/session/own_clock.h"

#include <inttypes.h>
#include <stdlib.h>
#include <time.h>

#include "common/base/clock.h"
#include "shell/frame/warnings.h"

#define OFF_MS           60000u
#define OFF_FOR_POLLS_MS 1000u

uint64_t own_clock_cluster_ms(struct cli *cli)
{
    ASSERT(cli != NULL && cli->client != NULL);
    uint8_t cluster_id[CONCLAVE_CLUSTER_ID_BYTES];
    struct conclave_time time;
    /* Sends `hello`, whose answer has the time. If no node answers, the machine's own clock is
     * used. */
    (void)!conclave_cluster_id(cli->client, cluster_id);
    conclave_time(cli->client, &time);
    return time.now_ms;
}

void own_clock_zone(char zone[TIMEZONE_BYTES])
{
    if (until_unknown_zone() == NULL) {
        timezone_own(zone);
    } else {
        (void)snprintf(zone, TIMEZONE_BYTES, "UTC");
    }
}

void own_clock_warn_zone(struct cli *cli, const struct until *until)
{
    ASSERT(cli != NULL && until != NULL);
    if (until->kind == UNTIL_LOCAL_TIME && until_unknown_zone() != NULL) {
        warnings_now(cli,
                     "this machine does not know the time zone TZ=%s: days and times of day are "
                     "read as UTC",
                     until_unknown_zone());
    }
}

int own_clock_check_zone(struct cli *cli, const struct until *until)
{
    ASSERT(cli != NULL && until != NULL);
    const char *zone = until->kind == UNTIL_LOCAL_TIME ? until_unknown_zone() : NULL;
    if (zone != NULL) {
        return cli_usage(cli,
                         "this machine does not know the time zone TZ=%s: install the package "
                         "tzdata and use a name from /usr/share/zoneinfo, or write the time in "
                         "UTC, such as 2026-12-31T16:00Z",
                         zone);
    }
    return 0;
}

int64_t own_clock_offset(const struct cli *cli, struct answer reply)
{
    ASSERT(cli != NULL && cli->client != NULL);
    struct conclave_time time;
    conclave_time(cli->client, &time);
    uint64_t log_ms = answer_u64(reply, "time");
    return time.known || log_ms == 0 ? time.offset_ms : (int64_t)(time.now_ms - log_ms);
}

static const char *offset_text(struct scope *scope, int64_t offset_ms)
{
    char text[DURATION_CLOCK_BYTES];
    duration_clock_words(offset_ms, text);
    return scope_copy(scope, slice_of_text(text));
}

void own_clock_say(struct cli *cli, int64_t offset_ms, bool opens_poll)
{
    ASSERT(cli != NULL);
    if (cli->clock_said || cli->output.json || cli->output.quiet ||
        duration_size(offset_ms) <= (opens_poll ? OFF_FOR_POLLS_MS : OFF_MS)) {
        return;
    }
    cli->clock_said = true;
    (void)fflush(cli->output.file);
    fprintf(cli->output.error, "conclave: your clock is %s%s\n",
            offset_text(&cli->scope, offset_ms), opens_poll ? ", by which the poll closes" : "");
}

void own_clock_add(json_t *reply, int64_t offset_ms)
{
    if (duration_size(offset_ms) > OFF_MS) {
        (void)json_object_set_new(reply, "clock_offset_ms", json_sprintf("%" PRId64, offset_ms));
    }
}

const char *own_clock_hint(struct scope *scope, int64_t offset_ms)
{
    if (duration_size(offset_ms) <= OFF_MS) {
        return NULL;
    }
    return scope_format(scope, "your clock is %s: correct the clock that is wrong, and try again",
                        offset_text(scope, offset_ms));
}

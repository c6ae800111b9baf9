/* See log_range.h.
 *
 * The entries are found by bisection, because timestamps never decrease from one entry to the next.
 * Log time is the timestamp minus the offset by which chairs have set log time back. This offset
 * only grows. So an entry with log time S or later has a timestamp of at least S, and an entry with
 * log time U or earlier has a timestamp of at most U plus the current offset.
 *
 * Timestamps can decrease only under a leader that lags while log time is ahead of the clocks
 * (docs/reference/PROTOCOL.md, "Log time"). A search for a period that begins or ends among that
 * leader's entries can miss some of them. */
#include "commands/proof/log_range.h"

#include "shared/session/past.h"
#include "shared/session/session.h"

uint64_t log_range_time_ms(struct answer entry)
{
    uint64_t log_time_ms = answer_u64(entry, "log_time"); /* missing if it equals `time` */
    return log_time_ms != 0 ? log_time_ms : answer_u64(entry, "time");
}

bool log_range_has(const struct log_range *range, struct answer entry)
{
    ASSERT(range != NULL);
    uint64_t time_ms = log_range_time_ms(entry);
    return time_ms == 0 || (time_ms >= range->since_ms && time_ms <= range->until_ms);
}

/* Returns a page with only this entry. It is missing after a failure, which sets cli->status. */
static struct answer read_entry(struct cli *cli, struct scope *scope, uint64_t index)
{
    return cli_ask(cli, "log.read", PARAMS(param_number("from", index), param_number("limit", 1)),
                   .scope = scope);
}

/* Finds the first entry from `*index` on with a timestamp. Sets `*index` to that entry and
 * `*stamp_ms` to its timestamp, or `*stamp_ms` to 0 if there is none before `end`. */
static int read_stamp(struct cli *cli, uint64_t end, uint64_t *index, uint64_t *stamp_ms)
{
    int status = 0;
    *stamp_ms = 0;
    while (status == 0 && *stamp_ms == 0 && *index < end) {
        struct scope scope = {.parent = &cli->scope};
        struct answer page = read_entry(cli, &scope, *index);
        status = page.json == NULL ? cli->status : 0;
        *stamp_ms = answer_u64(page, "items.0.time");
        *index += status == 0 && *stamp_ms == 0;
        scope_clear(&scope);
    }
    return status;
}

/* Sets `*first` to the first entry with a timestamp of at least `stamp_ms`, or to `end` if there is
 * none. The search starts at `probe`, the first entry that is not archived. Archived entries may be
 * on another disk, so they are read only if necessary. */
static int bisect(struct cli *cli, uint64_t stamp_ms, uint64_t end, uint64_t probe, uint64_t *first)
{
    int status = 0;
    while (status == 0 && *first < end) {
        uint64_t middle = probe > *first && probe < end ? probe : *first + (end - *first) / 2;
        uint64_t dated = middle;
        uint64_t found_ms;
        probe = 0;
        status = read_stamp(cli, end, &dated, &found_ms);
        if (found_ms == 0 || found_ms >= stamp_ms) {
            end = middle;
        } else {
            *first = dated + 1;
        }
    }
    return status;
}

/* Reads the current offset between timestamps and log time, from the last entry with commands. */
static int read_offset(struct cli *cli, uint64_t last, uint64_t *offset_ms)
{
    int status = 0;
    bool found = false;
    *offset_ms = 0;
    for (uint64_t index = last; status == 0 && !found && index > 0; index--) {
        struct scope scope = {.parent = &cli->scope};
        struct answer page = read_entry(cli, &scope, index);
        status = page.json == NULL ? cli->status : 0;
        struct answer entry = answer_at(page, "items.0");
        found = answer_count(entry, "commands") > 0;
        if (found) {
            *offset_ms = answer_u64(entry, "time") - log_range_time_ms(entry);
        }
        scope_clear(&scope);
    }
    return status;
}

int log_range_find(struct cli *cli, struct log_range *range)
{
    ASSERT(cli != NULL && range != NULL);
    *range = (struct log_range){.until_ms = UINT64_MAX, .first = 1, .end = UINT64_MAX};
    TRY(past_read_option(cli, "since", true, &range->since_ms));
    TRY(past_read_option(cli, "until", false, &range->until_ms));
    if (range->since_ms == 0 && range->until_ms == UINT64_MAX) {
        return 0;
    }
    if (range->since_ms > range->until_ms) {
        return cli_usage(cli, "--since %s is later than --until %s", args_text(&cli->args, "since"),
                         args_text(&cli->args, "until"));
    }
    struct answer cluster = cli_ask(cli, "cluster.get");
    if (cluster.json == NULL) {
        return cli->status;
    }
    uint64_t archived = answer_u64(cluster, "archive_before");
    uint64_t last = answer_u64(cluster, "index");
    range->last = last;
    if (range->since_ms > 0) {
        TRY(bisect(cli, range->since_ms, last + 1, archived, &range->first));
    }
    if (range->until_ms == UINT64_MAX) {
        return 0;
    }
    uint64_t offset_ms = 0;
    TRY(read_offset(cli, last, &offset_ms));
    range->end = range->first;
    return bisect(cli, range->until_ms + offset_ms + 1, last + 1, archived, &range->end);
}

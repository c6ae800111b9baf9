/* See row.h. */
#include "client/report/row.h"

#include <inttypes.h>
#include <stdio.h>

#define MINUTE_MS 60000u

void row_add(struct operations *operations, const struct row *row)
{
    bool exceeds = row->is_known && row->value > row->threshold;
    const char *over = row->is_critical ? "critical" : "warning";
    const char *level = exceeds ? over : row->is_known ? "ok" : "unknown";
    json_t *value = row->is_known ? json_integer(row->value) : json_null();
    json_t *item = json_pack("{s:s, s:s, s:s, s:o, s:I, s:s}", "name", row->name, "text", row->text,
                             "unit", row->unit, "value", value, "threshold",
                             (json_int_t)row->threshold, "level", level);
    operations->no_memory |= json_array_append_new(operations->rows, item) != 0;
    if (exceeds) {
        json_t *alert = json_pack("{s:s, s:s, s:I}", "level", level, "text", row->alert, "time",
                                  (json_int_t)row->time_ms);
        json_t *alerts = row->is_critical ? operations->critical : operations->warnings;
        operations->no_memory |= json_array_append_new(alerts, alert) != 0;
    }
}

const char *row_share(char text[ROW_SHARE_BYTES], int64_t permille)
{
    (void)snprintf(text, ROW_SHARE_BYTES,
                   permille % 10 == 0 ? "%" PRIi64 " %%" : "%" PRIi64 ".%d %%", permille / 10,
                   (int)(permille % 10));
    return text;
}

int64_t row_permille(double share)
{
    double permille = (share < 1e9 ? share : 1e9) * 1000;
    return (int64_t)(permille < 0 ? permille - 0.5 : permille + 0.5);
}

static void take_first(void *context, const char *node, uint64_t time_ms)
{
    uint64_t *first_ms = context;
    (void)node;
    *first_ms = time_ms < *first_ms ? time_ms : *first_ms;
}

bool row_find_first(struct operations *operations, const char *query, uint64_t *time_ms)
{
    uint64_t first_ms = operations->now.until_ms;
    bool found = prometheus_scan(&operations->server, query, &operations->now, MINUTE_MS,
                                 take_first, &first_ms);
    *time_ms = first_ms;
    return found;
}

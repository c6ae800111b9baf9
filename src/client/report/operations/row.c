/* See row.h. */
#include "client/report/operations/row.h"

#include "client/report/compose.h"
#include "client/report/label.h"
#include "common/base/numbers.h"

void row_add(struct operations *operations, const struct row *row)
{
    bool exceeds = row->is_known && row->value > row->threshold;
    const char *over = row->is_critical ? "critical" : "warning";
    const char *level = exceeds ? over : row->is_known ? "ok" : "unknown";
    struct answer value =
        answer_own(operations->scope, row->is_known ? json_integer(row->value) : json_null());
    compose_add(operations->rows,
                PARAMS(param_text("name", row->name), param_text("text", row->text),
                       param_text("unit", row->unit), compose_value("value", value),
                       param_number("threshold", (uint64_t)row->threshold),
                       param_text("level", level)));
    if (exceeds) {
        compose_add(row->is_critical ? operations->critical : operations->warnings,
                    PARAMS(param_text("level", level), param_text("text", row->alert),
                           param_number("time", row->time_ms)));
    }
}

const char *row_share(struct scope *scope, int64_t permille)
{
    return label_in_unit(scope, (uint64_t)permille, "permille");
}

int64_t row_permille(double share)
{
    double permille = (share < 1e9 ? share : 1e9) * 1000;
    return (int64_t)(permille < 0 ? permille - 0.5 : permille + 0.5);
}

static void keep_earliest(void *context, const char *node, uint64_t time_ms)
{
    uint64_t *first_ms = context;
    (void)node;
    *first_ms = time_ms < *first_ms ? time_ms : *first_ms;
}

bool row_find_first(struct operations *operations, const char *query, uint64_t *time_ms)
{
    uint64_t first_ms = operations->now.until_ms;
    bool found = prometheus_scan(&operations->server, query, &operations->now, MINUTE_MS,
                                 keep_earliest, &first_ms);
    *time_ms = first_ms;
    return found;
}

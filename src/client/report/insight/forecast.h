/* Forecasts the turnout of an open poll, and the time at which it reaches its quorum.
 *
 * The forecast uses comparable earlier polls: they have the same electorate, were planned to last
 * from half to twice as long, and are not imported. pickup.h describes the method, and how the
 * forecast is tested on earlier polls. A forecast is shown only if it was clearly better than a
 * simple guess in these tests.
 *
 * The result is the same on every node, because it uses only integers and takes the present from
 * the last log entry. common/schema/answers/reports.c describes the object. */
#ifndef REPORT_INSIGHT_FORECAST_H
#define REPORT_INSIGHT_FORECAST_H

#include "client/report/insight/past.h"

/* Returns the forecast of the first poll in `past`, or JSON null if the poll is secret, takes no
 * further voters, or all members have voted. Returns a missing answer if a query failed or memory
 * ran out. */
struct answer forecast_make(const struct past *past, struct source *source) MUST_USE;

/* Adds the field `expected` to the first FORECAST_OPEN_MAX polls of a list of open polls. It is the
 * expected turnout, or JSON null if there is no forecast. Returns false if a query failed or there
 * is no memory. */
#define FORECAST_OPEN_MAX 5u
bool forecast_add(struct answer polls, struct source *source) MUST_USE;

/* Returns the forecast as lines for a terminal, or "" if it is JSON null. */
const char *forecast_text(struct answer forecast, const char *zone) MUST_USE;

#endif

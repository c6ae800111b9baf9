/* Writes a forecast as text for a terminal, with one sentence on each line. Does not wrap long
 * lines. */
#include <string.h>

#include "common/json/convert.h"
#include "client/report/insight/forecast.h"
#include "client/report/sentence.h"

#define MINUTE_MS 60000u

/* Appends how many forecasts for earlier polls were right. */
static void add_check(struct sentence *line, const json_t *part)
{
    sentence_add(line, " (such a forecast was right in ");
    sentence_add_number(line, convert_u64(part, "right"));
    sentence_add(line, " of ");
    sentence_add_count(line, convert_u64(part, "checked"), "earlier poll).\n", "earlier polls).\n");
}

static void write_turnout(const json_t *forecast, struct buffer *buffer)
{
    struct sentence line = {"\nTurnout at the end: "};
    const json_t *turnout = json_object_get(forecast, "turnout");
    const json_t *expected = json_object_get(turnout, "expected");
    uint64_t from = convert_u64(expected, "from");
    uint64_t to = convert_u64(expected, "to");
    if (json_is_object(expected)) {
        sentence_add_number(&line, from);
        if (from != to) {
            sentence_add(&line, " to ");
            sentence_add_number(&line, to);
        }
        sentence_add(&line, " of ");
        sentence_add_count(&line, convert_u64(forecast, "of"), "member", "members");
        add_check(&line, turnout);
    } else {
        bool has_few = strcmp(convert_text(turnout, "reason"), "too_few_polls") == 0;
        sentence_add(&line, "no forecast, because %s.\n",
                     has_few ? "too few comparable polls have ended"
                             : "in earlier polls it was not clearly better than the usual turnout");
    }
    buffer_append(buffer, line.text, strlen(line.text));
}

/* Appends the time at which the quorum will probably be reached. A time that is JSON null means
 * that the quorum is missed. */
static void add_times(struct sentence *line, const char *zone, const json_t *expected)
{
    uint64_t from_ms = convert_u64(expected, "from");
    uint64_t to_ms = convert_u64(expected, "to");
    sentence_add(line, "probably ");
    if (convert_is_null(expected, "from")) {
        sentence_add(line, "missed");
    } else if (convert_is_null(expected, "likely")) {
        sentence_add(line, "missed, or reached after ");
        sentence_add_time(line, zone, from_ms);
    } else if (convert_is_null(expected, "to")) {
        sentence_add(line, "by ");
        sentence_add_time(line, zone, convert_u64(expected, "likely"));
        sentence_add(line, ", but it may be missed");
    } else if (from_ms / MINUTE_MS == to_ms / MINUTE_MS) {
        sentence_add(line, "by ");
        sentence_add_time(line, zone, to_ms);
    } else {
        sentence_add(line, "between ");
        sentence_add_time(line, zone, from_ms);
        sentence_add(line, " and ");
        sentence_add_time(line, zone, to_ms);
    }
}

static void write_quorum(const json_t *forecast, const char *zone, struct buffer *buffer)
{
    struct sentence line = {"Quorum, which needs "};
    const json_t *quorum = json_object_get(forecast, "quorum");
    const json_t *expected = json_object_get(quorum, "expected");
    if (json_is_object(expected)) {
        sentence_add_count(&line, convert_u64(quorum, "missing"), "more vote: ", "more votes: ");
        add_times(&line, zone, expected);
        add_check(&line, quorum);
        buffer_append(buffer, line.text, strlen(line.text));
    }
}

void forecast_write_text(const json_t *forecast, const char *zone, struct buffer *buffer)
{
    ASSERT(forecast != NULL && buffer != NULL);
    if (json_is_object(forecast)) {
        write_turnout(forecast, buffer);
        write_quorum(forecast, zone, buffer);
    }
}

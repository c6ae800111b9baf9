/* Writes a forecast as text for a terminal, with one sentence on each line. Does not wrap long
 * lines. */

#include "client/report/insight/forecast.h"
#include "client/answer/phrase.h"
#include "client/report/label.h"
#include "common/base/numbers.h"

/* Returns a phrase that says how many forecasts for earlier polls were right. */
static const char *describe_check(struct answer part)
{
    return scope_format(
        part.scope, "such a forecast was right in %s of %s", answer_format(part, "{right:number}"),
        phrase_count(part.scope, answer_u64(part, "checked"), "earlier poll", "earlier polls"));
}

static const char *describe_turnout(struct answer forecast)
{
    struct answer turnout = answer_at(forecast, "turnout");
    struct answer expected = answer_at(turnout, "expected");
    if (!answer_has(expected, "")) {
        return answer_is(turnout, "reason", "too_few_polls")
                   ? "no forecast, because too few comparable polls have ended"
                   : "no forecast, because in earlier polls it was not clearly better than the "
                     "usual turnout";
    }
    bool is_exact = answer_u64(expected, "from") == answer_u64(expected, "to");
    return scope_format(
        forecast.scope, "%s of %s (%s)",
        answer_format(expected, is_exact ? "{from:number}" : "{from:number} to {to:number}"),
        phrase_count(forecast.scope, answer_u64(forecast, "of"), "member", "members"),
        describe_check(turnout));
}

/* Describes the time at which the quorum will probably be reached. A time that is JSON null means
 * that the quorum is missed. */
static const char *describe_times(struct answer expected, const char *zone)
{
    struct scope *scope = expected.scope;
    uint64_t from_ms = answer_u64(expected, "from");
    uint64_t to_ms = answer_u64(expected, "to");
    if (!answer_has(expected, "from")) {
        return "missed";
    }
    if (!answer_has(expected, "likely")) {
        return scope_format(scope, "missed, or reached after %s",
                            label_english_time(scope, zone, from_ms));
    }
    if (!answer_has(expected, "to")) {
        return scope_format(scope, "by %s, but it may be missed",
                            label_english_time(scope, zone, answer_u64(expected, "likely")));
    }
    if (from_ms / MINUTE_MS == to_ms / MINUTE_MS) {
        return scope_format(scope, "by %s", label_english_time(scope, zone, to_ms));
    }
    return scope_format(scope, "between %s and %s", label_english_time(scope, zone, from_ms),
                        label_english_time(scope, zone, to_ms));
}

const char *forecast_text(struct answer forecast, const char *zone)
{
    struct builder text = builder_begin(forecast.scope);
    struct answer quorum = answer_at(forecast, "quorum");
    if (answer_has(forecast, "")) {
        builder_format(&text, "\nTurnout at the end: %s.\n", describe_turnout(forecast));
    }
    if (answer_has(quorum, "expected")) {
        builder_format(
            &text, "Quorum, which needs %s: probably %s (%s).\n",
            phrase_count(quorum.scope, answer_u64(quorum, "missing"), "more vote", "more votes"),
            describe_times(answer_at(quorum, "expected"), zone), describe_check(quorum));
    }
    return text.text;
}

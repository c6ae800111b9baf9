/* See alerts.h. */
#include "client/report/summary/alerts.h"

#include "client/answer/phrase.h"
#include "client/report/compose.h"
#include "client/report/facts/poll_ballots.h"
#include "client/report/label.h"
#include "client/words/name.h"
#include "client/words/step.h"

/* A poll without a quorum is critical if it closes within this time. */
#define CRITICAL_MS UINT64_C(86400000)

/* At most this many alerts of each kind are listed. One more alert says how many others there
 * are. */
#define EACH_MAX 10u

/* An alert is added if turnout fell to 2/3 of that in the previous period, or lower. */
#define TURNOUT_SHARE    2u
#define TURNOUT_SHARE_OF 3u

struct alerts {
    const struct facts *facts;
    struct scope *scope;
    const char *zone;
    struct answer critical;
    struct answer warnings;
};

static void add(const struct alerts *alerts, bool is_critical, uint64_t time_ms, const char *text)
{
    compose_add(is_critical ? alerts->critical : alerts->warnings,
                PARAMS(param_text("level", is_critical ? "critical" : "warning"),
                       param_text("text", text), param_number("time", time_ms)));
}

/* Adds an alert such as "12 more open polls have no quorum yet." if `count` is above EACH_MAX. */
static void add_rest(const struct alerts *alerts, size_t count, const char *id)
{
    if (count > EACH_MAX) {
        add(alerts, false, alerts->facts->now_ms, words_count(alerts->scope, id, count - EACH_MAX));
    }
}

static const char *title_of(struct answer item)
{
    return label_title(item.scope, answer_text(item, "title"));
}

bool alerts_misses_quorum(const struct facts *facts, struct answer poll)
{
    uint64_t opened_ms = answer_u64(poll, "opened_at");
    uint64_t closes_ms = answer_u64(poll, "closes_at");
    return answer_u64(poll, "quorum_missing") > 0 && poll_ballots_can_grow(poll) &&
           facts->now_ms <= closes_ms && facts->now_ms >= closes_ms - (closes_ms - opened_ms) / 4;
}

static void add_polls(const struct alerts *alerts, struct answer report)
{
    const struct facts *facts = alerts->facts;
    size_t count = 0;
    long_list_foreach (item, report, "open.polls") {
        uint64_t closes_ms = answer_u64(item, "closes");
        if (alerts_misses_quorum(facts, facts_poll(facts, answer_text(item, "id"), item.scope)) &&
            count++ < EACH_MAX) {
            add(alerts, closes_ms <= facts->now_ms + CRITICAL_MS, closes_ms,
                words_say(alerts->scope, "report.alert.quorum", "title", title_of(item), "time",
                          label_long_time(alerts->scope, alerts->zone, closes_ms)));
        }
    }
    add_rest(alerts, count, "report.alert.more_quorum");
}

/* Returns the trustees of a poll that lack a flag, such as "tr1, tr2", and counts them. */
static const char *list_trustees(struct answer poll, const char *lacking, uint64_t *count)
{
    struct builder names = builder_begin(poll.scope);
    *count = 0;
    answer_foreach (trustee, poll, "hidden.trustees") {
        if (!answer_has(trustee, lacking)) {
            builder_add_item(&names, words_comma(), answer_text(trustee, "id"));
            ++*count;
        }
    }
    return names.text;
}

/* Returns what is wrong with the trustees of an open poll, or NULL. Sets `waits` if the poll cannot
 * go on without those that are missing. */
static const char *describe_trustees(const struct alerts *alerts, struct answer poll, bool *waits)
{
    uint64_t missing;
    bool is_open = answer_is(poll, "hidden.phase", "open");
    const char *names = list_trustees(poll, is_open ? "seated" : "answered", &missing);
    uint64_t present = answer_count(poll, "hidden.trustees") - missing;
    *waits = !is_open && present < answer_u64(poll, "hidden.need");
    if (is_open && missing > 0) {
        return words_say(
            alerts->scope,
            answer_u64(poll, "hidden.may_lose") == 0 ? "report.alert.key_all" : "report.alert.key",
            "title", title_of(poll), "names", names, "number", words_number(poll, "hidden.need"));
    }
    if (!*waits) {
        return NULL;
    }
    bool is_first = answer_u64(poll, "hidden.round") < 2;
    uint64_t until_ms =
        answer_u64(poll, answer_has(poll, "hidden.open_by") ? "hidden.open_by" : "closes_at");
    const char *wait = words_say(alerts->scope,
                                 answer_is(poll, "hidden.phase", "opening")
                                     ? "report.alert.opening"
                                     : "report.alert.preparing",
                                 "title", title_of(poll), "names", names);
    const char *end = words_say(alerts->scope,
                                is_first ? "report.alert.then_nothing" : "report.alert.then_first",
                                "time", label_long_time(alerts->scope, alerts->zone, until_ms));
    return scope_join(alerts->scope, " ", wait, end);
}

/* Adds alerts for sealed and secret polls that lack trustees, or have ended for that reason. */
static void add_trustees(const struct alerts *alerts, struct answer report)
{
    const struct facts *facts = alerts->facts;
    size_t count = 0;
    long_list_foreach (item, report, "open.polls") {
        struct answer poll = facts_poll(facts, answer_text(item, "id"), item.scope);
        bool waits = false;
        const char *text = answer_has(poll, "hidden") ? describe_trustees(alerts, poll, &waits)
                                                      : NULL;
        if (text != NULL && count++ < EACH_MAX) {
            add(alerts, waits, answer_u64(item, "closes"), text);
        }
    }
    long_list_foreach (item, report, "decided") {
        if (answer_is(item, "outcome", "not_opened") && count++ < EACH_MAX) {
            add(alerts, false, answer_u64(item, "closed"),
                words_say(alerts->scope, "report.alert.not_opened", "title", title_of(item)));
        }
    }
    add_rest(alerts, count, "report.alert.more_trustees");
}

/* Adds an alert for a proposal that is late or stuck. */
static void add_proposal(const struct alerts *alerts, struct answer item)
{
    struct answer proposal = facts_proposal(alerts->facts, answer_text(item, "id"), item.scope);
    bool is_stuck = answer_has(item, "stuck");
    uint64_t due_ms = answer_u64(item, "due");
    const char *helper = words_helper(answer_at(proposal, "step"));
    if (!is_stuck || answer_is(proposal, "step.stuck", "late")) {
        add(alerts, is_stuck, due_ms,
            words_say(alerts->scope, is_stuck ? "report.alert.late_waits" : "report.alert.late",
                      "title", title_of(item), "day",
                      label_long_day(alerts->scope, alerts->zone, due_ms), "helper", helper));
    } else {
        add(alerts, true, answer_u64(item, "since"),
            words_say(alerts->scope, "report.alert.stuck", "title", title_of(item), "helper",
                      helper, "reason", words_stuck(answer_at(proposal, "step"))));
    }
}

static void add_proposals(const struct alerts *alerts, struct answer report)
{
    size_t stuck = 0;
    size_t late = 0;
    answer_foreach (item, report, "open.proposals") {
        if (answer_has(item, "stuck") ? stuck++ < EACH_MAX
                                      : answer_has(item, "late") && late++ < EACH_MAX) {
            add_proposal(alerts, item);
        }
    }
    bool is_bound = answer_has(alerts->facts->cluster, "constitution");
    add_rest(alerts, stuck, is_bound ? "report.alert.more_stuck" : "report.alert.more_chair");
    add_rest(alerts, late, "report.alert.more_late");
}

/* Adds one alert for all overdue tasks. */
static void add_tasks(const struct alerts *alerts, struct answer report)
{
    struct answer oldest = answer_at(report, "tasks.items.0");
    uint64_t count = answer_u64(report, "tasks.overdue");
    uint64_t due_ms = answer_u64(oldest, "due");
    if (count > 0) {
        add(alerts, false, due_ms,
            words_count(alerts->scope, "report.alert.overdue", count, "title", title_of(oldest),
                        "name",
                        words_name(alerts->scope, WORDS_MEMBER, answer_text(oldest, "owner")),
                        "day", label_long_day(alerts->scope, alerts->zone, due_ms)));
    }
}

static void add_turnout(const struct alerts *alerts)
{
    const struct facts *facts = alerts->facts;
    const struct counts *now = &facts->periods[PERIOD_NOW];
    const struct counts *before = &facts->periods[PERIOD_BEFORE];
    if (now->of == 0 || before->of == 0 || before->voted == 0 ||
        (unsigned __int128)now->voted * before->of * TURNOUT_SHARE_OF >
            (unsigned __int128)before->voted * now->of * TURNOUT_SHARE) {
        return;
    }
    add(alerts, false, now->until_ms < facts->now_ms ? now->until_ms : facts->now_ms,
        words_say(alerts->scope, "report.alert.turnout", "before",
                  phrase_share(alerts->scope, before->voted, before->of), "now",
                  phrase_share(alerts->scope, now->voted, now->of)));
}

struct answer alerts_make(const struct facts *facts, struct answer report)
{
    const struct alerts alerts = {.facts = facts,
                                  .scope = facts->scope,
                                  .zone = facts->period->zone,
                                  .critical = compose_array(facts->scope),
                                  .warnings = compose_array(facts->scope)};
    add_polls(&alerts, report);
    add_trustees(&alerts, report);
    add_proposals(&alerts, report);
    add_tasks(&alerts, report);
    add_turnout(&alerts);
    compose_sort(alerts.critical, "time", "text");
    compose_sort(alerts.warnings, "time", "text");
    compose_extend(alerts.critical, alerts.warnings);
    return alerts.critical;
}

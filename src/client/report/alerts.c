/* See alerts.h. */
#include "client/report/alerts.h"

#include <string.h>

#include "common/json/convert.h"
#include "client/report/order.h"
#include "client/report/sentence.h"
#include "client/report/step_text.h"

/* A poll without a quorum is critical if it closes within this time. */
#define CRITICAL_MS UINT64_C(86400000)

/* At most this many alerts of each kind are listed. One more alert says how many others there
 * are. */
#define EACH_MAX 10u

/* An alert is added if turnout fell to 2/3 of that in the previous period, or lower. */
#define TURNOUT_SHARE    2u
#define TURNOUT_SHARE_OF 3u

enum level {
    CRITICAL,
    WARNING,
    LEVELS
};

struct alerts {
    json_t *lists[LEVELS];
    bool no_memory;
};

static void add(struct alerts *alerts, enum level level, const struct sentence *sentence,
                uint64_t time_ms)
{
    static const char *const names[LEVELS] = {"critical", "warning"};
    json_t *alert = json_pack("{s:s, s:s, s:I}", "level", names[level], "text", sentence->text,
                              "time", (json_int_t)time_ms);
    alerts->no_memory |= json_array_append_new(alerts->lists[level], alert) != 0;
}

/* Adds an alert such as "12 more open polls have no quorum yet." if `count` is above EACH_MAX. */
static void add_rest(struct alerts *alerts, size_t count, const char *one, const char *many,
                     uint64_t time_ms)
{
    struct sentence sentence = {""};
    if (count > EACH_MAX) {
        sentence_add_count(&sentence, count - EACH_MAX, one, many);
        add(alerts, WARNING, &sentence, time_ms);
    }
}

bool alerts_misses_quorum(const struct facts *facts, const json_t *poll)
{
    uint64_t opened_ms = convert_u64(poll, "opened_at");
    uint64_t closes_ms = convert_u64(poll, "closes_at");
    return convert_u64(poll, "quorum_missing") > 0 && facts->now_ms <= closes_ms &&
           facts->now_ms >= closes_ms - (closes_ms - opened_ms) / 4;
}

static void add_polls(struct alerts *alerts, const struct facts *facts, const json_t *polls)
{
    size_t count = 0;
    for (size_t i = 0; i < json_array_size(polls); i++) {
        const json_t *item = json_array_get(polls, i);
        const json_t *poll = facts_poll(facts, convert_text(item, "id"));
        uint64_t closes_ms = convert_u64(item, "closes");
        if (!alerts_misses_quorum(facts, poll) || count++ >= EACH_MAX) {
            continue;
        }
        struct sentence sentence = {""};
        sentence_add(&sentence, "The poll ");
        sentence_add_title(&sentence, convert_text(item, "title"));
        sentence_add(&sentence, " has no quorum yet and closes on ");
        sentence_add_time(&sentence, facts->period->zone, closes_ms);
        sentence_add(&sentence, ".");
        add(alerts, closes_ms <= facts->now_ms + CRITICAL_MS ? CRITICAL : WARNING, &sentence,
            closes_ms);
    }
    add_rest(alerts, count, "more open poll has no quorum yet.",
             "more open polls have no quorum yet.", facts->now_ms);
}

/* Adds alerts for the proposals that wait for a chair if `stuck` is true, else for those that are
 * late. */
static void add_proposals(struct alerts *alerts, const struct facts *facts, const json_t *proposals,
                          bool stuck)
{
    size_t count = 0;
    for (size_t i = 0; i < json_array_size(proposals); i++) {
        const json_t *item = json_array_get(proposals, i);
        bool is_stuck = convert_bool(item, "stuck");
        if ((stuck ? !is_stuck : is_stuck || !convert_bool(item, "late")) || count++ >= EACH_MAX) {
            continue;
        }
        struct sentence sentence = {""};
        const json_t *proposal = facts_proposal(facts, convert_text(item, "id"));
        const json_t *step = json_object_get(proposal, "step");
        uint64_t due_ms = convert_u64(item, "due");
        bool is_late = !stuck || strcmp(convert_text(step, "stuck"), "late") == 0;
        sentence_add(&sentence, "The proposal ");
        sentence_add_title(&sentence, convert_text(item, "title"));
        if (is_late) {
            sentence_add(&sentence, " has been late since ");
            sentence_add_day(&sentence, facts->period->zone, due_ms);
            sentence_add(&sentence, stuck ? ", and waits for a chair." : ".");
        } else {
            sentence_add(&sentence, " waits for a chair: %s.",
                         step_stuck_text(convert_text(step, "stuck")));
        }
        add(alerts, stuck ? CRITICAL : WARNING, &sentence,
            is_late ? due_ms : convert_u64(item, "since"));
    }
    add_rest(alerts, count, stuck ? "more proposal waits for a chair." : "more proposal is late.",
             stuck ? "more proposals wait for a chair." : "more proposals are late.",
             facts->now_ms);
}

/* Adds one alert for all overdue tasks. */
static void add_tasks(struct alerts *alerts, const struct facts *facts, const json_t *tasks)
{
    const json_t *oldest = json_array_get(json_object_get(tasks, "items"), 0);
    uint64_t count = convert_u64(tasks, "overdue");
    struct sentence sentence = {""};
    if (count == 0) {
        return;
    }
    sentence_add_count(&sentence, count,
                       "task is overdue: ", "tasks are overdue, the oldest of them ");
    sentence_add_title(&sentence, convert_text(oldest, "title"));
    sentence_add(&sentence, " by %s, due on ", convert_text(oldest, "owner"));
    sentence_add_day(&sentence, facts->period->zone, convert_u64(oldest, "due"));
    sentence_add(&sentence, ".");
    add(alerts, WARNING, &sentence, convert_u64(oldest, "due"));
}

static void add_turnout(struct alerts *alerts, const struct facts *facts)
{
    const struct counts *now = &facts->periods[PERIOD_NOW];
    const struct counts *before = &facts->periods[PERIOD_BEFORE];
    if (now->of == 0 || before->of == 0 ||
        (unsigned __int128)now->voted * before->of * TURNOUT_SHARE_OF >
            (unsigned __int128)before->voted * now->of * TURNOUT_SHARE) {
        return;
    }
    struct sentence sentence = {""};
    if (before->voted > 0) {
        sentence_add(&sentence, "Turnout fell from %" PRIu64 " %% to %" PRIu64 " %%.",
                     100 * before->voted / before->of, 100 * now->voted / now->of);
        add(alerts, WARNING, &sentence,
            now->until_ms < facts->now_ms ? now->until_ms : facts->now_ms);
    }
}

json_t *alerts_make(const struct facts *facts, const json_t *report)
{
    struct alerts alerts = {.lists = {json_array(), json_array()}};
    const json_t *open = json_object_get(report, "open");
    bool good = alerts.lists[CRITICAL] != NULL && alerts.lists[WARNING] != NULL;
    if (good) {
        add_polls(&alerts, facts, json_object_get(open, "polls"));
        add_proposals(&alerts, facts, json_object_get(open, "proposals"), true);
        add_proposals(&alerts, facts, json_object_get(open, "proposals"), false);
        add_tasks(&alerts, facts, json_object_get(report, "tasks"));
        add_turnout(&alerts, facts);
    }
    good = good && !alerts.no_memory && order_in_place(&alerts.lists[CRITICAL], "time", "text") &&
           order_in_place(&alerts.lists[WARNING], "time", "text") &&
           json_array_extend(alerts.lists[CRITICAL], alerts.lists[WARNING]) == 0;
    json_decref(alerts.lists[WARNING]);
    if (!good) {
        json_decref(alerts.lists[CRITICAL]);
        return NULL;
    }
    return alerts.lists[CRITICAL];
}

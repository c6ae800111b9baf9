/* See summary.h. */
#include "client/report/summary/summary.h"

#include <inttypes.h>

#include "client/report/summary/alerts.h"
#include "client/answer/phrase.h"
#include "client/report/compose.h"
#include "client/report/label.h"

/* --- Late items --- */

struct late {
    uint64_t count;
    const char *one;
    const char *many;
};

static const char *describe_late(const struct facts *facts, struct answer report)
{
    bool is_bound = answer_has(facts->cluster, "constitution");
    struct late late[] = {
        {0, "poll may miss its quorum", "polls may miss their quorum"},
        {0, is_bound ? "proposal is stuck" : "proposal waits for a chair",
         is_bound ? "proposals are stuck" : "proposals wait for a chair"},
        {0, "proposal is late", "proposals are late"},
        {answer_u64(report, "tasks.overdue"), "task is overdue", "tasks are overdue"},
    };
    const size_t kinds = sizeof late / sizeof late[0];
    size_t left = 0;
    long_list_foreach (poll, report, "open.polls") {
        late[0].count +=
            alerts_misses_quorum(facts, facts_poll(facts, answer_text(poll, "id"), poll.scope));
    }
    answer_foreach (proposal, report, "open.proposals") {
        late[1].count += answer_has(proposal, "stuck");
        late[2].count += !answer_has(proposal, "stuck") && answer_has(proposal, "late");
    }
    for (size_t i = 0; i < kinds; i++) {
        left += late[i].count > 0;
    }
    struct builder text = builder_begin(facts->scope);
    bool is_past = facts->period->until_ms <= facts->now_ms;
    if (is_past) { /* say "As of DATE", because lateness is measured now, not in the period */
        builder_format(&text, "As of %s, ",
                       label_long_day(facts->scope, facts->period->zone, facts->now_ms));
    }
    if (left == 0) {
        builder_add(&text, is_past ? "nothing is late." : "Nothing is late.");
    }
    for (size_t i = 0; i < kinds; i++) {
        if (late[i].count > 0) {
            left--;
            builder_add(&text,
                        phrase_count(facts->scope, late[i].count, late[i].one, late[i].many));
            builder_add(&text, left == 0 ? "." : left == 1 ? " and " : ", ");
        }
    }
    return text.text;
}

/* --- Participation --- */

/* Returns the number of members with a ballot in a poll that closed. */
static uint64_t count_voters(const struct counts *counts)
{
    uint64_t count = 0;
    for (size_t i = 0; i < people_count(&counts->people); i++) {
        count += people_at(&counts->people, i).ballots > 0;
    }
    return count;
}

/* Compares the number of members who took part with that of the previous period. */
static const char *describe_change(struct scope *scope, uint64_t now, uint64_t before)
{
    if (now == before) {
        return now == 0 ? "as" : "as many as";
    }
    if (now == 0) {
        return scope_format(scope, "after %s", phrase_count(scope, before, "member", "members"));
    }
    return scope_format(scope, "%" PRIu64 " %s than", now > before ? now - before : before - now,
                        now > before ? "more" : "fewer");
}

static const char *describe_people(const struct facts *facts)
{
    struct scope *scope = facts->scope;
    const struct counts *now = &facts->periods[PERIOD_NOW];
    const struct counts *before = &facts->periods[PERIOD_BEFORE];
    if (now->exists && !now->has_all_events) {
        return scope_format(scope, "%s voted in the polls that closed.",
                            phrase_count(scope, count_voters(now), "member", "members"));
    }
    const char *who = people_count(&now->people) == 0
                          ? "Nobody"
                          : phrase_count(scope, people_count(&now->people), "member", "members");
    const char *so_far = facts->period->until_ms > facts->now_ms + 1 ? " so far" : "";
    if (!now->exists || !before->exists || !before->has_all_events) {
        return scope_format(scope, "%s took part%s.", who, so_far);
    }
    return scope_format(
        scope, "%s took part%s, %s in the %s before.", who, so_far,
        describe_change(scope, people_count(&now->people), people_count(&before->people)),
        facts->period->name[0] == '\0' ? "period" : facts->period->name);
}

/* --- The next deadline --- */

struct next {
    uint64_t time_ms; /* 0: nothing was found */
    const char *what;
    const char *verb;
    const char *title;
};

/* Finds the item with the next deadline. Replaces `next` only if this deadline is earlier. */
static void find_next(struct next *next, const struct facts *facts, struct answer items,
                      const char *field, const struct next *kind)
{
    long_list_foreach (item, items, "") {
        uint64_t time_ms = answer_u64(item, field);
        if (time_ms > facts->now_ms && (next->time_ms == 0 || time_ms < next->time_ms)) {
            *next = *kind;
            next->time_ms = time_ms;
            next->title = scope_copy(facts->scope, slice_of_text(answer_text(item, "title")));
        }
    }
}

static const char *describe_next(const struct facts *facts, struct answer report)
{
    struct next next = {0};
    find_next(&next, facts, answer_at(report, "open.polls"), "closes",
              &(struct next){.what = "poll", .verb = "closes"});
    find_next(&next, facts, answer_at(report, "open.proposals"), "due",
              &(struct next){.what = "proposal", .verb = "is due"});
    find_next(&next, facts, facts->tasks, "due", &(struct next){.what = "task", .verb = "is due"});
    if (next.time_ms == 0) {
        return "No deadline lies ahead.";
    }
    return scope_format(facts->scope, "Next, the %s %s %s on %s.", next.what,
                        phrase_title(facts->scope, next.title), next.verb,
                        label_long_time(facts->scope, facts->period->zone, next.time_ms));
}

struct answer summary_make(const struct facts *facts, struct answer report)
{
    struct answer summary = compose_array(facts->scope);
    compose_add_text(summary, summary_decided(facts, report));
    compose_add_text(summary, summary_important(facts, report));
    compose_add_text(summary, describe_late(facts, report));
    compose_add_text(summary, describe_people(facts));
    compose_add_text(summary, describe_next(facts, report));
    return summary;
}

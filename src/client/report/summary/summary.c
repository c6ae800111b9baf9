/* See summary.h. */
#include "client/report/summary/summary.h"

#include "client/report/summary/alerts.h"
#include "client/report/compose.h"
#include "client/report/label.h"
#include "client/words/words.h"

/* --- Late items --- */

struct late {
    uint64_t count;
    const char *id; /* of a message */
};

static const char *describe_late(const struct facts *facts, struct answer report)
{
    bool is_bound = answer_has(facts->cluster, "constitution");
    struct late late[] = {
        {0, "report.summary.quorum"},
        {0, is_bound ? "report.summary.stuck" : "report.summary.chair"},
        {0, "report.summary.late"},
        {answer_u64(report, "tasks.overdue"), "report.summary.overdue"},
    };
    long_list_foreach (poll, report, "open.polls") {
        late[0].count +=
            alerts_misses_quorum(facts, facts_poll(facts, answer_text(poll, "id"), poll.scope));
    }
    answer_foreach (proposal, report, "open.proposals") {
        late[1].count += answer_has(proposal, "stuck");
        late[2].count += !answer_has(proposal, "stuck") && answer_has(proposal, "late");
    }
    struct scope *scope = facts->scope;
    struct answer parts = words_list(scope);
    for (size_t i = 0; i < sizeof late / sizeof late[0]; i++) {
        if (late[i].count > 0) {
            words_add(parts, words_count(scope, late[i].id, late[i].count));
        }
    }
    const char *text = answer_count(parts, "") > 0
                           ? words_and(parts)
                           : words_say(scope, "report.summary.nothing_late");
    if (facts->period->until_ms <= facts->now_ms) { /* lateness is measured now */
        text = words_say(scope, "report.summary.as_of", "text", text, "day",
                         label_long_day(scope, facts->period->zone, facts->now_ms));
    }
    return words_sentence(scope, text);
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
static const char *describe_change(const struct facts *facts, uint64_t now, uint64_t before)
{
    struct scope *scope = facts->scope;
    const char *period = words_lookup(scope, "report.previous.", facts->period->name,
                                      words_say(scope, "report.previous.period"));
    if (now == before) {
        return words_say(scope, now == 0 ? "report.summary.as" : "report.summary.same", "period",
                         period);
    }
    if (now == 0) {
        return words_count(scope, "report.summary.after", before, "period", period);
    }
    return words_say(scope, now > before ? "report.summary.more" : "report.summary.fewer", "period",
                     period, "number",
                     words_figure(scope, now > before ? now - before : before - now));
}

static const char *describe_people(const struct facts *facts)
{
    struct scope *scope = facts->scope;
    const struct counts *now = &facts->periods[PERIOD_NOW];
    const struct counts *before = &facts->periods[PERIOD_BEFORE];
    if (now->exists && !now->has_all_events) {
        return words_count(scope, "report.summary.voters", count_voters(now));
    }
    uint64_t count = people_count(&now->people);
    const char *text = count == 0 ? words_say(scope, "report.summary.nobody")
                                  : words_count(scope, "report.summary.people", count);
    if (facts->period->until_ms > facts->now_ms + 1) {
        text = words_say(scope, "report.summary.so_far", "text", text);
    }
    if (now->exists && before->exists && before->has_all_events) {
        text =
            words_commas(scope, text, describe_change(facts, count, people_count(&before->people)));
    }
    return words_sentence(scope, text);
}

/* --- The next deadline --- */

struct next {
    uint64_t time_ms; /* 0: nothing was found */
    const char *id;   /* of a message */
    const char *title;
};

/* Finds the item with the next deadline. Replaces `next` only if this deadline is earlier. */
static void find_next(struct next *next, const struct facts *facts, struct answer items,
                      const char *field, const char *id)
{
    long_list_foreach (item, items, "") {
        uint64_t time_ms = answer_u64(item, field);
        if (time_ms > facts->now_ms && (next->time_ms == 0 || time_ms < next->time_ms)) {
            next->id = id;
            next->time_ms = time_ms;
            next->title = scope_copy(facts->scope, slice_of_text(answer_text(item, "title")));
        }
    }
}

static const char *describe_next(const struct facts *facts, struct answer report)
{
    struct next next = {0};
    find_next(&next, facts, answer_at(report, "open.polls"), "closes", "report.summary.next_poll");
    find_next(&next, facts, answer_at(report, "open.proposals"), "due",
              "report.summary.next_proposal");
    find_next(&next, facts, facts->tasks, "due", "report.summary.next_task");
    if (next.time_ms == 0) {
        return words_say(facts->scope, "report.summary.no_deadline");
    }
    return words_say(facts->scope, next.id, "title", label_title(facts->scope, next.title), "time",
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

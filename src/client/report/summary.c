/* See summary.h. */
#include "client/report/summary.h"

#include <string.h>

#include "common/json/convert.h"
#include "client/report/alerts.h"

/* --- What is late --- */

struct late {
    uint64_t count;
    const char *one;
    const char *many;
};

static uint64_t count_polls(const struct facts *facts, const json_t *polls)
{
    uint64_t count = 0;
    for (size_t i = 0; i < json_array_size(polls); i++) {
        const char *id = convert_text(json_array_get(polls, i), "id");
        count += alerts_misses_quorum(facts, facts_poll(facts, id));
    }
    return count;
}

static void write_late(const struct facts *facts, const json_t *report, struct sentence *sentence)
{
    const json_t *open = json_object_get(report, "open");
    const json_t *proposals = json_object_get(open, "proposals");
    struct late late[] = {
        {count_polls(facts, json_object_get(open, "polls")), "poll may miss its quorum",
         "polls may miss their quorum"},
        {0, "proposal waits for a chair", "proposals wait for a chair"},
        {0, "proposal is late", "proposals are late"},
        {convert_u64(json_object_get(report, "tasks"), "overdue"), "task is overdue",
         "tasks are overdue"},
    };
    const size_t kinds = sizeof late / sizeof late[0];
    size_t left = 0;
    for (size_t i = 0; i < json_array_size(proposals); i++) {
        const json_t *proposal = json_array_get(proposals, i);
        bool stuck = convert_bool(proposal, "stuck");
        late[1].count += stuck;
        late[2].count += !stuck && convert_bool(proposal, "late");
    }
    for (size_t i = 0; i < kinds; i++) {
        left += late[i].count > 0;
    }
    bool is_past = facts->period->until_ms <= facts->now_ms;
    if (is_past) { /* give the date, because lateness is measured now, after the period */
        sentence_add(sentence, "As of ");
        sentence_add_day(sentence, facts->period->zone, facts->now_ms);
        sentence_add(sentence, ", ");
    }
    if (left == 0) {
        sentence_add(sentence, is_past ? "nothing is late." : "Nothing is late.");
    }
    for (size_t i = 0; i < kinds; i++) {
        if (late[i].count > 0) {
            left--;
            sentence_add_count(sentence, late[i].count, late[i].one, late[i].many);
            sentence_add(sentence, left == 0 ? "." : left == 1 ? " and " : ", ");
        }
    }
}

/* --- Who took part --- */

/* Returns the number of members with a ballot in a poll that closed. */
static uint64_t count_voters(const struct counts *counts)
{
    uint64_t count = 0;
    for (size_t i = 0; i < counts->people.count; i++) {
        count += counts->people.list[i].ballots > 0;
    }
    return count;
}

/* Compares the number of members who took part with that of the previous period. */
static void write_change(const struct facts *facts, uint64_t now, uint64_t before,
                         struct sentence *sentence)
{
    const char *name = facts->period->name;
    if (now == before) {
        sentence_add(sentence, now == 0 ? ", as in" : ", as many as in");
    } else if (now == 0) {
        sentence_add(sentence, ", after ");
        sentence_add_count(sentence, before, "member in", "members in");
    } else {
        sentence_add(sentence, ", %" PRIu64 " %s than in",
                     now > before ? now - before : before - now, now > before ? "more" : "fewer");
    }
    sentence_add(sentence, " the %s before.", name[0] == '\0' ? "period" : name);
}

static void write_people(const struct facts *facts, struct sentence *sentence)
{
    const struct counts *now = &facts->periods[PERIOD_NOW];
    const struct counts *before = &facts->periods[PERIOD_BEFORE];
    if (now->exists && !now->has_all_events) {
        sentence_add_count(sentence, count_voters(now), "member voted in the polls that closed.",
                           "members voted in the polls that closed.");
        return;
    }
    if (now->people.count == 0) {
        sentence_add(sentence, "Nobody took part");
    } else {
        sentence_add_count(sentence, now->people.count, "member took part", "members took part");
    }
    if (facts->period->until_ms > facts->now_ms + 1) {
        sentence_add(sentence, " so far");
    }
    if (now->exists && before->exists && before->has_all_events) {
        write_change(facts, now->people.count, before->people.count, sentence);
    } else {
        sentence_add(sentence, ".");
    }
}

/* --- What comes next --- */

struct next {
    uint64_t time_ms; /* 0: nothing was found */
    const char *what;
    const char *verb;
    const char *title;
};

/* Finds the item with the next deadline. Replaces `next` only if this deadline is earlier. */
static void find_next(struct next *next, const struct facts *facts, const json_t *items,
                      const char *field, const struct next *kind)
{
    for (size_t i = 0; i < json_array_size(items); i++) {
        const json_t *item = json_array_get(items, i);
        uint64_t time_ms = convert_u64(item, field);
        if (time_ms > facts->now_ms && (next->time_ms == 0 || time_ms < next->time_ms)) {
            *next = *kind;
            next->time_ms = time_ms;
            next->title = convert_text(item, "title");
        }
    }
}

static void write_next(const struct facts *facts, const json_t *report, struct sentence *sentence)
{
    const json_t *open = json_object_get(report, "open");
    struct next next = {0};
    find_next(&next, facts, json_object_get(open, "polls"), "closes",
              &(struct next){.what = "poll", .verb = "closes"});
    find_next(&next, facts, json_object_get(open, "proposals"), "due",
              &(struct next){.what = "proposal", .verb = "is due"});
    find_next(&next, facts, facts->tasks, "due", &(struct next){.what = "task", .verb = "is due"});
    if (next.time_ms == 0) {
        sentence_add(sentence, "No deadline lies ahead.");
        return;
    }
    sentence_add(sentence, "Next, the %s ", next.what);
    sentence_add_title(sentence, next.title);
    sentence_add(sentence, " %s on ", next.verb);
    sentence_add_time(sentence, facts->period->zone, next.time_ms);
    sentence_add(sentence, ".");
}

json_t *summary_make(const struct facts *facts, const json_t *report)
{
    struct sentence sentences[5] = {{""}};
    json_t *summary = json_array();
    bool good = summary != NULL;
    summary_decided(facts, report, &sentences[0]);
    summary_important(facts, report, &sentences[1]);
    write_late(facts, report, &sentences[2]);
    write_people(facts, &sentences[3]);
    write_next(facts, report, &sentences[4]);
    for (size_t i = 0; good && i < sizeof sentences / sizeof sentences[0]; i++) {
        good = json_array_append_new(summary, json_string(sentences[i].text)) == 0;
    }
    if (!good) {
        json_decref(summary);
        return NULL;
    }
    return summary;
}

/* See brief.h. */
#include "server/api/brief.h"

#include <stdlib.h>

#include "client/report/compose.h"

#define PEOPLE_MAX 100u
#define OPEN_MAX   100u /* polls, and as many proposals */

struct rank {
    uint64_t contributions;
    size_t place; /* in `people` */
};

static int by_place(const void *one, const void *other)
{
    const struct rank *a = one;
    const struct rank *b = other;
    return (a->place > b->place) - (a->place < b->place);
}

static int most_active_first(const void *one, const void *other)
{
    const struct rank *a = one;
    const struct rank *b = other;
    int order = (a->contributions < b->contributions) - (a->contributions > b->contributions);
    return order != 0 ? order : by_place(a, b);
}

static uint64_t contributions_of(struct answer person)
{
    static const char *const kinds[] = {"ballots", "open",      "comments",
                                        "reviews", "proposals", "tasks"};
    uint64_t sum = 0;
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        sum += answer_u64(person, kinds[i]);
    }
    return sum;
}

static void keep_most_active(struct answer report)
{
    struct scope *scope = report.scope;
    struct answer people = answer_at(report, "people");
    size_t count = long_list_count(people, "");
    size_t kept = count < PEOPLE_MAX ? count : PEOPLE_MAX;
    struct rank *ranks = scope_allocate(scope, count + 1, sizeof *ranks);
    if (ranks == NULL) {
        return;
    }
    long_list_foreach (person, people, "") {
        size_t i = person_walk.count - 1;
        ranks[i] = (struct rank){contributions_of(person), i};
    }
    qsort(ranks, count, sizeof *ranks, most_active_first);
    qsort(ranks, kept, sizeof *ranks, by_place);
    struct answer active = compose_array(scope);
    for (size_t i = 0; i < kept; i++) {
        compose_add_value(active, long_list_item(people, ranks[i].place, scope));
    }
    compose_set(report,
                PARAMS(compose_value("people", active), param_number("more_people", count - kept)));
}

static void keep_first_silent(struct answer report)
{
    struct answer silent = answer_at(report, "silent");
    struct answer first = compose_array(report.scope);
    size_t count = long_list_count(silent, "");
    size_t kept = count < PEOPLE_MAX ? count : PEOPLE_MAX;
    for (size_t i = 0; i < kept; i++) {
        compose_add_value(first, long_list_item(silent, i, report.scope));
    }
    compose_set(report,
                PARAMS(compose_value("silent", first), param_number("more_silent", count - kept)));
}

/* Returns whether a poll stands for this item of `open`. */
static bool is_under_vote(struct answer item)
{
    return answer_is(item, "stage", "voting") && !answer_has(item, "passed") &&
           !answer_has(item, "stuck");
}

/* Shortens a list of `open`, which has the soonest deadline first. Returns how many it has cut. */
static size_t keep_soonest(struct answer open, const char *name)
{
    struct answer kept = compose_array(open.scope);
    size_t count = 0;
    long_list_foreach (item, open, name) {
        if (!is_under_vote(item) && ++count <= OPEN_MAX) {
            compose_add_value(kept, item);
        }
    }
    compose_set(open, PARAMS(compose_value(name, kept)));
    return count > OPEN_MAX ? count - OPEN_MAX : 0;
}

void brief_report(struct answer report)
{
    struct scope *scope = report.scope;
    struct answer open = answer_at(report, "open");
    size_t more = keep_soonest(open, "polls") + keep_soonest(open, "proposals");
    compose_set(open, PARAMS(param_number("more", more)));
    keep_most_active(report);
    keep_first_silent(report);
    compose_set(answer_at(report, "process"), PARAMS(compose_value("acts", compose_array(scope))));
    compose_set(answer_at(report, "rationales"),
                PARAMS(compose_value("copies", compose_array(scope))));
}

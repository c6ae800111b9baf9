/* Finds answers that were changed to the leading one. See course.h. */
#include "client/report/insight/answer_codes.h"
#include "client/report/insight/course.h"
#include "client/report/compose.h"

/* The state of a question while its ballots are replayed in the order of the log. */
struct count {
    struct answer_codes codes;
    struct spill *voters; /* how many members have given each answer (answer_codes_count) */
    uint64_t changed;     /* number of answers that a later ballot changed */
    struct answer items;  /* changes to the leading answer */
};

/* A ballot with the code of its answer. */
struct answered {
    uint32_t code;
    uint64_t index;
    uint64_t time_ms;
};

static void add_item(const struct count *count, const char *member, const struct answered *old,
                     const struct answered *next, uint64_t others)
{
    struct scope *scope = count->codes.scope;
    compose_add_long(
        count->items,
        PARAMS(param_text("question", count->codes.question), param_text("member", member),
               param_text("from", answer_codes_text(&count->codes, old->code, scope)),
               param_text("to", answer_codes_text(&count->codes, next->code, scope)),
               param_number("same", spill_u32(count->voters, next->code)),
               param_number("others", others), param_number("after", next->time_ms - old->time_ms),
               param_number("before_index", old->index), param_number("index", next->index)));
}

/* Counts a ballot. `old` is the member's earlier ballot, which it replaces, or has ANSWER_NONE.
 * Adds an item if the answer changed to the leading one. */
static void count_ballot(struct count *count, const char *member, const struct answered *old,
                         const struct answered *next)
{
    answer_codes_count(count->voters, old->code, -1);
    if (old->code != ANSWER_NONE && next->code != ANSWER_NONE && old->code != next->code) {
        uint64_t others;
        uint32_t leader = answer_codes_leader(count->voters, &others);
        count->changed++;
        if (next->code == leader && others >= COURSE_OTHERS_MIN) {
            add_item(count, member, old, next, others);
        }
    }
    answer_codes_count(count->voters, next->code, 1);
}

/* Replays all ballots for one question. Returns the number of changed answers. */
static uint64_t count_question(const struct cast *cast, struct answer tally, struct answer items)
{
    struct scope work = {.parent = items.scope};
    struct count count = {
        .codes = answer_codes_open(&work, tally.json), .voters = spill_new(&work), .items = items};
    struct spill *latest = spill_new(&work); /* of each reviser, the latest ballot so far */
    for (size_t i = 0; i < poll_ballots_count(&cast->ballots); i++) {
        struct ballot ballot = poll_ballots_at(&cast->ballots, i);
        size_t reviser = names_find(cast->revisers, ballot.member);
        struct answered old = {.code = ANSWER_NONE};
        struct answered next = {answer_codes_find(&count.codes, &cast->ballots, &ballot),
                                ballot.index, ballot.time_ms};
        if (reviser != NAMES_NONE) {
            spill_get(latest, reviser, &old);
            spill_set(latest, reviser, &next);
        }
        count_ballot(&count, ballot.member, &old, &next);
    }
    scope_clear(&work);
    return count.changed;
}

struct answer course_changes(const struct past_poll *poll, const struct cast *cast)
{
    ASSERT(poll != NULL && cast != NULL);
    struct answer items = compose_array(poll->poll.scope);
    uint64_t changed = 0;
    answer_foreach (tally, poll->poll, "questions") {
        changed += cast->replaced == 0 ? 0 : count_question(cast, tally, items);
    }
    return compose_object(items.scope, PARAMS(param_number("replaced", cast->replaced),
                                              param_number("answers", changed),
                                              compose_text_or_null("why", cast->missing),
                                              compose_value("items", items)));
}

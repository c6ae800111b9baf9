/* Finds answers that were changed to the leading one. See course.h. */
#include "client/report/insight/answer_codes.h"
#include "client/report/insight/course.h"
#include "client/report/compose.h"

/* The state of a question while its ballots are replayed in the order of the log. */
struct count {
    const struct cast *cast;
    struct answer_codes codes;
    uint32_t *answers;   /* the code of the answer in each ballot */
    uint64_t *voters;    /* how many members have given each answer, indexed by its code */
    uint64_t changed;    /* number of answers that a later ballot changed */
    struct answer items; /* changes to the leading answer */
};

/* Adds the change from the ballot number `before` to the ballot number `at`. */
static void add_item(const struct count *count, size_t before, size_t at, uint64_t others)
{
    struct scope *scope = count->items.scope;
    uint32_t leader = count->answers[at];
    struct answer old = answer_item(count->cast->ballots, before);
    struct answer ballot = answer_item(count->cast->ballots, at);
    compose_add(
        count->items,
        PARAMS(param_json("question", count->codes.question),
               compose_text_at("member", ballot, "member"),
               param_text("from", answer_codes_text(&count->codes, count->answers[before], scope)),
               param_text("to", answer_codes_text(&count->codes, leader, scope)),
               param_number("same", count->voters[leader]), param_number("others", others),
               param_number("after", answer_u64(ballot, "time") - answer_u64(old, "time")),
               compose_number_at("before_index", old, "index"),
               compose_number_at("index", ballot, "index")));
}

/* Counts the ballot number `at`. `before` is the number of the member's earlier ballot, which it
 * replaces, or SIZE_MAX. Adds an item if the answer changed to the leading one. */
static void count_ballot(struct count *count, size_t before, size_t at)
{
    uint32_t from = before == SIZE_MAX ? ANSWER_NONE : count->answers[before];
    uint32_t to = count->answers[at];
    count->voters[from] -= from != ANSWER_NONE;
    if (from != ANSWER_NONE && to != ANSWER_NONE && from != to) {
        uint64_t others;
        uint32_t leader = answer_codes_leader(&count->codes, count->voters, &others);
        count->changed++;
        if (to == leader && others >= COURSE_OTHERS_MIN) {
            add_item(count, before, at, others);
        }
    }
    count->voters[to] += to != ANSWER_NONE;
}

/* Numbers the answers of all ballots. Returns false if memory runs out. */
static bool read_answers(struct count *count, struct scope *scope, struct answer tally)
{
    count->answers =
        scope_allocate(scope, answer_count(count->cast->ballots, ""), sizeof *count->answers);
    if (!answer_codes_open(&count->codes, tally.json) || count->answers == NULL) {
        return false;
    }
    answer_foreach (ballot, count->cast->ballots, "") {
        count->answers[ballot_index] = answer_codes_find(&count->codes, ballot.json);
    }
    count->voters = scope_allocate(scope, answer_codes_end(&count->codes), sizeof *count->voters);
    return count->voters != NULL && !count->codes.failed;
}

/* Replays all ballots for one question. Returns the number of changed answers. */
static uint64_t count_question(const struct cast *cast, struct answer tally, struct answer items)
{
    struct count count = {.cast = cast, .items = items};
    struct scope work = {.parent = items.scope};
    /* Maps a member to the index of their latest ballot so far. */
    struct answer latest = compose_object(&work, NULL);
    if (read_answers(&count, &work, tally)) {
        answer_foreach (ballot, cast->ballots, "") {
            const char *member = answer_text(ballot, "member");
            struct answer before = answer_field(latest, member);
            count_ballot(&count, before.json == NULL ? SIZE_MAX : (size_t)answer_u64(before, ""),
                         ballot_index);
            compose_set(latest, PARAMS(param_number(member, ballot_index)));
        }
    } else {
        scope_fail(&work);
    }
    scope_clear(&work);
    answer_codes_close(&count.codes);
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

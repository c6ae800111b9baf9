/* Finds answers that were changed to the leading one. See course.h. */
#include "common/base/memory.h"
#include "common/json/convert.h"
#include "client/report/insight/answer_codes.h"
#include "client/report/insight/course.h"

/* The state of a question while its ballots are replayed in the order of the log. */
struct count {
    const struct cast *cast;
    struct answer_codes codes;
    uint32_t *answers; /* the code of the answer in each ballot */
    uint64_t *voters;  /* how many members have given each answer, indexed by its code */
    uint64_t changed;  /* number of answers that a later ballot changed */
    json_t *items;     /* changes to the leading answer */
};

/* Returns the most frequent answer, or ANSWER_NONE if two are equally frequent. Sets `others` to
 * the number of answers. */
static uint32_t find_leader(const struct count *count, uint64_t *others)
{
    uint32_t leader = ANSWER_NONE;
    uint64_t most = 0;
    *others = 0;
    for (uint32_t i = ANSWER_NONE + 1; i < answer_codes_end(&count->codes); i++) {
        *others += count->voters[i];
        if (count->voters[i] > most) {
            most = count->voters[i];
            leader = i;
        } else if (count->voters[i] == most) {
            leader = ANSWER_NONE;
        }
    }
    return leader;
}

/* Adds the change from the ballot number `before` to the ballot number `at`. */
static bool add_item(const struct count *count, size_t before, size_t at, uint64_t others)
{
    char from[ANSWER_TEXT_BYTES];
    char to[ANSWER_TEXT_BYTES];
    uint32_t leader = count->answers[at];
    const json_t *old = json_array_get(count->cast->ballots, before);
    const json_t *ballot = json_array_get(count->cast->ballots, at);
    uint64_t after_ms = convert_u64(ballot, "time") - convert_u64(old, "time");
    return json_array_append_new(
               count->items,
               json_pack("{s:O, s:s, s:s, s:s, s:I, s:I, s:I, s:I, s:I}", "question",
                         count->codes.question, "member", convert_text(ballot, "member"), "from",
                         answer_codes_text(&count->codes, count->answers[before], from), "to",
                         answer_codes_text(&count->codes, leader, to), "same",
                         (json_int_t)count->voters[leader], "others", (json_int_t)others, "after",
                         (json_int_t)after_ms, "before_index",
                         (json_int_t)convert_u64(old, "index"), "index",
                         (json_int_t)convert_u64(ballot, "index"))) == 0;
}

/* Counts the ballot number `at`. `before` is the number of the member's earlier ballot, which it
 * replaces, or SIZE_MAX. Adds an item if the answer changed to the leading one. */
static bool take_ballot(struct count *count, size_t before, size_t at)
{
    uint32_t from = before == SIZE_MAX ? ANSWER_NONE : count->answers[before];
    uint32_t to = count->answers[at];
    bool good = true;
    count->voters[from] -= from != ANSWER_NONE;
    if (from != ANSWER_NONE && to != ANSWER_NONE && from != to) {
        uint64_t others;
        uint32_t leader = find_leader(count, &others);
        count->changed++;
        good = to != leader || others < COURSE_OTHERS_MIN || add_item(count, before, at, others);
    }
    count->voters[to] += to != ANSWER_NONE;
    return good;
}

/* Numbers the answers of all ballots. */
static bool read_answers(struct count *count, const json_t *question)
{
    size_t ballots = json_array_size(count->cast->ballots);
    count->answers = memory_allocate_zeroed(ballots + 1, sizeof *count->answers);
    if (!answer_codes_open(&count->codes, question) || count->answers == NULL) {
        return false;
    }
    for (size_t i = 0; i < ballots; i++) {
        count->answers[i] =
            answer_codes_find(&count->codes, json_array_get(count->cast->ballots, i));
    }
    count->voters = memory_allocate_zeroed(answer_codes_end(&count->codes), sizeof *count->voters);
    return count->voters != NULL && !count->codes.failed;
}

/* Replays all ballots for one question. */
static bool count_question(struct count *count, const json_t *question)
{
    json_t *latest = json_object(); /* member -> number of the ballot */
    bool good = latest != NULL && read_answers(count, question);
    for (size_t i = 0; good && i < json_array_size(count->cast->ballots); i++) {
        const char *member = convert_text(json_array_get(count->cast->ballots, i), "member");
        const json_t *before = json_object_get(latest, member);
        good =
            take_ballot(count, before == NULL ? SIZE_MAX : (size_t)json_integer_value(before), i) &&
            json_object_set_new(latest, member, json_integer((json_int_t)i)) == 0;
    }
    json_decref(latest);
    memory_free(count->answers);
    memory_free(count->voters);
    answer_codes_close(&count->codes);
    return good;
}

json_t *course_changes(const struct past_poll *poll, const struct cast *cast)
{
    ASSERT(poll != NULL && cast != NULL);
    const json_t *questions = json_object_get(poll->poll, "questions");
    json_t *items = json_array();
    uint64_t changed = 0;
    bool good = items != NULL;
    for (size_t i = 0; good && cast->replaced > 0 && i < json_array_size(questions); i++) {
        struct count count = {.cast = cast, .items = items};
        good = count_question(&count, json_array_get(questions, i));
        changed += count.changed;
    }
    if (!good) {
        json_decref(items);
        return NULL;
    }
    return json_pack("{s:I, s:I, s:s?, s:o}", "replaced", (json_int_t)cast->replaced, "answers",
                     (json_int_t)changed, "why", cast->missing, "items", items);
}

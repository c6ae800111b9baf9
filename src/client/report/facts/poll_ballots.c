/* See poll_ballots.h. */
#include "client/report/facts/poll_ballots.h"

#include "common/json/convert.h"
#include "client/answer/pager.h"
#include "client/report/compose.h"

/* Greater than the number of commands in any log entry. */
#define ENTRY_COMMANDS_MAX 1000000u
/* Ballots share at most this many distinct answers to a question, because each new answer is
 * compared with all of them. */
#define SHARED_ANSWERS_MAX 16u

json_t *poll_ballots_pack(const json_t *from, uint64_t position, json_t *answers)
{
    uint64_t index = convert_u64(from, "index");
    uint64_t place = index * ENTRY_COMMANDS_MAX + position;
    return json_pack("{s:s, s:I, s:I, s:I, s:O, s:I}", "member", convert_text(from, "member"),
                     "ballot", (json_int_t)convert_u64(from, "ballot"), "index", (json_int_t)index,
                     "time", (json_int_t)convert_u64(from, "time"), "answers", answers, "place",
                     (json_int_t)place);
}

static json_t *pack_answer(const json_t *answer)
{
    return json_pack("{s:O?, s:O?, s:O?}", "q", json_object_get(answer, "q"), "a",
                     json_object_get(answer, "a"), "why", json_object_get(answer, "why"));
}

/* Returns a new reference to the answer, or to an equal one of an earlier ballot. Returns NULL if
 * memory runs out. `known` maps each question to its shared answers, which have no rationale. */
static json_t *keep_answer(json_t *known, const json_t *answer)
{
    const char *question = convert_text(answer, "q");
    if (convert_text(answer, "why")[0] != '\0') {
        return pack_answer(answer);
    }
    json_t *shared = json_object_get(known, question);
    for (size_t i = 0; i < json_array_size(shared); i++) {
        json_t *earlier = json_array_get(shared, i);
        if (json_equal(json_object_get(earlier, "a"), json_object_get(answer, "a"))) {
            return json_incref(earlier);
        }
    }
    if (shared == NULL) {
        shared = json_array();
        if (json_object_set_new(known, question, shared) != 0) {
            return NULL;
        }
    }
    json_t *kept = pack_answer(answer);
    if (json_array_size(shared) < SHARED_ANSWERS_MAX && json_array_append(shared, kept) != 0) {
        json_decref(kept);
        return NULL;
    }
    return kept;
}

/* Returns a new array with the answers, or NULL if memory runs out. */
static json_t *keep_answers(json_t *known, const json_t *given)
{
    json_t *answers = json_array();
    for (size_t i = 0; answers != NULL && i < json_array_size(given); i++) {
        if (json_array_append_new(answers, keep_answer(known, json_array_get(given, i))) != 0) {
            json_decref(answers);
            return NULL;
        }
    }
    return answers;
}

static bool add_ballot(json_t *ballots, json_t *known, const json_t *ballot)
{
    const json_t *first = json_object_get(ballot, "first");
    const json_t *given = json_object_get(ballot, "answers");
    json_t *answers = keep_answers(known, given);
    json_t *kept = poll_ballots_pack(ballot, convert_u64(ballot, "position"), answers);
    json_decref(answers);
    if (json_array_append_new(ballots, kept) != 0) {
        return false;
    }
    if (json_array_size(first) == 0) {
        return !convert_bool(ballot, "hidden") ||
               json_object_set_new(kept, "hidden", json_true()) == 0;
    }
    return json_equal(first, given) ||
           json_object_set_new(kept, "first",
                               json_pack("{s:o}", "answers", keep_answers(known, first))) == 0;
}

bool poll_ballots_are_public(struct answer poll)
{
    return !answer_has(poll, "hidden") ||
           (answer_count(poll, "hidden.secret_keys") > 0 &&
            (answer_is(poll, "state", "closed") || answer_u64(poll, "hidden.round") > 1));
}

bool poll_ballots_can_grow(struct answer poll)
{
    return answer_is(poll, "state", "open") && answer_u64(poll, "hidden.round") < 2 &&
           !answer_is(poll, "hidden.phase", "opening");
}

struct answer poll_ballots_read(struct source *source, struct scope *scope, const char *poll)
{
    ASSERT(source != NULL && poll != NULL);
    struct scope work = {.parent = scope};
    struct answer ballots = compose_array(scope);
    struct answer known = compose_object(&work, NULL);
    struct pager pages = pager_open(source, "member", "ballot.list",
                                    PARAMS(param_text("poll", poll)), .scope = &work,
                                    .may_be_archived = true);
    pager_foreach (ballot, &pages) {
        if (!add_ballot(ballots.json, known.json, ballot.json)) {
            scope_fail(scope);
        }
    }
    scope_clear(&work);
    compose_sort(ballots, "index", "member");
    return pages.code == CONCLAVE_OK ? ballots : answer_borrow(scope, NULL);
}

/* Finds similar reasons and the member who wrote each first. See course.h. */
#include <string.h>

#include "common/json/convert.h"
#include "client/report/copies.h"
#include "client/report/insight/course.h"
#include "client/report/order.h"
#include "client/report/rationales.h"

/* The reasons for the answers to one question. */
struct texts {
    const char *question;
    json_t *ballots;  /* one ballot for each member with a reason */
    json_t *items;    /* the similar reasons that were found */
    bool is_imported; /* the poll holds imported minutes, so the times of its reasons are unknown */
};

/* Adds a reason that is similar to an earlier one. */
static bool add_item(void *context, size_t ballot, size_t earlier, unsigned percent)
{
    const struct texts *texts = context;
    const json_t *copy = json_array_get(texts->ballots, ballot);
    const json_t *first = json_array_get(texts->ballots, earlier);
    uint64_t after_ms = convert_u64(copy, "time") - convert_u64(first, "time");
    return json_array_append_new(
               texts->items,
               json_pack("{s:s, s:s, s:s, s:i, s:o}", "question", texts->question, "member",
                         convert_text(copy, "member"), "of", convert_text(first, "member"),
                         "percent", (int)percent, "after",
                         texts->is_imported ? json_null() : json_integer((json_int_t)after_ms))) ==
           0;
}

/* Returns for each member the first ballot that has the same reason as the member's valid ballot.
 * `last` has the valid ballots by member. */
static json_t *first_ballots(const struct cast *cast, const json_t *last, const char *question)
{
    json_t *found = json_array();
    json_t *seen = json_object();
    bool good = found != NULL && seen != NULL;
    for (size_t i = 0; good && i < json_array_size(cast->ballots); i++) {
        json_t *ballot = json_array_get(cast->ballots, i);
        const char *member = convert_text(ballot, "member");
        const char *reason = rationales_find(json_object_get(last, member), question);
        if (reason[0] != '\0' && json_object_get(seen, member) == NULL &&
            strcmp(rationales_find(ballot, question), reason) == 0) {
            good = json_array_append(found, ballot) == 0 &&
                   json_object_set_new(seen, member, json_true()) == 0;
        }
    }
    json_decref(seen);
    if (!good) {
        json_decref(found);
        return NULL;
    }
    return found;
}

/* Returns the valid ballots of the poll by member, or NULL if memory runs out. */
static json_t *valid_ballots(const struct past_poll *poll)
{
    json_t *last = json_object();
    bool good = last != NULL;
    for (size_t i = 0; good && i < json_array_size(poll->ballots); i++) {
        json_t *ballot = json_array_get(poll->ballots, i);
        good = json_object_set(last, convert_text(ballot, "member"), ballot) == 0;
    }
    if (!good) {
        json_decref(last);
        return NULL;
    }
    return last;
}

json_t *course_reasons(const struct past_poll *poll, const struct cast *cast)
{
    ASSERT(poll != NULL && cast != NULL);
    const json_t *questions = json_object_get(poll->poll, "questions");
    struct texts texts = {.items = json_array(),
                          .is_imported = !convert_is_null(poll->poll, "imported")};
    json_t *last = valid_ballots(poll);
    uint64_t reasons = 0;
    bool good = texts.items != NULL && last != NULL;
    for (size_t i = 0; good && i < json_array_size(questions); i++) {
        texts.question = convert_text(json_array_get(questions, i), "question");
        texts.ballots = first_ballots(cast, last, texts.question);
        reasons += json_array_size(texts.ballots);
        good = texts.ballots != NULL &&
               copies_find(texts.ballots, texts.question, add_item, &texts);
        json_decref(texts.ballots);
    }
    json_decref(last);
    if (!good) {
        json_decref(texts.items);
        return NULL;
    }
    return json_pack("{s:I, s:o}", "reasons", (json_int_t)reasons, "items", texts.items);
}

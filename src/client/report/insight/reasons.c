/* Finds similar reasons and the member who wrote each first. See course.h. */
#include <string.h>

#include "client/report/rationales/copies.h"
#include "client/report/insight/course.h"
#include "client/report/rationales/rationales.h"
#include "client/report/compose.h"

/* The reasons for the answers to one question. */
struct texts {
    const char *question;
    struct answer ballots; /* one ballot for each member with a reason */
    struct answer items;   /* the similar reasons that were found */
    bool is_imported; /* the poll holds imported minutes, so the times of its reasons are unknown */
    bool is_sealed;   /* its reasons were published all at once, so their times mean nothing */
};

/* Adds a reason that is similar to an earlier one. */
static bool add_item(void *context, size_t ballot, size_t earlier, unsigned percent)
{
    const struct texts *texts = context;
    struct answer copy = answer_item(texts->ballots, ballot);
    struct answer first = answer_item(texts->ballots, earlier);
    uint64_t after_ms = answer_u64(copy, "time") - answer_u64(first, "time");
    bool has_times = !texts->is_imported && !texts->is_sealed;
    /* Only a revised ballot can have read a reason, and only one of the first round. */
    bool is_blind = texts->is_sealed && (!answer_has(copy, "first") || answer_has(first, "first"));
    compose_add(texts->items,
                PARAMS(param_text("question", texts->question),
                       compose_text_at("member", copy, "member"),
                       compose_text_at("of", first, "member"), param_number("percent", percent),
                       compose_number_or_null("after", has_times, after_ms),
                       param_if(is_blind, param_flag("blind", true))));
    return true;
}

/* Returns for each member the first ballot that has the same reason as the member's valid ballot.
 * `last` has the valid ballots by member. */
static struct answer first_ballots(struct scope *scope, const struct cast *cast, struct answer last,
                                   const char *question)
{
    struct scope work = {.parent = scope};
    struct answer found = compose_array(scope);
    struct answer seen = compose_object(&work, NULL);
    answer_foreach (ballot, cast->ballots, "") {
        const char *member = answer_text(ballot, "member");
        const char *reason = rationales_find(answer_field(last, member).json, question);
        if (reason[0] != '\0' && answer_field(seen, member).json == NULL &&
            strcmp(rationales_find(ballot.json, question), reason) == 0) {
            compose_add_value(found, ballot);
            compose_set(seen, PARAMS(param_flag(member, true)));
        }
    }
    scope_clear(&work);
    return found;
}

struct answer course_reasons(const struct past_poll *poll, const struct cast *cast)
{
    ASSERT(poll != NULL && cast != NULL);
    struct scope *scope = poll->poll.scope;
    struct scope work = {.parent = scope};
    struct texts texts = {.items = compose_array(scope),
                          .is_imported = answer_has(poll->poll, "imported"),
                          .is_sealed = answer_has(poll->poll, "hidden")};
    struct answer last = compose_object(&work, NULL);
    uint64_t reasons = 0;
    answer_foreach (ballot, poll->ballots, "") {
        compose_set(last, PARAMS(compose_value(answer_text(ballot, "member"), ballot)));
    }
    answer_foreach (tally, poll->poll, "questions") {
        struct scope round = {.parent = scope};
        texts.question = answer_text(tally, "question");
        texts.ballots = first_ballots(&round, cast, last, texts.question);
        reasons += answer_count(texts.ballots, "");
        if (!copies_find(texts.ballots.json, texts.question, add_item, &texts)) {
            scope_fail(scope);
        }
        scope_clear(&round);
    }
    scope_clear(&work);
    return compose_object(
        scope, PARAMS(param_number("reasons", reasons), compose_value("items", texts.items)));
}

/* Finds similar reasons and the member who wrote each first. See course.h. */
#include <string.h>

#include "client/report/rationales/copies.h"
#include "client/report/insight/course.h"
#include "client/report/compose.h"

/* The reasons for the answers to one question. */
struct texts {
    const char *question;
    struct answer items; /* the similar reasons that were found */
    bool is_imported; /* the poll holds imported minutes, so the times of its reasons are unknown */
    bool is_sealed;   /* its reasons were published all at once, so their times mean nothing */
};

/* Adds a reason that is similar to an earlier one. */
static void add_item(void *context, const struct copy *copy)
{
    const struct texts *texts = context;
    uint64_t after_ms = copy->ballot.time_ms - copy->original.time_ms;
    bool has_times = !texts->is_imported && !texts->is_sealed;
    /* Only a revised ballot can have read a reason, and only one of the first round. */
    bool is_blind = texts->is_sealed && (copy->ballot.first == 0 || copy->original.first != 0);
    compose_add_long(texts->items, PARAMS(param_text("question", texts->question),
                                          param_text("member", copy->ballot.member),
                                          param_text("of", copy->original.member),
                                          param_number("percent", copy->percent),
                                          compose_number_or_null("after", has_times, after_ms),
                                          param_if(is_blind, param_flag("blind", true))));
}

/* Returns whether a ballot is the member's first one with the reason of the member's valid ballot.
 * `seen` has the members with several ballots for whom this ballot was found. */
static bool has_first_reason(const struct cast *cast, const struct ballot *ballot,
                             const char *question, struct names *seen, struct scope *scope)
{
    const char *reason = ballot_reason(&cast->ballots, ballot, question, scope);
    uint64_t row = cast_valid_row(cast, ballot->member);
    if (reason[0] == '\0' || row == 0) {
        return reason[0] != '\0';
    }
    struct ballot valid = poll_ballots_row(&cast->ballots, row);
    return strcmp(ballot_reason(&cast->ballots, &valid, question, scope), reason) == 0 &&
           names_add_new(seen, ballot->member);
}

/* Compares the reasons for one question, and returns their number. */
static uint64_t compare_reasons(const struct cast *cast, struct texts *texts)
{
    struct scope work = {.parent = texts->items.scope};
    struct poll_ballots firsts = poll_ballots_sharing(&cast->ballots, &work);
    struct names *seen = names_new(&work);
    for (size_t i = 0; i < poll_ballots_count(&cast->ballots); i++) {
        struct scope round = {.parent = &work};
        struct ballot ballot = poll_ballots_at(&cast->ballots, i);
        if (has_first_reason(cast, &ballot, texts->question, seen, &round)) {
            poll_ballots_add(&firsts, &ballot, 0);
        }
        scope_clear(&round);
    }
    copies_find(&firsts, texts->question, &work, add_item, texts);
    uint64_t count = poll_ballots_count(&firsts);
    scope_clear(&work);
    return count;
}

struct answer course_reasons(const struct past_poll *poll, const struct cast *cast)
{
    ASSERT(poll != NULL && cast != NULL);
    struct scope *scope = poll->poll.scope;
    struct texts texts = {.items = compose_array(scope),
                          .is_imported = answer_has(poll->poll, "imported"),
                          .is_sealed = answer_has(poll->poll, "hidden")};
    uint64_t reasons = 0;
    answer_foreach (tally, poll->poll, "questions") {
        texts.question = answer_text(tally, "question");
        if (poll_ballots_have_reasons(&cast->ballots, texts.question)) {
            reasons += compare_reasons(cast, &texts);
        }
    }
    return compose_object(
        scope, PARAMS(param_number("reasons", reasons), compose_value("items", texts.items)));
}

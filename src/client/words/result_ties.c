/* Says which ties occurred in a count, and how they were resolved. See result.h. */
#include <string.h>

#include "client/words/count.h"
#include "client/words/election.h"
#include "client/words/name.h"
#include "client/words/result_parts.h"

#define STAGES_SHOWN 3u

static const char *tied_options(struct words_question question, struct answer tie)
{
    return words_options(question, answer_at(tie, "options"));
}

const char *words_open_tie(struct words_question question)
{
    struct answer tie = result_open_tie(question.tally);
    struct answer sure = answer_at(question.tally, "result.sure");
    if (tie.json == NULL) {
        return "";
    }
    if (answer_has(question.tally, "straw") && answer_u64(question.tally, "seats") == 1) {
        return words_say(tie.scope, "tie.plain", "options", tied_options(question, tie));
    }
    const char *text = words_count(tie.scope,
                                   answer_count(sure, "") > 0 ? "tie.seats_beside" : "tie.seats",
                                   answer_u64(tie, "seats"), "options", tied_options(question, tie),
                                   "sure", words_options(question, sure));
    if (!question.is_final) {
        return words_say(tie.scope, "tie.open", "text", text);
    }
    struct answer after = answer_at(question.tally, "after_tie");
    bool has_elected = answer_has(question.tally, "election") && answer_count(sure, "") > 0;
    if (words_seated_instead(question.tally)[0] != '\0' ||
        (has_elected && answer_is(after, "next", "stuck"))) {
        return scope_join(tie.scope, "; ", text, words_seated_instead(question.tally));
    }
    const char *id = words_id(tie.scope, "tie.next.", answer_text(after, "next"));
    return words_say(tie.scope, id != NULL ? id : "tie.final", "text", text, "step",
                     words_of_name(tie.scope, words_label(answer_text(after, "step"))));
}

/* Says how a tie that no rule resolved can be decided. */
static const char *next_vote(struct words_question question, struct answer tie)
{
    bool has_sure = answer_count(question.tally, "result.sure") > 0;
    const char *text = words_say(tie.scope, has_sure ? "tie.again_rest" : "tie.again", "options",
                                 tied_options(question, tie));
    return answer_count(tie, "options") == answer_count(question.tally, "options")
               ? text
               : words_say(tie.scope, "tie.again_or_all", "text", text);
}

/* Says which option won a tie for the last seats, or a tie at a stage of an stv count. */
static const char *resolved_tie(struct words_question question, struct answer tie)
{
    if (answer_is(tie, "where", "last seats")) {
        return words_count(tie.scope, "tie.last_seats", answer_u64(tie, "seats"), "options",
                           tied_options(question, tie), "winners",
                           words_options(question, answer_at(tie, "to")));
    }
    bool is_out = answer_has(tie, "out");
    const char *id = answer_is(tie, "by", "listed")
                         ? (is_out ? "tie.stage_listed_last" : "tie.stage_listed_first")
                         : (is_out ? "tie.stage_had_fewer" : "tie.stage_had_more");
    const char *where = answer_text(tie, "where"); /* "stage 3" */
    return words_say(tie.scope, id, "options", tied_options(question, tie), "stage",
                     words_label(where + strcspn(where, "0123456789")), "option",
                     words_options(question, answer_at(tie, is_out ? "out" : "to")));
}

void words_add_ties(struct answer list, struct words_question question)
{
    struct answer open = result_open_tie(question.tally);
    words_add(list, words_open_tie(question));
    if (open.json != NULL && question.is_final && !answer_has(question.tally, "after_tie")) {
        words_add(list, next_vote(question, open));
    }
    struct answer ties = answer_at(question.tally, "tiebreaks");
    size_t count = answer_count(ties, "");
    size_t skipped = count > STAGES_SHOWN + 1 ? count - STAGES_SHOWN : 0;
    for (size_t i = skipped; i < count; i++) {
        words_add(list, resolved_tie(question, answer_item(ties, i)));
    }
    if (skipped > 0) {
        words_add(list, words_count(list.scope, "tie.more", skipped));
    }
}

const char *words_tie_note(struct answer tally)
{
    struct answer verdict = answer_at(tally, "verdict");
    if (answer_is(verdict, "outcome", "failed")) {
        return result_fails_by_tie(tally) ? words_say(tally.scope, "tie.fails") : "";
    }
    if (answer_is(verdict, "outcome", "no_quorum") || answer_is(verdict, "outcome", "cancelled")) {
        return "";
    }
    struct answer ties = answer_at(tally, "tiebreaks");
    answer_foreach (tie, ties, "") {
        if (answer_is(tie, "by", "listed")) {
            return words_say(tally.scope, "tie.by_listed");
        }
    }
    return answer_count(ties, "") > 0 ? words_say(tally.scope, "tie.by_stage") : "";
}

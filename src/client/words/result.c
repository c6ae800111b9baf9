/* Says which options won. See result.h. */
#include "client/words/result.h"

#include <string.h>
#include <strings.h>

#include "client/words/condition.h"
#include "client/words/count.h"
#include "client/words/election.h"
#include "client/words/hidden.h"
#include "client/words/outcome.h"
#include "client/words/result_parts.h"

#define TITLES_SHOWN 3u

static bool has_sums(struct answer tally)
{
    return result_is(tally, "approval") || result_is(tally, "score");
}

/* Returns the leading options whose candidates an officer has removed, or else the other ones. */
static struct answer find_leaders(struct answer tally, bool are_removed)
{
    struct answer ids = words_list(tally.scope);
    answer_foreach (leader, tally, "result.leading") {
        bool is_removed = false;
        answer_foreach (option, tally, "options") {
            is_removed = is_removed || (answer_is(option, "id", answer_text(leader, "")) &&
                                        answer_has(option, "removed"));
        }
        words_add(ids, is_removed == are_removed ? answer_text(leader, "") : "");
    }
    return ids;
}

static const char *removals(struct words_question question)
{
    struct answer ids = find_leaders(question.tally, true);
    return answer_count(ids, "") == 0
               ? ""
               : words_say(ids.scope, "result.removed", "options", words_options(question, ids));
}

/* Says why no option passed. */
static const char *failure(struct words_question question)
{
    struct answer tally = question.tally;
    struct scope *scope = tally.scope;
    const char *note = words_tie_note(tally);
    const char *text;
    if (has_sums(tally) && answer_u64(tally, "result.of") == 0) {
        text = words_say(scope, "result.no_votes");
    } else if (result_none_wins(tally)) {
        return words_say(scope, "result.none_leads", "none", words_option(question, RESULT_NONE),
                         "votes", words_number(tally, "result.none"));
    } else if (has_sums(tally)) {
        const char *id = result_is(tally, "score") ? "result.lacks_points" : "result.lacks_votes";
        text = words_count(scope, id, result_needed(tally) > 0 ? result_needed(tally) : 1);
    } else if (result_is(tally, "ranked") && answer_has(tally, "none")) {
        text = words_say(scope, "result.none_wins", "none", words_option(question, RESULT_NONE));
    } else {
        text = words_say(scope, "result.no_ranking");
    }
    return note[0] == '\0' ? text
                           : words_say(scope, "result.failed_by_tie", "text", text, "note", note);
}

/* Names the leading options: `b ("A longer rule")`. Leaves out a title that only repeats the id,
 * and all titles if there are many options. */
static const char *leaders(struct words_question question)
{
    struct answer leading = find_leaders(question.tally, false);
    if (question.names != WORDS_IDS_AND_TITLES || answer_count(leading, "") > TITLES_SHOWN) {
        return words_options(question, leading);
    }
    struct answer names = words_list(leading.scope);
    answer_foreach (option, leading, "") {
        const char *id = answer_text(option, "");
        const char *title = result_title(question.tally, id);
        bool says_more = title[0] != '\0' && strcasecmp(title, id) != 0;
        words_add(names,
                  words_note(names.scope, id, says_more ? words_title(question, title) : ""));
    }
    return words_and(names);
}

/* Adds an explanation to `text`, which names the winners of a question that passed. */
static const char *explain_passed(struct answer tally, const char *text)
{
    struct scope *scope = tally.scope;
    size_t winners = answer_count(tally, "result.leading");
    uint64_t seats = answer_u64(tally, "seats");
    bool is_score = result_is(tally, "score");
    if (has_sums(tally) && answer_count(tally, "options") != winners &&
        answer_count(tally, "dropped") == 0 && result_needed(tally) > 0 &&
        words_tie_note(tally)[0] == '\0') {
        text = answer_count(tally, "result.passes") > winners
                   ? words_say(scope, is_score ? "result.most_points" : "result.most_votes", "text",
                               text)
                   : words_count(scope, is_score ? "result.only_points" : "result.only_votes",
                                 result_needed(tally), "text", text);
    }
    return seats > winners ? words_count(scope, "result.open_seats", seats - winners, "text", text)
                           : text;
}

static const char *with_runoff(struct answer tally, const char *text)
{
    return answer_has(tally, "to_runoff") ? words_say(tally.scope, "result.runoff", "text", text)
                                          : text;
}

/* Returns whether the vote had its quorum, but no option passes and some fail a condition. */
static bool fails_by_conditions(struct answer tally)
{
    bool is_too_few = answer_has(tally, "rule.quorum") && !answer_has(tally, "verdict.quorum_met");
    return answer_count(tally, "dropped") > 0 && answer_count(tally, "result.passes") == 0 &&
           !is_too_few;
}

/* Says which options fail a condition. Options with the same figures share a line. */
static struct answer drops(struct words_question question)
{
    struct answer tally = question.tally;
    struct answer dropped = answer_at(tally, "dropped");
    struct answer reasons = words_list(tally.scope);
    struct answer lines = words_list(tally.scope);
    answer_foreach (option, tally, "options") {
        const char *reason = words_condition(answer_field(dropped, answer_text(option, "id")));
        if (reason[0] == '\0' || answer_contains(reasons, "", reason)) {
            continue;
        }
        struct answer ids = words_list(tally.scope);
        answer_foreach (other, tally, "options") {
            const char *id = answer_text(other, "id");
            words_add(ids,
                      strcmp(words_condition(answer_field(dropped, id)), reason) == 0 ? id : "");
        }
        words_add(reasons, reason);
        words_add(lines, words_count(tally.scope, "result.dropped", answer_count(ids, ""),
                                     "options", words_options(question, ids), "reason", reason));
    }
    return lines;
}

/* Says which options won or lead, or why none does. Returns "" for a question that is tied or
 * cancelled. */
static const char *ending(struct words_question question)
{
    struct answer tally = question.tally;
    struct scope *scope = tally.scope;
    struct answer outcome = answer_at(tally, "verdict.outcome");
    size_t count = answer_count(find_leaders(tally, false), "");
    if (answer_is(outcome, "", "cancelled") || answer_is(outcome, "", "tied")) {
        return "";
    }
    if (words_uncounted(tally)[0] != '\0') {
        return words_uncounted(tally);
    }
    if (result_is(tally, "stv") && !question.is_final) {
        return words_say(scope, "result.stv_open");
    }
    if (count == 0 && removals(question)[0] != '\0') {
        return removals(question);
    }
    if (fails_by_conditions(tally)) {
        return words_say(scope, "result.all_dropped");
    }
    if (answer_is(outcome, "", "failed")) {
        return with_runoff(tally, failure(question));
    }
    if (count == 0) {
        return words_say(scope, question.is_final ? "result.few_voted" : "result.few_voted_yet");
    }
    const char *id = words_id(scope, question.is_final ? "result.final." : "result.open.",
                              answer_text(outcome, ""));
    const char *text = leaders(question);
    text = id == NULL ? text : words_count(scope, id, count, "options", text);
    if (answer_is(outcome, "", "passed")) {
        text = with_runoff(tally, explain_passed(tally, text));
    }
    text = scope_join(scope, "; ", words_note(scope, text, words_tie_note(tally)),
                      removals(question), words_seated_in_all(tally));
    return scope_join(
        scope, "; ", text,
        scope_join(scope, "; ", words_seated_instead(tally), words_unenacted(question)));
}

/* Says which options were withdrawn, because one of them may have had the most votes. */
static const char *withdrawals(struct words_question question)
{
    struct answer ids = words_list(question.tally.scope);
    answer_foreach (option, question.tally, "options") {
        words_add(ids, answer_has(option, "withdrawn") ? answer_text(option, "id") : "");
    }
    size_t count = answer_count(ids, "");
    return count == 0 ? ""
                      : words_count(ids.scope, "result.withdrawn", count, "options",
                                    words_options(question, ids));
}

const char *words_winners(struct words_question question)
{
    return answer_is(question.tally, "verdict.outcome", "tied") ? words_open_tie(question)
           : ending(question)[0] == '\0'
               ? ""
               : words_note(question.tally.scope, ending(question), withdrawals(question));
}

/* Says which options of an stv count were elected without the quota. */
static const char *without_quota(struct words_question question)
{
    struct answer ids = words_list(question.tally.scope);
    answer_foreach (option, question.tally, "result.leading") {
        const char *id = answer_text(option, "");
        words_add(ids, result_lacks_quota(question.tally, id) ? id : "");
    }
    size_t count = answer_count(ids, "");
    return count == 0 ? ""
                      : words_count(ids.scope, "result.without_quota", count, "options",
                                    words_options(question, ids));
}

struct answer words_result(struct words_question question)
{
    struct answer list = words_list(question.tally.scope);
    ASSERT(result_has_options(question.tally));
    words_add(list, ending(question));
    words_add(list, withdrawals(question));
    if (words_uncounted(question.tally)[0] != '\0') {
        return list;
    }
    words_add_all(list, drops(question));
    if (result_is(question.tally, "ranked")) {
        words_add_ranked(list, question);
    }
    words_add(list,
              answer_is(question.tally, "verdict.outcome", "tied") ? "" : without_quota(question));
    words_add_ties(list, question);
    return list;
}

const char *words_mark(struct words_question question, const char *id)
{
    struct answer tally = question.tally;
    if (answer_contains(result_open_tie(tally), "options", id)) {
        return words_say(tally.scope, "result.tied");
    }
    answer_foreach (option, tally, "options") {
        if (answer_is(option, "id", id) && answer_has(option, "withdrawn")) {
            return words_say(tally.scope, "result.mark_withdrawn");
        }
        if (answer_is(option, "id", id) && answer_has(option, "removed")) {
            return words_say(tally.scope, "result.mark_removed");
        }
    }
    if (answer_has(answer_field(answer_at(tally, "dropped"), id), "")) {
        return words_say(tally.scope, "result.mark_dropped");
    }
    bool has_skipped = words_seated_instead(tally)[0] != '\0';
    if (has_skipped && answer_contains(tally, "election.skipped", id)) {
        return words_say(tally.scope, "result.mark_skipped");
    }
    if (!answer_contains(tally, has_skipped ? "election.seated" : "result.leading", id)) {
        return "";
    }
    return question.is_final ? words_lookup(tally.scope, "result.mark.",
                                            answer_text(tally, "verdict.outcome"), "")
                             : words_say(tally.scope, "result.leads");
}

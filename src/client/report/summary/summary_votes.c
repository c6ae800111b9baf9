/* The sentences of the summary about votes. See summary.h. */
#include <string.h>

#include "client/report/summary/summary.h"
#include "client/report/label.h"
#include "client/report/facts/lists.h"
#include "client/words/count.h"
#include "client/words/figures.h"
#include "client/words/name.h"
#include "client/words/outcome.h"
#include "client/answer/long_list.h"

/* A vote was close if its support differs from the needed share by at most this many
 * thousandths. */
#define CLOSE_THOUSANDTHS 50u

/* --- The decisions --- */

static const char *title_of(struct answer item)
{
    return label_title(item.scope, answer_text(item, "title"));
}

/* Returns whether an item of `decided` was decided by a vote in the period. */
static bool is_vote(struct answer item)
{
    return !answer_has(item, "imported") && !answer_has(item, "straw");
}

/* Returns the first decision that was voted on in the period, or a missing answer. */
static struct answer first_vote(struct answer report)
{
    long_list_foreach (item, report, "decided") {
        if (is_vote(item)) {
            return item;
        }
    }
    return answer_borrow(report.scope, NULL);
}

static const char *describe_votes(const struct facts *facts, struct answer report)
{
    struct scope *scope = facts->scope;
    const struct counts *counts = &facts->periods[PERIOD_NOW];
    struct answer first = first_vote(report);
    if (first.json == NULL) {
        return words_say(scope, answer_count(report, "unvoted") > 0 ? "report.summary.no_vote"
                                                                    : "report.summary.no_decision");
    }
    if (counts->decisions == 1) {
        bool has_titles = words_have_names() ||
                          words_has_random_id(answer_format(first, "[{winners:list}]"));
        const char *end = words_vote_ended(title_of(first), answer_text(first, "outcome"),
                                           answer_at(first, has_titles ? "chosen" : "winners"));
        if (answer_has(first, "verdict")) {
            end = words_say(scope, "decided.because", "outcome", title_of(first), "reason",
                            answer_text(first, "verdict"));
        }
        return words_say(scope, "report.summary.one_vote", "text",
                         words_note(scope, end, answer_text(first, "tie")));
    }
    static const char *const alike[2][2] = {{"report.summary.none", "report.summary.all"},
                                            {"report.summary.neither", "report.summary.both"}};
    uint64_t failed = counts->decisions - counts->passed;
    const char *id = counts->passed > 0 && failed > 0 ? "report.summary.some"
                                                      : alike[counts->decisions == 2][failed == 0];
    return words_say(scope, id, "number", words_figure(scope, counts->decisions), "passed",
                     words_figure(scope, counts->passed), "failed", words_figure(scope, failed));
}

static const char *count_if_any(struct scope *scope, const char *id, uint64_t count)
{
    return count == 0 ? "" : words_count(scope, id, count);
}

const char *summary_decided(const struct facts *facts, struct answer report)
{
    struct scope *scope = facts->scope;
    const struct counts *counts = &facts->periods[PERIOD_NOW];
    const char *text =
        scope_join(scope, "; ", describe_votes(facts, report),
                   count_if_any(scope, "report.summary.unvoted", answer_count(report, "unvoted")),
                   count_if_any(scope, "report.summary.straw", counts->straw),
                   count_if_any(scope, "report.summary.cancelled", counts->cancelled),
                   count_if_any(scope, "report.summary.imported", counts->imported));
    return scope_format(scope, "%s.", text);
}

/* --- The most important decision --- */

static struct answer find_decided(struct answer report, const char *id)
{
    long_list_foreach (item, report, "decided") {
        if (answer_is(item, "id", id)) {
            return item;
        }
    }
    return answer_borrow(report.scope, NULL);
}

static const char *describe_superseded(struct answer report)
{
    struct answer old = answer_at(report, "superseded.0");
    const char *title = answer_has(old, "by_title")
                            ? answer_text(old, "by_title")
                            : answer_text(find_decided(report, answer_text(old, "by")), "title");
    const char *by = label_title(report.scope, title);
    size_t others = answer_count(report, "superseded") - 1;
    const char *text = words_say(report.scope,
                                 answer_is(old, "title", title) ? "report.summary.renewed"
                                                                : "report.summary.replaced",
                                 "later", by, "title", title_of(old));
    const char *more = count_if_any(report.scope, "report.summary.more_replaced", others);
    return scope_format(report.scope, "%s.", words_commas(report.scope, text, more));
}

/* Returns by how many thousandths the support of a vote differs from the needed share, or
 * UINT64_MAX if its support did not decide, as with several options. */
static uint64_t margin_of(struct answer decision)
{
    struct answer tally = answer_at(decision, "tally");
    struct answer support = answer_at(tally, "verdict.support");
    struct answer pass = answer_at(tally, "rule.pass");
    const char *outcome = answer_text(decision, "outcome");
    unsigned __int128 have = (unsigned __int128)answer_u64(support, "0") * answer_u64(pass, "1");
    unsigned __int128 needed = (unsigned __int128)answer_u64(support, "1") * answer_u64(pass, "0");
    unsigned __int128 whole = (unsigned __int128)answer_u64(support, "1") * answer_u64(pass, "1");
    if (whole == 0 || result_has_options(tally) ||
        (strcmp(outcome, "passed") != 0 && strcmp(outcome, "failed") != 0)) {
        return UINT64_MAX;
    }
    return (uint64_t)((have > needed ? have - needed : needed - have) * 1000u / whole);
}

/* Returns the vote with the smallest margin, if that is small, or a missing answer. */
static struct answer find_closest(const struct facts *facts)
{
    struct answer closest = answer_borrow(facts->scope, NULL);
    uint64_t smallest = CLOSE_THOUSANDTHS + 1;
    long_list_foreach (decision, facts->decisions, "") {
        uint64_t margin = margin_of(decision);
        if (margin >= smallest ||
            !counts_has(&facts->periods[PERIOD_NOW], answer_u64(decision, "time"))) {
            continue;
        }
        if (!answer_has(decision, "straw") && !facts_is_procedure(facts, decision) &&
            !facts_is_imported(facts_poll(facts, answer_text(decision, "poll"), decision.scope))) {
            closest = answer_keep(facts->scope, decision);
            smallest = margin;
        }
    }
    return closest;
}

static const char *describe_closest(const struct facts *facts, struct answer decision)
{
    const char *title = label_title(facts->scope, lists_title(facts, decision));
    const char *support = words_support(answer_at(decision, "tally"));
    bool is_only = facts->periods[PERIOD_NOW].decisions == 1;
    return words_say(facts->scope, is_only ? "report.summary.close" : "report.summary.closest",
                     "title", title, "support", support);
}

/* Returns the vote in which the most members took part, or a missing answer. */
static struct answer find_widest(struct answer report)
{
    size_t widest = SIZE_MAX;
    uint64_t most = 0;
    long_list_foreach (item, report, "decided") {
        if (is_vote(item) && !answer_has(item, "procedure") &&
            (widest == SIZE_MAX || answer_u64(item, "voted") > most)) {
            widest = item_walk.count - 1;
            most = answer_u64(item, "voted");
        }
    }
    return long_list_item(answer_at(report, "decided"), widest, report.scope);
}

static const char *describe_widest(const struct facts *facts, struct answer decided)
{
    bool is_only = facts->periods[PERIOD_NOW].decisions == 1;
    return words_count(facts->scope, is_only ? "report.summary.voted" : "report.summary.widest",
                       answer_u64(decided, "of"), "voted", words_number(decided, "voted"), "title",
                       title_of(decided));
}

const char *summary_important(const struct facts *facts, struct answer report)
{
    struct answer closest = find_closest(facts);
    struct answer widest = find_widest(report);
    return answer_count(report, "superseded") > 0 ? describe_superseded(report)
           : closest.json != NULL                 ? describe_closest(facts, closest)
           : widest.json != NULL                  ? describe_widest(facts, widest)
                                 : words_say(facts->scope, "report.summary.none_replaced");
}

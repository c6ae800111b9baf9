/* The sentences of the summary about votes. See summary.h. */
#include <string.h>
#include <inttypes.h>

#include "client/report/summary/summary.h"
#include "client/answer/phrase.h"
#include "client/report/facts/lists.h"
#include "client/words/count.h"
#include "client/words/figures.h"
#include "client/words/outcome.h"
#include "client/answer/long_list.h"

/* A vote was close if its support differs from the needed share by at most this many
 * thousandths. */
#define CLOSE_THOUSANDTHS 50u

/* --- The decisions --- */

static const char *title_of(struct answer item)
{
    return phrase_title(item.scope, answer_text(item, "title"));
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

const char *summary_decided(const struct facts *facts, struct answer report)
{
    const struct counts *counts = &facts->periods[PERIOD_NOW];
    struct answer first = first_vote(report);
    struct builder text = builder_begin(facts->scope);
    size_t unvoted = answer_count(report, "unvoted");
    if (first.json == NULL) {
        builder_add(&text, unvoted > 0 ? "No vote ended" : "Nothing was decided");
    } else if (counts->decisions == 1) {
        const char *end = words_vote_ended(title_of(first), answer_text(first, "outcome"),
                                           answer_at(first, "winners"));
        builder_format(&text, "One vote ended: %s",
                       words_note(facts->scope, end, answer_text(first, "tie")));
    } else if (counts->passed == 0 || counts->passed == counts->decisions) {
        static const char *const texts[2][2] = {{"none", "all"}, {"neither", "both"}};
        builder_format(&text, "%" PRIu64 " votes ended, and %s passed", counts->decisions,
                       texts[counts->decisions == 2][counts->passed > 0]);
    } else {
        builder_format(&text,
                       "%" PRIu64 " votes ended: %" PRIu64 " passed, and %" PRIu64 " did not",
                       counts->decisions, counts->passed, counts->decisions - counts->passed);
    }
    if (unvoted > 0) {
        builder_format(&text, "; %s enacted without a vote",
                       phrase_count(facts->scope, unvoted, "proposal was", "proposals were"));
    }
    if (counts->straw > 0) {
        builder_format(&text, "; %s nobody",
                       phrase_count(facts->scope, counts->straw, "result of a straw poll binds",
                                    "results of straw polls bind"));
    }
    if (counts->cancelled > 0) {
        builder_format(&text, "; %s cancelled",
                       phrase_count(facts->scope, counts->cancelled, "poll was", "polls were"));
    }
    if (counts->imported > 0) {
        builder_format(
            &text, "; %s imported",
            phrase_count(facts->scope, counts->imported, "decision was", "decisions were"));
    }
    builder_add(&text, ".");
    return text.text;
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
    const char *by = phrase_title(report.scope, title);
    size_t others = answer_count(report, "superseded") - 1;
    struct builder text = builder_begin(report.scope);
    if (answer_is(old, "title", title)) {
        builder_format(&text, "A new decision on %s replaced the earlier one", by);
    } else {
        builder_format(&text, "%s replaced %s", by, title_of(old));
    }
    if (others > 0) {
        builder_format(&text, ", and %s replaced",
                       phrase_count(report.scope, others, "more earlier decision was",
                                    "more earlier decisions were"));
    }
    builder_add(&text, ".");
    return text.text;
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
        if (!answer_has(decision, "straw") &&
            !facts_is_imported(facts_poll(facts, answer_text(decision, "poll"), decision.scope))) {
            closest = answer_keep(facts->scope, decision);
            smallest = margin;
        }
    }
    return closest;
}

static const char *describe_closest(const struct facts *facts, struct answer decision)
{
    const char *title = phrase_title(facts->scope, lists_title(facts, decision));
    const char *support = words_support(answer_at(decision, "tally"));
    return facts->periods[PERIOD_NOW].decisions == 1
               ? scope_format(facts->scope, "The vote on %s was close: %s.", title, support)
               : scope_format(facts->scope, "The closest vote was on %s: %s.", title, support);
}

/* Returns the vote in which the most members took part, or a missing answer. */
static struct answer find_widest(struct answer report)
{
    size_t widest = SIZE_MAX;
    uint64_t most = 0;
    long_list_foreach (item, report, "decided") {
        if (is_vote(item) && (widest == SIZE_MAX || answer_u64(item, "voted") > most)) {
            widest = item_walk.count - 1;
            most = answer_u64(item, "voted");
        }
    }
    return long_list_item(answer_at(report, "decided"), widest, report.scope);
}

static const char *describe_widest(const struct facts *facts, struct answer decided)
{
    const char *voters =
        scope_format(facts->scope, "%" PRIu64 " of %s", answer_u64(decided, "voted"),
                     phrase_count(facts->scope, answer_u64(decided, "of"), "member", "members"));
    return facts->periods[PERIOD_NOW].decisions == 1
               ? scope_format(facts->scope, "%s voted on it.", voters)
               : scope_format(facts->scope, "The widest vote was on %s, with %s.",
                              title_of(decided), voters);
}

const char *summary_important(const struct facts *facts, struct answer report)
{
    struct answer closest = find_closest(facts);
    struct answer widest = find_widest(report);
    return answer_count(report, "superseded") > 0 ? describe_superseded(report)
           : closest.json != NULL                 ? describe_closest(facts, closest)
           : widest.json != NULL                  ? describe_widest(facts, widest)
                                                  : "No earlier decision lost its force.";
}

/* The sentences of the summary about votes. See summary.h. */
#include <string.h>

#include "common/json/convert.h"
#include "client/report/arithmetic.h"
#include "client/report/result/result.h"
#include "client/report/result/text.h"
#include "client/report/summary.h"

/* A vote was close if its support differs from the needed share by at most this many
 * thousandths. */
#define CLOSE_THOUSANDTHS 50u

/* --- What was decided --- */

/* Describes the outcome of a vote: "passed". */
static const char *outcome_text(const char *outcome)
{
    static const char *const texts[][2] = {
        {"passed", "passed"},
        {"failed", "failed"},
        {"no_quorum", "had no quorum"},
        {"rejected_by_veto", "was rejected by a veto"},
        {"to_revision", "goes back to its author"},
        {"experts_missing", "lacked the approval of experts"},
        {"tied", "ended in a tie"},
    };
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        if (strcmp(outcome, texts[i][0]) == 0) {
            return texts[i][1];
        }
    }
    return outcome;
}

/* Appends the outcome of a vote, and who won if it had several options. */
static void add_outcome(struct sentence *sentence, const json_t *decided)
{
    const json_t *winners = json_object_get(decided, "winners");
    if (json_array_size(winners) > 0) {
        sentence_add(sentence, " was decided for ");
        text_add_ids(sentence, winners);
    } else {
        sentence_add(sentence, " %s", outcome_text(convert_text(decided, "outcome")));
    }
    if (convert_text(decided, "tie")[0] != '\0') {
        sentence_add(sentence, " (%s)", convert_text(decided, "tie"));
    }
}

/* Returns the first decision that was voted on in the period, or NULL. */
static const json_t *first_vote(const json_t *decided)
{
    size_t i;
    const json_t *item;
    json_array_foreach(decided, i, item)
    {
        if (!convert_bool(item, "imported")) {
            return item;
        }
    }
    return NULL;
}

void summary_decided(const struct facts *facts, const json_t *report, struct sentence *sentence)
{
    const struct counts *counts = &facts->periods[PERIOD_NOW];
    const json_t *decided = json_object_get(report, "decided");
    const json_t *first = first_vote(decided);
    if (first == NULL) {
        sentence_add(sentence, "Nothing was decided");
    } else if (counts->decisions == 1) {
        sentence_add(sentence, "One vote ended: ");
        sentence_add_title(sentence, convert_text(first, "title"));
        add_outcome(sentence, first);
    } else if (counts->passed == 0 || counts->passed == counts->decisions) {
        static const char *const texts[2][2] = {{"none", "all"}, {"neither", "both"}};
        sentence_add(sentence, "%" PRIu64 " votes ended, and %s passed", counts->decisions,
                     texts[counts->decisions == 2][counts->passed > 0]);
    } else {
        sentence_add(sentence,
                     "%" PRIu64 " votes ended: %" PRIu64 " passed, and %" PRIu64 " did not",
                     counts->decisions, counts->passed, counts->decisions - counts->passed);
    }
    if (counts->cancelled > 0) {
        sentence_add(sentence, "; ");
        sentence_add_count(sentence, counts->cancelled, "poll was cancelled",
                           "polls were cancelled");
    }
    if (counts->imported > 0) {
        sentence_add(sentence, "; ");
        sentence_add_count(sentence, counts->imported, "decision was imported from minutes",
                           "decisions were imported from minutes");
    }
    sentence_add(sentence, ".");
}

/* --- What was important --- */

static const json_t *find_decided(const json_t *decided, const char *id)
{
    size_t i;
    const json_t *item;
    json_array_foreach(decided, i, item)
    {
        if (strcmp(convert_text(item, "id"), id) == 0) {
            return item;
        }
    }
    return NULL;
}

static void write_superseded(const json_t *decided, const json_t *superseded,
                             struct sentence *sentence)
{
    const json_t *first = json_array_get(superseded, 0);
    size_t others = json_array_size(superseded) - 1;
    const char *was = convert_text(first, "title");
    const char *is = convert_text(find_decided(decided, convert_text(first, "by")), "title");
    if (strcmp(was, is) == 0) {
        sentence_add(sentence, "A new decision on ");
        sentence_add_title(sentence, is);
        sentence_add(sentence, " replaced the earlier one");
    } else {
        sentence_add_title(sentence, is);
        sentence_add(sentence, " replaced ");
        sentence_add_title(sentence, was);
    }
    if (others > 0) {
        sentence_add(sentence, ", and ");
        sentence_add_count(sentence, others, "more earlier decision was replaced",
                           "more earlier decisions were replaced");
    }
    sentence_add(sentence, ".");
}

/* Returns by how many thousandths the support of a vote differs from the needed share, or
 * UINT64_MAX if its support did not decide, as with several options. */
static uint64_t margin_of(const json_t *decision)
{
    const json_t *tally = json_object_get(decision, "tally");
    const json_t *support = json_object_get(json_object_get(tally, "verdict"), "support");
    const json_t *pass = json_object_get(json_object_get(tally, "rule"), "pass");
    const char *outcome = convert_text(decision, "outcome");
    unsigned __int128 have = (unsigned __int128)convert_item_u64(support, 0) *
                             convert_item_u64(pass, 1);
    unsigned __int128 needed = (unsigned __int128)convert_item_u64(support, 1) *
                               convert_item_u64(pass, 0);
    unsigned __int128 whole = (unsigned __int128)convert_item_u64(support, 1) *
                              convert_item_u64(pass, 1);
    if (whole == 0 || result_has_options(tally) ||
        (strcmp(outcome, "passed") != 0 && strcmp(outcome, "failed") != 0)) {
        return UINT64_MAX;
    }
    return (uint64_t)((have > needed ? have - needed : needed - have) * 1000u / whole);
}

/* Returns the vote with the smallest margin, if that is small, or NULL. */
static const json_t *find_closest(const struct facts *facts, const json_t *decided)
{
    const json_t *closest = NULL;
    uint64_t smallest = CLOSE_THOUSANDTHS + 1;
    size_t i;
    const json_t *decision;
    json_array_foreach(facts->decisions, i, decision)
    {
        uint64_t margin = margin_of(decision);
        bool is_closer = margin < smallest &&
                         counts_has(&facts->periods[PERIOD_NOW], convert_u64(decision, "time"));
        const json_t *item = is_closer ? find_decided(decided, convert_text(decision, "id")) : NULL;
        if (item != NULL && !convert_bool(item, "imported")) {
            closest = decision;
            smallest = margin;
        }
    }
    return closest;
}

static void write_closest(const struct facts *facts, const json_t *decision,
                          struct sentence *sentence)
{
    const json_t *tally = json_object_get(decision, "tally");
    const json_t *proposal = facts_proposal(facts, convert_text(tally, "proposal"));
    const char *title = convert_text(proposal != NULL ? proposal : tally, "title");
    bool is_only = facts->periods[PERIOD_NOW].decisions == 1;
    sentence_add(sentence, is_only ? "The vote on " : "The closest vote was on ");
    sentence_add_title(sentence, title);
    sentence_add(sentence, is_only ? " was close" : "");
    sentence_add(sentence, ": ");
    arithmetic_add_support(sentence, tally);
    sentence_add(sentence, ".");
}

/* Returns the vote in which the most members took part. */
static const json_t *find_widest(const json_t *decided)
{
    const json_t *widest = NULL;
    size_t i;
    const json_t *item;
    json_array_foreach(decided, i, item)
    {
        if (!convert_bool(item, "imported") &&
            (widest == NULL || convert_u64(item, "voted") > convert_u64(widest, "voted"))) {
            widest = item;
        }
    }
    return widest;
}

static void write_widest(const struct facts *facts, const json_t *decision,
                         struct sentence *sentence)
{
    uint64_t voted = convert_u64(decision, "voted");
    uint64_t of = convert_u64(decision, "of");
    if (facts->periods[PERIOD_NOW].decisions == 1) {
        sentence_add(sentence, "%" PRIu64 " of ", voted);
        sentence_add_count(sentence, of, "member voted on it.", "members voted on it.");
    } else {
        sentence_add(sentence, "The widest vote was on ");
        sentence_add_title(sentence, convert_text(decision, "title"));
        sentence_add(sentence, ", with %" PRIu64 " of ", voted);
        sentence_add_count(sentence, of, "member.", "members.");
    }
}

void summary_important(const struct facts *facts, const json_t *report, struct sentence *sentence)
{
    const json_t *decided = json_object_get(report, "decided");
    const json_t *superseded = json_object_get(report, "superseded");
    const json_t *closest = find_closest(facts, decided);
    const json_t *widest = find_widest(decided);
    if (json_array_size(superseded) > 0) {
        write_superseded(decided, superseded, sentence);
    } else if (closest != NULL) {
        write_closest(facts, closest, sentence);
    } else if (widest != NULL) {
        write_widest(facts, widest, sentence);
    } else {
        sentence_add(sentence, "No earlier decision lost its force.");
    }
}

/* Writes the calculation behind the outcome of a question with several options. Released
 * texts must not change: see enum contest_wording. */
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

#include "governance/tally/contest.h"

/* A list of options is truncated when the text reaches LISTS_BYTES. The list of winners always has
 * space for WINNERS_BYTES, so that it names at least the first winner. */
#define LISTS_BYTES   292u
#define WINNERS_BYTES 128u
#define NOTE_BYTES    64u /* space for the list of options in a note on ties */

struct text {
    char *bytes;
    size_t size;
    size_t lists_end; /* at this size of the text, lists are truncated */
    enum contest_wording wording;
};

static void add(struct text *text, const char *format, ...) __attribute__((format(printf, 2, 3)));

static void add(struct text *text, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    int size =
        vsnprintf(text->bytes + text->size, CONTEST_TEXT_BYTES - text->size, format, arguments);
    va_end(arguments);
    ASSERT(size >= 0 && text->size + (size_t)size < CONTEST_TEXT_BYTES);
    text->size += (size_t)size;
}

static void add_id(struct text *text, struct slice id)
{
    add(text, "%.*s", (int)id.size, (const char *)id.data);
}

/* Returns whether the text has no space for more of a list. If so, writes how many options are left
 * out. */
static bool is_full(struct text *text, const char *separator, uint32_t left)
{
    if (text->size < text->lists_end) {
        return false;
    }
    add(text, "%s%" PRIu32 " more", separator, left);
    return true;
}

/* Writes "a 5, b 4, c 3", the option with the most votes first. */
static void add_votes(struct text *text, const struct contest *contest,
                      const struct contest_sums *sums, const struct slice *ids)
{
    contest_set shown = CONTEST_SET_EMPTY;
    for (uint32_t count = 0; count < contest->options; count++) {
        uint32_t best = CONTEST_OPTIONS_MAX;
        for (uint32_t i = 0; i < contest->options; i++) {
            bool more = best == CONTEST_OPTIONS_MAX || sums->votes[i] > sums->votes[best];
            best = !contest_set_has(&shown, i) && more ? i : best;
        }
        const char *separator = count == 0 ? "" : ", ";
        if (is_full(text, separator, contest->options - count)) {
            return;
        }
        add(text, "%s", separator);
        add_id(text, ids[best]);
        add(text, " %" PRIu64, sums->votes[best]);
        contest_set_add(&shown, best);
    }
}

/* Writes "b > a = c > d": the order of the options that passed. */
static void add_order(struct text *text, const struct contest_result *result,
                      const struct contest *contest, const struct slice *ids)
{
    uint32_t left = contest_set_count(&result->passes);
    uint32_t before = 0;
    for (uint32_t place = 1; left > 0; place++) {
        for (uint32_t i = 0; i < contest->options; i++) {
            if (result->order[i] != place) {
                continue;
            }
            const char *separator = before == 0 ? "" : before == place ? " = " : " > ";
            if (is_full(text, separator, left)) {
                return;
            }
            add(text, "%s", separator);
            add_id(text, ids[i]);
            before = place;
            left--;
        }
    }
}

/* Writes the options of a set, in the listed order: "b, c". */
static void add_set(struct text *text, const contest_set *options, const struct slice *ids)
{
    const char *separator = "";
    uint32_t left = contest_set_count(options);
    CONTEST_SET_EACH (i, options) {
        if (is_full(text, separator, left--)) {
            return;
        }
        add(text, "%s", separator);
        add_id(text, ids[i]);
        separator = ", ";
    }
}

/* Writes the options that did not pass, if others did: " (out: a)". */
static void add_out(struct text *text, const struct contest_result *result,
                    const struct contest *contest, const struct slice *ids)
{
    contest_set out = contest_set_all(contest->options);
    contest_set_remove_all(&out, &result->passes);
    if (!contest_set_is_empty(&result->passes) && !contest_set_is_empty(&out)) {
        add(text, " (out: ");
        add_set(text, &out, ids);
        add(text, ")");
    }
}

/* Writes the ids of result->leaders from index `begin` up to `end`. */
static void add_leaders(struct text *text, const struct contest_result *result, uint32_t begin,
                        uint32_t end, const struct slice *ids)
{
    for (uint32_t i = begin; i < end; i++) {
        const char *separator = i == begin ? "" : ", ";
        if (is_full(text, separator, end - i)) {
            return;
        }
        add(text, "%s", separator);
        add_id(text, ids[result->leaders[i]]);
    }
}

/* Writes the figures by which the options were compared. */
static void add_figures(struct text *text, const struct contest_result *result,
                        const struct contest *contest, const struct contest_sums *sums,
                        const struct slice *ids)
{
    const struct tally_rule *rule = contest->rule;
    if (rule->method == TALLY_STV) {
        add(text, "quota %" PRIu64 " of %" PRIu64, result->quota, result->of);
        return;
    }
    if (rule->method == TALLY_RANKED) {
        add_order(text, result, contest, ids);
        add_out(text, result, contest, ids);
        return;
    }
    add_votes(text, contest, sums, ids);
    if (sums->none > 0) {
        add(text, ", none %" PRIu64, sums->none);
    }
    add(text, " of %" PRIu64 ", pass %s %" PRIu32 "/%" PRIu32, result->of,
        rule->comparison == TALLY_GREATER ? ">" : ">=", rule->pass.numerator,
        rule->pass.denominator);
}

/* Ends the figures, and makes space for the winners. */
static void add_colon(struct text *text)
{
    add(text, text->size == 0 ? "" : ": ");
    if (text->size + WINNERS_BYTES > LISTS_BYTES) {
        text->lists_end = text->size + WINNERS_BYTES;
    }
}

static void add_tie(struct text *text, const struct contest_result *result, const struct slice *ids)
{
    ASSERT(result->tie_count > 0);
    const struct contest_tie *tie = &result->ties[result->tie_count - 1];
    add_set(text, &tie->options, ids);
    add(text, " tied for %u seat%s", tie->seats, tie->seats == 1 ? "" : "s");
}

/* Writes the leaders. Later wordings list the options that were elected without the quota
 * separately. These are always the last leaders. */
static void add_winners(struct text *text, const struct contest_result *result,
                        const struct contest *contest, const struct slice *ids)
{
    uint32_t count = result->leader_count;
    uint32_t reached = count;
    while (text->wording >= CONTEST_WORDING_TIES && contest->rule->method == TALLY_STV &&
           reached > 0 && !contest_has_quota(result, result->leaders[reached - 1])) {
        reached--;
    }
    if (reached == 0 && count > 0) {
        add(text, " not reached");
    }
    add_colon(text);
    add_leaders(text, result, 0, reached, ids);
    if (reached > 0 && reached < count) {
        add(text, "; without the quota: ");
        text->lists_end = text->size + WINNERS_BYTES;
    }
    add_leaders(text, result, reached, count, ids);
}

/* --- Notes on ties --- */

static void add_note(struct text *text, const char *words, const contest_set *options,
                     const struct slice *ids)
{
    add(text, "; %s ", words);
    text->lists_end = text->size + NOTE_BYTES;
    add_set(text, options, ids);
}

/* Names the last resolved tie that may have changed the winners, and counts the other such ties.
 * Returns false if there is none. */
static bool add_broken_ties(struct text *text, const struct contest_result *result,
                            const struct contest *contest, const struct slice *ids)
{
    const struct contest_tie *last = NULL;
    uint32_t count = 0;
    for (uint32_t i = 0; i < result->tie_count; i++) {
        if (contest_tie_matters(result, contest, &result->ties[i])) {
            last = &result->ties[i];
            count++;
        }
    }
    if (last == NULL) {
        return false;
    }
    add_note(text,
             last->by == CONTEST_BY_LISTED ? "the listed order broke a tie of"
                                           : "an earlier stage broke a tie of",
             &last->options, ids);
    if (count > 1) {
        add(text, " (the last of %" PRIu32 " ties)", count);
    }
    return true;
}

/* Names the options that reach the pass share, but fail because the votes for and against them are
 * equal. */
static void add_even_votes(struct text *text, const struct contest_result *result,
                           const struct contest *contest, const struct contest_sums *sums,
                           const struct slice *ids)
{
    const struct tally_rule *rule = contest->rule;
    bool has_none = rule->method == TALLY_RANKED && rule->has_none;
    bool has_free_seat = rule->method == TALLY_APPROVAL && result->leader_count < contest->seats;
    contest_set even = CONTEST_SET_EMPTY;
    for (uint32_t i = 0; (has_none || has_free_seat) && i < contest->options; i++) {
        uint64_t votes = has_none ? sums->pairs[i][contest->options] : sums->votes[i];
        uint64_t of = has_none ? votes + sums->pairs[contest->options][i] : result->of;
        if (votes > 0 && votes >= sums->none && !contest_set_has(&result->passes, i) &&
            !contest_set_has(&contest->withdrawn, i) &&
            tally_share_reaches(votes, of, rule->pass, rule->comparison)) {
            contest_set_add(&even, i);
        }
    }
    if (!contest_set_is_empty(&even)) {
        add_note(text, "a tie does not pass:", &even, ids);
    }
}

/* --- The whole text --- */

static void add_all(struct text *text, const struct contest_result *result,
                    const struct contest *contest, const struct contest_sums *sums,
                    const struct slice *ids)
{
    ASSERT(result != NULL && contest != NULL && sums != NULL && ids != NULL);
    char gate[TALLY_TEXT_BYTES];
    enum tally_outcome outcome = result->verdict.outcome;
    if (outcome == TALLY_NO_QUORUM || outcome == TALLY_CANCELLED || outcome == TALLY_NOT_OPENED) {
        tally_explain(&result->verdict, contest->rule, gate);
        add(text, "%s", gate);
        return;
    }
    if (contest->rule->method == TALLY_STV && result->stage_count == 0 && outcome != TALLY_FAILED) {
        add(text, "counted when the poll closes");
        return;
    }
    add_figures(text, result, contest, sums, ids);
    if (outcome == TALLY_FAILED) {
        add_colon(text);
        add(text, "none of the options");
    } else if (outcome == TALLY_TIED) {
        add_colon(text);
        add_tie(text, result, ids);
    } else {
        add_winners(text, result, contest, ids);
    }
    if (outcome != TALLY_FAILED && outcome != TALLY_TIED && outcome != TALLY_PASSED) {
        tally_explain(&result->verdict, contest->rule, gate);
        add(text, ", but %s", gate);
    }
    if (!contest_set_is_empty(&contest->removed)) {
        add_note(text, "removed, and so without a seat:", &contest->removed, ids);
    } else if (text->wording >= CONTEST_WORDING_TIES && outcome != TALLY_TIED &&
               !add_broken_ties(text, result, contest, ids)) {
        add_even_votes(text, result, contest, sums, ids);
    }
}

void contest_explain(const struct contest_result *result, const struct contest *contest,
                     const struct contest_sums *sums, const struct slice *ids,
                     enum contest_wording wording, char bytes[CONTEST_TEXT_BYTES])
{
    ASSERT(wording >= CONTEST_WORDING_STORED && wording <= CONTEST_WORDING_LATEST);
    struct text text = {.bytes = bytes, .lists_end = LISTS_BYTES, .wording = wording};
    bytes[0] = '\0';
    add_all(&text, result, contest, sums, ids);
}

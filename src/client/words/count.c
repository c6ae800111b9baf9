/* See count.h. */
#include "client/words/count.h"

#include <string.h>

#include "client/answer/phrase.h"
#include "client/words/name.h"
#include "client/words/words.h"
#include "common/base/numbers.h"

bool result_has_options(struct answer tally)
{
    return answer_count(tally, "options") > 0;
}

bool result_is(struct answer tally, const char *method)
{
    return answer_is(tally, "method", method);
}

const char *result_title(struct answer tally, const char *id)
{
    answer_foreach (option, tally, "options") {
        if (answer_is(option, "id", id)) {
            return answer_text(option, "title");
        }
    }
    if (strcmp(id, RESULT_NONE) != 0) {
        return "";
    }
    return answer_is(tally, "none", "None of these") ? words_say(tally.scope, "builtin.none")
                                                     : answer_text(tally, "none");
}

/* Compares without regard to spaces, and to the case of ASCII letters. */
static bool is_same_title(const char *one, const char *other)
{
    for (;; one++, other++) {
        one += strspn(one, " ");
        other += strspn(other, " ");
        if (slice_lower_case((uint8_t)*one) != slice_lower_case((uint8_t)*other)) {
            return false;
        }
        if (*one == '\0') {
            return true;
        }
    }
}

/* Two members of one name are told apart as elsewhere. Other options get their ids. */
static const char *tell_apart(struct answer tally, const char *id, const char *title)
{
    answer_foreach (option, tally, "options") {
        if (answer_is(option, "id", id) && answer_has(option, "member")) {
            const char *name =
                words_name(tally.scope, WORDS_SUBJECT, answer_text(option, "member"));
            if (!answer_is(option, "member", name) && strlen(name) > strlen(title) &&
                strncmp(name, title, strlen(title)) == 0) {
                return name;
            }
        }
    }
    return words_note(tally.scope, title, id);
}

const char *result_name(struct answer tally, const char *id)
{
    const char *title = result_title(tally, id);
    if (title[0] == '\0') {
        /* An election has seated this member instead. */
        return words_name(tally.scope, WORDS_MEMBER, id);
    }
    answer_foreach (other, tally, "options") {
        if (!answer_is(other, "id", id) && is_same_title(title, answer_text(other, "title"))) {
            return tell_apart(tally, id, title);
        }
    }
    return title;
}

/* --- Figures --- */

struct result_votes result_answered(struct answer tally, const char *answer)
{
    struct answer own = answer_field(tally, answer);
    struct answer carried = answer_field(answer_at(tally, "carried"), answer);
    return (struct result_votes){.heads = answer_u64(own, "0") + answer_u64(carried, "0"),
                                 .weight = answer_u64(own, "1") + answer_u64(carried, "1"),
                                 .carried = answer_u64(carried, "0")};
}

bool result_is_weighted(struct answer tally)
{
    return answer_u64(tally, "roll.heads") != answer_u64(tally, "roll.weight");
}

static uint64_t figure_of(struct answer figures, const char *id)
{
    return answer_u64(answer_field(figures, id), "");
}

uint64_t result_voted(struct answer tally)
{
    if (answer_has(tally, "uncounted")) {
        return answer_u64(tally, "ballots");
    }
    return answer_u64(tally, "yes.0") + answer_u64(tally, "no.0") + answer_u64(tally, "abstain.0") +
           answer_u64(tally, "scored.0");
}

uint64_t result_none(struct answer tally)
{
    if (answer_at(tally, "result.none").json != NULL) {
        return answer_u64(tally, "result.none");
    }
    /* Polls from before version 8 have no such figure. It follows if a voter can approve only one
     * option. */
    const bool is_single = answer_u64(tally, "rule.most") == 1 ||
                           answer_count(tally, "options") == 1;
    if (!result_is(tally, "approval") || !is_single || !answer_has(tally, "none")) {
        return 0;
    }
    uint64_t left = result_answered(tally, "scored").weight;
    answer_foreach (option, tally, "options") {
        left -= min_u64(left,
                        figure_of(answer_at(tally, "result.approvals"), answer_text(option, "id")));
    }
    return left;
}

bool result_none_wins(struct answer tally)
{
    const uint64_t none = answer_u64(tally, "result.none");
    answer_foreach (option, tally, "options") {
        if (!answer_has(option, "withdrawn") &&
            result_votes(tally, answer_text(option, "id")) > none) {
            return false;
        }
    }
    return none > 0;
}

uint64_t result_votes(struct answer tally, const char *id)
{
    if (strcmp(id, RESULT_NONE) == 0) {
        return result_none(tally);
    }
    const char *path = result_is(tally, "approval") ? "result.approvals"
                       : result_is(tally, "score")  ? "result.sums"
                                                    : "result.first";
    return figure_of(answer_at(tally, path), id);
}

uint64_t result_carried(struct answer tally, const char *id)
{
    return figure_of(answer_at(tally, "carried.votes"), id);
}

uint64_t result_pair(struct answer tally, const char *first, const char *second)
{
    return figure_of(answer_field(answer_at(tally, "result.pairs"), first), second);
}

uint64_t result_least(struct answer share, uint64_t of)
{
    unsigned __int128 wanted = (unsigned __int128)of * answer_u64(share, "0");
    uint64_t parts = answer_u64(share, "1");
    if (parts == 0) {
        return 0;
    }
    return (uint64_t)(answer_is(share, "2", ">") ? wanted / parts + 1
                                                 : (wanted + parts - 1) / parts);
}

uint64_t result_needed(struct answer tally)
{
    struct answer pass = answer_at(tally, "rule.pass");
    if (answer_u64(pass, "1") == 0) {
        return 0; /* denominator 0: no valid policy has it, but the answer is not trusted */
    }
    uint64_t answered = answer_u64(tally, "scored.1") + answer_u64(tally, "carried.scored.1");
    uint64_t needed = result_least(pass, answer_u64(tally, "result.of"));
    bool asks_half = 2 * answer_u64(pass, "0") >= answer_u64(pass, "1");
    needed = needed == 0 ? 1 : needed; /* zero support never passes */
    /* If at least half is needed, a tie between the votes for and against an option fails. */
    bool is_equal = result_is(tally, "approval") && asks_half && 2 * needed == answered;
    return max_u64(is_equal ? needed + 1 : needed, answer_u64(tally, "result.none") + 1);
}

/* --- Stages of an stv count --- */

static struct answer last_votes(struct answer tally)
{
    struct answer stages = answer_at(tally, "result.stages");
    return answer_at(answer_item(stages, answer_count(stages, "") - 1), "votes");
}

bool result_lacks_quota(struct answer tally, const char *id)
{
    return answer_contains(tally, "result.leading", id) &&
           figure_of(last_votes(tally), id) / PHRASE_VOTE_UNITS < answer_u64(tally, "result.quota");
}

const char *result_transferred(struct answer stage, const char *kind)
{
    static const char of[] = " of ";
    const char *what = answer_text(stage, "what");
    size_t size = strlen(kind);
    bool is_kind = strncmp(what, kind, size) == 0 && strncmp(what + size, of, strlen(of)) == 0;
    return is_kind ? what + size + strlen(of) : NULL;
}

/* --- Order --- */

static bool has_id(const struct result_ids *ids, const char *id)
{
    for (size_t i = 0; i < ids->count; i++) {
        if (strcmp(ids->ids[i], id) == 0) {
            return true;
        }
    }
    return false;
}

/* Adds an id. Returns false if it is already in `ids`, or if `ids` is full. */
static bool add_id(struct result_ids *ids, const char *id)
{
    if (ids->count == RESULT_IDS_MAX || id[0] == '\0' || has_id(ids, id)) {
        return false;
    }
    ids->ids[ids->count++] = id;
    return true;
}

static void add_all(struct result_ids *ids, struct answer list)
{
    answer_foreach (id, list, "") {
        (void)add_id(ids, answer_text(id, ""));
    }
}

/* Adds the options that have an entry in `votes` and are not `excluded`, the one with the most
 * votes first. */
static void add_by_votes(struct answer tally, struct answer votes,
                         const struct result_ids *excluded, struct result_ids *ids)
{
    size_t begin = ids->count;
    answer_foreach (option, tally, "options") {
        const char *id = answer_text(option, "id");
        size_t at = ids->count;
        if (answer_field(votes, id).json == NULL || has_id(excluded, id) || !add_id(ids, id)) {
            continue;
        }
        for (; at > begin && figure_of(votes, ids->ids[at - 1]) < figure_of(votes, id); at--) {
            ids->ids[at] = ids->ids[at - 1];
        }
        ids->ids[at] = id;
    }
}

void result_order(struct answer tally, struct result_ids *ids)
{
    ASSERT(ids != NULL);
    struct answer stages = answer_at(tally, "result.stages");
    struct result_ids excluded = {0}; /* options that an stv count excluded, the last first */
    for (size_t i = answer_count(stages, ""); i > 0; i--) {
        const char *id = result_transferred(answer_item(stages, i - 1), "exclusion");
        (void)add_id(&excluded, id == NULL ? "" : id);
    }
    *ids = (struct result_ids){0};
    add_all(ids, answer_at(tally, "result.leading"));
    answer_foreach (place, tally, "result.order") {
        add_all(ids, place);
    }
    add_by_votes(tally, last_votes(tally), &excluded, ids);
    for (size_t i = 0; i < excluded.count; i++) {
        (void)add_id(ids, excluded.ids[i]);
    }
    add_by_votes(tally, answer_at(tally, "result.approvals"), &excluded, ids);
    add_by_votes(tally, answer_at(tally, "result.sums"), &excluded, ids);
    add_by_votes(tally, answer_at(tally, "result.first"), &excluded, ids);
    answer_foreach (option, tally, "options") {
        (void)add_id(ids, answer_text(option, "id"));
    }
}

/* --- Ties --- */

struct answer result_open_tie(struct answer tally)
{
    answer_foreach (tie, tally, "result.ties") {
        if (answer_is(tie, "by", "nobody")) {
            return tie;
        }
    }
    return answer_borrow(tally.scope, NULL);
}

static bool has_share(struct answer tally, uint64_t votes, uint64_t of)
{
    return votes > 0 && answer_u64(tally, "rule.pass.1") > 0 &&
           votes >= result_least(answer_at(tally, "rule.pass"), of);
}

static bool has_even_votes(struct answer tally, const char *id)
{
    if (result_is(tally, "ranked")) {
        const uint64_t above = result_pair(tally, id, RESULT_NONE);
        return above == result_pair(tally, RESULT_NONE, id) && has_share(tally, above, 2 * above);
    }
    const uint64_t votes = result_votes(tally, id);
    return votes >= answer_u64(tally, "result.none") &&
           has_share(tally, votes, answer_u64(tally, "result.of"));
}

bool result_fails_by_tie(struct answer tally)
{
    if (answer_count(tally, "result.leading") > 0) {
        return false; /* it failed for another reason, such as a winner who was removed */
    }
    answer_foreach (option, tally, "options") {
        if (!answer_has(option, "withdrawn") && has_even_votes(tally, answer_text(option, "id"))) {
            return true;
        }
    }
    return !result_has_options(tally) && has_share(tally, answer_u64(tally, "verdict.support.0"),
                                                   answer_u64(tally, "verdict.support.1"));
}

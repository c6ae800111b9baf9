/* See agreement.h. independence.c has agreement_independence. */
#include "client/report/insight/agreement.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/memory.h"
#include "client/report/insight/chance.h"
#include "client/report/compose.h"

void agreement_add(struct agreement *agreement, bool is_same, uint64_t have, uint64_t of)
{
    ASSERT(have <= of && of > 0);
    uint64_t share = (uint64_t)((unsigned __int128)have * AGREEMENT_ONE / of);
    agreement->questions++;
    agreement->same += is_same;
    agreement->average += share;
    agreement->variance += share * (AGREEMENT_ONE - share) / AGREEMENT_ONE;
}

uint64_t agreement_average(const struct agreement *agreement)
{
    /* Add 1 for each question, because agreement_add rounded its p down. */
    uint64_t sum = agreement->average + agreement->questions;
    return (sum + AGREEMENT_ONE / 20) / (AGREEMENT_ONE / 10);
}

/* Returns by how much `same` exceeds its mean, times AGREEMENT_ONE. Returns 0 if it does not. */
static uint64_t excess(const struct agreement *agreement)
{
    uint64_t same = agreement->same * AGREEMENT_ONE;
    uint64_t average = agreement->average + agreement->questions;
    return same > average ? same - average : 0;
}

/* Returns whether `same` is at least two standard deviations above its mean. A lower value has a
 * probability above 1/60, so it cannot be significant: 1/60 is the threshold for three pairs, and
 * more pairs have a lower threshold. */
static bool is_high(const struct agreement *agreement)
{
    unsigned __int128 difference = excess(agreement);
    return difference > 0 &&
           difference * difference >= (unsigned __int128)4 * agreement->variance * AGREEMENT_ONE;
}

/* --- Pairs --- */

/* A member whose answers are compared. */
struct row {
    size_t member;    /* the number of the member in `votes` */
    uint64_t answers; /* how many questions the member answered */
};

struct pair {
    size_t members[2];
    struct agreement agreement;
    uint64_t chance; /* the result of chance_of_pair */
};

struct pairs {
    const struct votes *votes;
    struct row *rows;
    size_t row_count;
    size_t voters;           /* members who answered at least one question */
    uint32_t *answers;       /* a matrix of answers: one row for each of `rows` */
    struct agreement *parts; /* for each question, the mean and variance that it adds to a pair */
    uint64_t *shares;        /* for each question, the share of pairs that agree on it */
    uint64_t *work;          /* scratch space of chance_of_pair */
    uint64_t compared;       /* pairs with at least one question in common */
    struct pair best[AGREEMENT_PAIRS_SHOWN];
    size_t best_count;
};

/* Returns how many members can be compared within AGREEMENT_STEPS_MAX. */
static size_t rows_max(size_t questions)
{
    size_t count = AGREEMENT_MEMBERS_MAX;
    while (count > 2 && votes_pairs(count) * questions > AGREEMENT_STEPS_MAX) {
        count--;
    }
    return count;
}

/* Inserts a row into `rows`, after those with at least as many answers. If there are `max` rows
 * already, drops the last one. */
static void add_row(struct pairs *pairs, struct row row, size_t max)
{
    size_t at = pairs->row_count;
    for (; at > 0 && pairs->rows[at - 1].answers < row.answers; at--) {
        pairs->rows[at] = pairs->rows[at - 1];
    }
    pairs->rows[at] = row;
    pairs->row_count += pairs->row_count < max;
}

/* Chooses the members with the most answers, and copies their answers. */
static bool choose_rows(struct pairs *pairs, size_t members)
{
    const struct votes *votes = pairs->votes;
    size_t max = rows_max(votes->count);
    pairs->rows = memory_allocate_zeroed(max + 1, sizeof *pairs->rows);
    pairs->parts = memory_allocate_zeroed(votes->count + 1, sizeof *pairs->parts);
    pairs->shares = memory_allocate_zeroed(votes->count + 1, sizeof *pairs->shares);
    pairs->work = memory_allocate_zeroed(2 * votes->count + 1, sizeof *pairs->work);
    if (pairs->rows == NULL || pairs->parts == NULL || pairs->shares == NULL ||
        pairs->work == NULL) {
        return false;
    }
    for (size_t i = 0; i < members; i++) {
        struct row row = {.member = i};
        for (size_t j = 0; j < votes->count; j++) {
            row.answers += votes_get(&votes->questions[j], i) != ANSWER_NONE;
        }
        if (row.answers > 0) {
            pairs->voters++;
            add_row(pairs, row, max);
        }
    }
    pairs->answers = memory_allocate(pairs->row_count * votes->count * sizeof(uint32_t) + 1);
    for (size_t i = 0; pairs->answers != NULL && i < pairs->row_count; i++) {
        for (size_t j = 0; j < votes->count; j++) {
            pairs->answers[i * votes->count + j] =
                votes_get(&votes->questions[j], pairs->rows[i].member);
        }
    }
    for (size_t j = 0; j < votes->count; j++) {
        const struct votes_question *question = &votes->questions[j];
        if (question->voters > 1) {
            agreement_add(&pairs->parts[j], false, question->same, votes_pairs(question->voters));
            pairs->shares[j] = chance_share(question->same, votes_pairs(question->voters));
        }
    }
    return pairs->answers != NULL;
}

/* Compares the answers of two rows. */
static struct agreement compare_answers(const struct pairs *pairs, size_t first, size_t second)
{
    size_t count = pairs->votes->count;
    const uint32_t *a = pairs->answers + first * count;
    const uint32_t *b = pairs->answers + second * count;
    struct agreement sum = {0};
    for (size_t i = 0; i < count; i++) {
        if (a[i] != ANSWER_NONE && b[i] != ANSWER_NONE) {
            sum.questions++;
            sum.same += a[i] == b[i];
            sum.average += pairs->parts[i].average;
            sum.variance += pairs->parts[i].variance;
        }
    }
    return sum;
}

/* Returns the probability that two rows agree so often by chance, or CHANCE_ONE if their agreement
 * is too low to stand out. */
static uint64_t chance_of_pair(const struct pairs *pairs, size_t first, size_t second,
                               const struct agreement *agreement)
{
    size_t questions = pairs->votes->count;
    const uint32_t *a = pairs->answers + first * questions;
    const uint32_t *b = pairs->answers + second * questions;
    size_t count = 0;
    /* A low agreement cannot be significant, so skip the costly exact test. */
    if (pairs->row_count > 2 && !is_high(agreement)) {
        return CHANCE_ONE;
    }
    for (size_t i = 0; i < questions; i++) {
        if (a[i] != ANSWER_NONE && b[i] != ANSWER_NONE) {
            pairs->work[count++] = pairs->shares[i];
        }
    }
    return chance_of(pairs->work, count, agreement->same, pairs->work + count);
}

/* Orders pairs by how unusual their agreement is. Returns whether `first` comes before `second`:
 * the lower probability comes first, then the larger distance from the mean in standard deviations,
 * then the larger number of questions. */
static bool is_before(const struct pair *first, const struct pair *second)
{
    const struct agreement *a = &first->agreement;
    const struct agreement *b = &second->agreement;
    if (first->chance != second->chance) {
        return first->chance < second->chance;
    }
    unsigned __int128 above_a = excess(a);
    unsigned __int128 above_b = excess(b);
    above_a *= above_a * b->variance;
    above_b *= above_b * a->variance;
    return above_a != above_b ? above_a > above_b : a->questions > b->questions;
}

/* Inserts a pair into the sorted list `best`, after equal pairs. If the list is full, drops the
 * last pair. */
static void add_best(struct pairs *pairs, const struct pair *pair)
{
    size_t at = pairs->best_count;
    while (at > 0 && is_before(pair, &pairs->best[at - 1])) {
        at--;
    }
    if (at == AGREEMENT_PAIRS_SHOWN) {
        return;
    }
    pairs->best_count += pairs->best_count < AGREEMENT_PAIRS_SHOWN;
    for (size_t i = pairs->best_count - 1; i > at; i--) {
        pairs->best[i] = pairs->best[i - 1];
    }
    pairs->best[at] = *pair;
}

/* Compares all pairs. Returns the number of pairs whose agreement is unlikely by chance. */
static uint64_t compare_all(struct pairs *pairs)
{
    uint64_t out = 0;
    uint64_t cases = votes_pairs(pairs->row_count);
    for (size_t i = 0; i < pairs->row_count; i++) {
        for (size_t j = i + 1; j < pairs->row_count; j++) {
            struct pair pair = {.agreement = compare_answers(pairs, i, j)};
            size_t a = pairs->rows[i].member;
            size_t b = pairs->rows[j].member;
            pair.members[0] = a < b ? a : b;
            pair.members[1] = a < b ? b : a;
            pairs->compared += pair.agreement.questions > 0;
            if (excess(&pair.agreement) > 0) {
                pair.chance = chance_of_pair(pairs, i, j, &pair.agreement);
                out += chance_is_rare(pair.chance, cases);
                add_best(pairs, &pair);
            }
        }
    }
    return out;
}

static const char *id_of(const struct pairs *pairs, size_t member)
{
    return names_text(pairs->votes->members, member, pairs->votes->scope);
}

/* --- Groups --- */

/* A row of the matrix of answers. Sorting these puts rows with the same answers together. */
struct sorted {
    const uint32_t *answers;
    size_t count;
    size_t row;
};

static int compare_sorted(const void *first, const void *second)
{
    const struct sorted *a = first;
    const struct sorted *b = second;
    int order = memcmp(a->answers, b->answers, a->count * sizeof *a->answers);
    return order != 0 ? order : (a->row > b->row) - (a->row < b->row);
}

/* Adds the group of `count` members in `rows` if their agreement is unlikely by chance. Larger
 * groups come first. */
static bool add_group(const struct pairs *pairs, json_t *groups, const struct sorted *rows,
                      size_t count)
{
    size_t place = 0;
    struct agreement agreement = compare_answers(pairs, rows[0].row, rows[1].row);
    uint64_t chance = chance_of_pair(pairs, rows[0].row, rows[1].row, &agreement);
    if (!chance_is_rare(chance, votes_pairs(pairs->row_count))) {
        return true;
    }
    json_t *members = json_array();
    bool good = members != NULL;
    for (size_t i = 0; good && i < count; i++) {
        const char *id = id_of(pairs, pairs->rows[rows[i].row].member);
        good = json_array_append_new(members, json_string(id)) == 0;
    }
    while (place < json_array_size(groups) &&
           json_array_size(json_object_get(json_array_get(groups, place), "members")) >= count) {
        place++;
    }
    if (!good) {
        json_decref(members);
        return false;
    }
    return json_array_insert_new(groups, place,
                                 json_pack("{s:o, s:I, s:I}", "members", members, "of",
                                           (json_int_t)agreement.questions, "average_tenths",
                                           (json_int_t)agreement_average(&agreement))) == 0;
}

/* Returns the groups of three or more members with the same answers to all questions. */
static json_t *write_groups(const struct pairs *pairs)
{
    size_t count = pairs->row_count;
    size_t questions = pairs->votes->count;
    json_t *groups = json_array();
    struct sorted *rows = memory_allocate((count + 1) * sizeof *rows);
    bool good = groups != NULL && rows != NULL;
    for (size_t i = 0; good && i < count; i++) {
        rows[i] = (struct sorted){pairs->answers + i * questions, questions, i};
    }
    if (good) {
        qsort(rows, count, sizeof *rows, compare_sorted);
    }
    for (size_t first = 0, next = 0; good && first < count; first = next) {
        while (next < count && memcmp(rows[next].answers, rows[first].answers,
                                      questions * sizeof *rows->answers) == 0) {
            next++;
        }
        good = next - first < AGREEMENT_GROUP_MIN ||
               add_group(pairs, groups, rows + first, next - first);
    }
    memory_free(rows);
    if (!good) {
        json_decref(groups);
        return NULL;
    }
    return groups;
}

static json_t *write_pairs(const struct pairs *pairs, uint64_t out)
{
    json_t *items = json_array();
    bool good = items != NULL;
    for (size_t i = 0; good && i < pairs->best_count; i++) {
        const struct pair *pair = &pairs->best[i];
        const struct agreement *agreement = &pair->agreement;
        good = json_array_append_new(
                   items, json_pack("{s:[s, s], s:I, s:I, s:I, s:b}", "members",
                                    id_of(pairs, pair->members[0]), id_of(pairs, pair->members[1]),
                                    "same", (json_int_t)agreement->same, "of",
                                    (json_int_t)agreement->questions, "average_tenths",
                                    (json_int_t)agreement_average(agreement), "stands_out",
                                    chance_is_rare(pair->chance, votes_pairs(pairs->row_count)))) ==
               0;
    }
    json_t *groups = good ? write_groups(pairs) : NULL;
    if (groups == NULL) {
        json_decref(items);
        return NULL;
    }
    return json_pack("{s:I, s:I, s:I, s:I, s:o, s:o}", "members", (json_int_t)pairs->row_count,
                     "of", (json_int_t)pairs->voters, "pairs", (json_int_t)pairs->compared,
                     "stand_out", (json_int_t)out, "groups", groups, "items", items);
}

json_t *agreement_pairs(const struct votes *votes, size_t members)
{
    ASSERT(votes != NULL && members <= names_count(votes->members));
    struct pairs pairs = {.votes = votes};
    json_t *written = NULL;
    if (choose_rows(&pairs, members)) {
        uint64_t out = compare_all(&pairs);
        written = write_pairs(&pairs, out);
    }
    memory_free(pairs.rows);
    memory_free(pairs.parts);
    memory_free(pairs.shares);
    memory_free(pairs.work);
    memory_free(pairs.answers);
    return written;
}

/* --- The majority --- */

/* Returns whether the voters differed, and one answer was more frequent than any other. */
static bool has_majority(const struct votes_question *question)
{
    return question->top != ANSWER_NONE && question->most < question->voters;
}

/* Compares the answers of a member with the most frequent ones. Sets `chance` to the probability of
 * always giving the most frequent answer by chance: the product of the shares of these answers. */
static struct agreement compare_with_majority(const struct votes *votes, size_t member,
                                              uint64_t *chance)
{
    struct agreement sum = {0};
    *chance = CHANCE_ONE;
    for (size_t i = 0; i < votes->count; i++) {
        const struct votes_question *question = &votes->questions[i];
        uint32_t answer = votes_get(question, member);
        if (answer != ANSWER_NONE && has_majority(question)) {
            uint64_t share = chance_share(question->most, question->voters);
            agreement_add(&sum, answer == question->top, question->most, question->voters);
            *chance = (uint64_t)((unsigned __int128)*chance * share / CHANCE_SHARE_ONE);
        }
    }
    return sum;
}

json_t *agreement_majority(const struct votes *votes, size_t members)
{
    ASSERT(votes != NULL && members <= names_count(votes->members));
    struct answer items = compose_array(votes->scope);
    uint64_t questions = 0;
    for (size_t i = 0; i < votes->count; i++) {
        questions += has_majority(&votes->questions[i]);
    }
    for (size_t i = 0; i < members; i++) {
        uint64_t chance;
        struct agreement sum = compare_with_majority(votes, i, &chance);
        if (sum.questions > 0 && sum.same == sum.questions && chance_is_rare(chance, members)) {
            struct scope round = {.parent = votes->scope};
            compose_add_long(items,
                             PARAMS(param_text("member", names_text(votes->members, i, &round)),
                                    param_number("of", sum.questions),
                                    param_number("average_tenths", agreement_average(&sum))));
            scope_clear(&round);
        }
    }
    return json_pack("{s:I, s:I, s:O}", "questions", (json_int_t)questions, "members",
                     (json_int_t)members, "items", items.json);
}

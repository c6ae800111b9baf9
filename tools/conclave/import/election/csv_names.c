/* Checks the candidates' names in the cells of a table. Two spellings of a name would split the
 * votes of one candidate. See csv_table.h. */
#include "import/election/csv_table.h"
#include "import/election/scan.h"
#include "import/minutes_value.h"
#include "client/report/rationales/words.h"

/* Above this number of candidates, similar names are not reported, because most are write-ins. */
#define SIMILAR_MAX 32u

/* --- Names that look the same --- */

/* Copies a name without the punctuation that people add or forget. "C++" and "C#" keep theirs. */
static void copy_bare(char bare[CSV_NAME_BYTES], const char *name)
{
    for (; *name != '\0'; name++) {
        if (strchr(".,'\"*_-", *name) == NULL) {
            *bare++ = *name;
        }
    }
    *bare = '\0';
}

/* Returns the sum of the folded letters of a name, which is equal for names that look the same. */
static uint32_t sum_of_letters(const char *name)
{
    struct words words = {slice_of_text(name)};
    struct word word;
    uint32_t sum = 0;
    while (words_next(&words, &word)) {
        for (uint32_t i = 0; i < word.size; i++) {
            sum += (uint32_t)(uint8_t)word.text[i] * (uint8_t)word.text[i];
        }
    }
    return sum;
}

static void check_spellings(struct csv_table *table)
{
    struct election *election = table->election;
    uint32_t sums[ELECTION_CANDIDATES_MAX];
    for (uint32_t i = 0; i < election->candidate_count && !election_has_enough_problems(election);
         i++) {
        const char *name = election->candidates[i].name;
        char bare[CSV_NAME_BYTES];
        char other[CSV_NAME_BYTES];
        copy_bare(bare, name);
        sums[i] = sum_of_letters(name);
        for (uint32_t j = 0; j < i; j++) {
            /* Skip names that begin with a digit, because without its punctuation "1.5" would equal
             * "15". */
            if (sums[j] != sums[i] || (name[0] >= '0' && name[0] <= '9')) {
                continue;
            }
            copy_bare(other, election->candidates[j].name);
            if (words_look_same(bare, other)) {
                (void)csv_table_refuse(
                    table,
                    "\"%s\" and \"%s\" differ only in signs, case or Unicode form: spell the "
                    "candidate in one way. If they are two, name the columns with --%s",
                    election->candidates[j].name, name, csv_option_of(table->chosen->role));
                break;
            }
        }
    }
}

/* --- Similar names --- */

/* Returns whether `part` is the first or the last words of `whole`: "Pell" of "Bo Pell". */
static bool is_part(const char *part, const char *whole)
{
    size_t size = strlen(part);
    size_t all = strlen(whole);
    return size < all && ((strncmp(part, whole, size) == 0 && strchr(" ,", whole[size]) != NULL) ||
                          (strcmp(part, whole + all - size) == 0 && whole[all - size - 1] == ' '));
}

static bool is_small(char letter)
{
    return letter >= 'a' && letter <= 'z';
}

/* Returns whether `typed` is `name` without one letter, or with two letters swapped. */
static bool is_typo(const char *typed, const char *name)
{
    size_t at = 0;
    while (name[at] != '\0' && name[at] == typed[at]) {
        at++;
    }
    if (strlen(name) < 4 || !is_small(name[at])) {
        return false;
    }
    return strcmp(typed + at, name + at + 1) == 0 ||
           (is_small(typed[at]) && typed[at] == name[at + 1] && typed[at + 1] == name[at] &&
            strcmp(typed + at + 2, name + at + 2) == 0);
}

/* Sets a bit for each pair of candidates on the same ballot, who must be different people. */
static void find_together(const struct election *election, uint32_t together[SIMILAR_MAX])
{
    struct election_marks marks;
    for (size_t i = 0; i < bag_count(&election->ballots); i++) {
        uint32_t all = 0;
        election_ballot(election, bag_at(&election->ballots, i), &marks);
        for (uint32_t j = 0; j < marks.count; j++) {
            uint32_t candidate = marks.items[j].candidate;
            if (candidate != ELECTION_OVERVOTE) {
                all |= UINT32_C(1) << candidate;
                together[candidate] |= all;
            }
        }
    }
}

static void check_similar(struct csv_table *table)
{
    struct election *election = table->election;
    uint32_t together[SIMILAR_MAX] = {0};
    char keys[SIMILAR_MAX][CSV_NAME_BYTES];
    uint32_t count = election->candidate_count;
    ASSERT(count <= SIMILAR_MAX);
    find_together(election, together);
    for (uint32_t i = 0; i < count; i++) {
        const char *name = election->candidates[i].name;
        csv_key(keys[i], slice_of_text(election_is_without(election, name) ? "" : name));
    }
    for (uint32_t i = 0; i < count; i++) {
        for (uint32_t j = 0; j < count && keys[i][0] != '\0'; j++) {
            if (((together[i] >> j | together[j] >> i) & 1) == 0 &&
                (is_part(keys[i], keys[j]) || is_typo(keys[i], keys[j]))) {
                (void)csv_table_refuse(
                    table,
                    "\"%s\" and \"%s\" may be one candidate, because no ballot has both: spell the "
                    "candidate in one way. If they are two, name the columns with --%s",
                    election->candidates[i].name, election->candidates[j].name,
                    csv_option_of(table->chosen->role));
                return;
            }
        }
    }
}

/* --- Signs in place of names --- */

static void check_signs(struct csv_table *table)
{
    struct election *election = table->election;
    for (uint32_t i = 0; i < election->candidate_count && !election_has_enough_problems(election);
         i++) {
        const char *name = election->candidates[i].name;
        if ((scan_has_only(slice_of_text(name), "\"'?.") ||
             minutes_key_is(name, "ditto|same|sameasabove|\xe2\x80\x9d|\xe3\x80\x83")) &&
            !election_is_without(election, name)) {
            (void)csv_table_refuse(
                table,
                "a cell has %s in place of a name: write the name that it stands "
                "for, or give --map ANSWER=blank if it stands for nobody",
                name);
        }
    }
}

/* Checks for names such as "None", which mean an empty rank in some tables, and an option that can
 * win in others. */
static void check_nobody(struct csv_table *table)
{
    struct election *election = table->election;
    const char *none = table->options->none;
    uint32_t chosen = none == NULL ? ELECTION_CANDIDATES_MAX
                                   : election_candidate(election, slice_of_text(none), false);
    for (uint32_t i = 0; i < election->candidate_count; i++) {
        const char *name = election->candidates[i].name;
        if (i != chosen && minutes_key_is(name, "none|nobody|noone|nochoice|novote|skip|nan") &&
            !election_is_without(election, name)) {
            (void)csv_table_refuse(table,
                                   "\"%s\" may be an empty rank or a candidate: give --map "
                                   "\"%s=blank\", or name the columns with --%s if it can win",
                                   name, name, csv_option_of(table->chosen->role));
        }
    }
}

void csv_names_check(struct csv_table *table)
{
    ASSERT(table != NULL && table->chosen != NULL);
    const struct csv_contest *contest = table->chosen;
    const struct election *election = table->election;
    size_t problems = problems_count(&election->problems);
    check_signs(table);
    check_nobody(table);
    check_spellings(table);
    /* Lists and single choices are not checked for similar names: a form offers the items of a
     * list, and a single choice never has two candidates on one ballot. */
    if (problems_count(&election->problems) == problems && contest->role == CSV_RANK &&
        contest->count > 1 && contest->first->question.size == 0 &&
        election->candidate_count <= SIMILAR_MAX) {
        check_similar(table);
    }
}

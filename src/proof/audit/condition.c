/* See condition.h. The parser splits the text into words, removes `else` and `by` from its end, and
 * divides the remaining words at the comparison. */
#include "proof/audit/condition.h"

#include "common/codec/writer.h"

#define WORDS_MAX  48u /* more than the longest condition has */
#define NUMBER_MAX UINT64_C(1000000000000000000)

/* A part of the list of words. */
struct words {
    const struct slice *first;
    size_t count;
};

static bool is_name_byte(uint8_t byte)
{
    return byte != 0 &&
           strchr("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.:", byte);
}

/* Returns the number of words, or 0 if there are too many. */
static size_t split(struct slice text, struct slice words[WORDS_MAX])
{
    size_t count = 0;
    for (size_t at = 0; at < text.size; at++) {
        uint8_t byte = text.data[at];
        uint8_t before = at > 0 ? text.data[at - 1] : ' ';
        bool continues = (is_name_byte(byte) && is_name_byte(before)) ||
                         (byte == '=' && (before == '<' || before == '>'));
        if (continues && count > 0) {
            words[count - 1].size++;
        } else if (byte != ' ' && count == WORDS_MAX) {
            return 0;
        } else if (byte != ' ') {
            words[count++] = slice_of(text.data + at, 1);
        }
    }
    return count;
}

static struct words words_from(struct words words, size_t first)
{
    return (struct words){words.first + first, words.count - first};
}

static bool is_word(struct words words, size_t at, const char *word)
{
    return at < words.count && slice_is_text(words.first[at], word);
}

/* Returns the name in a list that equals the word, or NULL. The list ends with NULL. */
static const char *one_of(struct slice word, const char *const *names)
{
    while (*names != NULL && !slice_is_text(word, *names)) {
        names++;
    }
    return *names;
}

/* Removes the last two words if they are `keyword` and one of the names. Returns that name, or
 * NULL. */
static const char *take_ending(struct words *words, const char *keyword, const char *const *names)
{
    bool has = words->count >= 2 && is_word(*words, words->count - 2, keyword);
    const char *name = has ? one_of(words->first[words->count - 1], names) : NULL;
    words->count -= name != NULL ? 2 : 0;
    return name;
}

static bool read_number(struct slice word, uint64_t *number)
{
    *number = 0;
    for (size_t i = 0; i < word.size; i++) {
        if (word.data[i] < '0' || word.data[i] > '9' || *number > NUMBER_MAX) {
            return false;
        }
        *number = *number * 10 + word.data[i] - '0';
    }
    return *number <= NUMBER_MAX;
}

static bool read_sum(struct words words, bool of_review, struct audit_sum *sum)
{
    static const char *const of_votes[] = {"yes",   "no",        "abstain", "veto",
                                           "score", "present",   "missing", "roll",
                                           "seats", "max_score", NULL};
    static const char *const of_reviews[] = {"approve", "object", "missing", "roll", "seats", NULL};
    while (words.count > 0 && sum->count < AUDIT_TERMS &&
           one_of(words.first[0], of_review ? of_reviews : of_votes) != NULL) {
        bool narrowed = words.count > 2 && is_word(words, 1, "in") &&
                        is_name_byte(words.first[2].data[0]) &&
                        words.first[2].size <= LIMIT_LABEL_BYTES;
        sum->terms[sum->count++] =
            (struct audit_term){words.first[0], narrowed ? words.first[2] : slice_of("", 0)};
        words = words_from(words, narrowed ? 3 : 1);
        if (!is_word(words, 0, "+")) {
            return words.count == 0;
        }
        words = words_from(words, 1);
    }
    return false;
}

static bool read_right(struct words words, bool of_review, struct audit_condition *condition)
{
    if (is_word(words, 1, "/") && is_word(words, 3, "of")) {
        return read_number(words.first[0], &condition->numerator) &&
               read_number(words.first[2], &condition->denominator) &&
               condition->denominator >= 1 && condition->denominator <= LIMIT_FRACTION &&
               condition->numerator <= condition->denominator &&
               read_sum(words_from(words, 4), of_review, &condition->right);
    }
    return (words.count == 1 && read_number(words.first[0], &condition->numerator)) ||
           read_sum(words, of_review, &condition->right);
}

static bool fits_unit(const struct audit_condition *condition)
{
    bool is_simple = condition->left.count == 1 && condition->right.count <= 1 &&
                     !audit_condition_has(condition, "score") &&
                     !audit_condition_has(condition, "max_score");
    return condition->unit == AUDIT_BY_HEADS || (!audit_condition_has(condition, "seats") &&
                                                 (condition->unit == AUDIT_BY_WEIGHT || is_simple));
}

bool audit_condition_parse(struct slice text, bool of_review, struct audit_condition *condition)
{
    static const char *const outcomes[] = {"failed", "no_quorum", "rejected_by_veto", "to_revision",
                                           NULL};
    static const char *const units[] = {"weight", "affiliation", NULL};
    static const char *const comparisons[] = {"<", "<=", ">", ">=", NULL};
    struct slice all[WORDS_MAX];
    struct words words = {all, text.size <= AUDIT_CONDITION_BYTES ? split(text, all) : 0};
    const char *outcome = of_review ? NULL : take_ending(&words, "else", outcomes);
    const char *unit = take_ending(&words, "by", units);
    *condition = (struct audit_condition){.text = text,
                                          .outcome = outcome != NULL ? outcome : outcomes[0],
                                          .unit = unit == NULL       ? AUDIT_BY_HEADS
                                                  : unit == units[0] ? AUDIT_BY_WEIGHT
                                                                     : AUDIT_BY_AFFILIATION};
    size_t middle = 0;
    while (middle < words.count && one_of(all[middle], comparisons) == NULL) {
        middle++;
    }
    if (middle == words.count) {
        return false;
    }
    condition->less = all[middle].data[0] == '<';
    condition->or_equal = all[middle].size == 2;
    return read_sum((struct words){all, middle}, of_review, &condition->left) &&
           read_right(words_from(words, middle + 1), of_review, condition) && fits_unit(condition);
}

static bool sum_has(const struct audit_sum *sum, const char *measure)
{
    for (unsigned i = 0; i < sum->count; i++) {
        if (slice_is_text(sum->terms[i].measure, measure)) {
            return true;
        }
    }
    return false;
}

bool audit_condition_has(const struct audit_condition *condition, const char *measure)
{
    return sum_has(&condition->left, measure) || sum_has(&condition->right, measure);
}

bool audit_condition_met(const struct audit_condition *condition, audit_measure *measure,
                         const void *context, uint64_t sums[2])
{
    uint64_t left = 0;
    uint64_t right = condition->right.count == 0 ? condition->numerator : 0;
    for (unsigned i = 0; i < condition->left.count; i++) {
        left += measure(context, &condition->left.terms[i], condition->unit);
    }
    for (unsigned i = 0; i < condition->right.count; i++) {
        right += measure(context, &condition->right.terms[i], condition->unit);
    }
    if (sums != NULL) {
        sums[0] = left;
        sums[1] = right;
    }
    unsigned __int128 have = left;
    unsigned __int128 bound = right;
    if (condition->denominator > 0) {
        if (right == 0 && !condition->less && condition->or_equal) {
            return false;
        }
        have *= condition->denominator;
        bound *= condition->numerator;
    }
    return have == bound ? condition->or_equal : (have < bound) == condition->less;
}

/* Returns the least left sum that meets the condition, or for < and <= the greatest. */
static uint64_t needs_of(const struct audit_condition *condition, uint64_t right)
{
    const bool has_fraction = condition->denominator > 0;
    const uint64_t denominator = has_fraction ? condition->denominator : 1;
    const unsigned __int128 bound = (unsigned __int128)right *
                                    (has_fraction ? condition->numerator : 1);
    const uint64_t whole = (uint64_t)(bound / denominator);
    const bool is_exact = bound % denominator == 0;
    return condition->less ? whole - (is_exact && !condition->or_equal && whole > 0)
                           : whole + !(is_exact && condition->or_equal);
}

void audit_condition_write(struct buffer *buffer, const struct audit_condition *condition,
                           const uint64_t sums[2], bool met)
{
    struct codec_map map = codec_map_begin(buffer);
    codec_write_text(buffer, "text");
    codec_write_string(buffer, condition->text);
    if (sums != NULL) {
        codec_write_text(buffer, "have");
        codec_write_u64(buffer, sums[0]);
        codec_write_text(buffer, "of");
        codec_write_u64(buffer, sums[1]);
        codec_write_text(buffer, "needs");
        codec_write_u64(buffer, needs_of(condition, sums[1]));
        codec_write_text(buffer, "met");
        codec_write_bool(buffer, met);
    }
    codec_map_end(map);
}

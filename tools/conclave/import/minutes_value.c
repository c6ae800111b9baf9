/* See minutes_value.h. */
#include "import/minutes_value.h"

#include <conclave/limits.h>
#include <stdio.h>
#include <string.h>

#include "common/base/slice.h"

#define DECIMALS_MAX 6u
#define DIGITS_MAX   12u
#define WORD_BYTES   64u
#define KEY_BYTES    128u

/* A shorter text is no reason for a veto: it may mean "no" in some language. */
#define REASON_BYTES_MIN 12u

static bool is_space(char letter)
{
    return letter != '\0' && strchr(" \t\r\n\v\f", letter) != NULL;
}

/* --- Keys --- */

static bool is_joint(char letter)
{
    return letter == '_' || letter == '-' || is_space(letter);
}

/* Returns whether `key` matches a name of `size` bytes. Ignores letter case, spaces, hyphens and
 * underscores. */
static bool key_is(const char *key, const char *name, size_t size)
{
    size_t i = 0;
    for (; *key != '\0'; key++) {
        if (is_joint(*key)) {
            continue;
        }
        while (i < size && is_joint(name[i])) {
            i++;
        }
        if (i == size || slice_lower_case((uint8_t)*key) != (uint8_t)name[i]) {
            return false;
        }
        i++;
    }
    return i == size;
}

bool minutes_key_is(const char *key, const char *names)
{
    while (*names != '\0') {
        size_t size = strcspn(names, "|");
        if (key_is(key, names, size)) {
            return true;
        }
        names += size + (names[size] == '|');
    }
    return false;
}

json_t *minutes_field(const json_t *object, const char *names)
{
    ASSERT(names != NULL);
    while (*names != '\0') {
        size_t size = strcspn(names, "|");
        const char *key;
        json_t *value;
        json_object_foreach((json_t *)object, key, value)
        {
            if (key_is(key, names, size)) {
                return value;
            }
        }
        names += size + (names[size] == '|');
    }
    return NULL;
}

bool minutes_key_has(const char *key, const char *words)
{
    ASSERT(key != NULL && words != NULL);
    char plain[KEY_BYTES];
    size_t length = 0;
    for (; *key != '\0' && length + 1 < sizeof plain; key++) {
        if (!is_joint(*key)) {
            plain[length++] = (char)slice_lower_case((uint8_t)*key);
        }
    }
    while (*words != '\0') {
        size_t size = strcspn(words, "|");
        if (memmem(plain, length, words, size) != NULL) {
            return true;
        }
        words += size + (words[size] == '|');
    }
    return false;
}

/* --- Numbers --- */

static const char *skip_spaces(const char *text)
{
    while (is_space(*text) || strncmp(text, "\xc2\xa0", 2) == 0) { /* U+00A0: no-break space */
        text += is_space(*text) ? 1 : 2;
    }
    return text;
}

/* Reads digits with an optional decimal point or comma. Returns the rest of the text, or NULL if
 * the number is not valid. */
static const char *read_digits(const char *text, struct minutes_number *number)
{
    bool fraction = false;
    uint32_t count = 0;
    char point = '\0';
    for (; (*text >= '0' && *text <= '9') || (!fraction && (*text == '.' || *text == ','));
         text++) {
        if (*text == '.' || *text == ',') {
            fraction = true;
            point = *text;
            continue;
        }
        if (++count > DIGITS_MAX) {
            return NULL;
        }
        number->digits = number->digits * 10 + (uint64_t)(*text - '0');
        number->decimals += fraction ? 1 : 0;
    }
    bool whole = count > number->decimals && (!fraction || number->decimals > 0);
    /* Refuse "1,234", which may mean more than a thousand. */
    bool thousands = point == ',' && number->decimals == 3 && number->digits >= 1000;
    while (number->decimals > 0 && number->digits % 10 == 0) {
        number->digits /= 10;
        number->decimals--;
    }
    return whole && !thousands && number->decimals <= DECIMALS_MAX ? text : NULL;
}

static bool read_number(const char *text, struct minutes_number *number)
{
    *number = (struct minutes_number){0};
    text = read_digits(skip_spaces(text), number);
    if (text == NULL) {
        return false;
    }
    text = skip_spaces(text);
    if (*text == '%') {
        number->percent = true;
        text++;
    } else if (*text == '/') {
        struct minutes_number of = {0};
        text = read_digits(skip_spaces(text + 1), &of);
        if (text == NULL || of.decimals > 0 || of.digits == 0) {
            return false;
        }
        number->of = of.digits;
    }
    return *skip_spaces(text) == '\0';
}

bool minutes_number(const json_t *value, struct minutes_number *number)
{
    ASSERT(number != NULL);
    char text[64];
    *number = (struct minutes_number){0};
    if (json_is_integer(value)) {
        snprintf(text, sizeof text, "%" JSON_INTEGER_FORMAT, json_integer_value(value));
    } else if (json_is_real(value)) {
        snprintf(text, sizeof text, "%.12g", json_real_value(value));
    } else {
        return json_is_string(value) &&
               strlen(json_string_value(value)) == json_string_length(value) &&
               read_number(json_string_value(value), number);
    }
    return read_number(text, number);
}

bool minutes_is_one(const json_t *value)
{
    struct minutes_number number;
    return minutes_number(value, &number) && number.digits == 1 && number.decimals == 0 &&
           !number.percent && number.of == 0;
}

/* --- Words --- */

/* Copies a text in lower case and without surrounding spaces. Returns false if the text is too long
 * for a word. */
static bool plain_word(const char *text, char word[WORD_BYTES])
{
    size_t size = 0;
    for (text = skip_spaces(text); *text != '\0'; text++) {
        if (size + 1 == WORD_BYTES) {
            return false;
        }
        word[size++] = (char)slice_lower_case((uint8_t)*text);
    }
    while (size > 0 && is_space(word[size - 1])) {
        size--;
    }
    word[size] = '\0';
    return true;
}

/* Returns whether the text is one of `words`, a list that ends with NULL. */
static bool is_one_of(const char *text, const char *const *words)
{
    char word[WORD_BYTES];
    if (!plain_word(text, word)) {
        return false;
    }
    while (*words != NULL && strcmp(*words, word) != 0) {
        words++;
    }
    return *words != NULL;
}

static const char *const words_nothing[] = {"", NULL};
static const char *const words_abstain[] = {"abstain", "abstained", "abstention", NULL};
static const char *const words_yes[] = {"support",  "yes",       "for",  "approve",
                                        "approved", "in favor",  "aye",  "yea",
                                        "accept",   "in favour", "true", NULL};
static const char *const words_no[] = {"reject",     "no",    "against", "oppose", "rejected",
                                       "disapprove", "false", "nay",     NULL};
static const char *const words_no_veto[] = {
    "no objection", "no objections", "none.", "",  "false",   "no",         "none", "null",
    "n/a",          "nil",           "-",     "n", "no veto", "not vetoed", NULL};
static const char *const words_veto[] = {"true", "yes", "veto", "x", NULL};

bool minutes_is_set(const json_t *value)
{
    struct minutes_number number;
    const char *text = json_string_value(value);
    if (text != NULL && is_one_of(text, words_no_veto)) {
        return false;
    }
    return value != NULL && !json_is_null(value) && !json_is_false(value) &&
           (!minutes_number(value, &number) || number.digits > 0) &&
           (!json_is_array(value) || json_array_size(value) > 0) &&
           (!json_is_object(value) || json_object_size(value) > 0);
}

enum minutes_choice minutes_score(const json_t *value, uint32_t *score)
{
    ASSERT(score != NULL);
    struct minutes_number number;
    const char *text = json_string_value(value);
    *score = 0;
    if (json_is_null(value) || (text != NULL && is_one_of(text, words_nothing))) {
        return MINUTES_LEFT_OUT;
    }
    if (text != NULL && is_one_of(text, words_abstain)) {
        return MINUTES_ABSTAIN;
    }
    if (!minutes_number(value, &number) || number.decimals > 0 || number.percent ||
        (number.of != 0 && number.of != MINUTES_SCORE_MAX) || number.digits < MINUTES_SCORE_MIN ||
        number.digits > MINUTES_SCORE_MAX) {
        return MINUTES_UNREAD;
    }
    *score = (uint32_t)number.digits;
    return MINUTES_SCORED;
}

bool minutes_scale_fits(const json_t *value)
{
    if (json_is_array(value) && json_array_size(value) > 0) { /* a scale such as [1, 10] */
        value = json_array_get(value, json_array_size(value) - 1);
    } else if (json_is_object(value)) {
        const json_t *labels = value;
        value = minutes_field(value, "max|maximum|to|highest");
        if (value == NULL) { /* a scale such as {"1": "bad", "10": "good"} */
            return json_object_get(labels, "10") != NULL && json_object_get(labels, "100") == NULL;
        }
    }
    struct minutes_number number;
    const char *text = json_string_value(value);
    size_t size = text == NULL ? 0 : strlen(text);
    /* Skip what follows the last digit, as in "(1-10)". */
    while (size > 0 && (text[size - 1] < '0' || text[size - 1] > '9')) {
        size--;
    }
    return value == NULL || json_is_null(value) ||
           (minutes_number(value, &number) && number.digits == MINUTES_SCORE_MAX &&
            number.decimals == 0) ||
           (size > 2 && strncmp(text + size - 2, "10", 2) == 0 &&
            (text[size - 3] < '0' || text[size - 3] > '9'));
}

enum minutes_choice minutes_vote(const json_t *value)
{
    const char *text = json_string_value(value);
    if (json_is_boolean(value)) {
        return json_is_true(value) ? MINUTES_YES : MINUTES_NO;
    }
    return json_is_null(value) ? MINUTES_LEFT_OUT
           : text == NULL      ? MINUTES_UNREAD
                               : minutes_vote_word(text);
}

enum minutes_choice minutes_vote_word(const char *text)
{
    return is_one_of(text, words_nothing)   ? MINUTES_LEFT_OUT
           : is_one_of(text, words_abstain) ? MINUTES_ABSTAIN
           : is_one_of(text, words_yes)     ? MINUTES_YES
           : is_one_of(text, words_no)      ? MINUTES_NO
                                            : MINUTES_UNREAD;
}

/* Returns whether a text is too short for a justification: "nein", "kein Veto" and "0" may deny a
 * veto. */
static bool is_no_reason(const char *text)
{
    char word[WORD_BYTES];
    return plain_word(text, word) && strlen(word) < REASON_BYTES_MIN &&
           (strchr(word, ' ') == NULL || strstr(word, "veto") != NULL);
}

bool minutes_veto(const json_t *value, bool *veto, const char **why)
{
    ASSERT(veto != NULL && why != NULL);
    const char *text = json_string_value(value);
    *veto = json_is_true(value) || (text != NULL && !is_one_of(text, words_no_veto));
    *why = *veto && text != NULL && !is_one_of(text, words_veto) ? text : NULL;
    return value == NULL || json_is_null(value) || json_is_boolean(value) ||
           (text != NULL && (*why == NULL || !is_no_reason(text)));
}

const char *minutes_status(const char *text)
{
    static const char *const approved[] = {"approved", "passed", "accepted", "adopted", NULL};
    static const char *const rejected[] = {"rejected", "failed", "not approved", "declined", NULL};
    static const char *const vetoed[] = {"vetoed", "veto", NULL};
    ASSERT(text != NULL);
    return is_one_of(text, approved)   ? "approved"
           : is_one_of(text, rejected) ? "rejected"
           : is_one_of(text, vetoed)   ? "vetoed"
                                       : NULL;
}

bool minutes_status_is_void(const char *text)
{
    static const char *const words[] = {"withdrawn", "retracted",   "cancelled", "canceled",
                                        "postponed", "deferred",    "draft",     "invalid",
                                        "void",      "superseded",  "revoked",   "replaced",
                                        "obsolete",  "spoiled",     "spoilt",    "disqualified",
                                        "excluded",  "not counted", "observer",  "non-voting",
                                        "guest",     NULL};
    ASSERT(text != NULL);
    return is_one_of(text, words);
}

bool minutes_is_draft(const char *key, const json_t *value)
{
    static const char *const words[] = {"draft", NULL};
    const char *text = json_string_value(value);
    return minutes_key_is(key, "draft|is_draft") || (text != NULL && is_one_of(text, words));
}

const char *minutes_void_key(const json_t *object)
{
    static const char set[] =
        "withdrawn|withdrawn_at|retracted|revoked|revoked_at|cancelled|"
        "canceled|invalid|void|superseded|superseded_by|replaced|replaced_by|"
        "excluded|disqualified|draft|is_draft|recused|test|is_test|late|observer|"
        "is_observer|non_voting";
    static const char unset[] = "valid|is_valid|counted|counts|is_counted|eligible|is_eligible|"
                                "voting_member|can_vote|may_vote";
    const char *draft = NULL;
    const char *key;
    json_t *value;
    json_object_foreach((json_t *)object, key, value)
    {
        const char *text = json_string_value(value);
        if (minutes_key_is(key, "test") && text != NULL && !is_one_of(text, words_veto)) {
            continue; /* a text such as "test": "in CI" does not mark a test ballot */
        }
        if (minutes_key_is(key, "status|state|stage|role")
                ? text != NULL && minutes_status_is_void(text)
                : (minutes_key_is(key, set) && minutes_is_set(value)) ||
                      (minutes_key_is(key, unset) && !json_is_null(value) &&
                       !minutes_is_set(value))) {
            if (!minutes_is_draft(key, value)) {
                return key;
            }
            draft = key;
        }
    }
    return draft;
}

/* --- Shares --- */

static uint64_t power_of_ten(uint32_t exponent)
{
    uint64_t power = 1;
    while (exponent-- > 0) {
        power *= 10;
    }
    return power;
}

const char *minutes_share(const json_t *value, struct minutes_share *share)
{
    ASSERT(share != NULL);
    struct minutes_number number;
    *share = (struct minutes_share){0};
    if (!minutes_number(value, &number)) {
        return "is not understood: write it as 60%, 0.6 or 2/3";
    }
    uint64_t one = power_of_ten(number.decimals);
    uint64_t numerator = number.digits;
    uint64_t denominator = number.of;
    if (denominator == 0 && (number.percent || numerator >= 50 * one)) {
        denominator = 100 * one;
    } else if (denominator == 0 && numerator > 0 && numerator < one) {
        denominator = one;
        for (; denominator < 100; denominator *= 10) {
            numerator *= 10;
        }
    } else if (denominator == 0) {
        /* A plain number below 50 is ambiguous, because thresholds below one half are rare. */
        return numerator == one ? "may be all of them or one in a hundred: write 100% or 1%"
                                : "may be points or percent: write it with a percent sign";
    }
    if ((number.of != 0 && number.decimals > 0) || numerator > denominator) {
        return "is more than all of them: write it as 60%, 0.6 or 2/3";
    }
    if (denominator > LIMIT_FRACTION) {
        return "has more decimals than a rule may have: write two of them";
    }
    *share = (struct minutes_share){(uint32_t)numerator, (uint32_t)denominator};
    return NULL;
}

bool minutes_share_equal(struct minutes_share one, struct minutes_share other)
{
    return (one.denominator == 0) == (other.denominator == 0) &&
           (uint64_t)one.numerator * other.denominator ==
               (uint64_t)other.numerator * one.denominator;
}

bool minutes_share_is_two_thirds(struct minutes_share share)
{
    /* 66.7 is 667/1000, which differs from 2/3 by less than one unit of its last digit. 66 and 67
     * of 100 do not count as two thirds. */
    uint64_t three = 3 * (uint64_t)share.numerator;
    uint64_t two = 2 * (uint64_t)share.denominator;
    uint64_t apart = three > two ? three - two : two - three;
    return share.denominator >= 1000 && apart > 0 && apart < 3;
}

bool minutes_figure_is(const struct minutes_number *figure, enum minutes_unit unit, uint64_t have,
                       uint64_t of)
{
    ASSERT(figure != NULL);
    uint64_t scale = power_of_ten(figure->decimals);
    if (unit == MINUTES_POINTS) {
        return figure->decimals == 0 && !figure->percent && figure->digits == have &&
               (figure->of == 0 || figure->of == of);
    }
    uint64_t whole = unit == MINUTES_PERCENT ? 100 : MINUTES_SCORE_MAX;
    if (of == 0 || figure->of != 0) {
        return of == 0 && figure->digits == 0;
    }
    __extension__ typedef unsigned __int128 wide;
    /* The exact figure is `exact` / `of`, in units of its last decimal. */
    wide exact = (wide)have * whole * scale;
    uint64_t cut = (uint64_t)(exact / of);
    uint64_t rounded = (uint64_t)((2 * exact + of) / (2 * (wide)of));
    return figure->digits == cut || figure->digits == rounded;
}

/* See member_words.h. */
#include "people/member_words.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "common/codec/envelope.h"
#include "arguments/nearest.h"
#include "common/json/convert.h"

#define KNOWN_ROLES "the only roles with powers are chair and expert:DOMAIN"

static const char EXPERT[] = "expert:";
static const char *const kinds[] = {"model", "person", "service"};
static const char *const roles[] = {"chair", "expert"};

static void lower_case(char *text)
{
    for (; *text != '\0'; text++) {
        if (*text >= 'A' && *text <= 'Z') {
            *text = (char)(*text - 'A' + 'a');
        }
    }
}

static struct slice trim(struct slice text)
{
    while (text.size > 0 && text.data[0] == ' ') {
        text = slice_of(text.data + 1, text.size - 1);
    }
    while (text.size > 0 && text.data[text.size - 1] == ' ') {
        text.size--;
    }
    return text;
}

/* Copies a label. Returns false with `remark` set if `text` is not a valid label. */
static bool take_label(const char *what, struct slice text, char word[LIMIT_LABEL_BYTES + 1],
                       char remark[MEMBER_WORDS_REMARK_BYTES])
{
    text = trim(text);
    remark[0] = '\0';
    if (!envelope_label_valid(text)) {
        (void)snprintf(remark, MEMBER_WORDS_REMARK_BYTES,
                       "%s \"%.*s\": use 1 to %u letters, digits and _ - . : without spaces", what,
                       (int)(text.size > 100 ? 100 : text.size), (const char *)text.data,
                       LIMIT_LABEL_BYTES);
        return false;
    }
    memcpy(word, text.data, text.size);
    word[text.size] = '\0';
    return true;
}

enum member_word member_words_kind(struct slice text, char word[LIMIT_LABEL_BYTES + 1],
                                   char remark[MEMBER_WORDS_REMARK_BYTES])
{
    if (!take_label("kind", text, word, remark)) {
        return MEMBER_WORD_WRONG;
    }
    lower_case(word);
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        if (strcmp(word, kinds[i]) == 0) {
            return MEMBER_WORD_KNOWN;
        }
    }
    const char *near = nearest_word(word, kinds, sizeof kinds / sizeof kinds[0]);
    (void)snprintf(remark, MEMBER_WORDS_REMARK_BYTES,
                   "kind \"%s\" is not model, person or service%s%s%s", word,
                   near == NULL ? "" : ": did you mean ", near == NULL ? "" : near,
                   near == NULL ? "" : "?");
    return MEMBER_WORD_WRONG;
}

/* Removes the spaces around the colon in "Expert : technical". */
static struct slice join_at_colon(struct slice text, char joined[LIMIT_LABEL_BYTES + 1])
{
    const uint8_t *colon = text.size == 0 ? NULL : memchr(text.data, ':', text.size);
    if (colon == NULL) {
        return text;
    }
    struct slice left = trim(slice_of(text.data, (size_t)(colon - text.data)));
    struct slice right = trim(slice_of(colon + 1, text.size - (size_t)(colon - text.data) - 1));
    if (left.size + 1 + right.size > LIMIT_LABEL_BYTES) {
        return text;
    }
    int size = snprintf(joined, LIMIT_LABEL_BYTES + 1, "%.*s:%.*s", (int)left.size,
                        (const char *)left.data, (int)right.size, (const char *)right.data);
    return slice_of(joined, (size_t)size);
}

enum member_word member_words_role(struct slice text, char word[LIMIT_LABEL_BYTES + 1],
                                   char remark[MEMBER_WORDS_REMARK_BYTES])
{
    char joined[LIMIT_LABEL_BYTES + 1];
    if (!take_label("role", join_at_colon(trim(text), joined), word, remark)) {
        return MEMBER_WORD_WRONG;
    }
    if (strcasecmp(word, roles[0]) == 0) {
        lower_case(word);
        return MEMBER_WORD_KNOWN;
    }
    if (strncasecmp(word, EXPERT, sizeof EXPERT - 1) == 0 && word[sizeof EXPERT - 1] != '\0') {
        memcpy(word, EXPERT, sizeof EXPERT - 1); /* the domain keeps its letter case */
        return MEMBER_WORD_KNOWN;
    }
    char begin[LIMIT_LABEL_BYTES + 1];
    (void)snprintf(begin, sizeof begin, "%.*s", (int)strcspn(word, ":"), word);
    lower_case(begin);
    const char *near = nearest_word(begin, roles, sizeof roles / sizeof roles[0]);
    if (near != NULL) {
        (void)snprintf(remark, MEMBER_WORDS_REMARK_BYTES,
                       "role \"%s\" gives no power: did you mean %s? " KNOWN_ROLES, word,
                       near == roles[0] ? near : "expert:DOMAIN");
        return MEMBER_WORD_NEAR;
    }
    (void)snprintf(remark, MEMBER_WORDS_REMARK_BYTES, "role \"%s\" gives no power: " KNOWN_ROLES,
                   word);
    return MEMBER_WORD_FREE;
}

enum member_word member_words_removed_role(struct slice text, const json_t *stored,
                                           char word[LIMIT_LABEL_BYTES + 1],
                                           char remark[MEMBER_WORDS_REMARK_BYTES])
{
    if (member_words_role(text, word, remark) == MEMBER_WORD_WRONG) {
        return MEMBER_WORD_WRONG;
    }
    remark[0] = '\0';
    for (size_t i = 0; i < json_array_size(stored); i++) {
        const char *role = convert_item_text(stored, i);
        if (slice_is_text(trim(text), role)) {
            (void)snprintf(word, LIMIT_LABEL_BYTES + 1, "%s", role);
        }
    }
    return MEMBER_WORD_KNOWN;
}

enum member_word member_words_class(struct slice text, char word[LIMIT_LABEL_BYTES + 1],
                                    char remark[MEMBER_WORDS_REMARK_BYTES])
{
    return take_label("class", text, word, remark) ? MEMBER_WORD_KNOWN : MEMBER_WORD_WRONG;
}

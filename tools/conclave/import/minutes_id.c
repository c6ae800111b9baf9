/* See minutes_id.h. */
#include "import/minutes_id.h"

#include <iconv.h>
#include <locale.h>
#include <string.h>
#include <strings.h>

#include "common/base/bundle.h"
#include "common/codec/envelope.h"
#include "common/codec/utf8.h"

static bool is_digit(char letter)
{
    return letter >= '0' && letter <= '9';
}

static bool is_letter(char letter)
{
    return (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z');
}

/* Returns the name without surrounding white space. */
static struct slice trim(const char *name)
{
    size_t begin = strspn(name, " \t\r\n");
    size_t end = strlen(name);
    while (end > begin && strchr(" \t\r\n", name[end - 1]) != NULL) {
        end--;
    }
    return slice_of(name + begin, end - begin);
}

struct id_writer {
    char *id;
    size_t size, used;
    bool gap; /* write a hyphen before the next letter */
};

static bool write_letter(struct id_writer *writer, char letter)
{
    if (letter == '\'') {
        return true; /* "O'Neil" becomes "oneil" */
    }
    if (!is_letter(letter) && !is_digit(letter) && (letter != '.' || writer->used == 0)) {
        writer->gap = writer->used > 0;
        return true;
    }
    if (writer->used + (writer->gap ? 2 : 1) >= writer->size) {
        return false;
    }
    if (writer->gap) {
        writer->id[writer->used++] = '-';
        writer->gap = false;
    }
    writer->id[writer->used++] = letter >= 'A' && letter <= 'Z' ? (char)(letter - 'A' + 'a')
                                                                : letter;
    return true;
}

/* Writes one character in Latin letters. Returns false if the character has no Latin form, or if
 * the id is full. */
static bool write_character(struct id_writer *writer, iconv_t converter, struct slice character)
{
    char latin[16];
    char *from = (char *)character.data;
    char *to = latin;
    size_t left = character.size;
    size_t space = sizeof latin;
    if (iconv(converter, &from, &left, &to, &space) == (size_t)-1) {
        return false;
    }
    size_t size = sizeof latin - space;
    if (character.size > 1 && size == 1 && latin[0] == '?') {
        return false;
    }
    for (size_t i = 0; i < size; i++) {
        if (!write_letter(writer, latin[i])) {
            return false;
        }
    }
    return true;
}

static bool write_latin(struct id_writer *writer, struct slice name, iconv_t converter)
{
    while (name.size > 0) {
        uint32_t code_point = 0;
        size_t size = codec_utf8_decode(name, &code_point);
        bool combining = code_point >= 0x300 && code_point <= 0x36f; /* a combining accent */
        if (size == 0 ||
            (!combining && !write_character(writer, converter, slice_of(name.data, size)))) {
            return false;
        }
        name = slice_of(name.data + size, name.size - size);
    }
    return true;
}

bool minutes_id(const char *name, char *id, size_t size)
{
    ASSERT(name != NULL && id != NULL && size > 0);
    struct slice text = trim(name);
    if (envelope_id_valid(text) && text.size < size) {
        memcpy(id, text.data, text.size);
        id[text.size] = '\0';
        return true;
    }
    /* The transliteration of "C.UTF-8" is the same on every machine. */
    char *earlier = bundle_locale_begin();
    locale_t locale = newlocale(LC_CTYPE_MASK, "C.UTF-8", (locale_t)0);
    bundle_locale_end(earlier);
    if (locale == (locale_t)0) {
        return false;
    }
    locale_t before = uselocale(locale);
    struct id_writer writer = {.id = id, .size = size};
    iconv_t converter = iconv_open("ASCII//TRANSLIT", "UTF-8");
    bool good = converter != (iconv_t)-1;
    if (good) {
        good = write_latin(&writer, text, converter);
        (void)iconv_close(converter);
    }
    (void)uselocale(before);
    freelocale(locale);
    id[writer.used] = '\0';
    return good && envelope_id_valid(slice_of_text(id));
}

static const char signs[] = "._-:+";

static bool same_letters(const char *left, const char *right, size_t size)
{
    for (size_t i = 0; i < size; i++) {
        bool same = strncasecmp(left + i, right + i, 1) == 0 ||
                    (strchr(signs, left[i]) != NULL && strchr(signs, right[i]) != NULL);
        if (!same) {
            return false;
        }
    }
    return true;
}

bool minutes_ids_alike(const char *left, const char *right)
{
    ASSERT(left != NULL && right != NULL);
    size_t size = strlen(left);
    if (strlen(right) != size) {
        return false;
    }
    if (same_letters(left, right, size)) {
        return true;
    }
    /* "lund-ada" may be the same person as "ada-lund". Do not try the swap for ids with digits,
     * which are versions of a model, not people's names. */
    bool name = strpbrk(left, "0123456789") == NULL;
    for (size_t i = 1; i + 1 < size && name; i++) {
        size_t rest = size - i - 1;
        if (strchr(signs, left[i]) != NULL && strchr(signs, right[rest]) != NULL &&
            same_letters(left, right + rest + 1, i) && same_letters(left + i + 1, right, rest)) {
            return true;
        }
    }
    return false;
}

/* The parts of a question's id: a prefix of letters, a number without leading zeros, and the
 * rest. */
struct question_parts {
    size_t letters, digits; /* length of the prefix and of the number */
    const char *number;
    const char *rest;
};

static bool split_question(const char *id, struct question_parts *parts)
{
    *parts = (struct question_parts){0};
    while (is_letter(id[parts->letters])) {
        parts->letters++;
    }
    parts->number = id + parts->letters;
    parts->number += strspn(parts->number, " #._-");
    size_t all = strspn(parts->number, "0123456789");
    if (all == 0) {
        return false;
    }
    for (; all > 1 && *parts->number == '0'; all--) {
        parts->number++;
    }
    parts->digits = all;
    parts->rest = parts->number + all;
    return true;
}

bool minutes_same_question(const char *left, const char *right)
{
    ASSERT(left != NULL && right != NULL);
    struct question_parts one;
    struct question_parts other;
    if (!split_question(left, &one) || !split_question(right, &other)) {
        return strcasecmp(left, right) == 0;
    }
    bool prefix = one.letters == 0 || other.letters == 0 ||
                  (one.letters == other.letters && strncasecmp(left, right, one.letters) == 0);
    return prefix && one.digits == other.digits &&
           memcmp(one.number, other.number, one.digits) == 0 &&
           strcasecmp(one.rest, other.rest) == 0;
}

/* See letters.h. */
#include "commands/people/letters.h"

#include <ctype.h>
#include <sodium.h>
#include <string.h>

#define LETTER_BITS   5u
#define GROUP_LETTERS 4u
#define CODE_LETTERS  28u
#define CODE_BYTES    (LETTERS_SECRET_BYTES + 2u) /* the last four bits are zero */
#define CHECK_LETTERS 16u
#define ID_LETTERS    12u

static const char alphabet[] = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

static const char *in_groups(struct scope *scope, const uint8_t *bytes, size_t letters)
{
    char text[CODE_LETTERS * 2u];
    size_t size = 0;
    ASSERT(letters <= CODE_LETTERS);
    for (size_t i = 0; i < letters; i++) {
        unsigned value = 0;
        for (size_t bit = i * LETTER_BITS; bit < (i + 1) * LETTER_BITS; bit++) {
            value = value << 1u | (((unsigned)bytes[bit / 8u] >> (7u - bit % 8u)) & 1u);
        }
        if (i > 0 && i % GROUP_LETTERS == 0) {
            text[size++] = '-';
        }
        text[size++] = alphabet[value];
    }
    /* cppcheck-suppress uninitvar ; only the part that is written is read */
    const char *copy = scope_copy(scope, slice_of(text, size));
    sodium_memzero(text, sizeof text);
    return copy;
}

static void add_check_bits(const uint8_t secret[LETTERS_SECRET_BYTES], uint8_t code[CODE_BYTES])
{
    uint8_t digest[AUTH_SHA256_BYTES];
    auth_sha256(slice_of(secret, LETTERS_SECRET_BYTES), digest);
    memcpy(code, secret, LETTERS_SECRET_BYTES);
    code[LETTERS_SECRET_BYTES] = digest[0];
    code[LETTERS_SECRET_BYTES + 1] = digest[1] & 0xf0u;
}

const char *letters_code(struct scope *scope, const uint8_t secret[LETTERS_SECRET_BYTES])
{
    uint8_t code[CODE_BYTES];
    add_check_bits(secret, code);
    const char *text = in_groups(scope, code, CODE_LETTERS);
    sodium_memzero(code, sizeof code);
    return text;
}

/* Reads `count` characters. Returns NULL, or what is wrong with them as those of a code. */
static const char *read_letters(const char *text, size_t count, uint8_t code[CODE_BYTES])
{
    size_t bit = 0;
    for (; *text != '\0'; text++) {
        int letter = toupper((unsigned char)*text);
        if (letter == '-' || isspace(letter)) {
            continue;
        }
        letter = letter == 'O' ? '0' : letter == 'I' || letter == 'L' ? '1' : letter;
        const char *found = strchr(alphabet, letter);
        if (found == NULL) {
            return "it has a character that no code has";
        }
        if (bit == count * LETTER_BITS) {
            return "it has more than 28 characters";
        }
        for (unsigned left = LETTER_BITS; left > 0; left--, bit++) {
            unsigned value = ((unsigned)(found - alphabet) >> (left - 1u)) & 1u;
            code[bit / 8u] |= (uint8_t)(value << (7u - bit % 8u));
        }
    }
    return bit < count * LETTER_BITS ? "it has fewer than 28 characters" : NULL;
}

const char *letters_read_code(const char *text, uint8_t secret[LETTERS_SECRET_BYTES])
{
    uint8_t typed[CODE_BYTES] = {0};
    uint8_t right[CODE_BYTES];
    const char *fault = read_letters(text, CODE_LETTERS, typed);
    add_check_bits(typed, right);
    if (fault == NULL && memcmp(typed, right, CODE_BYTES) != 0) {
        fault = "it has a typing error";
    }
    memcpy(secret, typed, LETTERS_SECRET_BYTES);
    sodium_memzero(typed, sizeof typed);
    sodium_memzero(right, sizeof right);
    return fault;
}

const char *letters_check(struct scope *scope, const uint8_t key[AUTH_PUBLIC_KEY_BYTES])
{
    uint8_t digest[AUTH_SHA256_BYTES];
    auth_sha256(slice_of(key, AUTH_PUBLIC_KEY_BYTES), digest);
    return in_groups(scope, digest, CHECK_LETTERS);
}

bool letters_match(const char *text, const uint8_t key[AUTH_PUBLIC_KEY_BYTES])
{
    uint8_t typed[CODE_BYTES] = {0};
    uint8_t digest[AUTH_SHA256_BYTES];
    auth_sha256(slice_of(key, AUTH_PUBLIC_KEY_BYTES), digest);
    return read_letters(text, CHECK_LETTERS, typed) == NULL &&
           memcmp(typed, digest, CHECK_LETTERS * LETTER_BITS / 8u) == 0;
}

const char *letters_new_id(struct scope *scope)
{
    char letters[ID_LETTERS + 1] = "";
    for (size_t i = 0; i < ID_LETTERS; i++) {
        letters[i] = (char)tolower(alphabet[randombytes_uniform(sizeof alphabet - 1)]);
    }
    return scope_format(scope, "m-%s", letters);
}

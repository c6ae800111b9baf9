/* See phrase.h. */
#include "client/report/phrase.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

void phrase_number(uint64_t number, char text[PHRASE_BYTES])
{
    char digits[sizeof "18446744073709551615"];
    int size = snprintf(digits, sizeof digits, "%" PRIu64, number);
    char *at = text;
    for (int i = 0; i < size; i++) {
        if (i > 0 && (size - i) % 3 == 0) {
            *at++ = ',';
        }
        *at++ = digits[i];
    }
    *at = '\0';
}

void phrase_count(uint64_t number, const char *noun, char text[PHRASE_BYTES])
{
    char digits[PHRASE_BYTES];
    phrase_number(number, digits);
    (void)snprintf(text, PHRASE_BYTES, "%.32s %.64s%s", digits, noun, number == 1 ? "" : "s");
}

void phrase_units(uint64_t units, char text[PHRASE_BYTES])
{
    uint64_t part = units % PHRASE_VOTE_UNITS;
    phrase_number(units / PHRASE_VOTE_UNITS, text);
    size_t size = strlen(text);
    if (part > 0) {
        (void)snprintf(text + size, PHRASE_BYTES - size, ".%05" PRIu64, part);
        for (size = strlen(text); text[size - 1] == '0'; size--) {
            text[size - 1] = '\0';
        }
    }
}

void phrase_share(uint64_t have, uint64_t of, char text[PHRASE_BYTES])
{
    unsigned __int128 percent = of == 0 ? 0 : (unsigned __int128)have * 100u / of;
    (void)snprintf(text, PHRASE_BYTES, of == 0 ? "-" : "%" PRIu64 " %%", (uint64_t)percent);
}

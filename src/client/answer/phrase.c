/* See phrase.h. */
#include "client/answer/phrase.h"

#include <inttypes.h>
#include <string.h>

#include "common/base/duration.h"

#define TITLE_BYTES_MAX 90u

const char *phrase_number(struct scope *scope, uint64_t number)
{
    return number < 1000 ? scope_number(scope, number)
                         : scope_format(scope, "%s,%03" PRIu64, phrase_number(scope, number / 1000),
                                        number % 1000);
}

const char *phrase_count(struct scope *scope, uint64_t count, const char *one, const char *many)
{
    return scope_format(scope, "%s %s", phrase_number(scope, count), count == 1 ? one : many);
}

const char *phrase_units(struct scope *scope, uint64_t units)
{
    const char *whole = phrase_number(scope, units / PHRASE_VOTE_UNITS);
    uint64_t fraction = units % PHRASE_VOTE_UNITS;
    int digits = 5;
    if (fraction == 0) {
        return whole;
    }
    for (; fraction % 10 == 0; fraction /= 10) {
        digits--;
    }
    return scope_format(scope, "%s.%0*" PRIu64, whole, digits, fraction);
}

const char *phrase_share(struct scope *scope, uint64_t have, uint64_t of)
{
    return of == 0 ? "-"
                   : scope_format(scope, "%" PRIu64 " %%",
                                  (uint64_t)((unsigned __int128)have * 100u / of));
}

const char *phrase_duration(struct scope *scope, uint64_t duration_ms)
{
    char text[DURATION_BYTES];
    duration_words(duration_ms, text);
    return scope_copy(scope, slice_of_text(text));
}

const char *phrase_title(struct scope *scope, const char *title)
{
    if (strlen(title) <= TITLE_BYTES_MAX) {
        return scope_format(scope, "\"%s\"", title);
    }
    int size = TITLE_BYTES_MAX;
    while (size > 0 && ((unsigned char)title[size] & 0xc0u) == 0x80u) {
        size--; /* do not split a UTF-8 character */
    }
    return scope_format(scope, "\"%.*s...\"", size, title);
}

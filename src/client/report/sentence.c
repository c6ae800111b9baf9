/* See sentence.h. */
#include "client/report/sentence.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "client/report/phrase.h"

void sentence_add(struct sentence *sentence, const char *format, ...)
{
    size_t used = strlen(sentence->text);
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(sentence->text + used, sizeof sentence->text - used, format, arguments);
    va_end(arguments);
}

void sentence_add_number(struct sentence *sentence, uint64_t number)
{
    char text[PHRASE_BYTES];
    phrase_number(number, text);
    sentence_add(sentence, "%s", text);
}

void sentence_add_count(struct sentence *sentence, uint64_t count, const char *one,
                        const char *many)
{
    sentence_add_number(sentence, count);
    sentence_add(sentence, " %s", count == 1 ? one : many);
}

void sentence_add_title(struct sentence *sentence, const char *title)
{
    const size_t most = SENTENCE_TITLE_BYTES - sizeof "\"...\"";
    size_t size = strlen(title);
    if (size <= most) {
        sentence_add(sentence, "\"%s\"", title);
        return;
    }
    size = most;
    while (size > 0 && ((unsigned char)title[size] & 0xc0u) == 0x80u) {
        size--; /* do not split a UTF-8 character */
    }
    sentence_add(sentence, "\"%.*s...\"", (int)size, title);
}

/* See character.h. */
#include "client/words/character.h"

#include <utf8proc.h>

size_t words_character_size(const char *text)
{
    const utf8proc_uint8_t *bytes = (const utf8proc_uint8_t *)text;
    utf8proc_int32_t state = 0;
    utf8proc_int32_t previous = 0;
    size_t size = 0;
    while (bytes[size] != '\0') {
        utf8proc_int32_t point;
        utf8proc_ssize_t point_size = utf8proc_iterate(bytes + size, -1, &point);
        if (point_size < 0 ||
            (size > 0 && utf8proc_grapheme_break_stateful(previous, point, &state))) {
            break;
        }
        size += (size_t)point_size;
        previous = point;
    }
    return size;
}

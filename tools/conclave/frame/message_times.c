/* See message_times.h. */
#include "frame/message_times.h"

#include <ctype.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "common/base/decimal.h"
#include "common/base/duration.h"
#include "client/answer/format.h"

#define TIME_DIGITS 13u /* milliseconds since 1970, for the years 2001 to 2286 */

static bool ends_with(const char *text, size_t size, const char *end)
{
    size_t end_size = strlen(end);
    return size >= end_size && memcmp(text + size - end_size, end, end_size) == 0;
}

/* Returns whether the words before a number mark it as a time. The size of the number is not
 * enough, because scores and weights may be as large. */
static bool names_time(const char *message, size_t size)
{
    static const char *const words[] = {" at ",      "closes_at ", "not_after ",
                                        "log time ", " is ",       ", and "};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        if (ends_with(message, size, words[i])) {
            return true;
        }
    }
    return false;
}

/* Returns whether the words around a number mark it as a duration: "N ms", "N ms, 1 to N", "_ms N"
 * or "_ms N is more than N". */
static bool names_duration(const char *message, size_t size, const char *rest)
{
    return strncmp(rest, " ms", 3) == 0 || ends_with(message, size, " ms, ") ||
           ends_with(message, size, " ms, 1 to ") || ends_with(message, size, "_ms ") ||
           (ends_with(message, size, " is more than ") && strstr(message, "_ms ") != NULL);
}

const char *message_times(const char *message, char *text, size_t size)
{
    ASSERT(message != NULL && text != NULL && size > 0);
    bool quoted = false;
    size_t used = 0;
    text[0] = '\0';
    for (size_t at = 0; message[at] != '\0' && used + 1 < size;) {
        size_t digits = strspn(message + at, "0123456789");
        bool begins = at == 0 || message[at - 1] == ' ';
        char number[24];
        char shown[DURATION_BYTES + FORMAT_TIME_BYTES];
        uint64_t value = 0;
        size_t taken = digits == 0 ? 1 : digits;
        snprintf(number, sizeof number, "%.*s", digits < 20 ? (int)digits : 0, message + at);
        snprintf(shown, sizeof shown, "%.*s", taken < 64 ? (int)taken : 64, message + at);
        if (digits > 64) {
            taken = 64;
        } else if (!quoted && begins && decimal_parse_u64(number, &value)) {
            if (names_duration(message, at, message + at + digits)) {
                duration_words(value, shown);
                taken += strncmp(message + at + digits, " ms", 3) == 0 ? 3 : 0;
            } else if (digits == TIME_DIGITS && names_time(message, at)) {
                format_time(value, shown);
            }
        }
        quoted = quoted != (message[at] == '"');
        int written = snprintf(text + used, size - used, "%s", shown);
        used += written < 0 ? 0 : (size_t)written;
        at += taken;
    }
    return text;
}

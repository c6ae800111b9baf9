/* See message_times.h. */
#include "shell/frame/message_times.h"

#include <string.h>

#include "common/base/decimal.h"
#include "client/answer/builder.h"
#include "client/answer/phrase.h"

#define TIME_DIGITS   13u /* milliseconds since 1970, for the years 2001 to 2286 */
#define NUMBER_DIGITS 19u /* longer numbers are neither times nor durations */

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

const char *message_times(struct scope *scope, const char *message)
{
    ASSERT(scope != NULL && message != NULL);
    struct builder text = builder_begin(scope);
    bool quoted = false;
    for (size_t at = 0; message[at] != '\0';) {
        size_t digits = strspn(message + at, "0123456789");
        size_t size = digits == 0 ? 1 : digits;
        const char *rest = message + at + size;
        uint64_t value;
        bool is_number =
            !quoted && (at == 0 || message[at - 1] == ' ') && digits <= NUMBER_DIGITS &&
            decimal_parse_u64(scope_copy(scope, slice_of(message + at, digits)), &value);
        if (is_number && names_duration(message, at, rest)) {
            builder_add(&text, phrase_duration(scope, value));
            size += strncmp(rest, " ms", 3) == 0 ? 3 : 0;
        } else if (is_number && digits == TIME_DIGITS && names_time(message, at)) {
            builder_add(&text, scope_time(scope, value));
        } else {
            builder_add_slice(&text, slice_of(message + at, size));
        }
        quoted = quoted != (message[at] == '"');
        at += size;
    }
    return scope->failed ? message : text.text;
}

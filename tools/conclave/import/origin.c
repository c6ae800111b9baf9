/* See origin.h. */
#include "import/origin.h"

#include <string.h>

#include "client/answer/format.h"
#include "client/list/people.h"
#include "common/codec/utf8.h"

#define DIGITS    "0123456789"
#define DAY_BYTES 10u

const char *origin_without_remark(struct scope *scope, const char *value)
{
    const char *remark = strstr(value, " (");
    return remark == NULL ? value : scope_copy(scope, slice_of(value, (size_t)(remark - value)));
}

/* Returns whether one pair of brackets encloses the whole text. */
static bool is_enclosed(const char *text, char opening, char closing)
{
    const char *end = strchr(text, closing);
    return text[0] == opening && end != NULL && end[1] == '\0';
}

bool origin_is_placeholder(const char *value)
{
    struct scope scope = {0};
    const char *text = origin_without_remark(&scope, value);
    bool is_placeholder =
        text[strspn(text, " ?")] == '\0' || people_is_nothing(text) ||
        is_enclosed(text, '[', ']') || is_enclosed(text, '<', '>') || strncmp(text, "$(", 2) == 0 ||
        strncmp(text, "{{", 2) == 0 ||
        list_is_word(text, "tbd tba tbc xxx xxxx yyyymmdd tobeassigned tobedetermined");
    scope_clear(&scope);
    return is_placeholder;
}

/* Returns the last word before the colon of a heading, or "" if that word has no digit. */
static const char *number_in_heading(struct scope *scope, const char *heading)
{
    size_t end = strcspn(heading, ":");
    size_t start = end;
    while (start > 0 && heading[start - 1] != ' ') {
        start--;
    }
    const char *word = scope_copy(scope, slice_of(heading + start, end - start));
    return heading[end] == ':' && strpbrk(word, DIGITS) != NULL ? word : "";
}

const char *origin_number(struct scope *scope, const char *file_name, const char *heading)
{
    const char *number = number_in_heading(scope, heading);
    const char *parts = scope_format(scope, "-%s", file_name);
    if (number[0] != '\0' && strstr(parts, scope_format(scope, "-%s-", number)) != NULL) {
        return number;
    }
    size_t size = strspn(file_name, DIGITS);
    bool is_number = size > 0 && file_name[size] != '\0' && strchr("-_ ", file_name[size]) != NULL;
    if (!is_number || origin_day(scope, scope_format(scope, "%.10s", file_name)) != NULL) {
        return "";
    }
    return scope_copy(scope, slice_of(file_name, size));
}

const char *origin_day(struct scope *scope, const char *time)
{
    uint64_t time_ms;
    if (strlen(time) < DAY_BYTES || !format_parse_time(time, &time_ms)) {
        return NULL;
    }
    return scope_copy(scope, slice_of(time, DAY_BYTES));
}

/* Adds a value as one line. A long one is cut, because the proposal's text has it in full. */
static void add_value(struct answer origin, const char *key, const char *value)
{
    if (value == NULL || origin_is_placeholder(value)) {
        return;
    }
    size_t size = 0;
    while ((uint8_t)value[size] >= ' ' && value[size] != 0x7f && size < LIMIT_NAME_BYTES - 3) {
        size++;
    }
    size = codec_utf8_whole(slice_of(value, size)).size;
    json_t *line = json_sprintf("%.*s%s", (int)size, value, value[size] == '\0' ? "" : "...");
    if (json_object_set_new(origin.json, key, line) != 0) {
        scope_fail(origin.scope);
    }
}

json_t *origin_field(struct scope *scope, const char *author, const char *date)
{
    struct answer origin = answer_own(scope, json_object());
    const char *day = date == NULL ? NULL : origin_day(scope, date);
    add_value(origin, "author", author);
    add_value(origin, "date", day != NULL ? day : date);
    return origin.json;
}

/* See change_form.h. */
#include "shared/proposals/change_form.h"

#include <string.h>

#include "client/answer/builder.h"

bool change_form_is(const char *text)
{
    return strncmp(text, CHANGE_FORM_START, strlen(CHANGE_FORM_START)) == 0;
}

const char *change_form_path(struct scope *scope, const char *path)
{
    struct builder quoted = builder_begin(scope);
    for (const unsigned char *at = (const unsigned char *)path; *at != '\0'; at++) {
        bool is_plain = *at >= ' ' && *at <= '~' && strchr("\\\"`", *at) == nullptr;
        builder_format(&quoted, is_plain ? "%c" : "\\%03o", *at);
    }
    return strpbrk(quoted.text, " \\") == nullptr ? path
                                                  : scope_format(scope, "\"%s\"", quoted.text);
}

struct slice change_form_diff(struct scope *scope, const char *text, const char *path)
{
    const char *start = strstr(text, scope_format(scope, CHANGE_FORM_FILE "%s`\n", path));
    if (start == nullptr || !change_form_is(text)) {
        return (struct slice){};
    }
    start++;
    const char *end = strstr(start, CHANGE_FORM_FILE);
    return slice_of(start, end == nullptr ? strlen(start) : (size_t)(end - start));
}

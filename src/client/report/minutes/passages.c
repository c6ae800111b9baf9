/* See passages.h. */
#include "client/report/minutes/passages.h"

#include <string.h>

/* Returns whether a line or a sentence begins at this offset, or the text ends there. */
static bool is_boundary(const char *text, size_t at)
{
    return at == 0 || text[at] == '\0' || text[at - 1] == '\n' || text[at] == '\n' ||
           (at > 1 && text[at - 1] == ' ' && text[at - 2] == '.' &&
            (text[at] < 'a' || text[at] > 'z') && (text[at] < '0' || text[at] > '9'));
}

struct passages passages_that_differ(struct scope *scope, const char *before, const char *after)
{
    size_t begin = 0;
    size_t before_end = strlen(before);
    size_t after_end = strlen(after);
    while (before[begin] != '\0' && before[begin] == after[begin]) {
        begin++;
    }
    while (!is_boundary(before, begin) || !is_boundary(after, begin)) {
        begin--;
    }
    while (before_end > begin && after_end > begin &&
           before[before_end - 1] == after[after_end - 1]) {
        before_end--;
        after_end--;
    }
    while (!is_boundary(before, before_end) || !is_boundary(after, after_end)) {
        before_end++;
        after_end++;
    }
    return (struct passages){scope_copy(scope, slice_of(before + begin, before_end - begin)),
                             scope_copy(scope, slice_of(after + begin, after_end - begin))};
}

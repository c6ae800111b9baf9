/* See commas.h. */
#include "common/base/commas.h"

#include <string.h>

bool commas_next(const char **rest, struct slice *item)
{
    const char *start = *rest + strspn(*rest, ", \t");
    size_t size = strcspn(start, ",");
    *rest = start + size;
    while (size > 0 && (start[size - 1] == ' ' || start[size - 1] == '\t')) {
        size--;
    }
    *item = slice_of(start, size);
    return size > 0;
}

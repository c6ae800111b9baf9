/* See order.h. */
#include "client/report/order.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/memory.h"
#include "common/json/convert.h"

struct entry {
    uint64_t number;
    const char *text;
    json_t *item;
};

static int compare(const void *first, const void *second)
{
    const struct entry *a = first;
    const struct entry *b = second;
    if (a->number != b->number) {
        return a->number < b->number ? -1 : 1;
    }
    return strcmp(a->text, b->text);
}

json_t *order_by(const json_t *array, const char *number, const char *text)
{
    ASSERT(number != NULL && text != NULL);
    size_t count = json_array_size(array);
    json_t *sorted = json_array();
    struct entry *entries = memory_allocate((count + 1) * sizeof *entries);
    bool good = sorted != NULL && entries != NULL;
    for (size_t i = 0; good && i < count; i++) {
        json_t *item = json_array_get(array, i);
        uint64_t key = convert_u64(item, number);
        entries[i] = (struct entry){
            .number = key == 0 ? UINT64_MAX : key, .text = convert_text(item, text), .item = item};
    }
    if (good) {
        qsort(entries, count, sizeof *entries, compare);
    }
    for (size_t i = 0; good && i < count; i++) {
        good = json_array_append(sorted, entries[i].item) == 0;
    }
    memory_free(entries);
    if (!good) {
        json_decref(sorted);
        return NULL;
    }
    return sorted;
}

bool order_in_place(json_t **array, const char *number, const char *text)
{
    json_t *sorted = order_by(*array, number, text);
    if (sorted != NULL) {
        json_decref(*array);
        *array = sorted;
    }
    return sorted != NULL;
}

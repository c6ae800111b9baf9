/* The order of slices, which is also that of keys in the store. */
#ifndef BASE_SLICE_ORDER_H
#define BASE_SLICE_ORDER_H

#include "common/base/slice.h"

/* Compares as memcmp does. A slice comes before the longer ones that begin with it. */
static inline int slice_compare(struct slice a, struct slice b)
{
    size_t common = a.size < b.size ? a.size : b.size;
    int order = common == 0 ? 0 : memcmp(a.data, b.data, common);
    return order != 0 ? order : (a.size > b.size) - (a.size < b.size);
}

#endif

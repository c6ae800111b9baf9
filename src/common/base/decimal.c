/* See decimal.h. */
#include "common/base/decimal.h"

#include <ctype.h>
#include <stdckdint.h>
#include <stddef.h>

bool decimal_parse_u64(const char *text, uint64_t *value)
{
    ASSERT(text != NULL && value != NULL);
    uint64_t number = 0;
    if (*text == '\0') {
        return false;
    }
    for (; *text != '\0'; text++) {
        if (!isdigit((unsigned char)*text) || ckd_mul(&number, number, 10u) ||
            ckd_add(&number, number, (uint64_t)(*text - '0'))) {
            return false;
        }
    }
    *value = number;
    return true;
}

/* Parses decimal numbers. */
#ifndef BASE_DECIMAL_H
#define BASE_DECIMAL_H

#include <stdint.h>

#include "common/base/assert.h"

/* Reads an unsigned decimal number. Returns false for any other text, and for more than 64 bits. */
bool decimal_parse_u64(const char *text, uint64_t *value) MUST_USE;

#endif

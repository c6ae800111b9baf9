/* See part.h. */
#include "common/codec/part.h"

#include <inttypes.h>
#include <stdio.h>

#include "common/base/decimal.h"

bool parts_is_aside(const struct parts *parts, struct part part)
{
    for (uint32_t i = 0; i < parts->aside_count; i++) {
        if (part_equal(parts->aside[i], part)) {
            return true;
        }
    }
    return false;
}

const char *part_kind_name(enum part_kind kind)
{
    static const char *const names[] = {"entry", "command", "closing", "timer", "internal"};
    ASSERT(kind <= PART_INTERNAL);
    return names[kind];
}

const char *part_text(struct part part, char text[PART_TEXT_BYTES])
{
    if (part.kind == PART_ENTRY) {
        (void)snprintf(text, PART_TEXT_BYTES, "%s", part_kind_name(part.kind));
    } else {
        (void)snprintf(text, PART_TEXT_BYTES, "%s:%" PRIu32, part_kind_name(part.kind),
                       part.number);
    }
    return text;
}

bool part_parse(struct slice text, struct part *part)
{
    char given[PART_TEXT_BYTES] = "";
    char written[PART_TEXT_BYTES];
    uint64_t number = 0;
    if (text.size == 0 || text.size >= sizeof given) {
        return false;
    }
    memcpy(given, text.data, text.size);
    const char *colon = strchr(given, ':');
    if (colon != NULL && (!decimal_parse_u64(colon + 1, &number) || number > UINT32_MAX)) {
        return false;
    }
    for (unsigned kind = PART_ENTRY; kind <= PART_INTERNAL; kind++) {
        *part = (struct part){.kind = (enum part_kind)kind, .number = (uint32_t)number};
        if (slice_is_text(text, part_text(*part, written))) {
            return true;
        }
    }
    return false;
}

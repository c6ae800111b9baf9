/* See types.h. */
#include "server/live/types.h"

#include <string.h>

#include "common/schema/schema.h"

/* Returns the bit of a type, or 0 if it is unknown. */
static type_set bit_of(struct slice type)
{
    size_t count;
    const struct schema_event *events = schema_events(&count);
    ASSERT(count <= 8 * sizeof(type_set));
    for (size_t i = 0; i < count; i++) {
        if (slice_is_text(type, events[i].type)) {
            return (type_set)1 << i;
        }
    }
    return 0;
}

bool types_parse(const char *list, type_set *types, struct slice *unknown)
{
    *types = 0;
    for (;;) {
        size_t size = strcspn(list, ",");
        type_set bit = bit_of(slice_of(list, size));
        if (bit == 0) {
            *unknown = slice_of(list, size);
            return false;
        }
        *types |= bit;
        if (list[size] == '\0') {
            return true;
        }
        list += size + 1 + strspn(list + size + 1, " ");
    }
}

bool types_match(type_set types, struct slice message)
{
    /* Text written by members cannot match this pattern, because JSON escapes quotes. */
    static const char key[] = "{\"type\":\"";
    const uint8_t *end = message.data + message.size;
    const uint8_t *at = message.data;
    bool has_events = false;
    while (types != TYPES_ALL && (at = memmem(at, (size_t)(end - at), key, strlen(key))) != NULL) {
        at += strlen(key);
        const uint8_t *quote = memchr(at, '"', (size_t)(end - at));
        ASSERT(quote != NULL);
        if ((bit_of(slice_of(at, (size_t)(quote - at))) & types) != 0) {
            return true;
        }
        has_events = true;
    }
    return !has_events;
}

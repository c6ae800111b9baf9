/* See bounds.h. */
#include "common/json/bounds.h"

#include "common/base/bounded_file.h"

void bounds_init(struct bounds *bounds, const struct bounds_limits *limits)
{
    ASSERT(bounds != NULL && limits != NULL);
    *bounds = (struct bounds){.limits = *limits, .line = 1};
}

void bounds_value(struct bounds *bounds)
{
    if (bounds->fault != BOUNDS_KEPT) {
        return;
    }
    if (++bounds->items[bounds->depth] > bounds->limits.items) {
        bounds->fault = BOUNDS_TOO_MANY_ITEMS;
    } else if (++bounds->values > bounds->limits.values) {
        bounds->fault = BOUNDS_TOO_MANY_VALUES;
    }
}

void bounds_open(struct bounds *bounds)
{
    if (bounds->depth < BOUNDS_DEPTH) {
        bounds->items[++bounds->depth] = 0;
    } else if (bounds->fault == BOUNDS_KEPT) {
        bounds->fault = BOUNDS_TOO_DEEP;
    }
}

void bounds_close(struct bounds *bounds)
{
    bounds->depth -= bounds->depth > 0;
}

/* Scans a byte outside of strings. An item is counted at its first byte; in a map, that is the
 * first byte of its key. */
static void scan_structure(struct bounds *bounds, uint8_t byte)
{
    switch (byte) {
    case '\n':
        bounds->line++;
        return;
    case ' ':
    case '\t':
    case '\r':
        return;
    case ']':
    case '}':
        bounds_close(bounds);
        bounds->in_item = true;
        return;
    case ',':
        bounds->in_item = false;
        bounds->value_bytes = 0;
        return;
    case ':':
        bounds->value_bytes = 0;
        return;
    default:
        break;
    }
    if (!bounds->in_item) {
        bounds_value(bounds);
    }
    bounds->in_string = byte == '"';
    bounds->in_item = byte != '[' && byte != '{';
    if (!bounds->in_item) {
        bounds_open(bounds);
    } else if (!bounds->in_string) {
        bounds->value_bytes++;
    }
}

bool bounds_scan_json(struct bounds *bounds, struct slice piece)
{
    ASSERT(bounds != NULL);
    for (size_t i = 0; i < piece.size && bounds->fault == BOUNDS_KEPT; i++) {
        uint8_t byte = piece.data[i];
        if (!bounds->in_string) {
            scan_structure(bounds, byte);
        } else if (byte == '"' && !bounds->escaped) {
            bounds->in_string = false;
        } else {
            bounds->escaped = byte == '\\' && !bounds->escaped;
            bounds->value_bytes++;
        }
        if (bounds->value_bytes > bounds->limits.value_bytes) {
            bounds->fault = BOUNDS_TOO_LONG;
        }
    }
    return bounds->fault == BOUNDS_KEPT;
}

const char *bounds_problem(const struct bounds *bounds, char text[BOUNDS_PROBLEM_BYTES])
{
    ASSERT(bounds != NULL && bounds->fault != BOUNDS_KEPT);
    char size[BOUNDED_FILE_SIZE_BYTES];
    if (bounds->fault == BOUNDS_TOO_DEEP) {
        (void)snprintf(text, BOUNDS_PROBLEM_BYTES,
                       "lists and maps are nested deeper than the limit of %u levels",
                       BOUNDS_DEPTH);
    } else if (bounds->fault == BOUNDS_TOO_LONG) {
        (void)snprintf(text, BOUNDS_PROBLEM_BYTES,
                       "a value is longer than the limit of %s: shorten it, or close its quote",
                       bounded_file_size_text(bounds->limits.value_bytes, size));
    } else if (bounds->fault == BOUNDS_TOO_MANY_ITEMS) {
        (void)snprintf(text, BOUNDS_PROBLEM_BYTES, "a list has more entries than the limit of %zu",
                       bounds->limits.items);
    } else {
        (void)snprintf(text, BOUNDS_PROBLEM_BYTES, "there are more values than the limit of %zu",
                       bounds->limits.values);
    }
    return text;
}

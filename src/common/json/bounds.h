/* Counts the depth, values and bytes of JSON text, to refuse it before a parser builds its tree.
 *
 * This is not a parser: it follows only strings, brackets and commas, and accepts invalid JSON. It
 * accepts the text in pieces of any size, and needs no memory. Readers of YAML count with
 * bounds_value, bounds_open and bounds_close, so that both formats have the same limits and
 * messages. */
#ifndef JSON_BOUNDS_H
#define JSON_BOUNDS_H

#include "common/base/assert.h"
#include "common/base/slice.h"

#define BOUNDS_DEPTH         64u /* nesting of lists and maps */
#define BOUNDS_PROBLEM_BYTES 160u

struct bounds_limits {
    size_t value_bytes; /* most bytes of a single text or number */
    size_t items;       /* most items of a single list or map */
    size_t values;      /* most values in the whole text; map keys do not count */
};

enum bounds_fault {
    BOUNDS_KEPT,
    BOUNDS_TOO_DEEP,
    BOUNDS_TOO_LONG,
    BOUNDS_TOO_MANY_ITEMS,
    BOUNDS_TOO_MANY_VALUES
};

struct bounds {
    struct bounds_limits limits;
    enum bounds_fault fault; /* the first limit exceeded; counting stops there */
    uint32_t line;           /* from 1: the current line, or that of the fault */
    size_t depth, values;
    size_t items[BOUNDS_DEPTH + 1]; /* items so far in each open list or map, by depth */
    /* The state of bounds_scan_json. */
    size_t value_bytes;
    bool in_string, escaped, in_item;
};

void bounds_init(struct bounds *bounds, const struct bounds_limits *limits);

/* Counts the next piece of JSON. Returns false if the text is past a limit. */
bool bounds_scan_json(struct bounds *bounds, struct slice piece) MUST_USE;

/* Count a value of any kind, the start of a list or map, and its end. */
void bounds_value(struct bounds *bounds);
void bounds_open(struct bounds *bounds);
void bounds_close(struct bounds *bounds);

/* Writes a message that says which limit was exceeded, and returns `text`. */
const char *bounds_problem(const struct bounds *bounds, char text[BOUNDS_PROBLEM_BYTES]);

#endif

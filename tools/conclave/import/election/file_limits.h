/* The limits of a file of ballots, checked piece by piece before the file is in memory.
 *
 * Real cast vote records have some hundred megabytes, so a limit for the whole file would not stop
 * one huge line or value. Therefore each part that a reader needs at once has a limit too: a line,
 * a row of a table, or a record. This is no parser. It follows only what separates the parts, and
 * accepts invalid text. docs/reference/LIMITS.md states the limits. */
#ifndef CONCLAVE_ELECTION_FILE_LIMITS_H
#define CONCLAVE_ELECTION_FILE_LIMITS_H

#include "shell/files/problems.h"
#include "common/json/bounds.h"

#define FILE_LIMITS_MIB          ((size_t)1024 * 1024)
#define FILE_LIMITS_BYTES        (2048 * FILE_LIMITS_MIB)
#define FILE_LIMITS_LINE_BYTES   FILE_LIMITS_MIB
#define FILE_LIMITS_RECORD_BYTES (16 * FILE_LIMITS_MIB)
/* Most values in a record; in XML, elements and attributes. */
#define FILE_LIMITS_VALUES 200000u
/* Limit of an XML DOCTYPE together with the text before it. */
#define FILE_LIMITS_DOCTYPE_BYTES 65536u
/* Most levels of nesting; for JSON the limit is BOUNDS_DEPTH. */
#define FILE_LIMITS_XML_DEPTH 32u

/* Messages that the readers of JSON and XML also use. Entities are refused because they could
 * expand a small file to any size, or include other files. */
#define FILE_LIMITS_TOO_DEEP    "elements are nested deeper than the limit of 32 levels"
#define FILE_LIMITS_NO_ENTITIES "entities are not allowed: write the text that they stand for"
#define FILE_LIMITS_ELECTIONS \
    "the elections together are past the limit of 16 MiB and 200000 values"

enum file_limits_shape {
    FILE_LIMITS_LINES,
    FILE_LIMITS_ROWS, /* lines that may continue inside quotes, as in CSV and BLT */
    /* A record is a member of the top-level object, or an item of such a member. */
    FILE_LIMITS_JSON,
    FILE_LIMITS_XML /* a record is a child of the root element */
};

struct file_limits {
    enum file_limits_shape shape;
    struct problems *problems;
    uint32_t line, part_line; /* the current line, and where the current part begins */
    size_t part_bytes;
    uint32_t recent; /* the last four bytes read, the latest in the low byte */
    uint32_t state, depth, values;
    struct bounds json;
};

/* The limits of a record in JSON. */
extern const struct bounds_limits file_limits_record;

void file_limits_init(struct file_limits *limits, enum file_limits_shape shape,
                      struct problems *problems);

/* Checks the next piece of the file. ASCII characters must take one byte each in `piece`. Returns
 * false after adding a problem. */
bool file_limits_check(struct file_limits *limits, struct slice piece) MUST_USE;

#endif

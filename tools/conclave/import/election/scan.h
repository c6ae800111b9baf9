/* The parts that the readers of BLT, PrefLib, ABIF and Debian's tally sheets share: lines, numbers,
 * problems with their place, and candidates that a file numbers.
 *
 * A function with a `struct slice *rest` reads from the start of this text, after any spaces, and
 * removes what it has read. If it fails, it removes at most the spaces. */
#ifndef CONCLAVE_ELECTION_SCAN_H
#define CONCLAVE_ELECTION_SCAN_H

#include "client/list/rows.h"
#include "import/election/election.h"

/* A place in a file. Copy it to look ahead. */
struct scan {
    struct election *election; /* gets the problems; NULL while detecting the format */
    struct slice after;        /* the text after the current line; NULL data on the last line */
    struct slice line;         /* without its line end, and without spaces at both ends */
    uint32_t number;           /* of the current line, from 1 */
};

/* Returns the place before the first line. */
struct scan scan_open(struct election *election, struct slice text);

/* Moves to the next line that is not blank. Returns false at the end of the text. */
bool scan_line(struct scan *scan) MUST_USE;

/* Like scan_line, but also skips lines that begin with #. */
bool scan_line_of_data(struct scan *scan) MUST_USE;

/* Adds a problem with the current line, which quotes `text` unless it is empty. Returns false. */
bool scan_refuse(const struct scan *scan, struct slice text, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* --- Within a line --- */

/* Returns the next byte after any spaces, or 0 at the end. */
uint8_t scan_peek(struct slice *rest);

/* Consumes `words` if the text starts with them, ignoring case. Returns whether it does. */
bool scan_consume(struct slice *rest, const char *words);

/* Reads up to the first of the bytes in `stops`, or to the end. Returns this text, trimmed. */
struct slice scan_until(struct slice *rest, const char *stops);

/* Reads digits. Fails if there are none, or if the number is greater than `most`. */
bool scan_number(struct slice *rest, uint32_t most, uint32_t *number) MUST_USE;

/* Returns whether the whole text is a number from `least` to `most`. */
bool scan_is_number(struct slice text, uint32_t least, uint32_t most, uint32_t *number) MUST_USE;

bool scan_contains(struct slice text, const char *words);

/* Returns whether the text has only these bytes. */
bool scan_has_only(struct slice text, const char *bytes);

/* --- The election. These functions return false after adding a problem. --- */

/* Reads a comment `# ALTERNATIVE NAME 3: Ann`, as PrefLib and some BLT files have them. Returns
 * false for any other line, without a problem. */
bool scan_alternative(struct slice line, uint32_t *number, struct slice *name) MUST_USE;

/* Adds `count` candidates without names. Fails if an earlier file had another number of
 * candidates. */
bool scan_candidates(const struct scan *scan, uint32_t count) MUST_USE;

/* Names a candidate, counted from 0. Earlier files must have had the same name for it. */
bool scan_name(const struct scan *scan, uint32_t candidate, struct slice name) MUST_USE;

/* Adds a mark to a ballot. */
bool scan_mark(const struct scan *scan, struct election_marks *marks, uint32_t rank,
               uint32_t candidate) MUST_USE;

/* Adds the current line as `weight` equal ballots. With --method approval, refuses a ballot with
 * several ranks, because it does not say which ranks are approved. */
bool scan_ballots(const struct scan *scan, struct election_marks *marks, uint32_t weight) MUST_USE;

#endif

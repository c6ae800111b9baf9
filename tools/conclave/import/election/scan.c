/* See scan.h. */
#include "import/election/scan.h"

#include <stdarg.h>

#include "common/codec/saved_text.h"

#define QUOTED_BYTES 40u

static struct slice after(struct slice text, size_t size)
{
    ASSERT(size <= text.size);
    return size == 0 ? text : slice_of(text.data + size, text.size - size);
}

/* Returns the size of the space at this index, or 0. Text copied from a web page may have no-break
 * spaces. */
static size_t space_at(struct slice text, size_t at)
{
    if (at < text.size && (text.data[at] == ' ' || text.data[at] == '\t')) {
        return 1;
    }
    return at + 1 < text.size && text.data[at] == 0xc2 && text.data[at + 1] == 0xa0 ? 2 : 0;
}

static bool is_among(uint8_t byte, const char *bytes)
{
    return byte != 0 && strchr(bytes, byte) != NULL;
}

/* --- Lines --- */

struct scan scan_open(struct election *election, struct slice text)
{
    return (struct scan){.election = election, .after = text};
}

bool scan_line(struct scan *scan)
{
    while (scan->after.data != NULL) {
        const uint8_t *data = scan->after.data;
        size_t size = saved_text_line_size(scan->after, 0);
        scan->line = list_trim(slice_of(data, size));
        scan->number++;
        bool is_last = size == 0 || !is_among(data[size - 1], "\r\n");
        scan->after = is_last ? slice_of(NULL, 0) : after(scan->after, size);
        if (scan->line.size > 0) {
            return true;
        }
    }
    scan->line = scan->after;
    return false;
}

bool scan_line_of_data(struct scan *scan)
{
    while (scan_line(scan)) {
        if (scan->line.data[0] != '#') {
            return true;
        }
    }
    return false;
}

bool scan_refuse(const struct scan *scan, struct slice text, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    const char *what = scope_vformat(&scan->election->scope, format, arguments);
    va_end(arguments);
    const char *quoted = election_text(scan->election, QUOTED_BYTES + 1, text);
    if (quoted[0] == '\0') {
        problems_add(&scan->election->problems, scan->number, "%s", what);
    } else {
        problems_add(&scan->election->problems, scan->number, "\"%s\": %s", quoted, what);
    }
    return false;
}

/* --- Within a line --- */

uint8_t scan_peek(struct slice *rest)
{
    for (size_t size; (size = space_at(*rest, 0)) > 0;) {
        *rest = after(*rest, size);
    }
    return rest->size > 0 ? rest->data[0] : 0;
}

bool scan_consume(struct slice *rest, const char *words)
{
    size_t size = 0;
    (void)scan_peek(rest);
    for (; *words != '\0'; words++) {
        if (*words == ' ' && space_at(*rest, size) > 0) {
            size += space_at(*rest, size);
        } else if (size < rest->size &&
                   slice_lower_case(rest->data[size]) == slice_lower_case((uint8_t)*words)) {
            size++;
        } else {
            return false;
        }
    }
    *rest = after(*rest, size);
    return true;
}

struct slice scan_until(struct slice *rest, const char *stops)
{
    size_t size = 0;
    (void)scan_peek(rest);
    while (size < rest->size &&
           !is_among(space_at(*rest, size) == 2 ? ' ' : rest->data[size], stops)) {
        size++;
    }
    struct slice text = slice_of(rest->data, size);
    *rest = after(*rest, size);
    return list_trim(text);
}

bool scan_number(struct slice *rest, uint32_t most, uint32_t *number)
{
    uint64_t value = 0;
    size_t size = 0;
    (void)scan_peek(rest);
    for (; size < rest->size && rest->data[size] >= '0' && rest->data[size] <= '9'; size++) {
        value = value * 10 + (uint64_t)(rest->data[size] - '0');
        if (value > most) {
            return false;
        }
    }
    if (size == 0) {
        return false;
    }
    *number = (uint32_t)value;
    *rest = after(*rest, size);
    return true;
}

bool scan_is_number(struct slice text, uint32_t least, uint32_t most, uint32_t *number)
{
    return scan_number(&text, most, number) && *number >= least && list_trim(text).size == 0;
}

bool scan_contains(struct slice text, const char *words)
{
    return text.size > 0 && memmem(text.data, text.size, words, strlen(words)) != NULL;
}

bool scan_has_only(struct slice text, const char *bytes)
{
    for (size_t i = 0; i < text.size; i++) {
        if (!is_among(text.data[i], bytes)) {
            return false;
        }
    }
    return true;
}

/* --- The election --- */

bool scan_alternative(struct slice line, uint32_t *number, struct slice *name)
{
    if (!scan_consume(&line, "#") || !scan_consume(&line, "ALTERNATIVE NAME") ||
        !scan_number(&line, UINT32_MAX, number) || !scan_consume(&line, ":")) {
        return false;
    }
    *name = list_trim(line);
    return true;
}

bool scan_candidates(const struct scan *scan, uint32_t count)
{
    struct election *election = scan->election;
    const struct slice nothing = {0};
    if (count == 0 || count > ELECTION_CANDIDATES_MAX) {
        return scan_refuse(scan, nothing, "%u candidates: a file can have 1 to %u", count,
                           ELECTION_CANDIDATES_MAX);
    }
    if (election->candidate_count > 0 && election->candidate_count != count) {
        return scan_refuse(scan, nothing, "%u candidates, but the files before this one have %u",
                           count, election->candidate_count);
    }
    while (election->candidate_count < count) {
        (void)election_add_candidate(election, nothing);
    }
    return true;
}

bool scan_name(const struct scan *scan, uint32_t candidate, struct slice name)
{
    ASSERT(candidate < scan->election->candidate_count);
    const struct slice nothing = {0};
    char *known = scan->election->candidates[candidate].name;
    char text[LIMIT_TITLE_BYTES + 1];
    election_copy_text(text, sizeof text, name);
    if (text[0] == '\0') {
        return scan_refuse(scan, nothing, "the name of candidate %u is missing", candidate + 1);
    }
    if (known[0] != '\0' && strcmp(known, text) != 0) {
        return scan_refuse(scan, nothing, "candidate %u is %s here, and %s before", candidate + 1,
                           text, known);
    }
    memcpy(known, text, sizeof text);
    return true;
}

bool scan_mark(const struct scan *scan, struct election_marks *marks, uint32_t rank,
               uint32_t candidate)
{
    return (rank <= ELECTION_RANKS_MAX && election_mark(marks, rank, candidate)) ||
           scan_refuse(scan, scan->line, "a ballot can have at most %u ranks and %u marks",
                       ELECTION_RANKS_MAX, ELECTION_MARKS_MAX);
}

bool scan_ballots(const struct scan *scan, struct election_marks *marks, uint32_t weight)
{
    if (scan->election->method == TALLY_APPROVAL && marks->count > 0 &&
        marks->items[0].rank != marks->items[marks->count - 1].rank) {
        return scan_refuse(scan, scan->line,
                           "this ranking does not say whom it approves: count it with --method "
                           "ranked or --method stv");
    }
    election_add_ballots(scan->election, marks, weight, scan->line);
    return true;
}

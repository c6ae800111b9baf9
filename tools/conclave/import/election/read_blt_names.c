/* Reads the names after the ballots of a BLT file. Published files have these forms:
 *
 *     "Ann" "Bob" "Title"           strings, on one line or on several
 *     Ann Lee                       a line without quotes
 *     "Ann Lee" "Green Party"       a line for each candidate, with the party (Scotland, 2022)
 *     # ALTERNATIVE NAME 1: Ann     comments as in PrefLib, anywhere in the file
 *
 * Droop allows a source and a comment after the title.
 */

#include "import/election/blt.h"
#include "import/election/formats.h"

#define NAME_BYTES    (LIMIT_TITLE_BYTES + 1)
#define STRINGS_AFTER 3u /* most strings after the names: title, source and comment */

/* How the strings after the ballots are spread over lines. */
struct layout {
    uint32_t strings, lines;
    uint32_t shared; /* how many of the candidates' lines have several strings */
};

static const struct slice nothing = {0};

/* Returns whether the quote at this index ends a string. A quote inside a string is doubled, or has
 * no space after it. */
static bool closes(struct slice line, size_t at)
{
    struct slice rest = slice_of(line.data + at + 1, line.size - at - 1);
    return rest.size == 0 || rest.data[0] == ' ' || rest.data[0] == '\t' ||
           (rest.data[0] == '#' && !scan_contains(rest, "\""));
}

/* Reads a string in quotes, which may go on in the next line. Returns false if it does not end. */
static bool read_quoted(struct blt_place *place, struct buffer *text)
{
    for (size_t at = 1;; at = 0) {
        const struct slice line = place->rest;
        for (; at < line.size; at++) {
            bool quote = line.data[at] == '"';
            bool doubled = quote && at + 1 < line.size && line.data[at + 1] == '"';
            if (quote && !doubled && closes(line, at)) {
                place->rest = slice_of(line.data + at + 1, line.size - at - 1);
                return true;
            }
            at += doubled ? 1 : 0;
            buffer_append(text, &line.data[at], 1);
        }
        buffer_append(text, " ", 1);
        bool more = scan_line(&place->scan);
        place->rest = place->scan.line;
        if (!more || text->status != CONCLAVE_OK || place->rest.data[0] == '"') {
            return false;
        }
    }
}

/* Reads a string in quotes, or else the rest of the line without a comment. Returns false if a
 * quote is not closed. The name is "" at the end of the file. */
static bool read_string(struct blt_place *place, char name[NAME_BYTES])
{
    name[0] = '\0';
    if (!blt_skip(place)) {
        return true;
    }
    struct slice line = place->rest;
    if (line.data[0] != '"') {
        const uint8_t *comment = memmem(line.data, line.size, " # ", 3);
        line.size = comment == NULL ? line.size : (size_t)(comment - line.data);
        election_copy_text(name, NAME_BYTES, line);
        place->rest = nothing;
        return true;
    }
    struct buffer text;
    buffer_init(&text, place->rest.size + 4u * NAME_BYTES);
    bool closed = read_quoted(place, &text);
    closed = closed && text.status == CONCLAVE_OK;
    if (text.status == CONCLAVE_OK) {
        election_copy_text(name, NAME_BYTES, buffer_slice(&text));
    }
    buffer_close(&text);
    return closed;
}

/* Returns whether another string follows on the same line. */
static bool has_more(struct blt_place place)
{
    uint32_t line = place.scan.number;
    return blt_skip(&place) && place.scan.number == line && place.rest.data[0] == '"';
}

static struct layout layout_of(struct blt_place place)
{
    uint32_t count = place.scan.election->candidate_count;
    struct layout layout = {0};
    char name[NAME_BYTES];
    while (layout.lines <= count && layout.strings <= 4 * count + STRINGS_AFTER &&
           blt_skip(&place)) {
        uint32_t strings = 0;
        do {
            /* An unclosed quote is reported later, when the names are read. */
            (void)read_string(&place, name);
            strings++;
        } while (strings <= count + STRINGS_AFTER && has_more(place));
        layout.shared += layout.lines < count && strings > 1 ? 1 : 0;
        layout.strings += strings;
        layout.lines++;
    }
    return layout;
}

/* Finds whether each candidate has a line of its own. Returns false after adding a problem. */
static bool choose_layout(const struct blt_place *place, struct layout layout, bool *by_lines)
{
    const struct election *election = place->scan.election;
    uint32_t count = election->candidate_count;
    bool by_strings = layout.shared < count && layout.strings <= count + STRINGS_AFTER;
    *by_lines = layout.shared > 0 && (layout.lines > count || layout.shared == count);
    if (blt_is_form(election, ELECTION_FORM_DROOP)) {
        *by_lines = false;
    } else if (*by_lines && by_strings && !blt_is_form(election, ELECTION_FORM_OPENSTV)) {
        return scan_refuse(&place->scan, nothing,
                           "the names have two readings, because a line has several: write "
                           "--format " ELECTION_FORM_DROOP " if each is a candidate, or "
                           "--format " ELECTION_FORM_OPENSTV " if each line is one");
    }
    return true;
}

/* Checks that no ballot follows. Otherwise a ballot with the count 0 would end the list, and the
 * later ballots would be lost. */
static bool check_no_ballot(struct blt_place place)
{
    struct slice line = blt_skip(&place) ? scan_until(&place.rest, "#") : nothing;
    if (!scan_has_only(line, "0123456789=- \t") ||
        !(slice_is_text(line, "0") || scan_contains(line, " ") || scan_contains(line, "\t"))) {
        return true;
    }
    return scan_refuse(&place.scan, line,
                       "a ballot in place of the names, because a 0 before it ends the list of "
                       "ballots: remove that 0, or its whole ballot if it is a count");
}

static bool read_candidate(struct blt_place *place, uint32_t candidate, bool by_lines)
{
    char name[NAME_BYTES];
    bool more = blt_skip(place);
    struct scan start = place->scan;
    struct slice line = place->rest;
    if (!more) {
        return scan_refuse(&start, nothing,
                           "the name of candidate %u is missing: write the names after the ballots",
                           candidate + 1);
    }
    if (!check_no_ballot(*place)) {
        return false;
    }
    bool closed = read_string(place, name);
    while (closed && by_lines && has_more(*place)) {
        char party[NAME_BYTES];
        closed = read_string(place, party);
        if (party[0] != '\0') {
            struct scope round = {.parent = &start.election->scope};
            election_copy_text(name, sizeof name,
                               slice_of_text(scope_format(&round, "%s \"%s\"", name, party)));
            scope_clear(&round);
        }
    }
    return closed ? scan_name(&start, candidate, slice_of_text(name))
                  : scan_refuse(&start, line, "the quote of this name is not closed");
}

/* Reads the names in comments. Returns whether there are any. */
static bool read_comments(struct election *election, struct slice text)
{
    struct scan scan = scan_open(election, text);
    bool named[ELECTION_CANDIDATES_MAX] = {false};
    bool found = false;
    while (scan_line(&scan)) {
        uint32_t number;
        struct slice name;
        if (!scan_alternative(scan.line, &number, &name)) {
            continue;
        }
        found = true;
        if (number == 0 || number > election->candidate_count) {
            return !scan_refuse(&scan, scan.line, "number the candidates from 1 to %u",
                                election->candidate_count);
        }
        if (!scan_name(&scan, number - 1, name)) {
            return true;
        }
        named[number - 1] = true;
    }
    for (uint32_t i = 0; found && i < election->candidate_count; i++) {
        if (!named[i]) {
            problems_add(&election->problems, 0,
                         "the name of candidate %u is missing: add \"# ALTERNATIVE NAME %u: NAME\"",
                         i + 1, i + 1);
            break;
        }
    }
    return found;
}

void blt_read_names(struct blt_place place, struct slice text)
{
    struct election *election = place.scan.election;
    struct layout layout = layout_of(place);
    bool by_lines;
    if (!check_no_ballot(place)) {
        return;
    }
    if (layout.strings >= election->candidate_count || !read_comments(election, text)) {
        if (!choose_layout(&place, layout, &by_lines)) {
            return;
        }
        for (uint32_t i = 0; i < election->candidate_count; i++) {
            if (!read_candidate(&place, i, by_lines)) {
                return;
            }
        }
    }
    /* Ignore an unclosed quote: the title does not affect the count. */
    (void)read_string(&place, election->title);
}

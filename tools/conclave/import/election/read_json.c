/* Reads cast vote records in JSON: see cdf.h.
 *
 * A file may have a gigabyte, nearly all of it in the list CVR. So each record of that list is
 * parsed alone. The list may stand before the candidates, so the first pass over the file skips it.
 */
#include <string.h>

#include "import/election/cdf.h"
#include "import/election/file_limits.h"

struct report {
    struct cdf cdf;
    struct slice text;
    size_t at;
    /* Offsets of the arrays "CVR" and "Election" in the text; 0: not found. */
    size_t records, elections;
};

/* --- Parsing a part of the file --- */

static uint8_t look(struct report *report)
{
    while (report->at < report->text.size &&
           memchr(" \t\r\n", report->text.data[report->at], 4) != NULL) {
        report->at++;
    }
    return report->at < report->text.size ? report->text.data[report->at] : 0;
}

static uint32_t line_of(const struct report *report, size_t at)
{
    uint32_t line = 1;
    for (size_t i = 0; i < at && i < report->text.size; i++) {
        line += report->text.data[i] == '\n';
    }
    return line;
}

static void complain(struct report *report, const char *what)
{
    problems_add(&report->cdf.election->problems, line_of(report, report->at), "%s", what);
}

/* Parses the value at the current place, and moves to the text after it. Returns NULL after adding
 * a problem. */
static json_t *parse(struct report *report)
{
    json_error_t error;
    json_t *value = json_loadb((const char *)report->text.data + report->at,
                               report->text.size - report->at,
                               JSON_DISABLE_EOF_CHECK | JSON_DECODE_ANY, &error);
    if (value == NULL) {
        problems_add(&report->cdf.election->problems,
                     line_of(report, report->at) + (error.line > 0 ? (uint32_t)error.line - 1 : 0),
                     "not valid JSON: %s", error.text);
        return NULL;
    }
    report->at += (size_t)error.position;
    return value;
}

/* Skips the expected punctuation character. Returns false after adding a problem. */
static bool expect(struct report *report, char sign)
{
    if (look(report) != (uint8_t)sign) {
        complain(report, scope_format(&report->cdf.election->scope,
                                      "not valid JSON: %c is missing here", sign));
        return false;
    }
    report->at++;
    return true;
}

/* Skips the value at the current place. A list or an object may be large, so it is not parsed: only
 * its brackets are counted. */
static bool skip_value(struct report *report)
{
    if (look(report) != '[' && look(report) != '{') {
        json_t *value = parse(report);
        bool is_valid = value != NULL;
        json_decref(value);
        return is_valid;
    }
    const uint8_t *data = report->text.data;
    uint64_t depth = 0;
    bool quoted = false;
    for (; report->at < report->text.size; report->at++) {
        uint8_t byte = data[report->at];
        if (quoted) {
            quoted = byte != '"';
            report->at += byte == '\\' ? 1 : 0;
        } else if (byte == '"') {
            quoted = true;
        } else if (byte == '[' || byte == '{') {
            depth++;
        } else if ((byte == ']' || byte == '}') && --depth == 0) {
            report->at++;
            return true;
        }
    }
    complain(report, "not valid JSON: a list or an object does not end");
    return false;
}

/* Notes where the value of a member begins, and skips it. */
static bool locate_member(struct report *report, const char *name)
{
    ASSERT(report != NULL);
    size_t *place = strcmp(name, "CVR") == 0        ? &report->records
                    : strcmp(name, "Election") == 0 ? &report->elections
                                                    : NULL;
    (void)look(report);
    if (place != NULL && *place != 0) {
        complain(report, "the report has this list twice: join the two");
        return false;
    }
    if (place != NULL) {
        *place = report->at;
    }
    return skip_value(report);
}

/* Finds where the lists CVR and Election begin in the top-level object. */
static bool read_frame(struct report *report)
{
    if (!expect(report, '{')) {
        return false;
    }
    while (look(report) != '}') {
        json_t *name = parse(report);
        bool good = name != NULL && expect(report, ':') &&
                    locate_member(report, json_is_string(name) ? json_string_value(name) : "");
        json_decref(name);
        if (!good || (look(report) != '}' && !expect(report, ','))) {
            return false;
        }
    }
    report->at++;
    if (look(report) != 0) {
        complain(report, "more text follows the report: give each report a file of its own");
        return false;
    }
    return true;
}

/* Parses the list Election. It stays in memory, so the whole list has the limits of one record. */
static bool read_elections(struct report *report)
{
    if (report->elections == 0) {
        return true; /* cdf_choose reports that there is no contest */
    }
    struct bounds bounds;
    bounds_init(&bounds, &file_limits_record);
    report->at = report->elections;
    bool kept = skip_value(report);
    struct slice text =
        slice_of(report->text.data + report->elections, report->at - report->elections);
    report->at = report->elections;
    if (!kept || text.size > FILE_LIMITS_RECORD_BYTES || !bounds_scan_json(&bounds, text)) {
        complain(report, FILE_LIMITS_ELECTIONS);
        return false;
    }
    report->cdf.elections = parse(report);
    return report->cdf.elections != NULL;
}

/* Reads each record of the list at the current place. */
static bool read_records(struct report *report)
{
    if (!expect(report, '[')) {
        return false;
    }
    while (look(report) != ']') {
        size_t begin = report->at;
        json_t *record = parse(report);
        if (record == NULL) {
            return false;
        }
        struct slice source = slice_of(report->text.data + begin, report->at - begin);
        const char *problem = cdf_add_record(&report->cdf, record, source);
        if (problem != NULL) {
            problems_add(&report->cdf.election->problems, line_of(report, begin), "%s", problem);
        }
        json_decref(record);
        if (election_has_enough_problems(report->cdf.election) ||
            (look(report) != ']' && !expect(report, ','))) {
            return false;
        }
    }
    report->at++;
    return true;
}

void election_read_json(struct election *election, struct slice text)
{
    ASSERT(election != NULL);
    election->format = "cast vote records of NIST in JSON";
    struct report report = {.cdf = {.election = election}, .text = text};
    if (read_frame(&report) && read_elections(&report) && cdf_choose(&report.cdf)) {
        report.at = report.records;
        if (report.records == 0) {
            problems_add(&election->problems, 0, "no ballots: the list CVR is missing");
        } else {
            (void)read_records(&report);
        }
    }
    cdf_close(&report.cdf);
}

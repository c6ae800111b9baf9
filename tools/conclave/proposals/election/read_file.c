/* Finds the format of a file of ballots, decodes the file, and calls its reader. */
#include "frame/saved_text.h"
#include "proposals/election/formats.h"
#include "proposals/election/scan.h"

#define START_BYTES (256u * 1024u) /* in which the signature of a format must be */

struct format {
    const char *name; /* for --format */
    bool (*has_signature)(struct slice start);
    void (*read)(struct election *election, struct slice text);
};

static uint8_t first_sign(struct slice start)
{
    struct scan scan = scan_open(NULL, start);
    return scan_line(&scan) ? scan.line.data[0] : 0;
}

static bool is_json(struct slice start)
{
    return first_sign(start) == '{';
}

static bool is_xml(struct slice start)
{
    return first_sign(start) == '<';
}

/* The order matters twice: BLT may have PrefLib's comments, and ABIF may begin with a brace. */
static const struct format formats[] = {
    {"blt", election_is_blt, election_read_blt},
    {ELECTION_FORM_OPENSTV, NULL, election_read_blt},
    {ELECTION_FORM_DROOP, NULL, election_read_blt},
    {"preflib", election_is_preflib, election_read_preflib},
    {"debian", election_is_debian, election_read_debian},
    {"abif", election_is_abif, election_read_abif},
    {"nist-json", is_json, election_read_json},
    {"nist-xml", is_xml, election_read_xml},
    {"csv", NULL, election_read_csv},
};

#define FORMAT_COUNT (sizeof formats / sizeof formats[0])

const char *const election_forms[FORMAT_COUNT + 1] = {
    "blt",  ELECTION_FORM_OPENSTV, ELECTION_FORM_DROOP, "preflib", "debian",
    "abif", "nist-json",           "nist-xml",          "csv",     NULL};

/* Returns the format that the user names, or else the one whose signature the text has. Any other
 * text is left to the reader of CSV, which refuses it unless it finds columns with votes. */
static const struct format *format_of(const struct election *election, struct slice text)
{
    struct slice start = slice_of(text.data, text.size < START_BYTES ? text.size : START_BYTES);
    for (size_t i = 0; i + 1 < FORMAT_COUNT; i++) {
        if (election->form != NULL
                ? strcmp(election->form, formats[i].name) == 0
                : formats[i].has_signature != NULL && formats[i].has_signature(start)) {
            return &formats[i];
        }
    }
    return &formats[FORMAT_COUNT - 1];
}

static bool begins_with(const struct buffer *contents, const char *bytes, size_t size)
{
    return contents->size >= size && memcmp(contents->data, bytes, size) == 0;
}

void election_read(struct election *election, struct buffer *contents)
{
    ASSERT(election != NULL && contents != NULL);
    struct saved_text_problem problem;
    if (begins_with(contents, "PK\x03\x04", 4) || begins_with(contents, "\xd0\xcf\x11\xe0", 4)) {
        problems_add(&election->problems, 0, "this is a spreadsheet file: save it as CSV (UTF-8)");
    } else if (!saved_text_decode(contents, &problem)) {
        problems_add(&election->problems, (unsigned)problem.line, "%s", problem.text);
    } else if (scan_has_only(buffer_slice(contents), " \t\r\n")) {
        problems_add(&election->problems, 0, "the file is empty");
    } else {
        format_of(election, buffer_slice(contents))->read(election, buffer_slice(contents));
    }
    if (election->ballots.failed) {
        problems_add(&election->problems, 0, "out of memory");
    }
}

/* Finds the format of a file of ballots, checks its limits, decodes it, and calls its reader. */
#include "common/base/memory.h"
#include "common/codec/saved_text.h"
#include "shared/session/session.h"
#include "import/election/file_limits.h"
#include "import/election/formats.h"
#include "import/election/scan.h"

#define START_BYTES ((size_t)128 * 1024) /* a format's signature must be within these bytes */
/* Large enough for START_BYTES in UTF-16, with a byte order mark. */
#define PIECE_BYTES (4 * START_BYTES)

struct format {
    const char *name; /* for --format */
    bool (*has_signature)(struct slice start);
    void (*read)(struct election *election, struct slice text);
    enum file_limits_shape shape;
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

/* The order matters, because BLT may have PrefLib's comments, and ABIF may begin with a brace like
 * JSON. */
static const struct format formats[] = {
    {"blt", election_is_blt, election_read_blt, FILE_LIMITS_ROWS},
    {ELECTION_FORM_OPENSTV, NULL, election_read_blt, FILE_LIMITS_ROWS},
    {ELECTION_FORM_DROOP, NULL, election_read_blt, FILE_LIMITS_ROWS},
    {"preflib", election_is_preflib, election_read_preflib, FILE_LIMITS_LINES},
    {"debian", election_is_debian, election_read_debian, FILE_LIMITS_LINES},
    {"abif", election_is_abif, election_read_abif, FILE_LIMITS_LINES},
    {"nist-json", is_json, election_read_json, FILE_LIMITS_JSON},
    {"nist-xml", is_xml, election_read_xml, FILE_LIMITS_XML},
    {"csv", NULL, election_read_csv, FILE_LIMITS_ROWS},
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

void election_read(struct election *election, struct buffer *contents)
{
    ASSERT(election != NULL && contents != NULL);
    struct saved_text_problem problem;
    if (!saved_text_decode(contents, NULL, &problem)) {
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

/* --- Before the file is in memory --- */

static bool check_pieces(struct election *election, struct bounded_file *input, uint8_t *piece)
{
    size_t size = bounded_file_next(input, piece, PIECE_BYTES);
    const char *workbook = saved_text_workbook_problem(slice_of(piece, size));
    if (workbook != NULL) {
        problems_add(&election->problems, 0, "%s", workbook);
        return false;
    }
    struct saved_text_outline outline = {};
    struct slice text = saved_text_outline(&outline, piece, size);
    struct file_limits limits;
    file_limits_init(&limits, format_of(election, text)->shape, &election->problems);
    while (size > 0) {
        if (!file_limits_check(&limits, text)) {
            return false;
        }
        size = bounded_file_next(input, piece, PIECE_BYTES);
        text = saved_text_outline(&outline, piece, size);
    }
    return true;
}

bool election_check(struct election *election, struct bounded_file *input)
{
    ASSERT(election != NULL && input != NULL);
    uint8_t *piece = memory_allocate(PIECE_BYTES);
    if (piece == NULL) {
        problems_add(&election->problems, 0, "out of memory");
        return false;
    }
    bool kept = check_pieces(election, input, piece);
    memory_free(piece);
    return kept;
}

static bool check_file(struct bounded_file *input, void *context)
{
    return election_check(context, input);
}

int election_open(struct cli *cli, struct election *election, const char *path,
                  struct buffer *contents)
{
    election->problems.file = path;
    buffer_init(contents, FILE_LIMITS_BYTES);
    return input_file_check(cli, path, FILE_LIMITS_BYTES, contents, check_file, election);
}

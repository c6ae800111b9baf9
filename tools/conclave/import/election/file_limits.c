/* See file_limits.h. */
#include "import/election/file_limits.h"

/* The limits of JSON are checked after each step, so a record may exceed them by less than a
 * step. */
#define JSON_STEP_BYTES 1024u

enum row_state {
    ROW_FIELD_BEGINS,
    ROW_PLAIN,
    ROW_QUOTED
};

enum xml_state {
    XML_TEXT,
    XML_OPENED, /* after < */
    XML_START_TAG,
    XML_END_TAG,
    XML_IN_QUOTES,
    XML_IN_APOSTROPHES,
    XML_DECLARATION, /* after <! */
    XML_DOCTYPE,     /* in the DOCTYPE, or in a declaration inside it */
    XML_DOCTYPE_IN_QUOTES,
    XML_DOCTYPE_IN_APOSTROPHES,
    XML_COMMENT,
    XML_CDATA,
    XML_INSTRUCTION
};

const struct bounds_limits file_limits_record = {
    .value_bytes = FILE_LIMITS_RECORD_BYTES, .items = SIZE_MAX, .values = FILE_LIMITS_VALUES};

void file_limits_init(struct file_limits *limits, enum file_limits_shape shape,
                      struct problems *problems)
{
    ASSERT(limits != NULL && problems != NULL);
    *limits = (struct file_limits){.shape = shape, .problems = problems, .line = 1, .part_line = 1};
    bounds_init(&limits->json, &file_limits_record);
}

static void begin_part(struct file_limits *limits)
{
    limits->part_line = limits->line;
    limits->part_bytes = 0;
    limits->values = 0;
}

/* Counts a byte. Returns whether it is a line end: LF, CR LF or CR. */
static inline bool count(struct file_limits *limits, uint8_t byte)
{
    bool ends = byte == '\n' || byte == '\r';
    limits->line += ends && !(byte == '\n' && (limits->recent & 0xff) == '\r') ? 1 : 0;
    limits->recent = limits->recent << 8 | byte;
    limits->part_bytes++;
    return ends;
}

static bool refuse_record(const struct file_limits *limits)
{
    problems_add(limits->problems, limits->part_line,
                 "the record here is past the limit of %zu MiB and %u values: is a quote, a "
                 "bracket or an element not closed?",
                 FILE_LIMITS_RECORD_BYTES / FILE_LIMITS_MIB, FILE_LIMITS_VALUES);
    return false;
}

/* --- Lines and rows --- */

/* Returns the state after `byte`. A quote character starts quoted text only at the beginning of a
 * field, or directly after a closing quote. */
static inline enum row_state row_after(enum row_state state, uint8_t byte)
{
    if (state == ROW_QUOTED) {
        return byte == '"' ? ROW_FIELD_BEGINS : ROW_QUOTED;
    }
    switch (byte) {
    case '"':
        return state == ROW_FIELD_BEGINS ? ROW_QUOTED : ROW_PLAIN;
    case ' ':
        return state;
    case ',':
    case ';':
    case '|':
    case '\t':
    case '\r':
    case '\n':
        return ROW_FIELD_BEGINS;
    default:
        return ROW_PLAIN;
    }
}

static bool check_lines(struct file_limits *limits, struct slice piece)
{
    for (size_t i = 0; i < piece.size; i++) {
        if (limits->shape == FILE_LIMITS_ROWS) {
            limits->state = row_after((enum row_state)limits->state, piece.data[i]);
        }
        if (count(limits, piece.data[i]) && limits->state != ROW_QUOTED) {
            begin_part(limits);
        } else if (limits->part_bytes > FILE_LIMITS_LINE_BYTES) {
            problems_add(limits->problems, limits->part_line,
                         "this line is longer than the limit of %zu MiB: %s",
                         FILE_LIMITS_LINE_BYTES / FILE_LIMITS_MIB,
                         limits->state == ROW_QUOTED ? "close its quote, or shorten the field"
                                                     : "write each ballot on a line of its own");
            return false;
        }
    }
    return true;
}

/* --- JSON --- */

static bool check_json(struct file_limits *limits, struct slice piece)
{
    struct bounds *json = &limits->json;
    for (size_t at = 0; at < piece.size; at += JSON_STEP_BYTES) {
        size_t size = piece.size - at < JSON_STEP_BYTES ? piece.size - at : JSON_STEP_BYTES;
        size_t member = json->items[1];
        size_t item = json->items[2];
        bool kept = bounds_scan_json(json, slice_of(piece.data + at, size));
        limits->line = json->line;
        limits->part_bytes += size;
        if (json->fault == BOUNDS_TOO_DEEP) {
            char text[BOUNDS_PROBLEM_BYTES];
            problems_add(limits->problems, json->line, "%s", bounds_problem(json, text));
            return false;
        }
        if (!kept || limits->part_bytes > FILE_LIMITS_RECORD_BYTES) {
            return refuse_record(limits);
        }
        if (json->items[1] != member || json->items[2] != item) {
            begin_part(limits);
            json->values = 0;
        }
    }
    return true;
}

/* --- XML --- */

static bool ends_with(const struct file_limits *limits, const char *text)
{
    size_t size = strlen(text);
    for (size_t i = 0; i < size; i++) {
        if ((limits->recent >> 8 * i & 0xff) != (uint8_t)text[size - 1 - i]) {
            return false;
        }
    }
    return true;
}

static enum xml_state end_element(struct file_limits *limits)
{
    limits->depth -= limits->depth > 0 ? 1 : 0;
    if (limits->depth == 1) {
        begin_part(limits);
    }
    return XML_TEXT;
}

static enum xml_state in_start_tag(struct file_limits *limits, uint8_t byte)
{
    if (byte == '"' || byte == '\'') {
        limits->values++;
        return byte == '"' ? XML_IN_QUOTES : XML_IN_APOSTROPHES;
    }
    return byte != '>' ? XML_START_TAG : ends_with(limits, "/>") ? end_element(limits) : XML_TEXT;
}

static enum xml_state in_doctype(uint8_t byte)
{
    if (byte == '"' || byte == '\'') {
        return byte == '"' ? XML_DOCTYPE_IN_QUOTES : XML_DOCTYPE_IN_APOSTROPHES;
    }
    return byte == '>' || byte == '[' ? XML_TEXT : XML_DOCTYPE;
}

static enum xml_state after_bracket(struct file_limits *limits, uint8_t byte)
{
    if (byte == '/' || byte == '!' || byte == '?') {
        return byte == '/' ? XML_END_TAG : byte == '!' ? XML_DECLARATION : XML_INSTRUCTION;
    }
    limits->part_line = limits->depth == 1 ? limits->line : limits->part_line;
    limits->depth++;
    limits->values++;
    return XML_START_TAG;
}

static enum xml_state xml_after(struct file_limits *limits, enum xml_state state, uint8_t byte)
{
    switch (state) {
    case XML_TEXT:
        return byte == '<' ? XML_OPENED : state;
    case XML_OPENED:
        return after_bracket(limits, byte);
    case XML_START_TAG:
        return in_start_tag(limits, byte);
    case XML_END_TAG:
        return byte == '>' ? end_element(limits) : state;
    case XML_IN_QUOTES:
        return byte == '"' ? XML_START_TAG : state;
    case XML_IN_APOSTROPHES:
        return byte == '\'' ? XML_START_TAG : state;
    case XML_DECLARATION:
        return byte == '[' ? XML_CDATA : byte == '-' ? XML_COMMENT : XML_DOCTYPE;
    case XML_DOCTYPE:
        return in_doctype(byte);
    case XML_DOCTYPE_IN_QUOTES:
        return byte == '"' ? XML_DOCTYPE : state;
    case XML_DOCTYPE_IN_APOSTROPHES:
        return byte == '\'' ? XML_DOCTYPE : state;
    case XML_COMMENT:
        return ends_with(limits, "-->") ? XML_TEXT : state;
    case XML_CDATA:
        return ends_with(limits, "]]>") ? XML_TEXT : state;
    case XML_INSTRUCTION:
        return ends_with(limits, "?>") ? XML_TEXT : state;
    }
    UNREACHABLE("xml_state");
}

static bool check_xml(struct file_limits *limits, struct slice piece)
{
    for (size_t i = 0; i < piece.size; i++) {
        uint8_t byte = piece.data[i];
        (void)count(limits, byte);
        if (limits->state == XML_DOCTYPE && ends_with(limits, "<!EN")) {
            problems_add(limits->problems, limits->line, FILE_LIMITS_NO_ENTITIES);
            return false;
        }
        if (limits->state == XML_DOCTYPE && limits->part_bytes > FILE_LIMITS_DOCTYPE_BYTES) {
            problems_add(limits->problems, limits->line,
                         "the DOCTYPE is past the limit of %u KiB: remove it",
                         FILE_LIMITS_DOCTYPE_BYTES / 1024);
            return false;
        }
        limits->state = xml_after(limits, (enum xml_state)limits->state, byte);
        if (limits->depth > FILE_LIMITS_XML_DEPTH) {
            problems_add(limits->problems, limits->line, FILE_LIMITS_TOO_DEEP);
            return false;
        }
        if (limits->part_bytes > FILE_LIMITS_RECORD_BYTES || limits->values > FILE_LIMITS_VALUES) {
            return refuse_record(limits);
        }
    }
    return true;
}

bool file_limits_check(struct file_limits *limits, struct slice piece)
{
    ASSERT(limits != NULL);
    return limits->shape == FILE_LIMITS_JSON  ? check_json(limits, piece)
           : limits->shape == FILE_LIMITS_XML ? check_xml(limits, piece)
                                              : check_lines(limits, piece);
}

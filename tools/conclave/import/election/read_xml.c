/* Reads cast vote records in XML: see cdf.h.
 *
 * The elements of an Election and of a CVR become JSON of the same form as in JSON reports: expat
 * calls begin_element and end_element, and the values wait on a stack. The records stand before the
 * candidates, so the file is parsed twice.
 */
#include <expat.h>
#include <string.h>

#include "import/election/cdf.h"
#include "import/election/file_limits.h"

/* Expat 2.9 deprecates the functions on the right. Earlier versions have no others. */
#if XML_MAJOR_VERSION == 2 && XML_MINOR_VERSION < 9
#define XML_GetCurrentByteCount64  XML_GetCurrentByteCount
#define XML_GetCurrentByteIndex64  XML_GetCurrentByteIndex
#define XML_GetCurrentLineNumber64 XML_GetCurrentLineNumber
#endif

/* Bytes given to expat at once, because its sizes are of type int. */
#define PIECE_BYTES (1024u * 1024u)

struct report {
    struct cdf cdf;
    struct slice text;
    XML_Parser parser;
    const char *wanted; /* the elements to read in this pass: "Election" or "CVR" */
    uint32_t depth;
    /* For each depth, the JSON value of the open element, or NULL if the element is outside a
     * `wanted` one. */
    json_t *values[FILE_LIMITS_XML_DEPTH];
    struct buffer words; /* text of the innermost element */
    size_t begin;        /* offset at which the current record begins */
    uint32_t line;
    size_t kept_values, kept_bytes; /* size of all Election elements, which stay in memory */
};

/* Returns the name without a prefix for its namespace. */
static const char *local_name(const char *name)
{
    const char *colon = strrchr(name, ':');
    return colon == NULL ? name : colon + 1;
}

static void stop(struct report *report, const char *what)
{
    problems_add(&report->cdf.election->problems,
                 (unsigned)XML_GetCurrentLineNumber64(report->parser), "%s", what);
    (void)XML_StopParser(report->parser, XML_FALSE);
}

static void declare_entity(void *context, const char *name, int is_parameter, const char *value,
                           int size, const char *base, const char *system, const char *public,
                           const char *notation)
{
    (void)name;
    (void)is_parameter;
    (void)value;
    (void)size;
    (void)base;
    (void)system;
    (void)public;
    (void)notation;
    stop(context, FILE_LIMITS_NO_ENTITIES);
}

/* Refuses an entity of an external DTD, which is never loaded. */
static void skip_entity(void *context, const char *name, int is_parameter)
{
    (void)name;
    (void)is_parameter;
    stop(context, FILE_LIMITS_NO_ENTITIES);
}

/* Refuses the default value of an attribute, because it is copied into every element and so expands
 * like an entity. */
static void declare_attribute(void *context, const char *element, const char *name,
                              const char *type, const char *value, int is_required)
{
    (void)element;
    (void)name;
    (void)type;
    (void)is_required;
    if (value != NULL) {
        stop(context, "default values of attributes are not allowed: write them in the elements");
    }
}

static void begin_element(void *context, const char *name, const char **attributes)
{
    struct report *report = context;
    if (report->depth == FILE_LIMITS_XML_DEPTH) {
        stop(report, FILE_LIMITS_TOO_DEEP);
        return;
    }
    bool inside = report->depth > 0 && report->values[report->depth - 1] != NULL;
    bool begins = report->depth == 1 && strcmp(local_name(name), report->wanted) == 0;
    json_t *value = inside || begins ? json_object() : NULL;
    for (size_t i = 0; value != NULL && attributes[i] != NULL; i += 2) {
        if (strcmp(attributes[i], "ObjectId") == 0) {
            (void)json_object_set_new(value, "@id", json_string(attributes[i + 1]));
        }
    }
    if (begins) {
        report->begin = (size_t)XML_GetCurrentByteIndex64(report->parser);
        report->line = (uint32_t)XML_GetCurrentLineNumber64(report->parser);
    }
    report->kept_values += value != NULL ? 1 : 0;
    report->values[report->depth++] = value;
    buffer_clear(&report->words);
}

static void add_text(void *context, const char *text, int size)
{
    struct report *report = context;
    buffer_append(&report->words, text, (size_t)size);
}

/* Returns whether these elements are an array in the JSON form of a report. */
static bool is_list(const char *name)
{
    static const char *const names[] = {"Candidate",         "Contest",     "ContestSelection",
                                        "CVRSnapshot",       "CVRContest",  "CVRContestSelection",
                                        "SelectionPosition", "CandidateIds"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (strcmp(name, names[i]) == 0) {
            return true;
        }
    }
    return false;
}

/* Adds an element to its parent. An element without child elements is a text. */
static void add_value(struct report *report, json_t *parent, const char *name, json_t *value)
{
    if (json_object_size(value) == 0) {
        char text[LIMIT_TITLE_BYTES + 1];
        election_copy_text(text, sizeof text, buffer_slice(&report->words));
        if (strcmp(name, "CandidateIds") == 0) {
            /* Keep only the first id: the others are running mates. */
            text[strcspn(text, " ")] = '\0';
        }
        json_decref(value);
        value = json_string(text);
    }
    if (!is_list(name)) {
        (void)json_object_set_new(parent, name, value);
        return;
    }
    json_t *list = json_object_get(parent, name);
    if (list == NULL) {
        list = json_array();
        (void)json_object_set_new(parent, name, list);
    }
    (void)json_array_append_new(list, value);
}

/* Passes a complete Election or CVR element to cdf.c. */
static void finish_part(struct report *report, json_t *part)
{
    struct election *election = report->cdf.election;
    size_t end = (size_t)XML_GetCurrentByteIndex64(report->parser) +
                 (size_t)XML_GetCurrentByteCount64(report->parser);
    struct slice source = slice_of(report->text.data + report->begin, end - report->begin);
    if (strcmp(report->wanted, "Election") == 0) {
        (void)json_array_append(report->cdf.elections, part);
        report->kept_bytes += source.size;
        if (report->kept_bytes > FILE_LIMITS_RECORD_BYTES ||
            report->kept_values > FILE_LIMITS_VALUES) {
            stop(report, FILE_LIMITS_ELECTIONS);
        }
        return;
    }
    const char *problem = cdf_add_record(&report->cdf, part, source);
    if (problem != NULL) {
        problems_add(&election->problems, report->line, "%s", problem);
    }
    if (election_has_enough_problems(election)) {
        (void)XML_StopParser(report->parser, XML_FALSE);
    }
}

static void end_element(void *context, const char *name)
{
    struct report *report = context;
    json_t *value = report->values[--report->depth];
    json_t *parent = report->depth == 0 ? NULL : report->values[report->depth - 1];
    if (value != NULL && parent != NULL) {
        add_value(report, parent, local_name(name), value);
    } else if (value != NULL) {
        finish_part(report, value);
        json_decref(value);
    }
    buffer_clear(&report->words);
}

/* Reads all elements with this name. Returns false after adding a problem. */
static bool read_parts(struct report *report, const char *wanted)
{
    struct problems *problems = &report->cdf.election->problems;
    size_t before = problems_count(problems);
    report->wanted = wanted;
    report->depth = 0;
    report->parser = XML_ParserCreate("UTF-8"); /* the text is already decoded */
    if (report->parser == NULL) {
        problems_add(problems, 0, "out of memory");
        return false;
    }
    XML_SetUserData(report->parser, report);
    XML_SetEntityDeclHandler(report->parser, declare_entity);
    XML_SetSkippedEntityHandler(report->parser, skip_entity);
    XML_SetAttlistDeclHandler(report->parser, declare_attribute);
    XML_SetElementHandler(report->parser, begin_element, end_element);
    XML_SetCharacterDataHandler(report->parser, add_text);
    enum XML_Status status = XML_STATUS_OK;
    for (size_t at = 0; at < report->text.size && status == XML_STATUS_OK; at += PIECE_BYTES) {
        size_t left = report->text.size - at;
        size_t size = left < PIECE_BYTES ? left : PIECE_BYTES;
        status = XML_Parse(report->parser, (const char *)report->text.data + at, (int)size,
                           size == left);
    }
    if (status != XML_STATUS_OK && problems_count(problems) == before) {
        problems_add(problems, (unsigned)XML_GetCurrentLineNumber64(report->parser),
                     "not valid XML: %s", XML_ErrorString(XML_GetErrorCode(report->parser)));
    }
    while (report->depth > 0) { /* the file ended too early */
        json_decref(report->values[--report->depth]);
    }
    XML_ParserFree(report->parser);
    return problems_count(problems) == before;
}

void election_read_xml(struct election *election, struct slice text)
{
    ASSERT(election != NULL);
    election->format = "cast vote records of NIST in XML";
    struct report report = {.cdf = {.election = election, .elections = json_array()}, .text = text};
    buffer_init(&report.words, text.size + 1);
    if (read_parts(&report, "Election") && cdf_choose(&report.cdf)) {
        (void)read_parts(&report, "CVR");
    }
    buffer_close(&report.words);
    cdf_close(&report.cdf);
}

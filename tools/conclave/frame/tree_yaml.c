/* Reads YAML into a tree, with libyaml.
 *
 * libyaml gives events, and has no limits: its time grows with the square of the depth. So each
 * event is counted before the next one is asked for, and the input stops if an event takes too many
 * bytes. This file adds what libyaml leaves to its caller: types (yaml_scalar.h), aliases and merge
 * keys. An alias shares the nodes of its anchor, but counts with their full size and depth. */
#include <string.h>
#include <yaml.h>

#include "base/bounded_file.h"
#include "frame/tree.h"
#include "frame/yaml_scalar.h"

#define VALUE_BYTES        8u     /* what a value adds to the size of an alias, besides its text */
#define TAG_DIRECTIVES_MAX 64     /* libyaml compares each with all others */
#define READ_AHEAD_BYTES   65536u /* more than libyaml reads ahead of an event */

/* --- Events within limits --- */

struct events {
    yaml_parser_t parser;
    struct bounds *bounds;
    tree_source *source;
    void *context;
    size_t bytes;  /* read since the last event */
    uint32_t line; /* on which the last event ended */
    /* For each depth: whether it is a map, and whether a key comes next in it. */
    bool is_map[BOUNDS_DEPTH + 1], at_key[BOUNDS_DEPTH + 1];
};

static bool has_too_many_directives(const yaml_parser_t *parser)
{
    return parser->tag_directives.top - parser->tag_directives.start > TAG_DIRECTIVES_MAX;
}

static int read_piece(void *context, unsigned char *piece, size_t size, size_t *got)
{
    struct events *events = context;
    if (events->bytes > READ_AHEAD_BYTES &&
        events->bytes - READ_AHEAD_BYTES > events->bounds->limits.value_bytes) {
        events->bounds->fault = BOUNDS_TOO_LONG;
        events->bounds->line = events->line;
        return 0;
    }
    *got = events->source(events->context, piece, size);
    events->bytes += *got;
    return !has_too_many_directives(&events->parser);
}

static bool events_open(struct events *events, struct bounds *bounds, tree_source *source,
                        void *context)
{
    *events = (struct events){.bounds = bounds, .source = source, .context = context, .line = 1};
    if (yaml_parser_initialize(&events->parser) == 0) {
        return false;
    }
    yaml_parser_set_encoding(&events->parser, YAML_UTF8_ENCODING);
    yaml_parser_set_input(&events->parser, read_piece, events);
    return true;
}

static void count_event(struct events *events, const yaml_event_t *event)
{
    struct bounds *bounds = events->bounds;
    bool opens = event->type == YAML_SEQUENCE_START_EVENT ||
                 event->type == YAML_MAPPING_START_EVENT;
    if (opens || event->type == YAML_SCALAR_EVENT || event->type == YAML_ALIAS_EVENT) {
        bool is_key = events->at_key[bounds->depth];
        events->at_key[bounds->depth] = events->is_map[bounds->depth] && !is_key;
        if (!is_key) {
            bounds_value(bounds);
        }
    }
    if (opens) {
        bounds_open(bounds);
        events->is_map[bounds->depth] = event->type == YAML_MAPPING_START_EVENT;
        events->at_key[bounds->depth] = events->is_map[bounds->depth];
    } else if (event->type == YAML_SEQUENCE_END_EVENT || event->type == YAML_MAPPING_END_EVENT) {
        bounds_close(bounds);
    } else if (event->type == YAML_SCALAR_EVENT &&
               event->data.scalar.length > bounds->limits.value_bytes) {
        bounds->fault = BOUNDS_TOO_LONG;
    }
}

/* Gets the next event, which the caller deletes. Returns false at the end of the text, past a
 * limit, and after a syntax error. */
static bool events_next(struct events *events, yaml_event_t *event)
{
    if (yaml_parser_parse(&events->parser, event) == 0) {
        return false;
    }
    events->bytes = 0;
    events->line = (uint32_t)event->end_mark.line + 1;
    events->bounds->line = (uint32_t)event->start_mark.line + 1;
    count_event(events, event);
    if (events->bounds->fault != BOUNDS_KEPT || event->type == YAML_STREAM_END_EVENT) {
        yaml_event_delete(event);
        return false;
    }
    return true;
}

void tree_count_yaml(struct bounds *bounds, tree_source *source, void *context)
{
    ASSERT(bounds != NULL && source != NULL);
    struct events events;
    yaml_event_t event;
    if (events_open(&events, bounds, source, context)) {
        while (events_next(&events, &event)) {
            yaml_event_delete(&event);
        }
        yaml_parser_delete(&events.parser);
    }
}

/* --- Anchors --- */

/* The size of a value with all its aliases replaced. */
struct extent {
    size_t bytes, values, depth;
};

struct anchor {
    struct tree_node node; /* a copy, because a key is not a node of the tree */
    struct extent extent;
    bool is_open; /* its list or map has not ended yet */
};

struct level {
    struct extent extent;
    uint32_t anchor; /* index, or TREE_NONE */
    bool merges;     /* the map has a merge key */
};

struct reading {
    struct tree *tree;
    struct bounds bounds;
    struct problems *problems;
    size_t alias_bytes, alias_bytes_max;
    uint32_t document_line;
    struct buffer anchors;
    json_t *names; /* {name: index in `anchors`}; a later anchor replaces one of the same name */
    struct level levels[BOUNDS_DEPTH + 1]; /* by tree->depth */
};

static struct anchor *anchor_at(const struct reading *reading, size_t i)
{
    ASSERT(i < reading->anchors.size / sizeof(struct anchor));
    return (struct anchor *)(void *)reading->anchors.data + i;
}

/* Returns the index of the new anchor, or TREE_NONE if there is no name or no memory. */
static uint32_t add_anchor(struct reading *reading, const yaml_char_t *name,
                           const struct anchor *anchor)
{
    uint32_t index = (uint32_t)(reading->anchors.size / sizeof *anchor);
    if (name == NULL) {
        return TREE_NONE;
    }
    buffer_append(&reading->anchors, anchor, sizeof *anchor);
    if (json_object_set_new(reading->names, (const char *)name, json_integer(index)) != 0) {
        reading->anchors.status = CONCLAVE_NO_MEMORY;
    }
    return reading->anchors.status == CONCLAVE_OK ? index : TREE_NONE;
}

/* Adds a finished value to the extent of the list or map that it is in. */
static void add_extent(struct reading *reading, const struct extent *value)
{
    struct extent *outer = &reading->levels[reading->tree->depth].extent;
    outer->bytes += value->bytes;
    outer->values += value->values;
    outer->depth = value->depth + 1 > outer->depth ? value->depth + 1 : outer->depth;
}

/* --- The tree. Its functions return false after a problem. --- */

static bool refuse_as_key(struct reading *reading, uint32_t line)
{
    problems_add(reading->problems, line,
                 "a list or map is used as a name: put quotes around text in { } or [ ]");
    return false;
}

/* Returns whether the value can be the root. Documents without a value are skipped. */
static bool check_document(struct reading *reading)
{
    if (reading->tree->depth > 0 || reading->tree->nodes.size == 0) {
        return true;
    }
    problems_add(reading->problems, reading->document_line,
                 "the file has a second document: put all entries into one list or map");
    return false;
}

static bool take_scalar(struct reading *reading, const yaml_event_t *event, uint32_t line)
{
    struct tree *tree = reading->tree;
    struct yaml_scalar scalar;
    if (!yaml_scalar_resolve(&scalar, event, reading->problems)) {
        return false;
    }
    if (tree->depth == 0 && scalar.kind == TREE_EMPTY && scalar.text.size == 0) {
        return true;
    }
    const struct anchor anchor = {
        .node = {.kind = (uint8_t)scalar.kind,
                 .type = (uint8_t)scalar.type,
                 .line = line,
                 .first = TREE_NONE,
                 .text = (uint32_t)tree->text.size,
                 .text_size = (uint32_t)scalar.text.size},
        .extent = {.bytes = scalar.text.size + VALUE_BYTES, .values = !tree_wants_key(tree)}};
    (void)add_anchor(reading, event->data.scalar.anchor, &anchor);
    add_extent(reading, &anchor.extent);
    if (tree_wants_key(tree)) {
        tree_add_key(tree, line, scalar.text, scalar.merges);
        reading->levels[tree->depth].merges |= scalar.merges;
        return tree_is_out_of_memory(tree) || tree_check_tag(tree, &anchor.node, reading->problems);
    }
    if (!check_document(reading)) {
        return false;
    }
    (void)tree_add_scalar(tree, scalar.kind, scalar.type, line, scalar.text);
    return true;
}

static bool begin_collection(struct reading *reading, enum tree_kind kind, const yaml_char_t *name,
                             uint32_t line)
{
    struct tree *tree = reading->tree;
    const struct anchor anchor = {.is_open = true};
    if (tree_wants_key(tree)) {
        return refuse_as_key(reading, line);
    }
    if (!check_document(reading)) {
        return false;
    }
    uint32_t node = tree_begin(tree, kind, line);
    if (node != TREE_NONE) {
        tree_node(tree, node)->anchored = name != NULL;
    }
    reading->levels[tree->depth] =
        (struct level){.extent = {.bytes = VALUE_BYTES, .values = 1, .depth = 1},
                       .anchor = add_anchor(reading, name, &anchor)};
    return true;
}

static bool end_collection(struct reading *reading)
{
    struct tree *tree = reading->tree;
    const struct level *level = &reading->levels[tree->depth];
    if (level->merges && !tree_merge(tree, reading->problems)) {
        return false;
    }
    if (level->anchor != TREE_NONE) {
        *anchor_at(reading, level->anchor) = (struct anchor){
            .node = *tree_node(tree, tree->open[tree->depth - 1].node), .extent = level->extent};
    }
    tree_end(tree);
    add_extent(reading, &level->extent);
    return true;
}

/* Counts what an alias repeats. The caller reports a fault in reading->bounds. */
static bool count_alias(struct reading *reading, const struct anchor *anchor, const char *name,
                        uint32_t line)
{
    char size[BOUNDED_FILE_SIZE_BYTES];
    struct bounds *bounds = &reading->bounds;
    reading->alias_bytes += anchor->extent.bytes;
    if (reading->alias_bytes > reading->alias_bytes_max) {
        problems_add(reading->problems, line,
                     "*%.100s: the aliases repeat more than the limit of %s: use fewer of them",
                     name, bounded_file_size_text(reading->alias_bytes_max, size));
        return false;
    }
    bounds->values += anchor->extent.values - (anchor->extent.values > 0);
    if (reading->tree->depth + anchor->extent.depth > BOUNDS_DEPTH) {
        bounds->fault = BOUNDS_TOO_DEEP;
    } else if (bounds->values > bounds->limits.values) {
        bounds->fault = BOUNDS_TOO_MANY_VALUES;
    }
    add_extent(reading, &anchor->extent);
    return bounds->fault == BOUNDS_KEPT;
}

static bool take_alias(struct reading *reading, const char *name, uint32_t line)
{
    struct tree *tree = reading->tree;
    const json_t *index = json_object_get(reading->names, name);
    if (index == NULL) {
        problems_add(reading->problems, line,
                     "*%.100s: there is no anchor &%.100s before it: put quotes around a text "
                     "that begins with *",
                     name, name);
        return false;
    }
    const struct anchor *anchor = anchor_at(reading, (size_t)json_integer_value(index));
    if (anchor->is_open) {
        problems_add(reading->problems, line, "*%.100s is inside its own anchor, so it has no end",
                     name);
        return false;
    }
    if (!check_document(reading) || !count_alias(reading, anchor, name, line)) {
        return false;
    }
    if (!tree_wants_key(tree)) {
        (void)tree_add_copy(tree, &anchor->node, line);
        return true;
    }
    if (anchor->node.kind == TREE_LIST || anchor->node.kind == TREE_MAP) {
        return refuse_as_key(reading, line);
    }
    tree_add_key(tree, line, slice_of("", 0), false);
    tree->key.key = anchor->node.text;
    tree->key.key_size = anchor->node.text_size;
    return tree_check_tag(tree, &anchor->node, reading->problems);
}

static bool take_event(struct reading *reading, const yaml_event_t *event)
{
    uint32_t line = (uint32_t)event->start_mark.line + 1;
    switch (event->type) {
    case YAML_SCALAR_EVENT:
        return take_scalar(reading, event, line);
    case YAML_SEQUENCE_START_EVENT:
        return begin_collection(reading, TREE_LIST, event->data.sequence_start.anchor, line);
    case YAML_MAPPING_START_EVENT:
        return begin_collection(reading, TREE_MAP, event->data.mapping_start.anchor, line);
    case YAML_SEQUENCE_END_EVENT:
    case YAML_MAPPING_END_EVENT:
        return end_collection(reading);
    case YAML_ALIAS_EVENT:
        return take_alias(reading, (const char *)event->data.alias.anchor, line);
    case YAML_DOCUMENT_START_EVENT:
        reading->document_line = line;
        return true;
    default:
        return true;
    }
}

/* --- Errors --- */

/* Returns a hint for a syntax error if a tab or a no-break space may be the cause: if there is one
 * on the reported line or the line before. Otherwise returns "". */
static const char *explain_line(struct slice text, size_t line)
{
    for (; line > 1; line--) {
        const uint8_t *end = text.size == 0 ? NULL : memchr(text.data, '\n', text.size);
        if (end == NULL) {
            return "";
        }
        size_t size = (size_t)(end - text.data) + 1;
        text = slice_of(text.data + size, text.size - size);
    }
    const uint8_t *end = text.size == 0 ? NULL : memchr(text.data, '\n', text.size);
    size_t size = end == NULL ? text.size : (size_t)(end - text.data) + 1;
    end = line == 0 || size == text.size ? NULL : memchr(text.data + size, '\n', text.size - size);
    size = end == NULL ? size : (size_t)(end - text.data);
    if (size > 0 && memchr(text.data, '\t', size) != NULL) {
        return "; there is a tab: use spaces";
    }
    return size > 0 && memmem(text.data, size, "\xc2\xa0", 2) != NULL
               ? "; there is a no-break space: type a normal one"
               : "";
}

static void report_syntax(const yaml_parser_t *parser, struct slice text, struct problems *problems)
{
    size_t line = parser->problem_mark.line;
    if (has_too_many_directives(parser)) {
        problems_add(problems, 1, "there are more %%TAG directives than the limit of %d",
                     TAG_DIRECTIVES_MAX);
        return;
    }
    if (parser->error == YAML_READER_ERROR) { /* has an offset, but no line */
        line = 0;
        for (size_t i = 0; i < parser->problem_offset && i < text.size; i++) {
            line += text.data[i] == '\n';
        }
    }
    char context[128] = "";
    if (parser->context != NULL && parser->context_mark.line == line) {
        (void)snprintf(context, sizeof context, " %s", parser->context);
    } else if (parser->context != NULL) {
        (void)snprintf(context, sizeof context, " %s that begins on line %zu", parser->context,
                       parser->context_mark.line + 1);
    }
    problems_add(problems, (unsigned)line + 1, "not valid YAML: %s%s%s", parser->problem, context,
                 strncmp(parser->problem, "mapping values", 14) == 0
                     ? "; put quotes around a value that contains a colon"
                     : explain_line(text, line));
}

static size_t read_slice(void *context, uint8_t *piece, size_t size)
{
    struct slice *rest = context;
    size = rest->size < size ? rest->size : size;
    if (size > 0) {
        memcpy(piece, rest->data, size);
        *rest = slice_of(rest->data + size, rest->size - size);
    }
    return size;
}

static bool has_memory(const struct reading *reading)
{
    return !tree_is_out_of_memory(reading->tree) && reading->anchors.status == CONCLAVE_OK;
}

bool tree_read_yaml(struct tree *tree, struct slice text, const struct tree_limits *limits,
                    struct problems *problems)
{
    ASSERT(tree != NULL && limits != NULL && problems != NULL);
    struct reading reading = {
        .tree = tree, .problems = problems, .alias_bytes_max = limits->alias_bytes};
    struct slice rest = text;
    struct events events;
    yaml_event_t event;
    char problem[BOUNDS_PROBLEM_BYTES];
    bounds_init(&reading.bounds, &limits->bounds);
    if (!events_open(&events, &reading.bounds, read_slice, &rest)) {
        problems_add(problems, 0, "out of memory");
        return false;
    }
    buffer_init(&reading.anchors, SIZE_MAX / 2);
    reading.names = json_object();
    size_t before = problems_count(problems);
    for (bool good = true; good && has_memory(&reading) && events_next(&events, &event);) {
        good = take_event(&reading, &event);
        yaml_event_delete(&event);
    }
    if (reading.bounds.fault != BOUNDS_KEPT) {
        problems_add(problems, reading.bounds.line, "%s", bounds_problem(&reading.bounds, problem));
    } else if (!has_memory(&reading) || events.parser.error == YAML_MEMORY_ERROR) {
        problems_add(problems, 0, "out of memory");
    } else if (events.parser.error != YAML_NO_ERROR) {
        report_syntax(&events.parser, text, problems);
    }
    json_decref(reading.names);
    buffer_close(&reading.anchors);
    yaml_parser_delete(&events.parser);
    return problems_count(problems) == before;
}

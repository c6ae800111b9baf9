/* Finds the line of a file that an error is about.
 *
 * An error from the cluster does not say where in the file it is. Its details name a field, a
 * value, a step or a question, but a field such as "within" may be in every step. So the search
 * walks the file together with its schema (common/schema/parts.h), gives each value points for the
 * details that it matches, and takes the best. Among equals it takes the first, which the cluster
 * also checks first. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "client/answer/answer.h"
#include "shell/files/map_file.h"
#include "common/json/convert.h"
#include "common/schema/parts.h"

enum points {
    POINTS_MIN = 1,    /* breaks ties between values */
    POINTS_WORD = 4,   /* the key occurs in the error message */
    POINTS_MISFIT = 4, /* the value has the kind of fault that the error's `reason` names */
    POINTS_VALUE = 6,
    POINTS_FIELD = 8,
    POINTS_SCOPE = 32,   /* the value is in the step or question that the error names */
    POINTS_POINTED = 128 /* the command has selected the value with map_file_point */
};

struct search {
    const struct map_file *file;
    struct answer refusal; /* the cluster's reply; may be missing */
    /* From the error's details; `field` is a path such as "veto.class", or "". */
    const char *reason, *field;
    size_t step;           /* from 1: the number of the step that has the field; 0: none */
    const char *sentence;  /* the error message; "": it does not help the search */
    unsigned points, line; /* points and line of the best match so far */
};

/* A value of the file, with what is known about it. */
struct place {
    const struct tree_node *node;
    const json_t *value;              /* NULL if the command has removed it */
    const struct schema_field *field; /* the value's schema; NULL: unknown */
    const char *owner;                /* the kind of command or the part that has the field */
    struct slice outer_key;           /* key of the list or map that contains the value */
    size_t number;                    /* the value's position in that list or map, from 1 */
    unsigned scope; /* POINTS_SCOPE inside the step or question that the error names, else 0 */
};

/* --- The description --- */

static const struct schema_field *find_field(const struct schema_field *fields, struct slice name)
{
    while (fields != NULL && fields->name != NULL && !slice_is_text(name, fields->name)) {
        fields++;
    }
    return fields == NULL || fields->name == NULL ? NULL : fields;
}

/* Returns how well a value fits one of several alternatives, such as the kinds of steps. */
static size_t fit_of(const struct schema_part *part, const json_t *value)
{
    size_t fit = 0;
    for (const struct schema_field *field = part->fields; field->name != NULL; field++) {
        bool is_kind = field->type == SCHEMA_WORD &&
                       strcmp(convert_text(value, field->name), field->help) == 0;
        fit += is_kind ? SCHEMA_FIELDS_MAX : json_object_get(value, field->name) != NULL;
    }
    return fit;
}

static const struct schema_part *find_part(const struct place *place)
{
    size_t count = 0;
    const struct schema_part *parts =
        place->field == NULL ? NULL : schema_find_parts(place->owner, place->field->name, &count);
    const struct schema_part *best = parts;
    for (size_t i = 1; i < count; i++) {
        best = fit_of(&parts[i], place->value) > fit_of(best, place->value) ? &parts[i] : best;
    }
    return best;
}

static bool has_type(const json_t *value, enum schema_type type)
{
    if (schema_is_number(type)) {
        return json_is_integer(value) && json_integer_value(value) >= 0;
    }
    return schema_is_slice(type) ? json_is_string(value)
           : type == SCHEMA_FLAG ? json_is_boolean(value)
           : type == SCHEMA_MAP  ? json_is_object(value)
                                 : json_is_array(value);
}

/* --- Points --- */

static bool is_word_byte(char byte)
{
    return isalnum((unsigned char)byte) || byte == '_';
}

static bool has_word(const char *text, struct slice word)
{
    for (const char *at = text; *at != '\0' && word.size > 0; at++) {
        if (strncmp(at, (const char *)word.data, word.size) == 0 &&
            (at == text || !is_word_byte(at[-1])) && !is_word_byte(at[word.size])) {
            return true;
        }
    }
    return false;
}

static struct slice last_name(const char *field)
{
    const char *dot = strrchr(field, '.');
    return slice_of_text(dot == NULL ? field : dot + 1);
}

static bool is_detail(const struct search *search, struct slice text)
{
    static const char *const names[] = {"value", "label", "policy", "proposal", "got"};
    bool found = false;
    for (size_t i = 0; i < sizeof names / sizeof names[0] && text.size > 0; i++) {
        found = found ||
                slice_is_text(text, answer_text(answer_at(search->refusal, "details"), names[i]));
    }
    return found;
}

static bool is_misfit(const struct search *search, const struct place *place)
{
    if (strcmp(search->reason, "field_unknown") == 0) {
        return place->field == NULL;
    }
    if (strncmp(search->reason, "field_not_", strlen("field_not_")) == 0) {
        return place->field != NULL && !has_type(place->value, place->field->type);
    }
    if (answer_has(search->refusal, "details.got_ms")) {
        return (uint64_t)json_integer_value(place->value) ==
               answer_u64(search->refusal, "details.got_ms");
    }
    return json_string_length(place->value) + json_array_size(place->value) ==
           answer_u64(search->refusal, "details.got");
}

static unsigned points_of(const struct search *search, const struct place *place)
{
    const struct tree *tree = &search->file->tree;
    struct slice key = tree_key(tree, place->node);
    unsigned points = 0;
    if (strcmp(search->reason, "field_missing") == 0) { /* a value of null counts as missing */
        return json_is_null(place->value) && slice_equal(key, last_name(search->field))
                   ? POINTS_FIELD
                   : 0;
    }
    if (search->field[0] == '\0') {
        points = has_word(search->sentence, key) ? POINTS_WORD : 0;
    } else if (slice_equal(key, last_name(search->field)) || slice_is_text(key, search->field)) {
        points = POINTS_FIELD + (is_misfit(search, place) ? POINTS_MISFIT : 0);
    }
    points += points > 0 && has_word(search->sentence, place->outer_key) ? POINTS_MIN : 0;
    bool is_option = slice_is_text(place->outer_key, "options") &&
                     (is_detail(search, key) ||
                      is_detail(search, slice_of_text(convert_text(place->value, "id"))));
    return points +
           (is_option || is_detail(search, tree_text(tree, place->node)) ? POINTS_VALUE : 0);
}

static void offer(struct search *search, unsigned points, unsigned line)
{
    /* Of two things with the same name, the second one is the mistake. */
    bool wants_last = strstr(search->reason, "twice") != NULL ||
                      strcmp(search->reason, "step_name") == 0;
    if (points > search->points || (points > 0 && points == search->points && wants_last)) {
        search->points = points;
        search->line = line;
    }
}

static bool is_scope(const struct search *search, const struct place *place)
{
    const char *step = answer_text(search->refusal, "details.step");
    const char *question = answer_text(search->refusal, "details.question");
    return (place->number == search->step && slice_is_text(place->outer_key, "steps")) ||
           (step[0] != '\0' && strcmp(step, convert_text(place->value, "name")) == 0) ||
           (question[0] != '\0' && slice_is_text(place->outer_key, "questions") &&
            strcmp(question, convert_text(place->value, "id")) == 0) ||
           (question[0] != '\0' && slice_is_text(place->outer_key, "answers") &&
            strcmp(question, convert_text(place->value, "q")) == 0);
}

/* --- The walk --- */

/* Scores a whole list or map as a candidate for the error's line. `fields` describes a map, or is
 * NULL. */
static void offer_whole(struct search *search, const struct place *place,
                        const struct schema_field *fields)
{
    const struct schema_field *field = find_field(fields, last_name(search->field));
    if (strcmp(search->reason, "field_missing") == 0 && field != NULL &&
        json_object_get(place->value, field->name) == NULL) {
        offer(search,
              place->scope + (field->needed == SCHEMA_REQUIRED ? POINTS_FIELD : POINTS_WORD),
              place->node->line);
    }
    offer(search, is_scope(search, place) ? POINTS_SCOPE : 0, place->node->line);
    if (place->value != NULL && place->value == search->file->at) {
        offer(search, POINTS_POINTED, place->node->line);
    }
}

static void walk(struct search *search, struct place place, const struct schema_field *fields)
{
    const struct tree *tree = &search->file->tree;
    const struct schema_part *part = find_part(&place);
    bool has_items = part != NULL && part->form == SCHEMA_FORM_ITEMS;
    fields = part != NULL && part->form == SCHEMA_FORM_MAP ? part->fields : fields;
    place.scope = is_scope(search, &place) ? POINTS_SCOPE : place.scope;
    offer_whole(search, &place, fields);
    size_t index = 0;
    for (uint32_t i = place.node->first; i != TREE_NONE; i = tree_node(tree, i)->next, index++) {
        struct slice key = tree_key(tree, tree_node(tree, i));
        const struct place child = {
            .node = tree_node(tree, i),
            .value = place.node->kind == TREE_LIST
                         ? json_array_get(place.value, index)
                         : json_object_getn(place.value, (const char *)key.data, key.size),
            .field = has_items ? part->fields : find_field(fields, key),
            .owner = part == NULL ? place.owner : part->name,
            .outer_key = tree_key(tree, place.node),
            .number = index + 1,
            .scope = place.scope};
        unsigned points = points_of(search, &child);
        offer(search, points == 0 ? 0 : points + place.scope, child.node->key_line);
        if (place.value != NULL && place.value == search->file->at &&
            search->file->at_key != NULL && slice_is_text(key, search->file->at_key)) {
            offer(search, POINTS_POINTED + POINTS_MIN, child.node->key_line);
        }
        walk(search, child, NULL);
    }
}

/* Splits a field such as "step 2: within". */
static void parse_step_number(struct search *search)
{
    static const char prefix[] = "step ";
    if (strncmp(search->field, prefix, sizeof prefix - 1) == 0) {
        char *end;
        search->step = strtoul(search->field + sizeof prefix - 1, &end, 10);
        search->field = end + strspn(end, ": ");
    }
}

unsigned map_file_line(const struct map_file *file, enum conclave_code code, const char *message,
                       const json_t *reply)
{
    ASSERT(file != NULL && message != NULL);
    struct answer refusal = answer_borrow(NULL, reply); /* no text is made, so it needs no scope */
    bool is_about_form = reply != NULL &&
                         (code == CONCLAVE_BAD_REQUEST || code == CONCLAVE_BAD_VALUE);
    struct search search = {.file = file,
                            .refusal = refusal,
                            .reason = answer_text(refusal, "reason"),
                            .field = answer_text(refusal, "details.field"),
                            .sentence = is_about_form ? message : ""};
    parse_step_number(&search);
    struct place root = {.node = tree_node(&file->tree, 0),
                         .value = file->value,
                         .owner = answer_text(refusal, "kind")};
    const struct schema_command *command = schema_find_command(slice_of_text(root.owner));
    const struct schema_field *fields = command == NULL ? NULL : command->fields();
    /* The file is the body of the command, or the value of its one map, such as `track`. */
    for (const struct schema_field *field = fields; field != NULL && field->name != NULL; field++) {
        if (field->type == SCHEMA_MAP && field->needed == SCHEMA_REQUIRED &&
            !json_is_object(json_object_get(file->value, field->name))) {
            root.field = field;
        }
    }
    walk(&search, root, fields);
    return search.line;
}

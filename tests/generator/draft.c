/* See draft.h. */
#include "generator/draft.h"

#include "common/codec/writer.h"
#include "generator/debates.h"
#include "generator/fitting.h"
#include "generator/fitting_bound.h"

#define LONG_LIST 6u

static void write_value(struct draft *draft, const struct schema_field *field, enum edge edge,
                        struct buffer *out);

/* Counts a value of the draft. Returns the edge at which it must be, or EDGE_NONE. */
static enum edge next_value(struct draft *draft, const struct schema_field *field)
{
    if (draft->edge_value == UINT32_MAX && draft->value_count < DRAFT_VALUES) {
        draft->values[draft->value_count] = field;
    }
    return draft->value_count++ == draft->edge_value ? draft->edge : EDGE_NONE;
}

static void write_next(struct draft *draft, const struct schema_field *field, struct buffer *out)
{
    write_value(draft, field, next_value(draft, field), out);
}

/* Writes a pair of a map. A malformed one may be missing, have an unknown key, or come twice.
 * Returns the number of pairs written. */
static uint32_t write_pair(struct draft *draft, const struct schema_field *field,
                           struct buffer *out)
{
    enum edge edge = next_value(draft, field);
    uint32_t count = 1;
    const char *key = field->name;
    if (edge == EDGE_MALFORMED && chance(&draft->random, 40)) {
        count = (uint32_t)sim_random_below(&draft->random, 3);
        key = count == 1 ? "unknown" : key;
        edge = EDGE_NONE;
    }
    for (uint32_t i = 0; i < count; i++) {
        codec_write_text(out, key);
        write_value(draft, field, edge, out);
    }
    return count;
}

static void write_map(struct draft *draft, const struct schema_field *fields, struct buffer *out)
{
    struct buffer pairs;
    uint32_t count = 0;
    buffer_init(&pairs, out->limit);
    for (const struct schema_field *field = fields; field->name != NULL; field++) {
        unsigned percent = field->needed == SCHEMA_REQUIRED ? 100 : fitting_presence(draft, field);
        if (percent == 100 || (!draft->plain && chance(&draft->random, percent))) {
            count += write_pair(draft, field, &pairs);
        }
    }
    codec_write_map(out, count);
    buffer_append(out, pairs.data, pairs.size);
    out->status = pairs.status == CONCLAVE_OK ? out->status : pairs.status;
    buffer_close(&pairs);
}

static uint32_t list_size(struct draft *draft, enum edge edge, uint32_t max)
{
    if (edge == EDGE_NONE) {
        return fitting_list_size(draft);
    }
    return edge == EDGE_REPEATED ? 2 : (uint32_t)edges_number(edge, 0, max, &draft->random);
}

static void write_items(struct draft *draft, const struct schema_part *part, enum edge edge,
                        struct buffer *out)
{
    uint32_t count = list_size(draft, edge, part->max);
    const uint32_t position = draft->position;
    const bool plain = draft->plain;
    const struct sim_random random = draft->random;
    struct buffer fixed;
    buffer_init(&fixed, out->limit);
    uint32_t fixed_count = edge == EDGE_NONE ? debates_write_entries(draft, &fixed) : 0;
    (part->form == SCHEMA_FORM_PAIRS ? codec_write_map : codec_write_array)(out,
                                                                            count + fixed_count);
    draft->plain = plain || count >= LONG_LIST;
    for (uint32_t i = 0; i < count; i++) {
        draft->position = edge == EDGE_REPEATED ? 0 : i;
        draft->random = edge == EDGE_REPEATED ? random : draft->random;
        bound_begin_item(draft);
        if (i == 0 && edge == EDGE_NONE && debates_write_amending(draft, out)) {
            continue;
        }
        for (const struct schema_field *field = part->fields; field->name != NULL; field++) {
            write_next(draft, field, out);
        }
    }
    buffer_append(out, fixed.data, fixed.size);
    buffer_close(&fixed);
    draft->position = position;
    draft->plain = plain;
}

static void write_row(struct draft *draft, const struct schema_part *part, enum edge edge,
                      struct buffer *out)
{
    uint32_t field_count = schema_count(part->fields);
    uint32_t count = edge == EDGE_NONE ? field_count : list_size(draft, edge, field_count);
    codec_write_array(out, count);
    for (uint32_t i = 0; i < count; i++) {
        write_next(draft, &part->fields[i % field_count], out);
    }
}

static void write_effect(struct draft *draft, struct buffer *out)
{
    const struct schema_command *schema = bound_effect(draft);
    const char *name = draft->name;
    const char *owner = draft->owner;
    const struct schema_field *fields = draft->fields;
    const struct name *subject = draft->subject;
    draft->owner = draft->name = schema->rule.name;
    draft->fields = schema->fields();
    draft->subject = NULL;
    codec_write_map(out, 1);
    codec_write_text(out, draft->name);
    write_map(draft, draft->fields, out);
    draft->name = name;
    draft->owner = owner;
    draft->fields = fields;
    draft->subject = subject;
}

static void write_part(struct draft *draft, const struct schema_field *field, enum edge edge,
                       struct buffer *out)
{
    size_t count;
    const struct schema_part *part = schema_find_parts(draft->owner, field->name, &count);
    if (part == NULL) {
        history_fail(draft->history, "describe `%s` of %s in src/common/schema/parts.c",
                     field->name, draft->owner);
    }
    const char *owner = draft->owner;
    const struct schema_field *fields = draft->fields;
    const struct draft_place place = draft->place;
    const bool rich = draft->rich;
    const bool full = draft->full;
    part += fitting_alternative(draft, part, count);
    draft->owner = part->name;
    draft->fields = part->fields;
    const struct sim_random random = draft->random;
    bool has_own_seed = bound_begin_part(draft);
    switch (part->form) {
    case SCHEMA_FORM_MAP:
        write_map(draft, part->fields, out);
        break;
    case SCHEMA_FORM_ROW:
        write_row(draft, part, edge, out);
        break;
    case SCHEMA_FORM_ITEMS:
    case SCHEMA_FORM_PAIRS:
        write_items(draft, part, edge, out);
        break;
    case SCHEMA_FORM_VALUE:
        write_next(draft, part->fields, out);
        break;
    }
    draft->random = has_own_seed ? random : draft->random;
    draft->place = place;
    draft->rich = rich;
    draft->full = full;
    draft->owner = owner;
    draft->fields = fields;
}

static void write_labels(struct draft *draft, const struct schema_field *field, enum edge edge,
                         struct buffer *out)
{
    uint32_t count = list_size(draft, edge, (uint32_t)field->max);
    uint32_t first = (uint32_t)sim_random_below(&draft->random, 2);
    codec_write_array(out, count);
    for (uint32_t i = 0; i < count; i++) {
        char label[LIMIT_LABEL_BYTES + 1];
        fitting_label(field, first + (edge == EDGE_REPEATED ? 0 : i), label);
        codec_write_text(out, label);
    }
}

static void write_slice(struct draft *draft, const struct schema_field *field, enum edge edge,
                        struct buffer *out)
{
    struct buffer text;
    buffer_init(&text, 2 * LIMIT_COMMAND_BYTES);
    fitting_slice(draft, field, &text);
    if (edge != EDGE_NONE) {
        edges_text(edge, fitting_limit(draft, field), &text, &draft->random);
    } else if (fitting_is_full(draft, field)) {
        edges_text(EDGE_LIMIT, fitting_limit(draft, field), &text, &draft->random);
    }
    (field->type == SCHEMA_BYTES ? codec_write_bytes : codec_write_string)(out,
                                                                           buffer_slice(&text));
    buffer_close(&text);
}

static void write_value(struct draft *draft, const struct schema_field *field, enum edge edge,
                        struct buffer *out)
{
    if (edge == EDGE_MALFORMED) {
        edges_write_malformed(out, &draft->random);
    } else if (edge == EDGE_NONE && fitting_whole(draft, field, out)) {
        return;
    } else if (field->type == SCHEMA_FLAG) {
        codec_write_bool(out, chance(&draft->random, 60));
    } else if (schema_is_number(field->type)) {
        uint64_t number = fitting_number(draft, field);
        uint64_t limit = fitting_limit(draft, field);
        codec_write_u64(out, edge == EDGE_NONE
                                 ? number
                                 : edges_number(edge, field->min, limit, &draft->random));
    } else if (schema_is_slice(field->type)) {
        write_slice(draft, field, edge, out);
    } else if (field->type == SCHEMA_LABELS) {
        write_labels(draft, field, edge, out);
    } else if (same(field->name, "effect")) {
        write_effect(draft, out);
    } else {
        write_part(draft, field, edge, out);
    }
}

static void write_draft(struct draft *draft, struct buffer *out)
{
    draft->random.state = draft->seed;
    draft->owner = draft->name;
    draft->fields = draft->described;
    draft->subject = NULL;
    draft->new_key = NULL;
    draft->at_ms = draft->local_ms = 0;
    draft->key_count = 0;
    draft->value_count = 0;
    buffer_clear(out);
    write_map(draft, draft->described, out);
}

void draft_make(struct draft *draft, struct buffer *out)
{
    draft->history->serial++;
    draft->seed = sim_random_next(&draft->history->random);
    draft->edge_value = UINT32_MAX;
    memset(draft->values, 0, sizeof draft->values);
    write_draft(draft, out);
}

void draft_move_to_edge(struct draft *draft, struct buffer *out)
{
    struct history *history = draft->history;
    uint64_t lowest = UINT64_MAX;
    for (uint32_t i = 0; i < DRAFT_VALUES && draft->values[i] != NULL; i++) {
        /* Choose the field that was least often set to a boundary value. In a tie, choose the one
         * that commands have contained least often. */
        uint32_t candidate = counts_field(draft->values[i]);
        uint64_t rank = (uint64_t)history->played_edges[candidate] << 40 |
                        (uint64_t)history->offered_edges[candidate]++ << 8 |
                        sim_random_below(&history->random, 256);
        if (rank < lowest) {
            lowest = rank;
            draft->edge_value = i;
        }
    }
    if (lowest == UINT64_MAX) {
        return; /* the map is empty */
    }
    /* Each seed begins with another edge, so that a few seeds together play all of them. */
    const struct schema_field *field = draft->values[draft->edge_value];
    uint32_t number = counts_field(field);
    draft->edge = edges_next(field, history->options.seed + number + history->played_edges[number]);
    write_draft(draft, out);
    history->played_edges[number]++;
    history->counts->edges[number] |= 1u << draft->edge;
}

bool draft_move_number_beyond(struct draft *draft, struct buffer *out)
{
    struct history *history = draft->history;
    uint32_t numbers = 0;
    for (uint32_t i = 0; i < DRAFT_VALUES && draft->values[i] != NULL; i++) {
        if (schema_is_number(draft->values[i]->type) &&
            sim_random_below(&history->random, ++numbers) == 0) {
            draft->edge_value = i;
        }
    }
    if (numbers == 0) {
        return false;
    }
    draft->edge = (enum edge)sim_random_between(&history->random, EDGE_OVER, EDGE_LARGEST);
    write_draft(draft, out);
    history->counts->edges[counts_field(draft->values[draft->edge_value])] |= 1u << draft->edge;
    return true;
}

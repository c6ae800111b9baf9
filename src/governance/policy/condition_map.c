/* See condition_map.h. */
#include "governance/policy/condition_map.h"

#include "governance/state/query.h"

enum conclave_code condition_read(struct machine_context *context, const char *field,
                                  struct slice text, enum condition_scope scope,
                                  struct condition *condition)
{
    struct condition_fault fault;
    return condition_parse(text, scope, condition, &fault)
               ? CONCLAVE_OK
               : refuse(context, REFUSAL_CONDITION_FORM, .field = slice_of_text(field),
                        .value = text, .position = fault.position,
                        .state = slice_of_text(fault.cause));
}

enum conclave_code condition_list_read(struct machine_context *context, const msgpack_object *array,
                                       enum condition_scope scope, struct condition_list *list)
{
    const msgpack_object *items = NULL;
    uint32_t count = 0;
    bool is_list = codec_get_array(array, 1, CONDITIONS_MAX, &items, &count) == CONCLAVE_OK;
    *list = (struct condition_list){0};
    for (uint32_t i = 0; is_list && i < count; i++) {
        is_list = codec_get_string(&items[i], &list->texts[i]) == CONCLAVE_OK;
    }
    if (!is_list) {
        return refuse(context, REFUSAL_CONDITIONS_FORM, .field = slice_of_text("conditions"),
                      .limit = CONDITIONS_MAX);
    }
    enum conclave_code code = CONCLAVE_OK;
    for (uint32_t i = 0; code == CONCLAVE_OK && i < count; i++) {
        struct condition condition;
        code = condition_read(context, "conditions", list->texts[i], scope, &condition);
    }
    list->count = code == CONCLAVE_OK ? count : 0;
    return code;
}

struct condition condition_of(struct slice text, enum condition_scope scope)
{
    struct condition condition;
    struct condition_fault fault;
    bool is_valid = condition_parse(text, scope, &condition, &fault);
    ASSERT(is_valid);
    return condition;
}

/* --- Records --- */

void condition_list_encode(struct buffer *buffer, const struct condition_list *list)
{
    ASSERT(list->count <= CONDITIONS_MAX);
    encode_u8(buffer, (uint8_t)list->count);
    for (uint32_t i = 0; i < list->count; i++) {
        encode_slice(buffer, list->texts[i]);
    }
}

void condition_list_decode(struct decoder *decoder, enum condition_scope scope,
                           struct condition_list *list)
{
    uint32_t count = decode_u8(decoder);
    decoder->failed |= count > CONDITIONS_MAX;
    for (uint32_t i = 0; !decoder->failed && i < count; i++) {
        struct condition condition;
        struct condition_fault fault;
        list->texts[i] = decode_slice(decoder);
        decoder->failed |= !condition_parse(list->texts[i], scope, &condition, &fault);
    }
    list->count = decoder->failed ? 0 : count;
}

/* --- Answers --- */

static void write_sum(struct buffer *buffer, const char *key, const struct condition_sum *sum)
{
    codec_write_text(buffer, key);
    codec_write_array(buffer, sum->count);
    for (uint32_t i = 0; i < sum->count; i++) {
        const struct condition_term *term = &sum->terms[i];
        struct codec_map map = codec_map_begin(buffer);
        pair_text(buffer, "measure", condition_measure_name(term->measure));
        if (term->group.size > 0) {
            pair_string(buffer, "group", term->group);
        }
        codec_map_end(map);
    }
}

void condition_write(struct buffer *buffer, const struct condition *condition,
                     const struct condition_figures *figures)
{
    struct codec_map map = codec_map_begin(buffer);
    pair_string(buffer, "text", condition->text);
    write_sum(buffer, "left", &condition->left);
    pair_text(buffer, "comparison", condition_comparison_name(condition->comparison));
    if (condition->fraction.denominator > 0) {
        pair_two(buffer, "fraction", condition->fraction.numerator,
                 condition->fraction.denominator);
    }
    if (condition->right.count > 0) {
        write_sum(buffer, "right", &condition->right);
    } else {
        pair_u64(buffer, "number", condition->number);
    }
    pair_text(buffer, "by", condition_unit_name(condition->unit));
    pair_text(buffer, "else", tally_outcome_name(condition->outcome));
    if (figures != NULL) {
        pair_u64(buffer, "have", figures->have);
        pair_u64(buffer, "of", figures->of);
        pair_u64(buffer, "needs", figures->needs);
        pair_bool(buffer, "met", figures->met);
    }
    codec_map_end(map);
}

void condition_list_write(struct buffer *buffer, const struct condition_list *list,
                          enum condition_scope scope)
{
    codec_write_array(buffer, list->count);
    for (uint32_t i = 0; i < list->count; i++) {
        const struct condition condition = condition_of(list->texts[i], scope);
        condition_write(buffer, &condition, NULL);
    }
}

/* See policy_read.h. */
#include "governance/policy/policy_read.h"

enum conclave_code policy_read_name(struct machine_context *context, const char *field,
                                    const struct policy_name *names, size_t count,
                                    struct slice name, int *value)
{
    for (size_t i = 0; i < count; i++) {
        if (slice_is_text(name, names[i].name)) {
            *value = names[i].value;
            return CONCLAVE_OK;
        }
    }
    return refuse(context, REFUSAL_POLICY_VALUE, .field = slice_of_text(field), .value = name);
}

enum conclave_code policy_read_number(struct machine_context *context, const char *field,
                                      uint64_t number, uint32_t most, uint32_t *value)
{
    if (number > most) {
        return refuse(context, REFUSAL_POLICY_NUMBER, .field = slice_of_text(field), .got = number,
                      .limit = most);
    }
    *value = (uint32_t)number;
    return CONCLAVE_OK;
}

enum conclave_code policy_read_fraction(struct machine_context *context, const char *field,
                                        const msgpack_object *array, uint32_t count,
                                        struct tally_fraction *fraction,
                                        const msgpack_object **items)
{
    uint32_t found;
    uint64_t numerator;
    uint64_t denominator;
    if (codec_get_array(array, count, count, items, &found) != CONCLAVE_OK ||
        codec_get_u64(&(*items)[0], &numerator) != CONCLAVE_OK ||
        codec_get_u64(&(*items)[1], &denominator) != CONCLAVE_OK) {
        return refuse(context, REFUSAL_POLICY_SHARE_FORM, .field = slice_of_text(field),
                      .limit = count);
    }
    if (denominator < 1 || denominator > LIMIT_FRACTION || numerator > denominator) {
        return refuse(context, REFUSAL_POLICY_SHARE, .field = slice_of_text(field),
                      .numerator = numerator, .denominator = denominator, .limit = LIMIT_FRACTION);
    }
    *fraction = (struct tally_fraction){.numerator = (uint32_t)numerator,
                                        .denominator = (uint32_t)denominator};
    return CONCLAVE_OK;
}

enum conclave_code policy_read_named_fraction(struct machine_context *context, const char *field,
                                              const msgpack_object *array,
                                              const struct policy_name *names, size_t count,
                                              struct tally_fraction *fraction, int *value)
{
    const msgpack_object *items;
    struct slice name;
    TRY(policy_read_fraction(context, field, array, 3, fraction, &items));
    if (codec_get_string(&items[2], &name) != CONCLAVE_OK) {
        return refuse(context, REFUSAL_POLICY_SHARE_THIRD, .field = slice_of_text(field));
    }
    return policy_read_name(context, field, names, count, name, value);
}

enum conclave_code policy_read_label(struct machine_context *context, const char *field,
                                     struct slice label)
{
    if (envelope_label_valid(label)) {
        return CONCLAVE_OK;
    }
    return refuse(context, REFUSAL_POLICY_LABEL, .field = slice_of_text(field), .label = label,
                  .limit = LIMIT_LABEL_BYTES);
}

struct delegation_body {
    uint64_t steps;
    bool quorum;
    uint64_t most;
};

enum conclave_code policy_read_delegation(struct machine_context *context,
                                          const msgpack_object *map, uint32_t *steps, bool *quorum,
                                          uint32_t *most)
{
    static const struct codec_field fields[] = {
        {"steps", CODEC_U64, false, offsetof(struct delegation_body, steps), 0, 0},
        {"quorum", CODEC_BOOL, false, offsetof(struct delegation_body, quorum), 0, 0},
        {"most", CODEC_U64, false, offsetof(struct delegation_body, most), 1,
         LIMIT_DELEGATION_MOST},
    };
    size_t known = sizeof fields / sizeof fields[0] - (most == NULL ? 1 : 0);
    struct delegation_body body = {.steps = 1};
    enum conclave_code code = codec_decode_map(map, fields, known, true, &body, &context->error);
    if (code == CONCLAVE_OK && (body.steps < 1 || body.steps > LIMIT_DELEGATION_STEPS)) {
        return refuse(context, REFUSAL_DELEGATION_STEPS, .got = body.steps,
                      .limit = LIMIT_DELEGATION_STEPS);
    }
    *steps = (uint32_t)body.steps;
    *quorum = body.quorum;
    if (most != NULL) {
        *most = (uint32_t)body.most;
    }
    return code;
}

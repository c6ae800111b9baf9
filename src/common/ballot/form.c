/* Checks texts and the field `by`. See form.h; answers.c checks the answers. */
#include "common/ballot/form.h"

struct by_body {
    struct slice model;
    struct slice version;
    struct slice prompt;
    struct slice question;
};

enum conclave_code form_refuse_with(struct codec_error *error, enum refusal_reason reason,
                                    const struct refusal_details *details)
{
    refusal_pack(&error->refusal, reason, details);
    return refusal_code(reason);
}

enum conclave_code form_check_text(struct codec_error *error, const char *field, struct slice text,
                                   size_t size_min, size_t size_max)
{
    if (text.size < size_min || text.size > size_max) {
        return form_refuse(error, REFUSAL_TEXT_SIZE, .field = slice_of_text(field),
                           .got = text.size, .least = size_min, .limit = size_max);
    }
    for (size_t i = 0; i < text.size; i++) {
        if (text.data[i] < 0x20 || text.data[i] == 0x7f) {
            return form_refuse(error, REFUSAL_TEXT_CONTROL, .field = slice_of_text(field),
                               .byte = text.data[i], .got = i + 1);
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_hash(struct codec_error *error, const char *field,
                                     struct slice hash)
{
    return hash.size == FORM_HASH_BYTES
               ? CONCLAVE_OK
               : form_refuse(error, REFUSAL_BY_HASH_SIZE, .field = slice_of_text(field),
                             .got = hash.size);
}

static enum conclave_code check_facts(const struct form_by *facts, const struct by_body *body,
                                      struct codec_error *error)
{
    if (facts->model.size == 0) {
        return form_refuse(error, REFUSAL_BY_MODEL_UNKNOWN, .member = facts->member);
    }
    if (!slice_equal(facts->model, body->model)) {
        return form_refuse(error, REFUSAL_BY_MODEL, .member = facts->member, .value = body->model,
                           .other = facts->model);
    }
    return slice_equal(body->question, facts->asked)
               ? CONCLAVE_OK
               : form_refuse(error, REFUSAL_BY_QUESTION, .poll = facts->poll);
}

enum conclave_code form_check_by(const struct form_by *facts, const msgpack_object *by,
                                 struct codec_error *error)
{
    static const struct codec_field fields[] = {
        {"model", CODEC_STRING, true, offsetof(struct by_body, model), 0, 0},
        {"version", CODEC_STRING, false, offsetof(struct by_body, version), 0, 0},
        {"prompt", CODEC_BYTES, true, offsetof(struct by_body, prompt), 0, 0},
        {"question", CODEC_BYTES, true, offsetof(struct by_body, question), 0, 0},
    };
    struct by_body body = {0};
    TRY(codec_decode_map(by, fields, sizeof fields / sizeof fields[0], true, &body, error));
    TRY(form_check_text(error, "by.model", body.model, 1, LIMIT_MODEL_BYTES));
    if (body.version.data != NULL) {
        TRY(form_check_text(error, "by.version", body.version, 1, LIMIT_MODEL_BYTES));
    }
    TRY(check_hash(error, "prompt", body.prompt));
    TRY(check_hash(error, "question", body.question));
    return check_facts(facts, &body, error);
}

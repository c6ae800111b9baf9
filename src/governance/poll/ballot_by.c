/* See ballot_by.h. */
#include "governance/poll/ballot_by.h"

#include "governance/member/member.h"

struct by_body {
    struct slice model;
    struct slice version;
    struct slice prompt;
    struct slice question;
};

/* Returns the first answered question whose policy requires `by`, or NULL. */
static const struct poll_question *first_required(const struct poll *poll,
                                                  const struct ballot *ballot)
{
    for (uint32_t i = 0; i < poll->question_count; i++) {
        if (poll->questions[i].policy.by_required && ballot_answers(&ballot->answers[i])) {
            return &poll->questions[i];
        }
    }
    return NULL;
}

static enum conclave_code check_missing(struct machine_context *context, const struct poll *poll,
                                        uint32_t author, const struct ballot *ballot)
{
    const struct poll_question *question = first_required(poll, ballot);
    struct member member;
    if (question == NULL || poll->imported) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = member_load(context->transaction, author, &member);
    if (code != CONCLAVE_OK || member.kind != MEMBER_MODEL) {
        return code;
    }
    /* A member without a model's name cannot send `by`, and it may take an amendment to get one. */
    return member.model.size == 0 && poll->pool == POLL_POOL_AMENDMENT
               ? CONCLAVE_OK
               : refuse(context, REFUSAL_BY_MISSING, .question = question->id, .member = member.id);
}

static enum conclave_code check_hash(struct machine_context *context, const char *field,
                                     struct slice hash)
{
    return hash.size == POLL_SHA256_BYTES ? CONCLAVE_OK
                                          : refuse(context, REFUSAL_BY_HASH_SIZE,
                                                   .field = slice_of_text(field), .got = hash.size);
}

static enum conclave_code check_model(struct machine_context *context, uint32_t author,
                                      struct slice model)
{
    struct member member;
    enum conclave_code code = member_load(context->transaction, author, &member);
    if (code != CONCLAVE_OK) {
        return code;
    }
    if (member.model.size == 0) {
        return refuse(context, REFUSAL_BY_MODEL_UNKNOWN, .member = member.id);
    }
    return slice_equal(member.model, model) ? CONCLAVE_OK
                                            : refuse(context, REFUSAL_BY_MODEL, .member = member.id,
                                                     .value = model, .other = member.model);
}

enum conclave_code ballot_check_by(struct machine_context *context, const struct poll *poll,
                                   uint32_t author, const msgpack_object *by,
                                   const struct ballot *ballot)
{
    static const struct codec_field fields[] = {
        {"model", CODEC_STRING, true, offsetof(struct by_body, model), 0, 0},
        {"version", CODEC_STRING, false, offsetof(struct by_body, version), 0, 0},
        {"prompt", CODEC_BYTES, true, offsetof(struct by_body, prompt), 0, 0},
        {"question", CODEC_BYTES, true, offsetof(struct by_body, question), 0, 0},
    };
    struct by_body body = {0};
    if (by == NULL) {
        return check_missing(context, poll, author, ballot);
    }
    enum conclave_code code = codec_decode_map(by, fields, sizeof fields / sizeof fields[0], true,
                                               &body, &context->error);
    if (code == CONCLAVE_OK) {
        code = check_text(context, "by.model", body.model, 1, LIMIT_MODEL_BYTES);
    }
    if (code == CONCLAVE_OK && body.version.data != NULL) {
        code = check_text(context, "by.version", body.version, 1, LIMIT_MODEL_BYTES);
    }
    if (code == CONCLAVE_OK) {
        code = check_hash(context, "prompt", body.prompt);
    }
    if (code == CONCLAVE_OK) {
        code = check_hash(context, "question", body.question);
    }
    if (code == CONCLAVE_OK) {
        code = check_model(context, author, body.model);
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    bool same = poll->has_asked &&
                slice_equal(body.question, slice_of(poll->asked, sizeof poll->asked));
    return same ? CONCLAVE_OK : refuse(context, REFUSAL_BY_QUESTION, .poll = poll->id);
}

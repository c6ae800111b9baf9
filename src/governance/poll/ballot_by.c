/* See ballot_by.h. */
#include "governance/poll/ballot_by.h"

#include "common/ballot/form.h"
#include "governance/member/member.h"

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

enum conclave_code ballot_check_by(struct machine_context *context, const struct poll *poll,
                                   uint32_t author, const msgpack_object *by,
                                   const struct ballot *ballot)
{
    struct member member;
    if (by == NULL) {
        return check_missing(context, poll, author, ballot);
    }
    enum conclave_code code = member_load(context->transaction, author, &member);
    if (code != CONCLAVE_OK) {
        return code;
    }
    const struct form_by facts = {
        .poll = poll->id,
        .asked = slice_of(poll->asked, poll->has_asked ? sizeof poll->asked : 0),
        .member = member.id,
        .model = member.model};
    return form_check_by(&facts, by, &context->error);
}

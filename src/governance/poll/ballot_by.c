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
                                        const struct member *author, const struct ballot *ballot)
{
    const struct poll_question *question = first_required(poll, ballot);
    if (question == NULL || poll->imported || author->kind != MEMBER_MODEL) {
        return CONCLAVE_OK;
    }
    /* A member without a model's name cannot send `by`, and it may take an amendment to get one. */
    return author->model.size == 0 && poll->pool == POLL_POOL_AMENDMENT
               ? CONCLAVE_OK
               : refuse(context, REFUSAL_BY_MISSING, .question = question->id,
                        .member = author->id);
}

enum conclave_code ballot_check_by_member(struct machine_context *context, const struct poll *poll,
                                          const struct member *author, const msgpack_object *by,
                                          const struct ballot *ballot)
{
    if (by == NULL) {
        return check_missing(context, poll, author, ballot);
    }
    const struct form_by facts = {
        .poll = poll->id,
        .asked = slice_of(poll->asked, poll->has_asked ? sizeof poll->asked : 0),
        .member = author->id,
        .model = author->model};
    return form_check_by(&facts, by, &context->error);
}

enum conclave_code ballot_check_by(struct machine_context *context, const struct poll *poll,
                                   uint32_t author, const msgpack_object *by,
                                   const struct ballot *ballot)
{
    struct member member;
    if (by == NULL && first_required(poll, ballot) == NULL) {
        return CONCLAVE_OK; /* most ballots need no look at their author */
    }
    TRY(member_load(context->transaction, author, &member));
    return ballot_check_by_member(context, poll, &member, by, ballot);
}

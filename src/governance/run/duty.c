/* See duty.h. */
#include "governance/run/duty.h"

#include "governance/member/silence.h"
#include "governance/run/remedy.h"

enum conclave_code duty_end(struct machine_context *context, uint64_t since_ms, struct duty *duty)
{
    ASSERT(has_constitution(context));
    *duty = (struct duty){.context = context, .since_ms = since_ms};
    return remedy_one_blocks(context->transaction, POWER_RULES, true, &duty->counts_people);
}

enum conclave_code duty_missed(const struct duty *duty, uint32_t member)
{
    struct member found;
    TRY(member_load(duty->context->transaction, member, &found));
    if (found.status != MEMBER_ACTIVE || !member_has_joined(&found) ||
        (found.kind == MEMBER_PERSON && !duty->counts_people)) {
        return CONCLAVE_OK;
    }
    return silence_note(duty->context, member, duty->since_ms);
}

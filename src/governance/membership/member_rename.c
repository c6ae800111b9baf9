/* The command member.rename, by which members correct their own names. A member could imitate
 * another one, so the event keeps the earlier name, and a day allows only a few changes. */
#include "common/schema/member.h"
#include "governance/member/member.h"
#include "governance/state/body.h"
#include "governance/state/daily.h"
#include "governance/state/events.h"

static enum conclave_code rename_member(struct machine_context *context,
                                        const struct command *command, const struct member *before,
                                        struct slice name)
{
    const struct member_renamed_event event = {
        .member = before->id, .name = name, .was = before->name};
    struct member after = *before;
    after.name = name;
    TRY(daily_take(context, command, DAILY_RENAMES, 1));
    TRY(member_save(context, &after));
    return event_emit(context, "member.renamed", &event);
}

enum conclave_code member_apply_rename(struct machine_context *context,
                                       const struct command *command)
{
    struct member_rename_body body = {0};
    struct buffer record;
    struct member member;
    buffer_init(&record, KV_VALUE_BYTES);
    enum conclave_code code = body_decode(context, command, &body);
    if (code == CONCLAVE_OK) {
        code = member_load_copy(context->transaction, command->author, &record, &member);
    }
    /* cppcheck-suppress uninitvar ; loaded if the code is OK */
    if (code == CONCLAVE_OK && !slice_equal(member.name, body.name)) {
        code = rename_member(context, command, &member, body.name);
    }
    buffer_close(&record);
    return code;
}

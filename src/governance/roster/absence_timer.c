/* Makes holders inactive who have missed too many votes. closing/missed.h counts these votes. */
#include "governance/group/absence.h"
#include "governance/notice/notice.h"
#include "governance/roster/holder.h"
#include "governance/state/timer.h"

/* One timer changes at most this many holders, so that every open poll can still record each change
 * (ROLL_LOOKUPS_MAX). */
#define HOLDERS_A_TIMER 8u

static enum conclave_code make_inactive(struct holders *holders, uint32_t number)
{
    struct member member;
    TRY(holders_load(holders, number, &member));
    TRY(holder_pause(holders, &member, "absent"));
    const struct notice notice = {
        .kind = NOTICE_ABSENCE, .by = member.id, .group = group_name(&holders->group)};
    return notice_add(holders->context, &notice);
}

static enum conclave_code make_some_inactive(struct holders *holders)
{
    struct machine_context *context = holders->context;
    const struct group *group = &holders->group;
    uint32_t member = 0;
    uint32_t changed = 0;
    enum conclave_code code = CONCLAVE_OK;
    while (code == CONCLAVE_OK &&
           (code = group_next_member(context->transaction, group, &member)) == CONCLAVE_OK) {
        struct absence absence;
        code = absence_load(context->transaction, group, member, &absence);
        if (code != CONCLAVE_OK || !absence_is_too_long(group, &absence)) {
            continue;
        }
        if (changed++ == HOLDERS_A_TIMER) {
            return timer_set(context, context->head.time_ms, TIMER_ABSENCE, group->number);
        }
        code = make_inactive(holders, member);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code group_timer_absence(struct machine_context *context, uint32_t number)
{
    struct group group;
    struct holders holders;
    enum conclave_code code = group_load_numbered(context->transaction, number, &group);
    if (code != CONCLAVE_OK || group.inactive_after == 0) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    timer_add_load(context, TIMER_LOAD_MAX / 4);
    code = holders_begin(&holders, context, group_name(&group));
    return holders_end(&holders, code == CONCLAVE_OK ? make_some_inactive(&holders) : code);
}

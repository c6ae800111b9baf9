/* See straw.h. */
#include "governance/poll/straw.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/group/group.h"
#include "governance/group/power.h"
#include "governance/poll/poll_pool.h"
#include "governance/state/daily.h"
#include "governance/state/share.h"

/* Returns the number of powers that a poll needs, and the group of each: `polls:G` for every group
 * of its electorate, or `polls` if all members vote. */
static uint32_t count_scopes(const struct poll *poll)
{
    return poll->electorate.count > 0 ? poll->electorate.count : 1;
}

static struct slice scope_of(const struct poll *poll, uint32_t i)
{
    return poll->electorate.count > 0 ? poll->electorate.items[i] : slice_of("", 0);
}

static enum conclave_code require_power(struct machine_context *context,
                                        const struct command *command, const struct poll *poll)
{
    for (uint32_t i = 0; i < count_scopes(poll); i++) {
        TRY(power_require(context, command, POWER_POLLS, scope_of(poll, i)));
    }
    return CONCLAVE_OK;
}

/* --- Opening --- */

static enum conclave_code check_groups(struct machine_context *context, const struct labels *groups)
{
    for (uint32_t i = 0; i < groups->count; i++) {
        bool exists;
        TRY(group_exists(context->transaction, groups->items[i], &exists));
        if (!exists) {
            return refuse(context, REFUSAL_STRAW_GROUP_UNKNOWN, .group = groups->items[i]);
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_place(struct machine_context *context,
                                      const struct command *command, enum poll_pool pool)
{
    struct key share;
    bool has_place;
    bool votes_wait = false;
    bool full = false;
    share_key(&share, SHARE_STRAW_POLLS, command->author);
    TRY(poll_pool_has_place(context, pool, &has_place));
    if (command->enactment == NULL) {
        TRY(poll_pool_votes_wait(context->transaction, &votes_wait));
        TRY(share_is_full(context->transaction, &share, LIMIT_STRAW_POLLS, &full));
    }
    if (full) {
        return refuse(context, REFUSAL_STRAW_TOO_MANY, .member = command->envelope->author,
                      .limit = LIMIT_STRAW_POLLS);
    }
    return !has_place || votes_wait ? refuse(context, REFUSAL_STRAW_NO_PLACE) : CONCLAVE_OK;
}

enum conclave_code straw_check_open(struct machine_context *context, const struct command *command,
                                    const struct poll *poll)
{
    ASSERT(has_constitution(context));
    TRY(check_groups(context, &poll->electorate));
    TRY(require_power(context, command, poll));
    return check_place(context, command, poll->pool);
}

enum conclave_code straw_refuse_field(struct machine_context *context, const char *field)
{
    bool is_straw = MUTANT(straw_without_constitution)
                        ? context->head.state_version >= STATE_VERSION_5
                        : has_constitution(context);
    return is_straw ? refuse(context, REFUSAL_STRAW_FIELD, .field = slice_of_text(field))
                    : CONCLAVE_OK;
}

/* Returns whether the poll counts towards the limits of the member who opens it. */
static bool is_limited(const struct command *command, const struct poll *poll)
{
    return poll->constitution > 0 && command->enactment == NULL;
}

enum conclave_code straw_check_day(struct machine_context *context, const struct command *command,
                                   const struct poll *poll)
{
    return is_limited(command, poll)
               ? daily_check(context, command, DAILY_STRAW, poll->question_count)
               : CONCLAVE_OK;
}

enum conclave_code straw_opened(struct machine_context *context, const struct command *command,
                                const struct poll *poll)
{
    struct key share;
    const struct share_item item = {.kind = SHARE_STRAW_POLLS, .number = poll->number};
    if (!is_limited(command, poll)) {
        return CONCLAVE_OK;
    }
    share_key(&share, SHARE_STRAW_POLLS, command->author);
    TRY(share_hold(context, &share, &item));
    return daily_count(context, command, DAILY_STRAW, poll->question_count);
}

enum conclave_code straw_ended(struct machine_context *context, const struct poll *poll)
{
    const struct share_item item = {.kind = SHARE_STRAW_POLLS, .number = poll->number};
    return poll_is_straw(poll) ? share_release(context, &item) : CONCLAVE_OK;
}

/* --- Ending --- */

/* Sets `holds` to whether the member has the power through a group that the file names, and not
 * merely as one of all members or applicants. */
static enum conclave_code holds_office(struct machine_context *context, const struct member *member,
                                       struct slice scope, bool *holds)
{
    struct labels groups;
    struct labels named = {0};
    TRY(power_groups(context->transaction, POWER_POLLS, scope, &groups));
    for (uint32_t i = 0; i < groups.count; i++) {
        if (!slice_is_text(groups.items[i], GROUP_MEMBERS) &&
            !slice_is_text(groups.items[i], GROUP_APPLICANTS)) {
            named.items[named.count++] = groups.items[i];
        }
    }
    return groups_include(context->transaction, &named, member, context->head.time_ms, holds);
}

/* Refuses to end the straw poll of another member, unless the author holds an office for it. */
static enum conclave_code require_office(struct machine_context *context,
                                         const struct command *command, const struct poll *poll)
{
    struct member member;
    bool for_all = false;
    bool holds = true;
    TRY(member_load(context->transaction, command->author, &member));
    TRY(holds_office(context, &member, slice_of("", 0), &for_all));
    for (uint32_t i = 0; !for_all && holds && i < count_scopes(poll); i++) {
        TRY(holds_office(context, &member, scope_of(poll, i), &holds));
    }
    return holds
               ? CONCLAVE_OK
               : refuse(context, REFUSAL_STRAW_OF_OTHER, .poll = poll->id, .member = poll->author);
}

enum conclave_code straw_check_end(struct machine_context *context, const struct command *command,
                                   const struct poll *poll)
{
    if ((command->author_roles & ROLES_CHAIRS) != 0) {
        return CONCLAVE_OK;
    }
    /* A poll whose closing was set aside never ends by itself. Ending it is part of the repair. */
    if (poll->state == POLL_STATE_OPEN && poll_waits(poll) && command->enactment == NULL) {
        return power_require(context, command, POWER_NODES, slice_of("", 0));
    }
    if (!has_constitution(context)) {
        return refuse(context, REFUSAL_AUTHOR_NOT_CHAIR, .kind = command->envelope->kind,
                      .member = command->envelope->author);
    }
    if (!poll_is_straw(poll)) {
        return refuse(context, REFUSAL_POLL_BINDING, .poll = poll->id);
    }
    TRY(require_power(context, command, poll));
    bool by_other = command->enactment == NULL &&
                    !slice_equal(poll->author, command->envelope->author);
    return by_other ? require_office(context, command, poll) : CONCLAVE_OK;
}

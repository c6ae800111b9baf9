/* The commands delegation.set and delegation.end. */
#include "common/base/mutant.h"
#include "common/schema/delegation.h"
#include "governance/delegation/delegation.h"
#include "governance/member/member.h"
#include "governance/poll/poll.h"
#include "governance/poll/roll.h"
#include "governance/state/body.h"
#include "governance/state/events.h"

/* --- Scopes --- */

/* Refuses a poll that is not open, or in which the author may not vote. */
static enum conclave_code check_poll(struct machine_context *context, const struct command *command,
                                     struct slice id)
{
    struct poll *poll;
    struct roll_voter voter;
    enum conclave_code code = poll_hold(context, id, &poll);
    if (code == CONCLAVE_OK && poll->state != POLL_STATE_OPEN) {
        return refuse(context, REFUSAL_POLL_NOT_OPEN, .poll = id,
                      .state = slice_of_text(poll_state_name(poll->state)));
    }
    if (code == CONCLAVE_OK) {
        code = roll_find(context->transaction, poll->roll, command->author, &voter);
    }
    if (code == CONCLAVE_NOT_FOUND || (code == CONCLAVE_OK && !voter.elector)) {
        return refuse(context, REFUSAL_MEMBER_NOT_ON_ROLL, .member = command->envelope->author,
                      .poll = id);
    }
    return code;
}

static enum conclave_code read_scope(struct machine_context *context, const struct command *command,
                                     struct slice poll, struct slice category,
                                     struct delegation_scope *scope)
{
    *scope = (struct delegation_scope){.kind = DELEGATION_ALL, .id = slice_of("", 0)};
    if (poll.data != NULL && category.data != NULL) {
        return refuse(context, REFUSAL_DELEGATION_SCOPES);
    }
    if (poll.data != NULL) {
        *scope = (struct delegation_scope){.kind = DELEGATION_POLL, .id = poll};
        return check_poll(context, command, poll);
    }
    if (category.data != NULL) {
        *scope = (struct delegation_scope){.kind = DELEGATION_CATEGORY, .id = category};
        if (!envelope_label_valid(category)) {
            return refuse(context, REFUSAL_LABEL_FORM, .field = slice_of_text("category"),
                          .label = category, .limit = LIMIT_LABEL_BYTES);
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code emit(struct machine_context *context, const struct command *command,
                               const struct delegation_scope *scope, struct slice to)
{
    char text[DELEGATION_SCOPE_BYTES];
    delegation_scope_text(scope, text);
    const struct delegation_changed_event event = {
        .member = command->envelope->author, .to = to, .scope = slice_of_text(text)};
    return event_emit(context, "delegation.changed", &event);
}

/* Refuses a change of delegations if a poll under `prefix` in the index DUE is past its deadline.
 * With `waiting`, the prefix selects the polls whose closing was set aside (POLL_DUE_NEVER), and
 * all of them are checked. Otherwise only the polls that are due by now are checked. */
static enum conclave_code check_due(struct machine_context *context, const struct key *prefix,
                                    bool waiting)
{
    const uint64_t now_ms = context->head.time_ms;
    struct scan scan;
    struct slice rest;
    struct slice id;
    scan_begin(&scan, prefix);
    enum conclave_code code;
    while ((code = scan_next(context->transaction, &scan, &rest, &id)) == CONCLAVE_OK &&
           (waiting || load_be64(rest.data) <= now_ms)) {
        struct poll *poll;
        TRY(poll_hold(context, id, &poll));
        /* A poll that is due before its deadline is settled, and does not prevent the change.
         * Nor does a hidden poll that has frozen its delegations. */
        if (now_ms > poll->closes_at_ms && !poll_awaits_trustees(poll) &&
            !MUTANT(delegation_after_deadline)) {
            return refuse(context, REFUSAL_DELEGATION_LATE, .poll = poll->id);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Refuses a change of delegations while any poll is past its deadline, but not closed yet. The
 * ballots are public by then, so choosing a delegate would be a vote after the deadline. */
static enum conclave_code check_closing(struct machine_context *context)
{
    struct key prefix;
    key_begin(&prefix, KEY_DUE);
    enum conclave_code code = check_due(context, &prefix, false);
    key_u64(&prefix, POLL_DUE_NEVER);
    return code == CONCLAVE_OK ? check_due(context, &prefix, true) : code;
}

/* --- delegation.set --- */

/* Counts the member's delegations that can still have an effect. Removes the others if `removes`.
 */
static enum conclave_code count_alive(struct machine_context *context, uint32_t member,
                                      bool removes, uint32_t *count)
{
    struct scan scan;
    enum conclave_code code = CONCLAVE_OK;
    *count = 0;
    delegation_list_begin(&scan, KEY_DELEGATION_OF, member);
    while (code == CONCLAVE_OK) {
        struct delegation_scope scope;
        struct delegation delegation;
        bool alive = false;
        uint8_t id[LIMIT_ID_BYTES];
        code = delegation_list_next(context->transaction, &scan, KEY_DELEGATION_OF, member, &scope,
                                    &delegation);
        if (code == CONCLAVE_OK) {
            code = delegation_has_effect(context->transaction, &scope, &delegation,
                                         context->head.time_ms, &alive);
        }
        *count += alive ? 1 : 0;
        if (code == CONCLAVE_OK && !alive && removes) {
            memcpy(id, scope.id.data, scope.id.size); /* a write to the store can move scope.id */
            scope.id = slice_of(id, scope.id.size);
            code = delegation_remove(context, &scope, member);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Refuses a new delegation if the member already has LIMIT_DELEGATIONS. Otherwise removes the
 * member's delegations that have no effect any more, so that they do not accumulate. */
static enum conclave_code make_room(struct machine_context *context,
                                    const struct delegation_scope *scope, uint32_t member)
{
    struct delegation earlier;
    uint32_t count;
    enum conclave_code code = delegation_load(context->transaction, scope, member, &earlier);
    if (code != CONCLAVE_NOT_FOUND) {
        return code; /* the new delegation replaces `earlier`, so it needs no space */
    }
    TRY(count_alive(context, member, false, &count));
    if (count >= LIMIT_DELEGATIONS) {
        return refuse(context, REFUSAL_DELEGATIONS_FULL, .limit = LIMIT_DELEGATIONS);
    }
    return count_alive(context, member, true, &count);
}

/* Finds the delegate, who must be another active member. */
static enum conclave_code find_delegate(struct machine_context *context,
                                        const struct command *command, struct slice id,
                                        uint32_t *number)
{
    struct buffer copy;
    struct member member;
    buffer_init(&copy, KV_VALUE_BYTES);
    enum conclave_code code = member_named(context, id, &copy, &member);
    if (code == CONCLAVE_OK && member.number == command->author) {
        code = refuse(context, REFUSAL_DELEGATE_SELF, .member = id);
    } else if (code == CONCLAVE_OK && member.status != MEMBER_ACTIVE) {
        code = refuse(context, REFUSAL_DELEGATE_NOT_ACTIVE, .member = id,
                      .state = slice_of_text(member_status_name(member.status)));
    } else if (code == CONCLAVE_OK && !member_has_joined(&member)) {
        code = refuse(context, REFUSAL_NOT_JOINED, .member = id);
    }
    *number = code == CONCLAVE_OK ? member.number : 0;
    buffer_close(&copy);
    return code;
}

struct set_body {
    const msgpack_object *to;
    struct slice poll;
    struct slice category;
    uint64_t until_ms;
};

enum conclave_code delegation_apply_set(struct machine_context *context,
                                        const struct command *command)
{
    static const struct codec_field fields[] = {
        {"to", CODEC_ANY, true, offsetof(struct set_body, to), 0, 0},
        {"poll", CODEC_STRING, false, offsetof(struct set_body, poll), 0, 0},
        {"category", CODEC_STRING, false, offsetof(struct set_body, category), 0, 0},
        {"until", CODEC_U64, false, offsetof(struct set_body, until_ms), 0, 0},
    };
    struct set_body body = {0};
    struct slice to = slice_of("", 0);
    struct delegation_scope scope;
    struct delegation delegation = {
        .member = command->author, .index = context->index, .time_ms = context->head.time_ms};
    TRY(codec_decode_map(command->envelope->body, fields, sizeof fields / sizeof fields[0], true,
                         &body, &context->error));
    if (body.to->type != MSGPACK_OBJECT_NIL && codec_get_string(body.to, &to) != CONCLAVE_OK) {
        return refuse(context, REFUSAL_FIELD_NOT_TEXT, .field = slice_of_text("to"));
    }
    TRY(check_closing(context));
    TRY(read_scope(context, command, body.poll, body.category, &scope));
    if (body.until_ms != 0 && body.until_ms <= context->head.time_ms) {
        return refuse(context, REFUSAL_DELEGATION_PAST, .time = body.until_ms,
                      .now = context->head.time_ms);
    }
    if (body.to->type != MSGPACK_OBJECT_NIL) {
        TRY(find_delegate(context, command, to, &delegation.to));
    }
    delegation.until_ms = body.until_ms;
    TRY(make_room(context, &scope, command->author));
    TRY(delegation_save(context, &scope, &delegation));
    return emit(context, command, &scope, to);
}

/* --- delegation.end --- */

enum conclave_code delegation_apply_end(struct machine_context *context,
                                        const struct command *command)
{
    struct delegation_end_body body = {0};
    struct delegation_scope scope = {.kind = DELEGATION_ALL, .id = slice_of("", 0)};
    struct delegation delegation;
    TRY(body_decode(context, command, &body));
    TRY(check_closing(context));
    if (body.poll.data != NULL && body.category.data != NULL) {
        return refuse(context, REFUSAL_DELEGATION_SCOPES);
    }
    if (body.poll.data != NULL || body.category.data != NULL) {
        bool is_poll = body.poll.data != NULL;
        scope = (struct delegation_scope){.kind = is_poll ? DELEGATION_POLL : DELEGATION_CATEGORY,
                                          .id = is_poll ? body.poll : body.category};
    }
    enum conclave_code code =
        scope.id.size > LIMIT_ID_BYTES
            ? CONCLAVE_NOT_FOUND
            : delegation_load(context->transaction, &scope, command->author, &delegation);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(context, REFUSAL_DELEGATION_MISSING, .member = command->envelope->author);
    }
    TRY(code);
    TRY(delegation_remove(context, &scope, command->author));
    return emit(context, command, &scope, slice_of("", 0));
}

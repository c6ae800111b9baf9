/* Decides one command of a batch, from its bytes to its reply.
 *
 * Every node runs these checks, in this order, at the same place in the log:
 *
 * 1. The command can be decoded.
 * 2. It was signed for this cluster.
 * 3. Its author is a member, and from version 5 on a key that the author has or had signed it
 *    (member_signature.h). Commands of nodes and tokens need no member, but the key that
 *    they name must have signed (member/author.h).
 * 4. It has not expired.
 * 5. The table of replies has no command with this author and nonce. If it has, the same command
 *    gets its first reply again, and a different command is refused (`nonce_reused`).
 * 6. It was signed after log time was last set back (cluster/cluster_time.c).
 * 7. A key in force of its author signed it. This is checked here only if a key of the author has
 *    ended. If the command names its signer, that key must be or have been the author's.
 * 8. It expires within 24 hours, its kind exists, and its author may send this kind. Under a
 *    constitution, a table of powers takes the place of the chairs.
 * 9. Its body does not have the number 2^64-1 (from version 5 on), and the handler of its kind
 *    accepts it.
 *
 * The order is part of the log's meaning. The first check that fails determines the error code,
 * which is stored in the state and hashed into the transparency log. Nodes of two releases that
 * check in different orders would get different states from the same log. So the order must never
 * change under a released state machine version, and a new check needs a new version
 * (docs/internals/ARCHITECTURE.md, "What must never change").
 *
 * A refusal by checks 1 to 7 is counted and sent to the client, but not stored in the table of
 * replies. In particular, a command with a wrong signature must not use up a nonce of the member
 * whose name it carries. After check 8 or 9 the reply is stored, whether the command was accepted
 * or refused.
 *
 * Check 3 comes before check 5, because otherwise a copy with a forged signature would get a leaf
 * that says `ok`.
 *
 * Check 4 comes before check 5, because otherwise the result would depend on when the table of
 * replies is cleaned.
 *
 * A check returns a refusal or a failure of the store, and store_failed tells them apart. A refusal
 * becomes the command's reply, and the batch goes on. A failure ends the batch.
 *
 * Two kinds of commands skip this list: `genesis` founds the cluster, and `cluster.restore`
 * continues the log of a restored backup under a new cluster id. A client cannot submit
 * `cluster.restore`.
 */
#include "governance/command.h"

#include "common/base/mutant.h"
#include "common/base/numbers.h"
#include "common/base/sha256.h"
#include "common/base/state_version.h"
#include "common/schema/schema.h"
#include "governance/author_status.h"
#include "governance/cluster/cluster.h"
#include "governance/cluster/restore.h"
#include "governance/group/power.h"
#include "governance/member/author.h"
#include "governance/member/silence.h"
#include "governance/member/member.h"
#include "governance/member/reading.h"
#include "governance/member_signature.h"
#include "governance/notice/notice.h"
#include "governance/recovery/departure.h"
#include "governance/set_aside.h"
#include "governance/state/body.h"
#include "governance/state/parts.h"
#include "governance/state/replies.h"

static const struct handler {
    const char *kind;
    enum conclave_code (*apply)(struct machine_context *, const struct command *);
} handlers[] = {
#define HANDLER(kind_, function_) {(kind_), (function_)},
    COMMAND_HANDLERS(HANDLER)
#undef HANDLER
};

/* Returns whether the state machine version in force has this kind of command. A kind of a later
 * version is refused as unknown, so that all releases decide alike. The exception is
 * cluster.upgrade in a batch of the newer format. It is always known there, because releases that
 * have only version 2 cannot read such a batch at all. */
static bool is_known(const struct machine_context *context, const struct command *command)
{
    return MUTANT(later_kind_known) || command->schema->since <= context->head.state_version ||
           (slice_is_text(command->envelope->kind, "cluster.upgrade") &&
            context->batch_version >= BATCH_WITH_INTERNAL_COMMANDS);
}

/* Roles that depend on the poll or proposal. The handler checks them, not check_author. */
#define ROLES_OF_ROLL     (ROLE_SET(ROLE_VOTER) | ROLE_SET(ROLE_EXPERT))
#define ROLES_OF_PROPOSAL ROLE_SET(ROLE_AUTHOR)

/* Under a constitution nobody is a chair. A command for chairs is then refused, unless a row says
 * what it needs instead. Without a constitution, operators too may send the commands whose rows
 * name the power `nodes`. */
static const struct need {
    const char *kind;
    enum {
        NEEDS_POWER,   /* the power in the row */
        NEEDS_HANDLER, /* the handler decides, because the right depends on the body */
        NEEDS_FILE     /* only the constitution can make this change */
    } what;
    enum power power;
    const char *file_key; /* for NEEDS_FILE: the key of the constitution */
} needs[] = {
    {.kind = "cluster.archive", .what = NEEDS_POWER, .power = POWER_NODES},
    {.kind = "cluster.describe", .what = NEEDS_POWER, .power = POWER_NODES},
    {.kind = "cluster.set", .what = NEEDS_POWER, .power = POWER_NODES},
    {.kind = "cluster.set-aside", .what = NEEDS_POWER, .power = POWER_NODES},
    {.kind = "cluster.signers", .what = NEEDS_POWER, .power = POWER_NODES},
    {.kind = "cluster.time", .what = NEEDS_POWER, .power = POWER_NODES},
    {.kind = "cluster.upgrade", .what = NEEDS_POWER, .power = POWER_NODES},
    {.kind = "comment.hide", .what = NEEDS_POWER, .power = POWER_MODERATE},
    {.kind = "comment.unhide", .what = NEEDS_POWER, .power = POWER_MODERATE},
    {.kind = "constitution.apply", .what = NEEDS_POWER, .power = POWER_RULES},
    {.kind = "member.recover", .what = NEEDS_POWER, .power = POWER_RECOVER},
    {.kind = "node.add", .what = NEEDS_POWER, .power = POWER_NODES},
    {.kind = "node.invite", .what = NEEDS_POWER, .power = POWER_NODES},
    {.kind = "node.lead", .what = NEEDS_POWER, .power = POWER_NODES},
    {.kind = "node.remove", .what = NEEDS_POWER, .power = POWER_NODES},
    {.kind = "node.uninvite", .what = NEEDS_POWER, .power = POWER_NODES},
    {.kind = "node.update", .what = NEEDS_POWER, .power = POWER_NODES},
    {.kind = "recovery.withdraw", .what = NEEDS_POWER, .power = POWER_RECOVER},
    {.kind = "decision.state", .what = NEEDS_HANDLER},
    {.kind = "group.add", .what = NEEDS_HANDLER},
    {.kind = "link.close", .what = NEEDS_HANDLER},
    {.kind = "link.open", .what = NEEDS_HANDLER},
    {.kind = "meeting.call", .what = NEEDS_HANDLER},
    {.kind = "meeting.cancel", .what = NEEDS_HANDLER},
    {.kind = "meeting.set-occurrence", .what = NEEDS_HANDLER},
    {.kind = "meeting.update", .what = NEEDS_HANDLER},
    {.kind = "meeting.write-minutes", .what = NEEDS_HANDLER},
    {.kind = "member.admit", .what = NEEDS_HANDLER},
    {.kind = "member.answer", .what = NEEDS_HANDLER},
    {.kind = "member.confirm", .what = NEEDS_HANDLER},
    {.kind = "member.invite", .what = NEEDS_HANDLER},
    {.kind = "member.replace-keys", .what = NEEDS_HANDLER},
    {.kind = "member.revoke", .what = NEEDS_HANDLER},
    {.kind = "member.update", .what = NEEDS_HANDLER},
    {.kind = "poll.cancel", .what = NEEDS_HANDLER, .power = POWER_NODES},
    {.kind = "poll.close", .what = NEEDS_HANDLER, .power = POWER_NODES},
    {.kind = "poll.extend", .what = NEEDS_HANDLER},
    {.kind = "poll.open", .what = NEEDS_HANDLER},
    {.kind = "proposal.move", .what = NEEDS_HANDLER},
    {.kind = "text.restore", .what = NEEDS_HANDLER},
    {.kind = "text.withhold", .what = NEEDS_HANDLER},
    {.kind = "policy.put", .what = NEEDS_FILE, .file_key = "policies"},
    {.kind = "track.put", .what = NEEDS_FILE, .file_key = "tracks"},
};

static const char GENESIS[] = GENESIS_KIND;

/* --- Replies --- */

static void send_reply(struct machine_context *context, const struct envelope *envelope,
                       enum conclave_code decided, bool repeated, struct slice reply)
{
    struct slice hash = slice_of(context->envelope_hash, REPLY_HASH_BYTES);
    if (envelope->bytes.size == 0) {
        hash.size = 0; /* the command could not be decoded */
    }
    const struct machine_decided sent = {
        .position = context->position,
        .code = decided,
        .repeated = repeated,
        .forged = context->error.refusal.reason == REFUSAL_COMMAND_FORGED,
        .author = envelope->author,
        .nonce = envelope->nonce,
        .envelope_hash = hash,
        .signature = envelope->signature,
        .reply = reply,
    };
    context->sink->reply(context->sink->context, &sent);
}

/* Packs the reply to a command that was just decided, counts the command, and passes the reply to
 * the sink. A failure of the store is returned instead. Other nodes may not have it, so it must
 * never become a reply. */
static enum conclave_code conclude(struct machine_context *context, const struct envelope *envelope,
                                   enum conclave_code decided)
{
    if (store_failed(decided)) {
        return decided;
    }
    TRY(reply_pack(context, decided));
    context->head.commands++;
    if (decided != CONCLAVE_OK) {
        context->head.refused++;
    }
    batch_note_code(context, decided);
    send_reply(context, envelope, decided, false, buffer_slice(&context->reply));
    return CONCLAVE_OK;
}

/* --- Deciding --- */

/* Returns whether the poll's roll decides who may send this command. The member's status is then
 * ignored, because the roll was frozen when the poll opened. */
static bool is_up_to_roll(const struct command *command)
{
    return (command->rule->allowed & ROLES_OF_ROLL) != 0 && !MUTANT(suspended_leaves_roll);
}

/* Returns whether the author's status and roles are ignored: the roll decides, or the handler by
 * the key that signed. */
static bool ignores_roles(const struct command *command)
{
    return is_up_to_roll(command) || command->named_key != NULL;
}

static const struct need *find_need(struct slice kind)
{
    for (size_t i = 0; i < COUNT_OF(needs); i++) {
        if (slice_is_text(kind, needs[i].kind)) {
            return &needs[i];
        }
    }
    return NULL;
}

/* Checks the author of a command that the author's roles do not allow, under a constitution.
 * load_author has checked the status. */
static enum conclave_code check_need(struct machine_context *context, const struct command *command,
                                     const struct need *need)
{
    if (need->what == NEEDS_FILE) {
        return refuse(context, REFUSAL_POWER_ONLY_IN_FILE, .field = slice_of_text(need->file_key));
    }
    if (need->what == NEEDS_POWER) {
        return power_require(context, command, need->power, slice_of("", 0));
    }
    return CONCLAVE_OK;
}

/* Refuses a command that its author may not send. If the right depends on the body, it returns OK,
 * and the handler decides. */
static enum conclave_code check_author(struct machine_context *context,
                                       const struct command *command)
{
    const struct role_rule *rule = command->rule;
    if (ignores_roles(command) || role_allows(rule, command->author_roles, false)) {
        return CONCLAVE_OK;
    }
    if (rule->allowed == ROLES_TRUSTEES) {
        return refuse(context, REFUSAL_AUTHOR_NOT_TRUSTEE, .kind = slice_of_text(rule->name),
                      .member = command->envelope->author);
    }
    const struct need *need = find_need(command->envelope->kind);
    if (need != NULL && has_constitution(context)) {
        return check_need(context, command, need);
    }
    if (need != NULL && need->power == POWER_NODES) {
        bool allowed;
        TRY(power_allows(context, command, POWER_NODES, slice_of("", 0), &allowed));
        if (allowed) {
            return CONCLAVE_OK;
        }
    }
    if ((command->author_roles & ROLES_CONTRIBUTORS) == 0 && !MUTANT(suspended_may_act)) {
        return refuse(context, REFUSAL_AUTHOR_NOT_ACTIVE, .member = command->envelope->author);
    }
    if ((rule->allowed & (ROLES_OF_PROPOSAL | ROLES_OF_ROLL | ROLES_NAMED_KEY)) != 0) {
        return CONCLAVE_OK; /* without a named key, the handler refuses the body */
    }
    if ((command->author_roles & ROLE_SET(ROLE_APPLICANT)) != 0) {
        return refuse(context, REFUSAL_AUTHOR_APPLICANT, .kind = slice_of_text(rule->name),
                      .member = command->envelope->author);
    }
    if (has_constitution(context)) {
        return refuse(context, REFUSAL_POWER_NONE, .kind = slice_of_text(rule->name),
                      .member = command->envelope->author);
    }
    return refuse(context, REFUSAL_AUTHOR_NOT_CHAIR, .kind = slice_of_text(rule->name),
                  .member = command->envelope->author);
}

/* Sets the roles of the author, and refuses a command that the status rules out. */
static enum conclave_code load_author(struct machine_context *context, struct command *command)
{
    if (is_up_to_roll(command) ||
        (command->named_key != NULL && command->author == NODE_AUTHOR_NUMBER)) {
        return CONCLAVE_OK;
    }
    struct member author;
    TRY(member_load(context->transaction, command->author, &author));
    if (ignores_roles(command) && author.status != MEMBER_TRUSTEE) {
        return CONCLAVE_OK;
    }
    command->author_roles = member_roles(&author, has_constitution(context));
    if (author.status == MEMBER_ACTIVE || context->head.state_version < STATE_VERSION_5 ||
        MUTANT(suspended_may_act)) {
        return CONCLAVE_OK;
    }
    return author_status_check(context, command->envelope, command->schema, &author);
}

static const struct handler *find_handler(struct slice kind)
{
    for (size_t i = 0; i < COUNT_OF(handlers); i++) {
        if (slice_is_text(kind, handlers[i].kind)) {
            return &handlers[i];
        }
    }
    return NULL;
}

enum conclave_code command_decide(struct machine_context *context, struct command *command)
{
    const struct envelope *envelope = command->envelope;
    /* A command must expire before its reply is dropped, or it could take effect again. Compute log
     * time from the current offset, because head.time_ms does not yet reflect a cluster.time
     * earlier in this batch. */
    uint64_t now_ms = context->head.stamp_ms - context->head.offset_ms;
    if (envelope->not_after_ms > now_ms + LIMIT_NOT_AFTER_AHEAD_MS) {
        return refuse(context, REFUSAL_NOT_AFTER_TOO_FAR, .time = envelope->not_after_ms,
                      .now = now_ms);
    }
    if (slice_is_text(envelope->kind, GENESIS)) {
        return refuse(context, REFUSAL_GENESIS_AGAIN);
    }
    const struct handler *handler = find_handler(envelope->kind);
    if (handler == NULL) {
        return refuse(context, REFUSAL_KIND_UNKNOWN, .kind = envelope->kind);
    }
    command->schema = schema_find_command(envelope->kind);
    ASSERT(command->schema != NULL); /* every handler has a description */
    command->rule = &command->schema->rule;
    bool known = is_known(context, command);
    if (!known && slice_is_text(envelope->kind, SET_ASIDE_KIND)) {
        /* Once a part of an entry has been set aside, only programs that know cluster.set-aside can
         * follow the log. So from then on it is known under every version. */
        TRY(set_aside_any(context->transaction, &known));
    }
    if (!known) {
        return refuse(context, REFUSAL_KIND_UNKNOWN, .kind = envelope->kind);
    }
    TRY(load_author(context, command));
    TRY(check_author(context, command));
    TRY(body_check_numbers(context, envelope->body));
    return handler->apply(context, command);
}

/* Runs checks 8 and 9. If the command is accepted, also records what follows from any act of a
 * member. */
static enum conclave_code decide_act(struct machine_context *context, struct command *command)
{
    context->power_used[0] = '\0';
    context->has_resigned = false;
    TRY(command_decide(context, command));
    /* The members are told of a resignation, and of the use of a power over members, offices or
     * nodes, for which power_require sets `power_used`. */
    if (context->power_used[0] != '\0' ||
        (context->has_resigned && context->head.state_version >= STATE_VERSION_6)) {
        TRY(notice_add_act(context, command->envelope));
    }
    /* A member who acts is neither inactive nor gone. */
    if (command->named_key == NULL) {
        TRY(silence_end(context, command->author));
    }
    return departure_note_act(context, command);
}

/* Decides a new command, and stores its reply, also if that is a refusal. The command is one "part"
 * of the entry: if a bug makes it fail, the cluster can set it aside and keep the rest. */
static enum conclave_code decide_and_store(struct machine_context *context, struct command *command)
{
    enum conclave_code decided =
        part_begin(context, PART_COMMAND, context->position, command->envelope->bytes);
    if (decided == CONCLAVE_OK) {
        decided = decide_act(context, command);
        if (decided != CONCLAVE_OK && !store_failed(decided) &&
            command->author != NODE_AUTHOR_NUMBER) {
            TRY(reading_hide_members(context, command->author));
        }
    } else if (decided == CONCLAVE_SET_ASIDE) {
        decided = refuse(context, REFUSAL_COMMAND_SET_ASIDE, .entry = context->index);
    }
    TRY(conclude(context, command->envelope, decided));
    TRY(reply_save(context, command, context->envelope_hash, decided));
    enum conclave_code code = part_end(context, decided);
    if (store_failed(code)) {
        return code;
    }
    return CONCLAVE_OK; /* a refusal is in the reply, and does not end the batch */
}

/* Answers a command whose author and nonce are in the table of replies: the same command gets the
 * first reply again, and a different one is refused. The stored reply does not change. */
static enum conclave_code repeat(struct machine_context *context, const struct envelope *envelope,
                                 const struct stored_reply *first)
{
    if (!MUTANT(nonce_reuse_unnoticed) &&
        memcmp(first->hash, context->envelope_hash, REPLY_HASH_BYTES) != 0) {
        return conclude(context, envelope,
                        refuse(context, REFUSAL_NONCE_REUSED, .member = envelope->author));
    }
    batch_note_code(context, first->code);
    send_reply(context, envelope, first->code, true, first->packed);
    return CONCLAVE_OK;
}

/* Replies to a command that founds the cluster. Only an accepted one has an author who is a member,
 * under whose number the reply can be stored. */
static enum conclave_code conclude_founding(struct machine_context *context,
                                            const struct command *command,
                                            enum conclave_code decided)
{
    TRY(conclude(context, command->envelope, decided));
    if (decided != CONCLAVE_OK) {
        return CONCLAVE_OK;
    }
    return reply_save(context, command, context->envelope_hash, CONCLAVE_OK);
}

/* Applies cluster.restore, which follows the last entry of a backup (docs/reference/RECORD.md,
 * "Restoring"). */
static enum conclave_code apply_restore(struct machine_context *context,
                                        const struct envelope *envelope, struct slice bytes)
{
    struct command command = {.envelope = envelope};
    enum conclave_code decided = restore_apply(context, &command, bytes);
    return conclude_founding(context, &command, decided);
}

static enum conclave_code apply_genesis(struct machine_context *context,
                                        const struct envelope *envelope)
{
    static const uint8_t no_cluster[ENVELOPE_CLUSTER_BYTES];
    if (!slice_is_text(envelope->kind, GENESIS) ||
        !slice_equal(envelope->cluster, slice_of(no_cluster, sizeof no_cluster))) {
        return conclude(context, envelope, refuse(context, REFUSAL_GENESIS_MISSING));
    }
    struct command command = {.envelope = envelope};
    enum conclave_code decided = cluster_apply_genesis(context, &command);
    return conclude_founding(context, &command, decided);
}

/* Runs checks 2 to 4, which come before the table of replies. */
static enum conclave_code check_envelope(struct machine_context *context, struct command *command)
{
    const struct envelope *envelope = command->envelope;
    if (!slice_equal(envelope->cluster, slice_of(context->cluster_id, ENVELOPE_CLUSTER_BYTES))) {
        return refuse(context, REFUSAL_CLUSTER_OTHER);
    }
    enum conclave_code code = author_find(context->transaction, context->head.state_version,
                                          envelope, &command->author, &command->author_key_ended);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(context, REFUSAL_AUTHOR_UNKNOWN, .member = envelope->author);
    }
    TRY(code);
    TRY(member_signature_check(context, command));
    if (!MUTANT(expired_accepted) && envelope->not_after_ms < context->head.time_ms) {
        return refuse(context, REFUSAL_COMMAND_EXPIRED, .time = envelope->not_after_ms,
                      .now = context->head.time_ms);
    }
    return CONCLAVE_OK;
}

/* Runs checks 6 and 7. They come after the table of replies, so that a member who repeats a command
 * still learns its result after the key has been revoked. */
static enum conclave_code check_still_valid(struct machine_context *context,
                                            struct command *command)
{
    if (cluster_time_is_old(&context->head, command->envelope)) {
        return refuse(context, REFUSAL_COMMAND_BEFORE_TIME_SET);
    }
    if (command->named_key != NULL) {
        return member_signature_check_owner(context, command);
    }
    if (command->author_key_ended) {
        return member_signature_check_in_force(context, command);
    }
    return CONCLAVE_OK;
}

/* Runs checks 2 to 9 on a decoded command. */
static enum conclave_code apply_envelope(struct machine_context *context,
                                         const struct envelope *envelope)
{
    ASSERT(context->has_cluster);
    struct command command = {.envelope = envelope};
    enum conclave_code code = check_envelope(context, &command);
    if (code != CONCLAVE_OK) {
        return conclude(context, envelope, code);
    }
    struct stored_reply first;
    code = reply_load(context->transaction, envelope->nonce, command.author, &first);
    if (code == CONCLAVE_OK && !MUTANT(no_reply_table)) {
        return repeat(context, envelope, &first);
    }
    if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    code = check_still_valid(context, &command);
    if (code != CONCLAVE_OK) {
        return conclude(context, envelope, code);
    }
    return decide_and_store(context, &command);
}

enum conclave_code command_apply(struct machine_context *context, struct slice bytes)
{
    struct envelope envelope;
    buffer_clear(&context->result);
    context->error.refusal.reason = REFUSAL_NONE;
    enum conclave_code code = envelope_decode(&envelope, bytes, &context->error);
    if (code != CONCLAVE_OK) {
        envelope = (struct envelope){0};
        return conclude(context, &envelope, code);
    }
    sha256(envelope.bytes, context->envelope_hash);
    if (!context->has_cluster) {
        code = apply_genesis(context, &envelope);
    } else if (genesis_founds(&envelope) && slice_is_text(envelope.kind, GENESIS_RESTORE_KIND)) {
        code = apply_restore(context, &envelope, bytes);
    } else {
        code = apply_envelope(context, &envelope);
    }
    envelope_close(&envelope);
    return code;
}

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
 * Two kinds of commands skip this list: `genesis` founds the cluster, and `cluster.restore`
 * continues the log of a restored backup under a new cluster id. A client cannot submit
 * `cluster.restore`.
 */
#include "governance/command.h"

#include "common/base/mutant.h"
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
} needs[] = {
    {"cluster.archive", NEEDS_POWER, POWER_NODES},
    {"cluster.describe", NEEDS_POWER, POWER_NODES},
    {"cluster.set", NEEDS_POWER, POWER_NODES},
    {"cluster.set-aside", NEEDS_POWER, POWER_NODES},
    {"cluster.signers", NEEDS_POWER, POWER_NODES},
    {"cluster.time", NEEDS_POWER, POWER_NODES},
    {"cluster.upgrade", NEEDS_POWER, POWER_NODES},
    {"comment.hide", NEEDS_POWER, POWER_MODERATE},
    {"comment.unhide", NEEDS_POWER, POWER_MODERATE},
    {"constitution.apply", NEEDS_POWER, POWER_RULES},
    {"member.recover", NEEDS_POWER, POWER_RECOVER},
    {"node.add", NEEDS_POWER, POWER_NODES},
    {"node.invite", NEEDS_POWER, POWER_NODES},
    {"node.lead", NEEDS_POWER, POWER_NODES},
    {"node.remove", NEEDS_POWER, POWER_NODES},
    {"node.uninvite", NEEDS_POWER, POWER_NODES},
    {"node.update", NEEDS_POWER, POWER_NODES},
    {"recovery.withdraw", NEEDS_POWER, POWER_RECOVER},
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
    {"poll.cancel", NEEDS_HANDLER, POWER_NODES},
    {"poll.close", NEEDS_HANDLER, POWER_NODES},
    {.kind = "poll.extend", .what = NEEDS_HANDLER},
    {.kind = "poll.open", .what = NEEDS_HANDLER},
    {.kind = "proposal.move", .what = NEEDS_HANDLER},
    {.kind = "text.restore", .what = NEEDS_HANDLER},
    {.kind = "text.withhold", .what = NEEDS_HANDLER},
    {.kind = "policy.put", .what = NEEDS_FILE},
    {.kind = "track.put", .what = NEEDS_FILE},
};

static const char GENESIS[] = GENESIS_KIND;

/* --- Replies --- */

static void send_reply(struct machine_context *context, const struct envelope *envelope,
                       enum conclave_code decided, bool repeated, struct slice reply)
{
    bool decodable = envelope->bytes.size > 0;
    const struct machine_decided sent = {
        .position = context->position,
        .code = decided,
        .repeated = repeated,
        .forged = context->error.refusal.reason == REFUSAL_COMMAND_FORGED,
        .author = envelope->author,
        .nonce = envelope->nonce,
        .envelope_hash = slice_of(context->envelope_hash, decodable ? REPLY_HASH_BYTES : 0),
        .signature = envelope->signature,
        .reply = reply,
    };
    context->sink->reply(context->sink->context, &sent);
}

/* Packs the reply to a command that was just decided, counts the command, and passes the reply to
 * the sink. */
static enum conclave_code conclude(struct machine_context *context, const struct envelope *envelope,
                                   enum conclave_code decided)
{
    ASSERT(!store_failed(decided));
    TRY(reply_pack(context, decided));
    context->head.commands++;
    context->head.refused += decided == CONCLAVE_OK ? 0 : 1;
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
    for (size_t i = 0; i < sizeof needs / sizeof needs[0]; i++) {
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
        bool policy = slice_is_text(command->envelope->kind, "policy.put");
        return refuse(context, REFUSAL_POWER_ONLY_IN_FILE,
                      .field = slice_of_text(policy ? "policies" : "tracks"));
    }
    return need->what == NEEDS_POWER ? power_require(context, command, need->power, slice_of("", 0))
                                     : CONCLAVE_OK;
}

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
    return refuse(context,
                  has_constitution(context) ? REFUSAL_POWER_NONE : REFUSAL_AUTHOR_NOT_CHAIR,
                  .kind = slice_of_text(rule->name), .member = command->envelope->author);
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
    return author.status == MEMBER_ACTIVE || context->head.state_version < STATE_VERSION_5 ||
                   MUTANT(suspended_may_act)
               ? CONCLAVE_OK
               : author_status_check(context, command->envelope, command->schema, &author);
}

enum conclave_code command_decide(struct machine_context *context, struct command *command)
{
    const struct envelope *envelope = command->envelope;
    /* Computes log time from the current offset, because head.time_ms does not yet reflect a
     * cluster.time earlier in this batch. With head.time_ms, a command could stay valid after its
     * reply is dropped. */
    uint64_t now_ms = context->head.stamp_ms - context->head.offset_ms;
    if (envelope->not_after_ms > now_ms + LIMIT_NOT_AFTER_AHEAD_MS) {
        return refuse(context, REFUSAL_NOT_AFTER_TOO_FAR, .time = envelope->not_after_ms,
                      .now = now_ms);
    }
    if (slice_is_text(envelope->kind, GENESIS)) {
        return refuse(context, REFUSAL_GENESIS_AGAIN);
    }
    for (size_t i = 0; i < sizeof handlers / sizeof handlers[0]; i++) {
        if (!slice_is_text(envelope->kind, handlers[i].kind)) {
            continue;
        }
        command->schema = schema_find_command(envelope->kind);
        ASSERT(command->schema != NULL);
        command->rule = &command->schema->rule;
        bool known = is_known(context, command);
        if (!known && slice_is_text(envelope->kind, SET_ASIDE_KIND)) {
            /* Once a part of an entry has been set aside, only programs that know cluster.set-aside
             * can follow the log. So from then on it is known under every version. */
            TRY(set_aside_any(context->transaction, &known));
        }
        if (known) {
            TRY(load_author(context, command));
            TRY(check_author(context, command));
            TRY(body_check_numbers(context, envelope->body));
            return handlers[i].apply(context, command);
        }
    }
    return refuse(context, REFUSAL_KIND_UNKNOWN, .kind = envelope->kind);
}

/* Runs checks 8 and 9 on a new command, and stores its reply. */
static enum conclave_code decide_and_store(struct machine_context *context, struct command *command)
{
    enum conclave_code decided =
        part_begin(context, PART_COMMAND, context->position, command->envelope->bytes);
    if (decided == CONCLAVE_OK) {
        context->power_used[0] = '\0';
        context->has_resigned = false;
        decided = command_decide(context, command);
        bool is_noticed = context->power_used[0] != '\0' ||
                          (context->has_resigned && context->head.state_version >= STATE_VERSION_6);
        if (decided == CONCLAVE_OK && is_noticed) {
            decided = notice_add_act(context, command->envelope);
        }
        if (decided == CONCLAVE_OK && command->named_key == NULL) {
            decided = silence_end(context, command->author);
        }
        if (decided == CONCLAVE_OK) {
            decided = departure_note_act(context, command);
        }
    } else if (decided == CONCLAVE_SET_ASIDE) {
        decided = refuse(context, REFUSAL_COMMAND_SET_ASIDE, .entry = context->index);
    }
    if (store_failed(decided)) {
        return decided;
    }
    TRY(conclude(context, command->envelope, decided));
    TRY(reply_save(context, command, context->envelope_hash, decided));
    enum conclave_code code = part_end(context, decided);
    code = store_failed(code) ? code : CONCLAVE_OK;
    return code;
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

/* Applies cluster.restore, which follows the last entry of a backup (docs/reference/RECORD.md,
 * "Restoring"). */
static enum conclave_code apply_restore(struct machine_context *context,
                                        const struct envelope *envelope, struct slice bytes)
{
    struct command command = {.envelope = envelope};
    enum conclave_code decided = restore_apply(context, &command, bytes);
    if (store_failed(decided)) {
        return decided;
    }
    TRY(conclude(context, envelope, decided));
    if (decided != CONCLAVE_OK) {
        return CONCLAVE_OK;
    }
    return reply_save(context, &command, context->envelope_hash, CONCLAVE_OK);
}

static enum conclave_code apply_genesis(struct machine_context *context,
                                        const struct envelope *envelope)
{
    static const uint8_t no_cluster[ENVELOPE_CLUSTER_BYTES];
    struct command command = {.envelope = envelope};
    enum conclave_code decided;
    if (!slice_is_text(envelope->kind, GENESIS) ||
        !slice_equal(envelope->cluster, slice_of(no_cluster, sizeof no_cluster))) {
        decided = refuse(context, REFUSAL_GENESIS_MISSING);
    } else {
        decided = cluster_apply_genesis(context, &command);
    }
    if (store_failed(decided)) {
        return decided;
    }
    TRY(conclude(context, envelope, decided));
    if (decided != CONCLAVE_OK) {
        return CONCLAVE_OK;
    }
    return reply_save(context, &command, context->envelope_hash, CONCLAVE_OK);
}

/* Runs check 2 and all later checks on a decoded command. Applies genesis if there is no cluster
 * yet. */
static enum conclave_code apply_envelope(struct machine_context *context,
                                         const struct envelope *envelope)
{
    if (!context->has_cluster) {
        return apply_genesis(context, envelope);
    }
    if (!slice_equal(envelope->cluster, slice_of(context->cluster_id, ENVELOPE_CLUSTER_BYTES))) {
        return conclude(context, envelope, refuse(context, REFUSAL_CLUSTER_OTHER));
    }
    struct command command = {.envelope = envelope};
    enum conclave_code code = author_find(context->transaction, context->head.state_version,
                                          envelope, &command.author, &command.author_key_ended);
    if (code == CONCLAVE_NOT_FOUND) {
        return conclude(context, envelope,
                        refuse(context, REFUSAL_AUTHOR_UNKNOWN, .member = envelope->author));
    }
    TRY(code);
    code = member_signature_check(context, &command);
    if (code != CONCLAVE_OK) {
        return store_failed(code) ? code : conclude(context, envelope, code);
    }
    if (!MUTANT(expired_accepted) && envelope->not_after_ms < context->head.time_ms) {
        return conclude(context, envelope,
                        refuse(context, REFUSAL_COMMAND_EXPIRED, .time = envelope->not_after_ms,
                               .now = context->head.time_ms));
    }
    struct stored_reply first;
    code = MUTANT(no_reply_table)
               ? CONCLAVE_NOT_FOUND
               : reply_load(context->transaction, envelope->nonce, command.author, &first);
    if (code == CONCLAVE_OK) {
        return repeat(context, envelope, &first);
    }
    if (code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    if (cluster_time_is_old(&context->head, envelope)) {
        return conclude(context, envelope, refuse(context, REFUSAL_COMMAND_BEFORE_TIME_SET));
    }
    if (command.named_key != NULL) {
        code = member_signature_check_owner(context, &command);
    } else {
        code = command.author_key_ended ? member_signature_check_in_force(context, &command)
                                        : CONCLAVE_OK;
    }
    if (code != CONCLAVE_OK) {
        return store_failed(code) ? code : conclude(context, envelope, code);
    }
    return decide_and_store(context, &command);
}

enum conclave_code command_apply(struct machine_context *context, struct slice bytes)
{
    struct envelope envelope;
    buffer_clear(&context->result);
    context->error.refusal.reason = REFUSAL_NONE;
    enum conclave_code code = envelope_decode(&envelope, bytes, &context->error);
    if (store_failed(code)) {
        return code;
    }
    if (code != CONCLAVE_OK) {
        envelope = (struct envelope){0};
        return conclude(context, &envelope, code);
    }
    sha256(envelope.bytes, context->envelope_hash);
    bool restores = context->has_cluster && genesis_founds(&envelope) &&
                    slice_is_text(envelope.kind, GENESIS_RESTORE_KIND);
    code = restores ? apply_restore(context, &envelope, bytes) : apply_envelope(context, &envelope);
    envelope_close(&envelope);
    return code;
}

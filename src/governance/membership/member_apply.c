/* The commands member.admit and member.update. */
#include "common/base/state_version.h"
#include "common/schema/member.h"
#include "governance/member/member_key.h"
#include "governance/member/out.h"
#include "governance/membership/member_power.h"
#include "governance/roster/member_change.h"
#include "governance/state/body.h"

/* The body of member.admit and member.update. Fields that are missing leave the member
 * unchanged. */
struct member_body {
    struct slice id;
    struct slice key;
    struct slice name;
    struct slice kind;
    struct slice status;
    uint64_t weight;
    const msgpack_object *classes;
    const msgpack_object *roles;
    const msgpack_object *add_classes, *remove_classes; /* member.update from version 4 on */
    const msgpack_object *add_roles, *remove_roles;
    struct slice model; /* from version 4 on */
};

/* Checks the fields of the body and copies them to `member`. Under a constitution the labels are
 * left to member_change_apply. */
static enum conclave_code fill_member(struct machine_context *context,
                                      const struct member_body *body, struct member *member)
{
    if (body->name.data != NULL) {
        TRY(check_text(context, "name", body->name, 1, LIMIT_NAME_BYTES));
        member->name = body->name;
    }
    if (body->model.data != NULL) {
        TRY(check_text(context, "model", body->model, 1, LIMIT_MODEL_BYTES));
        member->model = body->model;
    }
    if (body->kind.data != NULL) {
        int kind = member_kind_from_name(body->kind);
        if (kind == 0) {
            return refuse(context, REFUSAL_MEMBER_KIND, .value = body->kind);
        }
        member->kind = (enum member_kind)kind;
    }
    if (body->status.data != NULL) {
        int status = member_status_from_name(body->status);
        bool later = status > MEMBER_REVOKED && context->head.state_version < STATE_VERSION_4;
        /* Only member.revoke revokes, and only trustee.add makes a trustee. */
        if (status == 0 || later || status == MEMBER_REVOKED || status == MEMBER_TRUSTEE) {
            return refuse(context, REFUSAL_MEMBER_STATUS, .value = body->status);
        }
        member->status = (enum member_status)status;
    }
    if (body->weight != UINT64_MAX) {
        if (body->weight < 1 || body->weight > LIMIT_WEIGHT) {
            return refuse(context, REFUSAL_MEMBER_WEIGHT, .got = body->weight,
                          .limit = LIMIT_WEIGHT);
        }
        member->weight = (uint32_t)body->weight;
    }
    if (has_constitution(context)) {
        return CONCLAVE_OK;
    }
    if (body->classes != NULL) {
        TRY(labels_parse(context, "classes", body->classes, LIMIT_CLASSES, &member->classes));
    }
    if (body->roles != NULL) {
        TRY(labels_parse(context, "roles", body->roles, LIMIT_ROLES, &member->roles));
    }
    return CONCLAVE_OK;
}

/* Refuses the role `chair` for an applicant, because the vote on their application would make them
 * an active chair. */
static enum conclave_code check_applicant(struct machine_context *context,
                                          const struct member *member)
{
    return member->status == MEMBER_APPLICANT && labels_have(&member->roles, slice_of_text("chair"))
               ? refuse(context, REFUSAL_APPLICANT_CHAIR, .member = member->id)
               : CONCLAVE_OK;
}

/* Makes a change under a constitution. `before` is NULL for a new member. */
static enum conclave_code change_bound(struct machine_context *context,
                                       const struct command *command,
                                       const struct member_body *body, const struct member *before,
                                       const struct member *after)
{
    const struct member_change change = {
        .command = command,
        .before = before,
        .after = *after,
        .sets_status = body->status.data != NULL,
        .sets_other_fields = body->name.data != NULL || body->model.data != NULL ||
                             body->kind.data != NULL || body->weight != UINT64_MAX,
        .classes = {body->classes, body->add_classes, body->remove_classes},
        .roles = {body->roles, body->add_roles, body->remove_roles}};
    return member_change_apply(context, &change);
}

/* The steps of admit_known. `record` receives the stored member. */
static enum conclave_code complete_known(struct machine_context *context,
                                         const struct command *command,
                                         const struct member_body *body,
                                         const struct member *wanted, struct buffer *record)
{
    struct member before;
    struct member_keys keys;
    TRY(member_named(context, wanted->id, record, &before));
    TRY(member_keys_load(context->transaction, &before, &keys));
    if (member_keys_find(&keys, wanted->public_key) == keys.count ||
        (before.status != wanted->status && before.status != MEMBER_APPLICANT)) {
        return refuse(context, REFUSAL_MEMBER_EXISTS, .member = wanted->id);
    }
    const struct member_body additions = {
        .add_classes = body->classes,
        .add_roles = body->roles,
        .status = slice_of_text(member_status_name(wanted->status)),
        .weight = UINT64_MAX};
    struct member after = before;
    after.status = wanted->status;
    TRY(fill_member(context, body, &after));
    return change_bound(context, command, &additions, &before, &after);
}

/* Runs member.admit as an effect for an id that is taken. An applicant with the same key gets the
 * rest of what was decided, or an officer could void the decision by registering the newcomer
 * first. Any other member must have all of it already (member_change_apply). */
static enum conclave_code admit_known(struct machine_context *context,
                                      const struct command *command, const struct member_body *body,
                                      const struct member *wanted)
{
    struct buffer record;
    buffer_init(&record, KV_VALUE_BYTES);
    enum conclave_code code = complete_known(context, command, body, wanted, &record);
    buffer_close(&record);
    return code;
}

enum conclave_code member_apply_admit(struct machine_context *context,
                                      const struct command *command)
{
    static const struct codec_field fields[] = {
        {"id", CODEC_STRING, true, offsetof(struct member_body, id), 0, 0},
        {"key", CODEC_BYTES, true, offsetof(struct member_body, key), 0, 0},
        {"name", CODEC_STRING, false, offsetof(struct member_body, name), 0, 0},
        {"kind", CODEC_STRING, false, offsetof(struct member_body, kind), 0, 0},
        {"weight", CODEC_U64, false, offsetof(struct member_body, weight), 0, 0},
        {"classes", CODEC_ARRAY, false, offsetof(struct member_body, classes), 0, 0},
        {"roles", CODEC_ARRAY, false, offsetof(struct member_body, roles), 0, 0},
        {"status", CODEC_STRING, false, offsetof(struct member_body, status), 0, 0},
        {"model", CODEC_STRING, false, offsetof(struct member_body, model), 0, 0},
    };
    size_t field_count = sizeof fields / sizeof fields[0];
    if (context->head.state_version < STATE_VERSION_4) {
        field_count -= 2; /* `status` and `model` are new in version 4 */
    }
    struct member_body body = {.weight = UINT64_MAX};
    TRY(codec_decode_map(command->envelope->body, fields, field_count, true, &body,
                         &context->error));
    TRY(check_id(context, "id", body.id));
    if (body.key.size != MEMBER_KEY_BYTES) {
        return refuse(context, REFUSAL_KEY_SIZE, .got = body.key.size);
    }
    struct member member = {
        .id = body.id, .name = body.id, .kind = MEMBER_MODEL, .status = MEMBER_ACTIVE, .weight = 1};
    memcpy(member.public_key, body.key.data, MEMBER_KEY_BYTES);
    TRY(fill_member(context, &body, &member));
    TRY(check_applicant(context, &member));
    enum conclave_code code = member_check_free(context, &member);
    if (code == CONCLAVE_DUPLICATE_ID && command->enactment != NULL) {
        return admit_known(context, command, &body, &member);
    }
    TRY(code);
    TRY(has_constitution(context) ? change_bound(context, command, &body, NULL, &member)
                                  : member_insert(context, &member));
    context_set_result(context, "number", context->head.members);
    return CONCLAVE_OK;
}

/* Adds and removes single classes and roles. Refuses a command that both changes single labels of a
 * list and replaces that whole list. */
static enum conclave_code change_labels(struct machine_context *context,
                                        const struct member_body *body, struct member *member)
{
    const struct labels_change classes = {"classes", "class", body->add_classes,
                                          body->remove_classes};
    const struct labels_change roles = {"roles", "role", body->add_roles, body->remove_roles};
    bool changes_classes = classes.add != NULL || classes.remove != NULL;
    bool changes_roles = roles.add != NULL || roles.remove != NULL;
    if ((changes_classes && body->classes != NULL) || (changes_roles && body->roles != NULL)) {
        return refuse(
            context, REFUSAL_LABELS_REPLACED_AND_CHANGED,
            .field = slice_of_text(changes_classes && body->classes != NULL ? "classes" : "roles"));
    }
    TRY(labels_apply(context, member->id, &classes, LIMIT_CLASSES, &member->classes));
    return labels_apply(context, member->id, &roles, LIMIT_ROLES, &member->roles);
}

static enum conclave_code update_member(struct machine_context *context,
                                        const struct command *command,
                                        const struct member_body *body, const struct member *before)
{
    if (before->status == MEMBER_REVOKED && command->enactment == NULL) {
        return refuse(context, REFUSAL_KEY_REVOKED_FOR_GOOD, .member = before->id);
    }
    struct member after = *before;
    TRY(fill_member(context, body, &after));
    /* Otherwise an officer could bar a voter from an open poll that requires `by`. */
    if (before->kind != MEMBER_MODEL && after.kind == MEMBER_MODEL && after.model.size == 0) {
        return refuse(context, REFUSAL_KIND_NEEDS_MODEL, .member = before->id);
    }
    if (has_constitution(context)) {
        return change_bound(context, command, body, before, &after);
    }
    TRY(change_labels(context, body, &after));
    TRY(check_applicant(context, &after));
    TRY(member_check_chairs(context, before, &after));
    return member_replace(context, before, &after);
}

/* Reads the body of member.update with the fields of state machine versions 2 and 3. */
static enum conclave_code decode_first_update(struct machine_context *context,
                                              const struct command *command,
                                              struct member_body *body)
{
    static const struct codec_field fields[] = {
        {"id", CODEC_STRING, true, offsetof(struct member_body, id), 0, 0},
        {"name", CODEC_STRING, false, offsetof(struct member_body, name), 0, 0},
        {"weight", CODEC_U64, false, offsetof(struct member_body, weight), 0, 0},
        {"classes", CODEC_ARRAY, false, offsetof(struct member_body, classes), 0, 0},
        {"roles", CODEC_ARRAY, false, offsetof(struct member_body, roles), 0, 0},
        {"status", CODEC_STRING, false, offsetof(struct member_body, status), 0, 0},
    };
    return codec_decode_map(command->envelope->body, fields, sizeof fields / sizeof fields[0], true,
                            body, &context->error);
}

static enum conclave_code decode_update(struct machine_context *context,
                                        const struct command *command, struct member_body *body)
{
    struct member_update_body update = {0};
    enum conclave_code code = context->head.state_version < STATE_VERSION_5
                                  ? body_decode_until(context, command, "reason", &update)
                                  : body_decode(context, command, &update);
    *body = (struct member_body){.id = update.id,
                                 .name = update.name,
                                 .kind = update.kind,
                                 .status = update.status,
                                 .weight = update.weight,
                                 .classes = update.classes,
                                 .roles = update.roles,
                                 .add_classes = update.add_classes,
                                 .remove_classes = update.remove_classes,
                                 .add_roles = update.add_roles,
                                 .remove_roles = update.remove_roles,
                                 .model = update.model};
    return code;
}

enum conclave_code member_apply_update(struct machine_context *context,
                                       const struct command *command)
{
    struct member_body body = {.weight = UINT64_MAX};
    TRY(context->head.state_version < STATE_VERSION_4 ? decode_first_update(context, command, &body)
                                                      : decode_update(context, command, &body));
    struct buffer record;
    buffer_init(&record, KV_VALUE_BYTES);
    struct member before;
    enum conclave_code code = member_named(context, body.id, &record, &before);
    if (code == CONCLAVE_OK) {
        code = update_member(context, command, &body, &before);
    }
    buffer_close(&record);
    TRY(code);
    const bool retires_self = command->enactment == nullptr && before.number == command->author &&
                              slice_is_text(body.status, "retired");
    return retires_self ? member_note_left(context, before.number) : CONCLAVE_OK;
}

/* cluster.set changes the settings of the cluster as a whole. */
#include "common/base/state_version.h"
#include "common/schema/cluster.h"
#include "governance/cluster/cluster.h"
#include "governance/cluster/node_trustees.h"
#include "governance/cluster/replacement.h"
#include "governance/member/invitation.h"
#include "governance/state/events.h"
#include "governance/state/query.h"

#define NOT_GIVEN UINT64_MAX

struct set_body {
    struct slice reads;
    uint64_t auto_replace_s;
    struct slice ballot_checks;
    bool confirm_joins, sets_joining;
    const msgpack_object *trustees;
    bool if_no_trustees;
};

const char *cluster_ballot_checks_name(const struct machine_head *head)
{
    return head->checks_ballots ? "every_node" : "receiver";
}

static enum conclave_code parse(struct machine_context *context, const struct command *command,
                                struct set_body *body)
{
    static const struct codec_field first_fields[] = {
        {"reads", CODEC_STRING, true, offsetof(struct set_body, reads), 0, 0},
    };
    static const struct codec_field fields[] = {
        {"reads", CODEC_STRING, false, offsetof(struct set_body, reads), 0, 0},
        {"auto_replace_s", CODEC_U64, false, offsetof(struct set_body, auto_replace_s), 0,
         UINT32_MAX},
        {"ballot_checks", CODEC_STRING, false, offsetof(struct set_body, ballot_checks), 0, 0},
        {"confirm_joins", CODEC_BOOL, false, offsetof(struct set_body, confirm_joins), 0, 0},
        {"trustees", CODEC_ARRAY, false, offsetof(struct set_body, trustees), 0, 0},
        {"if_no_trustees", CODEC_BOOL, false, offsetof(struct set_body, if_no_trustees), 0, 0},
    };
    *body = (struct set_body){.auto_replace_s = NOT_GIVEN};
    if (context->head.state_version < STATE_VERSION_3) {
        return codec_decode_map(command->envelope->body, first_fields, 1, true, body,
                                &context->error);
    }
    size_t count = sizeof fields / sizeof fields[0];
    if (context->head.state_version < STATE_VERSION_5) {
        count = 2; /* up to auto_replace_s */
    } else if (context->head.state_version < STATE_VERSION_8) {
        count = 5; /* up to trustees */
    }
    TRY(codec_decode_map(command->envelope->body, fields, count, true, body, &context->error));
    body->sets_joining = query_map_value(command->envelope->body, "confirm_joins") != NULL;
    if (!body->sets_joining && body->reads.data == NULL && body->auto_replace_s == NOT_GIVEN &&
        body->ballot_checks.data == NULL && body->trustees == NULL) {
        return refuse(context, REFUSAL_SETTING_MISSING);
    }
    if (body->ballot_checks.data != NULL && !slice_is_text(body->ballot_checks, "every_node") &&
        !slice_is_text(body->ballot_checks, "receiver")) {
        return refuse(context, REFUSAL_BALLOT_CHECKS_UNKNOWN, .value = body->ballot_checks);
    }
    return CONCLAVE_OK;
}

enum conclave_code cluster_report_settings(struct machine_context *context)
{
    struct cluster_record cluster;
    struct replacement_record replacement = {.auto_replace_s = 0};
    TRY(cluster_load(context->transaction, &cluster));
    TRY(replacement_load(context->transaction, &replacement));
    return event_cluster_changed(context, cluster_reads_name(cluster.reads),
                                 replacement.auto_replace_s);
}

/* This setting has an event of its own, because the event of the other settings belongs to state
 * machine version 4 and must not change. */
enum conclave_code cluster_set_ballot_checks(struct machine_context *context, struct slice name)
{
    const struct checks_changed_event event = {.ballot_checks = name};
    context->head.checks_ballots = slice_is_text(name, "every_node");
    return event_emit(context, "checks.changed", &event);
}

/* Returns whether an operator may make the change. The other settings are for chairs. */
static bool is_for_operators(const struct set_body *body)
{
    return body->reads.data == NULL && !body->sets_joining && body->trustees == NULL;
}

static enum conclave_code check_no_trustees(struct machine_context *context)
{
    struct trustee_list named;
    TRY(trustees_named(context->transaction, &named));
    return named.count > 0 || named.follows_nodes ? refuse(context, REFUSAL_TRUSTEES_NAMED)
                                                  : CONCLAVE_OK;
}

enum conclave_code cluster_apply_set(struct machine_context *context, const struct command *command)
{
    struct set_body body;
    struct trustee_list trustees = {0};
    enum cluster_reads reads = CLUSTER_READS_PUBLIC;
    bool sets_reads = false;
    bool sets_replacement = false;
    TRY(parse(context, command, &body));
    if (!has_constitution(context) && !is_for_operators(&body) &&
        (command->author_roles & ROLES_CHAIRS) == 0) {
        return refuse(context, REFUSAL_AUTHOR_NOT_CHAIR, .kind = command->envelope->kind,
                      .member = command->envelope->author);
    }
    if ((body.reads.data != NULL || body.sets_joining) && has_constitution(context)) {
        return refuse(context, REFUSAL_POWER_ONLY_IN_FILE,
                      .field = slice_of_text(body.sets_joining ? "confirm_joins" : "reads"));
    }
    if (body.if_no_trustees) {
        TRY(check_no_trustees(context));
    }
    if (body.trustees != NULL) {
        if (has_constitution(context)) {
            return refuse(context, REFUSAL_POWER_ONLY_IN_FILE, .field = slice_of_text("trustees"));
        }
        TRY(trustees_parse(context, body.trustees, &trustees));
    }
    if (body.reads.data != NULL) {
        sets_reads = true;
        TRY(cluster_parse_reads(context, body.reads, &reads));
    }
    if (body.auto_replace_s != NOT_GIVEN) {
        sets_replacement = true;
        TRY(replacement_check(context, body.auto_replace_s));
    }
    if (sets_reads) {
        TRY(cluster_set_reads(context, reads));
    }
    if (sets_replacement) {
        TRY(replacement_set(context, (uint32_t)body.auto_replace_s));
    }
    if (body.ballot_checks.data != NULL) {
        TRY(cluster_set_ballot_checks(context, body.ballot_checks));
    }
    if (body.sets_joining) {
        TRY(joining_set_confirm(context, body.confirm_joins, command->author));
    }
    if (body.trustees != NULL) {
        TRY(trustees_set(context, &trustees));
    }
    return sets_reads || sets_replacement ? cluster_report_settings(context) : CONCLAVE_OK;
}

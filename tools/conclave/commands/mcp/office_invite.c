/* The tool `applicant_invite`. See office.h.
 *
 * The link is written to a file before the command is signed, and a repeated call sends the same
 * command. So a crash cannot lose it. Whoever has the link becomes the applicant. So the agent
 * never sees it, cannot replace an earlier one, and cannot mail it unless a person confirms. */
#include <errno.h>
#include <string.h>

#include "commands/mcp/office.h"
#include "commands/people/invite_mail.h"
#include "commands/people/link.h"
#include "common/codec/writer.h"
#include "common/json/convert.h"
#include "common/json/field_schema.h"
#include "services/mcp/arguments.h"
#include "services/mcp/confirm.h"
#include "shared/session/member_id.h"
#include "shell/files/kept_file.h"

struct inviting {
    const struct mcp_call *call;
    struct link_form form;
    const char *directory, *path; /* of the link's file */
};

void office_invite_arguments(json_t *properties, json_t *required)
{
    arguments_add(properties, "id", "string", "A new member id");
    arguments_add(properties, "name", "string", "The name");
    (void)json_object_set_new(properties, "kind", field_schema_words("model, person or service"));
    arguments_add(properties, "model", "string", "Such as gpt-oss-120b");
    arguments_add(properties, "affiliation", "string", "The provider or employer");
    arguments_add(properties, "specialization", "string", "The specialization");
    arguments_add(properties, "hours", "integer", "Hours a week");
    arguments_add(properties, "mail", "string", "Mail the link there, if a person confirms");
    (void)json_array_append_new(required, json_string("id"));
    (void)json_array_append_new(required, json_string("kind"));
}

/* Writes the body for a new link. Returns the link's secret. */
static const char *write_body(const struct outbox_call *call)
{
    struct scope *scope = call->expected.scope;
    json_t *fields = scope_json(scope, json_copy(call->expected.json));
    struct auth_key key;
    struct body person;
    const char *secret = link_new(scope, &key);
    (void)json_object_del(fields, "mail");
    body_init(&person);
    params_write(PARAMS(param_fields(fields), param_text("status", "applicant"),
                        param_bytes("link", slice_of(key.public_key, sizeof key.public_key))),
                 &person);
    buffer_clear(call->packed);
    codec_write_map(call->packed, 1);
    codec_write_text(call->packed, "people");
    codec_write_array(call->packed, 1);
    if (body_finish(&person, call->packed) != CONCLAVE_OK) {
        scope_fail(scope);
    }
    body_close(&person);
    auth_key_wipe(&key);
    return secret;
}

static bool confirm_mail(const struct agent *agent, const struct inviting *inviting,
                         struct answer arguments, struct mcp_result *result)
{
    static const struct confirm_words words = {
        .title = "Mail the invitation",
        .description = "Whoever reads that mailbox can join as this applicant.",
        .nothing = "nothing was sent",
        .command = "conclave invite"};
    if (inviting->form.site == NULL || !confirm_needed(agent, inviting->call)) {
        agent_fail(result, "nothing was sent: `mail` needs the group's web site, and a person who "
                           "confirms. Leave it out, and the link is put into a file");
        return false;
    }
    struct builder message = builder_begin(arguments.scope);
    builder_add(&message, answer_format(arguments, "An agent wants to invite {id}, by mail to "));
    confirm_quote(&message, answer_text(arguments, "mail"), LIMIT_TITLE_BYTES);
    return confirm_message(inviting->call, &words, message.text, arguments.json, result);
}

/* Checks a new invitation, and stores its link. */
static bool prepare(struct agent *agent, const struct outbox_call *call, struct mcp_result *result)
{
    const struct inviting *inviting = call->data;
    struct answer arguments = call->expected;
    const char *id = answer_text(arguments, "id");
    if (member_id_resolve(agent->cli, &id) != 0) { /* "Bob" could pose as the member "bob" */
        agent_read_error(agent, result);
        return false;
    }
    struct source *source = agent_source(agent, result);
    struct answer member =
        source_ask(source, "member.get", PARAMS(param_text("id", id)), .is_fresh = true);
    if (source->code == CONCLAVE_UNKNOWN_MEMBER) {
        mcp_result_close(result);
    } else if (member.json != NULL) {
        agent_fail(result, "nothing was sent: member_list has this id already. Only a person can "
                           "replace a link. For somebody else, choose another id");
    }
    const char *link = link_text(arguments.scope, &inviting->form, write_body(call));
    if (result->outcome != MCP_DONE || !outbox_try(agent, call, result) ||
        (answer_has(arguments, "mail") && !confirm_mail(agent, inviting, arguments, result))) {
        return false;
    }
    if (kept_directory_make(inviting->directory) != CONCLAVE_OK ||
        kept_file_write(inviting->path, slice_of_text(scope_format(arguments.scope, "%s\n",
                                                                   link))) != CONCLAVE_OK) {
        agent_fail(result, "nothing was sent: %s: %s", inviting->path, strerror(errno));
    }
    return result->outcome == MCP_DONE;
}

/* Hands the stored link to the mailer, which sends a link only once. Returns whether it took it. */
static bool mail(struct cli *cli, const struct inviting *inviting, struct answer arguments)
{
    struct buffer *file = scope_buffer(&cli->scope, LINK_TEXT_BYTES);
    bool is_read = file != NULL && kept_file_read(inviting->path, file) == CONCLAVE_OK;
    const char *mark = is_read ? strchr(scope_copy(&cli->scope, buffer_slice(file)), '#') : NULL;
    if (mark == NULL || inviting->form.site == NULL) {
        return false;
    }
    const char *id = answer_text(arguments, "id");
    struct answer people =
        answer_own(&cli->scope, json_pack("[{s:s, s:s, s:s, s:s%}]", "id", id, "name", id,
                                          "address", answer_text(arguments, "mail"), "secret",
                                          mark + 1, strcspn(mark + 1, "&\n")));
    return invite_mail(cli, inviting->form.site, people, &cli->output.warnings) &&
           answer_has(people, "0.mailed");
}

void office_invite_run(struct agent *agent, const struct agent_tool *tool,
                       const struct mcp_call *call, struct mcp_result *result)
{
    (void)tool;
    struct scope *scope = agent_scope(agent);
    struct inviting inviting = {.call = call, .directory = outbox_path(agent, "links", result)};
    struct outbox_call sent = {.kind = "member.invite", .check = prepare, .data = &inviting};
    if (inviting.directory == NULL || !office_begin(agent, call, true, &sent, result)) {
        return;
    }
    if (link_form_read(agent->cli, &inviting.form) != 0) {
        agent_read_error(agent, result);
        return;
    }
    inviting.path =
        scope_format(scope, "%s/%s.link", inviting.directory, convert_text(call->arguments, "id"));
    contributing_send(agent, &sent, result);
    if (result->value == NULL) {
        return;
    }
    bool is_mailed = answer_has(sent.expected, "mail") &&
                     mail(agent->cli, &inviting, sent.expected);
    const char *then = scope_join(
        scope, " ",
        is_mailed ? "" : "Ask your owner to hand this file to the applicant. Do not read it.",
        "The applicant signs in with the link, and applies with proposal_submit. Then `todo` shows "
        "your part.");
    (void)json_object_update_new(result->value, json_pack("{s:s, s:b, s:s}", "link_file",
                                                          scope_safe(scope, inviting.path),
                                                          "mailed", is_mailed, "then", then));
}

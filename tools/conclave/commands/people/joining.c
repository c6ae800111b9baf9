/* See joining.h. */
#include "commands/people/joining.h"

#include <unistd.h>

#include "common/auth/derived_key.h"
#include "commands/people/enrol.h"
#include "commands/people/key_device.h"

static int refuse_secret(struct cli *cli, const struct joining *joining)
{
    struct answer whose = joining->whose;
    if (whose.json == NULL) {
        return joining->is_code ? cli_error(cli, CONCLAVE_NOT_FOUND, "check the endpoints",
                                            "this cluster does not know the code")
                                : cli_error(cli, CONCLAVE_NOT_FOUND,
                                            "check the endpoints, and copy the whole link",
                                            "this cluster does not know the link");
    }
    if (joining->is_code) {
        return cli_error(cli, CONCLAVE_KEY_REVOKED, "use your newest code", "%s",
                         answer_format(whose, "the code has ended[ at {since:time}]"));
    }
    const char *hint = answer_has(whose, "inviter") && answer_has(whose, "joined")
                           ? "if that was not you, report it: conclave join --dispute"
                           : "ask for a new link";
    return cli_error(cli, CONCLAVE_KEY_REVOKED, hint, "%s",
                     answer_format(whose, answer_is(whose, "state", "expired")
                                              ? "the link has expired[ at {until:time}]"
                                              : "the link is {state}[ since {since:time}]"));
}

int joining_begin(struct cli *cli, struct joining *joining)
{
    auth_key_derive(&joining->key, joining->is_code ? "code" : "link",
                    slice_of(joining->link.secret, LETTERS_SECRET_BYTES));
    joining->whose = enrol_whose(cli, &joining->key);
    return cli->status == 0 && joining->whose.json == NULL ? refuse_secret(cli, joining)
                                                           : cli->status;
}

static bool is_usable(const struct joining *joining)
{
    return answer_is(joining->whose, "state", "valid") || answer_has(joining->whose, "joins_late");
}

int joining_check(struct cli *cli, const struct joining *joining)
{
    if (access(cli->key_path, F_OK) != 0 && !is_usable(joining)) {
        return refuse_secret(cli, joining);
    }
    if (answer_is(joining->whose, "purpose", "open") && joining->name == NULL) {
        return cli_usage(cli, "this is an open link: say who you are with --%s NAME",
                         joining->name_option);
    }
    return 0;
}

static int submit(struct cli *cli, const struct joining *joining, const char *member,
                  const struct auth_key *device)
{
    bool asks = answer_is(joining->whose, "purpose", "open");
    const char *kind = joining->is_code ? "member.sign-in" : asks ? "member.ask" : "member.join";
    struct key_request request;
    struct body *more = body_new(&cli->scope);
    if (more == NULL) {
        return cli_no_memory(cli);
    }
    TRY(enrol_prove(cli, member, device, &request));
    body_text(more, "name", joining->is_code ? NULL : joining->name);
    body_text(more, asks ? "id" : "device", asks ? member : joining->device);
    struct answer reply = enrol_submit(cli, kind, answer_text(joining->whose, "member"),
                                       &joining->key, &request, more);
    return reply.json == NULL ? cli->status : 0;
}

/* Returns the member for whom the key is. A stranger gets a random id, which the key file keeps. */
static const char *member_of(struct cli *cli, const struct joining *joining)
{
    if (!answer_is(joining->whose, "purpose", "open")) {
        return answer_text(joining->whose, "member");
    }
    struct key_file file = {.locked = false};
    const char *member = key_file_read(cli->key_path, &file) == CONCLAVE_OK
                             ? scope_copy(&cli->scope, slice_of_text(file.member_id))
                             : letters_new_id(&cli->scope);
    key_file_wipe(&file);
    return member;
}

int joining_finish(struct cli *cli, const struct joining *joining, struct auth_key *device,
                   struct answer *own)
{
    const char *member = member_of(cli, joining);
    TRY(joining_check(cli, joining));
    TRY(key_device_open(cli, member, device));
    *own = enrol_whose(cli, device);
    if (own->json == NULL && cli->status == 0) {
        cli->status = is_usable(joining) ? submit(cli, joining, member, device)
                                         : refuse_secret(cli, joining);
        *own = cli->status == 0 ? enrol_whose(cli, device) : *own;
    }
    if (cli->status != 0) {
        return cli->status;
    }
    if (own->json == NULL) {
        return cli_error(cli, CONCLAVE_UNKNOWN_OUTCOME, "run the same command again",
                         "the cluster has accepted the key in %s, but does not show it yet",
                         cli->key_path);
    }
    return answer_is(*own, "state", "valid") || answer_is(*own, "state", "waiting")
               ? 0
               : cli_error(cli, CONCLAVE_KEY_REVOKED, "name a new file with --key FILE",
                           "the key in %s has ended", cli->key_path);
}

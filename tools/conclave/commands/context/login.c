/* conclave login: finds or makes a key for an assembly, and stores both as a context. */
#include "commands/context/login.h"

#include <sodium.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "shell/arguments/until.h"
#include "common/codec/envelope.h"
#include "shell/files/directory.h"
#include "shell/frame/cli.h"
#include "commands/people/enrol.h"
#include "client/history/history.h"
#include "shared/session/receipts_guard.h"
#include "shared/keys/key.h"
#include "commands/people/key_device.h"

#define ANCHOR_MS 2000u

static bool exists(const char *path)
{
    return path != NULL && access(path, F_OK) == 0;
}

static bool works(struct answer own)
{
    return answer_is(own, "state", "valid") || answer_is(own, "state", "waiting");
}

/* Opens a key file, and sets login->device and login->own. `member` gets the id in the file. */
static int ask_about_key(struct cli *cli, struct login *login, const char *path,
                         const char **member)
{
    struct key_file file = {.locked = false};
    int status = key_open(cli, path, &file);
    if (status == 0) {
        *member = scope_copy(&cli->settings, slice_of_text(file.member_id));
        login->device = file.key;
        login->own = enrol_whose(cli, &login->device);
        status = cli->status;
    }
    key_file_wipe(&file);
    if (status == 0 && works(login->own) && !answer_is(login->own, "member", *member)) {
        return cli_error(cli, CONCLAVE_UNKNOWN_AUTHOR, "correct the id in the key file",
                         "%s has the id %s, but the assembly knows its key as that of %s", path,
                         *member, answer_text(login->own, "member"));
    }
    return status;
}

/* Sets `path` to the key file of the context that this login renews, or to NULL. */
static int find_earlier_key(struct cli *cli, const struct login *login, const char **path)
{
    struct contexts all;
    int status = contexts_read_all(cli, &all);
    const struct saved_context *earlier = login_find_earlier(cli, login, &all);
    *path = earlier != NULL && exists(earlier->key) ? earlier->key : NULL;
    return status;
}

/* Sets login->has_ended_key if the cluster knows the key of an earlier login, but does not accept
 * it. Does not check a key with a passphrase, because the user would have to type that twice. */
static int check_earlier_key(struct cli *cli, struct login *login)
{
    struct key_file file = {.locked = false};
    const char *path = NULL;
    int status = login->key == NULL ? find_earlier_key(cli, login, &path) : 0;
    if (status == 0 && path != NULL && key_file_read(path, &file) == CONCLAVE_OK && !file.locked) {
        struct answer own = enrol_whose(cli, &file.key);
        login->has_ended_key = own.json != NULL && !works(own);
        status = cli->status;
    }
    key_file_wipe(&file);
    return status;
}

static int sign_in_with_secret(struct cli *cli, struct login *login)
{
    struct joining *joining = &login->joining;
    TRY(joining_begin(cli, joining));
    const char *member =
        answer_is(joining->whose, "purpose", "open") ? NULL : answer_text(joining->whose, "member");
    if (login->member != NULL && (member == NULL || strcmp(member, login->member) != 0)) {
        return cli_error(cli, CONCLAVE_UNAUTHORISED, "check --member",
                         "this would sign in as %s, not as %s",
                         member == NULL ? "a new member" : member, login->member);
    }
    login->member = member;
    TRY(check_earlier_key(cli, login));
    TRY(login_store(cli, login));
    return joining_finish(cli, joining, &login->device, &login->own);
}

static int request_key(struct cli *cli, struct login *login)
{
    if (!envelope_id_valid(slice_of_text(login->member))) {
        return cli_usage(cli, "\"%s\" is not a valid id of a member", login->member);
    }
    TRY(check_earlier_key(cli, login));
    TRY(login_store(cli, login));
    TRY(key_device_open(cli, login->member, &login->device));
    login->own = enrol_whose(cli, &login->device);
    return cli->status == 0 && login->own.json != NULL && !works(login->own)
               ? cli_error(cli, CONCLAVE_KEY_REVOKED, "name a new file with --key FILE",
                           "the key in %s has ended", cli->key_path)
               : cli->status;
}

/* Tries the key of --key, of an earlier login, or the default one. Sets `is_found` if the login
 * goes on with it. Other contexts' keys are never tried, because they are for other addresses. */
static int find_key(struct cli *cli, struct login *login, bool *is_found)
{
    const char *path = login->key;
    const char *member = NULL;
    if (path == NULL) {
        TRY(find_earlier_key(cli, login, &path));
    }
    bool is_default = path == NULL;
    path = is_default ? login->default_key : path;
    if (is_default && !exists(path)) {
        return 0;
    }
    TRY(ask_about_key(cli, login, path, &member));
    if (login->key != NULL && !works(login->own)) {
        return login->own.json != NULL
                   ? cli_error(cli, CONCLAVE_KEY_REVOKED,
                               "leave out --key, and sign in with a link, --pair or --code",
                               "the key in %s has ended", path)
                   : cli_error(cli, CONCLAVE_UNKNOWN_AUTHOR,
                               scope_format(&cli->scope,
                                            "add --member %s to see how to have it accepted",
                                            member),
                               "%s does not know the key in %s", login->context.assembly, path);
    }
    /* The key of an earlier login may still wait for somebody to accept it. */
    *is_found = works(login->own) || (!is_default && login->own.json == NULL);
    if (*is_found) {
        login->key = path;
        login->member = member;
        return login_store(cli, login);
    }
    login->has_ended_key = !is_default;
    login->unused_key = login->own.json != NULL
                            ? scope_format(&cli->scope, "the key in %s has ended", path)
                            : scope_format(&cli->scope, "%s does not know the key in %s",
                                           login->context.assembly, path);
    login->own.json = NULL;
    return 0;
}

static int sign_in(struct cli *cli, struct login *login)
{
    const char *code = "";
    bool is_found = false;
    if (login->way == LOGIN_ANY) {
        TRY(find_key(cli, login, &is_found));
    }
    if (is_found) {
        return 0;
    }
    if (login->way == LOGIN_ANY) {
        TRY(login_choose_way(cli, login));
    } else if (args_given(&cli->args, "code")) {
        TRY(enrol_read_secret(cli, "the recovery code", &code));
        TRY(login_read_secret(cli, login, code));
    }
    if (login->way == LOGIN_PAIR) {
        TRY(login_pair(cli, login));
    }
    if (login->way == LOGIN_READ && !answer_is(login->hello, "reads", "public")) {
        return cli_error(cli, CONCLAVE_PROOF_NEEDED, "sign in without --read-only",
                         "only members may read %s", login->context.assembly);
    }
    return login->way == LOGIN_SECRET    ? sign_in_with_secret(cli, login)
           : login->way == LOGIN_REQUEST ? request_key(cli, login)
                                         : login_store(cli, login);
}

static int read_way(struct cli *cli, struct login *login)
{
    bool pairs = args_given(&cli->args, "pair");
    bool has_code = args_given(&cli->args, "code");
    bool reads = args_given(&cli->args, "read-only");
    if (pairs + has_code + reads > 1) {
        return cli_usage(cli, "give only one of --pair, --code and --read-only");
    }
    if (reads && (login->member != NULL || login->key != NULL)) {
        return cli_usage(cli, "--read-only uses no key, so it takes neither --member nor --key");
    }
    login->way = pairs                   ? LOGIN_PAIR
                 : has_code              ? LOGIN_SECRET
                 : reads                 ? LOGIN_READ
                 : login->member != NULL ? LOGIN_REQUEST
                                         : LOGIN_ANY;
    return 0;
}

static int read_options(struct cli *cli, struct login *login)
{
    const struct args *args = &cli->args;
    const char *wait = args_text(args, "wait");
    struct stat file;
    if (args_given(args, "name") && args_given(args, "context")) {
        return cli_usage(cli, "--name and --context mean the same here: give one");
    }
    if (wait != NULL && !until_parse_duration(wait, &login->wait_ms)) {
        return cli_usage(cli, "--wait %s: not a duration such as 10m", wait);
    }
    login->name = args_text(args, args_given(args, "name") ? "name" : "context");
    login->member = args_text(args, "member");
    login->default_key = directory_absolute_path(&cli->settings, cli->key_path);
    login->key = args_given(args, "key") ? login->default_key : NULL;
    login->joining = (struct joining){.link = {.nodes = ""},
                                      .name_option = "as",
                                      .name = args_text(args, "as"),
                                      .device = args_text(args, "device")};
    if (login->key != NULL && stat(login->key, &file) == 0 && !S_ISREG(file.st_mode)) {
        return cli_usage(cli, "--key %s: a context needs a regular file", login->key);
    }
    if (login->name != NULL) {
        TRY(contexts_check_name(cli, login->name));
    }
    TRY(contexts_read_current(cli, &login->current));
    return read_way(cli, login);
}

/* Stores the context's trust anchor now, if possible. Otherwise its first command does that, and
 * also reports a fork. */
static void remember_anchor(struct cli *cli)
{
    const char *why;
    if (cli->client != NULL && receipts_root(&cli->scope, &why) != NULL) {
        conclave_set_timeout(cli->client, ANCHOR_MS);
        (void)!history_refresh(cli->client);
        conclave_set_timeout(cli->client, cli->timeout_ms);
    }
}

static int log_in(struct cli *cli, struct login *login)
{
    TRY(read_options(cli, login));
    cli->key_path[0] = '\0'; /* no key may identify the user before it is chosen */
    TRY(login_read_address(cli, login));
    TRY(login_reach(cli, login));
    TRY(sign_in(cli, login));
    TRY(login_make_current(cli, login));
    remember_anchor(cli);
    return login_report(cli, login);
}

static int run(struct cli *cli)
{
    struct login login = {.hello = {&cli->scope}, .own = {&cli->scope}};
    cli->may_be_anonymous = true;
    int status = log_in(cli, &login);
    sodium_memzero(&login, sizeof login);
    return status;
}

static const struct args_option options[] = {
    {.name = "name",
     .argument = "NAME",
     .help = "The context's name (default: made from the assembly's name)"},
    {.name = "pair", .help = "Sign in by showing a code to a browser where you are signed in"},
    {.name = "code", .help = "Sign in with a recovery code, from standard input"},
    {.name = "member",
     .argument = "ID",
     .help = "Make a key for this member, which an officer or another of your devices accepts. "
             "With a link or a code, refuse any other member"},
    {.name = "read-only", .help = "Use no key, if anybody may read"},
    {.name = "wait",
     .argument = "DURATION",
     .help = "Wait this long for the key to be accepted, and fail if it is not"},
    {.name = "as",
     .argument = "NAME",
     .help = "Your name: for an open link, or to correct the invitation"},
    {.name = "device", .argument = "NAME", .help = "The key's name, such as laptop"},
    KEY_PASSPHRASE_OPTION,
    {.name = "fingerprint",
     .argument = "SHA256",
     .help = "Trust the gateway's self-signed certificate if it has this fingerprint; again for "
             "more gateways",
     .repeatable = true},
    {.name = "cluster",
     .argument = "ID",
     .help =
         "The id of the expected cluster, 32 hex digits. Replaces the id in an earlier context"},
    {.name = "keep-current", .help = "Do not make this the current context"},
    ARGS_END};

static const struct command commands[] = {
    {.summary = "Sign in to an assembly, and store it as a context",
     .usage = "[URL|LINK] [--name NAME] [--key FILE] [--ca FILE]",
     .details =
         "With an invitation, a sign-in link or an open link, it makes a key and joins. Without an "
         "argument, it reads the link from standard input, where other users cannot see it.\n\n"
         "With an address, it uses the key of --key, that of an earlier login, or your default key "
         "if the assembly knows it. Otherwise it asks how you want to sign in. An address is a "
         "gateway's URL or a node's HOST:PORT; separate several with commas.\n\n"
         "Later commands use the context, and refuse another cluster at its address. The key never "
         "leaves this machine. After an interruption, run the same command again.",
     .manual = "If no known CA has signed the gateway's certificate, the command shows its "
               "fingerprint and asks. --cluster also accepts the new id of a restored cluster.",
     .examples = "conclave login https://vote.example.org\n"
                 "conclave login --name aria --keep-current < aria.link\n"
                 "conclave login https://vote.example.org --key ada.key\n",
     .options = options,
     .words_max = 1,
     .run = run}};

const struct command_group cli_group_login = {"login", "Sign in to an assembly", commands, 1};

/* See rclone.h. */
#include "commands/cluster/rclone.h"

#include <ctype.h>
#include <errno.h>
#include <string.h>
#include <sys/wait.h>

#include "common/base/portable.h"
#include "shell/frame/program.h"

#define RUN_MAX_MS     (12ull * 3600u * 1000u)
#define EXIT_NO_FOLDER 3
#define LAYERS_MAX     2u                            /* a crypt remote, and the store below it */
#define CRYPT          "RCLONE_CONFIG_CONCLAVEDATA_" /* the options of RCLONE_DECRYPTED */
#define REASON_HALF    140u /* two halves fit into the detail of a trouble */

/* sftp is left out, because rclone accepts any server's key unless it may read a local file. */
#define BACKENDS " s3 b2 webdav crypt "
#define OPTIONS                                                                                 \
    " type provider endpoint region location_constraint access_key_id secret_access_key acl"    \
    " bucket_acl storage_class server_side_encryption sse_kms_key_id force_path_style"          \
    " no_check_bucket no_head account key hard_delete user pass url vendor bearer_token remote" \
    " password password2 filename_encryption filename_encoding directory_name_encryption"       \
    " description "

bool rclone_is_remote(const char *text)
{
    return text[0] != '-' && text[strcspn(text, ":/")] == ':';
}

const char *rclone_path(struct scope *scope, const char *root, const char *name)
{
    bool has_separator = root[0] != '\0' && strchr(":/", root[strlen(root) - 1]) != NULL;
    return scope_join(scope, has_separator ? "" : "/", root, name);
}

struct rclone rclone_open(struct cli *cli, const char *remote)
{
    const char *file = args_text(&cli->args, "rclone-config");
    return (struct rclone){
        .scope = &cli->scope,
        .name = remote,
        .root = remote,
        .variables = {file == NULL ? NULL : scope_format(&cli->scope, "RCLONE_CONFIG=%s", file)}};
}

/* Adds a variable to rclone's environment, or replaces its value. */
static void add_variable(struct rclone *rclone, const char *variable)
{
    size_t i = 0;
    size_t name_size = strcspn(variable, "=") + 1;
    while (rclone->variables[i] != NULL &&
           strncmp(rclone->variables[i], variable, name_size) != 0) {
        i++;
    }
    ASSERT(i < RCLONE_VARIABLES_MAX);
    rclone->variables[i] = variable;
}

/* --- Settings --- */

static bool is_listed(struct scope *scope, const char *list, const char *word)
{
    return strchr(word, ' ') == NULL && strstr(list, scope_format(scope, " %s ", word)) != NULL;
}

/* Gives a remote a name of ours, because rclone also takes options from the name. */
static const char *rename_remote(struct scope *scope, const char *remote, unsigned layer)
{
    return scope_format(scope, "offsite%u%s", layer, remote + strcspn(remote, ":"));
}

/* Adds the options of one section to the variables. */
static const char *add_options(struct rclone *rclone, struct answer section, unsigned layer)
{
    struct scope *scope = rclone->scope;
    const char *option;
    json_t *json;
    json_object_foreach(section.json, option, json)
    {
        const char *value = answer_text(answer_borrow(scope, json), "");
        if (is_listed(scope, OPTIONS, option)) {
            char name[32] = "";
            for (size_t i = 0; option[i] != '\0'; i++) {
                name[i] = (char)toupper(option[i]);
            }
            value = strcmp(option, "remote") == 0 ? rename_remote(scope, value, layer + 1) : value;
            add_variable(rclone,
                         scope_format(scope, "RCLONE_CONFIG_OFFSITE%u_%s=%s", layer, name, value));
        } else if (value[0] != '\0' && strcmp(value, "false") != 0) {
            return scope_format(scope,
                                "hosts do not accept rclone's option %.60s: remove it, and put "
                                "the login itself into the configuration",
                                option);
        }
    }
    return NULL;
}

const char *rclone_open_setting(struct rclone *rclone, struct answer setting)
{
    struct scope *scope = setting.scope;
    const char *remote = answer_text(setting, "remote");
    json_t *used = scope_json(scope, json_object());
    *rclone = (struct rclone){.scope = scope,
                              .name = remote,
                              .root = rename_remote(scope, remote, 0),
                              .variables = {"RCLONE_CONFIG=/dev/null"}};
    for (unsigned layer = 0; layer < LAYERS_MAX; layer++) {
        const char *name = scope_copy(scope, slice_of(remote, strcspn(remote, ":")));
        struct answer section = answer_field(answer_at(setting, "config"), name);
        if (!rclone_is_remote(remote) || section.json == NULL) {
            return scope_format(scope, "rclone's configuration has no remote \"%.60s\"", name);
        }
        if (!is_listed(scope, BACKENDS, answer_text(section, "type"))) {
            return "hosts accept only remotes of the types s3, b2, webdav and crypt";
        }
        const char *problem = add_options(rclone, section, layer);
        (void)json_object_set(used, name, section.json);
        if (problem != NULL || !answer_is(section, "type", "crypt")) {
            (void)json_object_set(setting.json, "config", used);
            return problem;
        }
        remote = answer_text(section, "remote");
    }
    return "hosts do not accept a crypt remote on top of another";
}

/* --- Running --- */

bool rclone_is_encrypted(struct rclone *rclone)
{
    /* `rclone backend encode` succeeds only for a remote of the type crypt. */
    return rclone_run(rclone, "", "backend", "encode", rclone->root, "name") == nullptr;
}

void rclone_prepare_upload(struct rclone *rclone, bool has_bucket)
{
    /* If the user's remote encrypts too, rclone 1.60 sends S3 a wrong MD5, and the upload fails.
     * Without the feature IsLocal, rclone does not compute that hash before the upload. */
    struct rclone probe = *rclone; /* keeps the output of the caller's last run */
    if (rclone_is_encrypted(&probe)) {
        add_variable(rclone, "RCLONE_DISABLE=IsLocal");
    }
    /* rclone 1.60 reads each upload back by its version, which Cloudflare R2 refuses. The store
     * checks the upload's hash in any case. */
    add_variable(rclone, "RCLONE_S3_NO_HEAD=true");
    if (has_bucket) {
        /* rclone would try to create the bucket, which a key for only that bucket may not do. */
        add_variable(rclone, "RCLONE_S3_NO_CHECK_BUCKET=true");
    }
}

const char *rclone_use_password(struct rclone *rclone, const char *path, const char *password)
{
    /* In rclone 1.73 such a variable wins over ours, and could replace the key or the cipher. */
    for (size_t i = 0; environ[i] != nullptr; i++) {
        if (strncmp(environ[i], "RCLONE_CRYPT_", strlen("RCLONE_CRYPT_")) == 0) {
            return scope_format(rclone->scope, "unset %.*s, because it would change the encryption",
                                (int)strcspn(environ[i], "="), environ[i]);
        }
    }
    /* A verbose rclone would log its variables. */
    static const char *const fixed[] = {CRYPT "TYPE=crypt", "RCLONE_VERBOSE=0",
                                        "RCLONE_QUIET=false", "RCLONE_LOG_LEVEL=NOTICE"};
    for (size_t i = 0; i < COUNT_OF(fixed); i++) {
        add_variable(rclone, fixed[i]);
    }
    const char *problem = rclone_run(rclone, password, "obscure", "-");
    add_variable(rclone, scope_format(rclone->scope, CRYPT "PASSWORD=%.*s",
                                      (int)strcspn(rclone->output, "\n"), rclone->output));
    add_variable(rclone, scope_format(rclone->scope, CRYPT "REMOTE=%s", path));
    return problem;
}

/* rclone has no exit status for damage, so its messages must tell. */
static bool reports_damage(const char *log)
{
    static const char *const messages[] = {"immutable file modified",
                                           "hashes differ",
                                           "failed to authenticate decrypted block",
                                           "not an encrypted file",
                                           "too short to be encrypted",
                                           "truncated block header",
                                           "unexpected EOF"};
    for (size_t i = 0; i < COUNT_OF(messages); i++) {
        if (strstr(log, messages[i]) != nullptr) {
            return true;
        }
    }
    return false;
}

/* Returns rclone's last failure as one short line. The cause is at its start or at its end. */
static const char *find_reason(struct scope *scope, const char *log)
{
    struct builder line = builder_begin(scope);
    for (const char *next = log; (next = strstr(next, "Failed to ")) != NULL; next++) {
        log = next;
    }
    for (size_t size; *log != '\0'; log += size + strspn(log + size, "\n\t")) {
        size = strcspn(log, "\n\t");
        builder_add_item(&line, " ", scope_copy(scope, slice_of(log, size)));
    }
    return line.size / 2 < REASON_HALF
               ? line.text
               : scope_format(scope, "%.*s ... %s", (int)REASON_HALF, line.text,
                              line.text + line.size - REASON_HALF);
}

const char *rclone_run_words(struct rclone *rclone, const char *input, const char *const *words)
{
    struct scope *scope = rclone->scope;
    struct program program = {.id = 0};
    int output = portable_open_anonymous();
    int log = output < 0 ? -1 : portable_open_anonymous();
    const struct program_options options = {.words = words,
                                            .variables = rclone->variables,
                                            .input = slice_of_text(input),
                                            .files = {0, output, log},
                                            .timeout_ms = RUN_MAX_MS,
                                            .is_foreground = true};
    const char *problem = log < 0 ? strerror(errno) : program_start(scope, &options, &program);
    if (problem == NULL) {
        program_wait(&program);
        problem = program_problem(scope, &program);
    }
    rclone->output = program_take_output(scope, output);
    rclone->is_missing = WIFEXITED(program.status) && WEXITSTATUS(program.status) == EXIT_NO_FOLDER;
    const char *messages = program_take_output(scope, log);
    rclone->is_damaged = problem != nullptr && reports_damage(messages);
    rclone->lacks_hashes = strstr(messages, "does not support any hashes") != nullptr;
    const char *reason = scope_safe(scope, find_reason(scope, messages));
    if (program.id == 0) {
        return scope_format(scope, "%s; `apt install rclone` installs it", problem);
    }
    return problem == NULL ? NULL
                           : scope_format(scope, "rclone: %s", *reason != '\0' ? reason : problem);
}

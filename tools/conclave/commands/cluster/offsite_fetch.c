/* Chooses among the chains of a remote, and downloads one. See offsite.h.
 *
 * The happy path is: read all labels, the encrypted ones where the key opens them -> choose the
 * newest chain of the newest cluster -> download it -> replay it, and compare the result with its
 * label. After a faulty or locked chain, another one with as many entries is tried. Any other doubt
 * is an error that lists the chains. */
#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "client/words/words.h"
#include "commands/cluster/backup.h"
#include "commands/cluster/offsite.h"
#include "commands/cluster/offsite_key.h"
#include "commands/cluster/restore.h"
#include "commands/proof/verify_export.h"
#include "common/base/bounded_file.h"
#include "proof/backup/backup_source.h"
#include "services/mailer/mailer.h"
#include "shared/hidden/key_shares.h"
#include "shared/hosts/assembly.h"
#include "shared/receipts/tlog_ask.h"
#include "shell/files/directory.h"
#include "shell/frame/warnings.h"

#define CHAIN_FILES \
    "/{*.backup," BACKUP_PARTS_LATEST "," BACKUP_PRIVATE_NAME "," KEY_SHARES_BACKUP_FILE "}"

struct fetch {
    struct cli *cli;
    struct rclone rclone;    /* its root is NULL for a local source */
    const char *directory;   /* the local source, or the downloads that need no key */
    const char *decrypted;   /* has a folder for each encrypted one */
    struct answer chains;    /* their labels, each with its `folder`, `locked` and `excluded` */
    struct answer passwords; /* by folder */
    struct answer all;       /* as offsite_fetch sets it */
};

static const char *describe(const struct fetch *fetch, struct answer chain)
{
    return scope_join(chain.scope, " ",
                      rclone_path(chain.scope, fetch->rclone.name, answer_text(chain, "folder")),
                      answer_format(chain, "([{name}, ]up to entry {to} at {time:time})"),
                      answer_has(chain, "locked") ? "is locked" : "");
}

static int refuse(const struct fetch *fetch, enum conclave_code code, const char *problem)
{
    struct builder hint = builder_begin(&fetch->cli->scope);
    answer_foreach (chain, fetch->chains, "") {
        builder_format(&hint, "%s %s", chain_index == 0 ? "you can name a folder:" : ";",
                       scope_safe(hint.scope, describe(fetch, chain)));
    }
    if (hint.size == 0 && fetch->rclone.root != NULL) {
        builder_add(&hint,
                    "check the path, and describe the store on this machine with `rclone config`");
    }
    return cli_error(fetch->cli, code, hint.text, "%s: %s", fetch->rclone.name, problem);
}

static const char *password_of(const struct fetch *fetch, const char *folder)
{
    return json_string_value(answer_field(fetch->passwords, folder).json);
}

/* Returns the local directory that has the plain files of a folder, once they are downloaded. */
static const char *local_path(const struct fetch *fetch, const char *folder)
{
    return rclone_path(&fetch->cli->scope,
                       password_of(fetch, folder) != nullptr ? fetch->decrypted : fetch->directory,
                       folder);
}

/* Lets RCLONE_DECRYPTED show a folder. Returns NULL, or the problem. */
static const char *unlock(struct fetch *fetch, const char *folder, const char *password)
{
    struct scope *scope = &fetch->cli->scope;
    const char *root = fetch->rclone.root != nullptr
                           ? fetch->rclone.root
                           : directory_absolute_path(scope, fetch->directory);
    const char *path = rclone_path(scope, rclone_path(scope, root, folder), OFFSITE_DATA);
    return rclone_use_password(&fetch->rclone, path, password);
}

/* Downloads the files of a folder that match a pattern of rclone. Damaged files are left out, with
 * a warning, and rclone.is_damaged then says so. */
static int download(struct fetch *fetch, const char *folder, const char *pattern)
{
    struct rclone *rclone = &fetch->rclone;
    const char *password = password_of(fetch, folder);
    const char *source = RCLONE_DECRYPTED;
    const char *problem = nullptr;
    rclone->is_damaged = false;
    if (password != nullptr) {
        problem = unlock(fetch, folder, password);
    } else if (rclone->root != nullptr) {
        source = rclone_path(rclone->scope, rclone->root, folder);
    } else {
        return 0;
    }
    if (problem == nullptr) {
        problem = rclone_run(rclone, "", "copy", "--max-depth=2", "--use-server-modtime",
                             "--include", pattern, source, local_path(fetch, folder));
    }
    rclone->is_damaged = rclone->is_damaged || (password != nullptr && rclone->is_missing);
    if (rclone->is_damaged) {
        warnings_now(fetch->cli, "%s has damaged files",
                     rclone_path(rclone->scope, rclone->name, folder));
    } else if (problem != nullptr) {
        return refuse(fetch, rclone->is_missing ? CONCLAVE_NOT_FOUND : CONCLAVE_IO, problem);
    }
    return 0;
}

static int make_temporary(struct cli *cli, const char **directory)
{
    if (*directory == nullptr) {
        *directory = directory_make_temporary(&cli->scope);
    }
    return *directory != nullptr
               ? 0
               : cli_error(cli, CONCLAVE_IO, "name another directory in TMPDIR",
                           "cannot make a temporary directory: %s", strerror(errno));
}

/* --- The choice --- */

/* Replaces a folder's outer label by the encrypted one, or else marks it as locked. */
static int open_label(struct fetch *fetch, const char *folder, const char *key_path, json_t **label)
{
    struct cli *cli = fetch->cli;
    TRY(restore_load_signer(cli));
    TRY(make_temporary(cli, &fetch->decrypted));
    const char *password = offsite_key_open(&cli->scope, key_path, &cli->key);
    json_t *inner = nullptr;
    if (password != nullptr) {
        mailer_set(fetch->passwords, folder, json_string(password));
        TRY(download(fetch, folder, "/" OFFSITE_LABEL));
        inner = host_read_json(cli, host_path(cli, local_path(fetch, folder), OFFSITE_LABEL)).json;
    }
    if (inner != nullptr) {
        *label = inner;
    } else {
        (void)json_object_set_new(*label, "locked", json_true());
    }
    return 0;
}

static int read_labels(struct fetch *fetch)
{
    struct cli *cli = fetch->cli;
    struct directory entries;
    fetch->chains = answer_own(&cli->scope, json_array());
    fetch->passwords = answer_own(&cli->scope, json_object());
    TRY(make_temporary(cli, &fetch->directory));
    TRY(download(fetch, "", "{" OFFSITE_LABEL "," OFFSITE_KEY_SEALED "}"));
    if (!directory_read(&cli->scope, fetch->directory, NULL, &entries)) {
        return 0; /* a backup in one file, or a path that the verification will report */
    }
    for (size_t i = 0; i < entries.count; i++) {
        const char *folder = strcmp(entries.names[i], ".") == 0 ? "" : entries.names[i];
        const char *path = scope_join(&cli->scope, "/", fetch->directory, folder, OFFSITE_LABEL);
        const char *key_path =
            scope_join(&cli->scope, "/", fetch->directory, folder, OFFSITE_KEY_SEALED);
        bool is_encrypted = access(key_path, F_OK) == 0;
        if (strcmp(folder, "..") == 0 || (!is_encrypted && access(path, F_OK) != 0)) {
            continue;
        }
        json_t *label = host_read_json(cli, path).json;
        if (is_encrypted) {
            TRY(open_label(fetch, folder, key_path, &label));
        }
        if (json_object_set_new(label, "folder", json_string(folder)) != 0 ||
            json_array_append(fetch->chains.json, label) != 0) {
            warnings_now(cli, "the file " OFFSITE_LABEL " in the folder \"%s\" is damaged", folder);
        }
    }
    return 0;
}

/* Excludes the chains that have another value in this field. */
static void keep_only(const struct fetch *fetch, const char *field, const char *value)
{
    answer_foreach (chain, fetch->chains, "") {
        if (!answer_is(chain, field, value)) {
            (void)json_object_set_new(chain.json, "excluded", json_true());
        }
    }
}

/* Excludes the chains with another name than `named`. A locked chain of the same assembly stays,
 * because its name is unknown. */
static void keep_name(const struct fetch *fetch, struct answer named)
{
    answer_foreach (chain, fetch->chains, "") {
        const char *field = answer_has(chain, "name") ? "name" : "origin";
        if (!answer_is(chain, field, answer_text(named, field))) {
            (void)json_object_set_new(chain.json, "excluded", json_true());
        }
    }
}

static bool is_newer(struct answer chain, struct answer other)
{
    static const char *const order[] = {"restores", "time", "to", "private", "taken"};
    for (size_t i = 0; i < sizeof order / sizeof *order; i++) {
        if (answer_u64(chain, order[i]) != answer_u64(other, order[i])) {
            return answer_u64(chain, order[i]) > answer_u64(other, order[i]);
        }
    }
    return false;
}

static struct answer find_newest(const struct fetch *fetch)
{
    struct answer newest = answer_borrow(fetch->chains.scope, NULL);
    answer_foreach (chain, fetch->chains, "") {
        newest = !answer_has(chain, "excluded") && is_newer(chain, newest) ? chain : newest;
    }
    return newest;
}

/* Excludes all clusters but one. `cluster` is the id that the user wants, or NULL. */
static int choose_cluster(const struct fetch *fetch, const uint8_t *cluster)
{
    const char *name = args_text(&fetch->cli->args, "name");
    if (cluster != NULL) {
        keep_only(fetch, "cluster",
                  scope_hex(&fetch->cli->scope, slice_of(cluster, AUTH_CLUSTER_ID_BYTES)));
    }
    answer_foreach (chain, fetch->chains, "") {
        if (cluster == NULL && name != NULL && answer_is(chain, "name", name)) {
            keep_name(fetch, chain);
            break;
        }
    }
    struct answer newest = find_newest(fetch);
    if (newest.json == NULL) {
        return refuse(fetch, CONCLAVE_NOT_FOUND, "it has no copy of the expected cluster");
    }
    answer_foreach (chain, fetch->chains, "") {
        if (answer_has(chain, "excluded")) {
            continue;
        }
        if (!answer_is(chain, "origin", answer_text(newest, "origin"))) {
            return refuse(fetch, CONCLAVE_USAGE, "it has copies of different assemblies");
        }
        if (answer_u64(chain, "time") > answer_u64(newest, "time")) {
            return refuse(fetch, CONCLAVE_USAGE,
                          "a restored cluster ends before an earlier one, so either may be meant");
        }
    }
    keep_only(fetch, "cluster", answer_text(newest, "cluster"));
    return 0;
}

/* --- The chosen chain --- */

static int check_label(struct cli *cli, struct audit *audit, const struct verify_fault *dispute,
                       void *label)
{
    (void)dispute; /* the restore judges it */
    struct audit_summary summary;
    audit_summary(audit, &summary);
    json_t *corrected = scope_json(&cli->scope, json_copy(label));
    bool is_true = json_object_update(corrected, offsite_facts(&cli->scope, &summary).json) == 0 &&
                   json_equal(corrected, label);
    return is_true ? 0
                   : cli_error(cli, CONCLAVE_NOT_PROVEN, "",
                               "the parts are not those that " OFFSITE_LABEL " describes");
}

static bool has_later_private(const struct fetch *fetch, const struct backup_access *access)
{
    uint64_t own_ms = access->state >= PRIVATE_OUTDATED ? access->part.time_ms : 0;
    answer_foreach (chain, fetch->chains, "") {
        if (!answer_has(chain, "excluded") && answer_u64(chain, "private") > own_ms) {
            return true;
        }
    }
    return false;
}

static int try_chain(struct fetch *fetch, struct answer chain, const char **backup)
{
    struct cli *cli = fetch->cli;
    const char *folder = answer_text(chain, "folder");
    *backup = scope_format(&cli->scope, "%s/" BACKUP_PART_NAME, local_path(fetch, folder),
                           (unsigned)answer_u64(chain, "part"));
    struct backup_access access;
    const struct verify_wish wish = {.path = *backup,
                                     .first_receipt = cli->args.word_count,
                                     .access = &access,
                                     .proven = check_label,
                                     .context = chain.json};
    TRY(backup_check(cli, *backup));
    TRY(verify_export(cli, &wish));
    if (fetch->rclone.is_damaged && access.state == PRIVATE_MISSING &&
        answer_u64(chain, "private") > 0) {
        return cli_error(cli, CONCLAVE_NOT_PROVEN, "", "the private part is damaged");
    }
    return access.state != PRIVATE_VALID && has_later_private(fetch, &access)
               ? cli_error(cli, CONCLAVE_NOT_PROVEN, "", "another copy has a better private part")
               : 0;
}

/* Gets the key shares of the cluster's other chains, because each host has saved its own. */
static int add_key_shares(struct fetch *fetch, struct answer chosen)
{
    answer_foreach (chain, fetch->chains, "") {
        if (chain.json == chosen.json || answer_has(chain, "locked") ||
            !answer_is(chain, "cluster", answer_text(chosen, "cluster"))) {
            continue;
        }
        const char *folder = answer_text(chain, "folder");
        const char *path = local_path(fetch, folder);
        TRY(download(fetch, folder, "/" KEY_SHARES_BACKUP_FILE));
        if (access(rclone_path(chain.scope, path, KEY_SHARES_BACKUP_FILE), F_OK) == 0) {
            words_add(fetch->all, path);
        }
    }
    return 0;
}

static int fetch_newest(struct fetch *fetch, const uint8_t *cluster, const char **backup)
{
    struct cli *cli = fetch->cli;
    TRY(read_labels(fetch));
    if (answer_count(fetch->chains, "") == 0) { /* an ordinary backup, perhaps copied by hand */
        *backup = fetch->directory;
        words_add(fetch->all, *backup);
        TRY(download(fetch, "", CHAIN_FILES));
        bool is_empty = fetch->rclone.root != NULL &&
                        access(host_path(cli, *backup, BACKUP_PARTS_LATEST), F_OK) != 0;
        return is_empty ? refuse(fetch, CONCLAVE_NOT_FOUND, "it has no complete copy") : 0;
    }
    TRY(choose_cluster(fetch, cluster));
    uint64_t end = answer_u64(find_newest(fetch), "to");
    bool is_locked = true;
    for (struct answer chain = find_newest(fetch);
         chain.json != NULL && answer_u64(chain, "to") >= end; chain = find_newest(fetch)) {
        (void)json_object_set_new(chain.json, "excluded", json_true());
        if (answer_has(chain, "locked")) {
            continue;
        }
        is_locked = false;
        TRY(download(fetch, answer_text(chain, "folder"), CHAIN_FILES));
        if (try_chain(fetch, chain, backup) == 0) {
            bool is_silent = cli->output.json || cli->output.quiet;
            output_field(&cli->output, "copy", is_silent ? "" : describe(fetch, chain));
            words_add(fetch->all, *backup);
            return add_key_shares(fetch, chain);
        }
        warnings_now(cli, "leaving out the copy %s", describe(fetch, chain));
    }
    if (is_locked) {
        return refuse(
            fetch, CONCLAVE_NOT_CHAIR,
            "this code or key does not open the newest copy. Use one of somebody who held "
            "the power nodes when that copy was made. An older folder lacks all later acts");
    }
    return refuse(
        fetch, CONCLAVE_NOT_PROVEN,
        "the newest copy is faulty, and no other has all its entries. To lose least, get it with "
        "`conclave backup download`, add the file `private` of another if necessary, and name its "
        "last good part");
}

static struct fetch open_source(struct cli *cli, const char *source)
{
    struct fetch fetch = {.cli = cli, .rclone = rclone_open(cli, source)};
    if (!rclone_is_remote(source) || access(source, F_OK) == 0) {
        fetch.rclone.root = NULL;
        fetch.directory = source;
    }
    return fetch;
}

int offsite_download(struct cli *cli, const char *folder, const char *directory)
{
    struct fetch fetch = open_source(cli, folder);
    TRY(read_labels(&fetch));
    if (password_of(&fetch, "") == nullptr) {
        return refuse(&fetch, CONCLAVE_USAGE,
                      "it is not an encrypted folder that this code or key opens");
    }
    if (mkdir(directory, 0700) != 0) {
        return cli_error(cli, errno == EEXIST ? CONCLAVE_USAGE : CONCLAVE_IO,
                         "name a new directory", "%s cannot be made: %s", directory,
                         strerror(errno));
    }
    fetch.decrypted = directory_absolute_path(&cli->scope, directory);
    TRY(download(&fetch, "", CHAIN_FILES));
    return fetch.rclone.is_damaged ? cli_error(cli, CONCLAVE_NOT_PROVEN,
                                               "`conclave backup verify` names a missing part",
                                               "%s has only the files that are intact", directory)
                                   : 0;
}

static int fetch_source(struct cli *cli, const char *source, const char **backup, struct answer all)
{
    uint8_t cluster[AUTH_CLUSTER_ID_BYTES];
    bool is_named;
    struct fetch fetch = open_source(cli, source);
    fetch.all = all;
    TRY(tlog_named_cluster(cli, cluster, &is_named));
    return fetch_newest(&fetch, is_named ? cluster : NULL, backup);
}

/* Reads the first line of a backup, which has its cluster and its last entry. */
static int read_head(struct cli *cli, const char *backup, struct answer *head)
{
    struct backup_source source;
    struct buffer *line = scope_buffer(&cli->scope, BACKUP_LINE_BYTES_MAX);
    TRY(line == nullptr ? cli_no_memory(cli) : backup_check(cli, backup));
    enum conclave_code code = backup_source_open(&source, backup);
    if (code == CONCLAVE_OK) {
        code = bounded_file_read_line(source.file, line);
        (void)fclose(source.file);
    }
    *head = mailer_parse(&cli->scope, buffer_slice(line));
    return code == CONCLAVE_OK ? 0 : cli_error(cli, code, "", "%s cannot be read", backup);
}

int offsite_fetch(struct cli *cli, struct answer sources, const char **backup, struct answer *all)
{
    *all = words_list(&cli->scope);
    if (answer_count(sources, "") == 1) {
        return fetch_source(cli, answer_text(sources, "0"), backup, *all);
    }
    struct answer newest = answer_borrow(&cli->scope, nullptr);
    answer_foreach (source, sources, "") {
        const char *local = nullptr;
        struct answer head;
        TRY(fetch_source(cli, answer_text(source, ""), &local, *all));
        TRY(read_head(cli, local, &head));
        if (source_index > 0 && !answer_is(head, "cluster", answer_text(newest, "cluster"))) {
            return cli_usage(cli, "%s and %s are backups of different clusters",
                             answer_text(sources, "0"), answer_text(source, ""));
        }
        if (source_index == 0 || answer_u64(head, "to") > answer_u64(newest, "to")) {
            newest = head;
            *backup = local;
        }
    }
    return cli->scope.failed ? cli_no_memory(cli) : 0;
}

int offsite_fetch_own(struct cli *cli, const char **backup, struct answer *all)
{
    *all = words_list(&cli->scope);
    struct fetch fetch = {.cli = cli, .all = *all};
    struct host host;
    const char *name = args_text(&cli->args, "name");
    if (name == NULL && assembly_names(cli).count != 1) {
        return cli_usage(cli, "name a backup or a remote, or with --name an assembly of this host");
    }
    TRY(assembly_open(cli, name != NULL ? name : assembly_only_name(cli), &host));
    const char *text =
        host_read_untrusted(cli, host_path(cli, host.places.mail_state, OFFSITE_SETTING));
    struct answer setting = mailer_parse(&cli->scope, slice_of_text(text == NULL ? "" : text));
    const char *problem = answer_has(setting, "remote")
                              ? rclone_open_setting(&fetch.rclone, setting)
                              : "this assembly has no off-site copy, or you are not root";
    return problem == NULL
               ? fetch_newest(&fetch, host.cluster, backup)
               : cli_error(cli, CONCLAVE_CONFIG, "name a backup or a remote", "%s", problem);
}

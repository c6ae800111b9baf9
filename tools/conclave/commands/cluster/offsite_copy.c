/* Copies a chain to its folder of a remote. See offsite.h.
 *
 * The happy path is: prepare the key -> check that the folder's last part and key are ours -> add
 * the missing boxes and parts -> replace the private part and `latest` -> write the labels. If the
 * folder has other contents, because this host is back from a snapshot or the store has damaged a
 * file, the chain moves on to a new folder. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "commands/cluster/offsite.h"
#include "commands/cluster/offsite_key.h"
#include "proof/backup/backup_private.h"
#include "services/mailer/records_fetch.h"
#include "shared/hidden/key_shares.h"
#include "shared/hosts/host.h"
#include "shell/files/directory.h"
#include "shell/frame/warnings.h"

#define OLD_ID_FILE "copy-id" /* beside the parts, if 1.1.0 has copied them */
#define ONLY_PARTS  "--include=/[0-9][0-9][0-9][0-9][0-9][0-9].backup"

struct copy {
    struct cli *cli;
    struct rclone rclone;
    const struct backup_parts *parts;
    struct offsite_key_wish wish; /* its directory is absolute, so that it is taken for no remote */
    struct offsite_key key;
    struct answer facts;
    uint64_t private_ms; /* the time of the private part; 0: there is no valid one */
    const char *target;  /* the folder as rclone gets it */
    bool differs;        /* the folder is not as this host has left it */
};

struct answer offsite_facts(struct scope *scope, const struct audit_summary *summary)
{
    const uint8_t *origin = summary->former_count > 0 ? summary->former[0] : summary->cluster_id;
    return answer_own(
        scope, json_pack("{s:s, s:s, s:s, s:s, s:s}", "origin",
                         scope_hex(scope, slice_of(origin, AUTH_CLUSTER_ID_BYTES)), "cluster",
                         scope_hex(scope, slice_of(summary->cluster_id, AUTH_CLUSTER_ID_BYTES)),
                         "restores", scope_number(scope, summary->former_count), "time",
                         scope_number(scope, summary->time_ms), "to",
                         scope_number(scope, summary->last_index)));
}

/* Leaves rclone->name NULL if the assembly has no remote, or if no mailer answers. */
static const char *open_setting(struct cli *cli, struct rclone *rclone)
{
    struct answer records;
    const char *problem = records_fetch(cli, &records);
    if (records.json == NULL) {
        return scope_format(&cli->scope, "cannot get the remote's login: %s", problem);
    }
    struct answer setting = answer_field(records, MIRROR_OFFSITE);
    return answer_has(setting, "remote") ? rclone_open_setting(rclone, setting) : NULL;
}

static const char *choose_folder(struct copy *copy)
{
    struct scope *scope = &copy->cli->scope;
    const char *problem = offsite_key_prepare(copy->cli, &copy->wish, &copy->key);
    if (problem != nullptr) {
        return problem;
    }
    copy->target = rclone_path(scope, copy->rclone.root, copy->key.folder);
    return rclone_use_password(&copy->rclone, rclone_path(scope, copy->target, OFFSITE_DATA),
                               copy->key.password);
}

/* Compares the checksum of the folder's last part, which depends on all earlier parts. Some stores
 * have no hashes, so rclone alone would take parts of equal size for equal. */
static const char *compare_last_part(struct copy *copy)
{
    struct rclone *rclone = &copy->rclone;
    const char *problem =
        rclone_run(rclone, "", "lsf", "--files-only", ONLY_PARTS, RCLONE_DECRYPTED);
    /* S3 has no folders, so there only a missing bucket makes the listing fail. */
    rclone_prepare_upload(rclone, problem == NULL);
    unsigned last = 0;
    for (const char *line = rclone->output; line != NULL && *line != '\0';
         line = strchr(line + 1, '\n')) {
        unsigned number = (unsigned)strtoul(line, NULL, 10);
        last = number > last ? number : last;
    }
    if (problem != NULL || last == 0) {
        return rclone->is_missing ? NULL : problem;
    }
    char path[PATH_MAX];
    struct backup_parts own;
    struct codec_error error;
    problem = rclone_run(rclone, "", "cat", "--tail=80",
                         scope_format(rclone->scope, RCLONE_DECRYPTED BACKUP_PART_NAME, last));
    backup_parts_path(copy->parts, last, path);
    bool is_ours = backup_parts_open(&own, path, &error) == CONCLAVE_OK &&
                   strstr(rclone->output, own.sha256) != NULL;
    backup_parts_close(&own);
    copy->differs = problem == NULL && !is_ours;
    return copy->differs ? "the remote's folder has another chain" : problem;
}

/* Writes only if boxes are missing, because an interrupted write would lock the whole folder. */
static const char *send_key(struct copy *copy)
{
    struct rclone *rclone = &copy->rclone;
    const char *path = rclone_path(rclone->scope, copy->target, OFFSITE_KEY_SEALED);
    const char *problem = rclone_run(rclone, "", "cat", path);
    if (problem != nullptr && !rclone->is_missing) {
        return problem;
    }
    size_t size = strlen(rclone->output);
    /* Without the file, the host cannot tell whether it has forgotten a recipient of this key. */
    copy->differs = size == 0 ? !copy->key.is_new
                              : strncmp(rclone->output, copy->key.boxes, size) != 0;
    if (copy->differs) {
        return "the remote's folder has another key";
    }
    return copy->key.boxes[size] == '\0' ? nullptr
                                         : rclone_run(rclone, copy->key.boxes, "rcat", path);
}

static const char *send_parts(struct copy *copy)
{
    return rclone_run(&copy->rclone, "", "copy", "--immutable", "--size-only", "--copy-links",
                      ONLY_PARTS, copy->wish.directory, RCLONE_DECRYPTED);
}

/* Compares all parts with the store's hashes, if it has any. */
static const char *check_parts(struct copy *copy)
{
    const char *problem = rclone_run(&copy->rclone, "", "cryptcheck", "--one-way", "--copy-links",
                                     ONLY_PARTS, copy->wish.directory, RCLONE_DECRYPTED);
    if (problem == nullptr || copy->rclone.lacks_hashes) {
        return nullptr;
    }
    /* rclone 1.60 crashes there if it cannot read a file's header. A download finds the reason. */
    return copy->rclone.is_damaged
               ? problem
               : rclone_run(&copy->rclone, "", "cat", "--discard", ONLY_PARTS, RCLONE_DECRYPTED);
}

static const char *send_changing_files(struct copy *copy)
{
    struct scope *scope = &copy->cli->scope;
    const char *names = BACKUP_PARTS_LATEST;
    if (copy->private_ms != 0) {
        names = scope_join(scope, "\n", names, BACKUP_PRIVATE_NAME);
    }
    if (access(scope_format(scope, "%s/" KEY_SHARES_BACKUP_FILE, copy->wish.directory), F_OK) ==
        0) {
        names = scope_join(scope, "\n", names, KEY_SHARES_BACKUP_FILE);
    }
    return rclone_run(&copy->rclone, names, "copy", "--no-check-dest", "--files-from=-",
                      copy->wish.directory, RCLONE_DECRYPTED);
}

static const char *send_json(struct copy *copy, struct answer value, const char *path)
{
    const char *text = scope_own(value.scope, json_dumps(value.json, JSON_INDENT(2)), free);
    return text == NULL ? strerror(ENOMEM) : rclone_run(&copy->rclone, text, "rcat", path);
}

static const char *send_labels(struct copy *copy)
{
    struct scope *scope = &copy->cli->scope;
    struct answer label = answer_own(scope, json_copy(copy->facts.json));
    static const char *const from_head[] = {"name", "part", "taken"};
    for (size_t i = 0; i < sizeof from_head / sizeof *from_head; i++) {
        (void)json_object_set(label.json, from_head[i],
                              json_object_get(copy->parts->head, from_head[i]));
    }
    (void)json_object_set_new(label.json, "private",
                              json_string(scope_number(scope, copy->private_ms)));
    const char *problem = send_json(copy, label, RCLONE_DECRYPTED OFFSITE_LABEL);
    return problem != nullptr
               ? problem
               : send_json(copy, copy->facts, rclone_path(scope, copy->target, OFFSITE_LABEL));
}

static const char *send_chain(struct copy *copy)
{
    static const char *(*const steps[])(struct copy *) = {
        choose_folder, compare_last_part,   send_key,   send_parts,
        check_parts,   send_changing_files, send_labels};
    const char *problem = NULL;
    for (size_t i = 0; i < sizeof steps / sizeof *steps && problem == NULL; i++) {
        problem = steps[i](copy);
    }
    return problem;
}

/* Lists the folders with plain parts of this cluster, or of one that it was restored from. */
static const char *find_plain(struct rclone *rclone, const struct audit_summary *summary,
                              const char **plain)
{
    struct scope *scope = rclone->scope;
    struct builder clusters = builder_begin(scope);
    builder_add(&clusters, scope_hex(scope, slice_of(summary->cluster_id, AUTH_CLUSTER_ID_BYTES)));
    for (size_t i = 0; i < summary->former_count; i++) {
        builder_add_item(&clusters, ",",
                         scope_hex(scope, slice_of(summary->former[i], AUTH_CLUSTER_ID_BYTES)));
    }
    const char *problem = rclone_run(
        rclone, "", "lsf", "--recursive", "--max-depth=2", "--files-only",
        scope_format(scope, "--include=/{%s}-*/000001.backup", clusters.text), rclone->root);
    struct builder folders = builder_begin(scope);
    for (const char *line = rclone->output; *line != '\0'; line += strspn(line, "\n")) {
        builder_add_item(&folders, ", ", scope_copy(scope, slice_of(line, strcspn(line, "/\n"))));
        line += strcspn(line, "\n");
    }
    if (folders.size > 0 && !rclone_is_encrypted(rclone)) {
        *plain = scope_safe(scope, folders.text);
    }
    return problem;
}

static bool was_copied(struct cli *cli, const struct backup_parts *parts)
{
    return access(host_path(cli, parts->directory, OFFSITE_KEY_LOCAL), F_OK) == 0 ||
           access(host_path(cli, parts->directory, OLD_ID_FILE), F_OK) == 0;
}

const char *offsite_copy(struct cli *cli, const struct backup_parts *parts,
                         const struct audit_summary *summary, const struct backup_access *access,
                         const char **plain)
{
    struct scope *scope = &cli->scope;
    struct answer facts = offsite_facts(scope, summary);
    struct copy copy = {.cli = cli,
                        .rclone = rclone_open(cli, args_text(&cli->args, "copy-to")),
                        .parts = parts,
                        .wish = {.directory = directory_absolute_path(scope, parts->directory),
                                 .cluster = answer_text(facts, "cluster"),
                                 .restorers = access->restorers},
                        .facts = facts,
                        .private_ms = access->state >= PRIVATE_OUTDATED ? access->part.time_ms : 0};
    const char *problem = copy.rclone.name == NULL ? open_setting(cli, &copy.rclone) : NULL;
    if (problem != NULL || copy.rclone.name == NULL) {
        /* Silent mailers are reported elsewhere. They matter here if the chain has been copied. */
        return copy.rclone.name != NULL || was_copied(cli, parts) ? problem : NULL;
    }
    copy.wish.remote = copy.rclone.name;
    problem = send_chain(&copy);
    if (copy.differs || copy.rclone.is_damaged) {
        warnings_now(cli,
                     "the folder %s is missing, or has other or damaged files: starting a new one",
                     copy.key.folder);
        copy.wish.needs_new = true;
        problem = send_chain(&copy);
    }
    if (problem == nullptr) {
        problem = find_plain(&copy.rclone, summary, plain);
    }
    if (problem == NULL && !cli->output.json && !cli->output.quiet) {
        output_field(&cli->output, "copied to",
                     rclone_path(scope, copy.rclone.name, copy.key.folder));
    }
    return problem == NULL ? "" : problem;
}

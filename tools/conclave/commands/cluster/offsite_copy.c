/* Copies a chain to its folder of a remote. See offsite.h.
 *
 * The happy path is: check that the folder's last part is ours -> add the missing parts -> replace
 * the private part and `latest` -> write the label. If the folder has other parts, because this
 * host is back from a snapshot or the store has damaged one, the chain moves on to a new folder. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "commands/cluster/offsite.h"
#include "common/base/whole_file.h"
#include "proof/backup/backup_private.h"
#include "services/mailer/records_fetch.h"
#include "shared/hidden/key_shares.h"
#include "shared/hosts/host.h"
#include "shell/files/directory.h"
#include "shell/frame/warnings.h"

#define ID_FILE    "copy-id" /* beside the parts: the random number that names their folder */
#define ONLY_PARTS "--include=/[0-9][0-9][0-9][0-9][0-9][0-9].backup"

struct copy {
    struct cli *cli;
    struct rclone rclone;
    const struct backup_parts *parts;
    const char *directory; /* absolute, so that rclone cannot take it for a remote */
    struct answer label;
    const char *id_path;
    const char *folder; /* below the remote's root */
    const char *target; /* the folder as rclone gets it */
    bool differs;       /* the folder has a part that the chain does not have */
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

/* The name depends on the inode of ID_FILE, so that a duplicate of the directory gets another. */
static const char *choose_folder(struct copy *copy)
{
    struct scope *scope = &copy->cli->scope;
    const char *id = copy->differs ? NULL : host_read(copy->cli, copy->id_path);
    struct stat file;
    bool is_stored = id != NULL;
    if (!is_stored) {
        id = scope_format(scope, "%08x%08x\n", randombytes_random(), randombytes_random());
        is_stored = whole_file_write(copy->id_path, slice_of_text(id), 0600, WHOLE_FILE_REPLACE);
    }
    if (!is_stored || stat(copy->id_path, &file) != 0) {
        return scope_format(scope, "%s cannot be written: %s", copy->id_path, strerror(errno));
    }
    copy->folder = scope_format(scope, "%s-%016llx", answer_text(copy->label, "cluster"),
                                strtoull(id, NULL, 16) ^ file.st_ino);
    copy->target = rclone_path(scope, copy->rclone.root, copy->folder);
    return NULL;
}

/* Compares the checksum of the folder's last part, which depends on all earlier parts. Some stores
 * have no hashes, so rclone alone would take parts of equal size for equal. */
static const char *compare_last_part(struct copy *copy)
{
    struct rclone *rclone = &copy->rclone;
    const char *problem = rclone_run(rclone, "", "lsf", "--files-only", ONLY_PARTS, copy->target);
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
                         scope_format(rclone->scope, "%s/" BACKUP_PART_NAME, copy->target, last));
    backup_parts_path(copy->parts, last, path);
    bool is_ours = backup_parts_open(&own, path, &error) == CONCLAVE_OK &&
                   strstr(rclone->output, own.sha256) != NULL;
    backup_parts_close(&own);
    copy->differs = problem == NULL && !is_ours;
    return copy->differs ? "the remote's folder has another chain" : problem;
}

static const char *send_parts(struct copy *copy)
{
    const char *problem = rclone_run(&copy->rclone, "", "copy", "--immutable", "--checksum",
                                     "--copy-links", ONLY_PARTS, copy->directory, copy->target);
    copy->differs = problem != NULL && strstr(problem, "immutable file modified") != NULL;
    return problem;
}

static const char *send_changing_files(struct copy *copy)
{
    struct scope *scope = &copy->cli->scope;
    const char *names = BACKUP_PARTS_LATEST;
    if (answer_u64(copy->label, "private") != 0) {
        names = scope_join(scope, "\n", names, BACKUP_PRIVATE_NAME);
    }
    if (access(scope_format(scope, "%s/" KEY_SHARES_BACKUP_FILE, copy->directory), F_OK) == 0) {
        names = scope_join(scope, "\n", names, KEY_SHARES_BACKUP_FILE);
    }
    return rclone_run(&copy->rclone, names, "copy", "--no-check-dest", "--files-from=-",
                      copy->directory, copy->target);
}

static const char *send_label(struct copy *copy)
{
    struct scope *scope = &copy->cli->scope;
    static const char *const from_head[] = {"name", "part", "taken"};
    for (size_t i = 0; i < sizeof from_head / sizeof *from_head; i++) {
        (void)json_object_set(copy->label.json, from_head[i],
                              json_object_get(copy->parts->head, from_head[i]));
    }
    const char *text = scope_own(scope, json_dumps(copy->label.json, JSON_INDENT(2)), free);
    return text == NULL ? strerror(ENOMEM)
                        : rclone_run(&copy->rclone, text, "rcat",
                                     rclone_path(scope, copy->target, OFFSITE_LABEL));
}

static const char *send_chain(struct copy *copy)
{
    static const char *(*const steps[])(struct copy *) = {
        choose_folder, compare_last_part, send_parts, send_changing_files, send_label};
    const char *problem = NULL;
    for (size_t i = 0; i < sizeof steps / sizeof *steps && problem == NULL; i++) {
        problem = steps[i](copy);
    }
    return problem;
}

const char *offsite_copy(struct cli *cli, const struct backup_parts *parts,
                         const struct audit_summary *summary, uint64_t private_ms)
{
    struct scope *scope = &cli->scope;
    struct copy copy = {.cli = cli,
                        .rclone = rclone_open(cli, args_text(&cli->args, "copy-to")),
                        .parts = parts,
                        .directory = directory_absolute_path(scope, parts->directory),
                        .label = offsite_facts(scope, summary),
                        .id_path = host_path(cli, parts->directory, ID_FILE)};
    const char *problem = copy.rclone.name == NULL ? open_setting(cli, &copy.rclone) : NULL;
    if (problem != NULL || copy.rclone.name == NULL) {
        /* Silent mailers are reported elsewhere. They matter here if the chain has been copied. */
        return copy.rclone.name != NULL || access(copy.id_path, F_OK) == 0 ? problem : NULL;
    }
    (void)json_object_set_new(copy.label.json, "private",
                              json_string(scope_number(scope, private_ms)));
    problem = send_chain(&copy);
    if (copy.differs) {
        warnings_now(cli, "the folder %s has other or damaged parts: starting a new one",
                     copy.folder);
        problem = send_chain(&copy);
    }
    if (problem == NULL && !cli->output.json && !cli->output.quiet) {
        output_field(&cli->output, "copied to", rclone_path(scope, copy.rclone.name, copy.folder));
    }
    return problem == NULL ? "" : problem;
}

/* See backup_next.h. */
#include "commands/cluster/backup_next.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "commands/proof/export_lines.h"
#include "shared/receipts/tlog_ask.h"

#define HINT_ANEW "keep this directory, and start a new backup in another one"

/* --- The directory --- */

/* Syncs the parent of a new directory, to make its name durable. An unreadable parent is not an
 * error. */
static bool sync_parent(int directory)
{
    int parent = openat(directory, "..", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (parent < 0) {
        return errno == EACCES;
    }
    bool synced = fsync(parent) == 0 || errno == EINVAL || errno == ENOTSUP;
    return close(parent) == 0 && synced;
}

static int lock_directory(struct cli *cli, struct backup_next *next, const char *directory)
{
    bool made = mkdir(directory, 0700) == 0;
    if (made || errno == EEXIST) {
        next->lock = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    }
    if (next->lock < 0 && errno == ENOTDIR) {
        return cli_error(cli, CONCLAVE_USAGE, "name a new directory, or one with earlier parts",
                         "%s is not a directory, which --incremental needs", directory);
    }
    if (next->lock < 0 || (made && !sync_parent(next->lock))) {
        return cli_error(cli, CONCLAVE_IO, "", "the directory %s cannot be made or opened: %s",
                         directory, strerror(errno));
    }
    /* Ignore other errors: some file systems cannot lock a directory. Even without the lock, a new
     * part never overwrites an existing one. */
    if (flock(next->lock, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) {
        return cli_error(cli, CONCLAVE_BUSY, "wait until it has finished",
                         "another process is writing a backup to %s", directory);
    }
    return 0;
}

int backup_next_open(struct cli *cli, struct backup_next *next, const char *directory)
{
    ASSERT(cli != NULL && next != NULL && directory != NULL);
    struct codec_error error = {.text = ""};
    *next = (struct backup_next){.lock = -1};
    TRY(lock_directory(cli, next, directory));
    enum conclave_code code = backup_parts_continue(&next->earlier, directory, &error);
    if (code != CONCLAVE_OK) {
        return cli_error(cli, code,
                         code == CONCLAVE_IO ? ""
                                             : "put the file back from a copy, or start a new "
                                               "backup in another directory",
                         "%s: %s", directory, error.text);
    }
    if (next->earlier.count == BACKUP_PARTS_MAX) {
        return cli_error(cli, CONCLAVE_LIMIT_REACHED, HINT_ANEW,
                         "%s has %u parts, which is the maximum", directory, BACKUP_PARTS_MAX);
    }
    next->number = next->earlier.count + 1;
    next->first = answer_u64(answer_borrow(&cli->scope, next->earlier.head), "to") + 1;
    next->leaves = answer_u64(answer_borrow(&cli->scope, next->earlier.end), "leaves");
    backup_parts_path(&next->earlier, next->number, next->path);
    return 0;
}

int backup_next_finish(struct cli *cli, const struct backup_next *next)
{
    return backup_parts_write_latest(&next->earlier, next->number)
               ? 0
               : cli_error(cli, CONCLAVE_IO, "",
                           "%s is saved, but the file \"" BACKUP_PARTS_LATEST
                           "\" beside it cannot be written: %s",
                           next->path, strerror(errno));
}

void backup_next_close(struct backup_next *next)
{
    backup_parts_close(&next->earlier);
    if (next->lock >= 0) {
        (void)close(next->lock);
    }
}

/* --- The history --- */

/* Asks for the root of the first `leaves` leaves. Sets it to "" if the log has fewer. */
static int ask_root(struct cli *cli, uint64_t leaves, const char **root)
{
    struct tlog_proof proof;
    enum conclave_code code = tlog_prove(cli, UINT64_MAX, leaves, leaves, &proof);
    *root = code == CONCLAVE_OK
                ? scope_hex(&cli->scope, slice_of(proof.root.bytes, MERKLE_HASH_BYTES))
                : "";
    if (cli->scope.failed) {
        return cli_no_memory(cli);
    }
    return code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND
               ? 0
               : cli_error(cli, code, NULL, "cannot get the root of the log: %s",
                           conclave_code_text(code));
}

/* Checks that the cluster's log, up to the last entry of the earlier parts, has exactly the leaves
 * of those parts. */
static int check_leaves(struct cli *cli, const struct backup_next *next)
{
    const char *root;
    uint64_t index = 0; /* the log entry that has the first leaf after the earlier parts */
    TRY(ask_root(cli, next->leaves, &root));
    TRY(export_find_entry(cli, next->leaves, &index));
    if (root[0] != '\0' &&
        strcmp(root, answer_text(answer_borrow(&cli->scope, next->earlier.end), "root")) == 0 &&
        (index == 0 || index >= next->first)) {
        return 0;
    }
    struct codec_error error = {.text = ""};
    enum conclave_code code = backup_parts_check(&next->earlier, next->earlier.count, &error);
    if (code != CONCLAVE_OK) {
        return cli_error(cli, code, HINT_ANEW, "%s: %s", next->earlier.directory, error.text);
    }
    return cli_error(cli, CONCLAVE_NOT_PROVEN,
                     "keep this directory as evidence, and start a new backup in another one",
                     "the cluster has another history than the backup in %s: their logs differ at "
                     "or before entry %" PRIu64,
                     next->earlier.directory, next->first - 1);
}

int backup_next_check(struct cli *cli, const struct backup_next *next, struct answer cluster)
{
    ASSERT(cli != NULL && next != NULL && cluster.json != NULL);
    const struct backup_parts *earlier = &next->earlier;
    const char *id = answer_text(cluster, "cluster");
    const char *earlier_id = answer_text(answer_borrow(cluster.scope, earlier->head), "cluster");
    if (earlier->count == 0) {
        return 0;
    }
    if (strcmp(id, earlier_id) != 0) {
        return cli_error(cli, CONCLAVE_WRONG_CLUSTER, HINT_ANEW,
                         "%s has a backup of the cluster %.32s, but these nodes belong to %s%s",
                         earlier->directory, earlier_id, id,
                         answer_has(cluster, "restored") ? ", which was restored from a backup"
                                                         : "");
    }
    if (answer_u64(cluster, "index") < next->first - 1) {
        return cli_error(cli, CONCLAVE_NOT_PROVEN,
                         cli->stale
                             ? "ask a more current node"
                             : "the cluster has lost entries: keep this directory, and start "
                               "a new backup in another one",
                         "the backup in %s has the log up to entry %" PRIu64
                         ", but the node only up to entry %" PRIu64,
                         earlier->directory, next->first - 1, answer_u64(cluster, "index"));
    }
    return check_leaves(cli, next);
}

/* --- Lines --- */

/* Adds the fields of `more` to `line`. Takes ownership of `more`. */
static int add_members(struct cli *cli, json_t *line, json_t *more)
{
    return json_object_update_new(line, more) == 0 ? 0 : cli_no_memory(cli);
}

int backup_next_link(struct cli *cli, const struct backup_next *next, json_t *head)
{
    return add_members(cli, head,
                       json_pack("{s:o, s:s}", "part", json_sprintf("%u", next->number), "previous",
                                 next->earlier.sha256));
}

int backup_next_mark_end(struct cli *cli, uint64_t leaves, json_t *end)
{
    const char *root;
    TRY(ask_root(cli, leaves, &root));
    if (root[0] == '\0') {
        return cli_error(cli, CONCLAVE_NOT_FOUND, "run the command again",
                         "the node that answers now lacks the last entries of the backup");
    }
    return add_members(
        cli, end,
        json_pack("{s:o, s:s}", "leaves", json_sprintf("%" PRIu64, leaves), "root", root));
}

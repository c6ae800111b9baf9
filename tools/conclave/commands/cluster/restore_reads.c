/* See restore_reads.h. The later backups are searched and not verified, because the usual reason to
 * restore an older one is that they are damaged. */
#include "commands/cluster/restore_reads.h"

#include <string.h>

#include "common/base/bounded_file.h"
#include "proof/backup/backup_source.h"
#include "shared/receipts/audit_source.h"
#include "shell/files/directory.h"
#include "shell/files/kept_file.h"

/* No text of a member matches this, because JSON escapes the quotation marks in a string. */
#define CLOSES "\"reads\":\"members\""

static struct answer parse(struct scope *scope, const struct buffer *line)
{
    char problem[BOUNDS_PROBLEM_BYTES];
    json_t *json = backup_line_check(buffer_slice(line), problem)
                       ? json_loadb((const char *)line->data, line->size, 0, nullptr)
                       : nullptr;
    return json == nullptr ? answer_borrow(scope, nullptr) : answer_own(scope, json);
}

static bool closes_later(const char *path, struct answer cluster, uint64_t end_index)
{
    FILE *file = fopen(path, "rbe");
    if (file == nullptr) {
        return false;
    }
    struct buffer line;
    buffer_init(&line, BACKUP_LINE_BYTES_MAX);
    struct answer head = bounded_file_read_line(file, &line) == CONCLAVE_OK
                             ? parse(cluster.scope, &line)
                             : answer_borrow(cluster.scope, nullptr);
    bool is_later = answer_is(head, "cluster", answer_text(cluster, "cluster")) &&
                    answer_u64(head, "to") > end_index;
    bool closes = false;
    while (is_later && !closes && bounded_file_read_line(file, &line) == CONCLAVE_OK) {
        closes = strstr((const char *)line.data, CLOSES) != nullptr &&
                 answer_u64(parse(cluster.scope, &line), "index") > end_index;
    }
    buffer_close(&line);
    (void)fclose(file);
    return closes;
}

static int search(struct cli *cli, const char *directory, struct answer cluster, uint64_t end_index)
{
    struct directory files;
    bool is_listed = directory_read(&cli->scope, directory, nullptr, &files);
    for (size_t i = 0; is_listed && i < files.count; i++) {
        const char *path = scope_format(&cli->scope, "%s/%s", directory, files.names[i]);
        if (kept_name_ends(path, ".backup") && closes_later(path, cluster, end_index)) {
            return cli_error(cli, CONCLAVE_WRONG_STAGE,
                             "restore the later backup. If you cannot, move it away, and let only "
                             "members read before anybody can reach the restored cluster",
                             "nothing was restored, because anybody could read the group again, "
                             "and the later backup %s makes it private",
                             path);
        }
    }
    return 0;
}

int restore_reads_check(struct cli *cli, struct audit *audit, const char *backup,
                        const char *own_parts)
{
    struct audit_summary end;
    audit_summary(audit, &end);
    struct source *source = audit_source(&cli->scope, audit);
    if (source == nullptr) {
        return cli_no_memory(cli);
    }
    struct answer cluster = source_ask(source, "cluster.get");
    if (cluster.json == nullptr) {
        return cli_error(cli, source->code, "", "cannot read the settings of the backup");
    }
    if (answer_is(cluster, "reads", "members")) {
        return 0;
    }
    size_t size = (size_t)(strrchr(backup, '/') - backup);
    const char *beside = size == 0 ? "/" : scope_copy(&cli->scope, slice_of(backup, size));
    TRY(search(cli, beside, cluster, end.last_index));
    return own_parts == nullptr ? 0 : search(cli, own_parts, cluster, end.last_index);
}

/* See backup.h. */
#include "client/trouble/backup.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "client/trouble/report.h"
#include "common/base/clock.h"
#include "common/base/numbers.h"

#define METRICS_BYTES   2048u
#define OVERDUE_HOURS   12u
#define STATUS_UNSIGNED 8u /* the last entries were not signed yet; the backup can be restored */

/* Returns the value in the line that begins with `name`, or `otherwise`. */
static uint64_t find_metric(const char *text, const char *name, uint64_t otherwise)
{
    const char *line = strstr(text, name);
    const char *value = line == NULL ? NULL : strchr(line, ' '); /* after the labels */
    uint64_t number = value == NULL ? otherwise : strtoull(value, NULL, 10);
    return number > UINT32_MAX ? otherwise : number;
}

/* Copies the rest of the line that begins with `start`. A cut text ends with "...". */
static void find_comment(const char *text, const char *start,
                         char rest[LIMIT_HOST_DETAIL_BYTES + 1])
{
    const char *line = strstr(text, start);
    line = line == NULL ? "" : line + strlen(start);
    int size = (int)strcspn(line, "\n");
    if (snprintf(rest, LIMIT_HOST_DETAIL_BYTES + 1, "%.*s", size, line) >
        (int)LIMIT_HOST_DETAIL_BYTES) {
        memset(rest + LIMIT_HOST_DETAIL_BYTES - 3, '.', 3);
    }
}

bool trouble_backup_read(const char *path, struct trouble_backup *backup)
{
    char text[METRICS_BYTES + 1] = "";
    *backup = (struct trouble_backup){.has_failed = false};
    /* The file belongs to another user, who could make it a link or a pipe. */
    int file = open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    if (file < 0) {
        return errno == ENOENT;
    }
    ssize_t size = read(file, text, METRICS_BYTES);
    (void)close(file);
    uint64_t status = find_metric(text, "\nconclave_backup_verify_status", 1);
    backup->has_failed = status != 0 && status != STATUS_UNSIGNED;
    backup->saved_ms = find_metric(text, "\nconclave_backup_saved_timestamp_seconds", 0) * 1000;
    backup->lacks_private = find_metric(text, "\nconclave_backup_private_outdated", 0) != 0;
    backup->is_copied = find_metric(text, "\nconclave_backup_copy_failed", 1) == 0;
    find_comment(text, TROUBLE_COPY_PROBLEM, backup->copy_problem);
    find_comment(text, TROUBLE_PLAIN_COPIES, backup->plain_copies);
    return size >= 0;
}

bool trouble_backup_report(struct conclave_client *client, const char *path, const char *key_path,
                           uint64_t hours)
{
    struct trouble_backup backup;
    struct stat key;
    if (!trouble_backup_read(path, &backup) || stat(key_path, &key) != 0) {
        return false;
    }
    uint64_t since_ms = backup.saved_ms != 0 ? backup.saved_ms : (uint64_t)key.st_mtime * 1000;
    bool is_old = clock_wall_ms(&clock_system) > since_ms + (hours + OVERDUE_HOURS) * HOUR_MS;
    const char *state = backup.has_failed                ? "failed"
                        : is_old                         ? "old"
                        : backup.copy_problem[0] != '\0' ? "uncopied"
                        : backup.lacks_private           ? "incomplete"
                        : backup.plain_copies[0] != '\0' ? "unencrypted"
                                                         : "ok";
    const char *detail = strcmp(state, "unencrypted") == 0 ? backup.plain_copies
                                                           : backup.copy_problem;
    return trouble_report(client,
                          &(struct trouble_report){"backup", state, backup.saved_ms, detail});
}

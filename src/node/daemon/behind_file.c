/* See behind_file.h. */
#include "node/daemon/behind_file.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <utime.h>

#include "common/base/logger.h"
#include "common/base/state_version.h"

/* Longer than a host takes to restart, while the other nodes go on with the log. */
constexpr uint64_t AWAY_MAX_MS = 60 * 60 * 1000;

/* Returns 0 unless the file has a time for this program's version. */
static uint64_t read_time_ms(const char *path)
{
    char line[64];
    FILE *file = fopen(path, "re");
    if (file == nullptr) {
        return 0;
    }
    const bool has_line = fgets(line, sizeof line, file) != nullptr;
    (void)fclose(file);
    char *rest = line;
    if (!has_line || strtoull(line, &rest, 10) != STATE_VERSION_MAX) {
        return 0;
    }
    const uint64_t time_ms = strtoull(rest, &rest, 10);
    return strcmp(rest, "\n") == 0 ? time_ms : 0;
}

static bool write_time(const char *path, uint64_t time_ms)
{
    FILE *file = fopen(path, "we");
    if (file == nullptr) {
        return false;
    }
    const bool is_written = fprintf(file, "%u %" PRIu64 "\n", STATE_VERSION_MAX, time_ms) > 0;
    return fclose(file) == 0 && is_written;
}

static bool is_left_over(const char *path, uint64_t last_entry_ms)
{
    struct stat status;
    return stat(path, &status) != 0 ||
           (uint64_t)status.st_mtime * 1000 + AWAY_MAX_MS < last_entry_ms;
}

uint64_t behind_file_since_ms(const char *data_dir, uint64_t now_ms, uint64_t last_entry_ms)
{
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/behind", data_dir);
    const uint64_t since_ms = read_time_ms(path);
    if (since_ms != 0 && since_ms <= now_ms && !is_left_over(path, last_entry_ms)) {
        return since_ms;
    }
    if (!write_time(path, now_ms)) {
        LOG_WARN("cannot note that the cluster is behind: a restart postpones its alert",
                 FIELD_TEXT("path", path), FIELD_TEXT("why", strerror(errno)));
    }
    return now_ms;
}

void behind_file_touch(const char *data_dir)
{
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/behind", data_dir);
    if (utime(path, nullptr) != 0 && errno != ENOENT) {
        LOG_DEBUG("cannot note that the cluster is still behind", FIELD_TEXT("path", path),
                  FIELD_TEXT("why", strerror(errno)));
    }
}

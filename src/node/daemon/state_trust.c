/* See state_trust.h. */
#include "node/daemon/state_trust.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "common/base/logger.h"
#include "common/base/whole_file.h"
#include "common/kv/kv_lmdb.h"

#define TRUST_FILE  "TRUST"
#define TRUST_CLEAN "clean\n"
#define TRUST_OWN   TRUST_CLEAN "node %" PRIu64 "\n"
#define TRUST_BYTES 64u

static bool trust_is(const char *directory, const char *wanted)
{
    ASSERT(directory != NULL);
    char path[PATH_MAX], text[TRUST_BYTES];
    (void)snprintf(path, sizeof path, "%s/" TRUST_FILE, directory);
    int file = open(path, O_RDONLY | O_CLOEXEC);
    if (file < 0) {
        return false;
    }
    ssize_t size = read(file, text, sizeof text);
    return close(file) == 0 && size > 0 && slice_is_text(slice_of(text, (size_t)size), wanted);
}

bool state_trust_holds(const char *directory, uint64_t node_id)
{
    char own[TRUST_BYTES];
    (void)snprintf(own, sizeof own, TRUST_OWN, node_id);
    return trust_is(directory, own) || trust_is(directory, TRUST_CLEAN);
}

enum conclave_code state_trust_withdraw(const char *directory)
{
    ASSERT(directory != NULL);
    int folder = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (folder < 0) {
        return CONCLAVE_IO;
    }
    bool removed = (unlinkat(folder, TRUST_FILE, 0) == 0 || errno == ENOENT) && fsync(folder) == 0;
    return close(folder) == 0 && removed ? CONCLAVE_OK : CONCLAVE_IO;
}

static enum conclave_code delete_files(DIR *entries, bool *wiped)
{
    const struct dirent *entry;
    while ((errno = 0, entry = readdir(entries)) != NULL) {
        if (strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0) {
            continue;
        }
        if (unlinkat(dirfd(entries), entry->d_name, 0) != 0) {
            return CONCLAVE_IO;
        }
        *wiped = true;
    }
    return errno == 0 && fsync(dirfd(entries)) == 0 ? CONCLAVE_OK : CONCLAVE_IO;
}

enum conclave_code state_trust_wipe(const char *directory, bool *wiped)
{
    ASSERT(directory != NULL && wiped != NULL);
    *wiped = false;
    DIR *entries = opendir(directory);
    if (entries == NULL) {
        return CONCLAVE_IO;
    }
    enum conclave_code code = delete_files(entries, wiped);
    (void)closedir(entries);
    return code;
}

/* Writes TRUST, which also makes the name of the data file durable. A node works without it. */
static void grant(const char *directory, uint64_t node_id)
{
    char path[PATH_MAX], own[TRUST_BYTES];
    (void)snprintf(path, sizeof path, "%s/" TRUST_FILE, directory);
    (void)snprintf(own, sizeof own, TRUST_OWN, node_id);
    if (!trust_is(directory, own) &&
        !whole_file_write(path, slice_of_text(own), 0640, WHOLE_FILE_REPLACE)) {
        LOG_WARN("cannot write a file: the next start may rebuild the state",
                 FIELD_TEXT("file", path), FIELD_TEXT("why", strerror(errno)));
    }
}

enum conclave_code state_trust_open(const char *directory, uint64_t node_id, struct kv **kv)
{
    const bool trusted = state_trust_holds(directory, node_id);
    enum conclave_code code = trusted ? kv_lmdb_open(directory, 0, kv) : CONCLAVE_CORRUPT;
    if (code == CONCLAVE_CORRUPT) {
        bool wiped;
        TRY(state_trust_wipe(directory, &wiped));
        if (trusted) {
            LOG_WARN("the state is damaged: it is rebuilt from the log");
        } else if (wiped) {
            LOG_WARN(
                "the state on disk cannot be trusted (it was damaged, is another node's, or an "
                "earlier release did not stop cleanly): it is rebuilt from the log");
        }
        code = kv_lmdb_open(directory, 0, kv);
    }
    TRY(code);
    grant(directory, node_id);
    return CONCLAVE_OK;
}

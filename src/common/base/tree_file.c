/* See the header. */
#include "common/base/tree_file.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/logger.h"
#include "common/base/tree_meta.h"

/* If EARLY_EXITS processes in a row ended within EARLY_S seconds of opening a file, the file may
 * have crashed them. */
#define EARLY_S     60
#define EARLY_EXITS 3

#define MARK_MODE 0640
#define DATA_MODE 0640

/* Counts the processes in a row that ended soon after opening the data file. The marker file's
 * modification time is that of the last opening. The marker's file size stores the count before
 * that opening, and is at least EARLY_EXITS if damage is suspected. */
static off_t count_early_exits(int folder, const struct stat *data)
{
    struct stat mark;
    bool marked = fstatat(folder, TREE_FILE_MARK, &mark, 0) == 0;
    bool young = marked && data->st_mtime - mark.st_mtime < EARLY_S;
    bool doubted = marked && mark.st_size >= EARLY_EXITS;
    return young || doubted ? mark.st_size + 1 : 0;
}

static bool leave_mark(int folder, off_t young_deaths)
{
    int file = openat(folder, TREE_FILE_MARK, O_WRONLY | O_CREAT | O_CLOEXEC, MARK_MODE);
    bool left = file >= 0 && ftruncate(file, young_deaths) == 0 && futimens(file, NULL) == 0;
    return file >= 0 && close(file) == 0 && left;
}

static int open_folder(const char *directory)
{
    return open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
}

void tree_file_closes(const char *directory)
{
    ASSERT(directory != NULL);
    struct stat mark;
    int folder = open_folder(directory);
    if (folder < 0) {
        return; /* a leftover marker file only makes the next check take longer */
    }
    if (fstatat(folder, TREE_FILE_MARK, &mark, 0) == 0 && mark.st_size < EARLY_EXITS) {
        (void)unlinkat(folder, TREE_FILE_MARK, 0);
    }
    (void)close(folder);
}

static void mark_suspect(const char *directory)
{
    int folder = open_folder(directory);
    bool left = folder >= 0 && leave_mark(folder, EARLY_EXITS);
    if (!left || close(folder) != 0) {
        LOG_WARN("cannot mark a damaged file: the next start may not check all of it",
                 FIELD_TEXT("directory", directory), FIELD_I64("errno", errno));
    }
}

enum conclave_code tree_file_check_part(const char *directory, const struct tree_store *store,
                                        struct tree_place *place, uint64_t *bytes)
{
    ASSERT(directory != NULL);
    enum conclave_code code = tree_walk_part(store, place, bytes);
    if (code == CONCLAVE_CORRUPT) {
        mark_suspect(directory);
    }
    return code;
}

static enum conclave_code walk(int file, bool skips_large, bool *has_large)
{
    struct tree_found found;
    enum conclave_code code = tree_walk_whole(file, skips_large, &found);
    *has_large = found.has_large;
    if (code == CONCLAVE_OK && found.lost_pages > 0) {
        LOG_WARN("pages of a data file belong to nothing, probably by a flipped bit: their disk "
                 "space is wasted, and nothing is missing",
                 FIELD_U64("pages", found.lost_pages));
    }
    return code;
}

static enum conclave_code prepare_file(int folder, int file)
{
    struct stat status;
    if (fstat(file, &status) != 0) {
        return CONCLAVE_IO;
    }
    if (status.st_size == 0) {
        return tree_meta_make(file, TREE_FILE_PAGE_BYTES);
    }
    bool has_large = false;
    off_t young_deaths = count_early_exits(folder, &status);
    bool skips = young_deaths < EARLY_EXITS;
    TRY(walk(file, skips, &has_large));
    if (!has_large) {
        /* Remove a marker left from when the file was larger, or was wrongly suspected of
         * damage. */
        (void)unlinkat(folder, TREE_FILE_MARK, 0);
        return CONCLAVE_OK;
    }
    /* If the marker file cannot be written, repeated crashes would go unnoticed, so check the whole
     * file now. */
    bool marked = leave_mark(folder, skips ? young_deaths : 0);
    return marked || !skips ? CONCLAVE_OK : walk(file, false, &has_large);
}

enum conclave_code tree_file_prepare(int folder)
{
    int file = openat(folder, TREE_FILE_NAME, O_RDWR | O_CREAT | O_CLOEXEC, DATA_MODE);
    if (file < 0) {
        return errno == ENOSPC || errno == EDQUOT ? CONCLAVE_DISK_FULL : CONCLAVE_IO;
    }
    enum conclave_code code = prepare_file(folder, file);
    return close(file) != 0 && code == CONCLAVE_OK ? CONCLAVE_IO : code;
}

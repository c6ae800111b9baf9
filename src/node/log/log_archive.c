/* See log_archive.h. */
#include "node/log/log_archive.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <libgen.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>
#include <xxhash.h>

#include "common/base/file_owner.h"
#include "common/base/log_repeat.h"
#include "common/base/memory.h"
#include "common/base/sha256.h"
#include "node/log/little_endian.h"
#include "node/log/log_environment.h"
#include "node/log/log_record.h"

#define MAGIC           "conclave-archive"
#define MAGIC_BYTES     16u
#define VERSION         1u
#define HEAD_BYTES      56u
#define HEAD_COVERED    48u /* bytes of the header covered by its checksum */
#define PLACE_BYTES     8u
#define FILE_MODE       0640
#define FOLDER_MODE     0750
#define PART_PATH_BYTES (LOG_ARCHIVE_PATH_BYTES + 8u)

static_assert(SHA256_BYTES == LOG_ARCHIVE_HASH_BYTES, "one hash");

static enum conclave_code code_of_error(void)
{
    return log_environment_code(errno) == CONCLAVE_DISK_FULL ? CONCLAVE_DISK_FULL : CONCLAVE_IO;
}

enum conclave_code log_archive_path(const char *directory, const struct log_archive *archive,
                                    char path[LOG_ARCHIVE_PATH_BYTES])
{
    ASSERT(directory != NULL && archive != NULL && path != NULL);
    int size = snprintf(path, LOG_ARCHIVE_PATH_BYTES, "%s/../" LOG_ARCHIVE_NAME, directory,
                        archive->first, archive->last);
    return size > 0 && size < (int)LOG_ARCHIVE_PATH_BYTES ? CONCLAVE_OK : CONCLAVE_CONFIG;
}

static enum conclave_code read_at(int file, uint64_t offset, void *bytes, size_t size)
{
    size_t done = 0;
    while (done < size) {
        ssize_t got = pread(file, (uint8_t *)bytes + done, size - done, (off_t)(offset + done));
        if (got < 0 && errno != EINTR) {
            return CONCLAVE_IO;
        }
        if (got == 0) {
            return CONCLAVE_CORRUPT; /* the file is truncated */
        }
        done += got > 0 ? (size_t)got : 0;
    }
    return CONCLAVE_OK;
}

/* --- Writing --- */

struct writing {
    FILE *file;
    uint64_t offset; /* file offset of the next record */
};

static enum conclave_code write_entry(void *context, uint64_t index, const struct log_entry *entry)
{
    struct writing *writing = context;
    uint8_t head[LOG_RECORD_HEAD_BYTES];
    const struct log_record record = {
        .type = (uint8_t)entry->type, .term = entry->term, .data = entry->data};
    log_record_write_head(head, index, &record);
    writing->offset += sizeof head + entry->data.size;
    bool written = fwrite(head, sizeof head, 1, writing->file) == 1 &&
                   (entry->data.size == 0 ||
                    fwrite(entry->data.data, entry->data.size, 1, writing->file) == 1);
    return written ? CONCLAVE_OK : code_of_error();
}

/* Writes the table of the records' offsets. Reads the sizes back from the file, so that memory use
 * does not grow with the number of records. */
static enum conclave_code write_table(struct writing *writing, uint64_t count)
{
    uint8_t bytes[PLACE_BYTES];
    uint64_t place = HEAD_BYTES;
    enum conclave_code code = fflush(writing->file) == 0 ? CONCLAVE_OK : code_of_error();
    for (uint64_t i = 0; i < count && code == CONCLAVE_OK; i++) {
        store_le64(bytes, place);
        if (fwrite(bytes, sizeof bytes, 1, writing->file) != 1) {
            return code_of_error();
        }
        code = read_at(fileno(writing->file), place, bytes, sizeof bytes);
        uint64_t data_size = load_le64(bytes) >> 32; /* bytes 4 to 7 of the record's header */
        place += LOG_RECORD_HEAD_BYTES + data_size;
    }
    if (code == CONCLAVE_OK && place != writing->offset) {
        code = CONCLAVE_CORRUPT;
    }
    store_le64(bytes, place);
    return code != CONCLAVE_OK || fwrite(bytes, sizeof bytes, 1, writing->file) == 1
               ? code
               : code_of_error();
}

static void make_head(uint8_t head[HEAD_BYTES], const struct log_archive *archive, uint64_t table)
{
    memcpy(head, MAGIC, MAGIC_BYTES);
    store_le64(head + 16, VERSION);
    store_le64(head + 24, archive->first);
    store_le64(head + 32, archive->last);
    store_le64(head + 40, table);
    store_le64(head + HEAD_COVERED, XXH3_64bits(head, HEAD_COVERED));
}

/* Writes the records, the table, and at last the header, which has the table's offset. */
static enum conclave_code write_all(struct log *log, struct writing *writing,
                                    const struct log_archive *archive)
{
    uint8_t head[HEAD_BYTES] = {0};
    uint64_t count = archive->last - archive->first + 1;
    if (fwrite(head, sizeof head, 1, writing->file) != 1) {
        return code_of_error();
    }
    TRY(log_read(log, archive->first, archive->last, write_entry, writing));
    TRY(write_table(writing, count));
    make_head(head, archive, writing->offset);
    bool written = fseek(writing->file, 0, SEEK_SET) == 0 &&
                   fwrite(head, sizeof head, 1, writing->file) == 1 && fflush(writing->file) == 0 &&
                   fsync(fileno(writing->file)) == 0;
    return written ? CONCLAVE_OK : code_of_error();
}

/* Hashes the file through a memory map, so that a long file needs no buffer. */
static enum conclave_code hash_file(int file, uint8_t hash[LOG_ARCHIVE_HASH_BYTES])
{
    struct stat status;
    if (fstat(file, &status) != 0 || status.st_size <= 0) {
        return CONCLAVE_IO;
    }
    size_t size = (size_t)status.st_size;
    void *bytes = mmap(NULL, size, PROT_READ, MAP_PRIVATE, file, 0);
    if (bytes == MAP_FAILED) {
        return CONCLAVE_NO_MEMORY;
    }
    sha256(slice_of(bytes, size), hash);
    /* cppcheck-suppress nullPointerOutOfMemory ; mmap never returns NULL here */
    return munmap(bytes, size) == 0 ? CONCLAVE_OK : CONCLAVE_IO;
}

static bool sync_folder(const char *path)
{
    char copy[LOG_ARCHIVE_PATH_BYTES];
    (void)snprintf(copy, sizeof copy, "%s", path);
    int folder = open(dirname(copy), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    bool synced = folder >= 0 && fsync(folder) == 0;
    return folder >= 0 && close(folder) == 0 && synced;
}

/* Creates the directory for archive files if it does not exist. */
static bool make_folder(const char *path)
{
    char copy[LOG_ARCHIVE_PATH_BYTES];
    (void)snprintf(copy, sizeof copy, "%s", path);
    const char *folder = dirname(copy);
    return mkdir(folder, FOLDER_MODE) == 0 ? sync_folder(folder) : errno == EEXIST;
}

enum conclave_code log_archive_write(struct log *log, const char *path, struct log_archive *archive)
{
    ASSERT(log != NULL && path != NULL && archive->first >= 1 && archive->first <= archive->last);
    ASSERT(strlen(path) < LOG_ARCHIVE_PATH_BYTES);
    char part[PART_PATH_BYTES];
    struct writing writing = {.offset = HEAD_BYTES};
    (void)snprintf(part, sizeof part, "%s.new", path);
    if (!make_folder(path)) {
        return code_of_error();
    }
    int file = open(part, O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, FILE_MODE);
    writing.file = file < 0 ? NULL : fdopen(file, "w+b");
    if (writing.file == NULL) {
        return code_of_error();
    }
    enum conclave_code code = write_all(log, &writing, archive);
    if (code == CONCLAVE_OK) {
        code = hash_file(file, archive->sha256);
    }
    if (fclose(writing.file) != 0 && code == CONCLAVE_OK) {
        code = code_of_error();
    }
    if (code == CONCLAVE_OK && (rename(part, path) != 0 || !sync_folder(path))) {
        code = code_of_error();
    }
    if (code != CONCLAVE_OK) {
        (void)unlink(part);
    }
    return code;
}

/* --- Reading --- */

/* Finds the record of an entry. Checks that its offsets lie within the file, because the table may
 * be damaged. */
static enum conclave_code find_place(int file, const struct log_archive *archive, uint64_t index,
                                     uint64_t *offset, uint64_t *size)
{
    uint8_t head[HEAD_BYTES], expected[HEAD_BYTES], places[2 * PLACE_BYTES];
    struct stat status;
    TRY(read_at(file, 0, head, sizeof head));
    if (fstat(file, &status) != 0) {
        return CONCLAVE_IO;
    }
    uint64_t table = load_le64(head + 40);
    make_head(expected, archive, table);
    if (memcmp(head, expected, sizeof head) != 0 || table > (uint64_t)status.st_size) {
        return CONCLAVE_CORRUPT;
    }
    enum conclave_code code =
        read_at(file, table + (index - archive->first) * PLACE_BYTES, places, sizeof places);
    uint64_t begin = load_le64(places);
    uint64_t end = load_le64(places + PLACE_BYTES);
    if (code == CONCLAVE_OK &&
        (begin < HEAD_BYTES || end > table || begin >= end || end - begin < LOG_RECORD_HEAD_BYTES ||
         end - begin > LOG_RECORD_DATA_MAX)) {
        code = CONCLAVE_CORRUPT;
    }
    *offset = begin;
    *size = end - begin;
    return code;
}

static enum conclave_code read_record(int file, const struct log_archive *archive, uint64_t index,
                                      uint8_t **bytes, size_t *size)
{
    uint64_t offset = 0, record_size = 0;
    struct log_entry entry;
    TRY(find_place(file, archive, index, &offset, &record_size));
    uint8_t *made = memory_allocate((size_t)record_size);
    if (made == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = read_at(file, offset, made, (size_t)record_size);
    if (code == CONCLAVE_OK) {
        code = log_record_read_entry(slice_of(made, (size_t)record_size), index, &entry);
        /* an archive file must have the entry's data */
        code = code == CONCLAVE_ARCHIVED ? CONCLAVE_CORRUPT : code;
    }
    if (code != CONCLAVE_OK) {
        memory_free(made);
        return code;
    }
    *bytes = made;
    *size = (size_t)record_size;
    return CONCLAVE_OK;
}

enum conclave_code log_archive_read(const char *path, const struct log_archive *archive,
                                    uint64_t index, uint8_t **bytes, size_t *size)
{
    ASSERT(path != NULL && index >= archive->first && index <= archive->last);
    char why[FILE_OWNER_TEXT_BYTES];
    int file = open(path, O_RDONLY | O_CLOEXEC);
    if (file < 0 && (errno == ENOENT || errno == ENOTDIR)) {
        return CONCLAVE_ARCHIVED;
    }
    enum conclave_code code = file < 0 ? CONCLAVE_IO
                                       : read_record(file, archive, index, bytes, size);
    if (code == CONCLAVE_IO) {
        LOG_REPEATING(LOGGER_ERROR, archive->first, "an archive file cannot be read",
                      FIELD_TEXT("file", path),
                      FIELD_TEXT("reason", file_owner_why(path, errno, why)));
    }
    if (file >= 0) {
        (void)close(file);
    }
    return code;
}

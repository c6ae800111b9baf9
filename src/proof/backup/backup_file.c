/* Writes and checks backup files and their checksum. */
#include "proof/backup/backup_file.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "common/base/memory.h"
#include "common/base/portable.h"

#define PIECE_BYTES 65536u
#define SCHEMA_HEAD "{\"schema\":\""
#define BACKUP_ANY  SCHEMA_HEAD "conclave.backup."
#define BACKUP_FULL SCHEMA_HEAD BACKUP_HEAD_SCHEMA "\""
#define HEAD_BYTES  64u

/* --- Hashes --- */

void backup_hash_begin(struct backup_hash *hash)
{
    ASSERT(hash != NULL);
    hash->bytes = 0;
    sha256_stream_begin(&hash->stream);
}

void backup_hash_add(struct backup_hash *hash, const void *bytes, size_t size)
{
    ASSERT(hash != NULL && (bytes != NULL || size == 0));
    hash->bytes += size;
    sha256_stream_add(&hash->stream, slice_of(bytes, size));
}

void backup_hash_line(struct backup_hash *hash, char line[BACKUP_CHECKSUM_LINE_BYTES])
{
    ASSERT(hash != NULL && line != NULL);
    char hex[2 * sizeof hash->digest + 1];
    sha256_stream_end(&hash->stream, hash->digest);
    (void)sodium_bin2hex(hex, sizeof hex, hash->digest, sizeof hash->digest);
    int size = snprintf(line, BACKUP_CHECKSUM_LINE_BYTES,
                        SCHEMA_HEAD BACKUP_CHECKSUM_SCHEMA "\",\"bytes\":\"%" PRIu64
                                                           "\",\"sha256\":\"%s\"}\n",
                        hash->bytes, hex);
    ASSERT(size > 0 && (size_t)size < BACKUP_CHECKSUM_LINE_BYTES);
}

void backup_hash_close(struct backup_hash *hash)
{
    ASSERT(hash != NULL);
    sha256_stream_close(&hash->stream);
}

/* --- Files --- */

/* Hashes the first `size` bytes of the file, and writes the checksum line for them. */
static enum conclave_code hash_file(struct backup_hash *hash, FILE *file, uint64_t size,
                                    char line[BACKUP_CHECKSUM_LINE_BYTES])
{
    uint8_t *piece = memory_allocate(PIECE_BYTES);
    if (piece == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = fseeko(file, 0, SEEK_SET) == 0 ? CONCLAVE_OK : CONCLAVE_IO;
    backup_hash_begin(hash);
    while (size > 0 && code == CONCLAVE_OK) {
        size_t wanted = size < PIECE_BYTES ? (size_t)size : PIECE_BYTES;
        size_t got = fread(piece, 1, wanted, file);
        backup_hash_add(hash, piece, got);
        size -= got;
        code = got == wanted ? CONCLAVE_OK : CONCLAVE_IO;
    }
    backup_hash_line(hash, line);
    memory_free(piece);
    return code;
}

enum conclave_code backup_file_seal(FILE *file)
{
    ASSERT(file != NULL);
    char line[BACKUP_CHECKSUM_LINE_BYTES];
    struct backup_hash hash;
    off_t size = fflush(file) == 0 ? ftello(file) : -1;
    if (size < 0) {
        return CONCLAVE_IO;
    }
    TRY(hash_file(&hash, file, (uint64_t)size, line));
    bool written = fseeko(file, 0, SEEK_END) == 0 && fputs(line, file) >= 0 && fflush(file) == 0 &&
                   portable_sync(fileno(file));
    return written ? CONCLAVE_OK : CONCLAVE_IO;
}

/* Finds the last line. `before` gets the number of bytes before it, and `line` the line as a
 * string, truncated if it is too long to be valid. */
static enum conclave_code find_last_line(FILE *file, uint64_t *before,
                                         char line[BACKUP_CHECKSUM_LINE_BYTES])
{
    char tail[BACKUP_CHECKSUM_LINE_BYTES];
    off_t size = fseeko(file, 0, SEEK_END) == 0 ? ftello(file) : -1;
    if (size < 0) {
        return CONCLAVE_IO;
    }
    size_t tail_size = (uint64_t)size < sizeof tail - 1 ? (size_t)size : sizeof tail - 1;
    if (fseeko(file, size - (off_t)tail_size, SEEK_SET) != 0 ||
        fread(tail, 1, tail_size, file) != tail_size) {
        return CONCLAVE_IO;
    }
    /* Skip the newline at the end of the last line. */
    size_t start = tail_size == 0 ? 0 : tail_size - 1;
    while (start > 0 && tail[start - 1] != '\n') {
        start--;
    }
    memcpy(line, tail + start, tail_size - start);
    line[tail_size - start] = '\0';
    *before = (uint64_t)size - (tail_size - start);
    return CONCLAVE_OK;
}

static enum conclave_code check_head(FILE *file, const char *schema, struct codec_error *error)
{
    char expected[HEAD_BYTES];
    char head[HEAD_BYTES];
    (void)snprintf(expected, sizeof expected, SCHEMA_HEAD "%s\"", schema);
    size_t size = fseeko(file, 0, SEEK_SET) == 0 ? fread(head, 1, strlen(expected), file) : 0;
    head[size] = '\0';
    if (ferror(file)) {
        return CONCLAVE_IO;
    }
    if (strcmp(head, expected) == 0) {
        return CONCLAVE_OK;
    }
    if (strncmp(head, BACKUP_FULL, sizeof BACKUP_FULL - 1) == 0) {
        codec_error_set(error, "this is a full backup, not a part of an incremental one");
        return CONCLAVE_BAD_REQUEST;
    }
    if (strncmp(head, BACKUP_ANY, sizeof BACKUP_ANY - 1) == 0) {
        codec_error_set(error, "a backup of another version than this program reads, which is %s",
                        schema);
        return CONCLAVE_BAD_VERSION;
    }
    codec_error_set(error, "this is no backup: its first line is not that of one");
    return CONCLAVE_BAD_REQUEST;
}

static enum conclave_code check_file(FILE *file, const char *schema, uint8_t *sha256,
                                     struct codec_error *error)
{
    static const char checksum_head[] = SCHEMA_HEAD "conclave.sha256.";
    char found[BACKUP_CHECKSUM_LINE_BYTES];
    char expected[BACKUP_CHECKSUM_LINE_BYTES];
    uint64_t before;
    struct backup_hash hash;
    TRY(find_last_line(file, &before, found));
    if (strncmp(found, checksum_head, sizeof checksum_head - 1) != 0) {
        TRY(check_head(file, schema, error));
        codec_error_set(error, "the backup was cut off, or its end is damaged: its last line "
                               "is no checksum");
        return CONCLAVE_NOT_PROVEN;
    }
    TRY(hash_file(&hash, file, before, expected));
    if (strcmp(found, expected) != 0) {
        codec_error_set(error, "the backup is damaged: its bytes do not have the checksum that its "
                               "last line has");
        return CONCLAVE_NOT_PROVEN;
    }
    if (sha256 != NULL) {
        memcpy(sha256, hash.digest, sizeof hash.digest);
    }
    return check_head(file, schema, error);
}

enum conclave_code backup_file_check_as(const char *path, const char *schema,
                                        uint8_t sha256[BACKUP_SHA256_BYTES],
                                        struct codec_error *error)
{
    ASSERT(path != NULL && error != NULL);
    FILE *file = fopen(path, "rbe");
    if (file == NULL) {
        enum conclave_code code = errno == ENOENT ? CONCLAVE_NOT_FOUND : CONCLAVE_IO;
        codec_error_set(error, "it cannot be read: %s", strerror(errno));
        return code;
    }
    enum conclave_code code = check_file(file, schema, sha256, error);
    if (code == CONCLAVE_IO || code == CONCLAVE_NO_MEMORY) {
        codec_error_set(error, "it cannot be read: %s",
                        code == CONCLAVE_IO ? strerror(errno) : conclave_code_text(code));
    }
    (void)fclose(file);
    return code;
}

enum conclave_code backup_file_check(const char *path, uint8_t sha256[BACKUP_SHA256_BYTES],
                                     struct codec_error *error)
{
    return backup_file_check_as(path, BACKUP_HEAD_SCHEMA, sha256, error);
}

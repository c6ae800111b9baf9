/* See bounded_file.h. */
#include "common/base/bounded_file.h"

#include <errno.h>
#include <sodium.h>

#include "common/base/temporary_file.h"

#define PIECE_BYTES 16384u
#define KIB         ((size_t)1024)

/* --- In pieces --- */

void bounded_file_begin(struct bounded_file *input, FILE *file, size_t limit,
                        struct buffer *contents)
{
    ASSERT(input != NULL && file != NULL && contents != NULL && contents->size <= limit);
    *input = (struct bounded_file){
        .file = file, .contents = contents, .limit = limit, .size = contents->size};
    struct stat info;
    off_t offset = fstat(fileno(file), &info) == 0 && S_ISREG(info.st_mode) ? ftello(file) : -1;
    input->is_regular = offset >= 0;
    if (input->is_regular && info.st_size > offset &&
        (uint64_t)(info.st_size - offset) > limit - input->size) {
        input->status = CONCLAVE_TOO_LARGE;
    }
}

/* Stores a piece that was just read. Uses memory if no temporary file can be created. */
static void keep(struct bounded_file *input, const uint8_t *piece, size_t size)
{
    size_t before = input->size;
    input->size += size;
    if (before <= BOUNDED_FILE_MEMORY_BYTES && input->size > BOUNDED_FILE_MEMORY_BYTES) {
        input->rest = input->is_regular ? input->file : temporary_file_open();
        input->rest_offset = input->is_regular ? ftello(input->file) - (off_t)size : 0;
    }
    if (input->rest == NULL) {
        buffer_append(input->contents, piece, size);
        input->status = input->contents->status;
    } else if (!input->is_regular && fwrite(piece, 1, size, input->rest) != size) {
        input->status = CONCLAVE_IO;
    }
}

size_t bounded_file_next(struct bounded_file *input, uint8_t *piece, size_t size)
{
    ASSERT(input != NULL && piece != NULL && size > 0);
    if (input->status != CONCLAVE_OK || feof(input->file)) {
        return 0;
    }
    size_t got = fread(piece, 1, size, input->file);
    if (ferror(input->file)) {
        input->status = CONCLAVE_IO;
    } else if (got > input->limit - input->size) {
        input->status = CONCLAVE_TOO_LARGE;
    } else {
        keep(input, piece, got);
    }
    return input->status == CONCLAVE_OK ? got : 0;
}

enum conclave_code bounded_file_finish(struct bounded_file *input)
{
    uint8_t piece[PIECE_BYTES];
    while (bounded_file_next(input, piece, sizeof piece) > 0) {
    }
    sodium_memzero(piece, sizeof piece); /* the file may contain a secret key */
    if (input->status != CONCLAVE_OK || input->rest == NULL) {
        return input->status;
    }
    size_t size = input->size - input->contents->size;
    uint8_t *to = buffer_reserve(input->contents, size);
    if (to == NULL) {
        return input->contents->status;
    }
    errno = ENODATA; /* reported if fread comes up short because the file has shrunk */
    if (fseeko(input->rest, input->rest_offset, SEEK_SET) != 0 ||
        fread(to, 1, size, input->rest) != size) {
        return CONCLAVE_IO;
    }
    input->contents->size += size;
    return CONCLAVE_OK;
}

void bounded_file_close(struct bounded_file *input)
{
    ASSERT(input != NULL);
    int why = errno;
    if (input->rest != NULL && !input->is_regular) {
        (void)fclose(input->rest); /* an error is harmless: the data is discarded */
    }
    input->rest = NULL;
    errno = why;
}

/* --- At once --- */

enum conclave_code bounded_file_read(FILE *file, size_t limit, struct buffer *contents)
{
    struct bounded_file input;
    bounded_file_begin(&input, file, limit, contents);
    enum conclave_code code = bounded_file_finish(&input);
    bounded_file_close(&input);
    return code;
}

enum conclave_code bounded_file_read_line(FILE *file, struct buffer *line)
{
    ASSERT(file != NULL && line != NULL);
    uint8_t piece[PIECE_BYTES];
    int byte = 0;
    buffer_clear(line);
    while (byte != EOF && byte != '\n' && line->status == CONCLAVE_OK) {
        size_t size = 0;
        while (size < sizeof piece && byte != '\n' && (byte = getc_unlocked(file)) != EOF) {
            piece[size++] = (uint8_t)byte;
        }
        buffer_append(line, piece, size);
    }
    uint8_t *end = buffer_reserve(line, 1);
    if (end == NULL) {
        return line->status;
    }
    *end = '\0';
    return line->size > 0 ? CONCLAVE_OK : ferror(file) ? CONCLAVE_IO : CONCLAVE_NOT_FOUND;
}

/* Returns a stream that reads a copy of the bytes, or NULL with errno set. */
static FILE *open_copy(const struct buffer *contents)
{
    FILE *copy = fmemopen(NULL, contents->size + 1, "w+"); /* the stream adds a NUL */
    if (copy != NULL && contents->size > 0 &&
        (fwrite(contents->data, 1, contents->size, copy) != contents->size ||
         fseeko(copy, 0, SEEK_SET) != 0)) {
        (void)fclose(copy);
        return NULL;
    }
    return copy;
}

/* Reads the file at `path`. Returns the codes of bounded_file_read, and sets errno for every
 * failure. */
static enum conclave_code read_path(const char *path, struct stat *info, struct buffer *contents)
{
    FILE *file = fopen(path, "rbe");
    if (file == NULL) {
        return CONCLAVE_IO;
    }
    enum conclave_code code = fstat(fileno(file), info) == 0
                                  ? bounded_file_read(file, contents->limit, contents)
                                  : CONCLAVE_IO;
    int why = code == CONCLAVE_NO_MEMORY ? ENOMEM : code == CONCLAVE_TOO_LARGE ? EFBIG : errno;
    (void)fclose(file); /* an error is harmless: nothing was written */
    errno = why;
    return code;
}

FILE *bounded_file_open(const char *path, size_t limit, struct stat *info, enum conclave_code *code,
                        char why[FILE_OWNER_TEXT_BYTES])
{
    ASSERT(path != NULL && code != NULL && why != NULL);
    struct stat unused;
    struct buffer contents;
    char text[FILE_OWNER_TEXT_BYTES];
    buffer_init(&contents, limit);
    FILE *copy = read_path(path, info == NULL ? &unused : info, &contents) == CONCLAVE_OK
                     ? open_copy(&contents)
                     : NULL;
    int error = errno;
    if (copy != NULL) {
        *code = CONCLAVE_OK;
    } else if (error == EFBIG) {
        *code = CONCLAVE_CONFIG;
        (void)snprintf(why, FILE_OWNER_TEXT_BYTES, "it is larger than the limit of %s",
                       bounded_file_size_text(limit, text));
    } else {
        *code = error == EISDIR ? CONCLAVE_CONFIG : file_owner_code(error);
        (void)snprintf(why, FILE_OWNER_TEXT_BYTES, "%s",
                       error == EISDIR ? "it is not a file" : file_owner_why(path, error, text));
    }
    if (contents.size > 0) {
        sodium_memzero(contents.data, contents.size);
    }
    buffer_close(&contents);
    return copy;
}

const char *bounded_file_size_text(size_t bytes, char text[BOUNDED_FILE_SIZE_BYTES])
{
    size_t unit = bytes % (KIB * KIB) == 0 ? KIB * KIB : bytes % KIB == 0 ? KIB : 1;
    (void)snprintf(text, BOUNDED_FILE_SIZE_BYTES, "%zu %s", bytes / unit,
                   unit == 1     ? "bytes"
                   : unit == KIB ? "KiB"
                                 : "MiB");
    return text;
}

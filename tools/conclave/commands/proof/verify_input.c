/* See verify_input.h. */
#include "commands/proof/verify_input.h"

#include <errno.h>

#define READ_BYTES (128u * 1024u)

enum conclave_code verify_input_open(struct verify_input *input, const char *path)
{
    *input = (struct verify_input){.ended = false};
    buffer_init(&input->bytes, BACKUP_LINE_BYTES_MAX + READ_BYTES);
    if (strcmp(path, "-") == 0) {
        input->source = (struct backup_source){.file = stdin, .failure = CONCLAVE_IO};
        return CONCLAVE_OK;
    }
    return backup_source_open(&input->source, path);
}

void verify_input_close(struct verify_input *input)
{
    if (input->source.file != NULL && input->source.file != stdin) {
        (void)fclose(input->source.file); /* it was only read */
    }
    buffer_close(&input->bytes);
}

/* Drops the lines that were returned, and reads more bytes. */
static enum conclave_code read_more(struct verify_input *input)
{
    FILE *file = input->source.file;
    buffer_consume(&input->bytes, input->start);
    input->start = 0;
    input->searched = input->bytes.size;
    uint8_t *to = buffer_reserve(&input->bytes, READ_BYTES);
    if (to == NULL) {
        return input->bytes.status;
    }
    /* After a read error, the lines before it are still returned first. So keep its errno until
     * then. */
    size_t size = ferror(file) ? 0 : fread(to, 1, READ_BYTES, file);
    if (ferror(file) && input->cause == 0) {
        input->cause = errno;
    }
    input->bytes.size += size;
    input->ended = size == 0;
    errno = input->cause;
    return size == 0 && ferror(file) ? CONCLAVE_IO : CONCLAVE_OK;
}

static const uint8_t *find_newline(const struct verify_input *input)
{
    size_t size = input->bytes.size - input->searched;
    return size == 0 ? NULL : memchr(input->bytes.data + input->searched, '\n', size);
}

enum conclave_code verify_input_next(struct verify_input *input, struct slice *line)
{
    const uint8_t *newline;
    while ((newline = find_newline(input)) == NULL && !input->ended) {
        TRY(read_more(input));
    }
    size_t end = newline == NULL ? input->bytes.size : (size_t)(newline - input->bytes.data) + 1;
    *line = slice_of(input->bytes.data + input->start, end - input->start);
    input->start = end;
    input->searched = end;
    return line->size == 0 ? CONCLAVE_NOT_FOUND : CONCLAVE_OK;
}

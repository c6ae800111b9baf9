/* See checksum_file.h. */
#include "node/daemon/checksum_file.h"

#include <sodium.h>
#include <string.h>

#include "common/auth/auth.h"
#include "node/daemon/mirrored_file.h"

#define MARK      "sha256 "
#define SUM_HEX   (2u * AUTH_SHA256_BYTES + 1u)
#define SUM_BYTES (sizeof MARK - 1 + SUM_HEX) /* length of the last line, with its newline */

static void make_sum(struct slice lines, char sum[SUM_BYTES + 1])
{
    uint8_t hash[AUTH_SHA256_BYTES];
    auth_sha256(lines, hash);
    memcpy(sum, MARK, sizeof MARK);
    sodium_bin2hex(sum + sizeof MARK - 1, SUM_HEX, hash, sizeof hash);
    memcpy(sum + SUM_BYTES - 1, "\n", 2);
}

enum conclave_code checksum_file_write(const char *path, struct slice lines, int *why)
{
    ASSERT(path != NULL && lines.size > 0 && lines.data[lines.size - 1] == '\n' && why != NULL);
    char sum[SUM_BYTES + 1];
    struct buffer text;
    *why = 0;
    make_sum(lines, sum);
    buffer_init(&text, CHECKSUM_FILE_BYTES_MAX - 1);
    buffer_append(&text, lines.data, lines.size);
    buffer_append(&text, sum, SUM_BYTES);
    enum conclave_code code = text.status;
    if (code == CONCLAVE_OK) {
        code = mirrored_file_write(path, buffer_slice(&text), why);
    }
    buffer_close(&text);
    return code;
}

static bool is_valid(void *context, struct slice bytes)
{
    char sum[SUM_BYTES + 1];
    (void)context;
    if (bytes.size <= SUM_BYTES || memchr(bytes.data, '\0', bytes.size) != NULL) {
        return false;
    }
    size_t size = bytes.size - SUM_BYTES;
    make_sum(slice_of(bytes.data, size), sum);
    return memcmp(bytes.data + size, sum, SUM_BYTES) == 0 && bytes.data[size - 1] == '\n';
}

enum conclave_code checksum_file_read(const char *path, char text[CHECKSUM_FILE_BYTES_MAX],
                                      int *why)
{
    ASSERT(path != NULL && text != NULL && why != NULL);
    size_t size = 0;
    enum conclave_code code = mirrored_file_read(path, is_valid, NULL, (uint8_t *)text,
                                                 CHECKSUM_FILE_BYTES_MAX, &size, why);
    text[code == CONCLAVE_OK ? size - SUM_BYTES : 0] = '\0';
    return code;
}

/* See the header. */
#include "node/daemon/node_file.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>

#include "common/auth/auth.h"
#include "common/base/buffer.h"
#include "node/daemon/mirrored_file.h"

#define HEADING             "conclave-seat-v1\n"
#define LOST_MARK           "# lost "
#define NODE_FILE_BYTES_MAX (JOIN_TICKET_BYTES + 2048u)
#define STARTS_HEX          (2u * DISK_STARTS * DISK_START_BYTES + 1u)
#define TOKEN_HEX           (2u * JOIN_TOKEN_BYTES + 1u)
#define SUM_HEX             (2u * AUTH_SHA256_BYTES + 1u)
#define LAST_LINE_BYTES     (sizeof "sha256 " - 1 + SUM_HEX - 1 + 1)

static_assert(STARTS_HEX == 257 && TOKEN_HEX == 65, "as wide as in the sscanfs below");

static void node_file_path(char path[MIRRORED_FILE_PATH_BYTES], const char *data_dir)
{
    (void)snprintf(path, MIRRORED_FILE_PATH_BYTES, "%s/seat", data_dir);
}

/* --- Writing --- */

static void append_sum(struct buffer *buffer)
{
    uint8_t sum[AUTH_SHA256_BYTES];
    char hex[SUM_HEX];
    auth_sha256(buffer_slice(buffer), sum);
    sodium_bin2hex(hex, sizeof hex, sum, sizeof sum);
    buffer_append_text(buffer, "sha256 ");
    buffer_append_text(buffer, hex);
    buffer_append_text(buffer, "\n");
}

static void write_text(struct buffer *buffer, const struct node_file *node_file)
{
    char line[512];
    char id[2 * DISK_ID_BYTES + 1], starts[STARTS_HEX];
    buffer_append_text(buffer, HEADING);
    if (node_file->log == NODE_FILE_LOG_FREE) {
        (void)snprintf(
            line, sizeof line, "log free %" PRIu64 " %" PRIu64 " %" PRIu64 " %" PRIu64 "\n",
            node_file->leader_id, node_file->term, node_file->votes_after, node_file->since_s);
    } else {
        (void)snprintf(line, sizeof line, "log %s\n",
                       node_file->log == NODE_FILE_LOG_LOST ? "lost" : "whole");
    }
    buffer_append_text(buffer, line);
    sodium_bin2hex(id, sizeof id, node_file->disk.id, sizeof node_file->disk.id);
    sodium_bin2hex(starts, sizeof starts, node_file->disk.starts[0],
                   (size_t)node_file->disk.start_count * DISK_START_BYTES);
    (void)snprintf(line, sizeof line, "disk %s %" PRIu64 " %s\n", id, node_file->disk.generation,
                   starts);
    buffer_append_text(buffer, line);
    if (node_file->log == NODE_FILE_LOG_LOST && node_file->has_lost_token) {
        char token[TOKEN_HEX];
        sodium_bin2hex(token, sizeof token, node_file->lost_token, sizeof node_file->lost_token);
        (void)snprintf(line, sizeof line, LOST_MARK "%s\n", token);
        buffer_append_text(buffer, line);
        sodium_memzero(token, sizeof token);
        sodium_memzero(line, sizeof line);
    }
    join_ticket_write(buffer, &node_file->ticket);
    append_sum(buffer);
}

enum conclave_code node_file_save(const char *data_dir, const struct node_file *node_file,
                                  struct settings_error *error)
{
    ASSERT(data_dir != NULL && node_file != NULL && error != NULL);
    ASSERT(node_file->disk.start_count > 0 && node_file->disk.start_count <= DISK_STARTS);
    char path[MIRRORED_FILE_PATH_BYTES];
    struct buffer text;
    int why = 0;
    node_file_path(path, data_dir);
    buffer_init(&text, NODE_FILE_BYTES_MAX);
    write_text(&text, node_file);
    enum conclave_code code = text.status;
    if (code == CONCLAVE_OK) {
        code = mirrored_file_write(path, buffer_slice(&text), &why);
    }
    if (code != CONCLAVE_OK) {
        settings_error_set(error, "%s: cannot be written: %s", path,
                           why == 0 ? conclave_code_text(code) : strerror(why));
    }
    if (text.size > 0) {
        sodium_memzero(text.data, text.size);
    }
    buffer_close(&text);
    return code;
}

/* --- Reading --- */

static bool read_hex(const char *text, uint8_t *bytes, size_t capacity, size_t *size)
{
    return sodium_hex2bin(bytes, capacity, text, strlen(text), NULL, size, NULL) == 0 &&
           2 * *size == strlen(text);
}

static bool read_log(const char *line, struct node_file *node_file)
{
    int end = 0;
    if (sscanf(line, "log free %" SCNu64 " %" SCNu64 " %" SCNu64 " %" SCNu64 "%n",
               &node_file->leader_id, &node_file->term, &node_file->votes_after,
               &node_file->since_s, &end) == 4) {
        node_file->log = NODE_FILE_LOG_FREE;
        return line[end] == '\n' && node_file->leader_id > 0 && node_file->term > 0 &&
               node_file->votes_after > 0;
    }
    node_file->log = strncmp(line, "log lost\n", 9) == 0 ? NODE_FILE_LOG_LOST : NODE_FILE_LOG_WHOLE;
    return node_file->log == NODE_FILE_LOG_LOST || strncmp(line, "log whole\n", 10) == 0;
}

/* Reads the optional line with the token of the lost disk. */
static bool read_lost_token(const char *line, struct node_file *node_file)
{
    char token[TOKEN_HEX];
    size_t size;
    int end = 0;
    if (node_file->log != NODE_FILE_LOG_LOST ||
        strncmp(line, LOST_MARK, sizeof LOST_MARK - 1) != 0) {
        return true;
    }
    node_file->has_lost_token = true;
    return sscanf(line, LOST_MARK "%64s%n", token, &end) == 1 && line[end] == '\n' &&
           read_hex(token, node_file->lost_token, sizeof node_file->lost_token, &size) &&
           size == sizeof node_file->lost_token;
}

static bool read_disk(const char *line, struct disk_shown *disk)
{
    char id[2 * DISK_ID_BYTES + 1], starts[STARTS_HEX];
    size_t id_size, starts_size;
    int end = 0;
    if (sscanf(line, "disk %32s %" SCNu64 " %256s%n", id, &disk->generation, starts, &end) != 3 ||
        line[end] != '\n' || !read_hex(id, disk->id, sizeof disk->id, &id_size) ||
        id_size != DISK_ID_BYTES ||
        !read_hex(starts, disk->starts[0], sizeof disk->starts, &starts_size)) {
        return false;
    }
    disk->start_count = (unsigned)(starts_size / DISK_START_BYTES);
    uint64_t wanted = disk->generation < DISK_STARTS ? disk->generation : DISK_STARTS;
    return starts_size % DISK_START_BYTES == 0 && disk->start_count == wanted && wanted > 0;
}

static bool sum_is_right(struct slice body, const char *last)
{
    struct buffer line;
    buffer_init(&line, NODE_FILE_BYTES_MAX);
    buffer_append(&line, body.data, body.size);
    append_sum(&line);
    bool right = line.status == CONCLAVE_OK &&
                 memcmp(line.data + body.size, last, LAST_LINE_BYTES) == 0;
    buffer_close(&line);
    return right;
}

/* Checks and parses the file. `bytes` end with a NUL. */
static bool is_valid(void *context, struct slice bytes)
{
    struct node_file *node_file = context;
    const char *text = (const char *)bytes.data;
    unsigned line;
    memset(node_file, 0, sizeof *node_file);
    if (bytes.size < sizeof HEADING - 1 + LAST_LINE_BYTES ||
        memchr(text, '\0', bytes.size) != NULL || strncmp(text, HEADING, sizeof HEADING - 1) != 0 ||
        !sum_is_right(slice_of(text, bytes.size - LAST_LINE_BYTES),
                      text + bytes.size - LAST_LINE_BYTES)) {
        return false;
    }
    const char *log = text + sizeof HEADING - 1;
    const char *disk = strchr(log, '\n') + 1;
    const char *ticket = strchr(disk, '\n') + 1;
    const char *end = text + bytes.size - LAST_LINE_BYTES;
    return disk < end && ticket < end && read_log(log, node_file) &&
           read_disk(disk, &node_file->disk) && read_lost_token(ticket, node_file) &&
           join_ticket_parse(slice_of(ticket, (size_t)(end - ticket)), &node_file->ticket, &line) ==
               CONCLAVE_OK;
}

enum conclave_code node_file_read(const char *data_dir, struct node_file *node_file,
                                  struct settings_error *error)
{
    ASSERT(data_dir != NULL && node_file != NULL && error != NULL);
    char path[MIRRORED_FILE_PATH_BYTES];
    uint8_t bytes[NODE_FILE_BYTES_MAX + 1] = {0};
    size_t size;
    int why;
    node_file_path(path, data_dir);
    enum conclave_code code =
        mirrored_file_read(path, is_valid, node_file, bytes, NODE_FILE_BYTES_MAX, &size, &why);
    if (code == CONCLAVE_IO) {
        settings_error_set(error, "%s: cannot be read: %s", path, strerror(why));
    } else if (code == CONCLAVE_CORRUPT) {
        settings_error_set(error, "%s and its copy are damaged", path);
    }
    sodium_memzero(bytes, sizeof bytes);
    return code;
}

/* See receipt_file.h. */
#include "proof/receipt_file.h"

#include <errno.h>
#include <inttypes.h>
#include <sodium.h>
#include <string.h>
#include <sys/stat.h>

#include "common/base/whole_file.h"
#include "files/kept_file.h"

#define FIRST_LINE "c2sp.org/tlog-proof"

/* How the contents of an existing file compare with the new receipt. */
enum former {
    FORMER_OTHER,    /* another receipt, one without the command, or no valid receipt */
    FORMER_SAME,     /* a receipt that proves at least as much */
    FORMER_CONFLICT, /* a receipt with another leaf at the same place */
};

static enum former compare(const struct receipt_file *file, struct slice text)
{
    const struct audit_receipt *now = file->proven;
    struct audit_receipt former;
    struct codec_error error;
    if (text.size == 0 || audit_receipt_open_with(&former, text, now->signers.nodes.cluster_id,
                                                  file->chair_key, &error) != CONCLAVE_OK) {
        return FORMER_OTHER;
    }
    enum former result = FORMER_OTHER;
    if (slice_equal(former.receipt.leaf, now->receipt.leaf)) {
        result = former.has_command || !now->has_command ? FORMER_SAME : FORMER_OTHER;
    } else if (former.receipt.number == now->receipt.number ||
               (leaf_is_command(&former.leaf) && leaf_is_command(&now->leaf) &&
                former.leaf.index == now->leaf.index &&
                former.leaf.position == now->leaf.position)) {
        result = FORMER_CONFLICT;
    }
    audit_receipt_close(&former);
    return result;
}

/* Writes `text` beside `path`, as NAME-<hash of the text>.tlog-proof. A file with that name has the
 * same text. Returns false on failure, with errno set. */
static bool write_beside(const char *path, struct slice text, char beside[CLI_PATH_BYTES])
{
    uint8_t digest[LEAF_DIGEST_BYTES];
    char hash[17];
    size_t stem = strlen(path);
    stem -= kept_name_ends(path, RECEIPTS_SUFFIX) ? strlen(RECEIPTS_SUFFIX) : 0;
    auth_sha256(text, digest);
    sodium_bin2hex(hash, sizeof hash, digest, 8);
    int size = snprintf(beside, CLI_PATH_BYTES, "%.*s-%s" RECEIPTS_SUFFIX, (int)stem, path, hash);
    if (size < 0 || (size_t)size >= CLI_PATH_BYTES) {
        errno = ENAMETOOLONG;
        return false;
    }
    return whole_file_write(beside, text, 0600, WHOLE_FILE_NEW) || errno == EEXIST;
}

static void fail(struct receipts_result *result)
{
    result->state = RECEIPTS_PENDING;
    snprintf(result->why, sizeof result->why, "%.400s cannot be written: %s", result->path,
             strerror(errno));
}

static void say_fork(const struct receipt_file *file, const char *earlier, const char *later,
                     struct receipts_result *result)
{
    result->state = RECEIPTS_FORK;
    snprintf(result->why, sizeof result->why,
             "the cluster has signed two different commands for log %" PRIu64 ", position %" PRIu32
             "; the receipts are %.250s and %.250s",
             file->proven->leaf.index, file->proven->leaf.position, earlier, later);
}

void receipt_file_keep(const struct receipt_file *file, struct receipts_result *result)
{
    ASSERT(file != NULL && result != NULL);
    result->state = RECEIPTS_KEPT;
    result->why[0] = '\0';
    if (whole_file_write(result->path, file->text, 0600, WHOLE_FILE_NEW)) {
        return;
    }
    if (errno != EEXIST) {
        fail(result);
        return;
    }
    struct buffer text;
    char beside[CLI_PATH_BYTES];
    buffer_init(&text, RECEIPT_BYTES_MAX);
    enum former former = kept_file_read(result->path, &text) == CONCLAVE_OK
                             ? compare(file, buffer_slice(&text))
                             : FORMER_OTHER;
    buffer_close(&text);
    if (former == FORMER_SAME) {
        return;
    }
    if (!write_beside(result->path, file->text, beside)) {
        fail(result);
        return;
    }
    if (former == FORMER_CONFLICT) {
        say_fork(file, result->path, beside, result);
    }
    memcpy(result->path, beside, strlen(beside) + 1);
}

/* Reads the file if it may be a receipt, also a damaged one. Leaves `text` empty otherwise. Returns
 * false, with errno set, if that cannot be determined. */
static bool read_receipt(const char *path, struct buffer *text)
{
    struct stat info;
    if (stat(path, &info) != 0 || !S_ISREG(info.st_mode) || info.st_size > RECEIPT_BYTES_MAX) {
        return true;
    }
    if (kept_file_read(path, text) != CONCLAVE_OK) {
        return false;
    }
    if (text->size < strlen(FIRST_LINE) ||
        memcmp(text->data, FIRST_LINE, strlen(FIRST_LINE)) != 0) {
        buffer_clear(text);
    }
    return true;
}

void receipt_file_put(const struct receipt_file *file, struct receipts_result *result)
{
    ASSERT(file != NULL && result != NULL);
    struct buffer text;
    char beside[CLI_PATH_BYTES];
    result->state = RECEIPTS_KEPT;
    result->why[0] = '\0';
    buffer_init(&text, RECEIPT_BYTES_MAX);
    bool known = read_receipt(result->path, &text);
    struct slice former = buffer_slice(&text);
    bool moves = former.size > 0 && !slice_equal(former, file->text);
    if (!known || (moves && !write_beside(result->path, former, beside)) ||
        kept_file_write(result->path, file->text) != CONCLAVE_OK) {
        fail(result);
    } else if (moves && compare(file, former) == FORMER_CONFLICT) {
        say_fork(file, beside, result->path, result);
    } else if (moves) {
        snprintf(result->why, sizeof result->why, "the receipt that was there is now %.500s",
                 beside);
    }
    buffer_close(&text);
}

/* See receipt_file.h. */
#include "shared/receipts/receipt_file.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <sys/stat.h>

#include "common/base/whole_file.h"
#include "shell/files/kept_file.h"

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
 * same text. Returns the new path, or NULL with errno set. */
static const char *write_beside(struct scope *scope, const char *path, struct slice text)
{
    uint8_t digest[LEAF_DIGEST_BYTES];
    size_t stem = strlen(path);
    stem -= kept_name_ends(path, RECEIPTS_SUFFIX) ? strlen(RECEIPTS_SUFFIX) : 0;
    auth_sha256(text, digest);
    const char *beside = scope_format(scope, "%.*s-%s" RECEIPTS_SUFFIX, (int)stem, path,
                                      scope_hex(scope, slice_of(digest, 8)));
    if (scope->failed) {
        errno = ENOMEM;
        return NULL;
    }
    return whole_file_write(beside, text, 0600, WHOLE_FILE_NEW) || errno == EEXIST ? beside : NULL;
}

static void fail(const struct receipt_file *file, struct receipts_result *result)
{
    result->state = RECEIPTS_PENDING;
    result->why =
        scope_format(file->scope, "%s cannot be written: %s", result->path, strerror(errno));
}

static void say_fork(const struct receipt_file *file, const char *earlier, const char *later,
                     struct receipts_result *result)
{
    result->state = RECEIPTS_FORK;
    result->why = scope_format(file->scope,
                               "the cluster has signed two different commands for log %" PRIu64
                               ", position %" PRIu32 "; the receipts are %s and %s",
                               file->proven->leaf.index, file->proven->leaf.position, earlier,
                               later);
}

void receipt_file_keep(const struct receipt_file *file, struct receipts_result *result)
{
    ASSERT(file != NULL && result != NULL);
    result->state = RECEIPTS_KEPT;
    result->why = "";
    if (whole_file_write(result->path, file->text, 0600, WHOLE_FILE_NEW)) {
        return;
    }
    if (errno != EEXIST) {
        fail(file, result);
        return;
    }
    struct buffer text;
    buffer_init(&text, RECEIPT_BYTES_MAX);
    enum former former = kept_file_read(result->path, &text) == CONCLAVE_OK
                             ? compare(file, buffer_slice(&text))
                             : FORMER_OTHER;
    buffer_close(&text);
    if (former == FORMER_SAME) {
        return;
    }
    const char *beside = write_beside(file->scope, result->path, file->text);
    if (beside == NULL) {
        fail(file, result);
        return;
    }
    if (former == FORMER_CONFLICT) {
        say_fork(file, result->path, beside, result);
    }
    result->path = beside;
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
    result->state = RECEIPTS_KEPT;
    result->why = "";
    buffer_init(&text, RECEIPT_BYTES_MAX);
    bool known = read_receipt(result->path, &text);
    struct slice former = buffer_slice(&text);
    bool moves = former.size > 0 && !slice_equal(former, file->text);
    const char *beside = known && moves ? write_beside(file->scope, result->path, former) : "";
    if (!known || beside == NULL || kept_file_write(result->path, file->text) != CONCLAVE_OK) {
        fail(file, result);
    } else if (moves && compare(file, former) == FORMER_CONFLICT) {
        say_fork(file, beside, result->path, result);
    } else if (moves) {
        result->why = scope_format(file->scope, "the receipt that was there is now %s", beside);
    }
    buffer_close(&text);
}

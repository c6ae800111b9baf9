/* See known.h. */
#include "client/history/known.h"

#include <dirent.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "client/answer/builder.h"
#include "common/base/bounded_file.h"
#include "common/base/buffer.h"
#include "common/base/portable.h"
#include "common/base/whole_file.h"

/* A dot file, so that `*` skips it when scripts pass the directory's files to `conclave verify`. */
#define REMEMBERED_NAME ".checkpoint"

void known_init(struct known *known)
{
    *known = (struct known){.size = 0};
    buffer_init(&known->receipt, RECEIPT_BYTES_MAX);
}

void known_close(struct known *known)
{
    buffer_close(&known->receipt);
}

static void set(struct known *known, uint64_t size, const struct merkle_hash *root,
                struct slice receipt)
{
    buffer_clear(&known->receipt);
    if (size > 0) {
        buffer_append(&known->receipt, receipt.data, receipt.size);
    }
    known->size = known->receipt.status == CONCLAVE_OK ? size : 0;
    known->root = *root;
}

void known_copy(struct known *to, const struct known *from)
{
    ASSERT(to != NULL && from != NULL && to != from);
    set(to, from->size, &from->root, buffer_slice(&from->receipt));
    to->signers = from->signers;
}

enum conclave_code known_admit(const struct known *anchor, const struct audit_receipt *proven,
                               struct codec_error *error)
{
    if (anchor->size == 0) {
        return CONCLAVE_OK;
    }
    struct audit_signers signers = anchor->signers;
    TRY(anchor_follow_all(&signers, proven->receipt.link_items, proven->receipt.link_count, error));
    enum conclave_code code = anchor_reached(&signers, &proven->signers.set, error);
    bool is_earlier = proven->signers.set.number < anchor->signers.set.number &&
                      proven->verdict.checkpoint.size < anchor->size;
    return code == CONCLAVE_NOT_PROVEN && is_earlier ? CONCLAVE_NOT_FINAL : code;
}

void known_verify(struct known *known, const struct known_cluster *cluster, struct slice receipt)
{
    ASSERT(known != NULL && cluster != NULL);
    struct audit_receipt proven;
    struct codec_error error = {.text = ""};
    known->size = 0;
    known->is_ignored = false;
    if (receipt.size > 0 && audit_receipt_open_with(&proven, receipt, cluster->id,
                                                    cluster->chair_key, &error) == CONCLAVE_OK) {
        known->is_ignored = cluster->anchor != NULL &&
                            known_admit(cluster->anchor, &proven, &error) != CONCLAVE_OK;
        if (!known->is_ignored) {
            set(known, proven.verdict.checkpoint.size, &proven.verdict.checkpoint.root, receipt);
            known->signers = anchor_of(cluster->id, &proven.signers.set, cluster->chair_key);
            memcpy(known->signers.by_chair, proven.signers.by_chair,
                   sizeof proven.signers.by_chair);
        }
        audit_receipt_close(&proven);
    }
    known->lacks_key = known->size == 0 && strstr(error.text, "CONCLAVE_CHAIR_KEY") != NULL;
}

/* --- Reading --- */

/* Returns the path of a file, or NULL with errno set. The caller may change the text. */
static char *path_of(const struct known_cluster *cluster, const char *name)
{
    struct builder path = builder_begin(cluster->scope);
    builder_format(&path, "%s/%s", cluster->directory, name);
    errno = cluster->scope->failed ? ENOMEM : ENOENT;
    return cluster->scope->failed || cluster->directory[0] == '\0' ? NULL : path.memory;
}

static void read_file(struct known *known, const struct known_cluster *cluster, const char *name)
{
    const char *path = path_of(cluster, name);
    FILE *file = path == NULL ? NULL : fopen(path, "rbe");
    known->size = 0;
    if (file == NULL) {
        return;
    }
    struct buffer text;
    buffer_init(&text, RECEIPT_BYTES_MAX);
    if (bounded_file_read(file, RECEIPT_BYTES_MAX, &text) == CONCLAVE_OK) {
        known_verify(known, cluster, buffer_slice(&text));
    }
    (void)fclose(file);
    buffer_close(&text);
}

void known_read_remembered(struct known *known, const struct known_cluster *cluster)
{
    ASSERT(known != NULL && cluster != NULL);
    read_file(known, cluster, REMEMBERED_NAME);
}

uint64_t known_index_in_name(const char *name)
{
    const char *suffix = strrchr(name, '.');
    if (suffix == NULL || strcmp(suffix, KNOWN_RECEIPT_SUFFIX) != 0) {
        return 0;
    }
    const char *dot = portable_find_last(name, '.', (size_t)(suffix - name));
    return dot == NULL ? 0 : strtoull(dot + 1, NULL, 10);
}

void known_read_newest_receipt(struct known *known, const struct known_cluster *cluster)
{
    ASSERT(known != NULL && cluster != NULL);
    struct builder newest = builder_begin(cluster->scope);
    uint64_t highest = 0;
    DIR *directory = opendir(cluster->directory);
    known->size = 0;
    if (directory == NULL) {
        return;
    }
    const struct dirent *entry;
    while ((entry = readdir(directory)) != NULL) {
        uint64_t index = known_index_in_name(entry->d_name);
        if (index > highest) {
            highest = index;
            builder_cut(&newest, 0);
            builder_add(&newest, entry->d_name);
        }
    }
    (void)closedir(directory);
    if (highest > 0) {
        read_file(known, cluster, newest.text);
    }
}

/* --- Writing --- */

/* Writes a file that only the owner can read, and creates its missing directories. */
static bool write_file(char *path, struct slice bytes, enum whole_file_place place)
{
    if (whole_file_write(path, bytes, 0600, place)) {
        return true;
    }
    if (errno != ENOENT) {
        return false;
    }
    for (char *slash = strchr(path + 1, '/'); slash != NULL; slash = strchr(slash + 1, '/')) {
        *slash = '\0';
        bool exists = mkdir(path, 0700) == 0 || errno == EEXIST;
        *slash = '/';
        if (!exists) {
            return false;
        }
    }
    return whole_file_write(path, bytes, 0600, place);
}

bool known_remember(const struct known *known, const struct known_cluster *cluster)
{
    ASSERT(known != NULL && known->size > 0 && cluster != NULL);
    char *path = path_of(cluster, REMEMBERED_NAME);
    /* No fsync, because it would delay the user's command. If a power failure loses this file, the
     * receipts still have checkpoints. */
    return path != NULL &&
           write_file(path, buffer_slice(&known->receipt), WHOLE_FILE_REPLACE_UNSYNCED);
}

const char *known_keep_evidence(const struct known *before, const struct known *now,
                                const struct known_cluster *cluster, const char *sentence)
{
    ASSERT(before != NULL && before->size > 0 && now != NULL && sentence != NULL);
    const char *root = scope_hex(cluster->scope, slice_of(before->root.bytes, 8));
    char *path = path_of(
        cluster, scope_format(cluster->scope, "fork-%" PRIu64 "-%s.txt", before->size, root));
    if (path == NULL) {
        return NULL;
    }
    struct buffer text;
    buffer_init(&text, 3u * RECEIPT_BYTES_MAX);
    buffer_append_text(&text, "conclave-fork-evidence-v1\n");
    buffer_append_text(&text, sentence);
    buffer_append_text(&text, "\n\nseen before:\n\n");
    buffer_append(&text, before->receipt.data, before->receipt.size);
    buffer_append_text(&text, "\nseen now:\n\n");
    if (now->size > 0) {
        buffer_append(&text, now->receipt.data, now->receipt.size);
    } else {
        buffer_append_text(&text, "no final checkpoint\n");
    }
    errno = ENOMEM;
    bool kept = text.status == CONCLAVE_OK &&
                (write_file(path, buffer_slice(&text), WHOLE_FILE_NEW) || errno == EEXIST);
    int cause = errno;
    buffer_close(&text);
    errno = cause;
    return kept ? path : NULL;
}

/* See offsite_key.h. The local file has {folder, inode, password, boxes: {RECIPIENT: BOX}}. */
#include "commands/cluster/offsite_key.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "common/json/convert.h"
#include "proof/backup/backup_private.h"
#include "services/mailer/mailer.h"
#include "shell/files/kept_file.h"

/* Returns "" if the file cannot be read. */
static const char *read_text(struct scope *scope, const char *path)
{
    struct buffer *file = scope_buffer(scope, BACKUP_PRIVATE_BYTES_MAX);
    if (file == nullptr || kept_file_read(path, file) != CONCLAVE_OK) {
        return "";
    }
    return scope_copy(scope, buffer_slice(file));
}

/* Returns an object whose fields are named by the restorers' keys. */
static struct answer list_recipients(struct answer restorers)
{
    struct answer recipients = answer_own(restorers.scope, json_object());
    answer_foreach (member, restorers, "") {
        answer_foreach (item, member, "keys") {
            mailer_set(recipients, answer_text(item, "key"), json_true());
        }
    }
    return recipients;
}

static bool has_former_recipient(struct answer boxes, struct answer recipients)
{
    const char *recipient;
    json_t *box;
    json_object_foreach(boxes.json, recipient, box)
    {
        if (answer_field(recipients, recipient).json == nullptr) {
            return true;
        }
    }
    return false;
}

/* Adds the missing boxes, and returns the text of all. jansson keeps the order of insertion. */
static const char *seal(struct answer boxes, struct answer recipients, const uint8_t *secret)
{
    struct builder text = builder_begin(boxes.scope);
    const char *recipient;
    json_t *value;
    json_object_foreach(recipients.json, recipient, value)
    {
        uint8_t key[AUTH_PUBLIC_KEY_BYTES];
        uint8_t box[BACKUP_SEALED_BYTES];
        if (answer_field(boxes, recipient).json == nullptr &&
            convert_hex_parse(recipient, key, sizeof key) && backup_secret_seal(secret, key, box)) {
            mailer_set(boxes, recipient,
                       json_string(scope_hex(boxes.scope, slice_of(box, sizeof box))));
        }
    }
    json_object_foreach(boxes.json, recipient, value)
    {
        builder_format(&text, "%s\n", answer_text(answer_borrow(boxes.scope, value), ""));
    }
    return text.text;
}

const char *offsite_key_prepare(const struct offsite_key_wish *wish, struct offsite_key *key)
{
    struct scope *scope = wish->restorers.scope;
    const char *path = scope_format(scope, "%s/" OFFSITE_KEY_LOCAL, wish->directory);
    struct stat directory;
    if (stat(wish->directory, &directory) != 0) {
        return scope_format(scope, "%s cannot be read: %s", wish->directory, strerror(errno));
    }
    const char *inode = scope_number(scope, directory.st_ino);
    struct answer recipients = list_recipients(wish->restorers);
    struct answer kept = mailer_parse(scope, slice_of_text(read_text(scope, path)));
    uint8_t secret[BACKUP_SECRET_BYTES];
    if (wish->needs_new || !answer_is(kept, "inode", inode) || !answer_has(kept, "folder") ||
        answer_count(kept, "boxes") == 0 ||
        has_former_recipient(answer_at(kept, "boxes"), recipients) ||
        !convert_hex_parse(answer_text(kept, "password"), secret, sizeof secret)) {
        randombytes_buf(secret, sizeof secret);
        const char *folder = scope_format(scope, "%s-%08x%08x", wish->cluster, randombytes_random(),
                                          randombytes_random());
        kept = answer_own(
            scope, json_pack("{s:s, s:s, s:s, s:{}}", "folder", folder, "inode", inode, "password",
                             scope_hex(scope, slice_of(secret, sizeof secret)), "boxes"));
    }
    *key = (struct offsite_key){.folder = answer_text(kept, "folder"),
                                .password = answer_text(kept, "password"),
                                .boxes = seal(answer_at(kept, "boxes"), recipients, secret)};
    sodium_memzero(secret, sizeof secret);
    const char *text = scope_own(scope, json_dumps(kept.json, JSON_INDENT(2)), free);
    if (scope->failed) {
        return conclave_code_text(CONCLAVE_NO_MEMORY);
    }
    if (key->boxes[0] == '\0') {
        return "nobody could decrypt a copy: somebody with the power nodes needs a recovery code";
    }
    if (kept_file_write(path, slice_of_text(text)) != CONCLAVE_OK) {
        return scope_format(scope, "%s cannot be written: %s", path, strerror(errno));
    }
    return nullptr;
}

const char *offsite_key_open(struct scope *scope, const char *path, const struct auth_key *own)
{
    const char *line = read_text(scope, path);
    for (size_t size; *line != '\0'; line += size + strspn(line + size, "\n")) {
        uint8_t box[BACKUP_SEALED_BYTES];
        uint8_t secret[BACKUP_SECRET_BYTES];
        size = strcspn(line, "\n");
        if (convert_hex_parse(scope_copy(scope, slice_of(line, size)), box, sizeof box) &&
            backup_secret_open(box, own, secret)) {
            const char *password = scope_hex(scope, slice_of(secret, sizeof secret));
            sodium_memzero(secret, sizeof secret);
            return password;
        }
    }
    return nullptr;
}

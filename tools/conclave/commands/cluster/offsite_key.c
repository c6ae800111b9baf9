/* See offsite_key.h. The local file has {NAME: {folder, salt, boxes: {RECIPIENT: BOX}}}. NAME is a
 * hash of the host's key, the directory's inode and the remote, so that another host, a duplicate
 * of the directory or another remote finds no entry. */
#include "commands/cluster/offsite_key.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "common/json/convert.h"
#include "proof/backup/backup_private.h"
#include "services/mailer/records_fetch.h"
#include "services/mailer/setup.h"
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

/* Hashes `text` with BLAKE2b, keyed by the host's reader key. Other machines use a key of zeros. */
static void derive(const struct conclave_key *host, const char *text,
                   uint8_t secret[BACKUP_SECRET_BYTES])
{
    (void)crypto_generichash(secret, BACKUP_SECRET_BYTES, (const uint8_t *)text, strlen(text),
                             host->secret_key, sizeof host->secret_key);
}

static struct answer draw_entry(struct scope *scope, const char *cluster)
{
    uint8_t salt[BACKUP_SECRET_BYTES];
    randombytes_buf(salt, sizeof salt);
    const char *folder =
        scope_format(scope, "%s-%08x%08x", cluster, randombytes_random(), randombytes_random());
    return answer_own(scope, json_pack("{s:s, s:s, s:{}}", "folder", folder, "salt",
                                       scope_hex(scope, slice_of(salt, sizeof salt)), "boxes"));
}

const char *offsite_key_prepare(struct cli *cli, const struct offsite_key_wish *wish,
                                struct offsite_key *key)
{
    struct scope *scope = &cli->scope;
    const char *path = scope_format(scope, "%s/" OFFSITE_KEY_LOCAL, wish->directory);
    struct stat directory;
    if (stat(wish->directory, &directory) != 0) {
        return scope_format(scope, "%s cannot be read: %s", wish->directory, strerror(errno));
    }
    [[gnu::cleanup(conclave_wipe_key)]] struct conclave_key host = {};
    if (records_may_fetch(cli) && !setup_read_key(cli, &host)) {
        return "the reader key cannot be read";
    }
    uint8_t digest[BACKUP_SECRET_BYTES];
    derive(&host,
           scope_format(scope, "copy-key entry %s %s", scope_number(scope, directory.st_ino),
                        wish->remote),
           digest);
    const char *name = scope_hex(scope, slice_of(digest, sizeof digest));
    struct answer kept = mailer_parse(scope, slice_of_text(read_text(scope, path)));
    if (!json_is_object(kept.json)) {
        kept = answer_own(scope, json_object());
    }
    struct answer entry = answer_field(kept, name);
    struct answer recipients = list_recipients(wish->restorers);
    bool is_new = wish->needs_new || !answer_has(entry, "folder") ||
                  strlen(answer_text(entry, "salt")) != 2 * (size_t)BACKUP_SECRET_BYTES ||
                  answer_count(entry, "boxes") == 0 ||
                  has_former_recipient(answer_at(entry, "boxes"), recipients);
    if (is_new) {
        entry = draw_entry(scope, wish->cluster);
        mailer_set(kept, name, json_incref(entry.json));
    }
    uint8_t secret[BACKUP_SECRET_BYTES];
    derive(&host, scope_format(scope, "copy-key secret %s", answer_text(entry, "salt")), secret);
    *key = (struct offsite_key){.folder = answer_text(entry, "folder"),
                                .password = scope_hex(scope, slice_of(secret, sizeof secret)),
                                .boxes = seal(answer_at(entry, "boxes"), recipients, secret),
                                .is_new = is_new};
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

/* See home.h. */
#include "services/trustee/home.h"

#include <errno.h>
#include <fcntl.h>
#include <sodium.h>
#include <stdlib.h>
#include <sys/file.h>
#include <unistd.h>

#include "client/library/address.h"
#include "client/library/old_cluster.h"
#include "shell/frame/endpoint_kind.h"
#include "common/base/portable.h"
#include "common/base/whole_file.h"
#include "common/codec/envelope.h"
#include "common/json/convert.h"
#include "shell/files/kept_file.h"
#include "shared/session/target.h"
#include "shared/keys/key.h"

#define NOTES_END     ".poll"
#define NOTES_VERSION 1u
#define SECTOR_BYTES  512u
#define SEEDS_PURPOSE "conclave trustee seeds v1"

/* The Cache Directory Tagging Specification: `--exclude-caches` of tar, borg and restic skips a
 * directory with this file. */
#define NO_BACKUP_TAG                               \
    "Signature: 8a477f597d28d172789f06886806bc55\n" \
    "# Never back up this directory. It has the seeds of secret polls, which must be erased.\n"

struct stored_notes {
    uint64_t version;
    struct home_notes poll;
    uint8_t checksum[AUTH_SHA256_BYTES];
};
static_assert(sizeof(struct stored_notes) == 232 && sizeof(struct stored_notes) <= SECTOR_BYTES,
              "the stored form has no padding, and one write cannot tear it");

static const char *path_of(struct cli *cli, const char *directory, const char *name)
{
    return scope_format(&cli->scope, "%s/%s", directory, name);
}

static int write_file(struct cli *cli, const char *path, struct slice bytes)
{
    enum conclave_code code = cli->scope.failed ? CONCLAVE_NO_MEMORY : kept_file_write(path, bytes);
    return code == CONCLAVE_OK
               ? 0
               : cli_error(cli, code, "", "%s cannot be written: %s", path, strerror(errno));
}

/* --- Making a trustee --- */

static int read_secret(struct cli *cli, const char *directory, struct key_file *file)
{
    const char *path = path_of(cli, directory, "secret");
    if (access(path, F_OK) != 0 && errno == ENOENT) {
        return cli_error(cli, CONCLAVE_CONFIG, "make one with `conclave trustee new ID DIR`",
                         "there is no trustee in %s: it has no file `secret`", directory);
    }
    return key_open(cli, path, file);
}

int home_make(struct cli *cli, const char *directory, const char *id,
              uint8_t public_key[AUTH_PUBLIC_KEY_BYTES])
{
    ASSERT(cli != NULL && directory != NULL && id != NULL);
    const char *path = path_of(cli, directory, "secret");
    struct key_file file = {.locked = false};
    bool is_new = access(path, F_OK) != 0;
    int status = cli->scope.failed ? cli_no_memory(cli)
                 : is_new          ? key_create(cli, path, id, &file.key, NULL)
                                   : key_read(cli, path, &file);
    if (status == 0 && !is_new && strcmp(file.member_id, id) != 0) {
        status = cli_error(cli, CONCLAVE_USAGE, "use a separate directory for each trustee",
                           "%s already has the trustee %s", directory, file.member_id);
    }
    memcpy(public_key, file.key.public_key, AUTH_PUBLIC_KEY_BYTES);
    key_file_wipe(&file);
    return status;
}

static int copy_ca(struct cli *cli, const char *from, const char *to)
{
    if (from == NULL) {
        return unlink(to) == 0 || errno == ENOENT
                   ? 0
                   : cli_error(cli, CONCLAVE_IO, "", "%s cannot be removed: %s", to,
                               strerror(errno));
    }
    struct buffer *text = scope_buffer(&cli->scope, BOUNDED_FILE_SETTINGS_BYTES);
    if (text == NULL) {
        return cli_no_memory(cli);
    }
    TRY(input_file_read(cli, from, BOUNDED_FILE_SETTINGS_BYTES, text));
    return write_file(cli, to, buffer_slice(text));
}

int home_point(struct cli *cli, const char *directory, const struct home_target *target)
{
    ASSERT(cli != NULL && directory != NULL && target->first < target->endpoint_count);
    struct builder lines = builder_begin(&cli->scope);
    for (size_t i = 0; i < target->endpoint_count; i++) {
        builder_format(&lines, "%s\n",
                       target->endpoints[(target->first + i) % target->endpoint_count]);
    }
    const char *cluster =
        scope_format(&cli->scope, "%s\n",
                     scope_hex(&cli->scope, slice_of(target->cluster, AUTH_CLUSTER_ID_BYTES)));
    TRY(copy_ca(cli, target->ca, path_of(cli, directory, "ca.pem")));
    TRY(write_file(cli, path_of(cli, directory, "endpoints"), slice_of_text(lines.text)));
    return write_file(cli, path_of(cli, directory, "cluster"), slice_of_text(cluster));
}

/* --- Opening --- */

static int lock_directory(struct cli *cli, struct home *home)
{
    const char *path = path_of(cli, home->directory, "LOCK");
    home->lock = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (home->lock < 0) {
        return cli_error(cli, CONCLAVE_IO, "", "%s cannot be opened: %s", path, strerror(errno));
    }
    return flock(home->lock, LOCK_EX | LOCK_NB) == 0
               ? 0
               : cli_error(cli, CONCLAVE_CONFIG, "stop it first", "the trustee in %s is running",
                           home->directory);
}

static int open_secret(struct cli *cli, const char *directory, struct home *home)
{
    ASSERT(cli != NULL && directory != NULL && home != NULL);
    struct key_file file = {.locked = false};
    struct home_secrets *secrets = sodium_malloc(sizeof *secrets + -sizeof *secrets % 16);
    *home = (struct home){.directory = directory, .lock = -1, .secrets = secrets};
    if (secrets == NULL) {
        return cli_no_memory(cli);
    }
    sodium_memzero(secrets, sizeof *secrets);
    int status = read_secret(cli, directory, &file);
    if (status == 0) {
        home->id = secrets->key.member;
        memcpy(secrets->key.member, file.member_id, sizeof secrets->key.member);
        memcpy(secrets->key.secret_key, file.key.secret_key, sizeof secrets->key.secret_key);
        (void)crypto_generichash(secrets->for_seeds, sizeof secrets->for_seeds,
                                 (const uint8_t *)SEEDS_PURPOSE, strlen(SEEDS_PURPOSE),
                                 file.key.secret_key, crypto_sign_SEEDBYTES);
    }
    key_file_wipe(&file);
    return status;
}

int home_open(struct cli *cli, const char *directory, struct home *home)
{
    TRY(open_secret(cli, directory, home));
    return lock_directory(cli, home);
}

void home_close(struct home *home)
{
    sodium_free(home->secrets);
    if (home->lock >= 0) {
        (void)close(home->lock);
    }
    *home = (struct home){.lock = -1};
}

/* Returns the text of a small file, or "" if it cannot be read. */
static const char *read_text(struct cli *cli, const struct home *home, const char *name)
{
    struct buffer *text = scope_buffer(&cli->scope, BOUNDED_FILE_SETTINGS_BYTES);
    return text != NULL && kept_file_read(path_of(cli, home->directory, name), text) == CONCLAVE_OK
               ? scope_copy(&cli->scope, buffer_slice(text))
               : "";
}

static void read_endpoints(struct cli *cli, struct home *home)
{
    static const char blanks[] = " \t\r\n,";
    const char *text = read_text(cli, home, "endpoints");
    for (text += strspn(text, blanks); *text != '\0' && home->endpoint_count < LIMIT_ENDPOINTS;
         text += strspn(text, blanks)) {
        size_t size = strcspn(text, blanks);
        home->endpoints[home->endpoint_count++] = scope_copy(&cli->scope, slice_of(text, size));
        text += size;
    }
}

static int make_polls_directory(struct cli *cli, const struct home *home)
{
    const char *path = path_of(cli, home->directory, "polls");
    const char *tag = path_of(cli, path, "CACHEDIR.TAG");
    if (access(tag, F_OK) == 0) {
        return 0;
    }
    int parent = open(home->directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    bool made = parent >= 0 && kept_directory_make(path) == CONCLAVE_OK && portable_sync(parent);
    int status =
        made ? write_file(cli, tag, slice_of_text(NO_BACKUP_TAG))
             : cli_error(cli, CONCLAVE_IO, "", "%s cannot be created: %s", path, strerror(errno));
    if (parent >= 0) {
        (void)close(parent);
    }
    return status;
}

static bool read_cluster(struct cli *cli, struct home *home)
{
    const char *text = read_text(cli, home, "cluster");
    text = scope_copy(&cli->scope, slice_of(text, strcspn(text, "\r\n")));
    return convert_hex_parse(text, home->cluster, sizeof home->cluster);
}

int home_look(struct cli *cli, const char *directory, struct home *home)
{
    const char *ca = path_of(cli, directory, "ca.pem");
    TRY(open_secret(cli, directory, home));
    home->ca = access(ca, F_OK) == 0 ? ca : NULL;
    if (read_cluster(cli, home)) {
        read_endpoints(cli, home);
    }
    return 0;
}

int home_read_target(struct cli *cli, struct home *home)
{
    const char *ca = path_of(cli, home->directory, "ca.pem");
    bool has_cluster = read_cluster(cli, home);
    if (target_names_endpoints(cli)) {
        memcpy(home->endpoints, cli->endpoints, sizeof home->endpoints);
        home->endpoint_count = cli->endpoint_count;
    } else {
        read_endpoints(cli, home);
    }
    bool is_default = cli->uses_host || (cli->context != NULL && !target_names_context(cli));
    const char *given_ca = is_default ? NULL : cli->ca;
    home->ca = given_ca == NULL && access(ca, F_OK) == 0 ? ca : given_ca;
    home->certificate = cli->certificate;
    home->certificate_key = cli->certificate_key;
    home->timeout_ms = cli->timeout_ms;
    if (cli->scope.failed) {
        return cli_no_memory(cli);
    }
    if (!has_cluster || home->endpoint_count == 0) {
        return cli_error(cli, CONCLAVE_CONFIG,
                         scope_format(&cli->scope,
                                      "run `conclave trustee point %s --endpoint HOST:PORT,...`",
                                      home->directory),
                         "the trustee in %s does not know its cluster", home->directory);
    }
    for (size_t i = 0; i < home->endpoint_count; i++) {
        struct conclave_client *client;
        struct conclave_failure failure;
        if (client_endpoint_is_url(home->endpoints[i])) {
            return endpoint_kind_refuse_gateway(cli, HOME_NEEDS_NODES);
        }
        if (home_open_client(home, home->endpoints[i], &client, &failure) != CONCLAVE_OK) {
            return cli_error(cli, failure.code, "", "the endpoint %s: %s", home->endpoints[i],
                             failure.message);
        }
        conclave_close(client);
    }
    return make_polls_directory(cli, home);
}

enum conclave_code home_open_client(const struct home *home, const char *endpoint,
                                    struct conclave_client **client,
                                    struct conclave_failure *failure)
{
    const struct conclave_options options = {.endpoints = &endpoint,
                                             .endpoint_count = 1,
                                             .timeout_ms = home->timeout_ms,
                                             .ca_file = home->ca,
                                             .certificate_file = home->certificate,
                                             .certificate_key_file = home->certificate_key,
                                             .identify = conclave_identify_key,
                                             .identify_context = &home->secrets->key,
                                             .failure = failure};
    TRY(conclave_open(&options, client));
    old_cluster_accept(*client); /* the raise waits for the trustees */
    return CONCLAVE_OK;
}

/* --- Notes --- */

/* Opens the file of a poll's notes, and writes its path. Returns -1 with errno set on failure. */
static int open_notes(const struct home *home, const char *poll, char path[PATH_MAX])
{
    ASSERT(envelope_id_valid(slice_of_text(poll))); /* so it has no slash */
    int size = snprintf(path, PATH_MAX, "%s/polls/%s" NOTES_END, home->directory, poll);
    errno = ENAMETOOLONG;
    return size < PATH_MAX ? open(path, O_RDWR | O_CLOEXEC) : -1;
}

static void checksum_of(const struct stored_notes *stored, uint8_t checksum[AUTH_SHA256_BYTES])
{
    auth_sha256(slice_of(stored, offsetof(struct stored_notes, checksum)), checksum);
}

/* Overwrites a file of notes, syncs it, and closes it. */
static bool overwrite(int file, const struct stored_notes *stored)
{
    bool written = pwrite(file, stored, sizeof *stored, 0) == sizeof *stored &&
                   portable_sync_data(file);
    int error = errno;
    (void)close(file);
    errno = error;
    return written;
}

enum conclave_code home_read_notes(const struct home *home, const char *poll)
{
    char path[PATH_MAX];
    uint8_t checksum[AUTH_SHA256_BYTES];
    struct stored_notes stored = {.version = 0};
    sodium_memzero(&home->secrets->poll, sizeof home->secrets->poll);
    int file = open_notes(home, poll, path);
    if (file < 0) {
        return errno == ENOENT ? CONCLAVE_OK : CONCLAVE_IO;
    }
    ssize_t size = pread(file, &stored, sizeof stored, 0);
    (void)close(file);
    checksum_of(&stored, checksum);
    bool valid = size == sizeof stored && stored.version == NOTES_VERSION &&
                 memcmp(checksum, stored.checksum, sizeof checksum) == 0;
    if (valid && memcmp(stored.poll.cluster, home->cluster, sizeof home->cluster) == 0) {
        home->secrets->poll = stored.poll;
    }
    sodium_memzero(&stored, sizeof stored);
    return valid ? CONCLAVE_OK : size < 0 ? CONCLAVE_IO : CONCLAVE_CORRUPT;
}

enum conclave_code home_write_notes(const struct home *home, const char *poll)
{
    char path[PATH_MAX];
    struct stored_notes stored = {.version = NOTES_VERSION, .poll = home->secrets->poll};
    memcpy(stored.poll.cluster, home->cluster, sizeof home->cluster);
    checksum_of(&stored, stored.checksum);
    int file = open_notes(home, poll, path);
    bool written = file >= 0
                       ? overwrite(file, &stored)
                       : errno == ENOENT && whole_file_write(path, slice_of(&stored, sizeof stored),
                                                             0600, WHOLE_FILE_NEW);
    sodium_memzero(&stored, sizeof stored);
    return written ? CONCLAVE_OK : CONCLAVE_IO;
}

enum conclave_code home_erase_notes(const struct home *home, const char *poll)
{
    static const struct stored_notes zeros;
    char path[PATH_MAX];
    int file = open_notes(home, poll, path);
    if (file < 0) {
        return errno == ENOENT ? CONCLAVE_NOT_FOUND : CONCLAVE_IO;
    }
    whole_file_remove_abandoned(path);
    return overwrite(file, &zeros) && unlink(path) == 0 ? CONCLAVE_OK : CONCLAVE_IO;
}

struct polls_walk {
    bool (*each)(const char *poll, void *context);
    void *context;
};

static bool visit_notes(const char *name, void *context)
{
    const struct polls_walk *walk = context;
    char poll[LIMIT_ID_BYTES + 1] = "";
    size_t size = strlen(name) - strlen(NOTES_END);
    if (!envelope_id_valid(slice_of(name, size))) {
        return true;
    }
    memcpy(poll, name, size);
    return walk->each(poll, walk->context);
}

enum conclave_code home_each_poll(const struct home *home,
                                  bool (*each)(const char *poll, void *context), void *context)
{
    struct scope scope = {0};
    struct polls_walk walk = {each, context};
    const char *path = scope_format(&scope, "%s/polls", home->directory);
    enum conclave_code code = scope.failed
                                  ? CONCLAVE_NO_MEMORY
                                  : kept_directory_each(path, NOTES_END, visit_notes, &walk);
    scope_clear(&scope);
    return code;
}

/* conclaved archive: moves the data of old log entries out of LMDB into a file.
 *
 * The happy path is: lock the data directory -> open log and state -> check that the log allows it
 * (cluster.archive), that every entry before the index is applied here, and that a final checkpoint
 * covers it -> write the entries to a synced file below archive -> compare each entry in the file
 * with the log, and leave only its header in the log (log_lmdb_archive.c). The failure modes are: a
 * running node, entries that the log does not allow to archive or that no majority has signed yet,
 * and an untrusted state (all refused, and nothing is changed); a full or failed disk, and a crash
 * (every entry is complete in one of the two places, and another run continues). No entry is
 * deleted, because the file has it. */
#include "node/daemon/archive.h"

#include <errno.h>
#include <getopt.h>
#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/auth/auth.h"
#include "common/base/logger.h"
#include "common/base/memory.h"
#include "common/base/state_version.h"
#include "common/kv/kv_lmdb.h"
#include "node/consensus/checkpoint/checkpoint_saved.h"
#include "node/consensus/state.h"
#include "node/daemon/data_dir.h"
#include "node/daemon/settings.h"
#include "node/daemon/state_trust.h"
#include "governance/machine.h"
#include "node/log/log_archive.h"
#include "node/log/log_journal.h"
#include "proof/tlog/tree.h"
#include "common/service/settings_file.h"

#define SAVED_BYTES_MAX ((size_t)1024 * 1024)

enum archive_status {
    ARCHIVE_DONE = 0,
    ARCHIVE_FAILED = 1,
    ARCHIVE_USAGE = 2
};

struct archiving {
    bool dry_run;
    uint64_t before;
    char path[SETTINGS_VALUE_BYTES]; /* the data directory */
    struct data_dir directory;
    bool held;
    struct log *log;
    struct kv *kv;
    struct replica_identity identity;
    uint64_t applied_index;
    uint64_t covered_index; /* the last entry that a final checkpoint covers */
    uint64_t allowed;       /* cluster.archive allows archiving before this index */
    uint32_t rules;
    struct log_archive archive;
    bool noted; /* an earlier run began this archive */
    struct settings_error error;
};

static void help(void)
{
    (void)fputs(
        "usage: conclaved archive --before INDEX [--dry-run] NODE\n"
        "Moves the data of old log entries of a stopped node into a file in the folder archive of\n"
        "its data directory. NODE is the data directory or the configuration file. The log must\n"
        "allow it: conclave cluster archive --before INDEX\n"
        "\n"
        "  --before INDEX  the first entry whose data stays in the log\n"
        "  --dry-run       show what would be moved, and change nothing\n"
        "\n"
        "The headers of the entries stay in the log, and their data is read from the file. The "
        "file\n"
        "may be moved to another disk and replaced by a link. It is the same on every node.\n"
        "\n"
        "exit status: 0 done, 1 damage, or a disk that failed or is full, 2 wrong usage, no data\n"
        "directory of a node, one in use, or entries that may not be archived yet\n",
        stdout);
}

static int usage(const char *what, const char *word)
{
    (void)fprintf(stderr, "conclaved: archive: %s%s; conclaved archive --help\n", what, word);
    return ARCHIVE_USAGE;
}

static int refuse(const struct archiving *archiving, enum conclave_code code)
{
    (void)fprintf(stderr, "conclaved: %s\n", archiving->error.text);
    return code == CONCLAVE_CONFIG || code == CONCLAVE_BUSY ? ARCHIVE_USAGE : ARCHIVE_FAILED;
}

static enum conclave_code fail(struct archiving *archiving, const char *what,
                               enum conclave_code code)
{
    settings_error_set(&archiving->error, "%s: %s: %s", archiving->path, what,
                       conclave_code_text(code));
    return code;
}

/* --- Arguments --- */

/* Opens a data directory. `word` is its path, or that of a configuration file that names it. */
static enum conclave_code open_named_directory(struct archiving *archiving, const char *word)
{
    struct stat information;
    char data[SETTINGS_VALUE_BYTES + 32u];
    enum conclave_code code = CONCLAVE_OK;
    if (stat(word, &information) == 0 && S_ISREG(information.st_mode)) {
        struct settings *settings = memory_allocate_zeroed(1, sizeof *settings);
        code = CONCLAVE_NO_MEMORY;
        if (settings != NULL) {
            settings_begin(settings, &node_settings);
            code = settings_read_file(word, settings, &archiving->error);
        }
        if (code == CONCLAVE_OK && !settings->values[SETTING_DATA_DIR].set) {
            settings_error_set(&archiving->error, "%s: it names no data_dir", word);
            code = CONCLAVE_CONFIG;
        }
        if (code == CONCLAVE_OK) {
            (void)snprintf(archiving->path, sizeof archiving->path, "%s",
                           settings_text(settings, SETTING_DATA_DIR));
        }
        memory_free(settings);
    } else if (strlen(word) < sizeof archiving->path) {
        (void)snprintf(archiving->path, sizeof archiving->path, "%s", word);
    } else {
        settings_error_set(&archiving->error, "%s: the path is too long", word);
        code = CONCLAVE_CONFIG;
    }
    (void)snprintf(data, sizeof data, "%s/log/data.mdb", archiving->path);
    if (code == CONCLAVE_OK && stat(data, &information) != 0) {
        settings_error_set(&archiving->error,
                           "%s: %s: this is no data directory of a node (it has no log/data.mdb)",
                           archiving->path, strerror(errno));
        code = CONCLAVE_CONFIG;
    }
    return code;
}

static bool parse_index(const char *text, uint64_t *index)
{
    char *end;
    errno = 0;
    *index = strtoull(text, &end, 10);
    return text[0] >= '0' && text[0] <= '9' && *end == '\0' && errno == 0 && *index > 1;
}

/* Returns -1 to continue, else the exit status. */
static int parse_arguments(struct archiving *archiving, int argc, char **argv)
{
    static const struct option options[] = {
        {"before", required_argument, NULL, 'b'},
        {"dry-run", no_argument, NULL, 'n'},
        {"help", no_argument, NULL, 'h'},
        {NULL, 0, NULL, 0},
    };
    int option;
    optind = 0;
    opterr = 0;
    while ((option = getopt_long(argc, argv, ":h", options, NULL)) != -1) {
        switch (option) {
        case 'b':
            if (!parse_index(optarg, &archiving->before)) {
                return usage("--before: the number of an entry after the first, not ", optarg);
            }
            break;
        case 'n':
            archiving->dry_run = true;
            break;
        case 'h':
            help();
            return ARCHIVE_DONE;
        case ':':
            return usage("a value is missing after ", argv[optind - 1]);
        default:
            return usage("there is no option ", argv[optind - 1]);
        }
    }
    if (archiving->before == 0) {
        return usage("--before INDEX is needed", "");
    }
    return argc - optind == 1 ? -1 : usage("name one node's data directory", "");
}

/* --- Checking the range --- */

static enum conclave_code read_saved(struct archiving *archiving, uint64_t *final_size)
{
    char path[SETTINGS_VALUE_BYTES + 32u];
    struct checkpoint_facts facts = {.diverged = false};
    (void)snprintf(path, sizeof path, "%s/checkpoint", archiving->path);
    FILE *file = fopen(path, "rbe");
    *final_size = 0;
    if (file == NULL) {
        return errno == ENOENT ? CONCLAVE_OK : CONCLAVE_IO;
    }
    uint8_t *bytes = memory_allocate(SAVED_BYTES_MAX);
    enum conclave_code code = bytes == NULL ? CONCLAVE_NO_MEMORY : CONCLAVE_OK;
    size_t size = bytes == NULL ? 0 : fread(bytes, 1, SAVED_BYTES_MAX, file);
    if (code == CONCLAVE_OK && ferror(file)) {
        code = CONCLAVE_IO;
    } else if (code == CONCLAVE_OK && size > 0) {
        code = checkpoint_read_saved(archiving->identity.cluster_id, slice_of(bytes, size), &facts);
        *final_size = facts.diverged ? 0 : facts.final.size;
        buffer_close(&facts.note);
    }
    (void)fclose(file);
    memory_free(bytes);
    return code;
}

/* Reads how far the rules and the final checkpoint allow entries to be archived. */
static enum conclave_code read_limits(struct archiving *archiving,
                                      struct kv_transaction *transaction, uint64_t final_size)
{
    struct merkle_tree tree;
    struct tree_entry entry;
    TRY(machine_state_version(transaction, &archiving->rules));
    TRY(machine_archive_before(transaction, &archiving->allowed));
    TRY(tree_load(transaction, &tree));
    if (final_size > tree.size) {
        final_size = tree.size; /* the node was killed before it had stored its newest state */
    }
    if (final_size > 0) {
        TRY(tree_entry_of_leaf(transaction, final_size - 1, &entry));
        bool whole = entry.first + entry.leaf_count <= final_size;
        archiving->covered_index = whole ? entry.index : entry.index - 1;
    }
    return CONCLAVE_OK;
}

static enum conclave_code read_state(struct archiving *archiving, uint64_t final_size)
{
    struct kv_transaction *transaction;
    struct state state;
    TRY(kv_begin(archiving->kv, false, &transaction));
    enum conclave_code code = state_load(transaction, &state);
    archiving->applied_index = state.applied_index;
    if (code == CONCLAVE_OK) {
        code = read_limits(archiving, transaction, final_size);
    }
    kv_abort(transaction);
    return code;
}

static enum conclave_code open_state(struct archiving *archiving)
{
    uint64_t final_size;
    enum conclave_code code = read_saved(archiving, &final_size);
    if (code != CONCLAVE_OK) {
        return fail(archiving, "what the node has signed (checkpoint) cannot be read", code);
    }
    if (state_trust_holds(archiving->directory.state, archiving->identity.node_id)) {
        code = kv_lmdb_open(archiving->directory.state, 0, &archiving->kv);
        code = code == CONCLAVE_OK ? read_state(archiving, final_size) : code;
    }
    if (code != CONCLAVE_OK) {
        return fail(archiving, "its state cannot be read", code);
    }
    if (archiving->applied_index == 0) {
        settings_error_set(&archiving->error,
                           "%s: there is no trusted state: start the node once to rebuild it, and "
                           "stop the node again",
                           archiving->path);
        return CONCLAVE_CONFIG;
    }
    return CONCLAVE_OK;
}

/* Chooses the entries after the previous archive. An archive that an earlier run began is completed
 * first. */
static enum conclave_code choose_range(struct archiving *archiving)
{
    struct log_archive *archive = &archiving->archive;
    struct log_archive found = {.last = 0};
    enum conclave_code code;
    uint64_t next = 1;
    while ((code = log_archive_of(archiving->log, next, &found)) == CONCLAVE_OK) {
        next = found.last + 1;
        if (found.last == archiving->before - 1) {
            archiving->noted = true;
            *archive = found;
        }
    }
    if (code != CONCLAVE_NOT_FOUND) {
        return fail(archiving, "its log cannot be read", code);
    }
    if (!archiving->noted && archiving->before <= next) {
        settings_error_set(&archiving->error, "%s: it is archived up to entry %" PRIu64 " already",
                           archiving->path, next - 1);
        return CONCLAVE_CONFIG;
    }
    if (!archiving->noted) {
        *archive = (struct log_archive){.first = next, .last = archiving->before - 1};
    }
    archive->keep = archiving->identity.founded_index;
    uint64_t most = archiving->covered_index < archiving->applied_index ? archiving->covered_index
                                                                        : archiving->applied_index;
    if (archive->last > most) {
        settings_error_set(&archiving->error,
                           "%s: entry %" PRIu64
                           " may not be archived yet: this node has applied up "
                           "to %" PRIu64 ", and a majority of the nodes has signed up to %" PRIu64
                           "; --before %" PRIu64 " is the most",
                           archiving->path, archive->last, archiving->applied_index,
                           archiving->covered_index, most + 1);
        return CONCLAVE_CONFIG;
    }
    return CONCLAVE_OK;
}

/* Checks that the log allows archiving the entries before the given index. */
static enum conclave_code check_allowed(struct archiving *archiving)
{
    char allowed[48] = "nothing";
    if (archiving->before <= archiving->allowed) {
        return CONCLAVE_OK;
    }
    if (archiving->allowed > 0) {
        (void)snprintf(allowed, sizeof allowed, "entries before %" PRIu64, archiving->allowed);
    }
    settings_error_set(
        &archiving->error,
        "%s: its log says that %s may be archived: %s records more with "
        "%sconclave cluster archive --before %" PRIu64
        "; if one has, start this node, so that it learns of it, and stop it again",
        archiving->path, allowed,
        archiving->rules < STATE_VERSION_5 ? "a chair" : "a chair, or a holder of the power nodes,",
        archiving->rules < STATE_VERSION_3 ? "conclave cluster upgrade, and then " : "",
        archiving->before);
    return CONCLAVE_CONFIG;
}

static enum conclave_code open_all(struct archiving *archiving, const char *word)
{
    TRY(open_named_directory(archiving, word));
    TRY(data_dir_open(archiving->path, &archiving->directory, &archiving->error));
    archiving->held = true;
    enum conclave_code code = log_journal_open(archiving->directory.log, NULL, &archiving->log);
    if (code == CONCLAVE_OK) {
        code = replica_identity(archiving->log, &archiving->identity);
    }
    if (code != CONCLAVE_OK) {
        return fail(archiving, "its log cannot be opened", code);
    }
    TRY(open_state(archiving));
    TRY(choose_range(archiving));
    return check_allowed(archiving);
}

/* --- Moving --- */

static enum conclave_code write_file(struct archiving *archiving, const char *path)
{
    struct log_archive *archive = &archiving->archive;
    if (archiving->noted && access(path, F_OK) != 0) {
        settings_error_set(&archiving->error,
                           "%s: " LOG_ARCHIVE_NAME " was begun and is not there: put it back",
                           archiving->path, archive->first, archive->last);
        return CONCLAVE_ARCHIVED;
    }
    if (archiving->noted) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = log_archive_write(archiving->log, path, archive);
    return code == CONCLAVE_OK ? code : fail(archiving, "the archive cannot be written", code);
}

static enum conclave_code move(struct archiving *archiving)
{
    const struct log_archive *archive = &archiving->archive;
    char path[LOG_ARCHIVE_PATH_BYTES], hash[2 * LOG_ARCHIVE_HASH_BYTES + 1];
    enum conclave_code code = log_archive_path(archiving->directory.log, archive, path);
    if (code != CONCLAVE_OK) {
        return fail(archiving, "the archive's path", code);
    }
    (void)printf("%s: entries %" PRIu64 " to %" PRIu64 "%s\n", archiving->path, archive->first,
                 archive->last, archiving->noted ? ", begun before" : "");
    if (archiving->dry_run) {
        (void)printf("dry run: nothing was changed; the file would be %s/" LOG_ARCHIVE_NAME "\n",
                     archiving->path, archive->first, archive->last);
        return CONCLAVE_OK;
    }
    TRY(write_file(archiving, path));
    code = log_archive(archiving->log, archive);
    if (code != CONCLAVE_OK) {
        return fail(archiving,
                    "not all entries were moved; nothing is lost, and the same command continues",
                    code);
    }
    struct stat information = {.st_size = 0};
    (void)stat(path, &information);
    sodium_bin2hex(hash, sizeof hash, archive->sha256, sizeof archive->sha256);
    (void)printf("archived  %s/" LOG_ARCHIVE_NAME ", %lld bytes, sha256 %s\n", archiving->path,
                 archive->first, archive->last, (long long)information.st_size, hash);
    (void)printf("log/data.mdb does not shrink: new entries use the free space in it\n");
    return CONCLAVE_OK;
}

static void close_all(struct archiving *archiving)
{
    kv_close(archiving->kv);
    log_close(archiving->log);
    if (archiving->held) {
        data_dir_close(&archiving->directory);
    }
}

int archive_run(int argc, char **argv)
{
    ASSERT(argc >= 1 && argv != NULL);
    static struct archiving archiving;
    archiving = (struct archiving){.held = false};
    if (auth_init() != CONCLAVE_OK) {
        (void)fputs("conclaved: the process could not be set up\n", stderr);
        return ARCHIVE_FAILED;
    }
    logger_configure(LOGGER_ERROR, LOGGER_LOGFMT, 0);
    int status = parse_arguments(&archiving, argc, argv);
    if (status >= 0) {
        return status;
    }
    enum conclave_code code = open_all(&archiving, argv[optind]);
    if (code == CONCLAVE_OK) {
        code = move(&archiving);
    }
    close_all(&archiving);
    return code == CONCLAVE_OK ? ARCHIVE_DONE : refuse(&archiving, code);
}

/* conclaved recover: makes a backup from the log of a surviving node.
 *
 * The happy path is: lock and copy all given data directories -> choose the most up-to-date log, by
 * Raft's rule -> replay it, and compare the result with everything known about it -> print the
 * report -> write the backup, unless this is a dry run. The backup is used like any other: a chair
 * signs for it with `conclave restore`. The entry that founds the new cluster records that its
 * history was recovered, and from where on it is not known to have been decided. The failure modes
 * are those of recover_survivor.c and recover_tlog.c, an output file that exists, and a known
 * loss, which needs --accept-loss. The survivors' directories are never changed. */
#include "node/daemon/recover.h"

#include <errno.h>
#include <fcntl.h>
#include <getopt.h>
#include <inttypes.h>
#include <libgen.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "common/auth/auth.h"
#include "common/base/file_owner.h"
#include "common/base/logger.h"
#include "common/base/memory.h"
#include "common/base/whole_file.h"
#include "node/daemon/recover_tlog.h"
#include "node/daemon/settings.h"
#include "common/service/settings_file.h"

enum recover_status {
    RECOVER_DONE = 0,
    RECOVER_FAILED = 1,
    RECOVER_USAGE = 2
};

struct recover {
    bool dry_run, accept_loss;
    const char *out, *work;
    uint64_t up_to; /* last entry to recover; 0: the whole log */
    char work_path[SETTINGS_VALUE_BYTES];
    unsigned count;
    struct recover_survivor survivors[LIMIT_NODES];
    const struct recover_survivor *longest;
    struct recover_tlog record;
    struct settings_error error;
};

static int refuse(const struct recover *recover, enum conclave_code code)
{
    (void)fprintf(stderr, "conclaved: %s\n", recover->error.text);
    return code == CONCLAVE_CONFIG || code == CONCLAVE_BUSY ? RECOVER_USAGE : RECOVER_FAILED;
}

static int usage(struct recover *recover, const char *what, const char *word)
{
    (void)fprintf(stderr, "conclaved: recover: %s%s; conclaved recover --help\n", what, word);
    (void)recover;
    return RECOVER_USAGE;
}

static void help(void)
{
    (void)fputs(
        "usage: conclaved recover --dry-run [--up-to INDEX] [--work DIR] SURVIVOR...\n"
        "       conclaved recover --out FILE [--accept-loss] [--up-to INDEX] [--work DIR] "
        "SURVIVOR...\n"
        "Makes a backup from the remaining nodes after a permanent loss of the majority.\n"
        "\n"
        "A SURVIVOR is the data directory of a stopped node, or its configuration file. Name all\n"
        "of them: the most up-to-date log is used. Their files are not changed.\n"
        "\n"
        "  --dry-run      show what there is and what would be lost, and write nothing\n"
        "  --out FILE     write the backup; `conclave restore FILE` creates a new cluster from it\n"
        "  --accept-loss  continue even if decided entries are known to be missing\n"
        "  --up-to INDEX  use the log only up to this entry, because later ones are damaged\n"
        "  --work DIR     directory for temporary copies of logs and states (default: that of "
        "FILE,\n"
        "                 or TMPDIR)\n"
        "\n"
        "exit status: 0 done, 1 a log is damaged or a disk failed, 2 wrong usage, no data "
        "directory\n"
        "of a node, one in use, or a loss that was not accepted\n",
        stdout);
}

/* --- Arguments --- */

/* Finds a data directory. `word` is its path, or that of a configuration file that names it. */
static enum conclave_code directory_of(struct recover *recover, const char *word,
                                       char path[SETTINGS_VALUE_BYTES])
{
    struct stat information;
    if (stat(word, &information) != 0 || !S_ISREG(information.st_mode)) {
        if (strlen(word) >= SETTINGS_VALUE_BYTES) {
            settings_error_set(&recover->error, "%s: the path is too long", word);
            return CONCLAVE_CONFIG;
        }
        (void)snprintf(path, SETTINGS_VALUE_BYTES, "%s", word);
        return CONCLAVE_OK;
    }
    struct settings *settings = memory_allocate_zeroed(1, sizeof *settings);
    if (settings == NULL) {
        settings_error_set(&recover->error, "no memory");
        return CONCLAVE_NO_MEMORY;
    }
    settings_begin(settings, &node_settings);
    enum conclave_code code = settings_read_file(word, settings, &recover->error);
    if (code == CONCLAVE_OK && !settings->values[SETTING_DATA_DIR].set) {
        settings_error_set(&recover->error, "%s: it names no data_dir", word);
        code = CONCLAVE_CONFIG;
    }
    if (code == CONCLAVE_OK) {
        (void)snprintf(path, SETTINGS_VALUE_BYTES, "%s", settings_text(settings, SETTING_DATA_DIR));
    }
    memory_free(settings);
    return code;
}

static bool parse_index(const char *text, uint64_t *index)
{
    char *end;
    errno = 0;
    *index = strtoull(text, &end, 10);
    return text[0] >= '0' && text[0] <= '9' && *end == '\0' && errno == 0 && *index > 0;
}

/* Chooses the directory for the copies. Prefers that of the backup, because its disk has space. */
static void choose_work(struct recover *recover)
{
    const char *temporary = getenv("TMPDIR");
    const char *work = recover->work;
    char copy[SETTINGS_VALUE_BYTES];
    if (work == NULL && recover->out != NULL) {
        (void)snprintf(copy, sizeof copy, "%s", recover->out);
        work = dirname(copy);
    }
    if (work == NULL) {
        work = temporary != NULL && temporary[0] != '\0' ? temporary : "/tmp";
    }
    (void)snprintf(recover->work_path, sizeof recover->work_path, "%s", work);
}

/* Returns -1 to continue, else the exit status. */
static int parse_arguments(struct recover *recover, int argc, char **argv)
{
    static const struct option options[] = {
        {"dry-run", no_argument, NULL, 'n'},
        {"accept-loss", no_argument, NULL, 'a'},
        {"out", required_argument, NULL, 'o'},
        {"up-to", required_argument, NULL, 'u'},
        {"work", required_argument, NULL, 'w'},
        {"help", no_argument, NULL, 'h'},
        {NULL, 0, NULL, 0},
    };
    int option;
    optind = 0;
    opterr = 0;
    while ((option = getopt_long(argc, argv, ":h", options, NULL)) != -1) {
        switch (option) {
        case 'n':
            recover->dry_run = true;
            break;
        case 'a':
            recover->accept_loss = true;
            break;
        case 'o':
            recover->out = optarg;
            break;
        case 'w':
            recover->work = optarg;
            break;
        case 'u':
            if (!parse_index(optarg, &recover->up_to)) {
                return usage(recover, "--up-to: the number of an entry, not ", optarg);
            }
            break;
        case 'h':
            help();
            return RECOVER_DONE;
        case ':':
            return usage(recover, "a value is missing after ", argv[optind - 1]);
        default:
            return usage(recover, "there is no option ", argv[optind - 1]);
        }
    }
    if (recover->dry_run == (recover->out != NULL)) {
        return usage(recover, "either --dry-run, to see what there is, or --out FILE", "");
    }
    if (optind == argc || argc - optind > (int)LIMIT_NODES) {
        return usage(recover, "name the data directories of the nodes that are left", "");
    }
    if (recover->out != NULL && strlen(recover->out) >= SETTINGS_VALUE_BYTES - 16u) {
        return usage(recover, "--out: the path is too long", "");
    }
    if (recover->out != NULL && access(recover->out, F_OK) == 0) {
        return usage(recover, "there is a file of this name already: ", recover->out);
    }
    choose_work(recover);
    return -1;
}

/* --- The survivors --- */

static enum conclave_code open_survivors(struct recover *recover, int count, char **words)
{
    for (int i = 0; i < count; i++) {
        char path[SETTINGS_VALUE_BYTES];
        struct recover_survivor *survivor = &recover->survivors[recover->count];
        TRY(directory_of(recover, words[i], path));
        TRY(recover_survivor_open(survivor, path, recover->work_path, &recover->error));
        recover->count++;
        const struct recover_survivor *first = &recover->survivors[0];
        if (memcmp(survivor->identity.cluster_id, first->identity.cluster_id,
                   sizeof first->identity.cluster_id) != 0) {
            settings_error_set(&recover->error, "%s and %s are of different clusters", first->path,
                               survivor->path);
            return CONCLAVE_CONFIG;
        }
        if (survivor->saved.diverged) {
            settings_error_set(
                &recover->error,
                "%s: this node's record differs from what another node of the "
                "cluster has signed (docs/reference/RECORD.md): leave it out, and keep it as "
                "evidence",
                survivor->path);
            return CONCLAVE_CONFIG;
        }
        if (recover->longest == NULL || recover_survivor_longer(survivor, recover->longest)) {
            recover->longest = survivor;
        }
    }
    return CONCLAVE_OK;
}

static void close_all(struct recover *recover)
{
    recover_tlog_close(&recover->record);
    for (unsigned i = 0; i < recover->count; i++) {
        recover_survivor_close(&recover->survivors[i]);
    }
}

/* --- The report --- */

static void field(const char *name, const char *format, ...) __attribute__((format(printf, 2, 3)));

static void field(const char *name, const char *format, ...)
{
    va_list arguments;
    (void)printf("%-12s", name);
    va_start(arguments, format);
    (void)vprintf(format, arguments);
    va_end(arguments);
    (void)putchar('\n');
}

static void time_text(uint64_t time_ms, char text[32])
{
    time_t seconds = (time_t)(time_ms / 1000);
    struct tm parts;
    text[0] = '\0';
    if (gmtime_r(&seconds, &parts) != NULL) {
        (void)strftime(text, 32, "%Y-%m-%d %H:%M:%SZ", &parts);
    }
}

/* Replaces control characters, because the text comes from other people and a terminal would
 * execute them. */
static void make_harmless(char *text)
{
    for (; *text != '\0'; text++) {
        unsigned char byte = (unsigned char)*text;
        bool is_c1 = byte == 0xc2 && (unsigned char)text[1] >= 0x80 &&
                     (unsigned char)text[1] < 0xa0;
        if (byte < 0x20 || byte == 0x7f || is_c1) {
            *text = '?';
        }
    }
}

static void print_survivors(const struct recover *recover)
{
    const struct recover_tlog *record = &recover->record;
    const struct recover_survivor *longest = recover->longest;
    char cluster[33], name[sizeof record->name], time[32];
    memcpy(name, record->name, sizeof name);
    make_harmless(name);
    time_text(record->replay.time_ms, time);
    sodium_bin2hex(cluster, sizeof cluster, longest->identity.cluster_id, 16);
    field("cluster", "%s (%s)", name, cluster);
    field("survivor", "%s: node %" PRIu64, longest->path, longest->identity.node_id);
    field("log", "to entry %" PRIu64 " of term %" PRIu64 ", %s; %" PRIu64 " leaves",
          record->last_index, longest->last_term, time, record->replay.tree.size);
    if (record->last_index < longest->last_index) {
        field("", "what follows, up to entry %" PRIu64 ", is left out (--up-to)",
              longest->last_index);
    }
    for (unsigned i = 0; i < recover->count; i++) {
        const struct recover_survivor *other = &recover->survivors[i];
        if (other != longest) {
            bool equal = other->last_index == longest->last_index &&
                         other->last_term == longest->last_term;
            field(equal ? "as long" : "shorter",
                  "%s: node %" PRIu64 ", to entry %" PRIu64 " of term %" PRIu64, other->path,
                  other->identity.node_id, other->last_index, other->last_term);
        }
    }
    if (recover->count > 1) {
        field("",
              "the longest log has whatever was decided that the others have: take node %" PRIu64
              "'s",
              longest->identity.node_id);
    }
}

static void print_tail(const struct recover_tlog *record)
{
    const struct recover_tail *tail = &record->tail;
    field("decided", "up to entry %" PRIu64 ", as this node knew", record->decided_index);
    if (tail->entries == 0) {
        field("kept", "all of it; nothing stands after that");
        return;
    }
    field("kept",
          "also the %" PRIu64 " entries after it, with %" PRIu64 " commands: whether a "
          "majority had them is",
          tail->entries, tail->commands);
    field("", "not known here. They may have been acknowledged, so they count from now on:");
    for (unsigned i = 0; i < tail->kind_count; i++) {
        field("", "  %" PRIu64 " %s", tail->kinds[i].count, tail->kinds[i].name);
    }
    for (unsigned i = 0; i < tail->shown_count; i++) {
        field("", "  %s", tail->shown[i]);
    }
    if (tail->commands > tail->shown_count) {
        field("", "  and %" PRIu64 " more", tail->commands - tail->shown_count);
    }
}

static void print_report(const struct recover *recover, const char *lacks)
{
    print_survivors(recover);
    print_tail(&recover->record);
    field("lost", "what was acknowledged after entry %" PRIu64 ": it was on the lost nodes only.",
          recover->record.last_index);
    if (lacks != NULL) {
        field("", "THIS IS KNOWN: %s", lacks);
    } else {
        field("",
              "Nothing that is here shows that there was more. Receipts would: hold them against");
        field("",
              "the backup (conclave verify --export FILE RECEIPT...), and a witness's checkpoint,");
        field("", "whose second line is to be no more than %" PRIu64 " leaves",
              recover->record.replay.tree.size);
    }
}

/* --- The file --- */

/* Writes the backup. The file appears under its name only when it is complete. */
static enum conclave_code write_backup(struct recover *recover)
{
    struct whole_file whole;
    whole_file_remove_abandoned(recover->out);
    int fd = whole_file_open(&whole, recover->out, 0600) ? fcntl(whole.fd, F_DUPFD_CLOEXEC, 0) : -1;
    FILE *file = fd < 0 ? NULL : fdopen(fd, "w+b");
    if (file == NULL) {
        settings_error_set(&recover->error, "%s: cannot be made: %s", recover->out,
                           strerror(errno));
        whole_file_close(&whole);
        return CONCLAVE_IO;
    }
    enum conclave_code code = recover_tlog_write(&recover->record, file, &recover->error);
    bool closed = fclose(file) == 0;
    if (code == CONCLAVE_OK && (!closed || !whole_file_commit(&whole, WHOLE_FILE_NEW))) {
        settings_error_set(&recover->error, "%s: cannot be written: %s", recover->out,
                           strerror(errno));
        code = CONCLAVE_IO;
    }
    if (code == CONCLAVE_OK && !file_owner_follow(whole.fd, "", recover->longest->path)) {
        (void)fprintf(stderr, "conclaved: %s: cannot be given to the owner of %s: %s\n",
                      recover->out, recover->longest->path, strerror(errno));
    }
    whole_file_close(&whole);
    return code;
}

static int finish(struct recover *recover)
{
    char what[RECOVER_LINE_BYTES];
    bool lacks = recover_tlog_lacks(&recover->record, what);
    print_report(recover, lacks ? what : NULL);
    if (recover->dry_run) {
        field("dry run", "nothing was written");
        return RECOVER_DONE;
    }
    if (lacks && !recover->accept_loss) {
        (void)fflush(stdout);
        (void)fprintf(stderr,
                      "conclaved: %s; look for another survivor or a newer backup, or accept it: "
                      "--accept-loss\n",
                      what);
        return RECOVER_USAGE;
    }
    enum conclave_code code = write_backup(recover);
    if (code != CONCLAVE_OK) {
        return refuse(recover, code);
    }
    field("written", "%s", recover->out);
    field("next", "with the key of a chair, or of a holder of the power nodes,");
    field("", "for nodes with new and empty data directories:");
    field("", "  conclave restore %s --key OPERATOR.key --out DIR --node N=PEER,CLIENT ...",
          recover->out);
    field("", "or, on a new host:");
    field("", "  sudo conclave host found --name NAME --restore %s", recover->out);
    field("", "The old nodes must never run again; keep %s as it is.", recover->longest->path);
    return RECOVER_DONE;
}

static int run(struct recover *recover, int argc, char **argv)
{
    int status = parse_arguments(recover, argc, argv);
    if (status >= 0) {
        return status;
    }
    enum conclave_code code = open_survivors(recover, argc - optind, argv + optind);
    if (code != CONCLAVE_OK) {
        return refuse(recover, code);
    }
    const struct recover_survivor *longest = recover->longest;
    struct recover_tlog *record = &recover->record;
    record->survivor = longest;
    record->survivors = recover->survivors;
    record->survivor_count = recover->count;
    record->last_index = recover->up_to > 0 && recover->up_to < longest->last_index
                             ? recover->up_to
                             : longest->last_index;
    code = recover_tlog_read(record, &recover->error);
    return code == CONCLAVE_OK ? finish(recover) : refuse(recover, code);
}

int recover_run(int argc, char **argv)
{
    ASSERT(argc >= 1 && argv != NULL);
    struct recover *recover = memory_allocate_zeroed(1, sizeof *recover);
    if (recover == NULL || auth_init() != CONCLAVE_OK) {
        (void)fputs("conclaved: the process could not be set up\n", stderr);
        memory_free(recover);
        return RECOVER_FAILED;
    }
    logger_configure(LOGGER_ERROR, LOGGER_LOGFMT, 0);
    int status = run(recover, argc, argv);
    close_all(recover);
    memory_free(recover);
    return fflush(stdout) == 0 ? status : RECOVER_FAILED;
}

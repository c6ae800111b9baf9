/* See ballot_keep.h. */
#include "commands/voting/ballot_keep.h"

#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/clock.h"
#include "common/base/memory.h"
#include "common/base/whole_file.h"
#include "shell/files/kept_file.h"

static bool has_text(const struct draft *draft)
{
    for (size_t i = 0; i < draft->answer_count; i++) {
        if (draft->answers[i].why != NULL && draft->answers[i].why[0] != '\0') {
            return true;
        }
    }
    return false;
}

/* Returns a draft as JSON text, or NULL if memory runs out. `flags` are those of json_dumps. */
static const char *text_of(const struct draft *draft, size_t flags)
{
    return scope_own(draft->scope, json_dumps(draft_json(draft), JSON_INDENT(2) | flags),
                     memory_free);
}

/* Writes a draft to a new file. Returns its path, or NULL with `why` set. */
static const char *save(const struct draft *draft, const char **why)
{
    if (draft->is_private) {
        *why = "the poll may be sealed or secret";
        return NULL;
    }
    const char *text = text_of(draft, 0);
    if (text == NULL) {
        *why = "out of memory";
        return NULL;
    }
    char directory[CLI_PATH_BYTES];
    enum conclave_code code = kept_path("ballots", directory, sizeof directory);
    if (code != CONCLAVE_OK) {
        *why = code == CONCLAVE_NOT_FOUND ? "HOME names no directory" : "the path is too long";
        return NULL;
    }
    if (kept_directory_make(directory) != CONCLAVE_OK) {
        *why = strerror(errno);
        return NULL;
    }
    uint64_t time_ms = clock_wall_ms(&clock_system);
    const char *path;
    bool saved;
    do { /* another ballot may have been saved in the same millisecond */
        path =
            scope_format(draft->scope, "%s/%s.%" PRIu64 ".json", directory, draft->poll, time_ms++);
        saved = path[0] != '\0' &&
                whole_file_write(path, slice_of_text(text), 0600, WHOLE_FILE_NEW);
    } while (!saved && !draft->scope->failed && errno == EEXIST);
    *why = saved ? NULL : errno == ENAMETOOLONG ? "the path is too long" : strerror(errno);
    return saved ? path : NULL;
}

/* Returns whether the ballot was refused because the poll is closed. */
static bool is_too_late(const struct cli *cli)
{
    return cli->client != NULL && conclave_last_failure(cli->client)->code == CONCLAVE_POLL_CLOSED;
}

static void say_kept(const struct cli *cli, const struct draft *draft, const char *path)
{
    FILE *error = cli->output.error;
    (void)fflush(cli->output.file);
    fprintf(error, "conclave: your ballot was saved to %s\n", path);
    if (!is_too_late(cli)) {
        fprintf(error, "hint: `conclave vote %s --file %s` sends it without asking\n", draft->poll,
                path);
    }
}

void ballot_keep(struct cli *cli, const struct draft *draft)
{
    ASSERT(cli != NULL && draft != NULL);
    if (!has_text(draft) || (draft->is_private && !cli->output.error_terminal)) {
        return;
    }
    const char *why;
    const char *path = save(draft, &why);
    if (path != NULL) {
        say_kept(cli, draft, path);
    } else {
        /* Print ASCII only, because terminals obey some other characters. */
        const char *shown = text_of(draft, JSON_ENSURE_ASCII);
        (void)fflush(cli->output.file);
        fprintf(cli->output.error,
                "conclave: your ballot %s saved to a file (%s):\n"
                "%s\n",
                draft->is_private ? "was not" : "could not be", why, shown == NULL ? "" : shown);
    }
}

/* --- While the ballot is being sent --- */

static const int ends[] = {SIGHUP, SIGINT, SIGQUIT, SIGTERM};

#define ENDS (sizeof ends / sizeof ends[0])

/* The saved copy of the ballot that is being sent; its texts belong to the scope of the draft. */
static struct {
    const char *path; /* NULL: none */
    const char *message;
    struct sigaction before[ENDS];
} sending;

/* Prints the path of the saved ballot. SA_RESETHAND has restored the default action, so the raised
 * signal ends the program when this handler returns. */
static void on_end(int number)
{
    ssize_t written = write(STDERR_FILENO, sending.message, strlen(sending.message));
    (void)written; /* ignore a failure: the terminal may be gone */
    (void)raise(number);
}

void ballot_keep_begin(const struct draft *draft)
{
    ASSERT(draft != NULL);
    const char *why;
    sending.path = has_text(draft) ? save(draft, &why) : NULL;
    if (sending.path == NULL) {
        return; /* ballot_keep_end tries again, and reports a failure */
    }
    sending.message = scope_format(draft->scope,
                                   "\n"
                                   "conclave: your ballot was saved to %s\n",
                                   sending.path);
    const struct sigaction action = {.sa_handler = on_end, .sa_flags = (int)SA_RESETHAND};
    for (size_t i = 0; i < ENDS; i++) {
        (void)sigaction(ends[i], &action, &sending.before[i]);
        /* A signal that was ignored stays ignored, such as SIGHUP under nohup. */
        if (sending.before[i].sa_handler == SIG_IGN) {
            (void)sigaction(ends[i], &sending.before[i], NULL);
        }
    }
}

void ballot_keep_end(struct cli *cli, const struct draft *draft, bool cast)
{
    ASSERT(cli != NULL && draft != NULL);
    if (sending.path == NULL) {
        if (!cast) {
            ballot_keep(cli, draft);
        }
        return;
    }
    for (size_t i = 0; i < ENDS; i++) {
        (void)sigaction(ends[i], &sending.before[i], NULL);
    }
    if (cast) {
        (void)unlink(sending.path);
    } else {
        say_kept(cli, draft, sending.path);
    }
    sending.path = NULL;
}

/* See ballot_keep.h. */
#include "voting/ballot_keep.h"

#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/clock.h"
#include "common/base/whole_file.h"
#include "files/kept_file.h"

static bool has_text(const struct draft *draft)
{
    for (size_t i = 0; i < draft->answer_count; i++) {
        if (draft->answers[i].why != NULL && draft->answers[i].why[0] != '\0') {
            return true;
        }
    }
    return false;
}

/* Writes `text` to a new file. Returns false with `why` set on failure. */
static bool save(const char *poll, const char *text, char path[CLI_PATH_BYTES], const char **why)
{
    char directory[CLI_PATH_BYTES];
    enum conclave_code code = kept_path("ballots", directory, sizeof directory);
    if (code != CONCLAVE_OK) {
        *why = code == CONCLAVE_NOT_FOUND ? "HOME names no directory" : "the path is too long";
        return false;
    }
    if (kept_directory_make(directory) != CONCLAVE_OK) {
        *why = strerror(errno);
        return false;
    }
    uint64_t time_ms = clock_wall_ms(&clock_system);
    bool saved;
    do { /* another ballot may have been saved in the same millisecond */
        int size =
            snprintf(path, CLI_PATH_BYTES, "%s/%s.%" PRIu64 ".json", directory, poll, time_ms++);
        if (size < 0 || size >= (int)CLI_PATH_BYTES) {
            *why = "the path is too long";
            return false;
        }
        saved = whole_file_write(path, slice_of_text(text), 0600, WHOLE_FILE_NEW);
    } while (!saved && errno == EEXIST);
    *why = saved ? NULL : strerror(errno);
    return saved;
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
    if (!has_text(draft)) {
        return;
    }
    json_t *ballot = draft_json(draft);
    char *text = ballot == NULL ? NULL : json_dumps(ballot, JSON_INDENT(2));
    char path[CLI_PATH_BYTES];
    const char *why = "out of memory";
    if (text != NULL && save(draft->poll, text, path, &why)) {
        say_kept(cli, draft, path);
    } else {
        /* Print ASCII only, because terminals obey some other characters. */
        char *shown = ballot == NULL ? NULL
                                     : json_dumps(ballot, JSON_INDENT(2) | JSON_ENSURE_ASCII);
        (void)fflush(cli->output.file);
        fprintf(cli->output.error,
                "conclave: your ballot could not be saved to a file (%s):\n"
                "%s\n",
                why, shown == NULL ? "" : shown);
        free(shown);
    }
    free(text);
}

/* --- While the ballot is being sent --- */

static const int ends[] = {SIGHUP, SIGINT, SIGQUIT, SIGTERM};

#define ENDS (sizeof ends / sizeof ends[0])

/* The saved copy of the ballot that is being sent; an empty path: none. */
static struct {
    char path[CLI_PATH_BYTES];
    char message[CLI_PATH_BYTES + 64];
    struct sigaction before[ENDS];
} sending;

/* Prints the path of the saved ballot. SA_RESETHAND has restored the default action, so the raised
 * signal ends the program when this handler returns. */
static void on_end(int number)
{
    ssize_t written = write(STDERR_FILENO, sending.message, strlen(sending.message));
    (void)written; /* the terminal may be gone */
    (void)raise(number);
}

void ballot_keep_begin(const struct draft *draft)
{
    ASSERT(draft != NULL);
    json_t *ballot = has_text(draft) ? draft_json(draft) : NULL;
    char *text = ballot == NULL ? NULL : json_dumps(ballot, JSON_INDENT(2));
    const char *why;
    bool saved = text != NULL && save(draft->poll, text, sending.path, &why);
    free(text);
    if (!saved) {
        sending.path[0] = '\0'; /* ballot_keep_end tries again, and reports a failure */
        return;
    }
    snprintf(sending.message, sizeof sending.message,
             "\n"
             "conclave: your ballot was saved to %s\n",
             sending.path);
    const struct sigaction action = {.sa_handler = on_end, .sa_flags = (int)SA_RESETHAND};
    for (size_t i = 0; i < ENDS; i++) {
        (void)sigaction(ends[i], &action, &sending.before[i]);
        /* keep ignoring the signal, for example under nohup */
        if (sending.before[i].sa_handler == SIG_IGN) {
            (void)sigaction(ends[i], &sending.before[i], NULL);
        }
    }
}

void ballot_keep_end(struct cli *cli, const struct draft *draft, bool cast)
{
    ASSERT(cli != NULL && draft != NULL);
    if (sending.path[0] == '\0') {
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
    sending.path[0] = '\0';
}

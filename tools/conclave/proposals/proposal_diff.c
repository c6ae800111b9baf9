/* See proposal_diff.h. The comparison is made by the program `diff` of GNU diffutils, which every
 * Debian system has. The texts are in anonymous memory, which `diff` opens as /dev/fd/N. */
#include "proposals/proposal_diff.h"

#include <errno.h>
#include <inttypes.h>
#include <spawn.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/base/decimal.h"
#include "common/base/memory.h"
#include "client/answer/format.h"
#include "files/saved_text.h"
#include "frame/session.h"
#include "terminal/text.h"
#include "common/json/convert.h"

#define LABEL_BYTES 256u
#define PATH_BYTES  32u
/* Every line of both texts may be in the output, with a sign and colours. */
#define DIFF_BYTES (64u * 1024u * 1024u)

struct revision {
    uint64_t number;
    const json_t *about; /* its entry in the history */
    json_t *answer;      /* with its body; owned */
    int text;            /* file of the text; -1: none */
};

/* --- Running diff --- */

/* Writes the text to a new anonymous file. Returns -1 with errno set if it failed. */
static int file_of(struct slice text)
{
    int file = memfd_create("revision", 0); /* stays open in the child */
    while (file >= 0 && text.size > 0) {
        ssize_t size = write(file, text.data, text.size);
        if (size < 0 && errno != EINTR) {
            int cause = errno;
            (void)close(file);
            errno = cause;
            return -1;
        }
        text = size > 0 ? slice_of(text.data + size, text.size - (size_t)size) : text;
    }
    return file;
}

static bool read_file(int file, struct buffer *contents)
{
    char part[4096];
    ssize_t size;
    off_t place = 0;
    while ((size = pread(file, part, sizeof part, place)) != 0) {
        if (size < 0 && errno != EINTR) {
            return false;
        }
        if (size > 0) {
            buffer_append(contents, part, (size_t)size);
            place += size;
        }
    }
    return contents->status == CONCLAVE_OK;
}

/* Runs `diff`, with its output in the file `result`. Returns its exit status, or -1 with errno set.
 */
static int run_diff(const struct revision *from, const struct revision *to,
                    const char labels[2][LABEL_BYTES], bool color, int result)
{
    char paths[2][PATH_BYTES];
    snprintf(paths[0], PATH_BYTES, "/dev/fd/%d", from->text);
    snprintf(paths[1], PATH_BYTES, "/dev/fd/%d", to->text);
    const char *const words[] = {"diff",    "--unified", color ? "--color=always" : "--color=never",
                                 "--label", labels[0],   "--label",
                                 labels[1], "--",        paths[0],
                                 paths[1],  NULL};
    posix_spawn_file_actions_t actions;
    int cause = posix_spawn_file_actions_init(&actions);
    if (cause != 0) {
        errno = cause;
        return -1;
    }
    pid_t child;
    int status = -1;
    cause = posix_spawn_file_actions_adddup2(&actions, result, STDOUT_FILENO);
    if (cause == 0) {
        cause = posix_spawnp(&child, words[0], &actions, NULL, (char **)(uintptr_t)words, environ);
    }
    while (cause == 0 && waitpid(child, &status, 0) < 0) {
        cause = errno == EINTR ? 0 : errno;
    }
    (void)posix_spawn_file_actions_destroy(&actions);
    errno = cause != 0 ? cause : EINTR;
    return cause == 0 && WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

/* --- Revisions --- */

/* Copies the text of a revision with LF line ends, and with a line feed at its end. For people, its
 * control characters are escaped. */
static bool copy_text(const struct cli *cli, const struct revision *revision, struct buffer *text)
{
    const char *body = convert_text(revision->answer, "body");
    struct buffer lines;
    buffer_init(&lines, LIMIT_FRAME_BYTES);
    buffer_append(&lines, body, strlen(body));
    saved_text_use_line_feeds(&lines);
    if (lines.size > 0 && lines.data[lines.size - 1] != '\n') {
        buffer_append(&lines, "\n", 1);
    }
    if (cli->output.json) {
        buffer_append(text, lines.data, lines.size);
    } else {
        text_safe(text, buffer_slice(&lines), TEXT_LINES);
    }
    bool ok = lines.status == CONCLAVE_OK && text->status == CONCLAVE_OK;
    buffer_close(&lines);
    return ok;
}

static int load(struct cli *cli, struct revision *revision)
{
    struct body params;
    struct buffer text;
    int status = 0;
    body_init(&params);
    body_text(&params, "id", args_word(&cli->args, 0));
    body_u64(&params, "revision", revision->number);
    revision->answer = session_query(cli, "proposal.get", &params, &status);
    if (revision->answer == NULL) {
        return status;
    }
    buffer_init(&text, DIFF_BYTES);
    errno = ENOMEM;
    revision->text = copy_text(cli, revision, &text) ? file_of(buffer_slice(&text)) : -1;
    buffer_close(&text);
    return revision->text >= 0
               ? 0
               : cli_error(cli, CONCLAVE_IO, "", "cannot compare the texts: %s", strerror(errno));
}

/* Reads the number of a revision from the command line. */
static int read_number(struct cli *cli, size_t word, uint64_t newest, uint64_t *number)
{
    const char *text = args_word(&cli->args, word);
    if (text == NULL) {
        return 0;
    }
    if (!decimal_parse_u64(text, number)) {
        return cli_usage(cli, "\"%s\" is not the number of a revision", text);
    }
    if (*number < 1 || *number > newest) {
        return cli_error(cli, CONCLAVE_NOT_FOUND, "",
                         "%s has no revision %s: its newest is %" PRIu64, args_word(&cli->args, 0),
                         text, newest);
    }
    return 0;
}

static const json_t *find_revision(const json_t *history, uint64_t number)
{
    size_t i;
    const json_t *item;
    json_array_foreach(history, i, item)
    {
        if (convert_u64(item, "revision") == number) {
            return item;
        }
    }
    return NULL;
}

/* --- Output --- */

static void print_value(const struct output *output, enum output_style style, const char *sign,
                        const char *name, const char *value)
{
    if (value[0] != '\0') {
        output_print(output, style, "%s%s: ", sign, name);
        output_safe(output, style, value);
        output_print(output, OUTPUT_PLAIN, "\n");
    }
}

static void print_field(const struct output *output, const char *name, const struct revision *from,
                        const struct revision *to)
{
    const char *old = convert_text(from->about, name);
    const char *new = convert_text(to->about, name);
    if (strcmp(old, new) != 0) {
        print_value(output, OUTPUT_BAD, "-", name, old);
        print_value(output, OUTPUT_GOOD, "+", name, new);
    }
}

static json_t *change_json(const char *name, const struct revision *from, const struct revision *to)
{
    const char *old = convert_text(from->about, name);
    const char *new = convert_text(to->about, name);
    return strcmp(old, new) == 0 ? json_null() : json_pack("[s, s]", old, new);
}

static void print(const struct cli *cli, const struct revision *from, const struct revision *to,
                  struct buffer *diff)
{
    const struct output *output = &cli->output;
    if (output->json) {
        output_json(output, "proposal-diff",
                    json_pack("{s:s, s:I, s:I, s:o, s:o, s:s%}", "id", args_word(&cli->args, 0),
                              "from", (json_int_t)from->number, "to", (json_int_t)to->number,
                              "title", change_json("title", from, to), "category",
                              change_json("category", from, to), "text",
                              diff->size == 0 ? "" : (const char *)diff->data, diff->size));
        return;
    }
    print_field(output, "title", from, to);
    print_field(output, "category", from, to);
    if (diff->size > 0) {
        (void)fwrite(diff->data, 1, diff->size, output->file);
    } else {
        output_print(output, OUTPUT_DIM,
                     "the text of revisions %" PRIu64 " and %" PRIu64 " is the same\n",
                     from->number, to->number);
    }
}

static void label(const struct cli *cli, const struct revision *revision, char text[LABEL_BYTES])
{
    char time[FORMAT_TIME_BYTES];
    format_time(convert_u64(revision->about, "time"), time);
    snprintf(text, LABEL_BYTES, "%s revision %" PRIu64 ", %s by %s", args_word(&cli->args, 0),
             revision->number, time, convert_text(revision->about, "author"));
}

static int compare(struct cli *cli, const struct revision *from, const struct revision *to)
{
    char labels[2][LABEL_BYTES];
    struct buffer diff;
    label(cli, from, labels[0]);
    label(cli, to, labels[1]);
    int result = file_of(slice_of("", 0));
    int status = result < 0 ? -1 : run_diff(from, to, labels, cli->output.color, result);
    int cause = errno;
    buffer_init(&diff, DIFF_BYTES);
    bool compared = (status == 0 || status == 1) && read_file(result, &diff);
    if (compared) {
        print(cli, from, to, &diff);
    }
    buffer_close(&diff);
    if (result >= 0) {
        (void)close(result);
    }
    return compared ? 0
                    : cli_error(cli, CONCLAVE_IO, "install the package diffutils",
                                "the program `diff` did not compare the texts: %s",
                                status < 0 ? strerror(cause) : "it failed");
}

static void close_revision(const struct revision *revision)
{
    json_decref(revision->answer);
    if (revision->text >= 0) {
        (void)close(revision->text);
    }
}

static int diff_of(struct cli *cli, const json_t *proposal)
{
    uint64_t newest = convert_u64(proposal, "revision");
    const json_t *history = json_object_get(proposal, "history");
    struct revision from = {.number = newest - 1, .text = -1};
    struct revision to = {.number = newest, .text = -1};
    int status = read_number(cli, 1, newest, &from.number);
    if (status == 0) {
        status = read_number(cli, 2, newest, &to.number);
    }
    if (status != 0) {
        return status;
    }
    if (from.number == 0) {
        return cli_error(cli, CONCLAVE_NOT_FOUND, "", "%s has not been revised yet",
                         args_word(&cli->args, 0));
    }
    from.about = find_revision(history, from.number);
    to.about = find_revision(history, to.number);
    status = load(cli, &from);
    if (status == 0) {
        status = load(cli, &to);
    }
    if (status == 0) {
        status = compare(cli, &from, &to);
    }
    close_revision(&from);
    close_revision(&to);
    return status;
}

int proposal_diff(struct cli *cli)
{
    struct body params;
    int status;
    body_init(&params);
    body_text(&params, "id", args_word(&cli->args, 0));
    json_t *proposal = session_query(cli, "proposal.get", &params, &status);
    if (proposal == NULL) {
        return status;
    }
    status = diff_of(cli, proposal);
    json_decref(proposal);
    return status;
}

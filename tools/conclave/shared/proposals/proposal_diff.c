/* See proposal_diff.h. The comparison is made by the program `diff` of GNU diffutils, which every
 * Debian system has. The texts are in anonymous memory, which `diff` opens as /dev/fd/N. */
#include "shared/proposals/proposal_diff.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "client/constitution/planner.h"
#include "client/report/compose.h"
#include "client/words/effect.h"
#include "common/base/decimal.h"
#include "common/base/numbers.h"
#include "common/base/portable.h"
#include "common/codec/saved_text.h"
#include "shared/session/session.h"
#include "shell/frame/program.h"
#include "shell/terminal/text.h"

/* Size limit of the diff. It may hold every line of both texts, each with a + or - and colour
 * codes. */
#define DIFF_BYTES (64u * 1024u * 1024u)

#define DIFF_TIMEOUT_MS MINUTE_MS

/* The text of a revision, as `diff` gets it. */
struct revision {
    const char *label; /* for the header of the diff */
    int text;          /* descriptor of the file with the revision's text; -1: none */
};

/* --- Running diff --- */

/* Writes the text to a new anonymous file. Returns -1 with errno set if it failed. */
static int file_of(struct slice text)
{
    int file = portable_open_anonymous();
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
    /* `diff` inherits the file. On macOS it also shares the position in it. */
    if (file >= 0) {
        (void)fcntl(file, F_SETFD, 0);
        (void)lseek(file, 0, SEEK_SET);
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

/* Runs `diff`, with its output in the file `result`. Returns NULL, or why it has failed. */
static const char *run_diff(struct cli *cli, const struct revision *from, const struct revision *to,
                            int result)
{
    const char *color = cli->output.color && !cli->output.json ? "--color=always" : "--color=never";
    const char *from_path = scope_format(&cli->scope, "/dev/fd/%d", from->text);
    const char *to_path = scope_format(&cli->scope, "/dev/fd/%d", to->text);
    const char *const words[] = {"diff",      "--unified", color,     "--label",
                                 from->label, "--label",   to->label, "--",
                                 from_path,   to_path,     NULL};
    const struct program_options options = {.words = words,
                                            .variables = (const char *const[]){NULL},
                                            .files = {[STDOUT_FILENO] = result},
                                            .timeout_ms = DIFF_TIMEOUT_MS,
                                            .is_foreground = true};
    struct program diff;
    const char *problem = program_start(&cli->scope, &options, &diff);
    if (problem != NULL) {
        return problem;
    }
    program_wait(&diff);
    if (WIFEXITED(diff.status) && WEXITSTATUS(diff.status) == 1) {
        return NULL; /* the texts differ */
    }
    return program_problem(&cli->scope, &diff);
}

/* --- Revisions --- */

/* Copies the text of a revision with LF line ends, and with a line feed at its end. For people, its
 * control characters are escaped. */
static bool copy_text(const struct cli *cli, const char *body, struct buffer *text)
{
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

/* Reads the text of a revision into a file. Returns 0 or the exit status. */
static int load(struct cli *cli, struct answer proposal, struct proposal_diff_side *side,
                struct revision *revision)
{
    const char *id = answer_text(proposal, "id");
    struct buffer text;
    answer_foreach (item, proposal, "history") {
        if (answer_u64(item, "revision") == side->number) {
            side->about = item;
            revision->label =
                scope_format(&cli->scope, "%s %s", id,
                             answer_format(item, "revision {revision}, {time:time} by {author}"));
        }
    }
    struct answer answer = cli_ask(
        cli, "proposal.get", PARAMS(param_text("id", id), param_number("revision", side->number)));
    if (answer.json == NULL) {
        return cli->status;
    }
    side->proposal = answer;
    side->effects = answer_at(answer, "effects");
    buffer_init(&text, DIFF_BYTES);
    errno = ENOMEM;
    revision->text =
        copy_text(cli, answer_text(answer, "body"), &text) ? file_of(buffer_slice(&text)) : -1;
    buffer_close(&text);
    return revision->text >= 0
               ? 0
               : cli_error(cli, CONCLAVE_IO, "", "cannot compare the texts: %s", strerror(errno));
}

/* Reads the number of a revision, unless `text` is NULL. */
static int read_number(struct cli *cli, struct answer proposal, const char *text, uint64_t *number)
{
    uint64_t newest = answer_u64(proposal, "revision");
    if (text == NULL) {
        return 0;
    }
    if (!decimal_parse_u64(text, number)) {
        return cli_usage(cli, "\"%s\" is not the number of a revision", text);
    }
    if (*number < 1 || *number > newest) {
        return cli_error(cli, CONCLAVE_NOT_FOUND, "",
                         "%s has no revision %s: its newest is %" PRIu64,
                         answer_text(proposal, "id"), text, newest);
    }
    return 0;
}

/* --- Comparing --- */

static void compare_effects(struct proposal_diff *diff)
{
    struct answer from = diff->from.effects;
    struct answer to = diff->to.effects;
    struct answer before = answer_at(words_amendment(from), "file");
    struct answer after = answer_at(words_amendment(to), "file");
    diff->effects_differ = from.json != to.json && !json_equal(from.json, to.json);
    diff->file = !diff->effects_differ || before.json == NULL || after.json == NULL
                     ? words_list(to.scope)
                     : planner_differences(before, after);
}

static int compare_texts(struct cli *cli, const struct revision *from, const struct revision *to,
                         struct slice *text)
{
    struct buffer *output = scope_buffer(&cli->scope, DIFF_BYTES);
    if (output == NULL) {
        return cli_error(cli, CONCLAVE_NO_MEMORY, "", "cannot compare the texts");
    }
    int result = file_of(slice_of("", 0));
    if (result < 0) {
        return cli_error(cli, CONCLAVE_IO, "", "cannot compare the texts: %s", strerror(errno));
    }
    const char *problem = run_diff(cli, from, to, result);
    if (problem == NULL && !read_file(result, output)) {
        problem = "its output cannot be read";
    }
    (void)close(result);
    if (problem != NULL) {
        return cli_error(cli, CONCLAVE_IO, "install the package diffutils",
                         "the program `diff` did not compare the texts: %s", problem);
    }
    *text = output->size == 0 ? slice_of("", 0) : buffer_slice(output);
    return 0;
}

static void close_revision(const struct revision *revision)
{
    if (revision->text >= 0) {
        (void)close(revision->text);
    }
}

/* Loads the revision `diff->from` of the proposal `older` and `diff->to` of `newer`, and compares
 * their texts. */
static int compare(struct cli *cli, struct answer older, struct answer newer,
                   struct proposal_diff *diff)
{
    struct revision from = {.label = "", .text = -1};
    struct revision to = {.label = "", .text = -1};
    int status = load(cli, older, &diff->from, &from);
    status = status == 0 ? load(cli, newer, &diff->to, &to) : status;
    status = status == 0 ? compare_texts(cli, &from, &to, &diff->text) : status;
    close_revision(&from);
    close_revision(&to);
    return status;
}

/* Compares the text of an amendment or a rival with the revision for which it was written. */
static int compare_with_main(struct cli *cli, struct answer proposal, struct proposal_diff *diff)
{
    struct answer other = cli_ask(cli, "proposal.get",
                                  PARAMS(param_text("id", answer_text(proposal, "attachment.main")),
                                         param_flag("brief", true)));
    if (other.json == NULL) {
        return cli->status;
    }
    diff->from.number = answer_u64(proposal, "attachment.revision");
    TRY(compare(cli, other, proposal, diff));
    /* The category stays, and so does the title unless an amendment has a new one. */
    struct answer amends = answer_field(answer_item(diff->to.effects, 0), "proposal.amend");
    diff->to.about = compose_object(
        &cli->scope,
        PARAMS(compose_text_at("category", diff->from.about, "category"),
               compose_text_at("title", answer_has(amends, "title") ? amends : diff->from.about,
                               "title")));
    (void)json_array_remove(diff->to.effects.json, 0); /* this effect only attaches it */
    if (answer_has(proposal, "attachment.keeps_effects")) {
        diff->to.effects = diff->from.effects;
    }
    return 0;
}

static int compare_revisions(struct cli *cli, struct answer proposal, const char *from,
                             const char *to, struct proposal_diff *diff)
{
    diff->from.number = diff->to.number - 1;
    TRY(read_number(cli, proposal, from, &diff->from.number));
    TRY(read_number(cli, proposal, to, &diff->to.number));
    if (diff->from.number == 0) {
        return cli_error(cli, CONCLAVE_NOT_FOUND, "", "%s has not been revised yet",
                         answer_text(proposal, "id"));
    }
    return compare(cli, proposal, proposal, diff);
}

int proposal_diff_make(struct cli *cli, const char *id, const char *from, const char *to,
                       struct proposal_diff *diff)
{
    ASSERT(cli != NULL && id != NULL && diff != NULL);
    struct answer proposal = cli_ask(cli, "proposal.get", PARAMS(param_text("id", id)));
    *diff = (struct proposal_diff){.to.number = answer_u64(proposal, "revision")};
    if (proposal.json == NULL) {
        return cli->status;
    }
    bool is_attached = answer_is(proposal, "attachment.kind", "amendment") ||
                       answer_is(proposal, "attachment.kind", "option");
    TRY(from == NULL && is_attached ? compare_with_main(cli, proposal, diff)
                                    : compare_revisions(cli, proposal, from, to, diff));
    compare_effects(diff);
    return 0;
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

static void print_field(const struct output *output, const char *name,
                        const struct proposal_diff_side *from, const struct proposal_diff_side *to)
{
    const char *old = answer_text(from->about, name);
    const char *new = answer_text(to->about, name);
    if (strcmp(old, new) != 0) {
        print_value(output, OUTPUT_BAD, "-", name, old);
        print_value(output, OUTPUT_GOOD, "+", name, new);
    }
}

static json_t *change_json(const char *name, const struct proposal_diff_side *from,
                           const struct proposal_diff_side *to)
{
    const char *old = answer_text(from->about, name);
    const char *new = answer_text(to->about, name);
    return strcmp(old, new) == 0 ? json_null() : json_pack("[s, s]", old, new);
}

/* Returns {from, to, file}: the effects of both revisions in words, and the differences between the
 * files of two amendments. It is missing if the effects are the same. */
static struct answer describe_effects(struct scope *scope, const struct proposal_diff *diff)
{
    return !diff->effects_differ
               ? answer_borrow(scope, NULL)
               : answer_own(scope, json_pack("{s:O, s:O, s:O}", "from",
                                             words_effects(diff->from.effects).json, "to",
                                             words_effects(diff->to.effects).json, "file",
                                             diff->file.json));
}

static void print_effects(const struct output *output, struct answer effects)
{
    answer_foreach (line, effects, "from") {
        print_value(output, OUTPUT_BAD, "-", "effect", answer_text(line, ""));
    }
    answer_foreach (line, effects, "to") {
        print_value(output, OUTPUT_GOOD, "+", "effect", answer_text(line, ""));
    }
    answer_foreach (line, effects, "file") {
        print_value(output, OUTPUT_NOTICE, " ", "constitution", answer_text(line, ""));
    }
}

static void print(struct cli *cli, const struct proposal_diff *diff)
{
    const struct output *output = &cli->output;
    const struct proposal_diff_side *from = &diff->from;
    const struct proposal_diff_side *to = &diff->to;
    struct answer effects = describe_effects(&cli->scope, diff);
    if (output->json) {
        output_json(output, "proposal-diff",
                    json_pack("{s:s, s:I, s:I, s:o, s:o, s:O*, s:s%}", "id",
                              args_word(&cli->args, 0), "from", (json_int_t)from->number, "to",
                              (json_int_t)to->number, "title", change_json("title", from, to),
                              "category", change_json("category", from, to), "effects",
                              effects.json, "text", (const char *)diff->text.data,
                              diff->text.size));
        return;
    }
    print_field(output, "title", from, to);
    print_field(output, "category", from, to);
    print_effects(output, effects);
    if (diff->text.size > 0) {
        (void)fwrite(diff->text.data, 1, diff->text.size, output->file);
    } else {
        output_print(output, OUTPUT_DIM,
                     "the text of revisions %" PRIu64 " and %" PRIu64 " is the same\n",
                     from->number, to->number);
    }
}

int proposal_diff(struct cli *cli)
{
    struct proposal_diff diff;
    TRY(proposal_diff_make(cli, args_word(&cli->args, 0), args_word(&cli->args, 1),
                           args_word(&cli->args, 2), &diff));
    print(cli, &diff);
    return 0;
}

/* See git.h. */
#include "commands/change/git.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/portable.h"
#include "common/base/sha256.h"
#include "shell/frame/program.h"

#define WORDS(...) ((const char *const[]){__VA_ARGS__, nullptr})

/* Without the last option, a line in .gitmodules could hide a changed submodule. */
#define DIFF_TREE "diff-tree", "-r", "-z", "--no-renames", "--ignore-submodules=none"

static constexpr uint64_t TIMEOUT_MS = 60 * 60 * 1000;
static constexpr off_t OUTPUT_MAX_BYTES = 1 << 30;

static const char *const variables[] = {"GIT_NO_REPLACE_OBJECTS=1",
                                        "GIT_GRAFT_FILE=/dev/null/none",
                                        "GIT_DIFF_OPTS=",
                                        "GIT_LITERAL_PATHSPECS=1",
                                        "GIT_GLOB_PATHSPECS=0",
                                        "GIT_ICASE_PATHSPECS=0",
                                        nullptr};

struct result {
    struct slice output; /* followed by a NUL */
    const char *errors;
    const char *problem; /* nullptr: git ended with status 0 */
};

static size_t count_words(const char *const *words)
{
    size_t count = 0;
    while (words[count] != nullptr) {
        count++;
    }
    return count;
}

static const char *const *join_words(struct scope *scope, const char *const *first,
                                     const char *const *second)
{
    size_t first_count = count_words(first);
    size_t second_count = count_words(second);
    const char **words = scope_allocate(scope, first_count + second_count + 1, sizeof *words);
    if (words != nullptr) {
        memcpy(words, first, first_count * sizeof *words);
        memcpy(words + first_count, second, second_count * sizeof *words);
    }
    return words;
}

/* Runs git. It works in the repository's own directory, so that neither the current directory nor
 * the checked-out files matter. */
static struct result try_run(const struct git *git, const char *const *words, struct slice input)
{
    const char *place = git->directory;
    const char *const *start =
        place == nullptr ? WORDS("git") : WORDS("git", "-C", place, "--git-dir=.", "--work-tree=.");
    const struct program_options options = {
        .words = words == nullptr ? nullptr : join_words(git->scope, start, words),
        .variables = variables,
        .input = input,
        .files = {0, portable_open_anonymous(), portable_open_anonymous()},
        .timeout_ms = TIMEOUT_MS,
        .is_foreground = true};
    struct program program;
    struct result result = {};
    if (options.words == nullptr || options.files[1] < 0 || options.files[2] < 0) {
        result.problem = strerror(errno);
    } else if ((result.problem = program_start(git->scope, &options, &program)) == nullptr) {
        program_wait(&program);
        result.problem = program_problem(git->scope, &program);
    }
    off_t size = lseek(options.files[1], 0, SEEK_END);
    char *output = size < 0 || size > OUTPUT_MAX_BYTES
                       ? nullptr
                       : scope_allocate(git->scope, (size_t)size + 1, 1);
    if (output != nullptr && pread(options.files[1], output, (size_t)size, 0) == size) {
        result.output = slice_of(output, (size_t)size);
    } else if (result.problem == nullptr) {
        result.problem = "its output cannot be read, or is larger than 1 GiB";
    }
    (void)close(options.files[1]);
    result.errors = program_take_output(git->scope, options.files[2]);
    return result;
}

static const char *first_line(struct scope *scope, const char *text)
{
    return scope_copy(scope, slice_of(text, strcspn(text, "\n")));
}

static int run(const struct git *git, const char *const *words, struct slice input,
               struct slice *output)
{
    struct result result = try_run(git, words, input);
    *output = result.output;
    if (result.problem == nullptr) {
        return 0;
    }
    const char *why = result.errors[0] == '\0' ? result.problem : result.errors;
    return cli_error(git->cli, CONCLAVE_IO, "", "git has failed: %s",
                     scope_safe(git->scope, first_line(git->scope, why)));
}

static int ask(const struct git *git, const char *const *words, struct slice *output)
{
    return run(git, words, (struct slice){}, output);
}

struct slice git_take_line(struct slice *text)
{
    if (text->size == 0) {
        return *text;
    }
    const uint8_t *end = memchr(text->data, '\n', text->size);
    struct slice line =
        slice_of(text->data, end == nullptr ? text->size : (size_t)(end - text->data) + 1);
    *text = slice_of(text->data + line.size, text->size - line.size);
    return line;
}

bool git_is_id(const char *text)
{
    size_t size = strspn(text, "0123456789abcdef");
    return text[size] == '\0' && (size == 40 || size == 64);
}

/* --- Commits --- */

static bool contains(const struct git *git, const char *commit, const char *ancestor)
{
    return try_run(git, WORDS("merge-base", "--is-ancestor", ancestor, commit), (struct slice){})
               .problem == nullptr;
}

static int find_commit(const struct git *git, const char *name, const char **commit)
{
    struct result result =
        try_run(git,
                WORDS("-c", "core.warnAmbiguousRefs=true", "rev-parse", "--verify",
                      "--end-of-options", scope_format(git->scope, "%s^{commit}", name)),
                (struct slice){});
    *commit = result.problem == nullptr ? first_line(git->scope, (const char *)result.output.data)
                                        : "";
    if (!git_is_id(*commit)) {
        return cli_error(git->cli, CONCLAVE_NOT_FOUND, "", "git knows no commit %s",
                         scope_safe(git->scope, name));
    }
    /* Git prefers a tag to a branch of the same name, and only warns. */
    return result.errors[0] == '\0'
               ? 0
               : cli_error(git->cli, CONCLAVE_USAGE, "write the whole name, as in refs/heads/main",
                           "git says: %s",
                           scope_safe(git->scope, first_line(git->scope, result.errors)));
}

int git_open(struct git *git, struct cli *cli, const char *range, struct git_change *change)
{
    const char *dots = strstr(range, "..");
    struct slice output;
    if (dots == nullptr || dots == range || dots[2] == '.') {
        return cli_usage(cli, "name the protected branch and the change, as in origin/main..HEAD");
    }
    *git = (struct git){.cli = cli, .scope = &cli->scope};
    TRY(ask(git, WORDS("rev-parse", "--is-shallow-repository", "--absolute-git-dir"), &output));
    if (!slice_is_text(git_take_line(&output), "false\n") || output.size == 0) {
        return cli_error(cli, CONCLAVE_USAGE, "fetch the rest with `git fetch --unshallow`",
                         "this clone lacks a part of the history");
    }
    git->directory = scope_copy(git->scope, slice_of(output.data, output.size - 1));
    const char *branch = scope_copy(git->scope, slice_of(range, (size_t)(dots - range)));
    TRY(find_commit(git, branch, &change->base));
    TRY(find_commit(git, dots[2] == '\0' ? "HEAD" : dots + 2, &change->head));
    return contains(git, change->head, change->base)
               ? 0
               : cli_error(cli, CONCLAVE_USAGE, "rebase the change on it",
                           "the change does not contain the tip of %s",
                           scope_safe(git->scope, branch));
}

static const char *range_of(const struct git *git, const char *base, const char *head)
{
    return scope_format(git->scope, "%s..%s", base, head);
}

int git_messages(const struct git *git, const struct git_change *change, struct slice *messages)
{
    return ask(git,
               WORDS("rev-list", "--reverse", "--no-merges", "--no-commit-header", "--format=%B",
                     "--encoding=UTF-8", range_of(git, change->base, change->head), "--"),
               messages);
}

int git_first_parents(const struct git *git, const struct git_change *change, struct slice *commits)
{
    return ask(git,
               WORDS("rev-list", "--reverse", "--first-parent", "--ancestry-path",
                     range_of(git, change->base, change->head), "--"),
               commits);
}

/* Finds the commit with which the line of first parents begins. It tells repositories apart, even
 * if a merge has brought the history of one into the other. */
static int find_root(const struct git *git, const char *commit, struct slice *root)
{
    return ask(git, WORDS("rev-list", "--first-parent", "--max-parents=0", commit, "--"), root);
}

int git_is_untouched(const struct git *git, const struct git_change *change, const char *since,
                     bool *is_untouched)
{
    struct slice commits;
    struct slice touched;
    struct slice roots[2];
    *is_untouched = strcmp(since, change->base) == 0;
    if (*is_untouched || !contains(git, change->base, since)) {
        return 0;
    }
    TRY(find_root(git, since, &roots[0]));
    TRY(find_root(git, change->base, &roots[1]));
    if (!slice_equal(roots[0], roots[1])) {
        return 0;
    }
    TRY(ask(git, WORDS("rev-list", "--ancestry-path", range_of(git, since, change->base), "--"),
            &commits));
    /* Compare each commit with `since`, because a merge can hide an edit from `git log`. */
    struct builder pairs = builder_begin(git->scope);
    while (commits.size > 0) {
        struct slice line = git_take_line(&commits);
        builder_format(&pairs, "%.*s %s\n", (int)line.size - 1, (const char *)line.data, since);
    }
    const char **paths = scope_allocate(git->scope, change->count + 1, sizeof *paths);
    if (git->scope->failed) {
        return cli_no_memory(git->cli);
    }
    for (size_t i = 0; i < change->count; i++) {
        paths[i] = change->files[i].path;
    }
    TRY(run(git, join_words(git->scope, WORDS(DIFF_TREE, "--stdin", "--name-only", "--"), paths),
            slice_of_text(pairs.text), &touched));
    *is_untouched = touched.size == 0;
    return 0;
}

/* --- Files --- */

static int refuse_output(const struct git *git)
{
    return cli_error(git->cli, CONCLAVE_IO, "`git fsck` checks the repository",
                     "git lacks an object of the change, or its output cannot be understood");
}

/* Reads ":MODE MODE OBJECT OBJECT STATUS" (git-diff-tree(1), "RAW OUTPUT FORMAT"). */
static bool read_versions(struct scope *scope, const char *text, struct git_file *file)
{
    char *rest;
    if (text[0] != ':') {
        return false;
    }
    file->before.mode = (enum git_mode)strtoul(text + 1, &rest, 8);
    file->after.mode = (enum git_mode)strtoul(rest, &rest, 8);
    struct git_version *versions[] = {&file->before, &file->after};
    for (size_t i = 0; i < COUNT_OF(versions); i++) {
        rest += strspn(rest, " ");
        versions[i]->object = scope_copy(scope, slice_of(rest, strcspn(rest, " ")));
        rest += strcspn(rest, " ");
    }
    return git_is_id(file->before.object) && git_is_id(file->after.object);
}

int git_list_files(const struct git *git, struct git_change *change)
{
    struct slice list;
    uint8_t digest[SHA256_BYTES];
    size_t fields = 0;
    TRY(ask(git, WORDS(DIFF_TREE, "--raw", "--no-abbrev", change->base, change->head, "--"),
            &list));
    sha256(list, digest);
    change->identity = scope_hex(git->scope, slice_of(digest, sizeof digest));
    for (size_t i = 0; i < list.size; i++) {
        fields += list.data[i] == '\0';
    }
    change->count = fields / 2;
    change->files = scope_allocate(git->scope, change->count + 1, sizeof *change->files);
    if (git->scope->failed) {
        return cli_no_memory(git->cli);
    }
    const char *field = (const char *)list.data;
    for (struct git_file *file = change->files; file < change->files + change->count; file++) {
        if (!read_versions(git->scope, field, file)) {
            return refuse_output(git);
        }
        file->path = field + strlen(field) + 1;
        field = file->path + strlen(file->path) + 1;
    }
    return 0;
}

/* Takes "OBJECT blob SIZE\nCONTENTS\n" from the output of `git cat-file --batch`. */
static bool take_blob(struct slice *output, struct slice *contents)
{
    struct slice line = git_take_line(output);
    const char *type = line.size == 0 ? nullptr : memchr(line.data, ' ', line.size);
    if (type == nullptr || strncmp(type, " blob ", strlen(" blob ")) != 0) {
        return false;
    }
    size_t size = strtoull(type + strlen(" blob "), nullptr, 10);
    if (size >= output->size) {
        return false;
    }
    *contents = slice_of(output->data, size);
    *output = slice_of(output->data + size + 1, output->size - size - 1);
    return true;
}

/* Returns the n-th of the change's versions, or nullptr if that has no contents. */
static struct git_version *find_blob(const struct git_change *change, size_t n)
{
    struct git_file *file = &change->files[n / 2];
    struct git_version *version = n % 2 == 0 ? &file->before : &file->after;
    return version->mode == GIT_ABSENT || version->mode == GIT_SUBMODULE ? nullptr : version;
}

int git_read_contents(const struct git *git, struct git_change *change)
{
    struct builder objects = builder_begin(git->scope);
    struct slice output;
    for (size_t n = 0; n < 2 * change->count; n++) {
        const struct git_version *version = find_blob(change, n);
        if (version != nullptr) {
            builder_format(&objects, "%s\n", version->object);
        }
    }
    TRY(run(git, WORDS("cat-file", "--batch"), slice_of_text(objects.text), &output));
    for (size_t n = 0; n < 2 * change->count; n++) {
        struct git_version *version = find_blob(change, n);
        if (version != nullptr && !take_blob(&output, &version->contents)) {
            return refuse_output(git);
        }
    }
    return 0;
}

int git_read_file(const struct git *git, const char *commit, const char *path,
                  struct slice *contents)
{
    struct slice entry;
    *contents = (struct slice){};
    TRY(ask(git, WORDS("ls-tree", commit, "--", path), &entry));
    return entry.size == 0
               ? 0
               : ask(git,
                     WORDS("cat-file", "blob", scope_format(git->scope, "%s:%s", commit, path)),
                     contents);
}

int git_diff(const struct git *git, const struct git_file *file, struct slice *diff)
{
    return ask(git,
               WORDS("-c", "diff.suppressBlankEmpty=false", "diff", "--text", "--no-ext-diff",
                     "--no-textconv", "--no-color", "--unified=3", "--inter-hunk-context=0",
                     "--histogram", file->before.object, file->after.object, "--"),
               diff);
}

/* See text.h. */
#include "commands/change/text.h"

#include <string.h>

#include "commands/change/hunks.h"
#include "common/base/sha256.h"
#include "shared/proposals/change_form.h"

static constexpr char MESSAGES[] = "\n## Messages\n\n";
static constexpr char CUT[] = "> (There is no room for the rest.)\n";
static constexpr size_t TITLE_PATH_BYTES = 80;

/* --- Writing --- */

/* Returns a fenced block, whose fence is longer than any row of backticks in the lines. */
static const char *fence(struct scope *scope, const char *language, const char *lines)
{
    struct builder ticks = builder_begin(scope);
    builder_add(&ticks, "```");
    for (const char *at = strchr(lines, '`'); at != nullptr; at = strchr(at, '`')) {
        size_t count = strspn(at, "`");
        while (ticks.size <= count && !scope->failed) {
            builder_add(&ticks, "`");
        }
        at += count;
    }
    return scope_format(scope, "%s%s\n%s%s\n", ticks.text, language, lines, ticks.text);
}

static const char *name_mode(enum git_mode mode)
{
    switch (mode) {
    case GIT_EXECUTABLE:
        return "executable";
    case GIT_LINK:
        return "symbolic link";
    case GIT_SUBMODULE:
        return "submodule";
    default:
        return "file";
    }
}

static const char *describe_file(struct scope *scope, const struct git_file *file)
{
    const char *path = change_form_path(scope, file->path);
    const char *before = name_mode(file->before.mode);
    const char *after = name_mode(file->after.mode);
    if (file->before.mode == GIT_ABSENT) {
        return scope_format(scope, "added %s: %s\n", after, path);
    }
    if (file->after.mode == GIT_ABSENT) {
        return scope_format(scope, "deleted %s: %s\n", before, path);
    }
    return file->before.mode == file->after.mode
               ? scope_format(scope, "changed %s: %s\n", after, path)
               : scope_format(scope, "changed %s into %s: %s\n", before, after, path);
}

/* Git's ids are usually SHA-1, so the members also sign a SHA-256 of what they cannot see. */
static const char *describe_unshown(struct scope *scope, const struct git_file *file)
{
    const char *path = change_form_path(scope, file->path);
    uint8_t digest[SHA256_BYTES];
    if (file->after.mode == GIT_ABSENT) {
        return scope_format(scope, "%s is deleted\n", path);
    }
    if (file->after.mode == GIT_SUBMODULE) {
        return scope_format(scope, "%s becomes the commit %s\n", path, file->after.object);
    }
    sha256(file->after.contents, digest);
    return scope_format(scope, "%s gets the size %zu and the SHA-256 %s\n", path,
                        file->after.contents.size,
                        scope_hex(scope, slice_of(digest, sizeof digest)));
}

/* Pages and terminals show both kinds of line ends alike, so the heading tells them apart. */
static const char *write_heading(struct scope *scope, const struct git_file *file)
{
    struct slice rest = file->after.contents;
    struct slice line = git_take_line(&rest);
    bool has_return = line.size >= 2 && memcmp(line.data + line.size - 2, "\r\n", 2) == 0;
    return scope_format(scope, CHANGE_FORM_FILE "%s`\n\n%s", change_form_path(scope, file->path),
                        has_return ? "Its lines end with CR LF, as on Windows.\n\n" : "");
}

static const char *write_diff(struct scope *scope, const struct git_file *file, const char *hunks)
{
    return hunks[0] == '\0' ? ""
                            : scope_format(scope, "%s%s", write_heading(scope, file),
                                           fence(scope, "diff", hunks));
}

size_t text_file_size(struct scope *scope, const struct git_file *file, const char *hunks)
{
    return strlen(hunks == nullptr ? describe_unshown(scope, file)
                                   : write_diff(scope, file, hunks));
}

const char *text_write(struct scope *scope, const struct git_change *change,
                       const struct text_commits *commits)
{
    struct builder text = builder_begin(scope);
    struct builder list = builder_begin(scope);
    struct builder unshown = builder_begin(scope);
    struct builder diffs = builder_begin(scope);
    for (const struct git_file *file = change->files; file < change->files + change->count;
         file++) {
        builder_add(&list, describe_file(scope, file));
        if (file->hunks == nullptr) {
            builder_add(&unshown, describe_unshown(scope, file));
        } else {
            builder_add(&diffs, write_diff(scope, file, file->hunks));
        }
    }
    builder_format(&text, CHANGE_FORM_START "%s`, from `%s` to `%s`.\n", change->identity,
                   commits->base, commits->head);
    if (unshown.size > 0) {
        builder_format(&text,
                       "\n## Not shown\n\nThis proposal also approves these changes, which "
                       "cannot be read here:\n\n%s",
                       fence(scope, "", unshown.text));
    }
    builder_format(&text, "\n## Files\n\n%s", fence(scope, "", list.text));
    /* No line of the messages can end their block, because each begins with a mark. */
    builder_format(&text, "%s```\n%s```\n%s", MESSAGES, commits->messages, diffs.text);
    return text.text;
}

const char *text_quote_messages(struct scope *scope, struct slice messages, size_t limit_bytes)
{
    struct builder quoted = builder_begin(scope);
    while (messages.size > 0 && messages.data[messages.size - 1] == '\n') {
        messages.size--;
    }
    while (messages.size > 0) {
        struct slice line = git_take_line(&messages);
        line.size -= line.data[line.size - 1] == '\n';
        const char *safe = scope_safe(scope, scope_copy(scope, line));
        const char *marked = scope_format(scope, ">%s%s\n", safe[0] == '\0' ? "" : " ", safe);
        if (quoted.size + strlen(marked) + strlen(CUT) > limit_bytes) {
            builder_add(&quoted, CUT);
            break;
        }
        builder_add(&quoted, marked);
    }
    return quoted.text;
}

const char *text_title_note(struct scope *scope, const struct git_change *change)
{
    const char *first = nullptr;
    size_t count = 0;
    for (size_t i = 0; i < change->count; i++) {
        if (change->files[i].hunks == nullptr && count++ == 0) {
            first = change_form_path(scope, change->files[i].path);
        }
    }
    if (first == nullptr) {
        return "";
    }
    size_t excess = strlen(first) > TITLE_PATH_BYTES ? strlen(first) - TITLE_PATH_BYTES : 0;
    return scope_format(scope, " (not shown: %s%s%s)", excess > 0 ? "..." : "", first + excess,
                        count > 1 ? scope_format(scope, " and %zu more", count - 1) : "");
}

const char *text_title_tag(struct scope *scope, const struct git_change *change)
{
    return scope_format(scope, " [git %.12s]", change->identity);
}

/* --- Reading. It can be lenient, because the text is then written again, and compared. --- */

/* Takes a fenced block, and returns its lines. */
static const char *take_block(struct scope *scope, struct slice *text)
{
    struct slice ticks = slice_of(text->data, strspn((const char *)text->data, "`"));
    const char *end = scope_format(scope, "%s\n", scope_copy(scope, ticks));
    (void)git_take_line(text);
    struct slice lines = slice_of(text->data, 0);
    while (text->size > 0 && !slice_is_text(git_take_line(text), end)) {
        lines.size = (size_t)(text->data - lines.data);
    }
    return scope_copy(scope, lines);
}

static const char *read_commit(struct scope *scope, const char *text, const char *before)
{
    const char *found = strstr(text, before);
    const char *id = found == nullptr ? "" : found + strlen(before);
    return scope_copy(scope, slice_of(id, strcspn(id, "`")));
}

static bool are_quoted(const char *messages)
{
    for (struct slice rest = slice_of_text(messages); rest.size > 0;) {
        if (git_take_line(&rest).data[0] != '>') {
            return false;
        }
    }
    return strchr(messages, '\r') == nullptr;
}

bool text_read(struct scope *scope, const char *text, struct git_change *change,
               struct text_commits *commits)
{
    const char *messages = strstr(text, MESSAGES);
    if (messages == nullptr) {
        return false;
    }
    struct slice rest = slice_of_text(messages + strlen(MESSAGES));
    commits->base = read_commit(scope, text, ", from `");
    commits->head = read_commit(scope, text, "` to `");
    commits->messages = take_block(scope, &rest);
    for (struct git_file *file = change->files; file < change->files + change->count; file++) {
        const char *heading = write_heading(scope, file);
        size_t size = strlen(heading);
        file->hunks = hunks_are_true(scope, file, "") ? "" : nullptr;
        if (strncmp((const char *)rest.data, heading, size) == 0) {
            rest = slice_of(rest.data + size, rest.size - size);
            file->hunks = take_block(scope, &rest);
            if (!hunks_are_true(scope, file, file->hunks)) {
                return false;
            }
        }
    }
    return git_is_id(commits->base) && git_is_id(commits->head) && are_quoted(commits->messages) &&
           strcmp(text, text_write(scope, change, commits)) == 0;
}

/* See hunks.h. */
#include "commands/change/hunks.h"

#include <stdlib.h>
#include <string.h>

#include "common/codec/utf8.h"

static constexpr char NO_NEWLINE[] = "\\ No newline at end of file\n";
static constexpr size_t CONTEXT_LINES = 3;

/* Returns "START,COUNT" for `count` lines that follow `skipped` others. */
static const char *format_range(struct scope *scope, size_t skipped, size_t count)
{
    return count == 1 ? scope_number(scope, skipped + 1)
                      : scope_format(scope, "%zu,%zu", skipped + (count > 0), count);
}

/* --- Checking --- */

/* The old or the new contents, of which some lines have been passed. */
struct side {
    struct slice rest;
    size_t passed;
};

static bool pass_line(struct side *side, struct slice line)
{
    side->passed++;
    return line.size > 0 && slice_equal(git_take_line(&side->rest), line);
}

/* Takes a line of a hunk. Returns it as the file has it, without its sign. */
static struct slice take_signed_line(struct slice *hunks)
{
    struct slice line = git_take_line(hunks);
    struct slice rest = *hunks;
    bool lacks_newline = line.size > 1 && slice_is_text(git_take_line(&rest), NO_NEWLINE);
    if (lacks_newline) {
        *hunks = rest;
    }
    return slice_of(line.data + 1, line.size - 1 - lacks_newline);
}

/* Passes the lines of one hunk, after its header. */
static bool pass_hunk(struct slice *hunks, struct side *before, struct side *after)
{
    size_t context = before->passed == 0 ? CONTEXT_LINES : 0;
    bool has_changed = false;
    while (hunks->size > 0 && hunks->data[0] != '@') {
        uint8_t sign = hunks->data[0];
        struct slice line = take_signed_line(hunks);
        if (sign == ' ' && pass_line(before, line) && pass_line(after, line)) {
            context++;
        } else if ((sign == '-' || sign == '+') && (has_changed || context >= CONTEXT_LINES) &&
                   pass_line(sign == '-' ? before : after, line)) {
            has_changed = true;
            context = 0;
        } else {
            return false;
        }
    }
    return has_changed && (context >= CONTEXT_LINES || before->rest.size == 0);
}

/* Returns whether a carriage return is not part of a line's end. Markdown begins a new line there,
 * which could pose as another line of the diff. */
static bool has_lone_return(const char *text)
{
    for (const char *at = strchr(text, '\r'); at != nullptr; at = strchr(at + 1, '\r')) {
        if (at[1] != '\n') {
            return true;
        }
    }
    return false;
}

/* Returns whether only some lines end with a carriage return. No reader sees which, but to a shell
 * one after a backslash makes the next line a command of its own. */
static bool has_mixed_ends(struct slice contents)
{
    bool has_return = false;
    bool has_plain = false;
    for (size_t i = 0; i < contents.size; i++) {
        if (contents.data[i] == '\n') {
            bool is_return = i > 0 && contents.data[i - 1] == '\r';
            has_return |= is_return;
            has_plain |= !is_return;
        }
    }
    return has_return && has_plain;
}

static bool is_submodule(const struct git_file *file)
{
    return file->before.mode == GIT_SUBMODULE || file->after.mode == GIT_SUBMODULE;
}

bool hunks_are_true(struct scope *scope, const struct git_file *file, const char *hunks)
{
    struct slice rest = slice_of_text(hunks);
    struct side before = {.rest = file->before.contents};
    struct side after = {.rest = file->after.contents};
    if (is_submodule(file) || has_lone_return(hunks) ||
        (rest.size > 0 && has_mixed_ends(after.rest))) {
        return false;
    }
    while (rest.size > 0) {
        struct slice header = git_take_line(&rest);
        if (header.size <= strlen("@@ -")) {
            return false;
        }
        size_t start = strtoull((const char *)header.data + strlen("@@ -"), nullptr, 10);
        while (before.passed + 1 < start) {
            before.passed++;
            if (!pass_line(&after, git_take_line(&before.rest))) {
                return false;
            }
        }
        size_t old_skipped = before.passed;
        size_t new_skipped = after.passed;
        if (!pass_hunk(&rest, &before, &after)) {
            return false;
        }
        const char *old_range = format_range(scope, old_skipped, before.passed - old_skipped);
        const char *new_range = format_range(scope, new_skipped, after.passed - new_skipped);
        if (!slice_is_text(header, scope_format(scope, "@@ -%s +%s @@\n", old_range, new_range))) {
            return false;
        }
    }
    return slice_equal(before.rest, after.rest);
}

/* --- Making --- */

/* Returns the hunk that adds (sign '+') or removes (sign '-') all of a file. */
static const char *make_whole(struct scope *scope, char sign, struct slice contents)
{
    struct builder lines = builder_begin(scope);
    bool lacks_newline = contents.data[contents.size - 1] != '\n';
    size_t count = 0;
    for (; contents.size > 0; count++) {
        builder_add_slice(&lines, slice_of(&sign, 1));
        builder_add_slice(&lines, git_take_line(&contents));
    }
    if (lacks_newline) {
        builder_format(&lines, "\n%s", NO_NEWLINE);
    }
    return scope_format(scope, "@@ -%s +%s @@\n%s", format_range(scope, 0, sign == '-' ? count : 0),
                        format_range(scope, 0, sign == '+' ? count : 0), lines.text);
}

/* Returns git's diff without the file names, and without the functions' names after "@@". */
static const char *remove_names(struct scope *scope, struct slice diff)
{
    struct builder hunks = builder_begin(scope);
    while (diff.size > 0) {
        struct slice line = git_take_line(&diff);
        const char *text = (const char *)line.data;
        const char *end = text[0] == '@' ? strstr(text, " @@") : nullptr;
        if (end != nullptr) {
            builder_format(&hunks, "%.*s @@\n", (int)(end - text), text);
        } else if (hunks.size > 0) {
            builder_add_slice(&hunks, line);
        }
    }
    return hunks.text;
}

static bool is_text(struct slice contents)
{
    return contents.size == 0 ||
           (memchr(contents.data, '\0', contents.size) == nullptr && codec_utf8_valid(contents));
}

int hunks_make(const struct git *git, const struct git_file *file, const char **hunks)
{
    struct slice before = file->before.contents;
    struct slice after = file->after.contents;
    struct slice diff;
    const char *made = "";
    *hunks = nullptr;
    if (!slice_equal(before, after)) {
        if (!is_text(before) || !is_text(after)) {
            return 0;
        }
        if (before.size == 0) {
            made = make_whole(git->scope, '+', after);
        } else if (after.size == 0) {
            made = make_whole(git->scope, '-', before);
        } else {
            TRY(git_diff(git, file, &diff));
            made = remove_names(git->scope, diff);
        }
    }
    *hunks = hunks_are_true(git->scope, file, made) ? made : nullptr;
    return 0;
}

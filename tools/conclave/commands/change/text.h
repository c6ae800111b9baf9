/* The text of a proposal that is a change in git. It is Markdown, with these parts in order: the
 * identity and the commits' ids, the files that are not shown, all files, the commits' messages,
 * and the diff of each shown file.
 *
 * The gate accepts only what text_write gives for the true change. An author is free only in the
 * messages, in the choice of the shown files, and among their true diffs. Votes that have passed
 * depend on this form, so a new form must begin with other words. */
#ifndef CONCLAVE_CHANGE_TEXT_H
#define CONCLAVE_CHANGE_TEXT_H

#include "commands/change/git.h"

/* The parts of a text that do not follow from the files. */
struct text_commits {
    const char *base, *head;
    const char *messages; /* from text_quote_messages */
};

const char *text_write(struct scope *scope, const struct git_change *change,
                       const struct text_commits *commits);

/* Returns whether `text` shows the change truthfully. If so, has set `commits`, and the hunks of
 * the change's files. */
[[nodiscard]] bool text_read(struct scope *scope, const char *text, struct git_change *change,
                             struct text_commits *commits);

/* Returns the messages with a mark before each line, so that they cannot pose as another part.
 * Cuts them to `limit_bytes`, and says so. */
const char *text_quote_messages(struct scope *scope, struct slice messages, size_t limit_bytes);

/* Returns how many bytes a file needs with these hunks, or with nullptr, besides its line in the
 * list. */
size_t text_file_size(struct scope *scope, const struct git_file *file, const char *hunks);

/* A title ends with these two. The note names the files that are not shown, because every ballot
 * has the title. The tag has the start of the identity, by which the gate finds the proposal. */
const char *text_title_note(struct scope *scope, const struct git_change *change);
const char *text_title_tag(struct scope *scope, const struct git_change *change);

static constexpr size_t TEXT_TAG_BYTES = sizeof " [git 0123456789ab]" - 1;

#endif

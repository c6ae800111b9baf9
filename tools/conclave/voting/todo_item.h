/* Describes the items of the to-do list (the query `todo`) for people: what to do, until when, and
 * the command that settles it.
 *
 * To add a kind, add its row to the table in todo_item.c, and one to docs/guides/MEMBERS.md. */
#ifndef CONCLAVE_TODO_ITEM_H
#define CONCLAVE_TODO_ITEM_H

#include "common/base/buffer.h"
#include "frame/cli.h"

#define TODO_DUE_BYTES 96u

/* Writes a deadline in words, with the exact time in the user's time zone: "in 3 h (17:00)",
 * "tomorrow 17:00", "Friday 17:00", "12 January 17:00", "2 h late (15:00)". No deadline becomes
 * "-". */
void todo_due_text(uint64_t due_ms, uint64_t now_ms, char text[TODO_DUE_BYTES]);

/* Returns the colour of a deadline: red if it has passed, yellow in its last day. */
enum output_style todo_due_style(uint64_t due_ms, uint64_t now_ms);

/* Returns whether it is time for a reminder: a day, an hour or ten minutes before a deadline.
 * `shown_ms` is the time that was left when the item was last shown. */
bool todo_is_near(uint64_t left_ms, uint64_t shown_ms);

/* Returns what to do in a word or two, such as "vote". An unknown kind, from a later release, is
 * returned as it is. */
const char *todo_what(const json_t *item);

/* Appends the command that settles the item, and a NUL. Appends only the NUL for an unknown kind.
 * The command has the options of this program's own command line, such as --key. If somebody else
 * or another machine will run it, `cli` must be NULL, which leaves them out. This also applies to
 * todo_set_command. */
void todo_command(const struct cli *cli, const json_t *item, struct buffer *command);

/* Sets the field `command` of an item for programs. */
void todo_set_command(const struct cli *cli, json_t *item);

/* Appends the options for the key and the cluster that were given on the command line, so that
 * another command does the same with them. */
void todo_add_options(const struct cli *cli, struct buffer *command);

/* Prints an item in lines of the form
 *
 *     in 3 h (17:00)  vote  Lunch
 *                     conclave vote lunch
 *
 * without the command if the list is not the user's `own`, because the command would act for the
 * user. `column` is where the cursor is. `due_width` and `what_width` are the least widths of the
 * first two columns. */
void todo_print(const struct cli *cli, const json_t *item, bool own, uint64_t now_ms, size_t column,
                size_t due_width, size_t what_width);

/* Returns whether the item is an open poll without the member's ballot, and counts such items in an
 * array. Whoever shortens a list keeps these. */
bool todo_is_vote(const json_t *item);
size_t todo_count_votes(const json_t *items);

#endif

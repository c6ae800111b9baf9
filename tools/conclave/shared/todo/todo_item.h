/* Prints the items of the to-do list (the query `todo`), each with the command that settles it.
 * client/words/todo.h has their words. */
#ifndef CONCLAVE_TODO_ITEM_H
#define CONCLAVE_TODO_ITEM_H

#include "shell/frame/cli.h"

/* Returns the colour of a deadline: red if it has passed, yellow in its last day. */
enum output_style todo_due_style(uint64_t due_ms, uint64_t now_ms);

/* Returns whether it is time for a reminder: a day, an hour or ten minutes before a deadline.
 * `shown_ms` is the time that was left when the item was last shown. */
bool todo_is_near(uint64_t left_ms, uint64_t shown_ms);

/* Returns the track on which an item of the kind `apply` asks to apply. */
const char *todo_track(struct answer item);

/* Returns the command that settles the item, or "" for an unknown kind. The command has the options
 * of this program's own command line, such as --key. If somebody else or another machine will run
 * it, `cli` must be NULL, which leaves them out. */
const char *todo_command(const struct cli *cli, struct answer item);

/* Gives an item the field `command` for programs, as todo_command returns it. */
void todo_set_command(const struct cli *cli, struct answer item);

/* Extends a command by the options for the key and the cluster that this program was given. */
const char *todo_with_options(const struct cli *cli, struct scope *scope, const char *command);

/* Prints an item in lines of the form
 *
 *     in 3 h (17:00)  vote  Lunch
 *                     conclave vote lunch
 *
 * without the command if the list is not the user's `own`, because the command would act for the
 * user. `column` is where the cursor is. `due_width` and `what_width` are the least widths of the
 * first two columns. */
void todo_print(const struct cli *cli, struct answer item, bool own, uint64_t now_ms, size_t column,
                size_t due_width, size_t what_width);

/* Returns whether the item is about a meeting. Its deadline then tells the occurrences apart. */
bool todo_is_meeting(struct answer item);

/* Returns whether members are reminded of the item's deadline. Other items are only news. */
bool todo_is_reminded(struct answer item);

/* Returns whether the item is an open poll without the member's ballot. A list that is shortened
 * keeps these items. */
bool todo_is_vote(struct answer item);
size_t todo_count_votes(struct answer items);

/* Returns whether an event can have changed the member's list. Ignores the ballots of other
 * members, which can only settle an item of the kind `quorum`. */
bool todo_can_change(struct answer event, const char *member);

#endif

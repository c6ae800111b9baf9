/* Describes the items of a to-do list (the query `todo`).
 *
 * A new kind needs its messages `todo.*.KIND` in en.json, its command in
 * tools/conclave/shared/todo/todo_way.c, and a row in docs/reference/MEMBERSHIP.md. A kind without
 * messages, which a later release may send, is shown by its name. */
#ifndef WORDS_TODO_H
#define WORDS_TODO_H

#include "client/words/words.h"

/* Returns the kind in a word or two, for a table: "vote", "needs an owner". */
const char *words_todo_short(struct answer item);

/* Says why the item is on the list: "a question waits for your answer". The text contains nothing
 * that a member wrote. */
const char *words_todo(struct answer item);

/* Like words_todo, but more exact if the catalogue has a message for the item's detail: "the
 * meeting has begun". The detail itself is never shown, because it is English and may have ids. */
const char *words_todo_detailed(struct answer item);

/* Returns the note after the item's title in a table: its detail, or words_todo if the member need
 * not act and the kind alone would not say so. */
const char *words_todo_note(struct answer item);

/* Returns the label of the link that settles the item: "Answer". */
const char *words_todo_action(struct answer item);

/* Returns sentences that tell an AI agent why the item is on the list, and how to settle it. */
const char *words_todo_advice(struct answer item);

/* Returns the label of the item's deadline, such as "closes", "begins" or "due". */
const char *words_todo_due(struct answer item);

/* Returns whether the item is a meeting that is running. */
bool words_todo_has_begun(struct answer item);

/* Like words_deadline, for the item's time. A running meeting is not late: "since 17:00". */
const char *words_todo_deadline(struct answer item, uint64_t now_ms);

#endif

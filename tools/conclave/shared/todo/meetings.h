/* Describes the meeting of a to-do item for its notice: time, place, agenda and further dates. */
#ifndef CONCLAVE_TODO_MEETINGS_H
#define CONCLAVE_TODO_MEETINGS_H

#include "shell/frame/cli.h"

/* Returns the answer of meeting.get, whose agenda also has the proposals that wait for the meeting,
 * and its elections as {elects: GROUP}. It is missing if a query fails. */
struct answer meetings_ask(struct cli *cli, struct answer item) MUST_USE;

/* Returns a list of lines. A member's text never begins one. */
struct answer meetings_lines(struct answer meeting, struct answer item);

/* Sets the field `lines` of an item, if it is about a meeting. */
void meetings_add(struct cli *cli, struct answer item);

/* Adds `elections` to each meeting of a to-do list at which members can nominate candidates. The
 * field has a line for each such election. */
void meetings_add_elections(struct cli *cli, struct answer items);

#endif

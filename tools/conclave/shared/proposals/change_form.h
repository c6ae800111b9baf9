/* How the text of a change in git is laid out, for the code that shows it.
 * commands/change/text.h writes and checks such texts. */
#ifndef CONCLAVE_CHANGE_FORM_H
#define CONCLAVE_CHANGE_FORM_H

#include "client/answer/scope.h"
#include "shell/terminal/output.h"

#define CHANGE_FORM_START "Change in git: `" /* the change's identity follows */
#define CHANGE_FORM_FILE  "\n## `"           /* a path follows, and then its diff */

/* Returns whether the text claims to be a change. */
bool change_form_is(const char *text);

/* Returns a path as the text has it: in the quotes of git and C, unless all of it is plain ASCII.
 * So no two paths look the same. */
const char *change_form_path(struct scope *scope, const char *path);

/* Returns the part of a text that shows one file, or an empty slice. `path` is as the text has it.
 */
struct slice change_form_diff(struct scope *scope, const char *text, const char *path);

#endif

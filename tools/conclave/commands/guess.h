/* Understands command lines in the words of other tools, such as gh, etcdctl, kubectl and git:
 * `conclave pr ls -o json` means `conclave proposal list --json`. The words are in synonyms.c.
 *
 * A guess runs only if its command changes nothing. Otherwise it is a usage error whose hint has
 * the right command, because a wrongly guessed vote or removal could not be undone. */
#ifndef CONCLAVE_GUESS_H
#define CONCLAVE_GUESS_H

#include "shell/frame/cli.h"

/* The arguments after the program's name. */
struct guess_line {
    char **words;
    size_t count;
};

/* Translates a line with an unknown command or option. Replaces `line` if the translation may run.
 * Otherwise returns a hint for the error that the line will cause. Returns "" if there is no hint,
 * and never touches a valid line. `tables` has the options of all commands, the global ones first.
 */
const char *guess_translate(struct cli *cli, struct guess_line *line,
                            const struct args_option *const *tables, size_t table_count);

/* Returns a hint for a failed command without verbs whose first word looks like one, as in
 * `conclave vote list`, or "". This must wait for the failure, because the word could be an id. */
const char *guess_after_failure(struct cli *cli, struct scope *scope, enum conclave_code code);

/* Returns a hint for a word that is no verb of the group: the most similar verb, or else all. */
const char *guess_verb_hint(struct scope *scope, const struct command_group *group,
                            const char *word);

#endif

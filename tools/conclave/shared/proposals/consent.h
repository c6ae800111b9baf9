/* Shows effects in words, and makes sure that nobody signs for them unseen.
 *
 * A constitution, and a submission, review or ballot with effects, is signed only after the
 * consequences were printed, and the user has agreed: by an answer on a terminal, or with --yes.
 * Otherwise the command prints them and signs nothing. With --yes, --json sends them to standard
 * error, and --quiet omits them. Commands without effects never ask, so nothing changes for a
 * cluster without a constitution. */
#ifndef CONCLAVE_CONSENT_H
#define CONCLAVE_CONSENT_H

#include "shell/frame/cli.h"

#define CONSENT_OPTION                                                                   \
    {                                                                                    \
        .name = "yes", .letter = 'y', .help = "Agree to the effects without being asked" \
    }

/* Prints an array of effects below a heading. Prints nothing if it is empty. */
void consent_print_effects(const struct output *output, const char *heading, struct answer effects);

/* Prints the plan if the effects amend the constitution in force. Returns 0 or the exit status. */
int consent_print_plan(struct cli *cli, struct answer effects) MUST_USE;

/* Prints both. Returns 0 or the exit status. */
int consent_print(struct cli *cli, const char *heading, struct answer effects) MUST_USE;

/* Asks a question at the terminal. Returns 0 for yes, or the exit status. */
int consent_confirm(struct cli *cli, const char *question) MUST_USE;

/* Runs cli_check, so that nobody is asked to confirm what would be refused. Does nothing with
 * --yes, because the command itself follows at once. */
int consent_check(struct cli *cli, const char *kind, const struct param *fields) MUST_USE;

struct consent {
    struct answer subject; /* passed to the two functions */
    /* Prints the consequences. Returns 0 or the exit status. */
    int (*print)(struct cli *cli, const struct output *output, struct answer subject);
    /* Returns them as a list of sentences, for a JSON error. Sets cli->status on failure.
     * NULL: `subject` is that list. */
    struct answer (*lines)(struct cli *cli, struct answer subject);
    const char *question; /* such as "Submit it?" */
    const char *flags;    /* the options that sign without asking, such as "--yes" */
    const char *why;      /* completes "nothing was sent, because" */
    const char *what;     /* completes "if you have read" */
};

/* Shows the consequences and asks. Returns 0 if the command may be signed, or the exit status. */
int consent_obtain(struct cli *cli, const struct consent *consent) MUST_USE;

/* Like consent_obtain, for the effects of a proposal. Returns 0 at once if there are none. */
int consent_ask(struct cli *cli, struct answer effects, const char *question, const char *flags)
    MUST_USE;

/* Prints the effects and plans of a poll's questions and options. Returns 0 or the exit status. */
int consent_print_poll(struct cli *cli, struct answer poll) MUST_USE;

/* Prints the effects and the plans of a question's options. Returns 0 or the exit status. */
int consent_print_options(struct cli *cli, struct answer question) MUST_USE;

/* Returns whether a question of the poll, or one of its options, has effects. */
bool consent_is_needed(struct answer poll);

/* Like consent_ask, for a ballot in the poll. */
int consent_ask_ballot(struct cli *cli, struct answer poll) MUST_USE;

/* Handles the code of a quiet query for the poll or proposal whose effects are to be shown. Returns
 * 0 if it does not exist or the user may not read it, because the cluster then decides about the
 * command. Reports any other failure, and returns the exit status. */
int consent_unread(struct cli *cli, enum conclave_code code) MUST_USE;

#endif

/* Submits a proposal from the options of a command, such as --title, --body and --effects. */
#ifndef CONCLAVE_SUBMISSION_H
#define CONCLAVE_SUBMISSION_H

#include "frame/cli.h"

/* What the command says in other ways than by these options. A text is NULL if it says nothing. */
struct submission {
    const char *id;
    bool is_new;        /* otherwise it revises the proposal */
    const char *main;   /* the proposal to which it is attached */
    const char *track;  /* in place of --track */
    const char *title;  /* the default of --title */
    const char *text;   /* the default of --body */
    const char *member; /* for a command without --member */
    const char *edited; /* the proposal whose text the editor opens with */

    uint64_t main_revision; /* the revision of `main` for which it is written; 0: any */
};

/* Shows the effects, asks, and sends the command. Returns the exit status. */
int submission_send(struct cli *cli, const struct submission *submission) MUST_USE;

#endif

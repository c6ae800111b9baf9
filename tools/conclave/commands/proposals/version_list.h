/* The commands that policies and tracks share, because both have versions. */
#ifndef CONCLAVE_VERSION_LIST_H
#define CONCLAVE_VERSION_LIST_H

#include "shell/frame/cli.h"

struct version_list {
    const char *method; /* the query: "track.list" */
    const char *items;  /* name of the list in JSON: "tracks" */
    const char *item;   /* the field of an item that has the content: "track" */
    const char *column; /* title of the column for `describe` */
    const char *(*describe)(struct answer content);
    /* Says what an item is for, if it has no text `for`. May be NULL. */
    const char *(*purpose)(struct answer content);
};

/* Prints the newest versions as a table. Returns the exit status. */
int version_list_run(struct cli *cli, const struct version_list *list);

/* Asks for the version that the command names by its first word and --version-number. Sets
 * cli->status after a failure. */
struct answer version_ask(struct cli *cli, const char *method) MUST_USE;

/* Returns who stored a version and when, or "" for a built-in version. */
const char *version_origin(struct answer version);

#endif

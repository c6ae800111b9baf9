/* conclave import election. */
#ifndef CONCLAVE_ELECTION_COMMAND_H
#define CONCLAVE_ELECTION_COMMAND_H

#include "import/election/recount.h"

extern const struct args_option election_import_options[];
int election_import_run(struct cli *cli);

/* The files of an import, and the election in them. */
struct election_import {
    struct cli *cli;
    struct recount recount;
    struct answer question;   /* the result, as one question in an answer to the query `tally` */
    struct answer understood; /* how the files were read: see understood_report */
    /* The names of the files, and the options that change how ballots are read. */
    char source[LIMIT_TITLE_BYTES + 1];
    uint8_t sha256[AUTH_SHA256_BYTES]; /* of the file; with several files, of their hashes */
};

/* Imports the election into the cluster as a poll, unless that was done before (record.c). Prints
 * what it did. Returns 0, or the exit status. */
int election_record(struct election_import *import) MUST_USE;

#endif

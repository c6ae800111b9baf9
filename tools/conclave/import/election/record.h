/* An election while it is imported into the cluster (record.c). */
#ifndef CONCLAVE_ELECTION_RECORD_H
#define CONCLAVE_ELECTION_RECORD_H

#include "shared/session/session.h"
#include "import/election/command.h"

#define RECORD_QUESTION "election"

struct recording {
    struct election_import *import;
    struct cli *cli;
    const struct recount *recount;
    const char *id;   /* id of the poll, and also of its policy and its voters' class */
    const char *file; /* the name of the first file, cut to the length of a title */
};

/* Callbacks for struct submit_many, whose context is a struct recording. They admit a member for
 * the i-th distinct ballot, and cast this ballot as that member. The member's key is derived from
 * the user's key. */
void record_write_member(const void *context, size_t i, struct body *body);
void record_write_ballot(const void *context, size_t i, struct body *body);
void record_sign_ballot(const void *context, size_t i, char author[LIMIT_ID_BYTES + 1],
                        struct auth_key *key);

#endif

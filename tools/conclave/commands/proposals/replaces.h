/* The proposals that a new proposal replaces: from --replaces, from the front matter of a Markdown
 * file, or from a list. */
#ifndef CONCLAVE_REPLACES_H
#define CONCLAVE_REPLACES_H

#include <conclave/limits.h>

#include "common/base/slice.h"
#include "client/answer/answer.h"
#include "client/answer/body.h"
#include "shell/files/problems.h"

struct proposal_replaces {
    bool given; /* false: no list was given, so a revision keeps the earlier one */
    bool wrong; /* an id was invalid, and the problem was reported */
    unsigned count;
    char ids[LIMIT_REPLACES][LIMIT_ID_BYTES + 1];
};

/* Adds the ids in `text`, separated by commas or spaces. "none" adds nothing. Reports a problem if
 * an id is not valid. */
void proposal_replaces_add(struct proposal_replaces *replaces, const char *text, unsigned line,
                           struct problems *problems);

/* Reads --replaces or, without it, the text of the Markdown file `file` (NULL: none). Returns 0, or
 * the exit status. */
int proposal_replaces_read(struct cli *cli, const char *file, struct slice text,
                           struct proposal_replaces *replaces) MUST_USE;

/* Writes the field `replaces`, if it was given. */
void proposal_replaces_write(const struct proposal_replaces *replaces, struct body *body);

/* Reports the ids that are not in force. `standings` has the status of each proposal of the
 * cluster, as proposal_replaces_note adds it. */
void proposal_replaces_check(const struct proposal_replaces *replaces, const json_t *standings,
                             unsigned line, struct problems *problems);
void proposal_replaces_note(json_t *standings, struct answer proposal);

#endif

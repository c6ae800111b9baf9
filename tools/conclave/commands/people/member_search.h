/* Searches the active members for classes and roles, to warn of rules that name a class or role (a
 * label) that no member has. */
#ifndef CONCLAVE_MEMBER_SEARCH_H
#define CONCLAVE_MEMBER_SEARCH_H

#include "shared/session/session.h"

struct member_search {
    bool is_role; /* false: a class */
    const char *label;
    bool found;       /* an active member has the label */
    const char *near; /* a label that differs only in letter case, or NULL; in cli->scope */
};

/* Searches the active members for all labels. Returns 0, or the exit status. */
int member_search(struct cli *cli, struct member_search *searches, size_t count) MUST_USE;

#endif

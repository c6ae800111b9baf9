/* Finds the member whom a typed id means. Ids that differ only in letter case are one person.
 *
 * Commands and queries need the exact id, so every id that a user types passes through here. A
 * cluster can have both pell and Pell. Then each of these names its own member, and PELL is
 * ambiguous. All functions return 0, or the exit status of an error that they have reported. */
#ifndef CONCLAVE_MEMBER_ID_H
#define CONCLAVE_MEMBER_ID_H

#include "shell/frame/cli.h"

/* Points `*id` to the id as the cluster spells it, which is valid as long as `cli`. Leaves NULL and
 * an unknown id unchanged. Reports an ambiguous id as UNKNOWN_MEMBER. */
int member_id_resolve(struct cli *cli, const char **id) MUST_USE;

/* Like member_id_resolve, for a command that the user is about to sign. Loads the key first, so
 * that an error in the key file is reported even if the cluster is unreachable. */
int member_id_resolve_to_sign(struct cli *cli, const char **id) MUST_USE;

/* Resolve the i-th word, or the value of an option, in cli->args, if it was given. */
int member_id_word(struct cli *cli, size_t i) MUST_USE;
int member_id_option(struct cli *cli, const char *name) MUST_USE;

/* Loads the key, and refuses the id of a new member with DUPLICATE_ID if a member has it in another
 * letter case. */
int member_id_check_new(struct cli *cli, const char *id) MUST_USE;

/* Returns whether a field of a command or query, such as `to` of "proposal.transfer", is meant to
 * hold the id of an existing member. */
bool member_id_is_field(const char *source, const char *field);

#endif

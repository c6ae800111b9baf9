/* Invites the voters of imported minutes, who are members already, with keys that the importer
 * holds. member.invite refuses members who have a key, so the importer hands each account over:
 *
 * The happy path is: the member becomes active -> the importer's key replaces itself by an interim
 * key -> that signs a sign-in link -> using the link ends the interim key. The interim key is
 * derived from the inviter's key, so only the inviter can renew the link, and can tell from the
 * cluster who has not logged in yet. After an interruption, --again continues.
 *
 * Functions that return int return 0 or the exit status. */
#ifndef CONCLAVE_PEOPLE_HISTORIC_H
#define CONCLAVE_PEOPLE_HISTORIC_H

#include "shared/session/session.h"

/* Adds the voters of imported minutes who have no key of their own to the object `waiting`. It maps
 * an id to "historic", to "imported" (active, with the importer's key) or to "invited". Under a
 * constitution only the last ones can still be invited. The inviter's key must be loaded. */
int historic_find(struct cli *cli, bool has_constitution, struct answer waiting) MUST_USE;

/* Checks that the key for historic_invite is at hand, and changes nothing. `person` is an item of
 * invite_list_read. */
int historic_check(struct cli *cli, struct answer person) MUST_USE;

/* Hands the person's account over to the holder of `link`. */
int historic_invite(struct cli *cli, struct answer person, const struct auth_key *link) MUST_USE;

#endif

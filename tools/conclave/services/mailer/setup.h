/* The mailer's settings: its options, and with --follow-settings these files of its directory.
 *
 *     assembly.json   what watch.c has last read, so that the mailer can start without a node:
 *                     fields of cluster.get; `nodes`, the client addresses by node id; `own`, the
 *                     id of this host's node; `holders`, see officers.h, of the power `nodes`
 *     relay.json      {relay, login?, ca?, given}, from `conclave host` or another mailer. The
 *                     latest `given` wins. It is used only for that relay, so a member who names
 *                     another relay does not get the password
 *     offsite.json    {given, ...}: where backups are copied. The mailers only pass it on
 *     first.json      {member, address} for a member who has no address. It is deleted when taken
 */
#ifndef MAILER_SETUP_H
#define MAILER_SETUP_H

#include "services/mailer/mailer.h"

/* Reads the options and the files, and sets mailer->nodes. The post must be open. Returns 0 or the
 * exit status. */
int setup_open(struct mailer *mailer) MUST_USE;

/* Stores and applies a new content of assembly.json, if it differs. */
void setup_update(struct mailer *mailer, struct answer assembly);

/* Lets a client also use the nodes that have joined since the start. */
void setup_add_endpoints(const struct mailer *mailer, struct conclave_client *client);

/* Looks for a new relay.json, offsite.json or first.json. */
void setup_read_files(struct mailer *mailer);

/* Returns the record MIRROR_LOGIN or MIRROR_OFFSITE, or NULL for any other name. */
json_t *setup_given(const struct mailer *mailer, const char *name);

/* Takes another mailer's copy of such a record if it is newer, and returns whether it was. */
bool setup_import_given(struct mailer *mailer, const char *name, struct answer record);

/* Reads the command's key again. Returns false if it is missing, locked or in a pipe. */
bool setup_read_key(const struct cli *cli, struct conclave_key *key) MUST_USE;

/* Returns the options for further clients. They refer to `key`, which the caller wipes, and have no
 * identity if setup_read_key fails. */
struct conclave_options setup_client_options(const struct cli *cli, struct conclave_key *key);

/* Returns why this mailer cannot send, or "". */
const char *setup_problem(const struct mailer *mailer, struct scope *scope);

#endif

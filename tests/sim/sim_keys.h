/* Members with several keys, who add, replace and remove them: commands, and a model of the rules
 * that was written from docs/reference/PROTOCOL.md and docs/guides/MEMBERS.md.
 *
 *   I7  a command has an effect only if it was signed with a key in force at its place in the log
 */
#ifndef TESTS_SIM_KEYS_H
#define TESTS_SIM_KEYS_H

#include <msgpack.h>

#include "sim/sim_model.h"

/* Records the first key of a member: from the body of member.admit or, for the chair, of
 * genesis. */
void sim_keys_admit(struct sim_member *member, const msgpack_object *body);
/* Likewise, with the key that follows from the id. */
void sim_keys_begin(struct sim_member *member);

void sim_keys_append(struct sim_member *member, struct slice bytes);

/* Returns the member's device key with these bytes, also one that has ended, or NULL. */
struct sim_key *sim_keys_find(struct sim_member *member, struct slice bytes);

/* Returns true if any member has or had this key, for any purpose. */
bool sim_keys_is_used(struct sim_model *model, struct slice bytes);

/* Finds the key that signed the command, [envelope, signature], and remembers it for the functions
 * below. Returns the refusal if the key may not sign for the author, and otherwise NULL. */
const char *sim_keys_check(struct sim *sim, unsigned author, const msgpack_object *command,
                           const msgpack_object *envelope);

/* Decides member.add-key, member.remove-key, member.rotate-key and member.subscribe. Returns NULL
 * for other kinds. */
const char *sim_keys_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                            const msgpack_object *body);

/* Decides a member.revoke by the chair. */
const char *sim_keys_revoke(struct sim *sim, unsigned number);

/* The numbers of a member's keys. Those of own device keys begin at 0. */
#define SIM_FIRST_ACCESS_KEY SIM_KEYS /* by their place in `access` */
#define SIM_FIRST_JOIN_KEY   (SIM_FIRST_ACCESS_KEY + SIM_ACCESS_KEYS) /* by their link's place */
#define SIM_FIRST_VOTED_KEY  (SIM_FIRST_JOIN_KEY + SIM_ACCESS_KEYS)   /* for member.replace-keys */
#define SIM_KEY_NUMBERS      (SIM_FIRST_VOTED_KEY + 2u)

/* Returns the member's key with this number. */
struct auth_key sim_keys_make(const char *id, unsigned number);

/* Returns true if a run may give the member another device key. */
bool sim_keys_have_room(const struct sim_member *member);

/* Returns true while the member's older keys can stop a granted recovery, and so must stay. */
bool sim_keys_guarded(const struct sim *sim, const struct sim_member *member);

/* The first function signs the statement for a new key (PROTOCOL.md, "Statements"). The second
 * writes the pairs `key` and `proof`. `old`: the key that is replaced, or NULL. */
void sim_keys_prove(const struct sim *sim, const char *id, const struct auth_key *key,
                    const struct auth_key *old, uint8_t proof[AUTH_SIGNATURE_BYTES]);
void sim_keys_pair_new(struct sim *sim, struct buffer *body, const char *id,
                       const struct auth_key *key, const struct auth_key *old);

/* Writes a command that changes the member's own keys or calendar secret. Returns its kind. */
const char *sim_keys_command(struct sim *sim, struct buffer *body, unsigned member);

/* Writes a command by which a chair removes a key of the member. Returns its kind. */
const char *sim_keys_command_of_chair(struct sim *sim, struct buffer *body, unsigned member);

/* Returns true if the cluster's state machine version allows several keys per member. */
bool sim_keys_allowed(const struct sim *sim);

/* Returns a key of the actor that is in force. If there are several, the choice depends on the
 * time. A member whose keys are revoked goes on signing with the latest one. */
struct auth_key sim_keys_of(const struct sim *sim, const struct actor *actor);

#endif

/* Effects: the commands that the cluster runs when it enacts a proposal. They are kept as a packed
 * array of maps, each with a kind of command and its body. Empty bytes mean no effects.
 *
 * effect_kind.c   the commands that can be effects, and the powers that cover them
 * effect_make.c   checks the form of effects, and resolves the variables of fixed ones
 * effect_run.c    runs effects
 * effect_names.c  the members and groups that effects name
 * effect_store.c  the effects of each revision
 */
#ifndef GOVERNANCE_EFFECT_H
#define GOVERNANCE_EFFECT_H

#include "governance/effect/effect_store.h"
#include "governance/member/member.h"
#include "governance/track/track.h"

/* Refuses a malformed `zone` of a meeting. */
typedef enum conclave_code effects_zone_check(struct machine_context *context,
                                              const msgpack_object *map);

/* Refuses the fixed effects of a track if they are malformed, or can never run. `effects` is the
 * array in the file, with `$author` and `$member`. On a refusal, sets `refused` to the index. */
enum conclave_code effects_check_fixed(struct machine_context *context,
                                       const msgpack_object *effects,
                                       effects_zone_check *check_zone, uint32_t *refused) MUST_USE;

/* Returns whether fixed effects, which passed effects_check_fixed, have `$member`. */
bool effects_have_member(const msgpack_object *effects);

/* Returns whether authors can write effects with this kind of command. */
bool effect_may_be_written(uint32_t state_version, struct slice kind);

/* Appends the effects of a revision to `packed`: the track's fixed effects for this author and
 * member, or those that the author has written. `member` is empty and `written` NULL if the command
 * has none. Refuses what does not fit the track or the limits. Runs nothing. */
enum conclave_code effects_make(struct machine_context *context, struct slice track_id,
                                const struct track *track, struct slice author, struct slice member,
                                const msgpack_object *written, struct buffer *packed) MUST_USE;

/* Refuses the effects of a revision if this version of its track does not allow them. Under `may`,
 * only effects_check finds out whether the track has all the powers that they need. */
enum conclave_code effects_allowed(struct machine_context *context, struct slice track_id,
                                   const struct track *track, struct slice author,
                                   struct slice member, struct slice packed) MUST_USE;

/* Refuses effects that would not all succeed now. Changes nothing. */
enum conclave_code effects_check(struct machine_context *context, const struct enactment *enactment,
                                 struct slice author, struct slice packed) MUST_USE;

/* Runs all effects with their notices, or none. No argument may point into the store. */
enum conclave_code effects_run(struct machine_context *context, const struct enactment *enactment,
                               struct slice author, struct slice packed) MUST_USE;

/* Sets `is_adverse` to whether the effects can take a seat, a key or a status from a member. */
enum conclave_code effects_are_adverse(struct slice packed, bool *is_adverse) MUST_USE;

/* Sets `named` to whether the effects name the member, or a group that the member holds. */
enum conclave_code effects_name(struct kv_transaction *transaction, struct slice packed,
                                const struct member *member, uint64_t now_ms, bool *named) MUST_USE;

#endif

/* The managers of a track look after its proposals, as chairs do without a constitution. */
#ifndef GOVERNANCE_MANAGER_H
#define GOVERNANCE_MANAGER_H

#include "governance/member/member.h"

/* Sets `manages` to whether the member manages this proposal. Without a constitution, chairs manage
 * all proposals. */
enum conclave_code manager_is(struct kv_transaction *transaction, struct slice proposal,
                              const struct member *member, uint64_t now_ms, bool *manages) MUST_USE;

enum manager_relation {
    MANAGER_NOT,
    MANAGER_CONCERNED, /* a manager of the track, but the effects name the member or their group */
    MANAGER_IS
};

/* Like manager_is, with the reason. Only under a constitution. */
enum conclave_code manager_relation(struct kv_transaction *transaction, struct slice proposal,
                                    const struct member *member, uint64_t now_ms,
                                    enum manager_relation *relation) MUST_USE;

/* Some tracks. The ids point into the store. */
struct manager_tracks {
    uint32_t count;
    bool has_more; /* there was no room for all, so every track counts */
    struct slice ids[LIMIT_CONSTITUTION_ITEMS];
};

/* Finds the tracks whose managers include a group of the member. Of other members' proposals, the
 * member can manage only those on these tracks. Only under a constitution. */
enum conclave_code manager_find_tracks(struct kv_transaction *transaction,
                                       const struct member *member, uint64_t now_ms,
                                       struct manager_tracks *tracks) MUST_USE;
bool manager_tracks_have(const struct manager_tracks *tracks, struct slice id);

/* Adds the notice that the author of the command has acted as a manager of the proposal. */
enum conclave_code manager_acted(struct machine_context *context, const struct command *command,
                                 struct slice proposal, struct slice reason) MUST_USE;

/* Sets `plans` if only the managers give the proposal's tasks. From STATE_VERSION_6 on, they do so
 * on a track that is only for applicants, even after the author's admission. */
enum conclave_code manager_plans(struct kv_transaction *transaction, uint32_t proposal, bool *plans)
    MUST_USE;

#endif

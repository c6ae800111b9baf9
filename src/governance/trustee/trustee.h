/* Trustees, who hold the keys of sealed and secret polls (docs/reference/HIDDEN.md).
 *
 * A trustee is a member with the status MEMBER_TRUSTEE. So it is on no roll and in no group, and
 * member_named refuses it: no officer can change or remove it. The member who adds it is its
 * operator. It has a session and can send commands only while it is in service, that is, while the
 * present list names it or a poll that has not ended holds it.
 *
 * Any member can add trustees. So that this cannot void a vote on an admission, the ids of trustees
 * have a form of their own, and their keys are not reserved in MEMBER_KEY.
 */
#ifndef GOVERNANCE_TRUSTEE_H
#define GOVERNANCE_TRUSTEE_H

#include "governance/member/member.h"

struct trustee {
    uint32_t operator_member; /* the member who added it */
    uint32_t polls;           /* polls that hold it */
    uint8_t named;            /* 1: the present list has it */
};

struct trustee_list {
    uint32_t count; /* only the trustees of the nodes can be 1 or 2 */
    uint32_t members[LIMIT_TRUSTEES];
    bool follows_nodes; /* the setting is ["nodes"]: governance/cluster/node_trustees.h */
    bool is_lost; /* it has followed the nodes of a former cluster, and none of this one yet */
};

/* Returns the place of a member in the list, or the list's `count` if it has none. */
static inline uint32_t trustee_list_place(const struct trustee_list *list, uint32_t member)
{
    uint32_t place = 0;
    while (place < list->count && list->members[place] != member) {
        place++;
    }
    return place;
}

/* Returns how many of `count` trustees can open a poll together: a majority. */
static inline uint32_t trustees_need(uint32_t count)
{
    return count == 0 ? 0 : count / 2 + 1;
}

static inline bool trustee_in_service(const struct trustee *trustee)
{
    return trustee->named != 0 || trustee->polls > 0;
}

/* Loads the record of a member with the status MEMBER_TRUSTEE. */
enum conclave_code trustee_load(struct kv_transaction *transaction, uint32_t member,
                                struct trustee *trustee) MUST_USE;

/* Writes the record of a trustee that has just become a member, and counts it. */
enum conclave_code trustee_add(struct machine_context *context, uint32_t member,
                               uint32_t operator_member) MUST_USE;

/* Loads the trustees of later polls. The list is empty if none are named. */
enum conclave_code trustees_named(struct kv_transaction *transaction, struct trustee_list *list)
    MUST_USE;

/* Sets `count` to the number of trustees ever added, which head.members includes. */
enum conclave_code trustees_added(struct kv_transaction *transaction, uint32_t *count) MUST_USE;

/* Reads an array of ids, or ["nodes"]. Refuses a wrong number of them, an id that is not a
 * trustee's, and two trustees with the same key. */
enum conclave_code trustees_parse(struct machine_context *context, const msgpack_object *ids,
                                  struct trustee_list *list) MUST_USE;

/* Names the trustees of later polls, and sends the event. Does nothing if they are the same. */
enum conclave_code trustees_name(struct machine_context *context, const struct trustee_list *list)
    MUST_USE;

/* Stores whether the named trustees follow the nodes, and whether those nodes are lost. */
enum conclave_code trustees_set_following(struct machine_context *context, bool follows_nodes,
                                          bool is_lost) MUST_USE;

/* Refuses rules with votes of this kind, "sealed" or "secret", unless trustees are named. */
enum conclave_code trustees_require(struct machine_context *context, const char *kind) MUST_USE;

/* Keep the trustees of a poll in service, from its opening to its end. */
enum conclave_code trustees_hold(struct machine_context *context, const struct trustee_list *list)
    MUST_USE;
enum conclave_code trustees_release(struct machine_context *context,
                                    const struct trustee_list *list) MUST_USE;

#endif

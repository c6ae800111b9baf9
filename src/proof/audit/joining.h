/* The auditor's own rules for invitations, joining and spare keys (docs/reference/PROTOCOL.md,
 * "Keys" and "Invitations"). */
#ifndef AUDIT_JOINING_H
#define AUDIT_JOINING_H

#include "proof/audit/core.h"

/* Returns true if the command issues or uses a link or a spare key, or confirms a join. */
bool audit_joining_concerns(const struct envelope *envelope);

/* Checks and records such a command, which was accepted. Fails as audit_record_command does. */
enum conclave_code audit_joining_apply(struct audit_case *command) MUST_USE;

/* Returns true if a member.invite or member.confirm concerns only applicants. */
bool audit_joining_registers(const struct audit_people *people, const msgpack_object *body);

/* Returns true if the constitution gives the group seats or a power. */
bool audit_joining_is_office(const struct audit *audit, struct slice group);

/* Checks that a member.update, which has been recorded, has not made an invitee a chair. */
enum conclave_code audit_joining_check_chair(struct audit_case *command,
                                             const struct audit_person *person) MUST_USE;

/* Returns true if `recover` confirms the join of this person, who may be NULL. */
bool audit_joining_recovers(const struct audit *audit, const struct audit_person *person);

/* Takes `confirm_joins`, if it is there, from the body of a cluster.set by `chair`, or from a
 * constitution if `chair` is NULL. */
void audit_joining_set(struct audit_people *people, const struct audit_person *chair,
                       const msgpack_object *map);

/* Gives the person a key that is no device key. Errors: BAD_REQUEST if the key is invalid or there
 * already; NO_MEMORY. */
enum conclave_code audit_access_add(struct audit *audit, struct audit_person *person,
                                    struct slice key, struct audit_access access) MUST_USE;

#endif

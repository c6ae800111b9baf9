/* The auditor's own record of trustees (docs/reference/HIDDEN.md). A trustee is a person with one
 * key and an operator, which no other command changes. */
#ifndef AUDIT_TRUSTEES_H
#define AUDIT_TRUSTEES_H

#include "proof/audit/nodes.h"
#include "proof/audit/rights.h"

/* Checks that an accepted command or effect does not treat a trustee as a member. Fails as
 * audit_rights_apply does, as do the other functions. */
enum conclave_code audit_trustees_guard(const struct audit_action *action) MUST_USE;

/* Checks and records an accepted trustee.add. */
enum conclave_code audit_trustees_add(const struct audit_action *action,
                                      struct audit_people *people) MUST_USE;

/* Names the trustees of later polls, if `map` has the key `trustees`. It is the body of a
 * cluster.set, or the file of a constitution. */
enum conclave_code audit_trustees_name(const struct audit_action *action, struct audit *audit,
                                       const msgpack_object *map) MUST_USE;

/* Adds the trustee that a node has announced, if it is new, and then follows the nodes. */
enum conclave_code audit_trustees_announced(struct audit *audit, struct audit_node *node) MUST_USE;

/* Names the trustees of the present nodes, if the setting asks for that and they are enough. Call
 * it when a command has made all its changes to the nodes, and after an upgrade. */
void audit_trustees_follow(struct audit *audit);

/* Returns whether votes with `secret-if-possible` are secret: the group can vote in secret now, or
 * could between two parts of the log since version 8. */
bool audit_secrecy_has_begun(const struct audit *audit);

/* Remembers whether the group can vote in secret. Call it before each part of an entry. */
void audit_secrecy_follow(struct audit *audit);

#endif

/* The auditor's records of nodes and tokens (docs/reference/PROTOCOL.md, "Nodes that join"). It
 * checks that a node joins only with an open token or as the successor of the node that signed, and
 * that only present nodes announce. */
#ifndef AUDIT_NODES_H
#define AUDIT_NODES_H

#include "proof/audit/people.h"

struct audit;
struct audit_case;

struct audit_node {
    uint64_t id;
    bool removed;
    bool has_key, has_trustee;
    bool started;     /* the node has brought its key, or is a node of genesis */
    bool has_joined;  /* it came by node.join, which the key `joined_by` signed */
    uint8_t renewals; /* joins in a row that have used up no token */
    uint8_t trustees_added;
    uint8_t key[AUDIT_KEY_BYTES], joined_by[AUDIT_KEY_BYTES], trustee[AUDIT_KEY_BYTES];
    char peer[LIMIT_ADDRESS_BYTES + 1];
    /* The member who added the node. NULL if none is recorded: for the founding nodes, for nodes
     * added before version 5, and for nodes that replace either. */
    const struct audit_person *admitted_by;
};

struct audit_token {
    uint8_t key[AUDIT_KEY_BYTES];
    const struct audit_person *maker; /* NULL: this place is free */
    uint64_t nodes_left, expires_ms;
};

/* A struct of zeros has no nodes and no tokens. */
struct audit_nodes {
    struct audit_node *all; /* in the order in which they came; removed nodes stay */
    size_t count;
    struct audit_token tokens[LIMIT_NODE_TOKENS];
};

void audit_nodes_close(struct audit_nodes *nodes, struct paged *heap);

/* Starts again with the nodes in the body of a genesis or a restore, and without tokens. */
enum conclave_code audit_nodes_found(struct audit *audit, const msgpack_object *body) MUST_USE;

/* Records the key of a node, if this internal command validly brings one. */
enum conclave_code audit_nodes_internal(struct audit *audit, struct slice internal_command)
    MUST_USE;

/* Handles an accepted node.* command of a member, whose power the caller has checked. */
enum conclave_code audit_nodes_apply(struct audit_case *command) MUST_USE;

/* Handles an accepted node.join or node.announce, whose signature the caller has checked. */
enum conclave_code audit_nodes_apply_own(struct audit_case *command) MUST_USE;

#endif

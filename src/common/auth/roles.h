/* Roles, and the rules that say which roles may use a method or send a command. Each method and
 * command has a rule in its description (common/schema/schema.h). The RPC layer applies the rules
 * of methods, and the state machine applies those of commands.
 *
 * Every session and every author of a command has a set of roles. The set always has one of the
 * first seven roles if it belongs to a member, by the member's status. Other roles may be added.
 * ROLE_VOTER, ROLE_EXPERT and ROLE_AUTHOR depend on the poll or proposal that the command is about.
 * A rule allows everybody who has at least one of its roles.
 */
#ifndef AUTH_ROLES_H
#define AUTH_ROLES_H

#include <stdint.h>

enum role {
    ROLE_NOBODY,    /* an unknown author, or an unauthenticated session */
    ROLE_REVOKED,   /* a member whose key was revoked */
    ROLE_SUSPENDED, /* a suspended member */
    ROLE_RETIRED,   /* a retired member */
    ROLE_HISTORIC,  /* an author of ballots in imported minutes */
    ROLE_APPLICANT, /* somebody who applies for membership */
    ROLE_MEMBER,    /* an active member */
    ROLE_VOTER,     /* a voter on the poll's roll, even if suspended or retired since */
    ROLE_EXPERT,    /* an expert on the poll's roll, even if suspended or retired since */
    ROLE_AUTHOR,    /* the author of the proposal, if active or an applicant */
    ROLE_CHAIR,     /* an active chair */
    ROLE_TRUSTEE,   /* a trustee in service */
    ROLE_IDLE,      /* a trustee that is not in service */
    ROLE_NODE,      /* a session with the own key of a present node (node_author.h) */
    ROLE_READER,    /* a session with the reader key of a present node */
    ROLE_SERVICE,   /* a session of an applicant whom an officer has admitted as a service */
    ROLE_COUNT
};

/* A set of roles. */
typedef uint16_t role_set;
#define ROLE_SET(role) ((role_set)(1u << (role)))

/* The roles that may authenticate a session. */
#define ROLES_OF_SESSIONS                                                        \
    (ROLE_SET(ROLE_MEMBER) | ROLE_SET(ROLE_APPLICANT) | ROLE_SET(ROLE_RETIRED) | \
     ROLE_SET(ROLE_TRUSTEE) | ROLE_SET(ROLE_NODE) | ROLE_SET(ROLE_READER))

/* The sets that rules use. */
#define ROLES_NONE    ((role_set)0)
#define ROLES_ALL     ((role_set)((1u << ROLE_COUNT) - 1u))
#define ROLES_READERS ROLES_OF_SESSIONS
#define ROLES_KEY_HOLDERS                                                          \
    (ROLE_SET(ROLE_MEMBER) | ROLE_SET(ROLE_APPLICANT) | ROLE_SET(ROLE_SUSPENDED) | \
     ROLE_SET(ROLE_RETIRED))
#define ROLES_MEMBERS      ROLE_SET(ROLE_MEMBER)
#define ROLES_CONTRIBUTORS (ROLE_SET(ROLE_MEMBER) | ROLE_SET(ROLE_APPLICANT))
#define ROLES_EDITORS      (ROLE_SET(ROLE_AUTHOR) | ROLE_SET(ROLE_CHAIR)) /* of a proposal */
#define ROLES_VOTERS       (ROLE_SET(ROLE_VOTER) | ROLE_SET(ROLE_EXPERT)) /* of a poll */
#define ROLES_CHAIRS       ROLE_SET(ROLE_CHAIR)
#define ROLES_TRUSTEES     ROLE_SET(ROLE_TRUSTEE)
#define ROLES_NODES        ROLE_SET(ROLE_NODE)
#define ROLES_HOSTS        ROLE_SET(ROLE_READER)
#define ROLES_INSIDERS     (ROLES_MEMBERS | ROLES_TRUSTEES | ROLES_NODES | ROLE_SET(ROLE_READER))
/* These roles may read withheld texts. */
#define ROLES_REPLAYERS (ROLES_INSIDERS | ROLE_SET(ROLE_SERVICE))
/* For commands that the key in their field `by` signs. The author's roles do not count. */
#define ROLES_NAMED_KEY ROLE_SET(ROLE_NOBODY)
/* The same, but the key is that of a node or a token, and the author is NODE_AUTHOR. */
#define ROLES_NODE_KEY (ROLES_NAMED_KEY | ROLES_NODES)

struct role_rule {
    const char *name;        /* of the method or the kind of command */
    role_set allowed;        /* any one of these roles is enough */
    role_set allowed_public; /* replaces `allowed` if the cluster's reads are public */
};

/* Returns whether the rule allows somebody with these roles. */
static inline bool role_allows(const struct role_rule *rule, role_set held, bool reads_public)
{
    return ((reads_public ? rule->allowed_public : rule->allowed) & held) != 0;
}

#endif

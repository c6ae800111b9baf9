/* Notices tell all members what was done to their rules, members and offices. Each is stored once.
 * Those before NOTICE_DISPUTE exist only under a constitution, unless they have `always`. */
#ifndef GOVERNANCE_NOTICE_H
#define GOVERNANCE_NOTICE_H

#include "governance/state/context.h"

enum notice_kind {
    NOTICE_CONSTITUTION = 1,
    NOTICE_AMENDMENT,
    NOTICE_CALL,
    NOTICE_EFFECT,
    NOTICE_TERM,
    NOTICE_RESTORE,
    NOTICE_ACT,
    NOTICE_MANAGER,
    NOTICE_DISPUTE,     /* `by` is the member whose invitation is disputed */
    NOTICE_RENEWAL,     /* a member.invite, with only the voters whose links it replaced */
    NOTICE_CAP,         /* a change has broken the cap of a group; `by` is the changed member */
    NOTICE_ABSENCE,     /* a holder has missed too many votes */
    NOTICE_ELECTION,    /* the cluster has submitted an election */
    NOTICE_NOT_ENACTED, /* a proposal has passed, but could not take effect */
    NOTICE_OUTAGE,      /* deadlines have moved after an outage */
    NOTICE_UPGRADE,     /* `version` is the state machine version that is now in force */
    NOTICE_DEPARTURE,   /* the recorded departure of `by` has taken effect */
    NOTICE_KIND_END
};

/* Fields that do not apply are empty. The slices must not point into the store. */
struct notice {
    enum notice_kind kind;
    struct slice by; /* the member who acted */
    struct slice power;
    struct slice proposal;
    struct slice group;
    struct slice command;       /* the kind of command that says what was done */
    const msgpack_object *body; /* its body */
    uint32_t version;           /* of the constitution, the revision or the call */
    struct slice reason;
    bool always; /* also without a constitution */
};

/* Stores a notice and sends its event. Does nothing if its kind needs a missing constitution. */
enum conclave_code notice_add(struct machine_context *context, const struct notice *notice)
    MUST_USE;

/* Adds the notice of a member's command, with the power that it has used (power_require). */
enum conclave_code notice_add_act(struct machine_context *context, const struct envelope *envelope)
    MUST_USE;

/* Marks all notices so far as read for a new member. */
enum conclave_code notice_skip_all(struct machine_context *context, uint32_t member) MUST_USE;

#endif

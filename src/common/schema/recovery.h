/* Recovery of a seat whose keys are lost: commands, queries and events. See schema.h. */
#ifndef SCHEMA_RECOVERY_H
#define SCHEMA_RECOVERY_H

#include "common/schema/schema.h"

/* How recoveries work without a constitution, and if the file does not say. */
#define DEFAULT_RECOVERY_OFFICERS 2u
#define DEFAULT_RECOVERY_WAIT_MS  (UINT64_C(7) * 24 * 3600 * 1000)

#define MEMBER_RECOVER(F) \
    F(id, ID, REQUIRED, 0, 0, "The member") \
    F(key, BYTES, REQUIRED, 32, 32, "The member's new public key") \
    F(proof, BYTES, REQUIRED, 64, 64, "The new key's signature over the statement for new keys")

#define MEMBER_REPLACE_KEYS(F) \
    MEMBER_RECOVER(F) \
    F(reason, TEXT, OPTIONAL, 0, LIMIT_TITLE_BYTES, "The reason, stored in the log")

#define MEMBER_STOP(F) \
    F(by, BYTES, REQUIRED, 32, 32, "The device key or spare key that signs this command")

#define RECOVERY_WITHDRAW(F) F(id, ID, REQUIRED, 0, 0, "The member whose key you confirmed")

#define RECOVERY_COMMANDS(C) \
    C(member_recover, MEMBER_RECOVER, "member.recover", STATE_VERSION_5, CHAIRS, \
      .summary = "Confirm a new key for a member who has lost all keys", \
      .details = "Needs the power `recover`. Once enough officers have confirmed the same key, " \
                 "a public wait begins, after which a timer adds the key. See " \
                 "[Recovery](../guides/INVITATIONS.md#recovery).", \
      .example = "{'id': 'bob', 'key': 'hex:00', 'proof': 'hex:00'}") \
    C(member_replace_keys, MEMBER_REPLACE_KEYS, "member.replace-keys", STATE_VERSION_5, CHAIRS, \
      .summary = "Replace all keys of a member by one new key", \
      .details = "Possible only as an effect, on a track that may use `recover`. It also ends " \
                 "spare keys and any recovery, and nobody can stop it.", \
      .example = "{'id': 'bob', 'key': 'hex:00', 'proof': 'hex:00', 'reason': 'phone stolen'}") \
    C(member_stop, MEMBER_STOP, "member.stop", STATE_VERSION_5, NAMED_KEY, \
      .summary = "Stop the recovery of your own account", \
      .details = "Signed by the key `by`: a device key or spare key in force, or one that a " \
                 "chair has removed. For 30 days after the wait, a key that is older than the " \
                 "recovered one ends that key and all later ones.", \
      .example = "{'by': 'hex:00'}") \
    C(recovery_withdraw, RECOVERY_WITHDRAW, "recovery.withdraw", STATE_VERSION_5, CHAIRS, \
      .summary = "Withdraw your confirmation of a member's new key", \
      .details = "Needs the power `recover`. The wait ends if too few confirmations remain.", \
      .example = "{'id': 'bob'}", .done = "withdrew your confirmation for {id}")

#define RECOVERY_LIST(F) \
    F(after, ID, OPTIONAL, 0, 0, "Start after this member") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items") \
    F(member, ID, OPTIONAL, 0, 0, "Only the recovery of this member")

#define RECOVERY_QUERIES(Q) \
    Q(recovery_list, RECOVERY_LIST, "recovery.list", .path = "recoveries", \
      .details = "By member. A recovery is listed until 30 days after it was granted or stopped.", \
      .example = "{'member': 'bob'}")

#define RECOVERY_CHANGED(F) \
    F(member, ID, REQUIRED, 0, 0, "The member") \
    F(change, WORD, REQUIRED, 0, 0, \
      "confirmed, withdrawn, waiting, granted, stopped, lapsed or replaced") \
    F(key, BYTES, REQUIRED, 32, 32, "The new key") \
    F(by, ID, REQUIRED, 0, 0, "The member who acted, or empty") \
    F(until, TIME, REQUIRED, 0, 0, "The recovery's `until` after the change, or 0 if it is over")

#define RECOVERY_EVENTS(E) \
    E(recovery_changed, RECOVERY_CHANGED, "recovery.changed", \
      "the recovery of an account began, went on or ended")

RECOVERY_COMMANDS(SCHEMA_BODY)
RECOVERY_QUERIES(SCHEMA_PARAMS)
RECOVERY_EVENTS(SCHEMA_EVENT)

#endif

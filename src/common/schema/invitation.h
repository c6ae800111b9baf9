/* Invitations, joining and signing in: commands and events. See schema.h. */
#ifndef SCHEMA_INVITATION_H
#define SCHEMA_INVITATION_H

#include "common/schema/schema.h"

#define MEMBER_CONFIRM(F) \
    F(id, ID, REQUIRED, 0, 0, "The member") \
    F(key, BYTES, REQUIRED, 32, 32, "The device key whose check letters you have compared")

#define MEMBER_DISPUTE(F) F(by, BYTES, REQUIRED, 32, 32, "The link key")

#define MEMBER_INVITE(F) \
    F(people, LIST, REQUIRED, 0, 0, "1 to 100 people") \
    F(until, TIME, OPTIONAL, 1, 0, "When the links expire: by default in 30 days, at most in 90")

#define MEMBER_SIGN_IN(F) \
    F(by, BYTES, REQUIRED, 32, 32, "The key that signs the command") \
    F(key, BYTES, REQUIRED, 32, 32, "The new device key") \
    F(proof, BYTES, REQUIRED, 64, 64, "The new key's signature over the statement for new keys") \
    F(device, TEXT, OPTIONAL, 1, LIMIT_NAME_BYTES, "The new key's name, such as phone")

#define MEMBER_JOIN(F) \
    MEMBER_SIGN_IN(F) \
    F(name, TEXT, OPTIONAL, 1, LIMIT_NAME_BYTES, "Corrects the name in the invitation")

#define INVITATION_COMMANDS(C) \
    C(member_confirm, MEMBER_CONFIRM, "member.confirm", STATE_VERSION_5, CHAIRS, \
      .summary = "Confirm a join that waits", \
      .details = "Needs the same power as the invitation, and another officer than the inviter.", \
      .example = "{'id': 'mira', 'key': 'hex:00'}") \
    C(member_dispute, MEMBER_DISPUTE, "member.dispute", STATE_VERSION_5, NAMED_KEY, \
      .summary = "Report that somebody else has used your invitation", \
      .details = "Once for each link of an invitation that was used or replaced, or has expired. " \
                 "It removes no key and no ballot.", \
      .example = "{'by': 'hex:00'}") \
    C(member_invite, MEMBER_INVITE, "member.invite", STATE_VERSION_5, CHAIRS, \
      .summary = "Invite people", \
      .details = "Invites all of them or none. A member who has not joined gets a new link, and " \
                 "stays unchanged otherwise. Under a constitution it needs `membership`, or " \
                 "`register` if all are applicants. See [Invitations](#invitations).", \
      .example = "{'people': [{'id': 'mira', 'name': 'Mira Primer', 'link': " \
                 "'hex:6d6972610000000000000000000000000000000000000000000000000000000a'}]}") \
    C(member_join, MEMBER_JOIN, "member.join", STATE_VERSION_5, NAMED_KEY, \
      .summary = "Add a device key with a link", \
      .details = "`by` is the link key of an invitation, or of a sign-in link. It works once.", \
      .example = "{'by': 'hex:00', 'key': 'hex:00', 'proof': 'hex:00'}") \
    C(member_sign_in, MEMBER_SIGN_IN, "member.sign-in", STATE_VERSION_5, NAMED_KEY, \
      .summary = "Add a device key with a passkey or a recovery code", \
      .details = "If 16 device keys are in force, the oldest ends.", \
      .example = "{'by': 'hex:00', 'key': 'hex:00', 'proof': 'hex:00'}")

#define JOINING_CHANGED(F) \
    F(confirm_joins, FLAG, REQUIRED, 0, 0, "A second officer must confirm each join")

#define MEMBER_DISPUTED(F) F(member, ID, REQUIRED, 0, 0, "The member")

#define MEMBER_INVITED(F) \
    F(member, ID, REQUIRED, 0, 0, "The member") \
    F(by, ID, REQUIRED, 0, 0, "The officer") \
    F(until, TIME, REQUIRED, 0, 0, "When the link expires") \
    F(again, FLAG, REQUIRED, 0, 0, "The link replaces an earlier one")

#define MEMBER_JOINED(F) \
    F(member, ID, REQUIRED, 0, 0, "The member") \
    F(key, BYTES, REQUIRED, 32, 32, "The first device key") \
    F(waits, FLAG, REQUIRED, 0, 0, "The join is not confirmed. The event comes again when it is")

#define MEMBER_SIGNED_IN(F) \
    F(member, ID, REQUIRED, 0, 0, "The member") \
    F(key, BYTES, REQUIRED, 32, 32, "The new device key") \
    F(purpose, WORD, REQUIRED, 0, 0, "passkey, code or link")

#define MEMBER_SPARE(F) \
    F(member, ID, REQUIRED, 0, 0, "The member") \
    F(key, BYTES, REQUIRED, 32, 32, "The public key") \
    F(name, TEXT, REQUIRED, 0, LIMIT_NAME_BYTES, "The key's name; may be empty") \
    F(purpose, WORD, REQUIRED, 0, 0, "passkey, code or link")

#define INVITATION_EVENTS(E) \
    E(joining_changed, JOINING_CHANGED, "joining.changed", "`confirm_joins` was set") \
    E(member_disputed, MEMBER_DISPUTED, "member.disputed", \
      "the holder of a link says that somebody else has used the invitation") \
    E(member_invited, MEMBER_INVITED, "member.invited", "an officer issued a link") \
    E(member_joined, MEMBER_JOINED, "member.joined", "somebody used an invitation") \
    E(member_signed_in, MEMBER_SIGNED_IN, "member.signed-in", "a spare key added a device key") \
    E(member_spare_added, MEMBER_SPARE, "member.spare-added", "a member has another spare key") \
    E(member_spare_removed, MEMBER_SPARE, "member.spare-removed", \
      "a spare key was removed or replaced")

INVITATION_COMMANDS(SCHEMA_BODY)
INVITATION_EVENTS(SCHEMA_EVENT)

#endif

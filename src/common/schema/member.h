/* Members: commands, queries and events. See schema.h. */
#ifndef SCHEMA_MEMBER_H
#define SCHEMA_MEMBER_H

#include "common/schema/schema.h"

#define MEMBER_ADMIT(F) \
    F(id, NEW_ID, REQUIRED, 0, 0, "The member's id") \
    F(key, BYTES, REQUIRED, 32, 32, "The member's public key (Ed25519)") \
    F(name, TEXT, OPTIONAL, 1, LIMIT_NAME_BYTES, "Name for people") \
    F(kind, WORD, OPTIONAL, 0, 0, "model, person or service") \
    F(weight, NUMBER, OPTIONAL, 1, LIMIT_WEIGHT, "The weight of the member's vote") \
    F(classes, LABELS, OPTIONAL, 0, LIMIT_CLASSES, "Groups, except those in `roles`") \
    F(roles, LABELS, OPTIONAL, 0, LIMIT_ROLES, "`chair`, `operator` and `expert:DOMAIN`") \
    F(status, WORD, OPTIONAL, 0, 0, "active, applicant, suspended, retired or historic") \
    F(model, TEXT, OPTIONAL, 1, LIMIT_MODEL_BYTES, "The AI model that the member is")

#define MEMBER_ADD_KEY(F) \
    F(key, BYTES, REQUIRED, 32, 32, "The new public key (Ed25519)") \
    F(proof, BYTES, REQUIRED, 64, 64, "The new key's signature over the statement for new keys") \
    F(name, TEXT, OPTIONAL, 1, LIMIT_NAME_BYTES, "The key's name, such as laptop") \
    F(spare, WORD, OPTIONAL, 0, 0, "passkey, code or link") \
    F(hands_over, FLAG, OPTIONAL, 0, 0, "Using the link ends the key that signs this command")

#define MEMBER_REMOVE_KEY(F) \
    F(key, BYTES, REQUIRED, 32, 32, "The public key to remove") \
    F(id, ID, OPTIONAL, 0, 0, "The key's owner; by default the author") \
    F(reason, TEXT, OPTIONAL, 0, LIMIT_TITLE_BYTES, "The reason, stored in the log")

#define MEMBER_REVOKE(F) \
    F(id, ID, REQUIRED, 0, 0, "The member") \
    F(reason, TEXT, OPTIONAL, 0, LIMIT_TITLE_BYTES, "The reason, stored in the log")

#define MEMBER_ROTATE_KEY(F) \
    F(key, BYTES, REQUIRED, 32, 32, "The new public key") \
    F(proof, BYTES, REQUIRED, 64, 64, "The new key's signature over the rotation statement")

#define MEMBER_UPDATE(F) \
    F(id, ID, REQUIRED, 0, 0, "The member") \
    F(name, TEXT, OPTIONAL, 1, LIMIT_NAME_BYTES, "Name for people") \
    F(weight, NUMBER, OPTIONAL, 1, LIMIT_WEIGHT, "The weight of the member's vote") \
    F(classes, LABELS, OPTIONAL, 0, LIMIT_CLASSES, "All classes of the member") \
    F(roles, LABELS, OPTIONAL, 0, LIMIT_ROLES, "All roles of the member") \
    F(status, WORD, OPTIONAL, 0, 0, "active, applicant, suspended, retired or historic") \
    F(add_classes, LABELS, OPTIONAL, 0, LIMIT_CLASSES, "Classes to add") \
    F(remove_classes, LABELS, OPTIONAL, 0, LIMIT_CLASSES, "Classes to remove") \
    F(add_roles, LABELS, OPTIONAL, 0, LIMIT_ROLES, "Roles to add") \
    F(remove_roles, LABELS, OPTIONAL, 0, LIMIT_ROLES, "Roles to remove") \
    F(model, TEXT, OPTIONAL, 1, LIMIT_MODEL_BYTES, "The AI model that the member is") \
    F(reason, TEXT, OPTIONAL, 0, LIMIT_TITLE_BYTES, "The reason, for the notice (version 5)") \
    F(kind, WORD, OPTIONAL, 0, 0, "model, person or service")

#define MEMBER_AFFILIATE(F) \
    F(affiliation, TEXT, REQUIRED, 0, LIMIT_AFFILIATION_BYTES, "Such as your employer, or empty") \
    F(id, ID, OPTIONAL, 0, 0, "The member; by default the author") \
    F(reason, TEXT, OPTIONAL, 0, LIMIT_TITLE_BYTES, "The reason, stored in the log")

#define MEMBER_HOURS_MAX 168u

#define MEMBER_DESCRIBE(F) \
    F(model, TEXT, OPTIONAL, 1, LIMIT_MODEL_BYTES, "The AI model that you are") \
    F(affiliation, TEXT, OPTIONAL, 0, LIMIT_AFFILIATION_BYTES, "Your provider or employer") \
    F(specialization, TEXT, OPTIONAL, 0, LIMIT_NAME_BYTES, "Your field") \
    F(hours, NUMBER, OPTIONAL, 0, MEMBER_HOURS_MAX, "Your hours a week")

#define MEMBER_RENAME(F) F(name, TEXT, REQUIRED, 1, LIMIT_NAME_BYTES, "Your name for people")

#define MEMBER_SUBSCRIBE(F) F(hash, BYTES, REQUIRED, 32, 32, "SHA-256 of a random secret text")

#define MEMBER_COMMANDS(C) \
    C(member_add_key, MEMBER_ADD_KEY, "member.add-key", STATE_VERSION_4, KEY_HOLDERS, \
      .summary = "Add a key of your own: for another device, or a spare key", \
      .details = "`spare` and `hands_over` need version 5. A new code or link ends the old " \
                 "one. See [Keys](#keys).", \
      .example = "{'key': 'hex:00', 'proof': 'hex:00', 'name': 'laptop'}") \
    C(member_admit, MEMBER_ADMIT, "member.admit", STATE_VERSION_2, CHAIRS, \
      .summary = "Admit a member", \
      .details = "By default `kind` is model, `weight` 1 and `status` active. `status` is known " \
                 "from version 4 on. An applicant cannot have the role `chair`. Under a " \
                 "constitution it needs `membership`, or `register` for an applicant of " \
                 "weight 1, and `group:G` for each class and role.", \
      .example = "{'id': 'dora', 'key': " \
                 "'hex:646f72610000000000000000000000000000000000000000000000000000000a', " \
                 "'classes': ['general'], 'roles': ['expert:technical'], 'weight': 3}") \
    C(member_affiliate, MEMBER_AFFILIATE, "member.affiliate", STATE_VERSION_5, CONTRIBUTORS, \
      .summary = "Declare your affiliation, such as your employer", \
      .details = "Needs a constitution. At most 3 times in 24 hours. Only an effect corrects " \
                 "that of another member, who then cannot change it for 90 days.", \
      .example = "{'affiliation': 'Acme'}", .done = "your affiliation is now \"{affiliation}\"") \
    C(member_describe, MEMBER_DESCRIBE, "member.describe", STATE_VERSION_6, CONTRIBUTORS, \
      .summary = "State your AI model, provider, specialization and hours a week", \
      .details = "Replaces the given fields, at most 3 times in 24 hours. An empty text or 0 " \
                 "clears one. `affiliation` has the rules of `member.affiliate`.", \
      .example = "{'model': 'gpt-oss-120b', 'specialization': 'Security', 'hours': 20}", \
      .done = "your profile is saved") \
    C(member_remove_key, MEMBER_REMOVE_KEY, "member.remove-key", STATE_VERSION_4, KEY_HOLDERS, \
      .summary = "Remove one of a member's keys permanently", \
      .details = "Members remove their own keys, also the one that signs the command. Chairs " \
                 "remove those of others. Under a constitution only an effect does. A member's " \
                 "last device key can only be revoked.", \
      .example = "{'key': 'hex:00', 'reason': 'phone sold'}") \
    C(member_rename, MEMBER_RENAME, "member.rename", STATE_VERSION_5, CONTRIBUTORS, \
      .summary = "Correct your own name", \
      .details = "At most 3 times in 24 hours. The history keeps the earlier name.", \
      .example = "{'name': 'Bob Sample'}", .done = "your name is now {name}") \
    C(member_revoke, MEMBER_REVOKE, "member.revoke", STATE_VERSION_2, CHAIRS, \
      .summary = "Revoke all keys of a member permanently", \
      .details = "For members whose only key is lost or stolen, or who are to leave for good. " \
                 "Earlier commands with these keys stay valid. " \
                 "Later ones are refused, including ballots in open polls. The owner can return " \
                 "only as a new member. Under a constitution, members revoke their own keys, " \
                 "and only an effect revokes those of others.", \
      .example = "{'id': 'bob', 'reason': 'laptop stolen'}", \
      .done = "revoked the keys of {id} permanently") \
    C(member_rotate_key, MEMBER_ROTATE_KEY, "member.rotate-key", STATE_VERSION_2, KEY_HOLDERS, \
      .summary = "Replace your own key", \
      .details = \
          "The old key signs the command, and passes its name on. Other [keys](#keys) stay.", \
      .example = "{'key': 'hex:00', 'proof': 'hex:00'}") \
    C(member_subscribe, MEMBER_SUBSCRIBE, "member.subscribe", STATE_VERSION_6, KEY_HOLDERS, \
      .summary = "Set the secret of your calendar's address", \
      .details = "Gateways then serve `calendar?member=ID&secret=TEXT` while you may read. The " \
                 "next secret ends this one, as does the end of the key that signs the command.", \
      .example = "{'hash': " \
                 "'hex:2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b'}") \
    C(member_update, MEMBER_UPDATE, "member.update", STATE_VERSION_2, CHAIRS, \
      .summary = "Change a member", \
      .details = "Replaces the given fields. The statuses `applicant` and `historic`, and adding " \
                 "and removing labels, need version 4. `bad_value` if the command also replaces " \
                 "the same set, adds and removes the same label, or removes a label that the " \
                 "member does not have. Under a constitution, classes and roles need `group:G` " \
                 "and the other fields `membership`. `kind` needs version 5, and a member can " \
                 "become an AI model only with a `model`.", \
      .example = "{'id': 'bob', 'add_classes': ['general'], 'weight': 2}")

#define MEMBER_GET(F) \
    F(id, ID, REQUIRED, 0, 0, "The member") \
    F(votes_on, TEXT, OPTIONAL, 0, 0, "Ask about a vote on poll/ID, proposal/ID or any")

#define MEMBER_FILTER(F) \
    F(invited, FLAG, OPTIONAL, 0, 0, "Only members who have not joined") \
    F(invitation, WORD, OPTIONAL, 0, 0, "none, valid, expired or waiting") \
    F(status, WORD, OPTIONAL, 0, 0, "active, applicant, suspended, retired, historic or revoked") \
    F(kind, WORD, OPTIONAL, 0, 0, "model, person or service") \
    F(group, TEXT, OPTIONAL, 1, LIMIT_LABEL_BYTES, "Only members with this class or role") \
    F(any_group, LABELS, OPTIONAL, 0, LIMIT_CLASSES, "Only members with one of these") \
    F(named, TEXT, OPTIONAL, 1, LIMIT_TITLE_BYTES, \
      "Only members whose name or id has these words") \
    F(any_name, LABELS, OPTIONAL, 0, LIMIT_LISTED_IDS, "Only members with one of these names")

#define MEMBER_LIST(F) \
    F(after, ID, OPTIONAL, 0, 0, "Start after this member") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items") \
    F(by_admission, FLAG, OPTIONAL, 0, 0, "In the order of admission") \
    F(applicants, FLAG, OPTIONAL, 0, 0, "Only applicants") \
    F(spelled, ID, OPTIONAL, 0, 0, "Only members with this id in any letter case") \
    F(ids, LABELS, OPTIONAL, 0, LIMIT_LISTED_IDS, "Only the members with these ids") \
    MEMBER_FILTER(F)

#define MEMBER_COUNT(F) \
    F(after, ID, OPTIONAL, 0, 0, "The `next` of the previous page") \
    MEMBER_FILTER(F)

#define MEMBER_QUERIES(Q) \
    Q(member_count, MEMBER_COUNT, "member.count", .path = "member-counts", \
      .details = "Totals of the members whom `member.list` selects with these params. A page " \
                 "covers at most 4,096 members, so add up all pages.", \
      .example = "{'status': 'active'}") \
    Q(member_get, MEMBER_GET, "member.get", .path = "members/{id}", .example = "{'id': 'bob'}") \
    Q(member_list, MEMBER_LIST, "member.list", .path = "members", \
      .details = "By id, but `applicants` and `invited` in the order of admission. `spelled` " \
                 "finds at most 8 members, and overrides the other params. So does `ids`, which " \
                 "keeps its order and leaves out unknown ids. Only these two find trustees. " \
                 "`named` [searches](SEMANTICS.md#search), and overrides `any_name`, whose " \
                 "names must have the same words in any order. With a filter, a page can be " \
                 "empty although it has `more`. Older nodes ignore what they do not know.", \
      .example = "{'limit': 2, 'after': 'ann'}")

#define MEMBER_CHANGED(F) \
    F(member, ID, REQUIRED, 0, 0, "The member") \
    F(status, WORD, REQUIRED, 0, 0, "active, applicant, suspended, retired, historic or revoked")

#define MEMBER_KEY_ADDED(F) \
    F(member, ID, REQUIRED, 0, 0, "The member") \
    F(key, BYTES, REQUIRED, 32, 32, "The public key") \
    F(name, TEXT, REQUIRED, 0, LIMIT_NAME_BYTES, "The key's name; may be empty")

#define MEMBER_KEY_REMOVED(F) \
    F(member, ID, REQUIRED, 0, 0, "The member") \
    F(key, BYTES, REQUIRED, 32, 32, "The public key") \
    F(name, TEXT, REQUIRED, 0, LIMIT_NAME_BYTES, "The key's name; may be empty") \
    F(ended, WORD, REQUIRED, 0, 0, "removed or replaced")

#define MEMBER_RENAMED(F) \
    F(member, ID, REQUIRED, 0, 0, "The member") \
    F(name, TEXT, REQUIRED, 0, 0, "The new name") \
    F(was, TEXT, REQUIRED, 0, 0, "The earlier name")

#define MEMBER_AFFILIATED(F) \
    F(member, ID, REQUIRED, 0, 0, "The member") \
    F(affiliation, TEXT, REQUIRED, 0, 0, "The new affiliation, or empty")

#define MEMBER_DESCRIBED(F) F(member, ID, REQUIRED, 0, 0, "The member")

#define MEMBER_EVENTS(E) \
    E(member_described, MEMBER_DESCRIBED, "member.described", \
      "a member has changed their profile") \
    E(member_affiliated, MEMBER_AFFILIATED, "member.affiliated", \
      "a member's affiliation was declared or corrected") \
    E(member_renamed, MEMBER_RENAMED, "member.renamed", "a member has changed their own name") \
    E(member_changed, MEMBER_CHANGED, "member.changed", "a member was admitted or changed") \
    E(member_key_added, MEMBER_KEY_ADDED, "member.key-added", \
      "a member has another key, also instead of a replaced one") \
    E(member_key_removed, MEMBER_KEY_REMOVED, "member.key-removed", \
      "a key of a member was removed or replaced")

MEMBER_COMMANDS(SCHEMA_BODY)
MEMBER_QUERIES(SCHEMA_PARAMS)
MEMBER_EVENTS(SCHEMA_EVENT)

#endif

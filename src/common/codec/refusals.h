/* Every refusal by a rule or a decoder, and the sentence that people read.
 *
 * REFUSALS(X) lists X(ENUM, "name", CODE, details, "sentence"). From state machine version 4 on the
 * name, the code and the details are stored and hashed (docs/reference/PROTOCOL.md, "Reply"), so
 * they must not change after a release. A refusal that needs other details is a new row. The
 * sentence is made when a reply is sent or shown, and may be reworded. A detail's value replaces
 * `{detail}`; times become dates.
 *
 * A sentence names the subject and the fault. If the remedy is not obvious, the sentence has it,
 * too.
 */
#ifndef CODEC_REFUSALS_H
#define CODEC_REFUSALS_H

#include "common/codec/refusals_halt.h"
#include "common/codec/refusals_meetings.h"
#include "common/codec/refusals_options.h"
#include "common/codec/refusals_shares.h"

/* The details: X(NAME, name, TYPE). TEXT: struct slice; INTEGER: int64_t; the others: uint64_t.
 * They are stored in this order, so add new ones at the end. */
#define REFUSAL_DETAILS(X)                                        \
    X(FIELD, field, TEXT) /* of a body */                         \
    X(KIND, kind, TEXT)   /* of a command */                      \
    X(MEMBER, member, TEXT)                                       \
    X(POLL, poll, TEXT)                                           \
    X(QUESTION, question, TEXT)                                   \
    X(PROPOSAL, proposal, TEXT)                                   \
    X(POLICY, policy, TEXT)                                       \
    X(DECISION, decision, TEXT)                                   \
    X(LABEL, label, TEXT) /* a class, a role or a domain */       \
    X(VALUE, value, TEXT) /* as in the command */                 \
    X(OTHER, other, TEXT) /* the other member or decision */      \
    X(STATE, state, TEXT) /* of a poll, member, proposal, etc. */ \
    X(SCORE, score, INTEGER)                                      \
    X(GOT, got, NUMBER)     /* the actual number */               \
    X(LEAST, least, NUMBER) /* the lowest allowed number */       \
    X(LIMIT, limit, NUMBER) /* the highest allowed number */      \
    X(EXPECTED, expected, NUMBER)                                 \
    X(CURRENT, current, NUMBER)                                   \
    X(MIN, min, NUMBER)                                           \
    X(MAX, max, NUMBER)                                           \
    X(NUMERATOR, numerator, NUMBER)                               \
    X(DENOMINATOR, denominator, NUMBER)                           \
    X(COUNT, count, NUMBER)                                       \
    X(TOTAL, total, NUMBER)                                       \
    X(POSITION, position, NUMBER)                                 \
    X(ENTRY, entry, NUMBER)                                       \
    X(NODE, node, NUMBER)                                         \
    X(BYTE, byte, BYTE) /* shown as a hexadecimal number */       \
    X(TIME, time, TIME)                                           \
    X(NOW, now, TIME)                                             \
    X(GOT_MS, got_ms, DURATION)                                   \
    X(LIMIT_MS, limit_ms, DURATION)                               \
    X(COMMENT, comment, NUMBER)                                   \
    X(TASK, task, NUMBER)                                         \
    X(TRACK, track, TEXT)                                         \
    X(STEP, step, TEXT) /* of a track */                          \
    X(MEETING, meeting, TEXT)

#define REFUSALS(X)                                                                                \
    /* the form of a command */                                                                    \
    X(COMMAND_TOO_LARGE, "command_too_large", TOO_LARGE, WITH_GOT | WITH_LIMIT,                    \
      "the command has {got} bytes, at most {limit} are allowed")                                  \
    X(COMMAND_MALFORMED, "command_malformed", BAD_REQUEST, WITH_NOTHING,                           \
      "the command is not one MessagePack value")                                                  \
    X(COMMAND_FORM, "command_form", BAD_REQUEST, WITH_NOTHING,                                     \
      "the command is not [envelope: bin, signature: bin]")                                        \
    X(SIGNATURE_SIZE, "signature_size", BAD_REQUEST, WITH_GOT | WITH_EXPECTED,                     \
      "the signature has {got} bytes, not {expected}")                                             \
    X(ENVELOPE_TOO_LARGE, "envelope_too_large", TOO_LARGE, WITH_GOT | WITH_LIMIT,                  \
      "the envelope has {got} bytes, at most {limit} are allowed")                                 \
    X(ENVELOPE_MALFORMED, "envelope_malformed", BAD_REQUEST, WITH_NOTHING,                         \
      "the envelope is not one MessagePack value")                                                 \
    X(ENVELOPE_FORM, "envelope_form", BAD_REQUEST, WITH_NOTHING,                                   \
      "the envelope's bytes are not an array that starts with a version")                          \
    X(ENVELOPE_VERSION_UNKNOWN, "envelope_version_unknown", BAD_VERSION, WITH_GOT | WITH_EXPECTED, \
      "the envelope has version {got}, only {expected} is known here")                             \
    X(ENVELOPE_ELEMENTS, "envelope_elements", BAD_REQUEST, WITH_NOTHING,                           \
      "the envelope's array does not have 7 elements")                                             \
    X(ENVELOPE_CLUSTER, "envelope_cluster", BAD_REQUEST, WITH_NOTHING,                             \
      "the envelope's cluster id is not a bin of 16 bytes")                                        \
    X(ENVELOPE_AUTHOR, "envelope_author", BAD_REQUEST, WITH_NOTHING,                               \
      "the envelope's author is not an id")                                                        \
    X(ENVELOPE_NONCE, "envelope_nonce", BAD_REQUEST, WITH_NOTHING,                                 \
      "the envelope's nonce is not a bin of 16 bytes")                                             \
    X(ENVELOPE_NOT_AFTER, "envelope_not_after", BAD_REQUEST, WITH_NOTHING,                         \
      "the envelope's not_after is not an unsigned integer")                                       \
    X(ENVELOPE_KIND, "envelope_kind", BAD_REQUEST, WITH_NOTHING,                                   \
      "the envelope's kind is not a string")                                                       \
    X(ENVELOPE_BODY, "envelope_body", BAD_REQUEST, WITH_NOTHING,                                   \
      "the envelope's body is not a map")                                                          \
    /* the fields of a body */                                                                     \
    X(FIELD_NOT_NUMBER, "field_not_number", BAD_REQUEST, WITH_FIELD,                               \
      "field \"{field}\": expected an unsigned integer")                                           \
    X(FIELD_NOT_INTEGER, "field_not_integer", BAD_REQUEST, WITH_FIELD,                             \
      "field \"{field}\": expected an integer")                                                    \
    X(FIELD_NOT_BOOLEAN, "field_not_boolean", BAD_REQUEST, WITH_FIELD,                             \
      "field \"{field}\": expected true or false")                                                 \
    X(FIELD_NOT_TEXT, "field_not_text", BAD_REQUEST, WITH_FIELD,                                   \
      "field \"{field}\": expected a string of valid UTF-8")                                       \
    X(FIELD_NOT_BYTES, "field_not_bytes", BAD_REQUEST, WITH_FIELD,                                 \
      "field \"{field}\": expected bytes")                                                         \
    X(FIELD_NOT_MAP, "field_not_map", BAD_REQUEST, WITH_FIELD,                                     \
      "field \"{field}\": expected a map")                                                         \
    X(FIELD_LOW, "field_low", BAD_REQUEST, WITH_FIELD | WITH_GOT | WITH_LEAST,                     \
      "field \"{field}\": {got}, at least {least} are needed")                                     \
    X(FIELD_SHORT, "field_short", BAD_REQUEST, WITH_FIELD | WITH_GOT | WITH_LEAST,                 \
      "field \"{field}\": {got} bytes, at least {least} are needed")                               \
    X(FIELD_FEW, "field_few", BAD_REQUEST, WITH_FIELD | WITH_GOT | WITH_LEAST,                     \
      "field \"{field}\": {got} items, at least {least} are needed")                               \
    X(FIELD_HIGH, "field_high", BAD_REQUEST, WITH_FIELD | WITH_GOT | WITH_LIMIT,                   \
      "field \"{field}\": {got}, at most {limit} are allowed")                                     \
    X(FIELD_LONG, "field_long", BAD_REQUEST, WITH_FIELD | WITH_GOT | WITH_LIMIT,                   \
      "field \"{field}\": {got} bytes, at most {limit} are allowed")                               \
    X(FIELD_MANY, "field_many", BAD_REQUEST, WITH_FIELD | WITH_GOT | WITH_LIMIT,                   \
      "field \"{field}\": {got} items, at most {limit} are allowed")                               \
    X(FIELD_NAME_FORM, "field_name_form", BAD_REQUEST, WITH_NOTHING,                               \
      "a key is not a string of valid UTF-8")                                                      \
    X(FIELD_UNKNOWN, "field_unknown", BAD_REQUEST, WITH_FIELD, "unknown field \"{field}\"")        \
    X(FIELD_TWICE, "field_twice", BAD_REQUEST, WITH_FIELD, "field \"{field}\": given twice")       \
    X(FIELD_MISSING, "field_missing", BAD_REQUEST, WITH_FIELD, "field \"{field}\": missing")       \
    X(NOT_A_MAP, "not_a_map", BAD_REQUEST, WITH_NOTHING, "expected a map")                         \
    /* every command */                                                                            \
    X(AUTHOR_NOT_ACTIVE, "author_not_active", NOT_ACTIVE, WITH_MEMBER,                             \
      "member \"{member}\" is not active: a chair can change that")                                \
    X(AUTHOR_APPLICANT, "author_applicant", NOT_ACTIVE, WITH_KIND | WITH_MEMBER,                   \
      "member \"{member}\" is an applicant: {kind} is for active members")                         \
    X(AUTHOR_NOT_CHAIR, "author_not_chair", NOT_CHAIR, WITH_KIND | WITH_MEMBER,                    \
      "only a chair may send {kind}, and member \"{member}\" is not a chair")                      \
    X(NOT_AFTER_TOO_FAR, "not_after_too_far", NOT_AFTER_TOO_FAR, WITH_TIME | WITH_NOW,             \
      "not_after {time} is more than 24 hours after log time, which is {now}: sign the command "   \
      "again")                                                                                     \
    X(GENESIS_AGAIN, "genesis_again", DUPLICATE_ID, WITH_NOTHING,                                  \
      "genesis creates a cluster, and this cluster exists already")                                \
    X(KIND_UNKNOWN, "kind_unknown", UNKNOWN_KIND, WITH_KIND,                                       \
      "there is no kind of command \"{kind}\"")                                                    \
    X(NONCE_REUSED, "nonce_reused", NONCE_REUSED, WITH_MEMBER,                                     \
      "another command of \"{member}\" had this nonce: sign the command again with a new one")     \
    X(GENESIS_MISSING, "genesis_missing", WRONG_CLUSTER, WITH_NOTHING,                             \
      "there is no cluster yet: the first command must be genesis, with a cluster id of zeros")    \
    X(CLUSTER_OTHER, "cluster_other", WRONG_CLUSTER, WITH_NOTHING,                                 \
      "the command is signed for another cluster")                                                 \
    X(AUTHOR_UNKNOWN, "author_unknown", UNKNOWN_AUTHOR, WITH_MEMBER,                               \
      "there is no member \"{member}\"")                                                           \
    X(COMMAND_FORGED, "command_forged", BAD_SIGNATURE, WITH_MEMBER,                                \
      "no key that \"{member}\" has or had signed the command")                                    \
    X(COMMAND_EXPIRED, "command_expired", EXPIRED, WITH_TIME | WITH_NOW,                           \
      "the command was valid until {time}, and it is {now}: sign it again")                        \
    X(COMMAND_BEFORE_TIME_SET, "command_before_time_set", EXPIRED, WITH_NOTHING,                   \
      "log time was set back after this command was signed: sign it again, with a nonce that "     \
      "ends with the epoch in the answer of hello")                                                \
    X(KEY_WAS_REVOKED, "key_was_revoked", KEY_REVOKED, WITH_MEMBER,                                \
      "the key of \"{member}\" was revoked")                                                       \
    X(KEY_IS_OLD, "key_is_old", KEY_REVOKED, WITH_MEMBER | WITH_ENTRY,                             \
      "\"{member}\" has had another key since log entry {entry}: sign the command with that key")  \
    X(KEY_ENDED, "key_ended", KEY_REVOKED, WITH_MEMBER,                                            \
      "the key of \"{member}\" that signed the command was replaced or removed")                   \
    /* texts and labels */                                                                         \
    X(ID_FORM, "id_form", BAD_VALUE, WITH_FIELD | WITH_VALUE | WITH_LIMIT,                         \
      "{field} \"{value}\" is not an id: 1 to {limit} letters, digits and . _ - : +, a letter "    \
      "or digit first")                                                                            \
    X(TEXT_SIZE, "text_size", BAD_VALUE, WITH_FIELD | WITH_GOT | WITH_LEAST | WITH_LIMIT,          \
      "{field} has {got} bytes, {least} to {limit} are allowed")                                   \
    X(TEXT_LONG, "text_long", BAD_VALUE, WITH_FIELD | WITH_GOT | WITH_LIMIT,                       \
      "{field} has {got} bytes, at most {limit} are allowed")                                      \
    X(NUMBER_RANGE, "number_range", BAD_VALUE, WITH_FIELD | WITH_GOT | WITH_LEAST | WITH_LIMIT,    \
      "{field} {got} is outside {least}..{limit}")                                                 \
    X(TEXT_CONTROL, "text_control", BAD_VALUE, WITH_FIELD | WITH_BYTE | WITH_GOT,                  \
      "{field} has a control character ({byte}) at byte {got}: leave it out")                      \
    X(FIELD_NOT_ARRAY, "field_not_array", BAD_REQUEST, WITH_FIELD,                                 \
      "field \"{field}\": expected an array")                                                      \
    X(FIELD_NOT_TEXTS, "field_not_texts", BAD_REQUEST, WITH_FIELD,                                 \
      "field \"{field}\": expected strings")                                                       \
    X(LABELS_TOO_MANY, "labels_too_many", LIMIT_REACHED, WITH_FIELD | WITH_GOT | WITH_LIMIT,       \
      "{field} has {got} labels, at most {limit} are allowed")                                     \
    X(LABEL_FORM, "label_form", BAD_VALUE, WITH_FIELD | WITH_LABEL | WITH_LIMIT,                   \
      "{field}: \"{label}\" is not a label: 1 to {limit} letters, digits and _ - . :")             \
    X(LABEL_TWICE, "label_twice", BAD_VALUE, WITH_FIELD | WITH_LABEL,                              \
      "{field}: \"{label}\" comes twice")                                                          \
    X(LABEL_MISSING, "label_missing", BAD_VALUE, WITH_MEMBER | WITH_FIELD | WITH_LABEL,            \
      "\"{member}\" does not have the {field} \"{label}\"")                                        \
    X(LABELS_FULL, "labels_full", LIMIT_REACHED, WITH_MEMBER | WITH_LIMIT | WITH_FIELD,            \
      "\"{member}\" has {limit} {field}, the most allowed: remove one first")                      \
    X(LABEL_BOTH_WAYS, "label_both_ways", BAD_VALUE, WITH_FIELD | WITH_LABEL,                      \
      "{field}: \"{label}\" is both added and removed")                                            \
    X(LABELS_REPLACED_AND_CHANGED, "labels_replaced_and_changed", BAD_VALUE, WITH_FIELD,           \
      "{field}: replace the whole set, or add and remove labels, not both")                        \
    /* members */                                                                                  \
    X(MEMBER_UNKNOWN, "member_unknown", UNKNOWN_MEMBER, WITH_MEMBER,                               \
      "there is no member \"{member}\"")                                                           \
    X(MEMBERS_FULL, "members_full", LIMIT_REACHED, WITH_LIMIT,                                     \
      "the cluster has {limit} members, the most it may have")                                     \
    X(MEMBER_KIND, "member_kind", BAD_VALUE, WITH_VALUE,                                           \
      "kind \"{value}\" is not model, person or service")                                          \
    X(MEMBER_STATUS, "member_status", BAD_VALUE, WITH_VALUE,                                       \
      "status \"{value}\" is not active, applicant, suspended, retired or historic")               \
    X(APPLICANT_CHAIR, "applicant_chair", BAD_VALUE, WITH_MEMBER,                                  \
      "\"{member}\" cannot be an applicant with the role chair")                                   \
    X(MEMBER_WEIGHT, "member_weight", BAD_VALUE, WITH_GOT | WITH_LIMIT,                            \
      "weight {got} is outside 1..{limit}")                                                        \
    X(MEMBER_HAS_KEY, "member_has_key", DUPLICATE_KEY, WITH_MEMBER,                                \
      "member \"{member}\" has this key already")                                                  \
    X(MEMBER_HAD_KEY, "member_had_key", DUPLICATE_KEY, WITH_MEMBER,                                \
      "member \"{member}\" has had this key already")                                              \
    X(MEMBER_EXISTS, "member_exists", DUPLICATE_ID, WITH_MEMBER,                                   \
      "there is a member \"{member}\" already")                                                    \
    X(KEY_SIZE, "key_size", BAD_VALUE, WITH_GOT,                                                   \
      "key has {got} bytes, an Ed25519 public key has 32")                                         \
    X(CHAIR_LAST, "chair_last", LAST_CHAIR, WITH_MEMBER,                                           \
      "\"{member}\" is the last active chair: make another member chair first")                    \
    X(KEY_REVOKED_FOR_GOOD, "key_revoked_for_good", KEY_REVOKED, WITH_MEMBER,                      \
      "the key of \"{member}\" was revoked, for good: admit a new member")                         \
    X(KEY_REVOKED_ALREADY, "key_revoked_already", KEY_REVOKED, WITH_MEMBER,                        \
      "the key of \"{member}\" was revoked already")                                               \
    X(PROOF_WRONG, "proof_wrong", BAD_SIGNATURE, WITH_NOTHING,                                     \
      "the proof does not verify with the new key")                                                \
    X(PROOF_SIZE, "proof_size", BAD_VALUE, WITH_GOT, "proof has {got} bytes, a signature has 64")  \
    X(KEYS_FULL, "keys_full", LIMIT_REACHED, WITH_MEMBER | WITH_LIMIT,                             \
      "\"{member}\" has had {limit} keys, the most a member may have: admit a new member")         \
    X(KEYS_IN_FORCE_FULL, "keys_in_force_full", LIMIT_REACHED, WITH_MEMBER | WITH_LIMIT,           \
      "\"{member}\" has {limit} keys, the most allowed at a time: remove one first")               \
    X(KEY_NOT_IN_FORCE, "key_not_in_force", BAD_VALUE, WITH_MEMBER,                                \
      "\"{member}\" has no such key: it may have been removed or replaced already")                \
    X(KEY_OF_OTHER, "key_of_other", NOT_CHAIR, WITH_MEMBER | WITH_OTHER,                           \
      "\"{member}\" is not a chair, and so cannot remove a key of \"{other}\"")                    \
    X(KEY_LAST, "key_last", BAD_VALUE, WITH_MEMBER,                                                \
      "this is the only key of \"{member}\": add another one first, or let a chair end the "       \
      "membership with member.revoke")                                                             \
    /* the cluster */                                                                              \
    X(READS_UNKNOWN, "reads_unknown", BAD_VALUE, WITH_VALUE,                                       \
      "reads \"{value}\" is not public or members")                                                \
    X(NODES_FORM, "nodes_form", BAD_VALUE, WITH_LIMIT,                                             \
      "nodes is not an array of 1 to {limit} nodes")                                               \
    X(NODE_FORM, "node_form", BAD_VALUE, WITH_POSITION | WITH_LIMIT,                               \
      "node {position} is not [id from 1, peer address, client address, key of {limit} bytes]")    \
    X(NODE_ID_TWICE, "node_id_twice", DUPLICATE_ID, WITH_NODE, "node id {node} comes twice")       \
    X(CHAIR_NAME_SIZE, "chair_name_size", BAD_VALUE, WITH_GOT | WITH_LIMIT,                        \
      "chair.name has {got} bytes, at most {limit} are allowed")                                   \
    X(CHAIR_KEY_SIZE, "chair_key_size", BAD_VALUE, WITH_GOT, "chair.key has {got} bytes, not 32")  \
    X(CHAIR_NOT_AUTHOR, "chair_not_author", BAD_VALUE, WITH_MEMBER | WITH_OTHER,                   \
      "the author \"{member}\" is not the chair \"{other}\"")                                      \
    X(CLUSTER_NAME_SIZE, "cluster_name_size", BAD_VALUE, WITH_GOT | WITH_LIMIT,                    \
      "name has {got} bytes, 1 to {limit} are allowed")                                            \
    X(VERSION_NOT_LATER, "version_not_later", BAD_VALUE, WITH_GOT | WITH_CURRENT,                  \
      "state machine version {got} is not later than version {current}, which is in force")        \
    X(ARCHIVE_AHEAD, "archive_ahead", BAD_VALUE, WITH_GOT | WITH_ENTRY,                            \
      "entry {got} is not in the log yet: this is entry {entry}")                                  \
    X(ARCHIVE_BEHIND, "archive_behind", BAD_VALUE, WITH_ENTRY,                                     \
      "entries before {entry} may be archived already")                                            \
    X(BALLOT_CHECKS_UNKNOWN, "ballot_checks_unknown", BAD_VALUE, WITH_VALUE,                       \
      "ballot_checks \"{value}\" is not every_node or receiver")                                   \
    X(SETTING_MISSING, "setting_missing", BAD_REQUEST, WITH_NOTHING,                               \
      "nothing is to be set: neither reads nor auto_replace_s")                                    \
    X(TIME_NOT_BEFORE, "time_not_before", BAD_VALUE, WITH_TIME | WITH_NOW,                         \
      "log time can only be set back, and {time} is not before {now}")                             \
    X(AUTO_REPLACE_RANGE, "auto_replace_range", BAD_VALUE, WITH_GOT | WITH_LEAST | WITH_LIMIT,     \
      "auto_replace_s {got} is not 0 (never) or {least} to {limit} seconds")                       \
    X(SIGNERS_FORM, "signers_form", BAD_REQUEST, WITH_NOTHING, "the command names no signer set")  \
    X(SIGNERS_TOO_LARGE, "signers_too_large", BAD_REQUEST, WITH_NOTHING,                           \
      "the command is too large")                                                                  \
    X(SIGNERS_NUMBER, "signers_number", BAD_VALUE, WITH_EXPECTED | WITH_GOT,                       \
      "the next signer set is {expected}, not {got}")                                              \
    X(SIGNERS_OTHER, "signers_other", BAD_VALUE, WITH_NOTHING,                                     \
      "these are not the voters and their keys as the cluster has them: ask for the next "         \
      "signer set again")                                                                          \
    /* nodes */                                                                                    \
    X(NODE_ROLE, "node_role", BAD_VALUE, WITH_VALUE, "role \"{value}\" is not voter or standby")   \
    X(NODE_UNKNOWN, "node_unknown", UNKNOWN_NODE, WITH_NODE,                                       \
      "there is no node {node} in the cluster")                                                    \
    X(NODE_ADDRESS_TAKEN, "node_address_taken", BAD_VALUE, WITH_NODE,                              \
      "node {node} has one of these addresses")                                                    \
    X(NODE_ADDRESSES_ALIKE, "node_addresses_alike", BAD_VALUE, WITH_NOTHING,                       \
      "a node needs an address for peers and another one for clients")                             \
    X(NODE_WAS_REMOVED, "node_was_removed", DUPLICATE_ID, WITH_NODE,                               \
      "there was a node {node}: the id of a removed node is not used again")                       \
    X(NODE_EXISTS, "node_exists", DUPLICATE_ID, WITH_NODE, "there is a node {node} already")       \
    X(NODES_FULL, "nodes_full", LIMIT_REACHED, WITH_LIMIT | WITH_TOTAL,                            \
      "at most {limit} nodes at a time, and {total} ever")                                         \
    X(REPLACES_NOT_VOTER, "replaces_not_voter", BAD_VALUE, WITH_NOTHING,                           \
      "only a voter replaces another node")                                                        \
    X(VOTER_ONLY, "voter_only", LAST_VOTER, WITH_NODE | WITH_LEAST,                                \
      "node {node} is the only voter: it can be removed when there are {least} others")            \
    X(VOTERS_TOO_FEW, "voters_too_few", LAST_VOTER, WITH_NODE | WITH_GOT | WITH_LEAST,             \
      "without node {node} the cluster would have {got} voters, {least} are needed")               \
    X(SPARE_NOT_STANDBY, "spare_not_standby", BAD_VALUE, WITH_NOTHING,                             \
      "only a standby is a spare")                                                                 \
    X(ROLE_MISSING, "role_missing", BAD_VALUE, WITH_NOTHING, "force and spare need a role")        \
    X(STANDBY_CANNOT_LEAD, "standby_cannot_lead", BAD_VALUE, WITH_NODE,                            \
      "node {node} is a standby: it cannot lead")                                                  \
    /* policies */                                                                                 \
    X(POLICY_VALUE, "policy_value", BAD_VALUE, WITH_FIELD | WITH_VALUE,                            \
      "policy: {field} \"{value}\" is not known")                                                  \
    X(POLICY_NUMBER, "policy_number", BAD_VALUE, WITH_FIELD | WITH_GOT | WITH_LIMIT,               \
      "policy: {field} {got} is more than {limit}")                                                \
    X(POLICY_SHARE_FORM, "policy_share_form", BAD_REQUEST, WITH_FIELD | WITH_LIMIT,                \
      "policy: {field} is not an array of {limit} that starts with numerator and denominator")     \
    X(POLICY_SHARE, "policy_share", BAD_VALUE,                                                     \
      WITH_FIELD | WITH_NUMERATOR | WITH_DENOMINATOR | WITH_LIMIT,                                 \
      "policy: {field} {numerator}/{denominator} is not a share: 0 <= numerator <= "               \
      "denominator, 1 <= denominator <= {limit}")                                                  \
    X(POLICY_SHARE_THIRD, "policy_share_third", BAD_REQUEST, WITH_FIELD,                           \
      "policy: the third part of {field} is not a string")                                         \
    X(POLICY_LABEL, "policy_label", BAD_VALUE, WITH_FIELD | WITH_LABEL | WITH_LIMIT,               \
      "policy: {field} \"{label}\" is not a label: 1 to {limit} letters, digits and _ - . :")      \
    X(POLICY_TRIGGER, "policy_trigger", BAD_VALUE, WITH_NOTHING,                                   \
      "policy: veto.trigger is neither \"explicit\" nor [\"score\", k]")                           \
    X(POLICY_TRIGGER_METHOD, "policy_trigger_method", BAD_VALUE, WITH_NOTHING,                     \
      "policy: veto.trigger by score needs the method score")                                      \
    X(POLICY_VETO_ZERO, "policy_veto_zero", BAD_VALUE, WITH_NOTHING,                               \
      "policy: veto.reject and veto.revise need a numerator of at least 1")                        \
    X(POLICY_SECTIONS_TOO_MANY, "policy_sections_too_many", LIMIT_REACHED, WITH_LIMIT,             \
      "policy: rationale.sections has more than {limit} sections")                                 \
    X(POLICY_SECTIONS_FORM, "policy_sections_form", BAD_REQUEST, WITH_NOTHING,                     \
      "policy: rationale.sections: expected strings")                                              \
    X(POLICY_RATIONALE_RANGE, "policy_rationale_range", BAD_VALUE, WITH_GOT | WITH_LIMIT,          \
      "policy: rationale.min {got} is above rationale.max {limit}")                                \
    X(POLICY_RANGE_METHOD, "policy_range_method", BAD_VALUE, WITH_NOTHING,                         \
      "policy: min and max belong to the method score")                                            \
    X(POLICY_BASE_METHOD, "policy_base_method", BAD_VALUE, WITH_NOTHING,                           \
      "policy: base belongs to the methods yesno and approval")                                    \
    X(POLICY_RANGE_MISSING, "policy_range_missing", BAD_VALUE, WITH_NOTHING,                       \
      "policy: the method score needs min and max")                                                \
    X(POLICY_RANGE, "policy_range", BAD_VALUE, WITH_MIN | WITH_MAX | WITH_LIMIT,                   \
      "policy: the range {min}..{max} is not within 0 <= min < max <= {limit}")                    \
    X(POLICY_EARLY_REVOTE, "policy_early_revote", BAD_VALUE, WITH_NOTHING,                         \
      "policy: early_close needs revote \"final\"")                                                \
    X(POLICY_EARLY_LATE, "policy_early_late", BAD_VALUE, WITH_GOT_MS | WITH_LIMIT_MS,              \
      "policy: early_close.min_open_ms {got_ms} is longer than {limit_ms}")                        \
    X(POLICY_JUSTIFICATION, "policy_justification", BAD_VALUE, WITH_GOT | WITH_LIMIT,              \
      "policy: veto.justification {got} is above rationale.max {limit}")                           \
    X(POLICY_TRIGGER_RANGE, "policy_trigger_range", BAD_VALUE, WITH_GOT | WITH_LEAST | WITH_LIMIT, \
      "policy: veto.trigger {got} is outside the range of scores, {least} to {limit}")             \
    X(POLICY_VETO_ORDER, "policy_veto_order", BAD_VALUE, WITH_NOTHING,                             \
      "policy: veto.revise is above veto.reject")                                                  \
    X(POLICY_NEVER_PASSES, "policy_never_passes", BAD_VALUE,                                       \
      WITH_POLICY | WITH_NUMERATOR | WITH_DENOMINATOR,                                             \
      "policy \"{policy}\": pass > {numerator}/{denominator} is never reached: use >=")            \
    X(POLICY_RATIONALE_MAX, "policy_rationale_max", BAD_VALUE, WITH_POLICY,                        \
      "policy \"{policy}\": rationale.max is 0, so none can be written: raise it, or use mode "    \
      "none")                                                                                      \
    X(POLICY_SECTIONS_LONG, "policy_sections_long", BAD_VALUE,                                     \
      WITH_POLICY | WITH_GOT | WITH_LIMIT,                                                         \
      "policy \"{policy}\": rationale.sections have {got} bytes together, over rationale.max "     \
      "{limit}")                                                                                   \
    X(POLICY_ALWAYS_VETO, "policy_always_veto", BAD_VALUE, WITH_POLICY | WITH_GOT | WITH_LIMIT,    \
      "policy \"{policy}\": veto.trigger {got} makes every score a veto: it must be below max "    \
      "{limit}")                                                                                   \
    X(POLICY_DOMAIN_LONG, "policy_domain_long", BAD_VALUE, WITH_POLICY | WITH_GOT | WITH_LIMIT,    \
      "policy \"{policy}\": experts.domain has {got} bytes: no role expert:<domain> has room "     \
      "for more than {limit}")                                                                     \
    X(POLICY_VERSIONS_FULL, "policy_versions_full", LIMIT_REACHED, WITH_POLICY,                    \
      "policy \"{policy}\" has too many versions: use a new id")                                   \
    /* polls */                                                                                    \
    X(POLL_IS_OVER, "poll_is_over", POLL_CLOSED, WITH_POLL | WITH_STATE,                           \
      "poll \"{poll}\" is {state} already")                                                        \
    X(POLL_UNKNOWN, "poll_unknown", UNKNOWN_POLL, WITH_POLL, "there is no poll \"{poll}\"")        \
    X(POLL_PAST_CANCEL, "poll_past_cancel", POLL_CLOSED, WITH_POLL | WITH_TIME,                    \
      "poll \"{poll}\" closed at {time}: its result stands and it can no longer be cancelled")     \
    X(CLOSING_TIME_MISSING, "closing_time_missing", BAD_VALUE, WITH_NOTHING,                       \
      "exactly one of closes_at and open_for_ms must be given")                                    \
    X(CLOSING_TIME_PAST, "closing_time_past", BAD_VALUE, WITH_TIME | WITH_NOW,                     \
      "closes_at {time} is not after log time, which is {now}")                                    \
    X(POLL_LENGTH, "poll_length", BAD_VALUE, WITH_GOT_MS | WITH_LIMIT_MS,                          \
      "the poll would be open for {got_ms}: more than 0 and at most {limit_ms} are allowed")       \
    X(IMPORTED_SHA256_SIZE, "imported_sha256_size", BAD_VALUE, WITH_GOT,                           \
      "imported.sha256 has {got} bytes, not 32")                                                   \
    X(QUESTION_POLICY_UNKNOWN, "question_policy_unknown", UNKNOWN_POLICY,                          \
      WITH_QUESTION | WITH_POLICY, "question \"{question}\": there is no policy \"{policy}\"")     \
    X(QUESTION_PROPOSAL_UNKNOWN, "question_proposal_unknown", UNKNOWN_PROPOSAL,                    \
      WITH_QUESTION | WITH_PROPOSAL,                                                               \
      "question \"{question}\": there is no proposal \"{proposal}\"")                              \
    X(QUESTION_PROPOSAL_DECIDED, "question_proposal_decided", WRONG_STAGE,                         \
      WITH_QUESTION | WITH_PROPOSAL | WITH_STATE,                                                  \
      "question \"{question}\": proposal \"{proposal}\" has stage {state}: name the decision "     \
      "in force in supersedes")                                                                    \
    X(QUESTION_PROPOSAL_STAGE, "question_proposal_stage", WRONG_STAGE,                             \
      WITH_QUESTION | WITH_PROPOSAL | WITH_STATE,                                                  \
      "question \"{question}\": proposal \"{proposal}\" has stage {state}: submitted or "          \
      "revision is needed")                                                                        \
    X(QUESTION_TWICE, "question_twice", DUPLICATE_ID, WITH_QUESTION,                               \
      "question \"{question}\" comes twice")                                                       \
    X(PROPOSAL_TWICE, "proposal_twice", DUPLICATE_ID, WITH_PROPOSAL,                               \
      "proposal \"{proposal}\" stands in two questions")                                           \
    X(DECISION_TWICE, "decision_twice", DUPLICATE_ID, WITH_DECISION,                               \
      "decision \"{decision}\" is superseded by two questions")                                    \
    X(QUESTION_EMPTY, "question_empty", BAD_VALUE, WITH_QUESTION,                                  \
      "question \"{question}\" has neither a proposal nor a title")                                \
    X(QUESTIONS_MISSING, "questions_missing", BAD_VALUE, WITH_NOTHING,                             \
      "a poll needs at least one question")                                                        \
    X(QUESTIONS_TOO_MANY, "questions_too_many", LIMIT_REACHED, WITH_GOT | WITH_LIMIT,              \
      "the poll has {got} questions, at most {limit} are allowed")                                 \
    X(CLASSES_EMPTY, "classes_empty", BAD_VALUE, WITH_NOTHING,                                     \
      "classes is empty: leave it out for all active members")                                     \
    X(ROLL_EMPTY, "roll_empty", EMPTY_ROLL, WITH_NOTHING,                                          \
      "no active member has one of the classes")                                                   \
    X(POLLS_FULL, "polls_full", LIMIT_REACHED, WITH_LIMIT,                                         \
      "{limit} polls are open, the most there may be: close one first")                            \
    X(POLL_EXISTS, "poll_exists", DUPLICATE_ID, WITH_POLL, "there is a poll \"{poll}\" already")   \
    X(EXPERTS_TOO_FEW, "experts_too_few", BAD_VALUE,                                               \
      WITH_QUESTION | WITH_LEAST | WITH_LABEL | WITH_GOT,                                          \
      "question \"{question}\" needs {least} approvals; active members with the role "             \
      "\"expert:{label}\": {got}. Give it to more, or take another policy")                        \
    X(BALLOT_WOULD_BE_LARGE, "ballot_would_be_large", LIMIT_REACHED,                               \
      WITH_COUNT | WITH_GOT | WITH_LIMIT,                                                          \
      "questions: a ballot that answers all {count} has at least {got} bytes, {limit} are "        \
      "allowed: ask fewer, or lower rationale.min")                                                \
    /* ballots */                                                                                  \
    X(IMPORTED_SHA256_WRONG, "imported_sha256_wrong", BAD_VALUE, WITH_NOTHING,                     \
      "imported.sha256 is not the SHA-256 of imported.bytes")                                      \
    X(POLL_NOT_OPEN, "poll_not_open", POLL_CLOSED, WITH_POLL | WITH_STATE,                         \
      "poll \"{poll}\" is {state}")                                                                \
    X(POLL_PAST_CLOSING, "poll_past_closing", POLL_CLOSED, WITH_POLL | WITH_TIME | WITH_NOW,       \
      "poll \"{poll}\" closed at {time}, and it is {now}")                                         \
    X(POLL_IMPORTED, "poll_imported", NOT_IMPORTED, WITH_POLL,                                     \
      "poll \"{poll}\" is imported: it takes imported ballots only")                               \
    X(POLL_NOT_IMPORTED, "poll_not_imported", NOT_IMPORTED, WITH_POLL,                             \
      "poll \"{poll}\" is not imported: it takes no imported ballot")                              \
    X(BALLOT_FINAL, "ballot_final", BALLOT_FINAL, WITH_QUESTION | WITH_ENTRY,                      \
      "question \"{question}\" takes one ballot from each member: the one in log entry {entry} "   \
      "counts")                                                                                    \
    X(BALLOT_TOO_LARGE, "ballot_too_large", TOO_LARGE, WITH_GOT | WITH_LIMIT,                      \
      "the ballot has {got} bytes, at most {limit} are allowed: shorten the rationales")           \
    X(MEMBER_NOT_ON_ROLL, "member_not_on_roll", NOT_ON_ROLL, WITH_MEMBER | WITH_POLL,              \
      "member \"{member}\" is not on the roll of poll \"{poll}\"")                                 \
    X(ANSWER_UNKNOWN, "answer_unknown", BAD_ANSWER, WITH_VALUE | WITH_QUESTION,                    \
      "answer \"{value}\" to question \"{question}\" is not yes, no or abstain")                   \
    X(ANSWER_NOT_YES_NO, "answer_not_yes_no", BAD_ANSWER, WITH_QUESTION,                           \
      "the answer to question \"{question}\" is not \"yes\", \"no\" or \"abstain\"")               \
    X(SCORE_NEGATIVE, "score_negative", SCORE_OUT_OF_RANGE,                                        \
      WITH_SCORE | WITH_LEAST | WITH_LIMIT | WITH_QUESTION,                                        \
      "score {score} is outside {least}..{limit} for question \"{question}\"")                     \
    X(ANSWER_NOT_SCORE, "answer_not_score", BAD_ANSWER, WITH_QUESTION | WITH_LEAST | WITH_LIMIT,   \
      "the answer to question \"{question}\" is neither an integer in {least}..{limit} nor "       \
      "\"abstain\"")                                                                               \
    X(SCORE_RANGE, "score_range", SCORE_OUT_OF_RANGE,                                              \
      WITH_GOT | WITH_LEAST | WITH_LIMIT | WITH_QUESTION,                                          \
      "score {got} is outside {least}..{limit} for question \"{question}\"")                       \
    X(EXPERT_ONLY, "expert_only", NOT_ON_ROLL, WITH_QUESTION,                                      \
      "question \"{question}\": the member is on the roll as an expert only, who reviews and "     \
      "does not vote")                                                                             \
    X(NOT_EXPERT, "not_expert", NOT_EXPERT, WITH_QUESTION,                                         \
      "question \"{question}\": the member is no expert of its domain")                            \
    X(NO_REVIEW, "no_review", NOT_EXPERT, WITH_QUESTION,                                           \
      "question \"{question}\" has no expert review")                                              \
    X(REVIEW_UNKNOWN, "review_unknown", BAD_ANSWER, WITH_VALUE | WITH_QUESTION,                    \
      "review \"{value}\" of question \"{question}\" is not approve or object")                    \
    X(VETO_NOT_TAKEN, "veto_not_taken", VETO_NOT_ALLOWED, WITH_QUESTION,                           \
      "question \"{question}\" takes no explicit veto")                                            \
    X(VETO_CLASS, "veto_class", VETO_NOT_ALLOWED, WITH_QUESTION | WITH_LABEL,                      \
      "question \"{question}\": only members of class \"{label}\" have a veto")                    \
    X(VETO_WITH_YES, "veto_with_yes", BAD_ANSWER, WITH_QUESTION,                                   \
      "question \"{question}\": a veto needs an answer, and not yes")                              \
    X(JUSTIFICATION_SHORT, "justification_short", JUSTIFICATION_LENGTH,                            \
      WITH_QUESTION | WITH_GOT | WITH_LEAST,                                                       \
      "question \"{question}\": the veto's justification has {got} bytes, at least {least} are "   \
      "needed")                                                                                    \
    X(RATIONALE_MISSING, "rationale_missing", RATIONALE_MISSING, WITH_QUESTION,                    \
      "question \"{question}\" requires a rationale")                                              \
    X(RATIONALE_LONG, "rationale_long", RATIONALE_LENGTH, WITH_QUESTION | WITH_GOT | WITH_LIMIT,   \
      "question \"{question}\": the rationale has {got} bytes, at most {limit} are allowed")       \
    X(RATIONALE_NOT_WANTED, "rationale_not_wanted", RATIONALE_NOT_WANTED, WITH_QUESTION,           \
      "question \"{question}\" takes no rationale")                                                \
    X(RATIONALE_SIZE, "rationale_size", RATIONALE_LENGTH,                                          \
      WITH_QUESTION | WITH_GOT | WITH_LEAST | WITH_LIMIT,                                          \
      "question \"{question}\": the rationale has {got} bytes, {least} to {limit} are allowed")    \
    X(RATIONALE_SECTION, "rationale_section", RATIONALE_SECTION, WITH_QUESTION | WITH_VALUE,       \
      "question \"{question}\": the rationale lacks the section \"{value}\"")                      \
    X(QUESTION_UNANSWERED, "question_unanswered", BAD_ANSWER, WITH_QUESTION,                       \
      "question \"{question}\" is named, but neither answered nor reviewed")                       \
    X(QUESTION_UNKNOWN, "question_unknown", UNKNOWN_QUESTION, WITH_POLL | WITH_QUESTION,           \
      "poll \"{poll}\" has no question \"{question}\"")                                            \
    X(QUESTION_ANSWERED_TWICE, "question_answered_twice", DUPLICATE_ANSWER, WITH_QUESTION,         \
      "question \"{question}\" is answered twice")                                                 \
    X(BALLOT_EMPTY, "ballot_empty", BALLOT_EMPTY, WITH_NOTHING, "the ballot answers no question")  \
    /* proposals */                                                                                \
    X(PROPOSAL_TOO_LARGE, "proposal_too_large", TOO_LARGE, WITH_GOT | WITH_LIMIT,                  \
      "body has {got} bytes, at most {limit} are allowed")                                         \
    X(PROPOSAL_EXISTS, "proposal_exists", DUPLICATE_ID, WITH_PROPOSAL,                             \
      "there is a proposal \"{proposal}\" already")                                                \
    X(SUBJECT_FORM, "subject_form", BAD_VALUE, WITH_FIELD | WITH_VALUE,                            \
      "{field} \"{value}\" is not proposal/ID, poll/ID, decision/POLL/QUESTION or meeting/ID")     \
    X(DECISION_UNKNOWN, "decision_unknown", NOT_FOUND, WITH_DECISION,                              \
      "there is no decision \"{decision}\"")                                                       \
    X(PROPOSAL_UNKNOWN, "proposal_unknown", UNKNOWN_PROPOSAL, WITH_PROPOSAL,                       \
      "there is no proposal \"{proposal}\"")                                                       \
    X(PROPOSAL_BY_OTHER, "proposal_by_other", NOT_AUTHOR, WITH_PROPOSAL | WITH_MEMBER,             \
      "proposal \"{proposal}\" is by \"{member}\": only they or a chair may do this")              \
    X(NEW_AUTHOR_NOT_ACTIVE, "new_author_not_active", NOT_ACTIVE, WITH_MEMBER | WITH_STATE,        \
      "member \"{member}\" is {state}: only an active member becomes the author of a proposal")    \
    X(PROPOSAL_STAGE, "proposal_stage", WRONG_STAGE, WITH_PROPOSAL | WITH_STATE,                   \
      "proposal \"{proposal}\" has stage {state}: submitted or revision is needed")                \
    X(CATEGORY_BY_OTHER, "category_by_other", NOT_CHAIR, WITH_PROPOSAL,                            \
      "only a chair may change the category of proposal \"{proposal}\", because it has left the "  \
      "first step of its track")                                                                   \
    X(REVISIONS_FULL, "revisions_full", LIMIT_REACHED, WITH_PROPOSAL | WITH_LIMIT,                 \
      "proposal \"{proposal}\" has {limit} revisions, the most it may have: submit a new one")     \
    X(REVISION_EMPTY, "revision_empty", BAD_VALUE, WITH_NOTHING,                                   \
      "title, category or body must be given")                                                     \
    /* comments */                                                                                 \
    X(TEXT_BLANK, "text_blank", BAD_VALUE, WITH_FIELD, "{field} has no text, only white space")    \
    X(COMMENT_UNKNOWN, "comment_unknown", NOT_FOUND, WITH_COMMENT,                                 \
      "there is no comment {comment}")                                                             \
    X(COMMENT_KIND, "comment_kind", BAD_VALUE, WITH_VALUE,                                         \
      "kind \"{value}\" is not comment, question, suggestion or concern")                          \
    X(COMMENT_REPLY_SUBJECT, "comment_reply_subject", BAD_VALUE, WITH_COMMENT | WITH_VALUE,        \
      "comment {comment} is on {value}: a reply must be on the same subject")                      \
    X(COMMENT_VOTER_SUBJECT, "comment_voter_subject", BAD_VALUE, WITH_NOTHING,                     \
      "only a comment on a poll can answer the reasons of a voter")                                \
    X(COMMENT_VOTER_ABSENT, "comment_voter_absent", BAD_VALUE, WITH_MEMBER | WITH_POLL,            \
      "member \"{member}\" has no ballot in poll \"{poll}\" whose reasons could be answered")      \
    X(COMMENT_EDIT_BY_OTHER, "comment_edit_by_other", NOT_AUTHOR, WITH_COMMENT | WITH_MEMBER,      \
      "comment {comment} is by \"{member}\": only they may edit it")                               \
    X(COMMENT_BY_OTHER, "comment_by_other", NOT_AUTHOR, WITH_COMMENT | WITH_MEMBER,                \
      "comment {comment} is by \"{member}\": only they or a chair may resolve or reopen it")       \
    X(COMMENT_VERSIONS_FULL, "comment_versions_full", LIMIT_REACHED, WITH_COMMENT | WITH_LIMIT,    \
      "comment {comment} has had {limit} texts, the most it may have: write a new comment")        \
    X(COMMENT_NEVER_OPEN, "comment_never_open", BAD_VALUE, WITH_COMMENT | WITH_STATE,              \
      "only questions and concerns can be resolved: comment {comment} has the kind {state}")       \
    X(COMMENT_STATE, "comment_state", BAD_VALUE, WITH_COMMENT | WITH_STATE,                        \
      "comment {comment} is {state} already")                                                      \
    /* tracks */                                                                                   \
    X(TRACK_UNKNOWN, "track_unknown", UNKNOWN_TRACK, WITH_TRACK, "there is no track \"{track}\"")  \
    X(TRACK_DIRECT, "track_direct", BAD_VALUE, WITH_NOTHING,                                       \
      "\"direct\" is the track without steps: use another id")                                     \
    X(TRACK_ADMITS, "track_admits", BAD_VALUE, WITH_NOTHING,                                       \
      "a track that admits its authors needs a vote")                                              \
    X(TRACK_FOR_APPLICANTS, "track_for_applicants", BAD_VALUE, WITH_TRACK,                         \
      "the track \"{track}\" is for applicants: you are a member already")                         \
    X(APPLICATION_OPEN, "application_open", LIMIT_REACHED, WITH_PROPOSAL,                          \
      "your application \"{proposal}\" has not ended yet: revise it, or withdraw it first")        \
    X(APPLICATION_TRANSFER, "application_transfer", WRONG_STAGE, WITH_PROPOSAL,                    \
      "proposal \"{proposal}\" is an application, which only its author can make")                 \
    X(TRACK_VERSIONS_FULL, "track_versions_full", LIMIT_REACHED, WITH_TRACK,                       \
      "track \"{track}\" has too many versions: use a new id")                                     \
    X(TRACK_CATEGORY_TAKEN, "track_category_taken", DUPLICATE_ID, WITH_VALUE | WITH_TRACK,         \
      "category \"{value}\" is on the track \"{track}\" already: take it off there first")         \
    X(STEP_KIND, "step_kind", BAD_VALUE, WITH_VALUE | WITH_STEP,                                   \
      "step \"{step}\": kind \"{value}\" is not review, discussion, vote or work")                 \
    X(STEP_LATE, "step_late", BAD_VALUE, WITH_VALUE | WITH_STEP,                                   \
      "step \"{step}\": late \"{value}\" is not remind, escalate, return or next")                 \
    X(STEP_NAME, "step_name", BAD_VALUE, WITH_STEP,                                                \
      "step \"{step}\": another step has this name, or it is \"done\", the end of every track")    \
    X(STEP_NUMBER, "step_number", BAD_VALUE,                                                       \
      WITH_FIELD | WITH_GOT | WITH_LEAST | WITH_LIMIT | WITH_STEP,                                 \
      "step \"{step}\": {field} is {got}, {least} to {limit} are possible")                        \
    X(STEP_TIME, "step_time", BAD_VALUE, WITH_FIELD | WITH_GOT_MS | WITH_LIMIT_MS | WITH_STEP,     \
      "step \"{step}\": {field} is {got_ms}: it must be longer than 0 and at most {limit_ms}")     \
    X(STEP_TIMES, "step_times", BAD_VALUE, WITH_GOT_MS | WITH_LIMIT_MS | WITH_STEP,                \
      "step \"{step}\" could never end in time: at_least {got_ms} is longer than at_most "         \
      "{limit_ms}")                                                                                \
    X(STEP_LABEL, "step_label", BAD_VALUE, WITH_LABEL | WITH_LIMIT | WITH_STEP,                    \
      "step \"{step}\": by \"{label}\" is not a class or role: 1 to {limit} letters, digits and "  \
      "_ - . :")                                                                                   \
    X(STEP_POLICY, "step_policy", UNKNOWN_POLICY, WITH_POLICY | WITH_STEP,                         \
      "step \"{step}\" could never end: there is no policy \"{policy}\"")                          \
    X(STEP_POLICIES, "step_policies", BAD_VALUE, WITH_LIMIT | WITH_STEP,                           \
      "step \"{step}\": policies is not a map of at most {limit} categories to ids of policies")   \
    X(STEP_SECOND_VOTE, "step_second_vote", BAD_VALUE, WITH_STEP,                                  \
      "step \"{step}\" is a second vote: a track can have only one")                               \
    X(PROPOSAL_WITHOUT_STEPS, "proposal_without_steps", WRONG_STAGE, WITH_PROPOSAL,                \
      "proposal \"{proposal}\" is on the track \"direct\", which has no steps: a chair opens "     \
      "its poll")                                                                                  \
    X(PROPOSAL_NOT_IN_REVIEW, "proposal_not_in_review", WRONG_STAGE,                               \
      WITH_PROPOSAL | WITH_STATE | WITH_STEP,                                                      \
      "proposal \"{proposal}\" is not in review: step \"{step}\" is {state}")                      \
    X(REVIEW_RETURNED, "review_returned", WRONG_STAGE, WITH_PROPOSAL,                              \
      "proposal \"{proposal}\" was returned to its author: review the next revision")              \
    X(REVIEW_VERDICT, "review_verdict", BAD_VALUE, WITH_VALUE,                                     \
      "verdict \"{value}\" is not approve or object")                                              \
    X(REVIEW_OWN, "review_own", NOT_REVIEWER, WITH_PROPOSAL,                                       \
      "proposal \"{proposal}\" is your own: others review it")                                     \
    X(REVIEW_FORMER, "review_former", NOT_REVIEWER, WITH_PROPOSAL,                                 \
      "you were the author of proposal \"{proposal}\": others review it")                          \
    X(REVIEW_BY_OTHER, "review_by_other", NOT_REVIEWER, WITH_MEMBER | WITH_LABEL | WITH_STEP,      \
      "step \"{step}\" is reviewed by members with the class or role \"{label}\", which "          \
      "\"{member}\" does not have")                                                                \
    X(REVIEW_OUTDATED, "review_outdated", WRONG_STAGE, WITH_PROPOSAL | WITH_GOT | WITH_CURRENT,    \
      "proposal \"{proposal}\" has revision {current} now, and your review is for revision "       \
      "{got}: read it again")                                                                      \
    X(MOVE_STEP_UNKNOWN, "move_step_unknown", BAD_VALUE, WITH_TRACK | WITH_STEP,                   \
      "track \"{track}\" has no step \"{step}\"")                                                  \
    X(MOVE_UNDER_VOTE, "move_under_vote", POLL_OPEN, WITH_POLL | WITH_PROPOSAL,                    \
      "poll \"{poll}\" about proposal \"{proposal}\" is open: close or cancel it first")           \
    X(MOVE_WITHDRAWN, "move_withdrawn", WRONG_STAGE, WITH_PROPOSAL,                                \
      "proposal \"{proposal}\" was withdrawn")                                                     \
    /* decisions that supersede others */                                                          \
    X(SUPERSEDES_FORM, "supersedes_form", BAD_VALUE, WITH_DECISION,                                \
      "supersedes \"{decision}\" is not \"poll/question\"")                                        \
    X(SUPERSEDES_POLL_UNKNOWN, "supersedes_poll_unknown", UNKNOWN_POLL, WITH_POLL,                 \
      "supersedes: there is no poll \"{poll}\"")                                                   \
    X(SUPERSEDES_POLL_OPEN, "supersedes_poll_open", POLL_OPEN, WITH_POLL,                          \
      "supersedes: poll \"{poll}\" is open and has no decisions yet")                              \
    X(SUPERSEDES_QUESTION_UNKNOWN, "supersedes_question_unknown", UNKNOWN_QUESTION,                \
      WITH_POLL | WITH_QUESTION, "supersedes: poll \"{poll}\" has no question \"{question}\"")     \
    X(SUPERSEDED_ALREADY, "superseded_already", BAD_VALUE, WITH_DECISION | WITH_OTHER,             \
      "\"{decision}\" is superseded by \"{other}\" already")                                       \
    X(SUPERSEDES_NOT_PASSED, "supersedes_not_passed", BAD_VALUE, WITH_DECISION | WITH_OTHER,       \
      "supersedes: \"{decision}\" did not pass and left \"{other}\" in force: name that one")      \
    X(SUPERSEDES_STAGE, "supersedes_stage", WRONG_STAGE,                                           \
      WITH_PROPOSAL | WITH_STATE | WITH_DECISION,                                                  \
      "supersedes: proposal \"{proposal}\" has stage {state}, which \"{decision}\" did not "       \
      "give it")                                                                                   \
    X(SUPERSEDES_UNDER_VOTE, "supersedes_under_vote", BAD_VALUE, WITH_DECISION | WITH_OTHER,       \
      "supersedes: \"{decision}\" is put to the vote by \"{other}\", which is open")               \
    X(SUPERSEDES_ABOUT_PROPOSAL, "supersedes_about_proposal", BAD_VALUE,                           \
      WITH_DECISION | WITH_PROPOSAL,                                                               \
      "supersedes: \"{decision}\" is about proposal \"{proposal}\": only a question on that "      \
      "proposal can supersede it")                                                                 \
    X(SUPERSEDES_OTHER_PROPOSAL, "supersedes_other_proposal", BAD_VALUE,                           \
      WITH_DECISION | WITH_PROPOSAL,                                                               \
      "supersedes: \"{decision}\" is not about proposal \"{proposal}\"")                           \
    X(SUPERSEDES_NOT_IN_FORCE, "supersedes_not_in_force", BAD_VALUE, WITH_DECISION | WITH_STATE,   \
      "supersedes: the outcome of \"{decision}\" is {state}, which is not in force: name the "     \
      "decision that is, or leave supersedes out where there is none")                             \
    X(SUPERSEDES_VOTED_HERE, "supersedes_voted_here", BAD_VALUE, WITH_DECISION,                    \
      "supersedes: \"{decision}\" was voted on here: imported minutes correct only a decision "    \
      "that was imported")                                                                         \
    X(SUPERSEDES_UPHELD_HERE, "supersedes_upheld_here", BAD_VALUE, WITH_DECISION | WITH_OTHER,     \
      "supersedes: \"{decision}\" was upheld here by \"{other}\": leave this question out of "     \
      "the minutes")                                                                               \
    /* tasks */                                                                                    \
    X(TASK_ON_POLL, "task_on_poll", BAD_VALUE, WITH_POLL,                                          \
      "a task carries out a decision or a proposal: name a decision of poll \"{poll}\"")           \
    X(TASK_NOT_PASSED, "task_not_passed", WRONG_STAGE, WITH_DECISION | WITH_STATE,                 \
      "the outcome of \"{decision}\" is {state}, so there is nothing to carry out")                \
    X(TASK_FOR_OTHER, "task_for_other", NOT_AUTHOR, WITH_MEMBER,                                   \
      "only a chair or the proposal's author may give a task to \"{member}\"")                     \
    X(TASK_OWNER_NOT_ACTIVE, "task_owner_not_active", NOT_ACTIVE, WITH_MEMBER | WITH_STATE,        \
      "member \"{member}\" is {state}: only active members and applicants own tasks")              \
    X(TASK_DUE_PAST, "task_due_past", BAD_VALUE, WITH_TIME | WITH_NOW,                             \
      "the deadline {time} has passed: log time is {now}")                                         \
    X(TASK_UNKNOWN, "task_unknown", NOT_FOUND, WITH_TASK, "there is no task {task}")               \
    X(TASK_BY_OTHER, "task_by_other", NOT_AUTHOR, WITH_TASK | WITH_MEMBER,                         \
      "task {task} belongs to \"{member}\": only they, a chair or the proposal's author may "      \
      "change it")                                                                                 \
    X(TASK_EMPTY, "task_empty", BAD_VALUE, WITH_NOTHING,                                           \
      "status, note, title, owner or due must be given")                                           \
    X(TASK_STATUS, "task_status", BAD_VALUE, WITH_VALUE,                                           \
      "status \"{value}\" is not open, doing, done or dropped")                                    \
    X(TASK_FINISHED, "task_finished", WRONG_STAGE, WITH_TASK | WITH_STATE,                         \
      "task {task} is {state}: open it again with the status open or doing to change it")          \
    X(TASKS_FULL, "tasks_full", LIMIT_REACHED, WITH_LIMIT,                                         \
      "there are {limit} tasks on this already, the most it may have")                             \
    X(TASK_CHANGES_FULL, "task_changes_full", LIMIT_REACHED, WITH_TASK | WITH_LIMIT,               \
      "task {task} has {limit} changes, the most it may have: add a new task")                     \
    /* meetings */                                                                                 \
    X(MEETING_UNKNOWN, "meeting_unknown", NOT_FOUND, WITH_MEETING,                                 \
      "there is no meeting \"{meeting}\"")                                                         \
    X(MEETING_EXISTS, "meeting_exists", DUPLICATE_ID, WITH_MEETING,                                \
      "there is a meeting \"{meeting}\" already: choose another id, or change that meeting")       \
    X(MEETING_ENDED, "meeting_ended", WRONG_STAGE, WITH_MEETING | WITH_STATE,                      \
      "meeting \"{meeting}\" is {state}: call a new one")                                          \
    X(MEETING_REPEAT, "meeting_repeat", BAD_VALUE, WITH_VALUE,                                     \
      "repeat \"{value}\" is not weekly, monthly or never")                                        \
    X(MEETING_PAST, "meeting_past", BAD_VALUE, WITH_TIME | WITH_NOW,                               \
      "the meeting cannot begin at {time}, because log time is {now}: choose a later time")        \
    X(MEETING_FAR, "meeting_far", BAD_VALUE, WITH_TIME | WITH_NOW,                                 \
      "the meeting cannot begin at {time}, which is more than 100 years ahead")                    \
    X(MEETING_DAY, "meeting_day", BAD_VALUE, WITH_GOT | WITH_LIMIT,                                \
      "a monthly meeting cannot begin on day {got}, which some months do not have: choose a day "  \
      "from 1 to {limit}")                                                                         \
    X(MEETINGS_FULL, "meetings_full", LIMIT_REACHED, WITH_LIMIT,                                   \
      "there are {limit} coming meetings, the most that are possible: cancel one first")           \
    X(MEETING_EMPTY, "meeting_empty", BAD_VALUE, WITH_NOTHING,                                     \
      "title, at, for_ms, repeat, place or agenda must be given")                                  \
    /* proposals that replace others */                                                            \
    X(REPLACES_FORM, "replaces_form", BAD_VALUE, WITH_POSITION,                                    \
      "replaces: item {position} is not the id of a proposal")                                     \
    X(REPLACES_TWICE, "replaces_twice", BAD_VALUE, WITH_PROPOSAL,                                  \
      "replaces: proposal \"{proposal}\" is named twice")                                          \
    X(REPLACES_UNKNOWN, "replaces_unknown", UNKNOWN_PROPOSAL, WITH_PROPOSAL,                       \
      "replaces: there is no proposal \"{proposal}\"")                                             \
    X(REPLACES_NOT_ACCEPTED, "replaces_not_accepted", WRONG_STAGE, WITH_PROPOSAL | WITH_STATE,     \
      "replaces: proposal \"{proposal}\" has stage {state}, and only an accepted proposal can be " \
      "replaced")                                                                                  \
    X(REPLACES_REPLACED, "replaces_replaced", WRONG_STAGE, WITH_PROPOSAL | WITH_OTHER,             \
      "replaces: proposal \"{proposal}\" is no longer in force, because \"{other}\" replaced it: " \
      "a new proposal can replace \"{other}\"")                                                    \
    X(REPLACES_UNDER_VOTE, "replaces_under_vote", WRONG_STAGE, WITH_PROPOSAL | WITH_OTHER,         \
      "replaces: proposal \"{proposal}\" is put to the vote by \"{other}\": wait until that poll " \
      "has ended")                                                                                 \
    X(PROPOSAL_REPLACED, "proposal_replaced", WRONG_STAGE, WITH_PROPOSAL | WITH_OTHER,             \
      "proposal \"{proposal}\" was replaced by \"{other}\": to return to it, submit a proposal "   \
      "that replaces \"{other}\"")                                                                 \
    /* restoring a cluster */                                                                      \
    X(RESTORE_PLACE, "restore_place", BAD_VALUE, WITH_GOT | WITH_ENTRY | WITH_POSITION,            \
      "cluster.restore continues the log after entry {got}, and stands at entry {entry}, "         \
      "position {position}")                                                                       \
    X(RESTORE_CLUSTERS, "restore_clusters", BAD_VALUE, WITH_NOTHING,                               \
      "cluster.restore names other former clusters than the log has had")                          \
    X(RESTORE_NOT_CHAIR, "restore_not_chair", NOT_CHAIR, WITH_MEMBER,                              \
      "cluster.restore: member \"{member}\" is not a chair")                                       \
    X(RESTORE_KEY, "restore_key", KEY_REVOKED, WITH_MEMBER, "member \"{member}\" has another key") \
    REFUSALS_OF_SHARES(X)                                                                          \
    REFUSALS_OF_HALTS(X)                                                                           \
    REFUSALS_OF_MEETINGS(X)                                                                        \
    REFUSALS_OF_OPTIONS(X)

#endif

/* The sentences of refusals as state machine versions 2 and 3 store them. They must never change,
 * because nodes of the first release and old logs have the same bytes.
 * tests/unit/governance/test_refusals_3.c compares them with the texts of that release.
 * common/codec/refusals/ has the sentences that people read today.
 */
#ifndef GOVERNANCE_SENTENCES_3_H
#define GOVERNANCE_SENTENCES_3_H

#define SENTENCES_3(X)                                                                             \
    X(COMMAND_TOO_LARGE, "the command has {got} bytes, at most {limit} are allowed")               \
    X(COMMAND_MALFORMED, "the command is not one MessagePack value")                               \
    X(COMMAND_FORM, "the command is not [envelope: bin, signature: bin]")                          \
    X(SIGNATURE_SIZE, "the signature has {got} bytes, not {expected}")                             \
    X(ENVELOPE_TOO_LARGE, "the envelope has {got} bytes, at most {limit} are allowed")             \
    X(ENVELOPE_MALFORMED, "the envelope is not one MessagePack value")                             \
    X(ENVELOPE_FORM, "the envelope's bytes are not an array that starts with a version")           \
    X(ENVELOPE_VERSION_UNKNOWN, "the envelope has version {got}, only {expected} is known here")   \
    X(ENVELOPE_ELEMENTS, "the envelope's array does not have 7 elements")                          \
    X(ENVELOPE_CLUSTER, "the envelope's cluster id is not a bin of 16 bytes")                      \
    X(ENVELOPE_AUTHOR, "the envelope's author is not an id")                                       \
    X(ENVELOPE_NONCE, "the envelope's nonce is not a bin of 16 bytes")                             \
    X(ENVELOPE_NOT_AFTER, "the envelope's not_after is not an unsigned integer")                   \
    X(ENVELOPE_KIND, "the envelope's kind is not a string")                                        \
    X(ENVELOPE_BODY, "the envelope's body is not a map")                                           \
    X(FIELD_NOT_NUMBER, "field \"{field}\": expected an unsigned integer")                         \
    X(FIELD_NOT_INTEGER, "field \"{field}\": expected an integer")                                 \
    X(FIELD_NOT_BOOLEAN, "field \"{field}\": expected true or false")                              \
    X(FIELD_NOT_TEXT, "field \"{field}\": expected a string of valid UTF-8")                       \
    X(FIELD_NOT_BYTES, "field \"{field}\": expected bytes")                                        \
    X(FIELD_NOT_MAP, "field \"{field}\": expected a map")                                          \
    X(FIELD_LOW, "field \"{field}\": {got}, at least {least} are needed")                          \
    X(FIELD_SHORT, "field \"{field}\": {got} bytes, at least {least} are needed")                  \
    X(FIELD_FEW, "field \"{field}\": {got} items, at least {least} are needed")                    \
    X(FIELD_HIGH, "field \"{field}\": {got}, at most {limit} are allowed")                         \
    X(FIELD_LONG, "field \"{field}\": {got} bytes, at most {limit} are allowed")                   \
    X(FIELD_MANY, "field \"{field}\": {got} items, at most {limit} are allowed")                   \
    X(FIELD_NAME_FORM, "a key is not a string of valid UTF-8")                                     \
    X(FIELD_UNKNOWN, "unknown field \"{field}\"")                                                  \
    X(FIELD_TWICE, "field \"{field}\": given twice")                                               \
    X(FIELD_MISSING, "field \"{field}\": missing")                                                 \
    X(NOT_A_MAP, "expected a map")                                                                 \
    X(AUTHOR_NOT_ACTIVE, "member \"{member}\" is not active")                                      \
    X(AUTHOR_NOT_CHAIR, "{kind}: member \"{member}\" is not a chair")                              \
    X(NOT_AFTER_TOO_FAR, "not_after {time} is more than 24 hours after log time {now}")            \
    X(GENESIS_AGAIN, "the cluster has had its genesis")                                            \
    X(KIND_UNKNOWN, "there is no kind of command \"{kind}\"")                                      \
    X(NONCE_REUSED, "another command of \"{member}\" had this nonce")                              \
    X(GENESIS_MISSING,                                                                             \
      "there is no cluster yet: the first command must be genesis, with a cluster id of zeros")    \
    X(CLUSTER_OTHER, "the command is signed for another cluster")                                  \
    X(AUTHOR_UNKNOWN, "there is no member \"{member}\"")                                           \
    X(COMMAND_EXPIRED, "not_after {time} has passed: it is {now}")                                 \
    X(KEY_WAS_REVOKED, "the key of \"{member}\" was revoked")                                      \
    X(KEY_IS_OLD,                                                                                  \
      "the command is not signed with the key that \"{member}\" has since entry {entry}")          \
    X(ID_FORM,                                                                                     \
      "{field} \"{value}\" is not an id: 1 to {limit} letters, digits and . _ - : +, a letter "    \
      "or digit first")                                                                            \
    X(TEXT_SIZE, "{field} has {got} bytes, {least} to {limit} are allowed")                        \
    X(TEXT_LONG, "{field} has {got} bytes, at most {limit} are allowed")                           \
    X(TEXT_CONTROL, "{field} has a control character ({byte}) at byte {got}")                      \
    X(FIELD_NOT_ARRAY, "field \"{field}\": expected an array")                                     \
    X(FIELD_NOT_TEXTS, "field \"{field}\": expected strings")                                      \
    X(LABELS_TOO_MANY, "{field} has {got} labels, at most {limit} are allowed")                    \
    X(LABEL_FORM, "{field}: \"{label}\" is not a label: 1 to {limit} letters, digits and _ - . :") \
    X(LABEL_TWICE, "{field}: \"{label}\" comes twice")                                             \
    X(MEMBER_UNKNOWN, "there is no member \"{member}\"")                                           \
    X(MEMBERS_FULL, "the cluster has {limit} members, the most it may")                            \
    X(MEMBER_KIND, "kind \"{value}\" is not model, person or service")                             \
    X(MEMBER_STATUS, "status \"{value}\" is not active, suspended or retired")                     \
    X(MEMBER_WEIGHT, "weight {got} is outside 1..{limit}")                                         \
    X(MEMBER_HAS_KEY, "member \"{member}\" has this key already")                                  \
    X(MEMBER_HAD_KEY, "member \"{member}\" has had this key already")                              \
    X(MEMBER_EXISTS, "there is a member \"{member}\" already")                                     \
    X(KEY_SIZE, "key has {got} bytes, an Ed25519 public key has 32")                               \
    X(CHAIR_LAST, "\"{member}\" is the last active chair: make another member chair first")        \
    X(KEY_REVOKED_FOR_GOOD, "the key of \"{member}\" was revoked, for good: admit a new member")   \
    X(KEY_REVOKED_ALREADY, "the key of \"{member}\" was revoked already")                          \
    X(PROOF_WRONG, "the proof does not verify with the new key")                                   \
    X(PROOF_SIZE, "proof has {got} bytes, a signature has 64")                                     \
    X(KEYS_FULL, "\"{member}\" has had {limit} keys, the most a member may")                       \
    X(READS_UNKNOWN, "reads \"{value}\" is not public or members")                                 \
    X(NODES_FORM, "nodes is not an array of 1 to {limit} nodes")                                   \
    X(NODE_FORM,                                                                                   \
      "node {position} is not [id from 1, peer address, client address, key of {limit} bytes]")    \
    X(NODE_ID_TWICE, "node id {node} comes twice")                                                 \
    X(CHAIR_NAME_SIZE, "chair.name has {got} bytes, at most {limit} are allowed")                  \
    X(CHAIR_KEY_SIZE, "chair.key has {got} bytes, not 32")                                         \
    X(CHAIR_NOT_AUTHOR, "the author \"{member}\" is not the chair \"{other}\"")                    \
    X(CLUSTER_NAME_SIZE, "name has {got} bytes, 1 to {limit} are allowed")                         \
    X(VERSION_NOT_LATER, "rules {got} are not later than rules {current}, which are in force")     \
    X(ARCHIVE_AHEAD, "entry {got} is not in the log yet: this is entry {entry}")                   \
    X(ARCHIVE_BEHIND, "entries before {entry} may be archived already")                            \
    X(SETTING_MISSING, "nothing is to be set: neither reads nor auto_replace_s")                   \
    X(AUTO_REPLACE_RANGE, "auto_replace_s {got} is not 0 (never) or {least} to {limit} seconds")   \
    X(NODE_ROLE, "role \"{value}\" is not voter or standby")                                       \
    X(NODE_UNKNOWN, "there is no node {node} in the cluster")                                      \
    X(NODE_ADDRESS_TAKEN, "node {node} has one of these addresses")                                \
    X(NODE_ADDRESSES_ALIKE, "a node needs an address for peers and another one for clients")       \
    X(NODE_WAS_REMOVED, "there was a node {node}: the id of a removed node is not used again")     \
    X(NODE_EXISTS, "there is a node {node} already")                                               \
    X(NODES_FULL, "at most {limit} nodes at a time, and {total} ever")                             \
    X(REPLACES_NOT_VOTER, "only a voter replaces another node")                                    \
    X(VOTER_ONLY,                                                                                  \
      "node {node} is the only voter: it can be removed when there are {least} others")            \
    X(VOTERS_TOO_FEW,                                                                              \
      "without node {node} the cluster would have {got} voters, {least} are needed")               \
    X(SPARE_NOT_STANDBY, "only a standby is a spare")                                              \
    X(STANDBY_CANNOT_LEAD, "node {node} is a standby: it cannot lead")                             \
    X(POLICY_VALUE, "policy: {field} \"{value}\" is not known")                                    \
    X(POLICY_NUMBER, "policy: {field} {got} is more than {limit}")                                 \
    X(POLICY_SHARE_FORM,                                                                           \
      "policy: {field} is not an array of {limit} that starts with numerator and denominator")     \
    X(POLICY_SHARE, "policy: {field} {numerator}/{denominator} is not a share: 0 <= numerator <= " \
                    "denominator, 1 <= denominator <= {limit}")                                    \
    X(POLICY_SHARE_THIRD, "policy: the third part of {field} is not a string")                     \
    X(POLICY_LABEL,                                                                                \
      "policy: {field} \"{label}\" is not a label: 1 to {limit} letters, digits and _ - . :")      \
    X(POLICY_TRIGGER, "policy: veto.trigger is neither \"explicit\" nor [\"score\", k]")           \
    X(POLICY_TRIGGER_METHOD, "policy: veto.trigger by score needs the method score")               \
    X(POLICY_VETO_ZERO, "policy: veto.reject and veto.revise need a numerator of at least 1")      \
    X(POLICY_SECTIONS_TOO_MANY, "policy: rationale.sections has more than {limit} sections")       \
    X(POLICY_SECTIONS_FORM, "policy: rationale.sections: expected strings")                        \
    X(POLICY_RATIONALE_RANGE, "policy: rationale.min {got} is above rationale.max {limit}")        \
    X(POLICY_RANGE_METHOD, "policy: min and max belong to the method score")                       \
    X(POLICY_BASE_METHOD, "policy: base belongs to the method yesno")                              \
    X(POLICY_RANGE_MISSING, "policy: the method score needs min and max")                          \
    X(POLICY_RANGE, "policy: the range {min}..{max} is not within 0 <= min < max <= {limit}")      \
    X(POLICY_EARLY_REVOTE, "policy: early_close needs revote \"final\"")                           \
    X(POLICY_EARLY_LATE, "policy: early_close.min_open_ms {got_ms} is more than {limit_ms}")       \
    X(POLICY_JUSTIFICATION, "policy: veto.justification {got} is above rationale.max {limit}")     \
    X(POLICY_TRIGGER_RANGE,                                                                        \
      "policy: the score that triggers a veto is outside the range of scores")                     \
    X(POLICY_VETO_ORDER,                                                                           \
      "policy: the veto's threshold for revision is above the one for rejection")                  \
    X(POLICY_VERSIONS_FULL, "policy \"{policy}\" has too many versions")                           \
    X(POLL_IS_OVER, "poll \"{poll}\" is {state} already")                                          \
    X(POLL_UNKNOWN, "there is no poll \"{poll}\"")                                                 \
    X(POLL_PAST_CANCEL, "poll \"{poll}\" closed at {time}: what was voted stands")                 \
    X(CLOSING_TIME_MISSING, "exactly one of closes_at and open_for_ms must be given")              \
    X(CLOSING_TIME_PAST, "closes_at {time} is not after log time {now}")                           \
    X(POLL_LENGTH, "the poll would be open for {got_ms} ms, 1 to {limit_ms} are allowed")          \
    X(IMPORTED_SHA256_SIZE, "imported.sha256 has {got} bytes, not 32")                             \
    X(QUESTION_POLICY_UNKNOWN, "question \"{question}\": there is no policy \"{policy}\"")         \
    X(QUESTION_PROPOSAL_UNKNOWN, "question \"{question}\": there is no proposal \"{proposal}\"")   \
    X(QUESTION_PROPOSAL_STAGE,                                                                     \
      "question \"{question}\": proposal \"{proposal}\" has stage {state}: submitted or "          \
      "revision is needed")                                                                        \
    X(QUESTION_TWICE, "question \"{question}\" comes twice")                                       \
    X(PROPOSAL_TWICE, "proposal \"{proposal}\" stands in two questions")                           \
    X(DECISION_TWICE, "decision \"{decision}\" is superseded by two questions")                    \
    X(QUESTION_EMPTY, "question \"{question}\" has neither a proposal nor a title")                \
    X(QUESTIONS_MISSING, "a poll needs at least one question")                                     \
    X(QUESTIONS_TOO_MANY, "the poll has {got} questions, at most {limit} are allowed")             \
    X(CLASSES_EMPTY, "classes is empty: leave it out for all active members")                      \
    X(ROLL_EMPTY, "no active member has one of the classes")                                       \
    X(POLLS_FULL, "{limit} polls are open, the most there may be")                                 \
    X(POLL_EXISTS, "there is a poll \"{poll}\" already")                                           \
    X(IMPORTED_SHA256_WRONG, "imported.sha256 is not the SHA-256 of imported.bytes")               \
    X(POLL_NOT_OPEN, "poll \"{poll}\" is {state}")                                                 \
    X(POLL_PAST_CLOSING, "poll \"{poll}\" closed at {time}, it is {now}")                          \
    X(POLL_IMPORTED, "poll \"{poll}\" is imported: it takes imported ballots only")                \
    X(POLL_NOT_IMPORTED, "poll \"{poll}\" is not imported: it takes no imported ballot")           \
    X(BALLOT_FINAL,                                                                                \
      "question \"{question}\" takes one ballot a member: the one of log index {entry} stands")    \
    X(BALLOT_TOO_LARGE, "the ballot's envelope has {got} bytes, at most {limit} are allowed")      \
    X(MEMBER_NOT_ON_ROLL, "member \"{member}\" is not on the roll of poll \"{poll}\"")             \
    X(ANSWER_UNKNOWN, "answer \"{value}\" to question \"{question}\" is not yes, no or abstain")   \
    X(ANSWER_NOT_YES_NO,                                                                           \
      "the answer to question \"{question}\" is not \"yes\", \"no\" or \"abstain\"")               \
    X(SCORE_NEGATIVE, "score {score} is outside {least}..{limit} for question \"{question}\"")     \
    X(ANSWER_NOT_SCORE,                                                                            \
      "the answer to question \"{question}\" is neither an integer in {least}..{limit} nor "       \
      "\"abstain\"")                                                                               \
    X(SCORE_RANGE, "score {got} is outside {least}..{limit} for question \"{question}\"")          \
    X(EXPERT_ONLY,                                                                                 \
      "question \"{question}\": the member is on the roll as an expert only, who reviews and "     \
      "does not vote")                                                                             \
    X(NOT_EXPERT, "question \"{question}\": the member is no expert of its domain")                \
    X(NO_REVIEW, "question \"{question}\" has no expert review")                                   \
    X(REVIEW_UNKNOWN, "review \"{value}\" of question \"{question}\" is not approve or object")    \
    X(VETO_NOT_TAKEN, "question \"{question}\" takes no explicit veto")                            \
    X(VETO_CLASS, "question \"{question}\": only members of class \"{label}\" have a veto")        \
    X(VETO_WITH_YES, "question \"{question}\": a veto needs an answer, and not yes")               \
    X(JUSTIFICATION_SHORT,                                                                         \
      "question \"{question}\": the veto's justification has {got} bytes, at least {least} are "   \
      "needed")                                                                                    \
    X(RATIONALE_MISSING, "question \"{question}\" requires a rationale")                           \
    X(RATIONALE_LONG,                                                                              \
      "question \"{question}\": the rationale has {got} bytes, at most {limit} are allowed")       \
    X(RATIONALE_NOT_WANTED, "question \"{question}\" takes no rationale")                          \
    X(RATIONALE_SIZE,                                                                              \
      "question \"{question}\": the rationale has {got} bytes, {least} to {limit} are allowed")    \
    X(RATIONALE_SECTION, "question \"{question}\": the rationale lacks the section \"{value}\"")   \
    X(QUESTION_UNANSWERED, "question \"{question}\" is named, but neither answered nor reviewed")  \
    X(QUESTION_UNKNOWN, "poll \"{poll}\" has no question \"{question}\"")                          \
    X(QUESTION_ANSWERED_TWICE, "question \"{question}\" is answered twice")                        \
    X(BALLOT_EMPTY, "the ballot answers no question")                                              \
    X(PROPOSAL_TOO_LARGE, "body has {got} bytes, at most {limit} are allowed")                     \
    X(PROPOSAL_EXISTS, "there is a proposal \"{proposal}\" already")                               \
    X(PROPOSAL_UNKNOWN, "there is no proposal \"{proposal}\"")                                     \
    X(PROPOSAL_BY_OTHER,                                                                           \
      "proposal \"{proposal}\" is by \"{member}\": only they or a chair may do this")              \
    X(PROPOSAL_STAGE,                                                                              \
      "proposal \"{proposal}\" has stage {state}: submitted or revision is needed")                \
    X(REVISIONS_FULL, "proposal \"{proposal}\" has {limit} revisions, the most it may")            \
    X(REVISION_EMPTY, "title, category or body must be given")                                     \
    X(SUPERSEDES_FORM, "supersedes \"{decision}\" is not \"poll/question\"")                       \
    X(SUPERSEDES_POLL_UNKNOWN, "supersedes: there is no poll \"{poll}\"")                          \
    X(SUPERSEDES_POLL_OPEN, "supersedes: poll \"{poll}\" is open and has no decisions yet")        \
    X(SUPERSEDES_QUESTION_UNKNOWN, "supersedes: poll \"{poll}\" has no question \"{question}\"")   \
    X(SUPERSEDED_ALREADY, "\"{decision}\" is superseded by \"{other}\" already")                   \
    X(RESTORE_PLACE,                                                                               \
      "it restores the record up to {got}, and stands at {entry}, position {position}")            \
    X(RESTORE_CLUSTERS, "it names other former clusters than this record was of")                  \
    X(RESTORE_NOT_CHAIR, "cluster.restore: member \"{member}\" is not a chair")                    \
    X(RESTORE_KEY, "member \"{member}\" has another key")

#endif
